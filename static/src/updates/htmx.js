// Makes htmx read the HTML of updates. It reads some attributes only once, so a button whose hx-post an update has
// changed would otherwise send its old address.

import { dom } from "../page/dom.js";

/** Matches the attributes that htmx reads when it processes an element, and not for each request. */
const READ_ONCE =
	/^(href|action|method|(data-)?hx-(get|post|put|patch|delete|query|action|trigger|ext|(boost|on)\b.*))$/;
const REVEALED = "data-hx-revealed";
const POWERED = "data-htmx-powered";
const TRIGGERED = `[${POWERED}]:is([hx-trigger],[data-hx-trigger])`;

/** @type {Set<Element>} the elements in which such an attribute has changed */
const outdated = new Set();

/** Returns htmx if the page has it. If it is loaded later, it reads the whole page itself. @returns {any} */
function findHtmx() {
	const { htmx } = /** @type {any} */ (window);
	return typeof htmx?.process === "function" ? htmx : undefined; // an element with that id is a global too
}

/** Reports whether htmx keeps its own state in an attribute, which an update must leave. @param {string} name */
export const isHtmxState = (name) => name === POWERED || name === REVEALED;

/**
 * Takes note of changed attributes.
 * @param {Element} element
 * @param {string[]} names
 * @returns {boolean} whether htmx must process the element again
 */
export function noteForHtmx(element, names) {
	if (!findHtmx() || !names.some((name) => READ_ONCE.test(name))) return false;
	dom(element).removeAttribute(REVEALED);
	outdated.add(element);
	return true;
}

/**
 * Lets htmx process new and outdated elements. It gets no others, because version 1 repeats the "load" trigger of an
 * element after any change of its attributes.
 * @param {Element[]} added
 */
export function processWithHtmx(added) {
	const htmx = findHtmx();
	if (!htmx) return;
	const tops = [...outdated].filter((element) => !isInOutdated(element));
	// Version 4 also restarts the marked elements within an outdated one, which repeats "load" and drops a delayed request.
	const spared = tops.flatMap((top) => [...dom(top).querySelectorAll(TRIGGERED)]).filter((one) => !outdated.has(one));
	outdated.clear();
	const process = (/** @type {Element} */ element, /** @type {boolean} */ isAgain) => {
		try {
			// Version 4 skips an element that it knows without the second argument. Earlier ones compare the attributes.
			if (dom(element).isConnected) htmx.process(element, isAgain);
		} catch (error) {
			reportError(error);
		}
	};
	for (const element of spared) dom(element).removeAttribute(POWERED);
	for (const element of tops) process(element, true);
	for (const element of spared) dom(element).setAttribute(POWERED, "true");
	for (const element of added) process(element, false);
}

/** @param {Element} element */
function isInOutdated(element) {
	for (let above = dom(element).parentElement; above; above = dom(above).parentElement)
		if (outdated.has(above)) return true;
	return false;
}
