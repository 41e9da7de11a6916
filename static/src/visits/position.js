// Saves in each history entry how far its page is scrolled, and returns there after Back, Forward and a reload.

import { followBrowser, lastShown, noteShown, pathAndQuery } from "../page/address.js";
import { loadLazyScopes, seenLazyScopes } from "../updates/lazy_scopes.js";
import { address, setPosition, write } from "./history.js";
import { GESTURES, untilArrival } from "./lazy_scroll.js";
import { countPages, findAnchor, restorePages, scrollToAnchor } from "./paging.js";

const SCROLLED = 150; // ms after scrolling at which the position is saved

/**
 * @typedef {object} Position
 * @property {number} y how far the window is scrolled
 * @property {number} [x]
 * @property {number[]} pages that each list needs for that
 * @property {string[]} [seen] the lazy scopes that had come into view, without which the page has another height
 * @property {import("./paging.js").Anchor} [anchor] replaces y if its part exists
 * @property {string} [path] of the page that was shown; another script may have given its history entry another address
 */

/**
 * What the page shows of the current history entry. Only in the state "current" is its position that of the entry.
 * - "behind": Back or Forward has chosen the history entry, and its page is not shown yet.
 * - "restoring": its page is shown or being renewed, and is not scrolled to its position yet.
 * @type {"behind" | "restoring" | "current"}
 */
let state = "current";
let leftEntry = ""; // the key of the history entry of the shown page, while the state is "behind"
let gestures = 0; // counts the user's attempts to scroll or click
let timer = 0;

/** Reports whether the page has visits, lists or lazy parts. The history of other pages is left to the browser. */
export const keepsPositions = () =>
	!!lastShown() || !!document.querySelector("[data-ls-visit],[data-ls-more],[data-ls-lazy]");

/** Returns the address of what the page shows. The first call takes it from the browser. */
export function shownAddress() {
	if (!lastShown()) noteShown(new URL(location.href));
	return /** @type {URL} */ (lastShown());
}

/** @param {URL} url of the page that is shown from now on */
export function setShown(url) {
	noteShown(url);
	state = "current";
}

/** @param {boolean} isBehind Back or Forward has chosen the history entry of another page */
export function changeEntry(isBehind) {
	clearTimeout(timer);
	state = isBehind ? "behind" : "current";
	if (isBehind) noteShown(shownAddress());
	else followBrowser();
}

/** Reports whether Back or Forward has chosen a history entry whose page is not shown yet. */
export const awaitsPage = () => state === "behind";

/**
 * Returns the address at which Back or Forward finds the page again. That is not the address of what it shows if a link
 * has overtaken a filter, which still gets its history entry.
 */
export const returnAddress = () => pathAndQuery(awaitsPage() ? shownAddress() : new URL(address()));

/** Reports whether the page is that of the current history entry, and has all that its position needs. */
export const isCurrent = () => state === "current";

/** Returns the key of the history entry that Back or Forward has left, or "" without the Navigation API. */
export const shownEntry = () => leftEntry;

/** Keeps the position in the history entry until it is restored or the restoring is given up. */
export function beginRestoring() {
	if (state === "current") state = "restoring";
}

export function endRestoring() {
	if (state === "restoring") state = "current";
}

/** @returns {Position} */
export function currentPosition() {
	const path = shownAddress().pathname;
	return { x: scrollX, y: scrollY, pages: countPages(), seen: seenLazyScopes(), anchor: findAnchor(), path };
}

/** @returns {Position | undefined} that of the current history entry */
export const savedPosition = () => history.state?.lockstep;

/** @param {number} [spare] see write in history.js */
export function savePosition(spare) {
	clearTimeout(timer);
	if (state !== "current" || !keepsPositions()) return;
	// The browser would scroll before the pages are there.
	if (history.scrollRestoration !== "manual") history.scrollRestoration = "manual";
	setPosition(currentPosition(), spare);
}

/** Saves the position when the scrolling has ended. */
export function saveSoon() {
	clearTimeout(timer);
	timer = setTimeout(() => savePosition(), SCROLLED);
}

/** Completes the history entry without waiting, because the user may be leaving it. */
export function saveBeforeLeaving() {
	savePosition();
	write(-Infinity);
}

/**
 * Loads the pages of a position and scrolls to it, and again after each lazy part, until the user begins to use the page.
 * @param {Position} position
 * @param {AbortSignal} signal
 * @param {() => void} onPages is called when the lists have their pages
 */
export async function restorePosition({ x, y, pages, seen = [], anchor }, signal, onPages) {
	const gesturesBefore = gestures;
	beginRestoring();
	do {
		await restorePages(pages, signal);
		if (signal.aborted) return;
		onPages();
		if (gestures !== gesturesBefore) break;
		loadLazyScopes((name) => seen.includes(name));
		scrollTo({ left: x, top: y, behavior: "instant" });
		if (anchor) await scrollToAnchor(anchor, signal);
	} while (await untilArrival(signal));
	if (signal.aborted) return;
	endRestoring();
	saveSoon();
}

/** Called once. */
export function watchPosition() {
	addEventListener("scroll", saveSoon);
	// This event precedes popstate.
	/** @type {any} */ (window).navigation?.addEventListener("currententrychange", (/** @type {any} */ event) => {
		if (!awaitsPage()) leftEntry = event.from.key;
	});
	for (const type of GESTURES) {
		addEventListener(type, () => gestures++, { capture: true, passive: true });
	}
}
