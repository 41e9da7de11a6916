// The rules of the draft store (S47). A form that leaves with its page is kept as a draft. Back, Forward, a sign-in and the
// client's own reload make drafts due, and a draft that is due returns as soon as the page has its form. If the page has
// none, the texts are quoted, unless the user has agreed to leave them. visits/draft_triggers.js reports when a page comes and
// goes.

import { isWithoutMemory, putEntries, saveEntries } from "../fields/entries.js";
import { FORM, idOf } from "../fields/errors.js";
import { formOf } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { hasEntry } from "../fields/notes.js";
import { lostTexts } from "../fields/snapshot.js";
import { controlsIn, noteTurnedAway } from "../fields/unsaved.js";
import { addressNow } from "../page/address.js";
import { findForm } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { differences, recordOf } from "../page/record.js";
import { renderingsOf } from "./copy.js";
import {
	hasEntries,
	isFormOf,
	isUsed,
	noteKept,
	putDraft,
	savedInPlace,
	THIS_LOAD,
	takeDraft,
} from "./draft_content.js";
import { distrust } from "./memory.js";
import { missingIn, quote, textsOf } from "./lost_texts.js";
import { userOf } from "./request.js";
import { changeDrafts, readDrafts } from "./draft_store.js";

/** @import { Draft } from "./draft_content.js" */

/**
 * @typedef {object} Sent a submit
 * @property {HTMLFormElement} form
 * @property {string} id of the form
 * @property {string} from the address of its page
 * @property {import("../fields/snapshot.js").Snapshot} snapshot
 */

const DUE = 30 * 60 * 1000; // ms for which a draft that is due waits for its form

const ANY_PAGE = "*"; // the address of texts that the user's next page quotes

const page = document.documentElement;

let isSigningIn = false; // a submit is taking the user away from the page

/** @param {Draft} draft @returns {Draft} */
const asDue = (draft) => ({ ...draft, until: Date.now() + DUE });

/** @param {Draft} one @param {Draft} other */
const isSameForm = (one, other) =>
	one.address === other.address &&
	one.user === other.user &&
	one.record === other.record &&
	one.id === other.id &&
	one.twin === other.twin &&
	!differences(one.about, other.about).length;

/** A guest's draft belongs to the user who signs in. @param {Draft} draft */
const isOfThisUser = ({ user }) => !user || user === userOf(page);

/**
 * Reports whether an element was hidden from a visitor who has no user. The next visitor would get its draft, like that of a guest.
 * @param {Element} element
 */
const isOrphaned = (element) =>
	!!dom(element).closest("[data-ls-withdrawn],[data-ls-scope][data-ls-status=denied]") && !userOf(page);

/**
 * Replaces the drafts of a page by those of the forms that leave it.
 * @param {HTMLFormElement[]} forms
 * @param {string} address of the page
 * @param {object} [options]
 * @param {Element} [options.root] its other fields leave too, and no browser restores them
 * @param {boolean} [options.byLoad] the browser can restore what the user or an update has set, which then needs its tokens
 * @param {boolean} [options.isForced] the user has not chosen to leave
 * @param {boolean} [options.returnsAtOnce] the page is the next one of its own submit, so all entries but secrets are kept
 */
export function keepDrafts(forms, address, { root, byLoad, isForced, returnsAtOnce } = {}) {
	const used = forms.filter((form) => isUsed(form) || (byLoad && renderingsOf(form) > 0));
	if (used.some(isOrphaned)) distrust(address); // the browser would restore their entries
	const drafts = used.flatMap((form) => (isOrphaned(form) ? [] : takeDraft(form, address, false, returnsAtOnce)));
	if (root) drafts.unshift(takeOtherFields(root, address, returnsAtOnce));
	const taken = drafts
		.filter((draft) => hasEntries(draft) || (byLoad && draft.tokens.length))
		.map((draft) => ((isForced || isSigningIn) && hasEntries(draft) ? asDue(draft) : draft));
	changeDrafts((olds) =>
		addTo(
			olds.filter((old) => old.address !== address || old.until),
			taken,
		),
	);
	forms.forEach(noteKept);
}

/** @param {Element} root @param {string} address @param {boolean} [returnsAtOnce] @returns {Draft} */
function takeOtherFields(root, address, returnsAtOnce) {
	const isKept = (/** @type {Element} */ field) => !isOrphaned(field) && (!!returnsAtOnce || !isWithoutMemory(field));
	const isOtherEntry = (/** @type {Element} */ control) =>
		hasEntry(control) && isKept(control) && !dom(formOf(control))?.matches(FORM);
	const texts = returnsAtOnce ? textsOf(controlsIn(root).filter(isOtherEntry)) : [];
	return { ...withoutForm(address), saved: saveEntries(root, "page", isKept), texts };
}

/** Returns an empty draft that belongs to no form. @param {string} address @returns {Draft} */
function withoutForm(address) {
	return { user: userOf(page), address, record: "", id: "", about: {}, saved: [], texts: [], tokens: [] };
}

/** Keeps the texts of quotes over a load. @param {string[]} texts */
export function keepQuoted(texts) {
	if (texts.length) changeDrafts((olds) => [...olds, asDue({ ...withoutForm(ANY_PAGE), texts })]);
}

/**
 * Adds drafts in place of older ones of the same forms. That of a sign-in stays, because it has the entries of its submit.
 * @param {Draft[]} olds
 * @param {Draft[]} news
 */
function addTo(olds, news) {
	const drafts = new Set(olds);
	for (const draft of news) {
		const old = olds.find((other) => isSameForm(other, draft));
		if (old) drafts.delete(old);
		if (!old?.key) drafts.add({ ...draft, until: draft.until ?? old?.until });
		else drafts.add({ ...(draft.key ? draft : old), texts: [...old.texts, ...draft.texts] });
	}
	return [...drafts];
}

/** Keeps the entries of a refused submit whose form has left the page, or gives them to the form that Back has brought. @param {Sent} sent */
export function keepRefused(sent) {
	const [draft, form] = [takeDraft(sent.form, sent.from), findForm(sent)];
	if (!hasEntries(draft)) return;
	if (form) putDraft(form, draft);
	else if (sent.from !== addressNow()) changeDrafts((olds) => addTo(olds, [draft]));
}

/**
 * Keeps the entries and the key of a submit that leads to a sign-in.
 * @param {Sent} sent
 * @param {string} key
 * @param {boolean} mayBeStored
 */
export function keepForSignIn(sent, key, mayBeStored) {
	isSigningIn = true;
	const form = findForm(sent) ?? sent.form;
	noteTurnedAway(form);
	const draft = takeDraft(form, dom(form).isConnected ? addressNow() : sent.from, true);
	draft.texts.unshift(...lostTexts(sent.snapshot, form, false));
	if (hasEntries(draft) || mayBeStored) changeDrafts((olds) => addTo(olds, [asDue({ ...draft, key })]));
}

/** Forgets the draft of a submit that was accepted after all. @param {string} [key] */
export function dropSignIn(key) {
	isSigningIn = false;
	if (key && readDrafts().some((draft) => draft.key === key))
		changeDrafts((drafts) => drafts.filter((draft) => draft.key !== key));
}

/** Forgets the drafts of the forms that have stayed in the page after all. @param {string} address at which they were kept */
export function dropDraftsOfPage(address) {
	isSigningIn = false;
	const formFor = formsOf(page);
	const hasStayed = (/** @type {Draft} */ draft) =>
		draft.load === THIS_LOAD && draft.address === address && formFor(draft);
	changeDrafts((drafts) => drafts.filter((draft) => draft.key || !hasStayed(draft)));
}

/** Quotes what the user has entered at this address while the browser has kept this document, whose forms have their own entries. */
export function quoteOtherLoads() {
	const isOther = (/** @type {Draft} */ draft) =>
		draft.load !== THIS_LOAD && draft.address === addressNow() && !draft.key && isOfThisUser(draft);
	for (const draft of readDrafts().filter(isOther)) quoteDraft(draft);
	changeDrafts((drafts) => drafts.filter((draft) => !isOther(draft)));
}

/**
 * @param {string} address of a page to which the user is returning
 * @param {(draft: Draft) => boolean} [isWanted] selects some of its drafts
 */
export function makeDue(address, isWanted = () => true) {
	const waits = (/** @type {Draft} */ draft) => draft.address === address && !draft.until && hasEntries(draft);
	changeDrafts((drafts) => drafts.map((draft) => (waits(draft) && isWanted(draft) ? asDue(draft) : draft)));
}

/** Returns a function that finds the form of a draft. @param {Element} root */
function formsOf(root) {
	const byRecord = groupBy(all(root, FORM), recordOf);
	return (/** @type {Draft} */ draft) => {
		const alike = /** @type {HTMLFormElement[]} */ (byRecord.get(draft.record) ?? []);
		const forms = alike.filter((form) => isFormOf(form, draft));
		const twins = forms.filter((form) => idOf(form) === draft.id);
		return twins[draft.twin ?? 0] ?? twins[0] ?? forms[0];
	};
}

/**
 * Puts the entries that are due into content that is about to enter the page, where custom elements read their fields only once.
 * @param {Element} content
 */
export function prepareDrafts(content) {
	const formFor = formsOf(content);
	for (const draft of readDrafts().filter(
		(draft) => draft.until && draft.address === addressNow() && isOfThisUser(draft),
	)) {
		const root = draft.record === "" ? content : formFor(draft);
		if (root) putEntries(root, savedInPlace(draft), draft.record ? "form" : "page");
	}
}

/** Gives the page the drafts that are due, and deletes those of other users. */
export function returnDrafts() {
	if (!readDrafts().length) return;
	const formFor = formsOf(page);
	/** @param {Draft} draft @returns {boolean} whether it has returned */
	const give = (draft) => {
		if (draft.record === "") {
			if (draft.address !== addressNow()) return false;
			putEntries(page, draft.saved, "page");
			quote(undefined, missingIn(page, draft.texts));
			return true;
		}
		const form = formFor(draft);
		if (!form) return false;
		putDraft(form, draft);
		if (draft.address !== addressNow()) distrust(draft.address); // the browser would restore it there too
		return true;
	};
	changeDrafts((drafts) =>
		drafts.filter((draft) => (isOfThisUser(draft) ? !draft.until || !give(draft) : !userOf(page))),
	);
}

/**
 * Quotes the drafts that are due and have found no form.
 * @param {string} address of their page. A redirect can have led to another one.
 */
export function quoteUnplaced(address) {
	const isLoading = !!page.querySelector("[data-ls-lazy] lockstep-placeholder");
	const isUnplaced = (/** @type {Draft} */ draft) =>
		!!draft.until && [address, ANY_PAGE].includes(draft.address) && isOfThisUser(draft) && !(draft.isLazy && isLoading);
	if (!readDrafts().some(isUnplaced)) return;
	changeDrafts((drafts) =>
		drafts.flatMap((draft) => {
			if (!isUnplaced(draft)) return draft;
			const form = quoteDraft(draft);
			// This page can be the one for signing in.
			return draft.key && !form && !userOf(page) ? { ...draft, texts: [] } : [];
		}),
	);
}

/**
 * Quotes a draft, if possible in a form for its record.
 * @param {Pick<Draft, "record" | "texts" | "isAbandoned">} draft
 * @returns that form
 */
export function quoteDraft({ record, texts, isAbandoned }) {
	const form = all(page, FORM).find((one) => recordOf(one) === record);
	if (!isAbandoned) quote(form ? { form } : undefined, missingIn(null, texts));
	return form;
}

/** Returns a function that finds the drafts of a form among some. It has several if other addresses show it too. @param {Draft[]} drafts */
export function draftsByForm(drafts) {
	const byForm = groupBy(drafts.filter(isOfThisUser), formsOf(page));
	return (/** @type {HTMLFormElement} */ form) => byForm.get(form) ?? [];
}
