// A visit fetches a page and shows it without leaving the document. A page with the same path is morphed into place.
// A page with another path, or after a submit with another query, replaces the content of the root, unless it only opens or
// closes a dialog. At most one visit runs:
//
//   idle → delayed → fetching → restoring → idle
//
// Only typing is delayed, and only a visit with a position restores it. Each phase ends early if another visit starts.

import { isWaitingShown, showWaiting } from "../connection/notice.js";
import { keepCheckedRows } from "../fields/checked_rows.js";
import { makeDue } from "../forms/draft_rules.js";
import { distrust } from "../forms/memory.js";
import { noteShown, pathAndQuery } from "../page/address.js";
import { RESEND } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { fetchWaitingFlash } from "../page/flash_cookie.js";
import { releaseMessages } from "../page/messages.js";
import { findModal } from "../page/modal_lookup.js";
import { clearQuotes } from "../page/quotes.js";
import { withoutChoiceReports } from "../submits/withdrawn_options.js";
import { download, isAttachment } from "../submits/download.js";
import { untilFree } from "../updates/waiting.js";
import { covers, findRoot, isEntryPath, listsPaths, withoutFragment } from "./covered_paths.js";
import { finishDrafts, withDrafts } from "./draft_triggers.js";
import { resetFilters, withFilters } from "./filters.js";
import { clearFlash, FLASH, showFlash, takeWaitingFlash } from "./flash_in_visit.js";
import { guards, isAllowed, isLoadAllowed } from "./guards.js";
import { address, dropChange, setEntry, write } from "./history.js";
import { followFragment } from "./lazy_scroll.js";
import { addressBehind, closedForms, forgetOpener, isSameAddress, showModal, togglesModal } from "./modal.js";
import { keepLongLists, keepNewerHTML } from "./overtaking_updates.js";
import { isOutage, isUnanswered, untilNextTry } from "./outage.js";
import { fetchLongLists, fetchPage } from "./paging.js";
import {
	awaitsPage,
	beginRestoring,
	changeEntry,
	currentPosition,
	endRestoring,
	restorePosition,
	returnAddress,
	saveBeforeLeaving,
	savedPosition,
	savePosition,
	setShown,
	shownAddress,
	shownEntry,
} from "./position.js";
import { hideLoading, showLoading } from "./progress.js";
import { fits } from "./served.js";
import { closeOverlays, revealFocus, revealStart, rewindBoxes, showPage } from "./show.js";
import { markFresh, staleAddress } from "./stale.js";
import { announceTitle, resetFocus } from "./swap.js";

const TYPING = 150; // ms after the last key at which a form with data-ls-typing is sent
const RETRIES = 2; // of a page that gets no answer although the server is there, as in a rolling deploy

/** @typedef {import("./combine.js").Filter} Filter */
/** @typedef {import("./position.js").Position} Position */

/**
 * @typedef {object} Visit
 * @property {string} url
 * @property {"link" | "form" | "choice" | "typing" | "next" | "history" | "renewal" | "close" | "refresh"} cause
 *     "choice" and "typing" are changes in a form with data-ls-typing, "next" follows a submit, "renewal" replaces expired
 *     pages of a list, "close" follows the closing of a dialog, and "refresh" a submit that was accepted after that
 * @property {Element | null} [control] the link or button that has started it
 * @property {Position} [position] to restore; the current history entry is already that of the visit
 * @property {boolean} [isComposing] an input method is writing into the form
 * @property {Filter[]} [filters] that the user has chosen, and that the page does not show yet
 * @property {boolean} [isFilter] its own link or form is the last of them
 * @property {boolean} [keepsFilters] the user has changed a filter since the visit began
 */

/** @typedef {import("./served.js").Fetched} Fetched */

/** @type {{phase: "idle" | "delayed" | "fetching" | "restoring", visit?: Visit, controller?: AbortController}} */
let state = { phase: "idle" };
let isAwaited = false; // a submit waits for the end of the visit to its next page, or of one that has replaced it
let isSearching = false; // typing created the current history entry, so more typing replaces it
let isJumping = false; // this module is making the browser go to a fragment

/** Reports whether the user has not asked to leave the page, so that an error page must not replace it. */
const isBackground = (/** @type {Visit} */ { cause }) => ["typing", "renewal", "refresh"].includes(cause);

/** Reports whether the user expects the visit to show something else. @param {Visit} [visit] */
const isExpected = (visit) => !!visit && !["renewal", "refresh", "close"].includes(visit.cause);

/** Reports whether the user has closed a dialog, and the page still has its address. */
export const isClosing = () => state.visit?.cause === "close";

/** Reports whether no visit is running. */
export const isIdle = () => state.phase === "idle";

/** Reports whether the page is on its way to the position of its history entry. */
export const isRestoring = () => state.phase === "restoring" || !!state.visit?.position;

/** Reports whether the current history entry is that of a search that the user has typed. */
export const isInSearch = () => isSearching;

/** Reports whether a popstate event is caused by a visit to a fragment. */
export const isOwnJump = () => isJumping;

export function endSearch() {
	isSearching = false;
}

/** Returns the filters that the user has chosen, and that the page does not show yet. */
export const runningFilters = () => state.visit?.filters ?? [];

/** Makes the running visit keep what the user has just entered into a filter. */
export function keepFilters() {
	if (state.visit) state.visit.keepsFilters = true;
}

/**
 * Ends the current phase.
 * @param {typeof state.phase} phase
 * @param {Visit} [visit]
 * @returns {AbortSignal} is aborted when the new phase ends early
 */
function enter(phase, visit) {
	const controller = new AbortController();
	state.controller?.abort();
	state = { phase, visit, controller };
	endRestoring();
	if (visit?.position) beginRestoring();
	if (phase === "fetching") showLoading(visit?.cause !== "renewal");
	else hideLoading();
	if (!isExpected(visit)) showWaiting(false); // it stays while the user types on
	return controller.signal;
}

/** Notifies a submit that the visit to its next page has ended. @param {boolean} byBrowser the browser loads a page */
function reportEnd(byBrowser) {
	if (!isAwaited) return;
	isAwaited = false;
	dispatchEvent(new CustomEvent("lockstep-visit-end", { detail: { byBrowser } }));
}

/** Ends the running visit without starting another. @param {boolean} [byBrowser] the browser loads a page instead */
export function cancel(byBrowser = false) {
	enter("idle");
	reportEnd(byBrowser);
}

/** Starts a visit unless the user types on. @param {Visit} visit */
export function goAfterTyping(visit) {
	const signal = enter("delayed", visit);
	setTimeout(() => signal.aborted || go(visit), TYPING);
}

/** Visits the page that follows a submit, and notifies the submit of the start and the end. @param {string} url */
export function goToNext(url) {
	isAwaited = true;
	dispatchEvent(new CustomEvent("lockstep-visit-start"));
	go({ url, cause: "next" });
}

/** Visits the page of the history entry that Back or Forward has chosen. */
export function goToEntry() {
	distrust(pathAndQuery(location)); // until its page comes, that history entry gets the fields of this one
	go({ url: location.href, cause: "history", position: savedPosition() ?? { y: 0, pages: [] } });
}

/**
 * Shows the page of an address when the server has answered. If that is not possible, the browser loads it and shows what is wrong.
 * @param {Visit} visit
 * @returns {Promise<void>}
 */
export async function go(visit) {
	const from = shownAddress();
	const signal = enter("fetching", visit);
	const isChosen = ["link", "history", "close"].includes(visit.cause);
	const preparations = isBackground(visit) ? [] : guards.flatMap((guard) => guard.prepare(isChosen, signal) ?? []);
	if (preparations.length) await Promise.all(preparations);
	const stale = staleAddress();
	const { response, page } = (await fetchFor(visit, signal)) ?? {};
	const url = new URL(response?.redirected ? response.url + new URL(visit.url).hash : visit.url);
	if (visit.cause === "link" && response && isAttachment(response) && !signal.aborted) {
		download(url.href);
		return dropLink();
	}
	const isModal = !!page && (visit.cause === "refresh" || togglesModal(url, page, visit.cause === "history"));
	const keepsBehind = isModal && visit.cause !== "renewal" && isSameAddress(addressBehind(page, url), addressBehind());
	// Only the answer shows that a link to another path opens a dialog above this page, which needs the filters too.
	const filtered = keepsBehind && !visit.isFilter ? withFilters(visit.filters ?? [], visit.url) : visit.url;
	if (filtered !== visit.url && !signal.aborted) return go({ ...visit, url: filtered });
	const change = isModal ? "morph" : changeFor(visit, from, url);
	const candidate = {
		url: url.href,
		change,
		isBackground: isBackground(visit),
		isFilter: change === "morph" && (visit.cause === "form" || visit.cause === "choice"),
		followsSubmit: visit.cause === "next",
	};
	const isFit = page && covers(url) && (await fits({ ...candidate, page }, signal));
	const needsLists = isFit && keepsBehind && (stale || visit.cause === "next");
	const freshLists = needsLists ? await fetchLongLists(page, url, signal) : undefined;
	// Keyboards of phones compose every word.
	if (change === "morph" && !visit.isComposing) await untilFree(document.body);
	if (signal.aborted) return;

	const root = findRoot();
	// Before a load, the browser asks the user.
	const losesSubmit = document.querySelector(change === "swap" ? RESEND : `${FLASH} ${RESEND}`);
	if (!root || !response || !isFit || losesSubmit) {
		if (!isLoadAllowed()) return stay();
		writeSkippedEntry(visit);
		return leave(visit, url, page);
	}
	const keptLists = freshLists ?? (keepsBehind ? keepLongLists(page) : []);
	const fetched = { url, response, page, change, isModal, keepsBehind, keptLists, closedForms: closedForms() };
	if (visit.cause !== "renewal" && !isAllowed(root, fetched)) return stay();
	writeSkippedEntry(visit);
	const wayBack = returnAddress();
	if (!writeEntry(visit, fetched)) return leave(visit, url, page);
	enter("idle");
	markFresh(stale);
	try {
		arrive({ ...visit, wayBack }, fetched, root);
	} catch (error) {
		cancel();
		throw error;
	}
}

/** Replaces the running visit by one for some filters. @param {Filter[]} filters */
export function keepOnly(filters) {
	if (filters.length) go({ url: withFilters(filters), filters, isFilter: true, cause: "choice" });
	else cancel();
}

/** Returns the filters that the running visit has taken over, if it is that of a link. */
function filtersBeforeLink() {
	const { cause, filters = [], isFilter } = state.visit ?? {};
	return cause === "link" ? filters.slice(0, isFilter ? -1 : undefined) : [];
}

/** Ends the visit of a link that does not leave the page. What that visit has replaced goes on. */
function dropLink() {
	const filters = filtersBeforeLink();
	if (awaitsPage()) goToEntry();
	else if (!filters.length && findModal()?.open === false) go({ url: addressBehind().href, cause: "close" });
	else keepOnly(filters);
}

/** Gives up a link that waits for the server, because the user goes on in this page. */
export function stopWaiting() {
	if (state.visit?.cause === "link" && isWaitingShown()) dropLink();
}

/** Ends a visit that the user has declined. After Back or Forward, it returns to the history entry of the page. */
function stay() {
	keepOnly(filtersBeforeLink());
	showModal();
	fetchWaitingFlash(true);
	if (!awaitsPage()) return;
	const { navigation } = /** @type {any} */ (window);
	const key = shownEntry();
	if (navigation?.entries().some((/** @type {any} */ entry) => entry.key === key)) {
		navigation.traverseTo(key);
		return;
	}
	// Without the Navigation API, the distance is not known. A new history entry replaces those that follow.
	setEntry(shownAddress().href, true);
	changeEntry(false);
	saveBeforeLeaving();
}

/**
 * Fetches the page of a visit, as often as it takes.
 * @param {Visit} visit
 * @param {AbortSignal} signal
 * @returns {Promise<{response: Response, page?: Document} | undefined>} undefined if the browser has to show a failure
 */
async function fetchFor(visit, signal) {
	const mayFail = !isBackground(visit) && visit.cause !== "close"; // Escape must not lead to an error page
	let failures = 0; // outside of an outage
	for (let tries = 1; !signal.aborted; tries++) {
		try {
			return await fetchOnce(visit, signal);
		} catch (error) {
			const failure = /** @type {import("./outage.js").Failure} */ (error);
			if (signal.aborted || (mayFail && !isUnanswered(failure))) return;
			showWaiting(isExpected(visit));
			const pause = untilNextTry(tries);
			if (mayFail && !(await isOutage(failure)) && ++failures > RETRIES) return;
			await pause;
		}
	}
}

/** @param {Visit} visit @param {AbortSignal} signal */
async function fetchOnce(visit, signal) {
	if (isBackground(visit) || !listsPaths()) return fetchPage(visit.url, signal);
	// A redirect to another origin, such as a sign-in, looks like a lost network unless it is not followed.
	return fetchPage(visit.url, signal, "follow").catch((failure) =>
		failure.status ? Promise.reject(failure) : fetchPage(visit.url, signal),
	);
}

/** @param {Visit} visit @param {URL} from @param {URL} to @returns {import("./served.js").Change} */
function changeFor({ cause }, from, to) {
	const isOtherPath = to.pathname !== from.pathname && (cause === "history" || listsPaths());
	const isOtherNext = cause === "next" && pathAndQuery(to) !== pathAndQuery(from);
	return isOtherNext || isOtherPath ? "swap" : "morph";
}

/** Gives filters the history entry that they would have got if the user had waited for them, so that Back finds them. @param {Filter[]} filters */
export function writeFilterEntry(filters) {
	if (!filters.length || isSameAddress(new URL(withFilters(filters)), new URL(address()))) return;
	savePosition(1);
	setEntry(withFilters(filters), !(isSearching && filters.every(({ form }) => form)));
	noteShown(shownAddress());
	isSearching = false;
}

/** @param {Visit} visit that may have replaced the visit of a filter */
const writeSkippedEntry = ({ filters = [], isFilter }) => isFilter || writeFilterEntry(filters);

/**
 * Gives a visit its history entry. One search is one history entry, however many keys it took.
 * @param {Visit} visit
 * @param {Fetched} fetched
 * @returns {boolean} false if the browser has refused an address that the page needs
 */
function writeEntry({ cause, position }, { url, response, change }) {
	if (position) {
		if (response.redirected) setEntry(url.href, false);
	} else if (url.href !== address()) {
		const isNew = !(cause === "typing" && isSearching);
		if (change === "swap") saveBeforeLeaving();
		else if (isNew) savePosition(1); // the new history entry needs a change too
		setEntry(url.href, isNew);
		isSearching = cause === "typing";
	}
	if (change === "morph" && isEntryPath(url)) return true;
	write(-Infinity); // the relative addresses in the page need its own
	return isEntryPath(url);
}

/**
 * Shows a fetched page, and does what a browser does after a load.
 * @param {Visit & {wayBack: string}} visit see withDrafts
 * @param {Fetched} fetched
 * @param {Element} oldRoot
 */
function arrive(visit, fetched, oldRoot) {
	const { url, response, page, change, isModal } = fetched;
	const { cause, position } = visit;
	const isAsked = !isBackground(visit);
	const isOtherView = cause === "link" || cause === "history";
	const behind = isModal && !fetched.keptLists.length ? currentPosition() : undefined;
	const hasFocus = cause === "link" && document.activeElement === visit.control;
	releaseMessages();
	const waitingFlash = takeWaitingFlash(page);
	keepNewerHTML(page, change !== "swap");
	// A link to a dialog can have the page behind in a parameter, which does not take the filters.
	const hasSkipped = !visit.isFilter && !!visit.filters?.length;
	const changed = fetched.keepsBehind && !hasSkipped ? findModal() : oldRoot;
	if (changed && change === "morph" && isOtherView && !visit.keepsFilters) resetFilters(changed, page);
	if (isAsked && cause !== "close") clearFlash();
	if (change === "swap") clearQuotes();
	if (!isModal) forgetOpener();
	if (change === "swap" || isOtherView || cause === "next") closeOverlays(oldRoot);
	const restoreChecks = change === "morph" ? keepCheckedRows() : undefined;
	const root = withDrafts(oldRoot, fetched, visit, () => {
		setShown(url);
		const show = () => showPage(oldRoot, fetched);
		return isAsked ? withoutChoiceReports(show) : show();
	});
	restoreChecks?.(); // after the drafts, which are older

	if (change === "swap") {
		scrollTo({ top: 0, left: 0, behavior: "instant" });
		resetFocus(root, { autofocus: !url.hash, preventScroll: !!position });
		announceTitle();
	} else if (!isModal) {
		if (isOtherView) rewindBoxes(root);
		if (!position) revealStart(root, cause === "link" ? root : dom(root).querySelector("[data-ls-more]"));
		if (hasFocus) revealFocus();
	}
	showModal(visit.control);
	if (position) restore(position);
	else if (behind?.pages.some(Boolean)) restore(behind);
	else if (isAsked && url.hash) {
		jumpToFragment(url);
		awaitFragment();
	}
	savePosition();

	reportEnd(false);
	announce(root, "update", { target: "" });
	announce(root, "visit", { url: url.href });
	if (isAsked || cause === "refresh") showFlash(response, waitingFlash);
}

/** Returns to a position in the page that is shown, in place of the running visit. @param {Position} position */
export function restore(position) {
	// The signal still ends the scrolling to an anchor, and the wait for lazy parts.
	restorePosition(position, enter("restoring"), () => {
		state.phase = "idle";
		finishDrafts(); // a further page of a list can have their forms
	});
}

/** Goes to the fragment of the address again when lazy parts arrive, unless another visit starts. */
export function awaitFragment() {
	followFragment(() => jumpToFragment(new URL(location.href)), enter("idle"));
}

/**
 * Makes the browser go to the fragment of the address. Unlike scrolling, that also sets :target and the place at which
 * Tab starts.
 * @param {URL} url
 */
function jumpToFragment(url) {
	write(-Infinity);
	if (location.href !== url.href) return; // the browser has refused the address, and would load it
	isJumping = true;
	location.replace(url);
	isJumping = false;
}

/**
 * Lets the browser load the page of a visit.
 * @param {Visit} visit
 * @param {URL} url
 * @param {Document} [page] what the visit has fetched
 */
function leave({ position }, url, page) {
	enter("idle");
	if (position) beginRestoring(); // the next document needs the saved position
	if (position) makeDue(pathAndQuery(location)); // it will take the load for a reload by the user
	write(-Infinity);
	dropChange();
	reportEnd(true);
	const onlyScrolls = url.href.includes("#") && withoutFragment(url.href) === withoutFragment(location.href);
	if (!position && !onlyScrolls) {
		location.assign(url);
		if (awaitsPage()) goToEntry(); // this visit has replaced that of Back, and the document stays after a download
		return;
	}
	if (!position || (page && findRoot(page))) return location.reload(); // a reload keeps the saved position
	// After a reload, the other history entries of this document would belong to a page without visits, such as an error
	// page, and Back would change only the address. A history entry that is replaced by one with another address gets a
	// document of its own.
	const shown = shownAddress();
	const isOther = withoutFragment(shown.href) !== withoutFragment(url.href);
	try {
		history.replaceState(history.state, "", isOther ? shown : `${url.search || "?"}&`);
	} catch {
		return location.reload(); // the application's own calls can exceed the limit of the history
	}
	location.replace(url);
}
