// Moves the focus between the rows of a list and ui.BulkBar, and keeps it in the list if its row or the bar disappears.

/** Lockstep gives the focus to one of these if it removes the element that had it. */
const FALLBACK = "body, [data-ls-focus]";
/** The user returns from these to their row. */
const DETOUR = "#selection, dialog, .empty";
/** In these, the user can be typing. A row has the focus only in place of a field. */
const TYPING = "tr, td:not(.select) :is(input, select, textarea, [contenteditable])";

/** @type {{path: string, id: string, index: number, isTyping: boolean} | undefined} the row in which the user works */
let place;

/** @param {Event} event */
function notePlace({ target }) {
	if (!(target instanceof Element) || target.matches(FALLBACK)) return;
	if (target.closest("#selection")) {
		place ??= placeOf(document.querySelector("tbody .select :checked"));
	} else if (!target.closest(DETOUR)) {
		place = target.closest(".table :is(tbody tr, .select)") ? placeOf(target) : undefined;
	}
}

/** @param {Element | null} element */
function placeOf(element) {
	const row = element?.closest("tr");
	if (!element || !row) return undefined;
	return { path: location.pathname, id: row.id, index: row.sectionRowIndex, isTyping: element.matches(TYPING) };
}

/**
 * Focuses the user's row, or the one that has taken its place, or the button of the empty list.
 * @param {FocusOptions} [options]
 */
function focusList(options) {
	const rows = Array.from(document.querySelectorAll(".table tbody tr"));
	const row = document.getElementById(place?.id ?? "") ?? rows[place?.index ?? 0] ?? rows.at(-1);
	if (place?.isTyping && row instanceof HTMLElement) {
		row.tabIndex = -1; // the next space must not check another row
		row.focus(options);
		return;
	}
	const control = (row ?? document.querySelector(".card .empty"))?.querySelector(".select input, a");
	if (control instanceof HTMLElement) control.focus(options);
}

/** @param {FocusOptions} options */
function recoverFocus(options) {
	if (place?.path !== location.pathname || document.querySelector("dialog:modal")) return;
	const active = document.activeElement;
	if (!active || active.matches(FALLBACK) || active.getClientRects().length === 0) focusList(options);
}

document.addEventListener("focusin", notePlace);
document.addEventListener("change", notePlace); // Safari does not focus a checkbox at a click
document.addEventListener("pointerdown", ({ target }) => {
	if (target instanceof Element && !target.closest(DETOUR)) place = undefined;
});
addEventListener("popstate", () => {
	place = undefined;
});

// An update with a revision can come from a colleague, and must not scroll.
document.addEventListener("lockstep:update", (event) => {
	recoverFocus({ preventScroll: event instanceof CustomEvent && "revision" in event.detail });
});
document.addEventListener("reset", () => setTimeout(() => recoverFocus({ preventScroll: true })));

document.addEventListener("click", (event) => {
	if (event.target instanceof Element && event.target.matches('a[href="#bulk"]')) {
		event.preventDefault(); // the browser would add an entry to its history
		document.getElementById("bulk")?.focus();
	}
});
document.addEventListener("keydown", ({ key, target }) => {
	if (key === "Escape" && target instanceof Element && target.matches("#bulk, #bulk > button")) focusList();
});
