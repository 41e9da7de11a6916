// Which forms have entries that leaving the page would lose.

import { allWithPortals } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { customsIn } from "./custom_controls.js";
import { ENTRIES, entered, formOf, isField } from "./fields.js";
import { addedEntriesOf } from "./hidden_entries.js";
import { hasEntry } from "./notes.js";
import { isChangedSinceSent, isLastSent } from "./sent.js";
import { allFieldsOf } from "./snapshot.js";

/** @type {WeakMap<Element, "all" | "some">} the entries of each form that a submit has taken. some: the user has gone on. */
const submitted = new WeakMap();
/** @type {WeakSet<Element>} the forms whose last submit has led to a sign-in */
const turnedAway = new WeakSet();

/**
 * Notes that a submit has taken the entries of a form, or has failed to store them.
 * @param {Element} form
 * @param {boolean} isTaken
 */
export function setSubmitted(form, isTaken) {
	turnedAway.delete(form);
	if (isTaken) submitted.set(form, "all");
	else submitted.delete(form);
}

/** Notes that a submit has led to a sign-in. A draft has its entries, but Back can show them in this form again. @param {Element} form */
export function noteTurnedAway(form) {
	turnedAway.add(form);
}

/** Reports whether the entries of a form are those of a submit that is open or accepted. @param {Element} form */
export const isSubmitted = (form) => submitted.get(form) === "all";

/** Reports whether a form waits for the end of its last submit, which has not failed. @param {Element} form */
export const isBeingSent = (form) => submitted.has(form) && !!dom(form).ariaBusy;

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
	return !(isBeingSent(form) && isField(control) && isLastSent(control, entered(control)));
}

/** Returns the controls of a form that have an entry which no submit has. @param {Element} form */
export const unsentIn = (form) => controlsIn(form).filter((control) => hasEntry(control) && isUnsent(control, form));

/** Reports whether a form has entries that the user is likely to send. @param {HTMLFormElement} form */
export const hasEntriesToSend = (form) => (turnedAway.has(form) ? hasEntries(form) : unsentIn(form).length > 0);

/** @param {Event} event */
function onInput({ target }) {
	const form = formOf(target);
	if (form && submitted.has(form)) submitted.set(form, "some");
}

/** Follows what the user does after a submit. Called once. */
export function watchSubmitted() {
	addEventListener("input", onInput, true);
	addEventListener("reset", ({ target }) => submitted.delete(/** @type {Element} */ (target)), true);
}
