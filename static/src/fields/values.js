// Compares and sets the values of fields.

import { entered, fieldsOf, isTick } from "./fields.js";

/** Reports whether an element is an input, textarea or select. @param {Element} element */
export const isField = (element) => [HTMLInputElement, HTMLTextAreaElement, HTMLSelectElement].some((type) => element instanceof type);

/**
 * Returns a copy of a field as it was rendered. The browser can change a default value: "" is "#000000" in a color field.
 * @param {any} field
 * @returns {any}
 */
export function pristine(field) {
	const form = document.createElement("form"); // in the page's document, because a document without a window resets no forms
	const copy = form.appendChild(field.cloneNode(true));
	HTMLFormElement.prototype.reset.call(form); // the field can be called "reset" and hide form.reset
	return copy;
}

/**
 * Reports whether the value differs from the rendered one.
 * @param {any} field
 * @returns {boolean}
 */
export function isEdited(field) {
	const isDefault = field.options // a copy is slow, and most fields need none
		? [...field.options].every((option, i) => option.selected === (option.defaultSelected || (!i && !field.querySelector("[selected]"))))
		: entered(field) === (isTick(field) ? field.defaultChecked : field.defaultValue);
	if (isDefault && !field.multiple && !(field.options && field.size > 1)) return !!field.validity?.badInput;
	return String(entered(field)) !== String(entered(pristine(field))) || !!field.validity?.badInput;
}

/** @param {any} field @param {any} value */
export function restore(field, value) {
	if (field.localName === "select") {
		const found = [...field.options].filter((option) => value.includes(option.value));
		if (found.length) for (const option of field.options) option.selected = found.includes(option);
	} else if (isTick(field)) field.checked = value;
	else if (field.value !== value) field.value = value;
}

/**
 * Changes a field's default value and keeps its value.
 * @param {any} field
 * @param {any} fresh
 */
export function setDefault(field, fresh) {
	const value = entered(field);
	if (field.localName === "select") {
		const defaults = [...fresh.options].filter((option) => option.defaultSelected).map((option) => option.value);
		for (const option of field.options) option.defaultSelected = defaults.includes(option.value);
	} else if (isTick(field)) field.defaultChecked = fresh.defaultChecked;
	else if (field.localName === "textarea" || fresh.hasAttribute("value")) {
		if (field.defaultValue !== fresh.defaultValue) field.defaultValue = fresh.defaultValue;
	} else field.removeAttribute("value");
	if (field.type !== "file") restore(field, value);
}

/** Gives a field the value of its rendering, which has the same options. @param {any} field @param {any} fresh */
export function follow(field, fresh) {
	if (field.options) for (const [i, option] of [...field.options].entries()) option.selected = fresh.options[i]?.selected;
	else restore(field, entered(fresh));
}

/**
 * Gives a rendering with the user's entries the defaults of the current page. The entries then count as the user's edits, so that later
 * updates keep them and a reset removes them.
 * @param {Element} form
 * @param {Element} fresh
 * @returns {[any, any][]} the fields that both have, each with its rendering
 */
export function keepDefaults(form, fresh) {
	const identify = (/** @type {any} */ field) => JSON.stringify([field.name, field.type, isTick(field) && field.value]);
	/** @type {Map<string, any[]>} */
	const fields = new Map();
	for (const field of fieldsOf(form)) if (field.type !== "hidden" && !fields.get(identify(field))?.push(field)) fields.set(identify(field), [field]);
	return fieldsOf(fresh).flatMap((rendering) => {
		const field = fields.get(identify(rendering))?.shift();
		if (!field) return [];
		setDefault(rendering, field);
		return [/** @type {[any, any]} */ ([field, rendering])];
	});
}

