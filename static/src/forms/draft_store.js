// The tab's one store of drafts. It is in sessionStorage, and in memory while that is full or missing.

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
	return drafts.filter(({ until }) => !until || until > Date.now());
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
	const changed = change(readDrafts());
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
