// What the fields of a form contained when a request was made.

import { WHOLE } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { isTokenName } from "../page/middleware.js";
import { customsIn, enterCustom, propertyOf, showRendered } from "./custom_controls.js";
import { isSecret, takeEntries } from "./entries.js";
import { EDITOR, entered, fieldsOf, isField, isTick } from "./fields.js";
import { addedForSubmit, enterHidden } from "./hidden_entries.js";
import { groupBy } from "./identity.js";
import { discardEntry, hasEntry, markSent } from "./notes.js";
import { noteSent } from "./sent.js";
import { isSameValue, restore } from "./values.js";

/** @typedef {import("./fields.js").Field} Field */
/** @typedef {Map<Field, import("./entries.js").Entry>} Snapshot only this module reads it */

/**
 * Returns the fields in a form, and those that name it in their attribute form.
 * @param {Element} form
 * @returns {Field[]}
 */
export const allFieldsOf = (form) =>
	[...new Set([...fieldsOf(form), ...dom(/** @type {HTMLFormElement} */ (form)).elements])].filter(isField);

/** @type {WeakMap<Snapshot, Map<Element, {value: unknown, checked: unknown}>>} what the web components contained */
const components = new WeakMap();
/** @type {WeakMap<Snapshot, Element[]>} */
const additions = new WeakMap();
/** @type {WeakMap<Element, Snapshot>} */
const lastSubmits = new WeakMap();

/** Returns the web components in a form that have a name. @param {Element} form @returns {any[]} */
export const componentsOf = (form) =>
	[...dom(form).querySelectorAll("[name]")].filter((element) => dom(element).localName.includes("-"));

/** @param {HTMLFormElement} form @returns {Snapshot} */
export function snapshotOf(form) {
	const snapshot = takeEntries(allFieldsOf(form));
	components.set(snapshot, new Map(componentsOf(form).map((one) => [one, { value: one.value, checked: one.checked }])));
	additions.set(snapshot, addedForSubmit(form));
	return snapshot;
}

/** Returns the hidden inputs that scripts had added for single submits. @param {Snapshot} snapshot */
export const addedFor = (snapshot) => additions.get(snapshot) ?? [];

/** Returns what a web component contained. @param {Element} component @param {Snapshot} snapshot */
export const stateIn = (component, snapshot) => components.get(snapshot)?.get(component);

/** Notes that the fields and editors of a form are being sent. @param {Element} form @param {Snapshot} [snapshot] of a views.Form */
export function noteSubmit(form, snapshot) {
	if (snapshot) lastSubmits.set(form, snapshot);
	noteSent([...allFieldsOf(form), ...dom(form).querySelectorAll(EDITOR), ...customsIn(form)]);
}

/** Returns what a form contained at its newest submit. @param {Element} form */
export const lastSubmitOf = (form) => lastSubmits.get(form);

/** Returns the value that a field had. @param {Field} field @param {Snapshot} snapshot */
export const valueIn = (field, snapshot) => snapshot.get(field)?.value;

/** Corrects the value that a field had. @param {Field} field @param {Snapshot} snapshot @param {string} value */
export function setValueIn(field, snapshot, value) {
	const entry = snapshot.get(field);
	if (entry) entry.value = value;
}

/** Returns the value with which a field was rendered then. @param {Field} field @param {Snapshot} snapshot */
export const renderedIn = (field, snapshot) => snapshot.get(field)?.rendered;

/** Returns what scripts had put into the hidden inputs, as a text to compare. @param {Snapshot} snapshot */
export function scriptedIn(snapshot) {
	const isScripted = (/** @type {Field} */ field) =>
		isHidden(field) && !isTokenName(field.name) && valueIn(field, snapshot) !== snapshot.get(field)?.rendered;
	return JSON.stringify([...snapshot].flatMap(([field, { name, value }]) => (isScripted(field) ? [name, value] : [])));
}

/** Reports whether the user had entered the same in two snapshots of a form. @param {Snapshot} one @param {Snapshot} other */
export function hasSameEntries(one, other) {
	for (const [field, { value }] of other) {
		const entry = one.get(field);
		if (entry && !isHidden(field) && !isSameValue(entry.value, value)) return false;
	}
	return scriptedIn(one) === scriptedIn(other);
}

/** Returns the name that each field had. @param {Snapshot} snapshot @returns {Map<Field, string>} */
export const namesIn = (snapshot) => new Map([...snapshot].map(([field, { name }]) => [field, name]));

/**
 * Reports whether a field is new or has another value than in a snapshot.
 * @param {Field} field
 * @param {Snapshot} snapshot
 */
export function isChangedSince(field, snapshot) {
	const entry = snapshot.get(field);
	return !entry || !isSameValue(entry.value, entered(field));
}

/**
 * Resets a form, except for fields that the user has changed since it was submitted.
 * @param {HTMLFormElement} form
 * @param {Snapshot} snapshot what was submitted
 * @returns {boolean} whether a field had another value before
 */
export function resetSent(form, snapshot) {
	const before = allFieldsOf(form).map((field) => ({
		field,
		value: entered(field),
		files: [...(field.files ?? [])],
		isSent: !isChangedSince(field, snapshot),
		isHiddenEntry: isHidden(field) && hasEntry(field),
	}));
	const customEntries = customEntriesSince(form, snapshot);
	// An editor such as Trix empties itself on a reset, and would lose what the user has written since.
	if (before.some((one) => one.isHiddenEntry && !one.isSent) && dom(form).querySelector(EDITOR)) {
		for (const { field, isSent, isHiddenEntry } of before) {
			// A field without a name can be the display of a widget, and only a wrapper shows a new hidden value.
			if (isSent && field.name && (!isHidden(field) || (isHiddenEntry && field.closest(WHOLE)))) discardEntry(field);
		}
		for (const control of customsIn(form).filter(hasEntry)) showRendered(control);
	} else dom(form).reset();
	for (const [control, value] of customEntries) enterCustom(control, value);
	let hasChanged = false;
	for (const { field, value, files, isSent, isHiddenEntry } of before) {
		if (isSent) {
			markSent(field);
			hasChanged ||= !isSameValue(entered(field), value);
		} else if (field.type === "file") choose(field, files);
		else if (isHiddenEntry) enterHidden(field, String(value));
		else restore(field, value);
	}
	return hasChanged;
}

/** Returns what the user has entered in a kit's controls since a snapshot. @param {Element} form @param {Snapshot} snapshot */
function customEntriesSince(form, snapshot) {
	const entries = new Map();
	for (const control of customsIn(form).filter(hasEntry)) {
		const property = propertyOf(control);
		if (String(control[property]) !== String(stateIn(control, snapshot)?.[property])) {
			entries.set(control, control[property]);
		}
	}
	return entries;
}

/** @param {HTMLInputElement} field @param {File[]} files */
function choose(field, files) {
	const choice = new DataTransfer();
	for (const file of files) choice.items.add(file);
	field.files = choice.files;
}

/** Reports whether a field has a text that the page may show. @param {Field} field */
const isQuotable = (field) => !isTick(field) && !isSecret(field) && !/^(submit|button|reset)$/.test(field.type);

/**
 * Returns the texts that the user had entered and that a form does not contain any more.
 * @param {Snapshot} snapshot
 * @param {HTMLFormElement | null} form
 * @param {boolean} mustBeEqual a field that contains a text among other text does not count
 * @returns {string[]}
 */
export function lostTexts(snapshot, form, mustBeEqual) {
	const byName = groupBy(form ? allFieldsOf(form) : [], (field) => field.name);
	const texts = new Map([...byName].map(([name, fields]) => [name, new Set(fields.map((field) => field.value))]));
	return [...snapshot].flatMap(([field, { value, isByUser }]) => {
		const isEntry = isHidden(field) ? isByUser : value !== field.defaultValue;
		if (typeof value !== "string" || !value || !isEntry || !isQuotable(field)) return [];
		const now = texts.get(field.name) ?? new Set();
		return now.has(value) || (!mustBeEqual && [...now].some((text) => text.includes(value))) ? [] : value;
	});
}
