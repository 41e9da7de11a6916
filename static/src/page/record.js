// Which record a form of views.Form is for (S46). The server says that in three attributes, and only this module reads
// them. A form for another record is another element: no entry passes to it.

import { baseOf, WHOLE } from "./base.js";
import { dom } from "./dom.js";
import { hiddenNotesOf, renderedHidden } from "./hidden_rendered.js";
import { attribute } from "./html.js";

const RECORD = "data-ls-record";
const ABOUT = "data-ls-about";
const WATCHED = "data-ls-watched";
const RETIRED = "data-ls-retired";

/**
 * @typedef {Record<string, string | null>} About the rendered values of the hidden inputs that can say what a form is about,
 *   by name. Such an input can also be a version. A value is null if an answer has derived it from the user's entries.
 */

/** @param {Element} form @returns {string} */
export const recordOf = (form) => attribute(form, RECORD);

/** Returns the hidden inputs that an attribute names, without those that a widget shows. @param {Element} form @returns {HTMLInputElement[]} */
export function inputsAbout(form, list = ABOUT) {
	const names = attribute(form, list).split(" ");
	if (!names[0]) return [];
	const isInWidget = (/** @type {Element} */ input) =>
		dom(form).contains(dom(input.closest(WHOLE))?.parentNode ?? null);
	return [...dom(form).querySelectorAll("input[type=hidden]")].filter(
		(input) => names.includes(input.name.replaceAll(" ", "%20")) && !isInWidget(input),
	);
}

/** @param {Element} form @returns {About} */
export function aboutOf(form, list = ABOUT) {
	/** @type {About} */
	const about = Object.create(null);
	for (const input of inputsAbout(form, list)) {
		const isDerived = about[input.name] === null || hiddenNotesOf(input).isFromAnswer;
		about[input.name] = isDerived ? null : (about[input.name] ?? "") + JSON.stringify(renderedHidden(input));
	}
	return about;
}

/** Returns the names whose values differ. @param {About} one @param {About} other */
export const differences = (one, other) =>
	Object.keys({ ...one, ...other }).filter(
		(name) => one[name] !== other[name] && one[name] !== null && other[name] !== null,
	);

/** Returns the hidden fields of an edit form's record. Their change only causes an alert. @param {Element} form */
export const watchedInputs = (form) => inputsAbout(form, WATCHED);

/** @param {Element} form */
export const watchedOf = (form) => aboutOf(form, WATCHED);

/** Returns the names that both have, with different values. @param {About} one @param {About} other */
export const changes = (one, other) => differences(one, other).filter((name) => name in one && name in other);

/** Reports whether two forms have the same record and the same hidden values. @param {Element} form @param {Element} other */
export const isAboutSame = (form, other) =>
	recordOf(form) === recordOf(other) && !differences(aboutOf(form), aboutOf(other)).length;

/**
 * Reports whether a form posts to the same address from two pages. An empty action is the address of the page.
 * @param {Element} form
 * @param {string} from
 * @param {string} to
 */
export function postsAlike(form, from, to) {
	const [before, after] = [from, to].map((page) => new URL(attribute(form, "action"), new URL(page, location.href)));
	return before.pathname === after.pathname && before.search === after.search;
}

/**
 * Gives the form of a record that is not stored yet the id that its rendering has.
 * @param {Element} form
 * @param {Element} rendering has the id of the form, and is for the same page
 */
export function takeStoredRecord(form, rendering) {
	const [old, now] = [recordOf(form), recordOf(rendering)];
	if (!old.endsWith(".") || !now.startsWith(old)) return;
	for (const one of withBase(form)) dom(one).setAttribute(RECORD, now);
}

/** @param {Element} from @param {Element} to */
export function copyRecord(from, to) {
	for (const name of [RECORD, ABOUT, WATCHED])
		if (attribute(from, name)) dom(to).setAttribute(name, attribute(from, name));
}

/** Makes the change that is under way replace a form, although its rendering has the same record. @param {Element} form */
export function retire(form) {
	const marked = withBase(form);
	for (const one of marked) dom(one).setAttribute(RETIRED, "");
	queueMicrotask(() => {
		if (dom(form).isConnected) for (const one of marked) dom(one).removeAttribute(RETIRED); // data-ls-keep has kept it
	});
}

/** @param {Element} form */
export const isRetired = (form) => dom(form).hasAttribute(RETIRED);

/** Returns what a form has in common with the renderings that it can become. @param {Element} form */
export const lineageOf = (form) => recordOf(form) + (isRetired(form) ? "!" : "");

/** @param {Element} form @returns {Element[]} */
const withBase = (form) => [form, baseOf(form) ?? []].flat();
