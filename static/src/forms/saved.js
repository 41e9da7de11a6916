// What becomes of the entries that a form has saved while the user types. The form is not reset, because that would move
// the caret and clear the undo history.

import { setRefused, showErrors } from "../fields/errors.js";
import { entered, isTick } from "../fields/fields.js";
import { discardEntry, hasEntry, recordOf } from "../fields/record.js";
import { hasSent, isLastSent } from "../fields/sent.js";
import { allFieldsOf, isChangedSince, renderedIn } from "../fields/snapshot.js";
import { isSameValue, renderedValue } from "../fields/values.js";
import { takeDefault } from "./choice.js";

/** @import { Field } from "../fields/fields.js" */
/** @import { Snapshot } from "../fields/snapshot.js" */

/**
 * Shows that an automatic submit was accepted. Call it when the page shows the commit, unless a further submit follows.
 * @param {HTMLFormElement} form
 * @param {Snapshot} sent
 */
export function showSaved(form, sent) {
	showErrors(form, new Map());
	setRefused(form);
	for (const field of allFieldsOf(form)) {
		if (isChangedSince(field, sent)) continue;
		recordOf(field).awaitsSave = false;
		endEntry(field, sent);
	}
}

/**
 * Makes a field with a saved entry an untouched one, which follows updates again. It does nothing while the field has
 * the focus.
 * @param {Field} field
 * @param {Snapshot} sent of an accepted submit
 */
export function endEntry(field, sent) {
	const isInUse = field === document.activeElement || recordOf(field).awaitsSave || isChangedSince(field, sent);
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
