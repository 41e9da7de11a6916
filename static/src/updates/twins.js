// Creates and removes the twins of base nodes.

import { follow, pristine } from "../fields/values.js";
import { baseOf, isMerged, tie, twinOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { undoScripts } from "../page/hidden_rendered.js";
import { withInertData } from "../page/html.js";
import { keyOf } from "../page/element_keys.js";
import { childrenOf, move, removeNode, removePortals } from "./nodes.js";
import { canReplace } from "./traces.js";

/**
 * Returns a new twin for a base node. It is tied before it enters the page, where custom elements can change it.
 * @param {any} base
 * @param {{isShallow?: boolean, isBack?: boolean}} [options] isBack: the node had a twin before
 * @returns {any}
 */
export function createTwin(base, { isShallow, isBack } = {}) {
	if (isBack) undoScripts(base);
	const twin = withInertData(dom(base).cloneNode(!isShallow));
	if (isShallow) tieAlone(base, twin);
	else tie(base, twin);
	if (!isBack || !(twin instanceof Element)) return twin;
	// A copy of a field has the value that the field had when it was copied.
	for (const field of all(twin, "input:not([type=file]),textarea,select")) follow(field, pristine(field));
	return twin;
}

/** Ties a node whose children get their twins later. @param {ParentNode} base @param {Node} twin */
function tieAlone(base, twin) {
	const children = childrenOf(base);
	dom(base).replaceChildren();
	tie(base, twin);
	dom(base).append(...children);
}

/**
 * Removes all that shows a base node: its twin, its parts in portals, and the copies by which scripts have replaced parts.
 * @param {any} base undefined for a node of a script
 * @param {Node | null} [slot] stands for the twin among its siblings
 * @param {Node} [marker] takes its place
 */
export function removeTwin(base, slot, marker) {
	const shown = slot ?? twinOf(base);
	if (!shown) return;
	const replaced = (base instanceof Element ? all(base, "[id]") : [])
		.filter((part) => !dom(twinOf(part))?.isConnected)
		.map((part) => ({ part, lost: dom(twinOf(part))?.getRootNode() })); // the node that a script has removed
	if (shown instanceof Element && dom(shown).isConnected) returnGuests(shown, base);
	removeNode(shown, marker);
	if (base) {
		dom(twinOf(base))?.remove(); // a widget that ends can take its element out of its wrapper
		removePortals(base);
	}
	for (const { part, lost } of replaced) {
		const copy = document.getElementById(/** @type {string} */ (dom(part).getAttribute("id")));
		if (copy && isMerged(copy) && !dom(baseOf(copy))?.parentNode && canReplace(copy, [lost])) removeNode(copy);
	}
}

/**
 * Returns the elements that scripts have moved into an element to their own parents.
 * @param {Element} element is about to be removed
 * @param {any} base of what it shows
 */
function returnGuests(element, base) {
	for (const part of dom(element).querySelectorAll("*")) {
		const guest = baseOf(part);
		const home = twinOf(dom(guest)?.parentNode);
		if (!home || home === dom(part).parentNode || dom(base)?.contains(guest)) continue;
		if (!dom(home).isConnected || dom(element).contains(home)) continue;
		let next = dom(guest).nextSibling;
		while (next && dom(twinOf(next))?.parentNode !== home) next = dom(next).nextSibling;
		move(home, part, next && twinOf(next));
	}
}

/**
 * Removes what scripts have shown in advance of new twins, such as a card that the user has dragged here.
 * @param {Node} home
 * @param {Set<string>} keys of those twins
 */
export function removeCopies(home, keys) {
	for (const child of childrenOf(home)) {
		const isForeign = dom(baseOf(child))?.parentNode !== baseOf(home);
		if (isForeign && keys.has(keyOf(child) ?? "")) removeNode(child);
	}
}
