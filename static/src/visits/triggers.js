// Starts visits: from links, GET forms, typing, accepted submits, Back and Forward, and expired pages of a list. Each
// listener looks for the root when its event comes, so a page without visits is not observed.

import { formOf } from "../fields/fields.js";
import { isShown, targetOf, urlNow } from "../page/address.js";
import { dom } from "../page/dom.js";
import {
	addressOf,
	filterAddress,
	findRoot,
	isEntryPath,
	isOwnPath,
	isVisit,
	listsPaths,
	ROOT,
	withoutFragment,
} from "./covered_paths.js";
import { closeByLink } from "./closing.js";
import { carryFilters, lendFilters } from "./filters.js";
import { isLoadAllowed } from "./guards.js";
import { dropChange } from "./history.js";
import { findFragment } from "./lazy_scroll.js";
import { closesModal } from "./modal.js";
import { followNext, PART } from "./paging.js";
import {
	changeEntry,
	currentPosition,
	keepsPositions,
	saveBeforeLeaving,
	savedPosition,
	saveSoon,
	setShown,
	shownAddress,
	watchPosition,
} from "./position.js";
import { beginsInWindow } from "./show.js";
import {
	awaitFragment,
	cancel,
	endSearch,
	go,
	goAfterTyping,
	goToEntry,
	goToNext,
	isClosing,
	isIdle,
	isInSearch,
	isOwnJump,
	isRestoring,
	keepFilters,
	keepOnly,
	restore,
	runningFilters,
	stopWaiting,
	writeFilterEntry,
} from "./visit.js";

const RENEW = 60000; // ms between two visits that replace pages of a list which get no more updates

let renewedAt = -RENEW;

/**
 * Called once.
 * @param {string} loadedFrom the address from which the browser has loaded the document
 */
export function watchTriggers(loadedFrom) {
	// These listeners are on window, so they run after the application's, which can prevent a visit.
	addEventListener("click", onClick);
	addEventListener("click", onFileClick);
	addEventListener("auxclick", onFileClick);
	addEventListener("submit", onSubmit);
	addEventListener("input", onInput);
	addEventListener("keydown", onKey);
	addEventListener("keyup", onKeyUp);
	addEventListener("lockstep:navigate", onNavigate);
	addEventListener("lockstep:status", onStatus, true);
	addEventListener("popstate", onPopState);
	addEventListener("pageshow", (event) => event.persisted && onPopState());
	addEventListener("beforeunload", () => {
		saveBeforeLeaving();
		// A request that the browser ends must not start another navigation. That of a closed dialog is only repeated.
		if (!isRestoring() && !isClosing()) cancel(true);
	});
	watchPosition();
	if (savedPosition() && findRoot() && withoutFragment(loadedFrom) !== withoutFragment(location.href)) {
		// The user has gone Back or Forward while the document was loading.
		setShown(new URL(loadedFrom));
		onPopState();
	} else resumeEntry();
}

/** Takes over the history entry with which the document was loaded. */
function resumeEntry() {
	const position = savedPosition();
	if (keepsPositions()) {
		shownAddress();
		if (position) restore(position);
		else if (!scrollY || beginsInWindow(findFragment())) awaitFragment(); // otherwise the user has scrolled already
	} else if (position) {
		// The page had a root or a list, which a script may be about to insert again.
		const observer = new MutationObserver(() => {
			if (!keepsPositions()) return;
			observer.disconnect();
			resumeEntry();
		});
		observer.observe(document, { childList: true, subtree: true });
	}
}

/** @param {MouseEvent} event */
function onClick(event) {
	const link = dom(event.target).closest?.("a[href]:not([target],[download])");
	const isModified = event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey;
	if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented || isModified) return;
	const target = targetOf(link);
	if (followNext(link) || closeByLink(target)) event.preventDefault();
	else if (link.closest(ROOT) && isVisit(target)) {
		event.preventDefault();
		go({ ...carryFilters(runningFilters(), target.href, link), cause: "link", control: link });
	} else if (loadsPage(link) && !isLoadAllowed()) event.preventDefault();
	else {
		if (loadsPage(link)) writeFilterEntry(runningFilters());
		saveBeforeLeaving(); // Safari on iOS has no beforeunload
	}
}

/** Lets a link such as Export follow the filters that wait for their answer. @param {MouseEvent} event */
function onFileClick(event) {
	const link = dom(event.target).closest?.("a[href][data-ls-filter]:is([target],[download])");
	if (link instanceof HTMLAnchorElement) lendFilters(runningFilters(), link);
}

/** Reports whether the browser leaves the document for a link. @param {HTMLAnchorElement} link */
const loadsPage = ({ href, protocol }) =>
	/^https?:$/.test(protocol) && !(href.includes("#") && withoutFragment(href) === withoutFragment(location.href));

/** @param {SubmitEvent} event */
function onSubmit(event) {
	if (event.defaultPrevented || !(event.target instanceof HTMLFormElement)) return;
	const url = addressOf(event.target, event.submitter);
	if (!url) return saveBeforeLeaving();
	event.preventDefault();
	const endsSearch = isInSearch() && dom(event.target).hasAttribute("data-ls-typing") && isOwnPath(new URL(url));
	const route = carryFilters(runningFilters(), url, event.target);
	go({ ...route, cause: endsSearch ? "typing" : "form", control: event.submitter });
}

/** Escape ends a wait as it ends the browser's load, unless it closes a dialog. @param {KeyboardEvent} event */
function onKey({ key, defaultPrevented }) {
	if (key === "Escape" && !defaultPrevented && !document.querySelector(":is(dialog:modal)")) stopWaiting();
}

/** @param {Event} event */
function onInput(event) {
	const form = formOf(event.target);
	const url = form && filterAddress(form);
	if (!url) return event.isTrusted ? stopWaiting() : undefined;
	if (isRestoring() && !isEntryPath(shownAddress())) return; // after Back, the form is one of the page before
	keepFilters();
	if (!dom(form).hasAttribute("data-ls-typing")) return;
	const route = carryFilters(runningFilters(), url, form);
	if (dom(form).matches(":invalid")) withdraw(form);
	else if (dom(event.target).matches("select,[type=checkbox],[type=radio]")) go({ ...route, cause: "choice" });
	else goAfterTyping({ ...route, cause: "typing", isComposing: event instanceof InputEvent && event.isComposing });
}

/** Chromium reports no input when the last part of a date is deleted, because the value was empty before. @param {KeyboardEvent} event */
function onKeyUp(event) {
	const field = event.target;
	if (!/^(Backspace|Delete)$/.test(event.key) || !(field instanceof HTMLInputElement)) return;
	if (/^(date|time|month|week)/.test(field.type) && !field.value && !field.validity.badInput) onInput(event);
}

/**
 * Ends the running visit, whose answer would be for other text than a form has. The other filters go on.
 * @param {HTMLFormElement} form
 */
function withdraw(form) {
	const filters = runningFilters().filter((filter) => filter.form !== form);
	if (filters.length || !isRestoring()) keepOnly(filters); // after Back, the address needs its page
}

/** Visits the page that follows a submit. @param {Event} event */
function onNavigate(event) {
	const url = new URL(/** @type {CustomEvent} */ (event).detail.url, urlNow().href);
	const isCovered = isShown(url) || ((listsPaths() || closesModal(url)) && isVisit(url));
	if (event.defaultPrevented || !findRoot() || !isCovered) return;
	event.preventDefault();
	goToNext(url.href);
}

function onPopState() {
	if (isOwnJump() || !keepsPositions()) return;
	dropChange();
	endSearch();
	const position = savedPosition();
	const isBehind = isOtherPage(position) && !!findRoot();
	changeEntry(isBehind);
	if (isBehind) return goToEntry();
	cancel();
	if (!isEntryPath(shownAddress())) return; // the history entry belongs to another script
	if (position) return restore(position);
	saveSoon(); // a link to a fragment has added the history entry, and may scroll nothing
	if (!findFragment()) awaitFragment();
}

/**
 * Reports whether the current history entry is that of another page than the one that is shown.
 * @param {import("./position.js").Position} [position] of the history entry
 */
function isOtherPage(position) {
	const shown = shownAddress();
	if (isEntryPath(shown)) return location.search !== shown.search;
	return position?.path ? position.path !== shown.pathname : listsPaths();
}

/**
 * Loads a list again if the token of a page has expired. The copy that renews other scopes has only the first page.
 * @param {Event} event
 */
function onStatus(event) {
	const part = dom(event.target);
	if (/** @type {CustomEvent} */ (event).detail.status !== "gone" || !part.matches?.(PART) || !part.closest(ROOT))
		return;
	// A visit that is running brings new tokens too.
	if (performance.now() - renewedAt >= RENEW && isIdle()) {
		renewedAt = performance.now();
		go({ url: urlNow().href, cause: "renewal", position: currentPosition() });
	}
	if (isRestoring()) event.preventDefault(); // the default notice is not needed
}
