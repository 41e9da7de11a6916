// Keeps what the user has entered on a page that a visit replaces, until Back or Forward returns to it. Browsers do the
// same after a load. The entries stay in memory.

import { putEntries, saveEntries } from "../fields/entries.js";
import { restoreBases, saveBases } from "../forms/restored.js";

/** @import { SavedEntry } from "../fields/entries.js" */
/** @import { SavedBases } from "../forms/restored.js" */

/** @type {Map<string, {entries: SavedEntry[], bases: SavedBases[]}>} by the address of their page */
const pages = new Map();

/** @param {Element} root @param {URL} url of the page that it shows */
export function saveDrafts(root, { pathname, search }) {
	const entries = saveEntries(root, "visit");
	if (entries.length) pages.set(pathname + search, { entries, bases: saveBases(root) });
	else pages.delete(pathname + search);
}

/**
 * Puts the drafts into content that is about to enter the page, where custom elements read their fields only once.
 * @param {Element} content
 */
export function prepareDrafts(content) {
	const { entries } = pages.get(location.pathname + location.search) ?? {};
	if (entries) putEntries(content, entries, "visit");
}

/** @param {Element} root @param {URL} url of the page that it shows */
export function restoreDrafts(root, { pathname, search }) {
	const draft = pages.get(pathname + search);
	pages.delete(pathname + search); // they may be sent, and the page may be left from another address
	if (!draft) return;
	putEntries(root, draft.entries, "visit");
	restoreBases(root, draft.bases);
}
