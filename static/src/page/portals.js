// Scripts move parts of an element elsewhere, such as a modal to the body. The base tells where they were rendered.

import { baseOf, twinOf } from "./base.js";
import { dom } from "./dom.js";

/**
 * Reports whether a node is in an element, or in a part of it that a script has moved elsewhere.
 * @param {Element} root
 * @param {Node | null} node
 */
export function containsWithPortals(root, node) {
	if (dom(root).contains(node)) return true;
	const base = baseOf(root);
	for (let above = base && node; above; above = dom(above).parentNode) {
		if (dom(base).contains(baseOf(above) ?? null)) return true;
	}
	return false;
}

/**
 * Returns the nearest matching element in which the server has rendered another one. A script can have moved that out.
 * @param {Element} element
 * @param {string} selector
 * @returns {Element | undefined}
 */
export const renderedIn = (element, selector) =>
	twinOf(dom(baseOf(element))?.closest(selector)) ?? dom(element).closest(selector);
