// Which forms have entries that leaving the page would lose.

import { allWithPortals } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden.js";
import { customsIn } from "./custom.js";
import { ENTRIES, entered, formOf, isField } from "./fields.js";
import { addedEntriesOf } from "./hidden.js";
import { hasEntry } from "./notes.js";
import { isChangedSinceSent, isLastSent } from "./sent.js";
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

/** Returns the fields, editors and controls of kits in an element, or of a form. @param {Element} root @returns {Element[]} */
export function controlsIn(root) {
	const own = root instanceof HTMLFormElement ? allFieldsOf(root) : [];
	return [...new Set([...own, ...allWithPortals(root, ENTRIES), ...customsIn(root)])];
}

/** Reports whether the user has entered anything into a form. @param {HTMLFormElement} form */
export const hasEntries = (form) => controlsIn(form).some(hasEntry) || addedEntriesOf(form).length > 0;

/** Reports whether no open or accepted submit has the value of a control. @param {Element} control @param {Element} form */
export function isUnsent(control, form) {
	if (isSubmitted(form)) return isHidden(control) && isChangedSinceSent(control); // a widget need not dispatch an event
	return !(dom(form).ariaBusy && isField(control) && isLastSent(control, entered(control)));
}

/** Returns the controls of a form that have an entry which no submit has. @param {Element} form */
export const unsentIn = (form) => controlsIn(form).filter((control) => hasEntry(control) && isUnsent(control, form));

/** Follows what the user does after a submit. Called once. */
export function watchSubmitted() {
	for (const type of ["input", "reset"]) {
		addEventListener(type, ({ target }) => submitted.delete(/** @type {Element} */ (formOf(target))), true);
	}
}
