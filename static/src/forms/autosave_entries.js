// What becomes of the entries that a form has saved while the user types. The form is not reset, because that would move
// the caret and clear the undo history.

import { setRefused, showErrors } from "../fields/errors.js";
import { entered, isTick } from "../fields/fields.js";
import { discardEntry, hasEntry, notesOf } from "../fields/notes.js";
import { hasSent, isLastSent } from "../fields/sent.js";
import { allFieldsOf, isChangedSince, namesIn, renderedIn, valueIn } from "../fields/snapshot.js";
import { isSameValue, renderedValue } from "../fields/values.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { trackedFieldsOf } from "./tracked.js";
import { takeDefault } from "./conflict_resolution.js";
import { controlsOf, EDIT, storedOf } from "./controls.js";
import { showStoredShape } from "./shape_keeper.js";

/** @import { Field } from "../fields/fields.js" */
/** @import { Snapshot } from "../fields/snapshot.js" */

/**
 * Shows that an automatic submit was accepted. Call it when the page shows the commit, unless a further submit follows.
 * @param {HTMLFormElement} form
 * @param {Snapshot} sent
 */
export async function showSaved(form, sent) {
	showErrors(form, new Map());
	setRefused(form);
	for (const field of allFieldsOf(form)) {
		if (isChangedSince(field, sent)) continue;
		notesOf(field).awaitsSave = false;
		endEntry(field, sent);
	}
	const isSaved = () => {
		const [before, now] = [[...namesIn(sent).keys()], allFieldsOf(form)].map((fields) => fields.filter(isOwn));
		return before.length === now.length && before.every((field, i) => field === now[i]);
	};
	if ((await showStoredShape(form, isSaved)) && dom(form).matches(EDIT)) takeStoredTokens(form, sent);
}

/** @param {Field} field */
const isOwn = (field) => !field.name.startsWith("_ls_");

/**
 * Gives each list the token of the rendering that the form shows, if that differs from the save only in hidden values. The id of a new
 * row would otherwise conflict with what the user has typed during the save.
 * @param {HTMLFormElement} form
 * @param {Snapshot} sent
 */
function takeStoredTokens(form, sent) {
	const isAsSent = (/** @type {Field} */ field) => isSameValue(renderedValue(field), valueIn(field, sent) ?? []);
	for (const tracked of trackedFieldsOf(form).values()) {
		const controls = controlsOf(form, tracked.name);
		const isList = controls.some((control) => control.name !== tracked.name);
		const isOwnSave = isList && controls.every((control) => isHidden(control) || isAsSent(control));
		if (isOwnSave && storedOf(tracked.token) !== storedOf(tracked.newest.token))
			tracked.advance(tracked.newest.token, tracked.newest.values);
	}
}

/**
 * Makes a field with a saved entry an untouched one, which follows updates again. It does nothing while the field has
 * the focus.
 * @param {Field} field
 * @param {Snapshot} sent of an accepted submit
 */
export function endEntry(field, sent) {
	const isInUse = field === document.activeElement || notesOf(field).awaitsSave || isChangedSince(field, sent);
	if (isInUse || !hasEntry(field)) return;
	const rendered = renderedValue(field);
	const isUpdated = !isSameValue(rendered, renderedIn(field, sent) ?? "");
	const isEarlierSave = hasSent(field, rendered) && !isLastSent(field, rendered);
	if (isUpdated && !isEarlierSave) discardEntry(field);
	else takeDefault(field, renderingWithEntry(field));
}

/** Returns a copy of a field that has its value as the default. @param {Field} field @returns {Field} */
function renderingWithEntry(field) {
	const copy = field.cloneNode(true);
	if (copy instanceof HTMLSelectElement) {
		for (const [i, option] of [...copy.options].entries()) option.defaultSelected = field.options[i].selected;
	} else if (isTick(field)) copy.defaultChecked = field.checked;
	else copy.defaultValue = entered(field);
	return copy;
}
