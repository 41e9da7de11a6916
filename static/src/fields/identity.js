// Decides which field of one rendering is which field of another.
//
// The rule is sameFields: two fields are the same if they have the same kind and the same owner. Fields that are alike
// in both are told apart by their rows. How much of the owner can be compared depends on what lies between the
// renderings:
//
//   an update   pairFields     the forms around the field, up to the nearest element with an identity
//   an update   pairHidden     the same, for hidden inputs
//   an update   pairNamed      nothing, because the caller has found the form; the update is not shown
//   an answer   pairEchoed     nothing, because the server has rendered the form from its own fields, in their order
//   a draft     pairDescribed  in a views.Form, the item of its row, because the caller has found the form
//                              elsewhere, its id, its list item, its form and that form's hidden values

import { baseOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { isHidden, isRenderedHidden, renderedHidden, renderedType } from "../page/hidden_rendered.js";
import { keyOf } from "../page/element_keys.js";
import { isCSRFName, isPerRequestName } from "../page/middleware.js";
import { originalType } from "../page/types.js";
import { ENTRIES, fieldsOf, formOf, isField, isTick, SHOWN } from "./fields.js";

/** @typedef {import("./fields.js").Field} Field */
/** @typedef {"form" | "page"} Extent which fields a draft has: those of one views.Form, or those of a page that are in none */

/**
 * @typedef {object} Row what surrounds a field. The strings are digests.
 * @property {number} height how far above the field it is
 * @property {string} beginning its hidden values, its links, the field's label and its first text
 * @property {string} content the same with all texts
 * @property {string} value with which the field was rendered
 * @property {"words" | "number" | "nothing"} beginsWith
 */

/**
 * @typedef {object} Description identifies a field without its rendering. It is JSON and has no hidden values.
 * @property {string} identity its kind and its owner
 * @property {Row} [row] if other fields have the same identity
 */

const LIST = "[data-ls-list]";
const IDENTIFIED = "[data-ls],[data-ls-instance],[data-ls-item],[data-ls-form]";
const ROW_NAME = /^.*\.\d+\./; // the part of a name that names the innermost row of views.Rows

/**
 * Returns what makes a field another field if it changes. All editors are of one kind.
 * @param {Element} field
 * @param {string} [name] in place of its own
 */
export const kindOfField = (field, name) =>
	isField(field) ? [originalType(field), name ?? field.name, isTick(field) && field.value].join() : "";

/** Returns the kind with which a field was rendered. @param {Element} field @param {string} [name] */
const renderedKind = (field, name) =>
	isHidden(field) ? [renderedType(field), name ?? field.name, false].join() : kindOfField(field, name);

/** Reports whether the user can enter something into an element that updates may touch. @param {Element} element */
export const takesInput = (element) =>
	element instanceof HTMLElement &&
	!(element instanceof HTMLInputElement && /^(hidden|submit|reset|button|image)$/.test(element.type)) &&
	!dom(element).closest("[data-ls-keep]");

/**
 * Pairs the fields of two renderings, which are grouped by kind and owner.
 * @template Old
 * @param {Map<string, Old[]>} before
 * @param {Map<string, Field[]>} after
 * @param {(olds: Old[], news: Field[]) => Iterable<[number, number]>} pairAlike returns new indexes with their old ones
 * @returns {[Old, Field][]}
 */
function sameFields(before, after, pairAlike) {
	/** @type {[Old, Field][]} */
	const pairs = [];
	for (const [identity, news] of after) {
		const olds = before.get(identity);
		if (olds?.length === 1 && news.length === 1) pairs.push([olds[0], news[0]]);
		else if (olds) for (const [fresh, old] of pairAlike(olds, news)) pairs.push([olds[old], news[fresh]]);
	}
	return pairs;
}

/**
 * Pairs fields that only their rows distinguish. Rows are the same if they show the same, or begin with words that no
 * other row begins with. If no row was added, removed or moved, any equal beginning is enough. Otherwise a field stays
 * without a partner: its text is lost, but is not sent for another row.
 * @param {Row[]} before
 * @param {Row[]} after
 * @returns {Map<number, number>} the old index by the new one
 */
function pairRows(before, after) {
	/** @type {Map<number, number>} */
	const pairs = new Map();
	const [olds, news] = [[...before.keys()], [...after.keys()]];
	const hasSameLength = before.length === after.length;
	for (const withValue of [true, false]) {
		const content = (/** @type {Row} */ row) => (withValue ? `${row.content} ${row.value}` : row.content);
		const taken = new Set(pairs.values());
		const free = olds.filter((i) => !taken.has(i));
		const unpaired = news.filter((i) => !pairs.has(i));
		const candidates = groupBy(free, (i) => content(before[i]));
		for (const [key, indexes] of groupBy(unpaired, (i) => content(after[i]))) {
			const differOnlyInValue = after[indexes[0]].beginsWith === "nothing";
			if (!withValue && !hasSameLength && differOnlyInValue) continue;
			const alike = candidates.get(key) ?? [];
			for (const [i, fresh] of indexes.slice(0, alike.length).entries()) pairs.set(fresh, alike[i]);
		}
	}
	const byBeginning = groupBy(olds, (i) => before[i].beginning);
	for (const [key, indexes] of groupBy(news, (i) => after[i].beginning)) {
		const alike = byBeginning.get(key);
		const isName = after[indexes[0]].beginsWith === "words"; // a number can be the row's position
		if (isName && indexes.length === 1 && alike?.length === 1) pairs.set(indexes[0], alike[0]);
	}
	if (hasSameLength && [...pairs].every(([fresh, old]) => fresh === old)) {
		for (const i of news) if (after[i].beginning === before[i].beginning) pairs.set(i, i);
	}
	return pairs;
}

/**
 * Adds the fields that the page and its update have in common to the pairs of elements with the same identity.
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
	const fields = roots.map((root) =>
		[...dom(root).querySelectorAll(ENTRIES)].filter((field) => !paired.has(field) && takesInput(field)),
	);
	if (!fields[0].length || !fields[1].length) return;
	for (const [field, fresh] of pairByOwner(roots, fields)) pairs.set(fresh, field);
}

/**
 * Returns hidden inputs of the page, each with its input in an update. That can be a visible one which a script hides.
 * @param {Element} root
 * @param {Field[]} inputs all hidden inputs in root
 * @param {Element} freshRoot
 * @param {Field[]} wanted the result has only inputs with the names of these
 * @returns {[Field, Field][]}
 */
export function pairHidden(root, inputs, freshRoot, wanted) {
	if (!wanted.length) return [];
	const names = new Set(wanted.map(({ name }) => name));
	const fields = [inputs, all(freshRoot, "input")].map((some) => some.filter(({ name }) => names.has(name)));
	return pairByOwner([root, freshRoot], fields);
}

/**
 * @param {Element[]} roots an element of the page and its update
 * @param {Field[][]} fields of each
 * @returns {[Field, Field][]}
 */
function pairByOwner(roots, fields) {
	const renderings = roots.map((root) => new Rendering(root, "update"));
	const [before, after] = renderings.map((rendering, i) =>
		groupBy(fields[i], (field) => identityOf(field, rendering.ownerInUpdate(field, renderings[1 - i]))),
	);
	return sameFields(before, after, byRows(renderings));
}

/** @param {Rendering[]} renderings @returns {(olds: Field[], news: Field[]) => Map<number, number>} */
const byRows = (renderings) => (olds, news) => {
	const height = Math.min(rowHeight(olds), rowHeight(news));
	return pairRows(renderings[0].rowsOf(olds, height), renderings[1].rowsOf(news, height));
};

/**
 * Returns the named fields of a form or a part of it, each with its field in a rendering of the same form.
 * @param {Element} root
 * @param {Element} fresh
 * @param {(name: string) => string} rename returns the name that a field has in the rendering
 * @returns {[Field, Field][]}
 */
export function pairNamed(root, fresh, rename) {
	const [olds, news] = [root, fresh].map((one) => fieldsOf(one).filter(({ name }) => name));
	const before = groupBy(olds, (field) => identityOf(field, [], rename(field.name)));
	const after = groupBy(news, (field) => identityOf(field, []));
	return sameFields(before, after, byRows([root, fresh].map((one) => new Rendering(one, "update"))));
}

/**
 * Returns the fields of a form, each with its field in the rendering that the server has made from the form's entries.
 * Lockstep's own inputs are left out.
 * @param {Element} form
 * @param {Element} fresh
 * @returns {[Field, Field][]}
 */
export function pairEchoed(form, fresh) {
	const [before, after] = [form, fresh].map((root) => {
		const shown = fieldsOf(root).filter(({ name }) => !name.startsWith("_ls_"));
		return groupBy(shown, (field) => identityOf(field, []));
	});
	return sameFields(before, after, (olds, news) => {
		// Hidden inputs that are alike say what their rows are about, and must not get each other's values.
		if (isHidden(news[0]) && olds.length !== news.length) return [];
		return olds.slice(0, news.length).map((_, i) => [i, i]);
	});
}

/**
 * Describes fields, so that pairDescribed finds them in a later rendering.
 * @param {Element} root
 * @param {Field[]} fields
 * @param {Set<Field>} wanted the result has these fields, and those that are like them
 * @param {Extent} extent
 * @returns {[Field, Description][]}
 */
export function describeFields(root, fields, wanted, extent) {
	const rendering = new Rendering(root, extent);
	/** @type {[Field, Description][]} */
	const described = [];
	for (const [identity, alike] of groupBy(fields, (field) => rendering.lastingIdentity(field))) {
		if (!alike.some((field) => wanted.has(field))) continue;
		const rows = alike.length > 1 ? rendering.rowsOf(alike, rowHeight(alike)) : [];
		for (const [i, field] of alike.entries()) described.push([field, { identity, row: rows[i] }]);
	}
	return described;
}

/**
 * Returns the field that each description of an earlier rendering stands for, if it is among these fields.
 * @template {Description} T
 * @param {T[]} descriptions
 * @param {Element} root
 * @param {Field[]} fields
 * @param {Extent} extent
 * @returns {Map<T, Field>}
 */
export function pairDescribed(descriptions, root, fields, extent) {
	const rendering = new Rendering(root, extent);
	const before = groupBy(descriptions, ({ identity }) => identity);
	const after = groupBy(fields, (field) => rendering.lastingIdentity(field));
	const same = sameFields(before, after, (olds, news) => {
		const rows = olds.flatMap(({ row }) => row ?? []);
		return rows.length ? pairRows(rows, rendering.rowsOf(news, Math.min(rows[0].height, rowHeight(news)))) : [];
	});
	return new Map(same);
}

/**
 * Returns what the hidden values of a form say about it.
 * @param {Element} form
 * @param {Extent | "update"} extent
 * @param {Map<string, string>} keys stand for the values of rows that have none
 * @returns {{outsideRows: string, withItems: (name: string) => string}} a digest of the values outside of rows, and a
 *   function that replaces the index of each row in a name by a digest of the row's values. The index of an item can
 *   change.
 */
function readHidden(form, extent, keys) {
	const byRow = groupBy(hiddenInputs(form, extent), ({ name }) => ROW_NAME.exec(name)?.[0] ?? "");
	const items = new Map(keys);
	for (const [row, hidden] of byRow) {
		const values = hidden.map(({ value }) => value).filter(Boolean);
		if (row && values.length) items.set(row, digest(values));
	}
	return {
		outsideRows: digest((byRow.get("") ?? []).map(({ name, value }) => [name, value])),
		withItems: (name) =>
			name.replace(/\.\d+\./g, (index, at) => {
				const item = items.get(name.slice(0, at) + index);
				return item ? `.#${item}.` : index;
			}),
	};
}

/**
 * Returns the keys that a form records for the stored items of its rows, by their part of a name.
 * @param {Element} form
 */
function keysOfRows(form) {
	/** @type {Record<string, {rows: string}>} */
	const lists = JSON.parse(dom(form).querySelector(SHOWN)?.value || "{}").lists ?? {};
	/** @type {Map<string, string>} */
	const keys = new Map();
	for (const [name, { rows }] of Object.entries(lists)) {
		for (const [index, , key] of rows.split(" ").map((row) => row.split("."))) {
			if (key) keys.set(`${name}.${index}.`, key);
		}
	}
	return keys;
}

/** @param {Element} field @param {unknown[]} owner @param {string} [name] in place of the field's own */
const identityOf = (field, owner, name) => JSON.stringify([dom(field).nodeName, renderedKind(field, name), owner]);

/** Reads the owners and rows of the fields below an element. It reads an element once, however many fields it has. */
class Rendering {
	#root;
	#extent;
	/** @type {Set<string | undefined> | undefined} the identities of its elements */
	#keys;

	/** @param {Element} root @param {Extent | "update"} extent */
	constructor(root, extent) {
		this.#root = root;
		this.#extent = extent;
	}

	#hiddenIn = remembered((element) =>
		digest(hiddenInputs(element, this.#extent).map(({ name, value }) => [name, value])),
	);

	#summaryOf = remembered((element) => {
		const texts = textsOf(element);
		const about = digest([this.#hiddenIn(element), linksOf(element)]);
		return { about, first: texts[0], texts: texts.length ? digest(texts) : undefined };
	});

	#hiddenOfForm = remembered((form) => readHidden(form, this.#extent, keysOfRows(form)));

	/** @type {Map<Element, boolean>} */
	#hasReplacedList = new Map();
	/** @type {Map<Node, string>} */
	#textsBefore = new Map();

	/** Reports whether it has an element with the identity of this one. @param {Element} element */
	has(element) {
		this.#keys ??= new Set([...dom(this.#root).querySelectorAll(IDENTIFIED)].map(keyOf));
		return this.#keys.has(keyOf(element));
	}

	/**
	 * Returns what a field belongs to: the forms around it, up to the nearest element with an identity.
	 *
	 * The names of a list, of its items and of the scope around it change with the list's filter. If the other rendering
	 * does not have them, an item is identified by its content, and a form by its action.
	 * @param {Element} field
	 * @param {Rendering} other is the same in all calls
	 */
	ownerInUpdate(field, other) {
		const root = this.#root;
		const isReplaced = (/** @type {Element | null} */ list) =>
			!!list && list !== root && dom(root).contains(list) && !other.has(list);
		const hasReplacedList = (/** @type {Element | null} */ element) => {
			if (!element) return false;
			if (!this.#hasReplacedList.has(element)) this.#hasReplacedList.set(element, all(element, LIST).some(isReplaced));
			return this.#hasReplacedList.get(element);
		};
		/** @type {unknown[]} */
		const path = [dom(field).getAttribute("form")];
		let isKnown = isField(field) && field.type === "search"; // whether the field is known without the names of a list
		/** @type {Element | undefined} the form that posts hidden values with it */
		let sender;
		for (let element = field; element !== root; element = parentOf(element)) {
			const key = keyOf(element);
			if (key && (dom(element).getAttribute("id") || other.has(element))) return [path, key];
			const isForm = element instanceof HTMLFormElement;
			if (isForm) {
				const action = dom(element).getAttribute("action");
				const posts = dom(element).method === "post";
				path.push(action);
				isKnown ||= !!action || !posts; // without an action, it posts to whatever the page shows
				if (posts) sender = element;
			}
			if (!key) continue;
			if (isReplaced(dom(parentOf(element)).closest(LIST))) {
				if (!dom(element).hasAttribute("data-ls-item")) continue;
				const { about, texts } = this.#summaryOf(element);
				path.push(about, texts);
				isKnown = true;
			} else if (isKnown && hasReplacedList(isForm ? dom(element).closest("[data-ls-scope]") : element)) {
				path.push(sender && this.#hiddenIn(sender));
			} else return [path, key];
		}
		return path;
	}

	/** Returns the kind and owner by which a field is found from a draft. @param {Field} field */
	lastingIdentity(field) {
		const form = this.#extent === "form" ? this.#root : formOf(field);
		const hidden = form && this.#hiddenOfForm(form);
		const name = hidden?.withItems(field.name) ?? field.name;
		if (this.#extent === "form") return identityOf(field, [], name);
		const rendered = baseOf(field) ?? field; // widgets give ids to fields, and move them out of their items
		const owner = [
			dom(rendered.closest("[data-ls-item]") ?? field.closest("[data-ls-item]"))?.getAttribute("data-ls-item"),
			dom(form)?.getAttribute("action"),
		];
		// The id of a field in a row can have the row's index, and the other rows say nothing about its item.
		if (name !== field.name) owner.push(hidden?.outsideRows);
		else owner.push(rendered.id, form && this.#hiddenIn(form));
		return identityOf(field, owner, name);
	}

	/** @param {Element[]} fields @param {number} height @returns {Row[]} */
	rowsOf(fields, height) {
		return fields.map((field) => {
			let row = field;
			for (let i = 0; i < height && row !== this.#root; i++) row = parentOf(row);
			const summary = this.#summaryOf(row);
			const first = summary.first ?? this.#textBefore(row);
			const about = [summary.about, dom(field).getAttribute("aria-label"), dom(field).getAttribute("placeholder")];
			return {
				height,
				beginning: digest([about, first]),
				content: digest([about, summary.texts ?? digest([first])]),
				value: digest(defaultOf(field)),
				beginsWith: /\p{L}/u.test(first) ? "words" : first ? "number" : "nothing",
			};
		});
	}

	/** Returns the nearest text in front of a row that has none. @param {Element} row @returns {string} */
	#textBefore(row) {
		const isBlank = (/** @type {Node} */ node) => node instanceof Comment || !dom(node).textContent?.trim();
		let node = dom(row).previousSibling;
		while (node && isBlank(node) && !this.#textsBefore.has(node)) node = dom(node).previousSibling;
		let text = "";
		if (node && isBlank(node)) text = this.#textsBefore.get(node) ?? "";
		else if (node && !dom(node).matches?.(ENTRIES)) text = dom(node).textContent?.trim() ?? "";
		this.#textsBefore.set(row, text);
		return text;
	}
}

/** @param {Field} field @returns {string} */
const defaultOf = (field) =>
	isHidden(field) ? renderedHidden(field) : (isField(field) && dom(field).defaultValue) || "";

/** @param {Element} element @returns {Element} */
const parentOf = (element) => /** @type {Element} */ (dom(element).parentElement);

/**
 * Returns how far above each of these fields its row is: the largest element that contains none of the others.
 * @param {Element[]} fields
 */
function rowHeight(fields) {
	let lowest = Infinity;
	/** @param {Element} field @param {Element} other */
	const lower = (field, other) => {
		let height = 0;
		for (let row = parentOf(field); height < lowest && !dom(row).contains(other); row = parentOf(row)) height++;
		lowest = height;
	};
	for (let i = 1; i < fields.length; i++) {
		lower(fields[i], fields[i - 1]);
		lower(fields[i - 1], fields[i]);
	}
	return lowest;
}

/**
 * Returns the hidden inputs that say what a form or a row is about, as they were rendered. Those of views.Form change
 * with the filter, and tokens with the session.
 * @param {Element} element
 * @param {Extent | "update"} extent
 * @returns {{name: string, value: string}[]}
 */
function hiddenInputs(element, extent) {
	return all(element, "input[type=hidden]:not([name^=_ls_])")
		.filter(({ name }) => (extent === "form" ? name && !isPerRequestName(name) : !isCSRFName(name)))
		.filter(isRenderedHidden)
		.map((input) => ({ name: input.name, value: renderedHidden(input) }));
}

/** Returns the texts of a row, without errors and without those that the user can edit. @param {Element} row */
function textsOf(row) {
	const texts = [];
	const walker = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const { nodeValue, parentElement } = walker.currentNode;
		const text = nodeValue?.trim();
		if (text && !dom(parentElement)?.closest(`${ENTRIES},[data-ls-outcome],[data-ls-error]`)) texts.push(text);
	}
	return texts;
}

/** Returns the addresses of a row's links without their queries, which can repeat the filter. @param {Element} row */
const linksOf = (row) => all(row, "a[href]").map((link) => link.getAttribute("href").split("?")[0]);

/** Returns a hash of 64 bits for a JSON value. It is short, and does not show the value. @param {unknown} value */
export function digest(value) {
	const text = JSON.stringify(value);
	let [low, high] = [1, 2];
	for (let i = 0; i < text.length; i++) {
		low = Math.imul(low ^ text.charCodeAt(i), 0x01000193);
		high = Math.imul(high ^ (high >>> 15) ^ text.charCodeAt(i), 0x5bd1e995);
	}
	return `${(high >>> 0).toString(36)}-${(low >>> 0).toString(36)}`;
}

/** Returns a function that calls read once for each element. @template T @param {(element: Element) => T} read */
function remembered(read) {
	/** @type {Map<Element, T>} */
	const results = new Map();
	return (/** @type {Element} */ element) => {
		if (!results.has(element)) results.set(element, read(element));
		return /** @type {T} */ (results.get(element));
	};
}

/** @template T, Key @param {T[]} items @param {(item: T) => Key} keyFor @returns {Map<Key, T[]>} */
export function groupBy(items, keyFor) {
	const groups = new Map();
	for (const item of items) {
		const key = keyFor(item);
		if (groups.has(key)) groups.get(key).push(item);
		else groups.set(key, [item]);
	}
	return groups;
}
