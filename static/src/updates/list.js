// Changes of lists: some items of a list are removed, inserted, moved or replaced, and the others stay as they are.

import { dom } from "../page/dom.js";
import { keepingFocus } from "./focus.js";
import { morph, same } from "./morph.js";
import { insert, move } from "./pair.js";

/** @typedef {{k: string, a?: string, h?: string}} Change an item, the item before it ("" if it becomes the first), its HTML */

/**
 * Applies an l frame to a list. Each item that moves goes behind one that already has its place.
 * @param {Element} list
 * @param {{v?: string, x?: string[], d?: Change[]}} frame
 * @param {(html: string) => any} parseItem
 * @returns {Element[] | undefined} the items with new HTML, or undefined if the list has other items than the frame expects
 */
export function patchList(list, { v = "", x = [], d = [] }, parseItem) {
	const items = new Map([...dom(list).children].map((item) => [dom(item).getAttribute("data-ls-item"), item]));
	const changed = /** @type {Element[]} */ ([]);
	let fits = x.every((k) => items.has(k));
	keepingFocus(list, () => {
		for (const k of x) dom(items.get(k))?.remove();
		for (const { k, a, h } of d) {
			let item = /** @type {any} */ (items.get(k));
			const fresh = h ? parseItem(h) : null;
			const next = a ? dom(items.get(a))?.nextSibling : dom(list).firstChild;
			fits &&= !!(item || (fresh && a != null)) && next !== undefined;
			if (!fits) break;
			if (!item) item = insert(fresh, true, (copy) => dom(list).insertBefore(copy, next ?? null));
			else {
				if (fresh && !same(item, fresh)) item = morph(item, fresh);
				if (a != null && item !== next) move(list, item, next);
			}
			items.set(k, item);
			if (fresh) changed.push(item);
		}
		return list;
	});
	if (!fits) return;
	dom(list).setAttribute("data-ls-list", v);
	return changed;
}
