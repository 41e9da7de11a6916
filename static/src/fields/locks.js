// Finds the attributes with which scripts keep the user out of a form. A widget that makes its input readonly, such as a
// date picker, has done so before the user begins to use the form.

import { all } from "../page/dom.js";

const DISABLED = ":is(fieldset,input,select,textarea,button)[disabled]";
const LOCKS = ["readonly", "inert"];

/** @typedef {[Element, string]} Lock an element with the name of an attribute that it has */

/** @type {WeakMap<Element, Lock[]>} what was readonly or inert in each form when the user began to use it */
const firstLocks = new WeakMap();

/** @param {Element} form @param {string} selector @param {string} name @returns {Lock[]} */
const find = (form, selector, name) => all(form, selector).map((element) => [element, name]);

/** @param {Element} form */
const locksIn = (form) => LOCKS.flatMap((name) => find(form, `[${name}]`, name));

/** Is called when the user uses a form. @param {Element} form */
export function noteFirstLocks(form) {
	if (!firstLocks.has(form)) firstLocks.set(form, locksIn(form));
}

/**
 * Returns what is disabled in a form, and what has become readonly or inert during its use.
 * @param {Element} form
 * @returns {Lock[]}
 */
export function locksOf(form) {
	const first = firstLocks.get(form);
	const isNew = (/** @type {Lock} */ [element, name]) =>
		first?.every((lock) => lock[0] !== element || lock[1] !== name);
	return [...find(form, DISABLED, "disabled"), ...locksIn(form).filter(isNew)];
}
