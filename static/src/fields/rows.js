// Keeps what the user has entered in a row of views.Rows with that row's item. The names of a row's fields have its
// index, which an update changes if it adds, removes or moves items. The fields are renamed before they are paired.

import { baseOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { renderedHidden } from "../page/hidden_rendered.js";
import { errorsOf, showErrors } from "./errors.js";
import { SHOWN } from "./fields.js";
import { kindOfField } from "./identity.js";

const FIELDS = "input[name],textarea[name],select[name]";
const GONE = "gone:"; // begins a name that no rendering has
const ROW = /^.*\.\d+(?=\.|$)/; // the part of a name that names its innermost row

/** @typedef {{hidden?: string[], strict?: boolean, rows: string}} List */

/**
 * Gives the fields in the rows of a form the names that the rows of the same items have in its new rendering.
 * @param {Element} form
 * @param {Element} fresh
 */
export function followItems(form, fresh) {
	const [before, after] = [form, fresh].map((one) => dom(one).querySelector(SHOWN)?.value);
	if (!before || !after || before === after) return;
	const rows = moveRows(JSON.parse(before).lists ?? {}, JSON.parse(after).lists ?? {}, hiddenOf(form), hiddenOf(fresh));
	renameRows(form, fresh, rows);
}

/**
 * Returns a function that tells which name a field of a form has in another rendering. A row that the user has added
 * is none of that rendering's.
 * @param {Element} form
 * @param {Element} fresh
 * @returns {(name: string) => string}
 */
export function namesInRendering(form, fresh) {
	const [before, after] = [form, fresh].map((one) => JSON.parse(dom(one).querySelector(SHOWN)?.value || "{}").lists);
	const rows = moveRows(before ?? {}, after ?? {}, hiddenOf(form), hiddenOf(fresh));
	for (const [name, list] of Object.entries(before ?? {})) {
		for (const [index, key] of keysOf(name, list, undefined, new Map())) {
			if (!key) rows.set(`${name}.${index}`, `${GONE}${name}.${index}`);
		}
	}
	return (name) => rename(name, rows);
}

/**
 * Gives the fields in the rows of a form the names that they had in a request, because its answer has those. A row that
 * an update has added since then is none of the answer's.
 * @param {Element} form
 * @param {Element} fresh the answer
 * @param {Map<Element, string>} names of the fields when the request was made
 */
export function returnRows(form, fresh, names) {
	const rowOf = (name = "") => ROW.exec(name)?.[0];
	const rows = new Map();
	for (const field of all(form, FIELDS)) {
		const [row, sentRow] = [rowOf(field.name), rowOf(names.get(field))];
		if (row && (sentRow || !rows.has(row))) rows.set(row, sentRow ?? GONE + row);
	}
	renameRows(form, fresh, rows);
}

/**
 * Renames the fields of a form, and the errors that its rendering has got from it.
 * @param {Element} form
 * @param {Element} fresh
 * @param {Map<string, string>} rows the new name of each row
 */
function renameRows(form, fresh, rows) {
	const moved = all(form, FIELDS)
		.map((field) => ({ field, name: rename(field.name, rows) }))
		.filter(({ field, name }) => field.name !== name);
	if (!moved.length) return;
	showErrors(fresh, new Map([...errorsOf(form)].map(([name, text]) => [rename(name, rows), text])));
	const ids = new Map(all(fresh, FIELDS).map((field) => [kindOfField(field), field.id]));
	// A radio button would uncheck the one that still has its new name.
	const renamed = moved.flatMap(({ field, name }) =>
		[field, baseOf(field) ?? []].flat().map((one) => ({ field: one, name })),
	);
	for (const { field, name } of renamed) field.name = GONE + name;
	for (const { field, name } of renamed) {
		field.name = name;
		if (field.id) field.id = ids.get(kindOfField(field)) ?? ""; // it can have the index too
	}
}

/** @param {Element} form @returns {Map<string, string>} the first value of each name of a hidden input */
const hiddenOf = (form) =>
	new Map(
		all(form, "input[type=hidden]")
			.reverse()
			.map((field) => [field.name, renderedHidden(field)]),
	);

/**
 * @param {Record<string, List>} before an outer list precedes those in its rows
 * @param {Record<string, List>} after
 * @param {Map<string, string>} oldValues of the hidden inputs
 * @param {Map<string, string>} newValues
 * @returns {Map<string, string>} the new name of each row
 */
function moveRows(before, after, oldValues, newValues) {
	const rows = new Map();
	for (const [name, list] of Object.entries(before)) {
		const newName = rename(name, rows);
		const newList = after[newName];
		if (!newList) continue;
		const hidden = list.hidden ?? newList.hidden; // unlike the recorded keys, these mean the same in both renderings
		const [oldKeys, newKeys] = [keysOf(name, list, hidden, oldValues), keysOf(newName, newList, hidden, newValues)];
		for (const [index, newIndex] of pairItems(oldKeys, newKeys, !!list.strict)) {
			rows.set(`${name}.${index}`, newIndex === undefined ? `${GONE}${name}.${index}` : `${newName}.${newIndex}`);
		}
	}
	return rows;
}

/**
 * @param {string} name
 * @param {List} list
 * @param {string[] | undefined} hidden the inputs of a row that identify its item
 * @param {Map<string, string>} values of the hidden inputs
 * @returns {Map<string, string>} the key of each row's item by the row's index; "" for an item that is not stored yet
 */
function keysOf(name, list, hidden, values) {
	const rows = list.rows
		.split(" ")
		.filter(Boolean)
		.map((row) => row.split("."));
	const shownKey = (/** @type {string} */ index) =>
		JSON.stringify(hidden?.map((field) => values.get(`${name}.${index}.${field}`)));
	return new Map(rows.map(([index, , key]) => [index, key && hidden ? shownKey(index) : key]));
}

/**
 * @param {Map<string, string>} before
 * @param {Map<string, string>} after
 * @param {boolean} isStrict an item with another key is another item, and not a changed one
 * @returns {[string, string | undefined][]} each index with the one that its item has now
 */
function pairItems(before, after, isStrict) {
	/** @type {Map<string, string[]>} the indexes of the items that have moved or are new, by key */
	const free = new Map();
	for (const [index, key] of after)
		if (key && before.get(index) !== key && !free.get(key)?.push(index)) free.set(key, [index]);
	const pairs = new Map(
		[...before].map(([index, key]) => [index, after.get(index) === key ? index : free.get(key)?.shift()]),
	);
	const taken = new Set(pairs.values());
	const mayHaveChanged = (/** @type {string} */ index) =>
		after.has(index) && !taken.has(index) && !(isStrict && before.get(index));
	return [...pairs].map(([index, newIndex]) => [index, newIndex ?? (mayHaveChanged(index) ? index : undefined)]);
}

/** Returns a name with the new name of its innermost row. @param {string} name @param {Map<string, string>} rows */
function rename(name, rows) {
	for (let end = name.length; end > 0; end = name.lastIndexOf(".", end - 1)) {
		const row = rows.get(name.slice(0, end));
		if (row) return row + name.slice(end);
	}
	return name;
}
