// If another person removes a row of an edit form in which the user has an entry, the form keeps its rows, and the list has
// a conflict.

import { nameOf } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { namesInRendering } from "../fields/rows.js";
import { dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { isInUse } from "./tracked.js";
import { controlsOf, EDIT, tokenInputsOf } from "./controls.js";

/**
 * Reports whether an update of an edit form lacks a row that has an entry.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} update
 */
export function removesEditedRow(form, update) {
	if (!dom(form).matches(EDIT) || !isInUse(form) || attribute(form, "action") !== attribute(update, "action"))
		return false;
	const rename = namesInRendering(form, update);
	return [...tokenInputsOf(update).keys()].some((list) => {
		const edited = controlsOf(form, list).filter((control) => nameOf(control) !== list && hasEntry(control));
		return edited.some((control) => !controlsOf(update, rename(nameOf(control)))[0]);
	});
}
