// The attributes by which an element is recognized in another rendering.

import { dom } from "./dom.js";

export const IDENTITIES = ["id", "data-ls-instance", "data-ls", "data-ls-item", "data-ls-record"];

/** @param {any} node @returns {string | undefined} what distinguishes the node from others of its kind */
export function keyOf(node) {
	const element = dom(node);
	const name = IDENTITIES.find((name) => element.getAttribute?.(name));
	return name && name + element.getAttribute(name);
}
