// The tab's one store of drafts. It is in sessionStorage, and in memory while that is full or missing.

import { dom } from "../page/dom.js";
import { lastSignOut, noteInUse, readSignOuts, signOutBeforeEntries } from "../page/sign_out.js";

/** @import { Draft } from "./draft_content.js" */

const ITEM = "lockstep:drafts";
/** A page of release 0.7 reads both items, and stores the drafts of sign-ins in this one. */
const SIGN_INS_OF_07 = "lockstep:entries";
const PAGES = 50; // whose drafts are kept; a browser's history has about as many entries

/** @type {Draft[] | undefined} all drafts, if the storage has not taken them */
let inMemory;

/** @returns {Draft[]} the oldest first */
export function readDrafts() {
	const drafts = inMemory ?? [ITEM, SIGN_INS_OF_07].flatMap(readItem);
	return withoutSignedOut(drafts).filter(({ until }) => !until || until > Date.now());
}

/**
 * Leaves out the drafts whose user has signed out since their entries. A guest's draft ends with any sign-out.
 * @param {Draft[]} drafts
 */
function withoutSignedOut(drafts) {
	const signOuts = drafts.length ? readSignOuts() : [];
	const hasEnded = (/** @type {Draft} */ { signOut = lastSignOut(), user }) =>
		signOuts.some(([time, tag]) => time > signOut && (!user || user.startsWith(tag)));
	return drafts.filter((draft) => !hasEnded(draft));
}

/** Returns a list from the tab's storage. @param {string} item @returns {any[]} */
export function readItem(item) {
	try {
		return JSON.parse(sessionStorage.getItem(item) ?? "[]");
	} catch {
		return [];
	}
}

/** @param {(drafts: Draft[]) => Draft[]} change */
export function changeDrafts(change) {
	const signOut = signOutBeforeEntries();
	const changed = withoutSignedOut(change(readDrafts()).map((draft) => ({ signOut, ...draft })));
	const addresses = [...new Set(changed.map(({ address }) => address).reverse())].slice(0, PAGES);
	const drafts = changed.filter(({ address }) => addresses.includes(address));
	writeItem(SIGN_INS_OF_07, []);
	inMemory = writeItem(ITEM, drafts) ? undefined : drafts;
	// A load ends the memory, so the storage gets at least the newest page.
	const isNewest = (/** @type {Draft} */ { address }) => address === addresses[0];
	if (inMemory) writeItem(ITEM, drafts.filter(isNewest));
}

/** @param {string} item @param {unknown[]} list @returns {boolean} whether the storage has taken it */
export function writeItem(item, list) {
	try {
		sessionStorage.removeItem(item);
		if (list.length) sessionStorage.setItem(item, JSON.stringify(list));
		return true;
	} catch {
		return false;
	}
}

/** Deletes drafts as soon as the tab can learn of a sign-out. Called once. */
export function watchSignOuts() {
	const deleteEnded = () => lastSignOut() && changeDrafts((drafts) => drafts);
	deleteEnded();
	// Without the Cookie Store API, another tab deletes its drafts when it is shown or left.
	/** @type {{cookieStore?: EventTarget}} */ (window).cookieStore?.addEventListener("change", deleteEnded);
	addEventListener("input", ({ isTrusted }) => isTrusted && noteInUse(), true);
	// A submit can lead to a sign-in, after which its entries must return.
	const isInForm = (/** @type {EventTarget | null} */ target) => dom(target).closest?.("form");
	addEventListener("click", ({ isTrusted, target }) => isTrusted && isInForm(target) && noteInUse(), true);
}
