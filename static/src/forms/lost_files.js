// A draft cannot keep a file (S47). Its form says so, because the user would otherwise send the other entries without it.

import { fieldsOf, formOf } from "../fields/fields.js";
import { notesOf } from "../fields/notes.js";
import { alert } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { fieldsWithFiles } from "./refused_files.js";

/** @type {WeakMap<Element, string[]>} the names of the fields that had files in the draft of each form */
const expected = new WeakMap();

export const lostText = () => translate("A file that you had chosen could not be kept. Please choose it again.");

/** @param {Element} form */
const alertIn = (form) =>
	[...dom(form).querySelectorAll("[data-ls-outcome]")].find(({ textContent }) => textContent === lostText());

/** Returns the names of the fields that lack the file of their draft. @param {Element} form */
const lostIn = (form) =>
	(expected.get(form) ?? []).filter((name) => !fieldsWithFiles(form).some((field) => field.name === name));

/** Returns the names of the fields that have files, or have lost them. @param {Element} form @returns {string[]} */
export const namesWithFiles = (form) => [
	...fieldsWithFiles(form).map(({ name }) => name),
	...(alertIn(form) ? lostIn(form) : []),
];

/** Tells the user if fields lack the files that they had in a draft. @param {HTMLFormElement} form @param {string[]} names */
export function expectFiles(form, names) {
	expected.set(form, names);
	const lost = lostIn(form);
	for (const field of fieldsOf(form)) if (lost.includes(field.name)) notesOf(field).awaitsFile = true;
	if (lost.length) alert({ form }, lostText());
}

/** Removes the alert once the user or the browser has brought the files back. @param {Element | null} form */
export function checkFiles(form) {
	if (form && expected.has(form) && !lostIn(form).length) alertIn(form)?.remove();
}

/** Called once. */
export function watchLostFiles() {
	addEventListener("change", ({ target }) => checkFiles(formOf(target)), true);
}
