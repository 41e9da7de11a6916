// The values that each field has sent. A rendering with such a value shows the user's own save, which is no conflict.

import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { customValue, isCustom } from "./custom_controls.js";
import { entered, isField } from "./fields.js";
import { notesOf } from "./notes.js";

/** @typedef {import("./fields.js").Field} Field */
/** @typedef {import("./fields.js").Value} Value */

const REMEMBERED = 20; // values of one field

/**
 * Returns a text that is equal for a value and what handlers commonly store for it: they trim it, change its case or
 * its line breaks, and parse numbers.
 * @param {Field} field
 * @param {Value} value
 */
function normalize(field, value) {
	if (typeof value !== "string") return JSON.stringify(value);
	if (field.type === "number" && value) return String(Number(value));
	return value.trim().replace(/\s+/g, " ").toLowerCase();
}

/** @param {Field} field can be an editor or a kit's control @returns {Value} */
function contentOf(field) {
	if (isField(field)) return entered(field);
	return isCustom(field) ? customValue(field) : field.innerHTML;
}

/** Notes that these fields or editors are being sent. @param {Iterable<Field>} fields */
export function noteSent(fields) {
	for (const field of fields) {
		const notes = notesOf(field);
		if (notes.isPassword || /^(password|file)$/.test(field.type)) continue;
		const value = normalize(field, contentOf(field));
		if (notes.sent?.at(-1) !== value) notes.sent = [...(notes.sent ?? []), value].slice(-REMEMBERED);
	}
}

/**
 * Forgets what a field has sent before a value that the server shows now. If an earlier value returns, another person
 * has saved it.
 * @param {Field} field
 * @param {Value} value
 */
export function noteStored(field, value) {
	const notes = notesOf(field);
	if (!notes.sent) return;
	const index = notes.sent.indexOf(normalize(field, value));
	if (index >= 0) notes.sent = notes.sent.slice(index);
	// The commit of an open submit can still follow.
	else if (!dom(field.form)?.ariaBusy && !notes.awaitsSave) notes.sent = undefined;
}

/** Reports whether a field has sent a value. @param {Field} field @param {Value} value */
export const hasSent = (field, value) => !!notesOf(field).sent?.includes(normalize(field, value));

/** Reports whether a value is the last one that a field has sent. @param {Field} field @param {Value} value */
export const isLastSent = (field, value) => notesOf(field).sent?.at(-1) === normalize(field, value);

/** Reports whether a field has been sent, and has another value since. @param {Field} field */
export function isChangedSinceSent(field) {
	const last = notesOf(field).sent?.at(-1);
	return last !== undefined && last !== normalize(field, entered(field));
}

/**
 * Notifies the application that the server has another value than the user, unless that is the user's own save.
 * @param {Field} field
 * @param {Value} value of the server
 */
export function reportConflict(field, value) {
	if (!hasSent(field, value)) announce(field, "conflict", { value });
}
