// The checkbox in the head of a table checks all rows, and shows whether all or some are checked.

/**
 * @param {ParentNode | null} parent
 * @param {string} selector
 * @returns {HTMLInputElement[]}
 */
function inputsIn(parent, selector) {
	return Array.from(parent?.querySelectorAll(selector) ?? []).filter((element) => element instanceof HTMLInputElement);
}

/** @param {HTMLInputElement} head */
function rowsOf(head) {
	return inputsIn(head.closest("table"), "tbody .select input");
}

function showSelection() {
	for (const head of inputsIn(document, "[data-select-all]")) {
		const rows = rowsOf(head);
		const count = rows.filter((row) => row.checked).length;
		head.checked = count > 0 && count === rows.length;
		head.indeterminate = count > 0 && count < rows.length;
	}
}

document.addEventListener("change", ({ target }) => {
	if (target instanceof HTMLInputElement && target.matches("[data-select-all]")) {
		for (const row of rowsOf(target)) {
			row.checked = target.checked;
		}
	}
	showSelection();
});
document.addEventListener("reset", () => setTimeout(showSelection)); // the event comes before the form is reset
document.addEventListener("lockstep:update", showSelection);
