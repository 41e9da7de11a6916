// Searches large trees for rare elements.

import { dom } from "./dom.js";

/**
 * Returns the elements below a root that match. Chromium skips a tree that lacks the tag or attribute of a single
 * selector, but tests each element against a list. So this searches only for the selectors that occur.
 * @param {Element} root
 * @param {string} selectors a list without commas in parentheses
 * @returns {any[]}
 */
export function findRare(root, selectors) {
	const found = selectors.split(",").filter((selector) => dom(root).querySelector(selector));
	return found.length ? [...dom(root).querySelectorAll(found.join())] : [];
}
