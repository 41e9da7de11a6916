// Makes updates wait while they would disturb the user: between pressing a button and its click, while an input method
// composes text, and while a select around the element is open.

import { dom } from "../page/dom.js";

/** @type {{node: Node} | null} */
let pressed = null;
/** @type {{node: Node} | null} */
let composing = null;
let applyUpdates = () => {};
/** @type {(() => void)[]} */
const waiting = [];
/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;

/** Tries the updates again that had to wait. */
export function resume() {
	applyUpdates();
	for (const resolve of waiting.splice(0)) resolve();
}

/**
 * Reports whether an update of the element has to wait.
 * @param {Element} element
 */
export function isHeld(element) {
	const active = document.activeElement;
	const select = dom(active)?.matches(":is(select:open)") ? active : null; // browsers that do not know :open ignore what is inside :is
	if (select?.contains(element)) {
		clearTimeout(retry);
		retry = setTimeout(resume, 100); // no event reports that the user has closed it
		return true;
	}
	// The press that opens a select is never released in some browsers.
	return [!select && pressed?.node, composing?.node].some((node) => node && dom(element).contains(node));
}

/** Waits until the element can be updated. @param {Element} element */
export async function untilFree(element) {
	while (isHeld(element)) await new Promise((/** @type {(value?: any) => void} */ resolve) => waiting.push(resolve));
}

/** @param {() => void} apply is called when updates that had to wait can be tried again */
export function watchHands(apply) {
	applyUpdates = apply;
	/** @param {number} wait long enough for the click's own handlers to run first */
	const release = (wait) => {
		const mine = pressed;
		if (mine) setTimeout(() => pressed === mine && ((pressed = null), resume()), wait);
	};
	/** @type {Record<string, (event: any) => void>} */
	const handlers = {
		pointerdown: (event) => (pressed = { node: event.target }),
		click: () => release(0),
		// After a mouse's pointerup the click follows in the same task. After a touch it comes later, or never.
		pointerup: (event) => release(event.pointerType === "mouse" ? 0 : 350),
		pointercancel: () => release(0),
		// The button was released outside of the page.
		pointermove: (event) => event.buttons || release(0),
		blur: (event) => event.target === window && release(0),
		compositionstart: (event) => (composing = { node: event.target }),
		compositionend: () => {
			const mine = composing;
			setTimeout(() => composing === mine && ((composing = null), resume())); // after the field's own handlers
		},
	};
	for (const type in handlers) addEventListener(type, handlers[type], true);
}
