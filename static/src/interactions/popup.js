// Shows a box beside a field, above all else in the page, so that no dialog or box with overflow cuts it off.

const ROOM = 320; // px below the field from which the box never opens upwards
const GAP = 2; // px between the box and its field
const MARGIN = 4; // px between the box and the edges of the window

/**
 * Shows a box, and moves it to its field. lockstep.css gives it a fixed position.
 * @param {HTMLElement} popup
 * @param {Element} field is above or below it
 * @param {Element} column gives it its start and its greatest width
 */
export function showPopup(popup, field, column) {
	// Without popovers, a fixed box still leaves all boxes except those with a transform.
	if (popup.togglePopover) {
		popup.popover ??= "manual";
		popup.togglePopover(true);
	}
	// The keyboard of a phone covers a part of the window.
	const { offsetTop, height } = /** @type {VisualViewport} */ (visualViewport);
	const [{ top, bottom }, { left, right, width }] = [field, column].map((one) => one.getBoundingClientRect());
	const windowWidth = document.documentElement.clientWidth;
	const [above, below] = [top - offsetTop, offsetTop + height - bottom];
	const isAbove = below < Math.min(above, ROOM);
	const { style } = popup;
	style.maxHeight = `${(isAbove ? above : below) - GAP - MARGIN}px`;
	style.maxWidth = `${Math.min(width, windowWidth)}px`;
	style.visibility = isInView(field) ? "" : "hidden";
	style.translate = ""; // the coordinates of the box need not be those of the window, so its origin is measured
	const box = popup.getBoundingClientRect();
	const start = getComputedStyle(column).direction === "rtl" ? right - box.width : left;
	const x = Math.max(0, Math.min(start, windowWidth - box.width));
	const y = isAbove ? top - GAP - box.height : bottom + GAP;
	style.translate = `${Math.round(x - box.left)}px ${Math.round(y - box.top)}px`;
}

/** Reports whether a field is not scrolled out of the window, or out of a box. @param {Element} field */
function isInView(field) {
	const { x, y, width, height } = field.getBoundingClientRect();
	return [0.1, 0.5, 0.9].some((part) => document.elementsFromPoint(x + part * width, y + height / 2).includes(field));
}

/** @param {HTMLElement} popup */
export function hidePopup(popup) {
	if (popup.popover && popup.matches(":popover-open")) popup.hidePopover();
}
