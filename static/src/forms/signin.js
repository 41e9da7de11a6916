// Keeps the entries of a form in the tab while the user signs in, and puts them back when the form is shown again.

import { alert, findForm, formIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { entered, fieldsOf, isTick } from "../fields/fields.js";
import { keptKeys, keyFor } from "./request.js";
import { translate } from "../page/translate.js";
import { isEdited, restore } from "../fields/values.js";

const ITEM = "lockstep:entries";
const KEPT = 30 * 60 * 1000; // ms
const ROW = /^.*\.\d+\./; // the part of a name that names the innermost row
const SECRET = "[type=password],[type=hidden],[type=file],[autocomplete*=password],[autocomplete*=cc-],[autocomplete*=one-time-code]";

/**
 * @typedef {object} Draft
 * @property {string} id of the form
 * @property {string} user
 * @property {number} until
 * @property {[string, unknown][]} entries values by the names of nameAll
 * @property {string} [key] of the submit, which may be stored
 * @property {string} [address] of the page
 * @property {number} [record] a hash of the form's hidden values
 */

/** @param {HTMLFormElement} form */
const userOf = (form) => keyFor(form).split(".")[1] ?? "";

/** Returns the application's hidden fields, which say what a form or a row is about, without those that change with the session. @param {HTMLFormElement} form @returns {HTMLInputElement[]} */
const hiddenOf = (form) => [...dom(form).querySelectorAll("input[type=hidden][name]:not([name^=_ls_],[name*=csrf i],[name*=token i],[name*=nonce i])")];

/** Returns a short hash, so that no hidden value is stored. @param {string} text */
const hash = (text, start = 0) => [...text].reduce((sum, letter) => (Math.imul(sum, 31) + letter.charCodeAt(0)) | 0, start);

/** @param {HTMLFormElement} form */
const recordOf = (form) => hash(JSON.stringify(hiddenOf(form).flatMap(({ name, value }) => (ROW.test(name) ? [] : [name, value]))));

const addressNow = () => location.pathname + location.search;

/**
 * Returns the fields that may be stored, by names that also distinguish fields of one name. A row with hidden values is named after
 * those, because its item can have another index after the sign-in.
 * @param {HTMLFormElement} form
 * @returns {Map<string, any>}
 */
function nameAll(form) {
	const items = new Map();
	for (const { name, value } of hiddenOf(form)) {
		const row = ROW.exec(name)?.[0];
		if (row && value) items.set(row, hash(`${value}\n`, items.get(row)));
	}
	/** @param {string} name */
	const withItems = (name) => name.replace(/\.\d+\./g, (index, at) => `.${items.get(name.slice(0, at) + index) ?? index}.`);
	const named = new Map();
	for (const field of fieldsOf(form).filter((field) => !field.matches(SECRET))) {
		let name = JSON.stringify([withItems(field.name), isTick(field) && field.value]);
		while (named.has(name)) name += "+";
		named.set(name, field);
	}
	return named;
}

/** Changes the stored drafts, if the page may store anything. @param {(drafts: Draft[]) => Draft[]} change */
function update(change) {
	try {
		const drafts = change(JSON.parse(sessionStorage.getItem(ITEM) ?? "[]").filter((/** @type {Draft} */ { until }) => until > Date.now()));
		if (drafts[0]) sessionStorage.setItem(ITEM, JSON.stringify(drafts));
		else sessionStorage.removeItem(ITEM);
	} catch {}
}

/** Stores what the user has entered in a form, except secrets and files, and the key of its submit. @param {{form: HTMLFormElement, id: string, from: string, key: string, mayBeStored?: boolean}} message */
export function storeEntries(message) {
	const form = findForm(message) ?? message.form;
	/** @type {Draft["entries"]} */
	const entries = [...nameAll(form)].filter(([, field]) => isEdited(field)).map(([name, field]) => [name, entered(field)]);
	const draft = { id: message.id, user: userOf(form), until: Date.now() + KEPT, entries, key: message.key, address: addressNow(), record: recordOf(form) };
	if (entries[0] || message.mayBeStored) update((drafts) => [...drafts.filter(({ id }) => id !== message.id), draft]);
}

/** Puts the stored entries into the forms of this page. Those of another user are dropped. */
export function restoreEntries() {
	update((drafts) =>
		drafts.filter(({ id, user, entries, key, address, record }) => {
			const form = formIn(document, id);
			if (!form || (user && !userOf(form))) return true; // the user has not signed in yet
			if (user && user !== userOf(form)) return false;
			const isOtherRecord = address && record !== recordOf(form);
			if (isOtherRecord && address !== addressNow()) return true; // the user may still return to theirs
			if (key) keptKeys.set(id, key);
			const fields = isOtherRecord ? new Map() : nameAll(form); // the entries are then only quoted
			for (const [name, value] of entries) if (fields.has(name) && !isEdited(fields.get(name))) restore(fields.get(name), value);
			const lacking = entries.flatMap(([name, value]) => (!fields.has(name) && typeof value === "string" ? value : []));
			if (lacking[0]) alert({ form }, translate("You had entered: {entries}").replace("{entries}", () => lacking.join(" · ")));
			alert({ form }, translate("This form may not have been sent. Please check your entries and send it again."));
			return false;
		}),
	);
}
