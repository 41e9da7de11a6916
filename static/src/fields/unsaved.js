// Which forms have entries that leaving the page would lose.

import { allWithPortals } from "../page/base.js";
import { customsIn } from "./custom.js";
import { EDITOR, formOf } from "./fields.js";
import { addedEntriesOf } from "./hidden.js";
import { hasEntry } from "./notes.js";
import { allFieldsOf } from "./snapshot.js";

/** @type {WeakSet<Element>} */
const submitted = new WeakSet();

/**
 * Notes that a submit has taken the entries of a form, or has failed to store them.
 * @param {Element} form
 * @param {boolean} isTaken
 */
export function setSubmitted(form, isTaken) {
	if (isTaken) submitted.add(form);
	else submitted.delete(form);
}

/** Reports whether the entries of a form are those of a submit that is open or accepted. @param {Element} form */
export const isSubmitted = (form) => submitted.has(form);

/** Reports whether the user has entered anything into a form. @param {HTMLFormElement} form */
export const hasEntries = (form) =>
	[...allFieldsOf(form), ...allWithPortals(form, EDITOR), ...customsIn(form)].some(hasEntry) ||
	addedEntriesOf(form).length > 0;

/** Follows what the user does after a submit. Called once. */
export function watchSubmitted() {
	for (const type of ["input", "reset"]) {
		addEventListener(type, ({ target }) => submitted.delete(/** @type {Element} */ (formOf(target))), true);
	}
}
