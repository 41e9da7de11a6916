// Writes the rows and values of another rendering into the request that renders a form again.

import { belongsTo, withoutPrefix } from "./controls.js";

/**
 * @typedef {object} Shown the value of _ls_shown. internal/form/shown.go defines it.
 * @property {string} [fields]
 * @property {Record<string, {items: number, rows: string}>} [lists]
 * @property {Record<string, string>} [times]
 */

/** @param {unknown} text @returns {Shown} */
export const parseShown = (text) => JSON.parse(String(text || "{}"));

/**
 * Replaces some fields in the data of a form, with their tokens and their rows.
 * @param {FormData} data
 * @param {string[]} fields their names. A list is one field.
 * @param {[string, string][]} values of the other rendering. Those of other fields are ignored.
 * @param {Shown} shown of the other rendering
 */
export function overlay(data, fields, values, shown) {
	const isReplaced = (/** @type {string} */ name) => fields.some((field) => belongsTo(withoutPrefix(name), field));
	for (const name of new Set(data.keys())) if (isReplaced(name)) data.delete(name);
	for (const [name, value] of values) if (isReplaced(name)) data.append(name, value);

	const own = parseShown(data.get("_ls_shown"));
	const lists = [
		...Object.entries(own.lists ?? {}).filter(([name]) => !isReplaced(name)),
		...Object.entries(shown.lists ?? {}).filter(([name]) => isReplaced(name)),
	];
	const times = { ...own.times };
	for (const [offset, marks] of Object.entries(shown.times ?? {})) times[offset] = (times[offset] ?? "") + marks;
	const marks = (own.fields ?? "") + (shown.fields ?? "");
	data.set("_ls_shown", JSON.stringify({ fields: marks, lists: Object.fromEntries(lists), times }));
}
