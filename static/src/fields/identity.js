// Decides which field of a new rendering is which field of the page, if they have no id. A field is known by its type and name, by the
// value of a checkbox or radio button, and by what it belongs to.

import { all, dom } from "../page/dom.js";
import { ENTRIES, isTick } from "./fields.js";
import { keyOf } from "../page/identities.js";

const LIST = "[data-ls-list]";

/** @param {Element} element */
const parentOf = (element) => dom(element).parentElement;

/** Returns what makes a field another field if it changes. @param {any} field */
export const kindOfField = (field) => [field.type, field.name, isTick(field) && field.value].join();

/** Reports whether the user can enter something into an element that updates may touch. @param {any} field */
export const takesInput = (field) =>
	field instanceof HTMLElement && !/^(hidden|submit|reset|button|image)$/.test(dom(field).type) && !dom(field).closest("[data-ls-keep]");

/** Returns the hidden values in an element. Those of views.Form are left out, because they change with the filter. @param {Element} element */
const hiddenValues = (element) => all(element, "input[type=hidden]:not([name^=_ls_])").map((input) => [input.name, input.value]);

/** Returns the texts of a row, without those that the user can edit. @param {Element} row */
function textsOf(row) {
	const texts = [];
	const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const text = walker.currentNode.nodeValue?.trim();
		if (text && !dom(walker.currentNode.parentNode).closest(`${ENTRIES},[data-ls-outcome]`)) texts.push(text);
	}
	return texts;
}

/** Returns the text in front of a field that has no row of its own. @param {Element} field */
function textBefore(field) {
	let node = dom(field).previousSibling;
	while (node && (node.nodeType === Node.COMMENT_NODE || !dom(node).textContent.trim())) node = dom(node).previousSibling;
	return node && !dom(node).matches?.(ENTRIES) ? dom(node).textContent.trim() : "";
}

/**
 * Returns what a field belongs to: the forms around it, up to the nearest element with an identity.
 *
 * The names of a list, of its items and of the scope around it change with the list's filter. If the other rendering does not have
 * them, an item is identified by its content, and a form by its action.
 * @param {any} field
 * @param {Element} root
 * @param {Set<string | undefined>} others the identities in the other rendering
 */
function ownerOf(field, root, others) {
	const isReplaced = (/** @type {any} */ list) => list && list !== root && dom(root).contains(list) && !others.has(keyOf(list));
	const hasReplacedList = (/** @type {Element | null} */ element) => element && all(element, LIST).some(isReplaced);
	const path = [dom(field).getAttribute("form")];
	let isKnown = field.type === "search"; // whether the field is known without the names of a list
	let posted = {}; // what its form sends with it
	for (let element = field; element !== root; element = parentOf(element)) {
		const { id, localName, method } = dom(element);
		const key = keyOf(element);
		if (key && (id || others.has(key))) return [path, key];
		if (localName === "form") {
			const action = dom(element).getAttribute("action");
			path.push(action);
			isKnown ||= !!action || method !== "post"; // without an action, it posts to whatever the page shows
			if (method === "post") posted = hiddenValues(element);
		}
		if (!key) continue;
		if (isReplaced(dom(parentOf(element)).closest(LIST))) {
			if (!dom(element).hasAttribute("data-ls-item")) continue;
			path.push(textsOf(element), hiddenValues(element), linksOf(element));
			isKnown = true;
		} else if (isKnown && hasReplacedList(localName === "form" ? dom(element).closest("[data-ls-scope]") : element)) path.push(posted);
		else return [path, key];
	}
	return path;
}

/** @param {Element} row */
const linksOf = (row) => all(row, "a[href]").map((link) => link.getAttribute("href").split("?")[0]); // the query can repeat the filter

/** @template T @param {T[]} items @param {(item: T, index: number) => unknown} describe @returns {Map<string, T[]>} */
function groupBy(items, describe) {
	const groups = new Map();
	items.forEach((item, i) => {
		const key = JSON.stringify(describe(item, i));
		if (!groups.get(key)?.push(item)) groups.set(key, [item]);
	});
	return groups;
}

/** Returns how far above each of these fields its row is: the largest element that contains none of the others. @param {Element[]} fields */
function rowHeight(fields) {
	let lowest = Infinity;
	for (let i = 1; i < fields.length; i++) {
		for (const [field, other] of [[fields[i], fields[i - 1]], [fields[i - 1], fields[i]]]) {
			let height = 0;
			for (let row = parentOf(field); height < lowest && !dom(row).contains(other); row = parentOf(row)) height++;
			lowest = height;
		}
	}
	return lowest;
}

/**
 * Pairs fields that only their rows distinguish. Rows are the same if they show the same, or begin with words that no other row begins
 * with. If no row was added, removed or moved, any equal beginning is enough. Otherwise a field stays without a partner: its text is
 * lost, but is not sent for another row.
 * @param {Element[]} olds
 * @param {Element[]} news
 * @param {Element[]} roots
 * @param {Map<Element, Element>} pairs
 */
function pairByRows(olds, news, roots, pairs) {
	const height = Math.min(rowHeight(olds), rowHeight(news));
	const describe = (/** @type {any} */ field) => {
		let row = field;
		for (let i = 0; i < height && !roots.includes(row); i++) row = parentOf(row);
		const texts = textsOf(row);
		const about = [hiddenValues(row), linksOf(row), dom(field).getAttribute("aria-label"), dom(field).getAttribute("placeholder")];
		return { field, about, texts: texts.length ? texts : [textBefore(row)], value: field.defaultValue };
	};
	const [before, after] = [olds.map(describe), news.map(describe)];
	const taken = new Set();
	const take = (/** @type {Element} */ fresh, /** @type {Element} */ old) => {
		pairs.set(fresh, old);
		taken.add(old);
	};
	for (const withValue of [true, false]) {
		const content = (/** @type {ReturnType<typeof describe>} */ row) => [row.about, row.texts, withValue && row.value];
		const candidates = groupBy(before.filter(({ field }) => !taken.has(field)), content);
		for (const [key, rows] of groupBy(after.filter(({ field }) => !pairs.has(field)), content)) {
			const alike = candidates.get(key) ?? [];
			if (!withValue && olds.length !== news.length && !rows[0].texts[0]) continue; // only their values distinguish them
			rows.slice(0, alike.length).forEach(({ field }, i) => void take(field, alike[i].field));
		}
	}
	const beginning = (/** @type {ReturnType<typeof describe>} */ row) => JSON.stringify([row.about, row.texts[0]]);
	const byBeginning = groupBy(before, beginning);
	for (const [key, [row, second]] of groupBy(after, beginning)) {
		const [old, other] = byBeginning.get(key) ?? [];
		const isName = /\p{L}/u.test(row.texts[0]); // a number can be the row's position
		if (isName && old && !second && !other) take(row.field, old.field);
	}
	if (olds.length !== news.length || news.some((fresh, i) => pairs.has(fresh) && pairs.get(fresh) !== olds[i])) return;
	after.forEach((row, i) => {
		if (beginning(row) === beginning(before[i])) take(row.field, olds[i]);
	});
}

/**
 * Adds the fields that two renderings have in common to the pairs of elements with the same identity.
 * @param {Element} root
 * @param {Element} freshRoot
 * @param {Map<Element, Element>} pairs the elements of the page by their new renderings
 */
export function pairFields(root, freshRoot, pairs) {
	const roots = [root, freshRoot];
	if (!roots.every((root) => dom(root).querySelector(ENTRIES))) return;
	// Most rows of a long list are unchanged, and their fields need no description.
	for (const [fresh, current] of [...pairs]) {
		const news = dom(fresh).querySelectorAll(ENTRIES);
		if (!news.length || !dom(current).isEqualNode(fresh)) continue;
		for (const [i, field] of dom(current).querySelectorAll(ENTRIES).entries()) pairs.set(news[i], field);
	}
	const paired = new Set([...pairs.keys(), ...pairs.values()]);
	const fields = roots.map((root) => [...dom(root).querySelectorAll(ENTRIES)].filter((field) => !paired.has(field) && takesInput(field)));
	if (!fields[0].length || !fields[1].length) return;
	const keys = roots.map((root) => new Set([...dom(root).querySelectorAll("[data-ls],[data-ls-instance],[data-ls-item],[data-ls-form]")].map(keyOf)));
	const [before, after] = roots.map((root, i) => groupBy(fields[i], (field) => [field.nodeName, kindOfField(field), ownerOf(field, root, keys[1 - i])]));
	for (const [key, news] of after) {
		const olds = before.get(key);
		if (olds?.length === 1 && news.length === 1) pairs.set(news[0], olds[0]);
		else if (olds) pairByRows(olds, news, roots, pairs);
	}
}
