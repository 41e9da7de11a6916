// Carries to the next page what the user can have missed (S47, S48): a message that comes while a visit is running, and a quote that
// has come since their last action.

import { keepQuoted } from "../forms/draft_rules.js";
import { sentenceFor, unreadQuotes } from "../forms/lost_texts.js";
import { findForm, showFlash } from "../page/alerts.js";
import { isVisible } from "../page/dom.js";
import { showQuote } from "../page/quotes.js";

const ITEM = "lockstep:refusal"; // in the tab's storage: a reason for the page that is being loaded

/**
 * @typedef {object} Missed
 * @property {import("../page/alerts.js").FormRef} ref
 * @property {HTMLFormElement | null} shownIn the form that has shown it
 * @property {string} reason
 * @property {() => unknown} showAgain
 * @property {boolean} [isSuccess] the reason is the flash message of an accepted submit
 */

/** @type {Missed[]} */
let missed = [];
/** @type {AbortSignal | undefined} of the newest visit that the user has asked for */
let visit;

const isVisiting = () => !!visit && !visit.aborted;

/** Notes that a visit has begun. @param {AbortSignal} signal is aborted when it ends */
export function noteVisit(signal) {
	visit = signal;
}

/**
 * Notes that the page has just shown why a submit has stored nothing.
 * @param {Missed["ref"]} ref
 * @param {string | undefined} reason
 * @param {Missed["showAgain"]} showAgain shows it on another page
 */
export function noteRefusal(ref, reason, showAgain) {
	if (reason && isVisiting()) missed.push({ ref, shownIn: findForm(ref), reason, showAgain });
}

/**
 * Shows a reason outside of its form, now and on the page that is about to come.
 * @param {Missed["ref"]} ref
 * @param {string} reason
 * @param {Missed["showAgain"]} show
 * @param {boolean} isLeaving another submit leads to that page
 */
export function reportOnNextPage(ref, reason, show, isLeaving) {
	show();
	if (isLeaving || isVisiting()) missed.push({ ref, shownIn: null, reason, showAgain: show });
}

/** Shows the flash message of a form that stays, also after a running visit. @param {Missed["ref"]} ref @param {string} flash */
export function reportSuccess(ref, flash) {
	const show = () => showFlash(flash);
	show();
	if (isVisiting()) missed.push({ ref, shownIn: null, reason: flash, showAgain: show, isSuccess: true });
}

/** Forgets the refusals of a form that is submitted again. @param {Element} form */
export function forgetRefusals(form) {
	missed = missed.filter(({ ref }) => findForm(ref) !== form);
}

/** Notes that the user has acted, and so has had the time to read the quotes. */
export function forgetQuotes() {
	unreadQuotes.length = 0;
}

/** Makes the next document of this tab show a reason. @param {string} reason @param {boolean} [adds] it keeps an earlier one */
export function showAfterLoad(reason, adds) {
	withStorage((storage) => storage.setItem(ITEM, [adds && storage.getItem(ITEM), reason].filter(Boolean).join(" ")));
}

/** A visit can end without a page. Its message of success would then seem to be about the next action. @param {Event} event */
function onClick({ isTrusted }) {
	if (!isTrusted) return;
	forgetQuotes();
	if (!isVisiting()) missed = missed.filter(({ isSuccess }) => !isSuccess);
}

function onVisit() {
	for (const { ref, shownIn, showAgain } of missed.splice(0)) {
		const isStillShown = shownIn && findForm(ref) === shownIn && isVisible(shownIn);
		if (!isStillShown) showAgain();
	}
	const shown = [...document.querySelectorAll("[data-ls-outcome]")].map(({ textContent }) => textContent);
	for (const sentence of unreadQuotes.map(sentenceFor)) if (!shown.includes(sentence)) showQuote(sentence);
}

/** A visit ends in a load if its page does not fit into this document. */
function onPageHide() {
	const reasons = missed.splice(0).map(({ reason }) => reason);
	if (reasons.length) showAfterLoad(reasons.join(" "));
	keepQuoted(unreadQuotes.splice(0).flat());
}

function showStored() {
	withStorage((storage) => {
		const reason = storage.getItem(ITEM);
		storage.removeItem(ITEM);
		if (reason) showFlash(reason);
	});
}

/** @param {(storage: Storage) => void} use is not called if the browser denies the storage */
export function withStorage(use) {
	try {
		use(sessionStorage);
	} catch {}
}

/** Called once. */
export function watchMissed() {
	addEventListener("click", onClick, true);
	addEventListener("lockstep:visit", onVisit, true);
	addEventListener("pagehide", onPageHide);
	addEventListener("pageshow", (event) => event.persisted && showStored());
	showStored();
}
