// Tells the draft store when a page comes and goes, by a visit or by a load. forms/draft_rules.js has its rules.

import { isAbandoned } from "../fields/abandoned.js";
import { isSecret } from "../fields/entries.js";
import { FORM } from "../fields/errors.js";
import { formOf } from "../fields/fields.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { controlsIn, isUnsent, unsentIn } from "../fields/unsaved.js";
import {
	dropDraftsOfPage,
	keepDrafts,
	makeDue,
	quoteDraft,
	quoteOtherLoads,
	quoteUnplaced,
	returnDrafts,
} from "../forms/draft_rules.js";
import { lostText as fileLost } from "../forms/lost_files.js";
import { textsOf, withoutQuotes } from "../forms/lost_texts.js";
import { checkRestored, noteLeaving, refillKeptPage } from "../forms/restored.js";
import { addressNow, isShown, pathAndQuery } from "../page/address.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { recordOf, retire } from "../page/record.js";
import { translate } from "../page/translate.js";
import { showAfterLoad } from "../submits/missed.js";
import { formsLeftBy } from "../updates/keepers.js";
import { findRoot } from "./covered_paths.js";
import { awaitsPage, isCurrent, keepsPositions, returnAddress, savedPosition, shownAddress } from "./position.js";

/** Selects what shows that the page has asked the user to reload it. */
const ASKS_FOR_RELOAD = ".ls-notice button,[data-ls-status=denied],[data-ls-status=outdated]";

/** @type {"" | "deploy" | "next"} why the client loads the page again. next: it is the next page of its own submit. */
let reloadCause = "";
let keptAt = ""; // the address under which the document was last kept whole

/**
 * Returns the forms that a visit removes.
 * @param {Element} root
 * @param {import("./served.js").Fetched} fetched
 * @returns {HTMLFormElement[]}
 */
export function leavingForms(root, { url, page, change, closedForms }) {
	if (change === "swap") return allWithPortals(root, FORM);
	const left = formsLeftBy(root, findRoot(page) ?? root, pathAndQuery(shownAddress()), pathAndQuery(url));
	return [...new Set([...left, ...closedForms])];
}

/**
 * Shows a fetched page. The forms that leave are kept as drafts, and those of the new page get theirs.
 * @param {Element} root
 * @param {import("./served.js").Fetched} fetched
 * @param {{cause: string, url: string, wayBack: string}} visit wayBack is the returnAddress of the page that leaves
 * @param {() => Element} show returns the new root
 */
export function withDrafts(root, fetched, { cause, url, wayBack }, show) {
	const [from, to] = [shownAddress(), fetched.url].map(pathAndQuery);
	const isMorph = fetched.change === "morph";
	if (isMorph && from === to && !fetched.closedForms.length) return show(); // it is an update of the page
	const forms = leavingForms(root, fetched);
	for (const address of new Set([from, wayBack])) noteLeaving(address);
	keepDrafts(forms, wayBack, { root: isMorph ? undefined : root });
	const missed = isMorph ? forms.filter((form) => !isAbandoned(form)) : [];
	const left = missed.map((form) => ({ record: recordOf(form), texts: textsOf(unsentIn(form)) }));
	if (isMorph) forms.forEach(retire);
	const asked = pathAndQuery(new URL(url));
	if (cause === "history") makeDue(asked);
	const now = withoutQuotes(forms, show);
	returnDrafts();
	if (asked !== to) quoteUnplaced(asked);
	if (cause !== "history") quoteUnplaced(to);
	// The user does not expect to lose a form that seems to have stayed, or one that a filter has only hidden.
	const isFilter = !["link", "history", "close"].includes(cause);
	const records = new Set(isMorph ? all(now, FORM).map(recordOf) : []);
	for (const one of left) if (one.texts.length && (records.has(one.record) || isFilter)) quoteDraft(one);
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
	// The drafts of a tab in the background are stored already, and a denial can forbid some.
	if (document.hidden && document.querySelector("[data-ls-status=denied]")) keepPage(false);
}

/** Keeps the drafts before a load, or before the browser may discard the tab. @param {boolean} isForced */
function keepPage(isForced) {
	keptAt = returnAddress();
	for (const address of new Set([addressNow(), keptAt])) noteLeaving(address);
	const [page, returnsAtOnce] = [document.documentElement, reloadCause === "next"];
	keepDrafts(all(page, FORM), keptAt, {
		root: returnsAtOnce ? page : undefined,
		byLoad: true,
		isForced,
		returnsAtOnce,
	});
}

/** Makes the next page say which kind of entries no draft has kept. The draft of a form reports its files itself. */
function reportSecrets() {
	const lost = controlsIn(document.documentElement).filter((control) => {
		const form = formOf(control);
		const isEntered = notesOf(control).state === "typed" && hasEntry(control) && (!form || isUnsent(control, form));
		return isEntered && isSecret(control) && !(control.matches("[type=file]") && dom(form)?.matches(FORM));
	});
	if (!lost.length) return;
	const secretLost = translate("A password or another secret entry could not be kept. Please enter it again.");
	showAfterLoad(lost.every((control) => control.matches("[type=file]")) ? fileLost() : secretLost, true);
}

/** Gives a document that the browser has loaded its drafts. */
function resumeAfterLoad() {
	const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
	// Back can have led to a sign-in, which ends with a redirect from its own page.
	const isSentBack = load?.redirectCount > 0 && !["", location.href.split("#")[0]].includes(document.referrer);
	if (
		load?.type === "back_forward" ||
		dom(/** @type {Document & {wasDiscarded?: boolean}} */ (document)).wasDiscarded ||
		isSentBack
	)
		makeDue(addressNow());
	else if (load?.type === "reload") makeDue(addressNow(), (draft) => !!draft.isBehindModal);
	if (load?.type !== "navigate") checkRestored();
	if (savedPosition() && keepsPositions()) returnDrafts();
	else finishDrafts();
}

/** Called once. */
export function watchDrafts() {
	resumeAfterLoad();
	addEventListener("lockstep:reload", ({ defaultPrevented }) => {
		reloadCause = defaultPrevented ? "" : "deploy";
	});
	addEventListener("lockstep:navigate", (event) => {
		reloadCause = isShown(new URL(/** @type {CustomEvent} */ (event).detail.url)) ? "next" : "";
	});
	addEventListener("lockstep:visit", () => {
		reloadCause = "";
	});
	addEventListener("pagehide", () => {
		if (reloadCause === "next") reportSecrets();
		keepPage(!!reloadCause || !!document.querySelector(ASKS_FOR_RELOAD));
		if (awaitsPage()) makeDue(pathAndQuery(location)); // a sign-in or a reload ends in the page that Back has chosen
	});
	addEventListener("pageshow", ({ persisted }) => {
		if (!persisted) return;
		refillKeptPage();
		dropDraftsOfPage(keptAt);
		quoteOtherLoads();
	});
	const onVisibility = () => (document.hidden ? keepPage(false) : dropDraftsOfPage(returnAddress()));
	addEventListener("visibilitychange", onVisibility, true);
	addEventListener("lockstep:status", onStatus, true); // the event of a scope does not bubble
}
