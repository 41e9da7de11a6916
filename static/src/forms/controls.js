// Reads the edit fields of a form or of a rendering: their tokens, their controls and what those show.
// docs/internals/protocol.md describes the tokens.

import { entered, fieldsOf, isField, isTick, nameOf, STORED_FILE } from "../fields/fields.js";
import { hasEntry, notesOf, showsEarly } from "../fields/notes.js";
import { renderedValue, restore } from "../fields/values.js";
import { allWithPortals, WHOLE } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { attribute, inert } from "../page/html.js";

/** Selects the forms whose input is an actors.Edit. */
export const EDIT = "form[data-ls-edit]";
/** Begins the name of the hidden input that has a field's token. */
export const TOKEN = "_ls_base:";
/** Begins the name under which a request has the token of the rendering that the untouched cells of a list show. */
export const SHOWS = "_ls_shows:";

const WITHOUT_TOKEN = /^(password|file|submit|reset|button|image)$/;

/**
 * @typedef {object} Rendering one edit field as the server has rendered it from the stored record
 * @property {string} token
 * @property {string} values the result of valuesOf
 * @property {HTMLFormElement} form an inert copy of the form around it, which is never changed
 * @property {boolean} [hasEntries] the other fields of that form have the user's entries
 */

/** Returns the part of a token that is equal for equal stored values. @param {string} token */
export const storedOf = (token) => token.split(".")[0];

/**
 * Returns the hidden inputs with the tokens of a form, except those of passwords and of files without a base.
 * @param {Element} form
 * @returns {Map<string, HTMLInputElement>} by the names of the fields
 */
export function tokenInputsOf(form) {
	const inputs = [...dom(form).querySelectorAll(`input[name^="${TOKEN}"]`)].filter(({ value }) => storedOf(value));
	return new Map(inputs.map((input) => [input.name.slice(TOKEN.length), input]));
}

/** Returns the name of a token's field, or any other name as it is. @param {string} name */
export const withoutPrefix = (name) => name.replace(TOKEN, "").replace(SHOWS, "");

/** Reports whether a control's name is that of an edit field or of a part of it. @param {string} own @param {string} name */
export const belongsTo = (own, name) => own === name || own.startsWith(`${name}.`);

/**
 * Returns the inputs, textareas, selects and web components of an edit field.
 * @param {Element} form
 * @param {string} name
 * @returns {any[]}
 */
export function controlsOf(form, name) {
	const named = allWithPortals(form, `[name="${CSS.escape(name)}"],[name^="${CSS.escape(name)}."]`).filter(
		(one) => one !== form,
	);
	return named.filter((one) =>
		isField(one) ? !WITHOUT_TOKEN.test(one.type) || one.hasAttribute(STORED_FILE) : one.localName.includes("-"),
	);
}

/** Reports whether a field has visible controls, and the user can change none. @param {Element} form @param {string} name */
export function isLocked(form, name) {
	const visible = controlsOf(form, name).filter((control) => control.type !== "hidden");
	return visible.length > 0 && visible.every((control) => control.matches(":disabled,[readonly]"));
}

/** @type {WeakMap<Element, string | null>} the first value that a widget has written into an input, unless it was an entry */
const firstValues = new WeakMap();

/** Takes note that the value of an input was set. @param {any} input */
export function noteWritten(input) {
	if (firstValues.has(input) || !isHidden(input) || !input.closest(WHOLE)) return;
	firstValues.set(input, hasEntry(input) ? null : input.value);
}

/**
 * Returns the rendered value of a hidden input that its widget has only rewritten when it started, as an editor does
 * with stored HTML. An empty input has nothing to rewrite, so a value in it is the widget's suggestion.
 * @param {any} control
 * @returns {string} "" for any other control
 */
export const originalOf = (control) =>
	firstValues.has(control) && firstValues.get(control) === control.value && !hasEntry(control)
		? String(renderedValue(control))
		: "";

/**
 * Returns what a control would send. A web component in a rendering has only attributes, and a file input stands for its
 * stored file until the user begins to choose another.
 * @param {any} control
 * @returns {string[]}
 */
export function textsOf(control) {
	if (control.type === "file")
		return [control.value || (notesOf(control).awaitsFile ? "?" : attribute(control, STORED_FILE))];
	if (isTick(control)) return control.checked ? [control.value] : [];
	if (isField(control)) return [originalOf(control) || entered(control)].flat().map(String);
	const isChecked = control.checked ?? control.hasAttribute("checked");
	return [String(control.value ?? control.getAttribute("value") ?? ""), ...(isChecked ? ["on"] : [])];
}

/**
 * Returns a text that is equal if an edit field shows the same. Like a token, it ignores white space around a value.
 * @param {Element} form
 * @param {string} name
 */
export function valuesOf(form, name) {
	const valuesOfControl = (/** @type {Element} */ one) => textsOf(one).map((text) => [nameOf(one), text.trim()]);
	return JSON.stringify(controlsOf(form, name).flatMap(valuesOfControl));
}

/** Returns an inert copy of a form without the user's entries. @param {Element} form @returns {HTMLFormElement} */
export function copyAsRendered(form) {
	const copy = /** @type {HTMLFormElement} */ (inert.importNode(form, true));
	// The hidden token follows a value that a field has taken from an update that waits.
	const received = (/** @type {Element} */ field) => (showsEarly(field) ? entered(field) : renderedValue(field));
	const fields = allWithPortals(form, "input,textarea,select");
	for (const field of fields) if (!dom(form).contains(field)) dom(copy).append(inert.importNode(field, true));
	for (const [i, field] of fieldsOf(copy).entries()) {
		if (field.type === "file")
			field.value = ""; // a copy has the chosen files
		else if (isField(field) && !WITHOUT_TOKEN.test(field.type)) restore(field, received(fields[i]));
	}
	return copy;
}
