// Keeps the entries of a form in the tab while the user signs in, and puts them back when the form is shown again.

import { putEntries, putValues, savedFieldsOf, saveEntries } from "../fields/entries.js";
import { entered, isTick } from "../fields/fields.js";
import { readHidden } from "../fields/identity.js";
import { hasEntry } from "../fields/notes.js";
import { alert, findForm, formIn } from "../page/alerts.js";
import { translate } from "../page/translate.js";
import { keptKeys, keyFor } from "./request.js";
import { restoreBases, saveBases } from "./restored.js";

/** @typedef {import("../fields/fields.js").Value} Value */

const ITEM = "lockstep:entries";
const KEPT = 30 * 60 * 1000; // ms

/**
 * @typedef {object} Draft During a deploy, a page of release 8a89a38 can store or read it. That release has only the
 *   first four properties.
 * @property {string} id of the form
 * @property {string} user
 * @property {number} until
 * @property {[string, Value][]} entries the values by the names of namesIn8a89a38
 * @property {import("../fields/entries.js").SavedEntry[]} [saved] the same entries
 * @property {import("./restored.js").SavedBases[]} [bases] of the entries in an edit form
 * @property {string} [key] of the submit, which may be stored
 * @property {string} [address] of the page
 * @property {string} [subject] a digest of the hidden values that say what the form is about
 */

/** @param {HTMLFormElement} form */
const userOf = (form) => keyFor(form).split(".")[1] ?? "";

/** @param {HTMLFormElement} form */
const subjectOf = (form) => readHidden(form, "sign-in").subject;

const addressNow = () => location.pathname + location.search;

/**
 * Returns the fields of a form by the names under which release 8a89a38 stores their values. That release knows a row
 * only by its index. A row with hidden values gets another name, so that its entries are quoted and reach no other
 * item.
 * @param {HTMLFormElement} form
 * @returns {Map<string, import("../fields/fields.js").Field>}
 */
function namesIn8a89a38(form) {
	const { withItems } = readHidden(form, "sign-in");
	const named = new Map();
	const counts = new Map();
	for (const field of savedFieldsOf(form, "sign-in")) {
		const name = JSON.stringify([withItems(field.name), isTick(field) && field.value]);
		const count = counts.get(name) ?? 0;
		counts.set(name, count + 1);
		named.set(name + "+".repeat(count), field);
	}
	return named;
}

/** Changes the stored drafts, if the page may store anything. @param {(drafts: Draft[]) => Draft[]} change */
function update(change) {
	try {
		/** @type {Draft[]} */
		const stored = JSON.parse(sessionStorage.getItem(ITEM) ?? "[]");
		const drafts = change(stored.filter(({ until }) => until > Date.now()));
		if (drafts.length) sessionStorage.setItem(ITEM, JSON.stringify(drafts));
		else sessionStorage.removeItem(ITEM);
	} catch {}
}

/**
 * Stores what the user has entered in a form, except secrets and files, and the key of its submit.
 * @param {{form: HTMLFormElement, id: string, from: string, key: string, mayBeStored?: boolean}} submit
 */
export function storeEntries(submit) {
	const form = findForm(submit) ?? submit.form;
	const saved = saveEntries(form, "sign-in");
	if (!saved.length && !submit.mayBeStored) return;
	const edited = [...namesIn8a89a38(form)].filter(([, field]) => hasEntry(field));
	/** @type {Draft} */
	const draft = {
		id: submit.id,
		user: userOf(form),
		until: Date.now() + KEPT,
		entries: edited.map(([name, field]) => [name, entered(field)]),
		saved,
		bases: saveBases(form),
		key: submit.key,
		address: addressNow(),
		subject: subjectOf(form),
	};
	update((drafts) => [...drafts.filter(({ id }) => id !== submit.id), draft]);
}

/** Puts the stored entries into the forms of this page. Those of another user are dropped. */
export function restoreEntries() {
	update((drafts) => drafts.filter((draft) => !useDraft(draft)));
}

/** Shows a draft in its form. @param {Draft} draft @returns {boolean} false if it must be kept for another page */
function useDraft(draft) {
	const { id, user, key, address, subject } = draft;
	const form = formIn(document, id);
	if (!form || (user && !userOf(form))) return false; // the user has not signed in yet
	if (user && user !== userOf(form)) return true;
	const hasOtherSubject = address && subject !== subjectOf(form);
	if (hasOtherSubject && address !== addressNow()) return false; // the user may still return to theirs
	if (key) keptKeys.set(id, key);
	const unplaced = hasOtherSubject ? draft.entries.map(([, value]) => value) : putDraft(form, draft);
	restoreBases(form, draft.bases ?? []);
	const texts = unplaced.filter((value) => value && typeof value === "string").join(" · ");
	if (texts) {
		const quote = translate("You had entered: {entries}").replace("{entries}", () => texts);
		alert({ form }, quote);
	}
	alert({ form }, translate("This form may not have been sent. Please check your entries and send it again."));
	return true;
}

/** @param {HTMLFormElement} form @param {Draft} draft @returns {Value[]} the values whose fields the form lacks */
function putDraft(form, { saved, entries }) {
	if (saved) return putEntries(form, saved, "sign-in");
	const fields = namesIn8a89a38(form);
	return putValues(entries.map(([name, value]) => ({ field: fields.get(name), value })));
}

/** Forgets the stored entries of a submit that was accepted after all. @param {string} id of its form @param {string} [key] */
export function dropEntries(id, key) {
	update((drafts) => drafts.filter((draft) => draft.id !== id || draft.key !== key));
}
