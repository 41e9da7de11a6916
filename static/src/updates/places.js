// Finds what belongs to a scope. In a merge that includes what scripts have moved out of it, such as a dialog.

import { MERGED, allWithPortals, baseOf, isMerged, twinOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { SCOPE } from "../page/html.js";
import { findRare } from "../page/search.js";

/** Returns the element of the scope in which a node was rendered. @param {any} node @returns {any} */
export function scopeOf(node) {
	if (!(node instanceof Element)) return;
	if (!baseOf(node) || !isMerged(node)) return dom(node).closest(SCOPE);
	// The page decides what is a scope, because a script can make an element one.
	let twin = node;
	for (let base = baseOf(node); base; base = dom(base).parentElement) {
		twin = twinOf(base) ?? twin;
		if (dom(twin).matches(SCOPE)) return twin;
	}
	return dom(twin).closest(SCOPE) ?? dom(node).closest(SCOPE);
}

/**
 * Returns the matching elements of a scope, without those of the scopes in it.
 * @param {Element} scope
 * @param {string} selector
 * @returns {any[]}
 */
export function inScope(scope, selector) {
	const roots = isMerged(scope) ? [scope] : [scope, ...findRare(scope, MERGED)];
	const found = new Set(roots.flatMap((root) => allWithPortals(root, selector)));
	return [...found].filter((element) => scopeOf(element) === scope);
}
