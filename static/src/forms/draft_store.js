// The tab's one store of drafts. It is in sessionStorage, and in memory while that is full or missing.

/** @import { Draft } from "./draft_content.js" */

const ITEM = "lockstep:drafts";
/** Has the drafts of sign-ins, which pages of older releases read and write too. draft_signin.js has their format. */
const SHARED_ITEM = "lockstep:entries";
const PAGES = 50; // whose drafts are kept; a browser's history has about as many entries

/** @type {Draft[] | undefined} all drafts, if the storage has not taken them */
let inMemory;

/** @returns {Draft[]} the oldest first */
export function readDrafts() {
	const drafts = inMemory ?? [ITEM, SHARED_ITEM].flatMap(readItem);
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
	inMemory = write(drafts) ? undefined : drafts;
	// A load ends the memory, so the storage gets at least the newest page.
	if (inMemory) write(drafts.filter(({ address }) => address === addresses[0]));
}

/** @param {Draft[]} drafts @returns {boolean} whether the storage has taken them */
function write(drafts) {
	const draftsIn = (/** @type {string} */ item) =>
		drafts.filter((draft) => "entries" in draft === (item === SHARED_ITEM));
	writeItem(ITEM, []); // makes room for the other
	return [SHARED_ITEM, ITEM].every((item) => writeItem(item, draftsIn(item)));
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
