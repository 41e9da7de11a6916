// The entries of a form that saves itself belong to the id, the action and the hidden values that the form had when they were
// made. updates/pair.js replaces a form that gets another id. This module compares the rest, and discards the entries.

import { pairNamed } from "../fields/identity.js";
import { hasEntry, markSent } from "../fields/notes.js";
import { hasSent } from "../fields/sent.js";
import { allFieldsOf, renderedIn, valueIn } from "../fields/snapshot.js";
import { renderedValue } from "../fields/values.js";
import { RESHAPED } from "../forms/adopt.js";
import { EDIT } from "../forms/controls.js";
import { baseOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isHidden, isRenderedHidden, renderedHidden } from "../page/hidden.js";
import { attribute } from "../page/html.js";

/** @import { Snapshot } from "../fields/snapshot.js" */

const HIDDEN = "input[type=hidden][name]:not([name^=_ls_],[name*=csrf i],[name*=token i],[name*=nonce i])";
const IN_ROW = /\.\d+(\.|$)/;

/**
 * Reports whether a rendering makes a form one for another record.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot[]} saves that the page does not show yet. One can have changed a version, or have given a new record its id.
 */
export function isAboutOther(form, rendering, saves) {
	const actions = [form, baseOf(form) ?? form].map((one) => attribute(one, "action"));
	if (!actions.includes(attribute(rendering, "action"))) return true;
	return hasOtherHidden(form, rendering, saves.length > 0) && !saves.some((sent) => showsSave(form, rendering, sent));
}

/**
 * Reports whether a rendering has another value for a hidden input that says what a form is about. In an edit form, that
 * is its id. In others it is each one outside of rows, unless a widget has written it.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {boolean} isSaving
 */
function hasOtherHidden(form, rendering, isSaving) {
	return [...dom(form).querySelectorAll(HIDDEN)].some((input) => {
		const { name } = input;
		if (!isRenderedHidden(input) || IN_ROW.test(name) || (dom(form).matches(EDIT) && name !== "id")) return false;
		const values = [...dom(rendering).querySelectorAll(`input[name="${CSS.escape(name)}"]`)].map(({ value }) => value);
		if (!values.length || values.includes(renderedHidden(input))) return false;
		return !hasEntry(input) && !(isSaving && hasSent(input, values[0]));
	});
}

/**
 * Reports whether a rendering has the values of a save in all fields that the user can change. Handlers often change
 * spaces and case, so these are ignored.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot} sent
 */
function showsSave(form, rendering, sent) {
	const plain = (/** @type {unknown} */ value) => String(value).replace(/\s/g, "").toLowerCase();
	const pairs = pairNamed(form, rendering, (name) => name).filter(([field]) => {
		if (valueIn(field, sent) === undefined || field.name.startsWith("_ls_")) return false;
		return isHidden(field) ? valueIn(field, sent) !== renderedIn(field, sent) : !field.matches(":disabled,[readonly]");
	});
	return (
		pairs.length > 0 && pairs.every(([field, fresh]) => plain(valueIn(field, sent)) === plain(renderedValue(fresh)))
	);
}

/** Lets the next rendering replace all that the user has entered, also in the focused field. @param {HTMLFormElement} form */
export function discardEntries(form) {
	dom(form).removeAttribute(RESHAPED);
	dom(form).reset();
	for (const field of allFieldsOf(form)) markSent(field);
}
