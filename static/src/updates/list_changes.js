// Changes of lists: some items of a list are removed, inserted, moved or replaced, and the others stay as they are.

import { dom } from "../page/dom.js";
import { keepingFocus } from "./focus.js";
import { morph, same } from "./morph.js";
import { treeOfChildren } from "./tree.js";

/** @typedef {{k: string, a?: string, h?: string}} Change an item, the item before it ("" if it becomes the first), its HTML */

/**
 * Applies an l frame to a list. Each item that moves goes behind one that already has its place.
 * @param {Element} list
 * @param {{v?: string, x?: string[], d?: Change[]}} frame
 * @param {(html: string) => any} parseItem
 * @returns {Element[] | undefined} the items with new HTML, or undefined if the list has other items than the frame expects
 */
export function patchList(list, { v = "", x = [], d = [] }, parseItem) {
	const tree = treeOfChildren(list);
	const { root } = tree;
	const items = new Map([...dom(root).children].map((item) => [dom(item).getAttribute("data-ls-item"), item]));
	/** @type {{item: Element, fresh?: Element}[]} the items with new HTML; one that is inserted has it already */
	const renewed = [];
	let changed = /** @type {Element[]} */ ([]);
	let fits = x.every((k) => items.has(k));
	keepingFocus(list, () => {
		for (const k of x) if (items.has(k)) tree.remove(items.get(k));
		for (const { k, a, h } of d) {
			let item = /** @type {any} */ (items.get(k));
			const fresh = h ? parseItem(h) : null;
			const next = a ? dom(items.get(a))?.nextSibling : dom(root).firstChild;
			fits &&= !!(item || (fresh && a != null)) && next !== undefined;
			if (!fits) break;
			if (item && fresh) tree.enter(item);
			if (item && a != null && item !== next) tree.move(root, item, next);
			const isNew = !item;
			item ??= tree.insert(root, fresh, true, next ?? null);
			items.set(k, item);
			if (fresh) renewed.push({ item, fresh: isNew ? undefined : fresh });
		}
		tree.finish();
		changed = renewed.map(({ item, fresh }) => {
			const shown = tree.shown(item);
			return fresh && !same(shown, fresh) ? morph(shown, fresh) : shown;
		});
		return list;
	});
	if (!fits) return;
	dom(list).setAttribute("data-ls-list", v);
	return changed;
}
