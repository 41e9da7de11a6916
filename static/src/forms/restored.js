// Keeps the bases of entries that outlast their page: through a visit, a sign-in, and a load after which the browser
// restores the fields. The new page has newer tokens, with which such an entry would replace a value that the user has
// never seen.

import { all } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { basesOf, settledBasesOf, isInUse } from "./bases.js";
import { showConflicts } from "./conflict.js";
import { EDIT, tokenInputsOf } from "./controls.js";

const ITEM = "lockstep:bases";
const PAGES = 50; // for which the tab keeps bases; a browser's history has about as many entries

/** @typedef {{form: string, tokens: [string, string][]}} SavedBases the tokens of one form by the names of its fields */

const identityOf = (/** @type {Element} */ form) => `${attribute(form, "data-ls-form")} ${attribute(form, "action")}`;

/** Returns the bases of the edit forms in an element as JSON. @param {Element} root @returns {SavedBases[]} */
export function saveBases(root) {
	return all(root, EDIT).map((form) => ({
		form: identityOf(form),
		tokens: isInUse(form)
			? [...settledBasesOf(form)].map(([name, { token }]) => [name, token])
			: [...tokenInputsOf(form)].map(([name, { value }]) => [name, value]),
	}));
}

/**
 * Gives the fields that have got their entries back their bases too.
 * @param {Element} root
 * @param {SavedBases[]} saved
 * @param {WeakSet<object>} [done] the bases that an earlier call has restored
 */
export function restoreBases(root, saved, done = new WeakSet()) {
	const left = [...saved];
	for (const form of all(root, EDIT)) {
		const index = left.findIndex((one) => one.form === identityOf(form));
		const tokens = index < 0 ? [] : left.splice(index, 1)[0].tokens;
		if (!isInUse(form)) continue;
		const bases = basesOf(form);
		for (const [name, token] of tokens) {
			const base = bases.get(name);
			if (!base?.isChanged || done.has(base)) continue;
			base.token = token;
			done.add(base);
		}
		showConflicts(form);
	}
}

/** Returns what identifies this entry of the tab's history, also after a reload. @returns {string} */
const entryNow = () => /** @type {any} */ (window).navigation?.currentEntry?.key ?? location.pathname + location.search;

/** @returns {[string, SavedBases[]][]} by history entry, the newest last */
function readPages() {
	try {
		return JSON.parse(sessionStorage.getItem(ITEM) ?? "[]");
	} catch {
		return [];
	}
}

function storePage() {
	const saved = saveBases(document.documentElement);
	if (!saved.length) return;
	const pages = [...readPages().filter(([entry]) => entry !== entryNow()), [entryNow(), saved]];
	// If the storage is full, the older pages make room.
	for (const count of [PAGES, 1]) {
		try {
			return sessionStorage.setItem(ITEM, JSON.stringify(pages.slice(-count)));
		} catch {}
	}
}

/** Follows the browser's own restoring of fields. Called once. */
export function watchRestoring() {
	addEventListener("pagehide", storePage);
	// A browser can discard a hidden tab without a further event.
	addEventListener("visibilitychange", () => document.hidden && storePage(), true);
	const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
	const saved = load?.type !== "navigate" && new Map(readPages()).get(entryNow());
	if (!saved) return;
	const done = new WeakSet();
	const restore = () => restoreBases(document.documentElement, saved, done);
	const onShow = () => {
		restore();
		setTimeout(restore);
	};
	// Browsers restore while they parse, or around the end of the load, and some dispatch no event for it.
	restore();
	addEventListener("pageshow", onShow, { once: true });
}
