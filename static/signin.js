// Keeps the entries of a form in the tab while the user signs in, and puts them back when the form is shown again. feedback.js imports it.

import { alert, findForm, formIn } from "./alerts.js";
import { entered, fieldsOf, isTick } from "./fields.js";
import { keptKeys, keyFor } from "./post.js";
import { say } from "./say.js";
import { isEdited, restore } from "./values.js";

const ITEM = "lockstep:entries"; // the entry loads this module if the tab has it
const KEPT = 30 * 60 * 1000; // ms
const SECRET = "[type=password],[type=hidden],[type=file],[autocomplete*=password],[autocomplete*=cc-],[autocomplete*=one-time-code]";

/**
 * @typedef {object} Draft
 * @property {string} id of the form
 * @property {string} user
 * @property {number} until
 * @property {[string, unknown][]} entries values by the names of nameAll
 * @property {string} [key] of the submit, if that may be stored
 */

/** @param {HTMLFormElement} form */
const userOf = (form) => keyFor(form).split(".")[1] ?? "";

/** Returns the fields that may be stored, by names that also distinguish fields of one name. @param {HTMLFormElement} form @returns {Map<string, any>} */
function nameAll(form) {
	const named = new Map();
	for (const field of fieldsOf(form).filter((field) => !field.matches(SECRET))) {
		let name = JSON.stringify([field.name, isTick(field) && field.value]);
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

/** Stores what the user has entered in a form, except secrets and files. @param {import("./submit.js").Message} message */
export function storeEntries(message) {
	const form = findForm(message) ?? message.form;
	/** @type {Draft["entries"]} */
	const entries = [...nameAll(form)].filter(([, field]) => isEdited(field)).map(([name, field]) => [name, entered(field)]);
	const draft = { id: message.id, user: userOf(form), until: Date.now() + KEPT, entries, key: message.mayBeStored ? message.key : undefined };
	if (entries[0]) update((drafts) => [...drafts.filter(({ id }) => id !== message.id), draft]);
}

/** Puts the stored entries into the forms of this page. Those of another user are dropped. */
export function restoreEntries() {
	update((drafts) =>
		drafts.filter(({ id, user, entries, key }) => {
			const form = formIn(document, id);
			if (!form || (user && !userOf(form))) return true; // the user has not signed in yet
			if (user && user !== userOf(form)) return false;
			if (key) keptKeys.set(id, key);
			const fields = nameAll(form);
			for (const [name, value] of entries) if (fields.has(name) && !isEdited(fields.get(name))) restore(fields.get(name), value);
			const lacking = entries.flatMap(([name, value]) => (!fields.has(name) && typeof value === "string" ? value : []));
			if (lacking[0]) alert({ form }, say("You had entered: {entries}").replace("{entries}", () => lacking.join(" · ")));
			alert({ form }, say("This form may not have been sent. Please check your entries and send it again."));
			return false;
		}),
	);
}
