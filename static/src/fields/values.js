// Compares and sets the values of fields.

import { renderedHidden } from "../page/hidden_rendered.js";
import { entered, isTick } from "./fields.js";
import { hasHiddenEntry } from "./hidden_entries.js";

/** @typedef {import("./fields.js").Field} Field */
/** @typedef {import("./fields.js").Value} Value */

/**
 * Returns a copy of a field as it was rendered. The browser can change a default: "" is "#000000" in a color field.
 * @param {Field} field
 * @returns {Field}
 */
export function pristine(field) {
	const form = document.createElement("form"); // a document without a window resets no forms
	const copy = form.appendChild(field.cloneNode(true));
	copy.removeAttribute("form"); // Firefox would not reset a field that names another form
	HTMLFormElement.prototype.reset.call(form); // the field can be called "reset" and hide form.reset
	return copy;
}

/** Reports whether a field has its default, if that shows without a copy. @param {Field} field */
function isPlainlyDefault(field) {
	if (field.multiple) return false;
	if (!(field instanceof HTMLSelectElement)) return field.value === field.defaultValue;
	const isDefault = (/** @type {HTMLOptionElement} */ option, /** @type {number} */ i) =>
		option.defaultSelected || (i === 0 && !field.querySelector("[selected]"));
	return field.size <= 1 && [...field.options].every((option, i) => option.selected === isDefault(option, i));
}

/**
 * Returns the value with which a field was rendered. A copy is slow, and most fields need none.
 * @param {Field} field
 * @returns {Value}
 */
export function renderedValue(field) {
	if (isTick(field)) return field.defaultChecked;
	if (field.type === "hidden") return renderedHidden(field);
	const isText = /^(text|search|tel|password|textarea)$/.test(field.type);
	if (isText && !/[\r\n]/.test(field.defaultValue)) return field.defaultValue; // the browser changes only line breaks
	return entered(isPlainlyDefault(field) ? field : pristine(field));
}

/** Reports whether two values of a field are equal. @param {Value} a @param {Value} b */
export const isSameValue = (a, b) =>
	Array.isArray(a) && Array.isArray(b) ? a.length === b.length && a.every((one, i) => one === b[i]) : a === b;

/**
 * Reports whether the value differs from the rendered one. In a hidden input, only a change by the user counts.
 * @param {Field} field
 * @returns {boolean}
 */
export const isEdited = (field) =>
	field.type === "hidden"
		? hasHiddenEntry(field)
		: !isSameValue(entered(field), renderedValue(field)) || !!field.validity?.badInput;

/**
 * Gives a field a value. A select that has none of the chosen options stays as it is.
 * @param {Field} field
 * @param {Value} value
 */
export function restore(field, value) {
	if (field instanceof HTMLSelectElement) {
		const chosen = new Set([value].flat());
		const options = [...field.options];
		const isEmptied = field.multiple && !chosen.size;
		if (!isEmptied && !options.some((option) => chosen.has(option.value))) return;
		for (const option of options) option.selected = chosen.has(option.value);
	} else if (isTick(field)) field.checked = value;
	else if (field.value !== value) field.value = value;
}

/**
 * Gives a field the default value of another one, and keeps its value.
 * @param {Field} field
 * @param {Field} other
 */
export function setDefault(field, other) {
	const value = entered(field);
	if (field instanceof HTMLSelectElement) {
		const defaults = new Set([...other.options].flatMap((option) => (option.defaultSelected ? option.value : [])));
		for (const option of field.options) option.defaultSelected = defaults.has(option.value);
	} else if (isTick(field)) field.defaultChecked = other.defaultChecked;
	else if (field.localName === "textarea" || other.hasAttribute("value")) {
		if (field.defaultValue !== other.defaultValue) field.defaultValue = other.defaultValue;
	} else field.removeAttribute("value");
	if (field.type !== "file") restore(field, value);
}

/** Gives a field the value of its rendering, which has the same options. @param {Field} field @param {Field} fresh */
export function follow(field, fresh) {
	if (!(field instanceof HTMLSelectElement)) return restore(field, entered(fresh));
	const options = [...field.options];
	const chosen = new Set([entered(fresh)].flat());
	// A widget can have added options, or changed their order.
	const hasSameOrder = options.every((option, i) => option.value === fresh.options[i]?.value);
	for (const [i, option] of options.entries()) {
		option.selected = hasSameOrder ? fresh.options[i].selected : chosen.has(option.value);
	}
}
