// The base is an inert copy of what the server has last rendered. Each of its nodes is tied to its twin, the node of the
// page that shows it. So the client can tell what the server has changed from what scripts have changed.

import { all, dom } from "./dom.js";
import { inert } from "./html.js";

/** Selects the wrappers of widgets that are built again when their HTML changes. */
export const WHOLE = "[data-ls-whole]";
/** Selects the elements that turn the merge off. */
export const MERGE_OFF = "[data-ls-merge=false]";
// The copy of a body has no parent, so a selector could not ask its html element.
const BODY = document.documentElement.matches(MERGE_OFF) ? "" : `body:not(${MERGE_OFF}),`;
/** Selects the elements that turn the merge on. The body does, unless it or the html element turns it off. */
export const MERGED = `${BODY}[data-ls-merge]:not(${MERGE_OFF}),${WHOLE}`;
const SWITCH = `${BODY}[data-ls-merge],${WHOLE}`;

/** @type {WeakMap<Node, any>} */
const twins = new WeakMap();
/** @type {WeakMap<Node, any>} */
const bases = new WeakMap();

/** Returns the base of a node of the page, or undefined if it has none. @param {any} node @returns {any} */
export const baseOf = (node) => bases.get(node);

/** Returns the node of the page that shows a base node. A script may have removed it. @param {any} base @returns {any} */
export const twinOf = (base) => twins.get(base);

/**
 * Ties two trees that have the same structure. The content of a template is not tied.
 * @param {Node} base
 * @param {Node} twin
 */
export function tie(base, twin) {
	bases.delete(twins.get(base));
	twins.set(base, twin);
	bases.set(twin, base);
	let shown = /** @type {Node} */ (dom(twin).firstChild);
	for (let child = dom(base).firstChild; child; child = dom(child).nextSibling) {
		tie(child, shown);
		shown = /** @type {Node} */ (dom(shown).nextSibling);
	}
}

/**
 * Takes what an element shows now as its base.
 * @param {Element} element
 * @returns {Element} the base
 */
export function remember(element) {
	const base = inert.importNode(element, true);
	dom(baseOf(element))?.replaceWith(base);
	tie(base, element);
	return base;
}

/**
 * Gives a base to the matching elements in a root that have none.
 * @param {Element} root
 * @param {string} selector
 */
export function rememberAll(root, selector) {
	for (const element of all(root, selector)) if (!baseOf(element)) remember(element);
}

/** Reports whether updates merge an element, wherever a script has moved it. @param {Element} element */
export function isMerged(element) {
	const nearest = dom(baseOf(element))?.closest(SWITCH) ?? dom(element).closest(SWITCH);
	return !!dom(nearest)?.matches(MERGED);
}

/**
 * Returns the matching elements in a root, and then those that were rendered in it and that scripts have moved elsewhere.
 * @param {Element} root
 * @param {string} selector
 * @returns {any[]}
 */
export function allWithPortals(root, selector) {
	const inside = all(root, selector);
	if (!baseOf(root) || !isMerged(root)) return inside;
	const isInPortal = (/** @type {any} */ twin) => dom(twin)?.isConnected && !dom(root).contains(twin);
	return [...inside, ...all(baseOf(root), selector).map(twinOf).filter(isInPortal)];
}
