// Tells the user what has changed in a list. It marks the rows that an update has brought or changed, and lets screen
// readers say how many rows there are.

// Screen readers announce only what changes in an element that they already know, and a search replaces the whole list.
const announcer = document.createElement("div");
announcer.id = "list-status";
announcer.role = "status";
document.documentElement.append(announcer);

let knownRows = readRows();
let knownSummary = readSummary();

/** Returns the stored content of each row, by its id. */
function readRows() {
	const rows = Array.from(document.querySelectorAll(".table tbody tr[id]"));
	return new Map(rows.map((row) => [row.id, contentOf(row)]));
}

/** @param {Element} row */
function contentOf(row) {
	const fields = Array.from(row.querySelectorAll("input:not([type=hidden]), option[selected]"));
	const values = fields.map((field) => [field.getAttribute("value"), field.hasAttribute("checked")]);
	return JSON.stringify([row.textContent, values]);
}

/** Returns a text such as "1–25 of 31" or "No products match". */
function readSummary() {
	return document.querySelector("#total, .card .empty h2")?.textContent ?? "";
}

/** @param {Element | null} row */
function mark(row) {
	if (row?.classList.contains("changed")) {
		for (const animation of row.getAnimations()) {
			animation.currentTime = 0;
		}
	}
	row?.classList.add("changed");
}

document.addEventListener("lockstep:before-update", () => {
	knownRows = readRows(); // the error of a form in a cell is no change of its row
});

document.addEventListener("lockstep:update", (event) => {
	const isLive = event instanceof CustomEvent && "revision" in event.detail; // a search, an order or a page has none
	const rows = readRows();
	for (const [id, content] of rows) {
		if (isLive && content !== knownRows.get(id)) mark(document.getElementById(id));
	}
	knownRows = rows;

	const summary = readSummary();
	if (summary !== knownSummary) announcer.textContent = summary;
	knownSummary = summary;
});

document.addEventListener("animationend", ({ target, animationName }) => {
	if (animationName === "changed" && target instanceof Element) target.classList.remove("changed");
});
