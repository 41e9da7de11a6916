// Tells the draft store when a page comes and goes, by a visit or by a load. forms/drafts.js has its rules.

import { FORM } from "../fields/errors.js";
import {
	checkRestored,
	dropDraftsOfPage,
	keepDrafts,
	makeDue,
	quoteDraft,
	quoteUnplaced,
	returnDrafts,
} from "../forms/drafts.js";
import { withoutQuotes } from "../forms/quote.js";
import { readDrafts } from "../forms/store.js";
import { addressNow, pathAndQuery } from "../page/address.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { recordOf, retire } from "../page/record.js";
import { formsLeftBy } from "../updates/keepers.js";
import { findRoot } from "./addresses.js";
import { isCurrent, keepsPositions, savedPosition, shownAddress } from "./position.js";

/** Selects what shows that the page has asked the user to reload it. */
const ASKS_FOR_RELOAD = ".ls-notice button,[data-ls-status=denied],[data-ls-status=outdated]";

let isReloading = false; // for a deploy

/**
 * Returns the forms that a visit removes.
 * @param {Element} root
 * @param {Pick<import("./served.js").Fetched, "url" | "page" | "change">} fetched
 * @returns {HTMLFormElement[]}
 */
export function leavingForms(root, { url, page, change }) {
	if (change === "swap") return allWithPortals(root, FORM);
	return formsLeftBy(root, findRoot(page) ?? root, pathAndQuery(shownAddress()), pathAndQuery(url));
}

/**
 * Shows a fetched page. The forms that leave are kept as drafts, and those of the new page get theirs.
 * @param {Element} root
 * @param {import("./served.js").Fetched} fetched
 * @param {{cause: string, url: string}} visit
 * @param {() => Element} show returns the new root
 */
export function withDrafts(root, fetched, { cause, url }, show) {
	const [from, to] = [shownAddress(), fetched.url].map(pathAndQuery);
	const isMorph = fetched.change === "morph";
	if (isMorph && from === to) return show(); // it is an update of the page
	const forms = leavingForms(root, fetched);
	const drafts = keepDrafts(forms, from, { root: isMorph ? undefined : root });
	if (isMorph) forms.forEach(retire);
	const asked = pathAndQuery(new URL(url));
	if (cause === "history") makeDue(asked);
	const now = withoutQuotes(forms, show);
	returnDrafts();
	if (asked !== to) quoteUnplaced(asked);
	if (cause !== "history") quoteUnplaced(to);
	// A form with the same record looks as if it had stayed.
	const records = new Set(isMorph ? all(now, FORM).map(recordOf) : []);
	for (const draft of drafts) if (records.has(draft.record)) quoteDraft(draft);
	return now;
}

/** Returns the drafts whose forms have come after their page, and quotes the others. Call it when the page is complete. */
export function finishDrafts() {
	returnDrafts();
	quoteUnplaced(addressNow());
}

/** While a position is being restored, visit.js knows when the page is complete. @param {Event} event */
function onStatus({ target }) {
	if (dom(target).matches?.("[data-ls-lazy]") && isCurrent()) finishDrafts();
}

/** Keeps the drafts before a load, or before the browser may discard the tab. @param {boolean} isForced */
function keepPage(isForced) {
	keepDrafts(all(document.documentElement, FORM), addressNow(), { byLoad: true, isForced });
}

/** Gives a document that the browser has loaded its drafts. */
function resumeAfterLoad() {
	const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
	if (load?.type === "back_forward" || dom(document).wasDiscarded) makeDue(addressNow());
	const drafts = readDrafts().filter(({ address }) => address === addressNow());
	/** @type {Set<EventTarget | null>} */
	const used = new Set();
	const noteUse = (/** @type {Event} */ { target }) => used.add(target);
	const check = () => load?.type !== "navigate" && drafts.length && checkRestored(drafts, used);
	const checkLast = () => [check(), removeEventListener("beforeinput", noteUse, true)];
	addEventListener("beforeinput", noteUse, true);
	// Browsers restore while they parse, or around the end of the load, and some dispatch no event for it.
	check();
	addEventListener("pageshow", () => [check(), setTimeout(checkLast)], { once: true });
	if (savedPosition() && keepsPositions()) returnDrafts();
	else finishDrafts();
}

/** Called once. */
export function watchDrafts() {
	resumeAfterLoad();
	addEventListener("lockstep:reload", ({ defaultPrevented }) => {
		isReloading = !defaultPrevented;
	});
	addEventListener("pagehide", () => keepPage(isReloading || !!document.querySelector(ASKS_FOR_RELOAD)));
	addEventListener("pageshow", ({ persisted }) => persisted && dropDraftsOfPage());
	addEventListener("visibilitychange", () => (document.hidden ? keepPage(false) : dropDraftsOfPage()), true);
	addEventListener("lockstep:status", onStatus, true); // the event of a scope does not bubble
}
