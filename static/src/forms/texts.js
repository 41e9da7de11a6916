// Keeps the text of an accepted submit from being sent again (S48). A busy form stays editable, so the user of a chat
// types the next message behind the one that is on its way, and can send both before the first answer.
//
// The same keys correct a value in a form that shows what is stored. Only the rendering after the commit tells the two
// apart: the text is dropped if its field is rendered empty.

import { AUTOSAVES } from "../fields/errors.js";
import { fieldsOf } from "../fields/fields.js";
import { notesOf } from "../fields/notes.js";
import { allFieldsOf } from "../fields/snapshot.js";
import { isBeingSent } from "../fields/unsaved.js";
import { dom } from "../page/dom.js";
import { EDIT } from "./controls.js";

/** @import { Field } from "../fields/fields.js" */

/**
 * @typedef {object} SentText what one field has given to a submit
 * @property {Field} field
 * @property {string} name
 * @property {string} text
 * @property {boolean} wasEmpty the field was rendered empty before the submit
 * @property {boolean} isIntact the user has since typed only behind the text
 * @property {boolean} [isLeft] its submit is accepted, and the user cannot go on in the form
 * @property {string} [before] the value of the field before the user's latest change
 */

const TEXT = /^(text|search|tel|url|email|number|textarea)$/;

/** @type {WeakMap<object, SentText[]>} by field: the texts that it may still begin with */
const followed = new WeakMap();

/**
 * Returns the texts that a submit takes from a form, and follows what the user does to them. An edit form and a form that
 * saves itself have none, because their fields show what is stored.
 * @param {HTMLFormElement} form
 * @returns {SentText[]}
 */
export function takeTexts(form) {
	if (dom(form).matches(`${EDIT},${AUTOSAVES}`)) return [];
	const hasText = (/** @type {Field} */ field) =>
		TEXT.test(field.type) && field.name && field.value && !notesOf(field).isPassword;
	return allFieldsOf(form)
		.filter(hasText)
		.map((field) => {
			const sent = { field, name: field.name, text: field.value, wasEmpty: !field.defaultValue, isIntact: true };
			followed.set(field, [...(followed.get(field) ?? []).filter(isInField), sent]);
			return sent;
		});
}

/** Reports whether a text is still at the start of its field. @param {SentText} sent */
export const isInField = ({ field, text, isIntact }) => isIntact && field.value.startsWith(text);

/** Returns the start of a field that a submit is sending, if the field is rendered empty. A draft leaves it out. @param {any} field */
export function sentStartOf(field) {
	const sent = followed.get(field)?.filter(isInField).at(-1);
	return sent && !sent.isLeft && !field.defaultValue && isBeingSent(field.form) ? sent.text : "";
}

/**
 * Reports whether a rendering of the form shows nothing in a text's field. The handler can drop and sort rows, so a cell
 * must be empty in all of them.
 * @param {SentText} sent
 * @param {HTMLFormElement} rendering
 */
export function isRenderedEmpty({ field, name }, rendering) {
	const withoutRows = (/** @type {string} */ one) => one.replace(/\.\d+(?=\.|$)/g, "");
	const fields = field.form === rendering ? allFieldsOf(rendering) : fieldsOf(rendering);
	const alike = fields.filter((other) => withoutRows(other.name) === withoutRows(name));
	// A rendering can lack all rows. If it lacks another field, it does not tell whether the text is shown.
	return (alike.length > 0 || withoutRows(name) !== name) && alike.every((other) => !other.defaultValue);
}

/** Removes a text from its field, and keeps the caret at the same letter. @param {SentText} sent */
export function dropFromField(sent) {
	const { field, text } = sent;
	if (!isInField(sent)) return;
	sent.isIntact = false;
	if (field.selectionStart === null)
		field.value = field.value.slice(text.length); // email and number fields have no selection
	else field.setRangeText("", 0, text.length, "preserve");
}

/**
 * Removes a text from the data of a later submit.
 * @param {FormData | URLSearchParams} data
 * @param {SentText} sent
 */
export function dropFromData(data, { name, text }) {
	const values = /** @type {string[]} */ (data.getAll(name));
	const index = values.findIndex((value) => typeof value === "string" && value.startsWith(text));
	if (index < 0) return;
	values[index] = values[index].slice(text.length);
	data.set(name, values[0]); // keeps the place of the name
	for (const value of values.slice(1)) data.append(name, value);
}

/** A text that the user replaces by one with the same start is not the sent one. @param {Event} event */
function onBeforeInput({ target }) {
	for (const sent of followed.get(/** @type {object} */ (target)) ?? []) {
		if ((sent.field.selectionStart ?? Infinity) < sent.text.length) sent.isIntact = false;
		sent.before = sent.field.value;
	}
}

/** A number field hides its caret, so only the result tells typing on from replacing 5 by 50. @param {Event} event */
function onInput(event) {
	const { target, data, inputType } = /** @type {InputEvent} */ (event);
	for (const sent of followed.get(/** @type {object} */ (target)) ?? []) {
		if (sent.field.type !== "number") continue;
		const isAtEnd = inputType?.startsWith("delete") || sent.field.value === `${sent.before}${data}`;
		sent.isIntact = isInField(sent) && isAtEnd;
	}
}

/** Called once. */
export function watchTexts() {
	addEventListener("beforeinput", onBeforeInput, true);
	addEventListener("input", onInput, true);
}
