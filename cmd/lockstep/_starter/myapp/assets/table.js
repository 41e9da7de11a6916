// A click anywhere on a row of ui.Table follows the row's link, unless it selects text. A table that is too wide for the
// page scrolls in a box of its own.

const CONTROLS = "a, button, input, select, textarea, label, summary, form, dialog, [popover], .select";
const BOXES = ".table, .table thead tr"; // on a phone, only the head scrolls
const DOUBLE_CLICK = 300; // ms in which a second click selects a word
const DRAG = 4; // px from which a moving mouse selects text

let pressed = { x: 0, y: 0, isMouse: false };
let opening = 0; // the timer that waits for a second click

/** @type {Map<string, {left: number, top: number}[]>} how far the boxes are scrolled, by the address of their page */
const positions = new Map();
let shown = new URL(location.href);
let returnsTo = ""; // the address that Back or Forward has chosen

/** @param {MouseEvent} event */
function openRow(event) {
	const { target } = event;
	if (!(target instanceof Element) || event.defaultPrevented) return;
	const row = target.closest(".table tbody tr");
	if (!row) return;
	if (hasSelectedText(event)) {
		if (target.closest("a")) event.preventDefault();
		return;
	}
	const link = row.querySelector("th a");
	const isOnControl = row.contains(target.closest(CONTROLS));
	if (!(link instanceof HTMLAnchorElement) || isOnControl || event.detail > 1 || event.shiftKey) return;

	const follow = () => {
		if (!link.isConnected) return;
		link.focus({ preventScroll: true });
		link.click();
	};
	if (event.ctrlKey || event.metaKey) {
		open(link.href);
	} else if (pressed.isMouse && isOverText(target, event)) {
		opening = setTimeout(follow, DOUBLE_CLICK);
	} else {
		follow();
	}
}

/** @param {MouseEvent} click */
function hasSelectedText({ detail, x, y }) {
	return detail > 0 && Math.hypot(x - pressed.x, y - pressed.y) > DRAG && !getSelection()?.isCollapsed;
}

/**
 * @param {Element} element
 * @param {MouseEvent} click
 */
function isOverText(element, { x, y }) {
	const content = new Range();
	content.selectNodeContents(element);
	const { left, right, top, bottom } = content.getBoundingClientRect();
	return x >= left && x <= right && y >= top && y <= bottom;
}

// CSS cannot keep a head at the top of the window inside a box that scrolls sideways, so only wide tables get one.
function markWideTables() {
	for (const table of document.querySelectorAll(".table > table")) {
		const box = table.parentElement;
		box?.classList.toggle("scrolls", table.scrollWidth > box.offsetWidth + 1);
	}
}

function notePositions() {
	const boxes = Array.from(document.querySelectorAll(BOXES), (box) => ({ left: box.scrollLeft, top: box.scrollTop }));
	positions.set(shown.href, boxes);
}

/**
 * Keeps the same columns in view after a search, an order or a page, and also the same rows after Back.
 * @param {URL} next the address of the page that a visit has shown
 */
function restorePositions(next) {
	const earlier = next.href === returnsTo ? positions.get(next.href) : undefined;
	const last = next.pathname === shown.pathname ? positions.get(shown.href) : undefined;
	document.querySelectorAll(BOXES).forEach((box, i) => {
		box.scrollTo(earlier?.[i] ?? { left: last?.[i]?.left });
	});
	shown = next;
	returnsTo = "";
	notePositions();
}

document.addEventListener("pointerdown", ({ x, y, pointerType }) => {
	clearTimeout(opening);
	pressed = { x, y, isMouse: pointerType === "mouse" };
});
document.addEventListener("click", openRow);

new ResizeObserver(() => requestAnimationFrame(markWideTables)).observe(document.body);
document.addEventListener("lockstep:update", markWideTables);
document.addEventListener("lockstep:refused", markWideTables);
markWideTables();

document.addEventListener("scroll", notePositions, true);
addEventListener("popstate", () => {
	returnsTo = location.href;
});
document.addEventListener("lockstep:visit", (event) => {
	if (event instanceof CustomEvent) restorePositions(new URL(event.detail.url));
});
