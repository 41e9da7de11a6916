// Keeps what the user has entered on a page that a visit replaces, until Back or Forward returns to it. Browsers do the
// same after a load. The entries stay in memory.

import { putEntries, saveEntries } from "../fields/entries.js";

/** @type {Map<string, import("../fields/entries.js").SavedEntry[]>} by the address of their page */
const pages = new Map();

/** @param {Element} root @param {URL} url of the page that it shows */
export function saveDrafts(root, { pathname, search }) {
	const entries = saveEntries(root, "visit");
	if (entries.length) pages.set(pathname + search, entries);
	else pages.delete(pathname + search);
}

/** @param {Element} root @param {URL} url of the page that it shows */
export function restoreDrafts(root, { pathname, search }) {
	const entries = pages.get(pathname + search);
	pages.delete(pathname + search); // they may be sent, and the page may be left from another address
	if (entries) putEntries(root, entries, "visit");
}
