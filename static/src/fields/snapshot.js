// What the fields of a form contained when a request was made.

import { dom } from "../page/dom.js";
import { entered, fieldsOf, isTick, sent } from "./fields.js";
import { restore } from "./values.js";

/** @typedef {Map<Element, string>} Snapshot */

/** @param {Element} form @returns {Snapshot} */
export const snapshotOf = (form) => new Map(fieldsOf(form).map((field) => [field, String(entered(field))]));

/**
 * Resets a form, except for fields that the user has changed since it was submitted.
 * @param {HTMLFormElement} form
 * @param {Snapshot} values what was submitted
 * @returns {boolean} whether a field had another value before
 */
export function resetSent(form, values) {
	const fields = fieldsOf(form);
	const before = fields.map(entered);
	dom(form).reset();
	let changed = false;
	fields.forEach((field, i) => {
		if (values.get(field) === String(before[i])) {
			sent.add(field);
			changed ||= String(entered(field)) !== String(before[i]);
		} else if (field.type !== "file") restore(field, before[i]);
	});
	return changed;
}

/**
 * Returns the texts that the user had entered and that a form does not contain any more.
 * @param {Snapshot} snapshot
 * @param {HTMLFormElement | null} form
 * @param {boolean} mustBeEqual a field that contains a text among other text does not count
 * @returns {string[]}
 */
export function lostTexts(snapshot, form, mustBeEqual) {
	return [...snapshot].flatMap(([element, value]) => {
		const field = /** @type {HTMLInputElement} */ (element);
		const isText = field.localName !== "select" && !isTick(field) && !/^(hidden|password|file|submit|button|reset)$/.test(field.type);
		const now = form && fieldsOf(form).filter((other) => other.name === field.name);
		const isKept = now?.some((other) => (mustBeEqual ? other.value === value : other.value.includes(value)));
		return isText && value && value !== field.defaultValue && !isKept ? value : [];
	});
}
