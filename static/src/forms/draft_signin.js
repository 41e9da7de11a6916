// The drafts of sign-ins in the formats of older releases. During a deploy, a page of one release can store a draft that
// a page of another reads.

import { putValues, savedFieldsOf } from "../fields/entries.js";
import { idOf } from "../fields/errors.js";
import { entered, isTick } from "../fields/fields.js";
import { readHidden } from "../fields/identity.js";
import { hasEntry } from "../fields/notes.js";
import { attribute } from "../page/html.js";
import { takeDraft } from "./draft_content.js";

/** @import { Value } from "../fields/fields.js" */
/** @import { Draft } from "./draft_content.js" */

/**
 * @typedef {object} Older what older releases have beside id, user and until. Release 0.3 has only the entries, and 0.4
 *   also the address, key and saved of a Draft.
 * @property {[string, Value][]} entries the values by the names of namesInRelease03
 * @property {{form: string, tokens: [string, string][]}[]} [bases] the tokens of an edit form
 * @property {string} [subject] a digest of the form's hidden values outside of rows
 */

/**
 * Returns the fields of a form by the names under which release 0.3 stores their values. That release knows a row only
 * by its index. A row with hidden values gets another name, so that its entries are quoted and reach no other item.
 * @param {HTMLFormElement} form
 * @returns {Map<string, import("../fields/fields.js").Field>}
 */
function namesInRelease03(form) {
	const { withItems } = readHidden(form, "form");
	const named = new Map();
	const counts = new Map();
	for (const field of savedFieldsOf(form, "form")) {
		const name = JSON.stringify([withItems(field.name), isTick(field) && field.value]);
		const count = counts.get(name) ?? 0;
		counts.set(name, count + 1);
		named.set(name + "+".repeat(count), field);
	}
	return named;
}

/** Returns a draft that older releases can read too. @param {Draft} draft @param {HTMLFormElement} form @returns {Draft & Older} */
export function forOlderReleases(draft, form) {
	const edited = [...namesInRelease03(form)].filter(([, field]) => hasEntry(field));
	return {
		...draft,
		entries: edited.map(([name, field]) => [name, entered(field)]),
		bases: [{ form: `${idOf(form)} ${attribute(form, "action")}`, tokens: draft.tokens }],
		subject: readHidden(form, "form").outsideRows,
	};
}

/** Reports whether an older release has stored a draft. @param {Draft} draft */
export const isOlder = (draft) => draft.record === undefined;

/**
 * Reads the draft of an older release, which knows its form only by the id. The entries of release 0.3 are put into the
 * form at once.
 * @param {Draft} stored
 * @param {HTMLFormElement} form has that id
 * @param {string} address of the page
 * @returns {Draft | undefined} undefined if the user may still return to the page that it belongs to
 */
export function fromOlderRelease(stored, form, address) {
	const { entries, saved, bases, subject, key = "" } = /** @type {Draft & Older} */ (stored);
	const isOther = !!stored.address && subject !== readHidden(form, "form").outsideRows;
	if (isOther && stored.address !== address) return undefined;
	const texts = entries.flatMap(([, value]) => (value && typeof value === "string" ? value : []));
	const fields = namesInRelease03(form);
	if (!isOther && !saved) putValues(entries.map(([name, value]) => ({ field: fields.get(name), value })));
	const tokens = bases?.[0]?.tokens ?? [];
	return { ...takeDraft(form, address), saved: (!isOther && saved) || [], texts, tokens, rendered: undefined, key };
}
