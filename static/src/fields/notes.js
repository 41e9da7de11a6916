// Notes on each field and editor: what was rendered, and what the user has done with it. The element itself has
// its value, and a field has its rendered value as its default. The notes have all that the element does not tell.

import { baseOf, isMerged } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { hasCustomEntry } from "./custom_controls.js";
import { EDITOR, ENTRIES, entered, isField, nameOf } from "./fields.js";
import { discardHidden } from "./hidden_entries.js";
import { follow, isEdited, isSameValue, pristine, renderedValue } from "./values.js";

/**
 * @typedef {object} FieldNotes
 * @property {"untouched" | "typed" | "sent"} state
 *   - typed: the user has changed it. That ends with a reset, and for an editor when a rendering contains its text.
 *   - sent: the user has sent it, and has neither changed nor left it since. Updates apply even if it has the focus.
 * @property {string} [renderedHTML] the content of an editor, as the server has last rendered it
 * @property {import("./fields.js").Value} [outdated] an earlier rendered value, which a field shows until it loses the
 *   focus. It is no entry.
 * @property {import("./fields.js").Value} [early] a value from an update that still waits. It is no entry.
 * @property {string[]} [sent] the values that it has sent, as sent.js keeps them
 * @property {boolean} [awaitsSave] the user has changed it in a form that saves while they type, and that save has not
 *   ended. Its rendered value is an entry too, because an update can bring an earlier save.
 * @property {boolean} [awaitsFile] the user is choosing a file for it, or has to choose that of a draft again
 * @property {string | null} [hint] its own attribute autocomplete, while the client has replaced that
 * @property {boolean} [isPassword] it stays one if a button shows its text by changing its type
 */

/** @type {WeakMap<Element, FieldNotes>} */
const byElement = new WeakMap();

/** Returns the notes of a field or an editor, which the caller may change. @param {Element} element */
export function notesOf(element) {
	let notes = byElement.get(element);
	if (!notes) {
		notes = { state: "untouched" };
		byElement.set(element, notes);
	}
	return notes;
}

/** Lets the next update change a field even if it has the focus. @param {Element} field */
export function markSent(field) {
	notesOf(field).state = "sent";
}

/** Reports whether a field shows an earlier rendered value. @param {Element} field */
export function showsOutdated(field) {
	const outdated = byElement.get(field)?.outdated;
	return outdated !== undefined && isSameValue(outdated, entered(field));
}

/** Reports whether a field shows a value from an update that still waits. @param {Element} field */
export function showsEarly(field) {
	const early = byElement.get(field)?.early;
	return early !== undefined && isSameValue(early, entered(field));
}

/** Reports whether a field is a widget's own display, such as the formatted date of a picker. @param {Element} field */
const isDisplay = (field) =>
	!nameOf(field) && byElement.get(field)?.state !== "typed" && !baseOf(field) && isMerged(field);

/** Reports whether a field, an editor or a kit's control contains an entry of the user. @param {Element} element */
export const hasEntry = (element) =>
	isField(element)
		? !!byElement.get(element)?.awaitsSave ||
			(isEdited(element) && !showsOutdated(element) && !showsEarly(element) && !isDisplay(element))
		: byElement.get(element)?.state === "typed" || hasCustomEntry(element);

/**
 * Gives a field its rendered value in place of what the user or a script has put into it. It dispatches no event.
 * @param {import("./fields.js").Field} field
 */
export function discardEntry(field) {
	const notes = notesOf(field);
	notes.state = "untouched";
	notes.outdated = undefined;
	notes.early = undefined;
	notes.awaitsSave = false;
	notes.awaitsFile = false;
	if (field.type === "hidden") discardHidden(field);
	else if (field.type === "file") field.value = "";
	else {
		if (field.validity.badInput) field.value = ""; // its value is empty, although it shows text
		follow(field, pristine(field));
	}
}

/** Notes what a field or an editor is before the user changes it. @param {Element} element */
function onFocus(element) {
	if (dom(element).matches("input[type=password]")) notesOf(element).isPassword = true;
	if (dom(element).matches(EDITOR) && !hasEntry(element)) notesOf(element).renderedHTML = dom(element).innerHTML;
}

/** A script can show a password before its field has had the focus. @param {MutationRecord[]} changes */
function onTypeChanges(changes) {
	for (const { target, oldValue } of changes) {
		if (oldValue?.toLowerCase() === "password") notesOf(/** @type {Element} */ (target)).isPassword = true;
	}
}

/** @param {Element} element */
function onInput(element) {
	const editor = dom(element).closest(EDITOR);
	if (editor) notesOf(editor).state = "typed";
	if (!isField(element)) return;
	const notes = notesOf(element);
	const { outdated } = notes;
	notes.state = "typed";
	notes.outdated = undefined;
	notes.early = undefined;
	notes.isPassword ||= element.type === "password";
	if (outdated === undefined) return;
	// The user has begun to change a value that the server has replaced.
	const value = renderedValue(element);
	if (!isSameValue(value, outdated) && !isSameValue(value, entered(element))) announce(element, "conflict", { value });
}

/** @param {Element} element */
function onLeave(element) {
	const notes = byElement.get(element);
	if (!notes) return;
	if (notes.state === "sent") notes.state = "untouched";
	if (showsOutdated(element)) follow(element, pristine(element));
	notes.outdated = undefined;
}

/** @param {Element} form */
function onReset(form) {
	for (const element of all(form, ENTRIES)) {
		const notes = byElement.get(element);
		if (notes?.state === "typed") notes.state = "untouched";
		if (notes) Object.assign(notes, { awaitsSave: false, awaitsFile: false });
	}
}

/** A click opens the dialog of a file input, and change or cancel ends it. @param {Event} event */
function onFileDialog({ target, type }) {
	if (target instanceof HTMLInputElement && target.type === "file") notesOf(target).awaitsFile = type === "click";
}

/** Follows what the user does with fields and editors. Called once. */
export function watchNotes() {
	const handlers = { focusin: onFocus, input: onInput, focusout: onLeave, reset: onReset };
	for (const [type, handle] of Object.entries(handlers)) {
		addEventListener(type, ({ target }) => target instanceof Element && handle(target), true);
	}
	for (const type of ["click", "change", "cancel"]) addEventListener(type, onFileDialog, true);
	new MutationObserver(onTypeChanges).observe(document, {
		subtree: true,
		attributeFilter: ["type"],
		attributeOldValue: true,
	});
	if (document.activeElement) onFocus(document.activeElement);
}
