// Entries of the history. Safari throws after 100 changes in 30 seconds, so this module makes at most 50 and leaves the rest to the
// application. A change that has to wait, or that the browser refuses, is merged with later ones and written then.

import { followBrowser } from "../page/address.js";

const BURST = 20; // changes that are written without waiting
const PACE = 1000; // ms for each further change
const RESERVE = 4; // changes of the burst that scrolling leaves to visits

/**
 * @typedef {object} Change
 * @property {string} from the address that the browser had; if it has another one now, the change is for another entry
 * @property {string} url
 * @property {boolean} [isNew] it adds an entry
 * @property {unknown} [position]
 */

/** @type {Change | undefined} */
let waiting;
let paidUntil = 0; // the time at which the whole burst is available again
let timer = 0;

/** @returns {Change} the change that waits, or one that changes nothing */
const change = () => (waiting?.from === location.href ? waiting : { from: location.href, url: location.href });

/** Returns the address that the current entry has when all changes are written. */
export const address = () => change().url;

/** Adds an entry, or changes the address of the current one. @param {string} url @param {boolean} isNew */
export function setEntry(url, isNew) {
	waiting = { from: location.href, url, isNew: isNew || change().isNew };
	write();
}

/** Saves a position in the current entry. @param {unknown} position @param {number} [spare] see write */
export function setPosition(position, spare) {
	waiting = { ...change(), position };
	write(spare);
}

/** Forgets the change that waits, because the user has gone to another entry. */
export function dropChange() {
	waiting = undefined;
}

/** Writes the change that waits, now or later. @param {number} [spare] changes of the burst that must remain; -Infinity never waits */
export function write(spare) {
	clearTimeout(timer);
	const { from, url, isNew, position } = change();
	const isMove = isNew || url !== from;
	if (!isMove && (!position || JSON.stringify(position) === JSON.stringify(history.state?.lockstep)))
		return dropChange();
	const now = performance.now();
	const delay = paidUntil - now - (BURST - 1 - (spare ?? (isMove ? 0 : RESERVE))) * PACE;
	if (delay <= 0) {
		paidUntil = Math.max(paidUntil, now) + PACE;
		const state = { ...(isNew ? null : history.state), ...(position ? { lockstep: position } : null) };
		try {
			history[isNew ? "pushState" : "replaceState"](state, "", url);
			if (location.href !== from) followBrowser();
			if (url === from || location.href !== from) return dropChange(); // Chromium refuses without an exception
		} catch {
			// The application's own calls can exceed the limit.
		}
	}
	timer = setTimeout(() => write(), delay > 0 ? Math.ceil(delay) : PACE);
}
