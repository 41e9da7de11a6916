// Visits: in an element with data-ls-visit, links and GET forms do not leave the document. The other page is fetched. If it has the same
// path, it is morphed into place. If it has another one, which the attribute must list, it replaces the element's content. Pages with
// data-ls-visit or data-ls-more load this module.

import { address, dropChange, setEntry, setPosition, write } from "./history.js";
import { dom } from "../page/dom.js";
import { restoreDrafts, saveDrafts } from "./drafts.js";
import { announce } from "../page/events.js";
import { sent } from "../fields/fields.js";
import { untilFree } from "../updates/waiting.js";
import { parsePage } from "../page/html.js";
import { PART, countPages, fetchPage, findAnchor, followNext, observeLists, removePages, restorePages, scrollToAnchor, watchLists } from "./paging.js";
import { morph } from "../updates/morph.js";
import { backoff } from "../connection/backoff.js";
import { announceTitle, hasSameAssets, hasSameReader, resetFocus, swap } from "./swap.js";

const ROOT = "[data-ls-visit]";
const FLASH = "[data-ls-flash]";
const WAITING = "data-ls-waiting"; // on the flash region, for flash.js
const RESEND = "[data-ls-resend]"; // offers to send a submit again whose outcome is not known
const TYPING = 150; // ms after the last key at which a form with data-ls-typing is sent
const SCROLLED = 150; // ms after scrolling at which the position is saved
const RENEW = 60000; // ms between two visits that replace pages of a list which get no more updates

/**
 * @typedef {object} Position
 * @property {number} y how far the window is scrolled
 * @property {number[]} pages that each list needs for that
 * @property {import("./paging.js").Anchor} [anchor] replaces y if its part exists
 * @property {string} [path] of the page that was shown; another script may have given its entry another address
 */

/**
 * @typedef {object} Visit
 * @property {string} url
 * @property {"link" | "form" | "next" | "typing" | "history" | "renewal"} cause
 * @property {Position} [position] to restore; the address is already that of the visit
 */

let newest = new AbortController(); // of the newest visit
let shown = new URL(location.href); // the address of what the page shows
let isSearching = false; // typing created the current history entry, so more typing replaces it
let isRestoring = false; // the page does not show the position of its history entry yet
let isBehind = false; // Back or Forward has chosen an entry whose page is not shown yet
let isJumping = false; // this module is making the browser go to a fragment
let isComposing = false; // an input method is writing into a form with data-ls-typing
let isAwaited = false; // a submit waits for the end of the running visit
let inputs = 0; // counts what the user enters into filters
let gestures = 0; // counts the user's attempts to scroll or click
let renewedAt = -RENEW;
let typingTimer = 0;
let scrollTimer = 0;

const findRoot = (page = document) => page.querySelector(ROOT);
const currentPosition = () => ({ y: scrollY, pages: countPages(), anchor: findAnchor(), path: shown.pathname });

/** @typedef {Pick<URL, "href" | "origin" | "pathname" | "search">} Address a URL, a link or the location */

const isOwnPath = (/** @type {Address} */ url) => url.origin === location.origin && url.pathname === location.pathname;

/** @returns {string[]} the paths that the attribute lists, each with a slash at its end */
function prefixes() {
	const words = String(dom(findRoot())?.getAttribute("data-ls-visit")).split(/\s+/);
	return words.filter((word) => word[0] === "/").map((path) => new URL(location.origin + path).pathname.replace(/\/?$/, "/"));
}

/** Reports whether an address has the page's own path, or is at or below one that the attribute lists. @param {Address} url */
const covers = (url) => isOwnPath(url) || (url.origin === location.origin && prefixes().some((path) => (url.pathname + "/").startsWith(path)));

/** Reports whether a link or form that leads to an address starts a visit. The browser scrolls to fragments of this page. @param {Address} url */
const isVisit = (url) => covers(url) && (!url.href.includes("#") || (!!prefixes()[0] && !(isOwnPath(url) && url.search === location.search)));

/** Notifies a submit that the visit to its next page has ended. @param {boolean} byBrowser the browser loads a page */
function reportEnd(byBrowser) {
	if (!isAwaited) return;
	isAwaited = false;
	dispatchEvent(new CustomEvent("lockstep-visit-end", { detail: { byBrowser } }));
}

/** Ends the running visit without starting another. @returns {AbortSignal} */
function cancel() {
	reportEnd(false);
	return supersede();
}

/** Ends the visit that is running or about to start. @returns {AbortSignal} for the next one */
function supersede() {
	clearTimeout(typingTimer);
	newest.abort();
	newest = new AbortController();
	isRestoring = false;
	findRoot()?.removeAttribute("data-ls-loading");
	return newest.signal;
}

/** Shows the page of an address. If that is not possible, the browser loads it and shows what is wrong. @param {Visit} visit */
async function go({ url, cause, position }) {
	const signal = supersede();
	const inputsBefore = inputs;
	const isBackground = cause === "typing" || cause === "renewal";
	isRestoring = !!position;
	findRoot()?.toggleAttribute("data-ls-loading", true);
	const { response, page } = (await load(url, signal, isBackground)) ?? {};
	if (response?.redirected) url = response.url + new URL(url).hash;
	const target = new URL(url);
	const isSwap = cause === "next" || (target.pathname !== shown.pathname && (cause === "history" || !!prefixes()[0]));
	const fits = page && covers(target) && hasSameReader(page) && (!isSwap || (await canSwap(page, url, signal)));
	if (!isSwap && !(cause === "typing" && isComposing)) await untilFree(document.body); // keyboards of phones compose every word
	if (signal.aborted) return;
	const root = findRoot();
	const losesSubmit = document.querySelector(isSwap ? RESEND : `${FLASH} ${RESEND}`); // before a load, the browser asks the user
	const fresh = fits && !losesSubmit && findRoot(page);
	root?.removeAttribute("data-ls-loading");
	if (!root || !fresh) return leave(url, !!position);

	if (isSwap && !position) saveBeforeLeaving();
	if (!position) setAddress(url, cause);
	else if (response?.redirected) setEntry(url, false);
	if (isSwap) write(-Infinity); // the relative addresses in the page need its own
	if (isSwap && !isOwnPath(target)) return leave(url, !!position); // the browser has refused

	if (isSwap) saveDrafts(root, shown);
	else if ((cause === "link" || cause === "history") && inputs === inputsBefore) resetFilters(root);
	shown = target;
	isBehind = false;
	showTitle(page);
	if (!isBackground) clearFlash();
	const waiting = !isBackground && page.querySelector(FLASH)?.getAttribute(WAITING);
	page.querySelector(FLASH)?.removeAttribute(WAITING);
	const now = show(root, fresh, isSwap ? swap : morph);
	if (isSwap) arrive(now, !!position);
	if (position) restore(position, signal);
	else if (!isSwap && isAboveWindow(cause === "link" ? now : now.querySelector("[data-ls-more]"))) now.scrollIntoView({ behavior: "instant" });
	if (!position && !isBackground && target.hash) jumpToFragment();
	savePosition();
	reportEnd(false);
	announce(now, "update", { target: "" });
	announce(now, "visit", { url });
	if (waiting) document.querySelector(FLASH)?.setAttribute(WAITING, waiting);
	if (!isBackground && response?.headers.has("Lockstep-Flash")) showFlash(url);
}

/** @param {string} url @param {AbortSignal} signal @param {boolean} isBackground the user did not ask to leave, so an outage must not replace the page */
async function load(url, signal, isBackground) {
	for (let tries = 1; !signal.aborted; tries++) {
		try {
			return await fetchPage(url, signal, !isBackground && prefixes()[0] ? "follow" : "manual");
		} catch {
			if (!isBackground) return;
			await new Promise((resolve) => setTimeout(resolve, backoff(tries)));
		}
	}
}

/** Reports whether a page would work in this document as it does after a load. @param {Document} page @param {string} url @param {AbortSignal} signal */
const canSwap = (page, url, signal) =>
	!/outdated|denied/.test(document.documentElement.dataset.lsStatus ?? "") && // this document does not connect again
	dom(findRoot(page))?.localName === dom(findRoot())?.localName &&
	hasSameAssets(page, url, signal).catch(() => false);

/** Lets the browser load an address. @param {string} url @param {boolean} hasEntry the current history entry is that of the visit */
function leave(url, hasEntry) {
	write(-Infinity);
	dropChange();
	const isFragment = url.includes("#") && url.split("#")[0] === location.href.split("#")[0]; // assign would only scroll
	reportEnd(true);
	if (hasEntry || isFragment) location.reload();
	else location.assign(url);
}

/** Does what a browser does after a load. @param {Element} root @param {boolean} isReturn by Back or Forward */
function arrive(root, isReturn) {
	scrollTo({ top: 0, left: 0, behavior: "instant" });
	if (isReturn) restoreDrafts(root, shown);
	resetFocus(root, !isReturn && !shown.hash);
	announceTitle();
}

/** Makes the browser go to the fragment of the address. Unlike scrolling, that also sets :target and the place at which Tab starts. */
function jumpToFragment() {
	write(-Infinity);
	if (location.href !== shown.href) return; // the browser has refused the address, and would load it
	isJumping = true;
	location.replace(shown);
	isJumping = false;
}

function clearFlash() {
	const region = document.querySelector(FLASH);
	region?.replaceChildren();
	if (region?.matches(":is(:popover-open)")) /** @type {HTMLElement} */ (region).hidePopover(); // older browsers ignore what is inside :is
}

/** Fetches a flash message that names no tab. Only this request consumes it, so a page that the browser loads gets it too. @param {string} url */
async function showFlash(url) {
	if (!document.querySelector(FLASH)) return;
	const options = /** @type {RequestInit} */ ({ headers: { Accept: "text/html" }, cache: "no-store", redirect: "manual" });
	const html = await fetch(url, options).then((response) => response.text()).catch(() => "");
	const flash = parsePage(html).querySelector(FLASH);
	if (flash?.hasChildNodes()) document.querySelector(FLASH)?.replaceChildren(...flash.childNodes);
}

/** Adds a history entry. One search is one entry, however many keys it took. @param {string} url @param {Visit["cause"]} cause */
function setAddress(url, cause) {
	if (url === address()) return;
	const isNew = !(cause === "typing" && isSearching);
	if (isNew) savePosition(1); // the new entry needs a change too
	setEntry(url, isNew);
	isSearching = cause === "typing";
}

/** Lets the fields of filters take the values of the next rendering, even if they have the focus. @param {Element} root */
function resetFilters(root) {
	for (const form of root.querySelectorAll("form")) {
		if (!filterAddress(form)) continue;
		HTMLFormElement.prototype.reset.call(form); // a control can hide form.reset
		for (const field of dom(form).querySelectorAll("input,textarea,select")) sent.add(field);
	}
}

/** @param {Element} root @param {Element} fresh @param {typeof morph} change @returns {Element} the root that the page has now */
function show(root, fresh, change) {
	const notice = root.querySelector(".ls-notice");
	notice?.remove();
	removePages(root); // pairing thousands of rows would take long
	const now = change(root, fresh);
	if (notice) document.body.append(notice);
	// The fetched HTML may be older than what the page showed. A scope that loses its status subscribes again.
	for (const scope of [now, ...now.querySelectorAll("[data-ls-scope]")]) scope.removeAttribute("data-ls-status");
	observeLists();
	return now;
}

/** Takes the title of a page, with its attributes, because a title can be a scope. @param {Document} page */
function showTitle(page) {
	const [title, fresh] = [document, page].map(({ head }) => head.querySelector("title"));
	if (title) morph(title, fresh ?? page.createElement("title")).removeAttribute("data-ls-status");
	else if (fresh) document.head.append(document.importNode(fresh, true));
}

const isAboveWindow = (/** @type {Element | null} */ element) => element && element.getBoundingClientRect().top < 0;

/** @param {number} [spare] see write in entries.js */
function savePosition(spare) {
	clearTimeout(scrollTimer);
	if (isRestoring || isBehind) return;
	if (history.scrollRestoration !== "manual") history.scrollRestoration = "manual"; // the browser would scroll before the pages are there
	setPosition(currentPosition(), spare);
}

/** Completes the history entry without waiting, because the user may be leaving it. */
function saveBeforeLeaving() {
	savePosition();
	write(-Infinity);
}

/** Loads the pages of a position and scrolls to it, unless the user has begun to use the page. @param {Position} position @param {AbortSignal} signal */
async function restore({ y, pages, anchor }, signal) {
	const gesturesBefore = gestures;
	isRestoring = true;
	await restorePages(pages, signal);
	if (signal.aborted) return;
	isRestoring = false;
	if (gestures !== gesturesBefore) return;
	scrollTo({ top: y, behavior: "instant" });
	if (anchor) scrollToAnchor(anchor, signal);
}

function restoreSaved() {
	const signal = cancel();
	if (history.state?.lockstep) restore(history.state.lockstep, signal);
}

/**
 * Returns the address that a form leads to, or undefined if sending the form is not a visit.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} [submitter]
 */
function addressOf(form, submitter) {
	const setting = (/** @type {string} */ name) => submitter?.getAttribute("form" + name) ?? dom(form).getAttribute(name) ?? "";
	const url = new URL(setting("action") || location.href.split("#")[0], document.baseURI);
	if (!dom(form).closest(ROOT) || !/^(get)?$/i.test(setting("method")) || setting("target") || !covers(url)) return;
	url.search = String(new URLSearchParams(/** @type {any} */ (new FormData(form, submitter))));
	if (!url.hash || isVisit(url)) return url.href;
}

/** Returns the address that a form leads to if it is a filter of this page. @param {HTMLFormElement} form */
function filterAddress(form) {
	const url = addressOf(form);
	return url && isOwnPath(new URL(url)) && url;
}

/** @param {MouseEvent} event */
function onClick(event) {
	const link = /** @type {Element} */ (event.target).closest?.("a[href]:not([target],[download])");
	const isPlain = !(event.defaultPrevented || event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
	if (!(link instanceof HTMLAnchorElement) || !isPlain) return;
	if (followNext(link)) event.preventDefault();
	else if (link.closest(ROOT) && isVisit(link)) {
		event.preventDefault();
		go({ url: link.href, cause: "link" });
	} else saveBeforeLeaving(); // Safari on iOS has no beforeunload
}

/** @param {SubmitEvent} event */
function onSubmit(event) {
	const form = /** @type {HTMLFormElement} */ (event.target);
	const url = !event.defaultPrevented && addressOf(form, event.submitter);
	if (!url) return event.defaultPrevented || saveBeforeLeaving();
	event.preventDefault();
	go({ url, cause: isSearching && dom(form).hasAttribute("data-ls-typing") && isOwnPath(new URL(url)) ? "typing" : "form" });
}

/** @param {any} event */
function onInput(event) {
	const { form } = event.target;
	const url = form && filterAddress(form);
	if (!url) return;
	inputs++;
	if (!dom(form).hasAttribute("data-ls-typing")) return;
	cancel(); // its answer would be for other text than the field has
	isComposing = event.isComposing;
	if (dom(form).matches(":invalid")) return;
	if (event.target.matches("select,[type=checkbox],[type=radio]")) go({ url, cause: "form" });
	else typingTimer = setTimeout(() => go({ url, cause: "typing" }), TYPING);
}

/** Visits the page that follows a submit. @param {any} event */
function onNavigate(event) {
	const url = new URL(event.detail.url, location.href);
	if (event.defaultPrevented || !prefixes()[0] || !isVisit(url)) return;
	event.preventDefault();
	isAwaited = true;
	dispatchEvent(new CustomEvent("lockstep-visit-start"));
	go({ url: url.href, cause: "next" });
}

function onPopState() {
	if (isJumping) return;
	clearTimeout(scrollTimer);
	dropChange();
	isSearching = false;
	/** @type {Position | undefined} */
	const position = history.state?.lockstep;
	const isOtherPage = isOwnPath(shown) ? location.search !== shown.search : position?.path ? position.path !== shown.pathname : !!prefixes()[0];
	isBehind = isOtherPage && !!findRoot();
	if (isBehind) go({ url: location.href, cause: "history", position: position ?? { y: 0, pages: [] } });
	else if (isOwnPath(shown)) restoreSaved();
	else cancel(); // the entry belongs to another script
}

/** Loads a list again if the token of a page has expired. The copy that renews other scopes has only the first page. @param {any} event */
function onStatus(event) {
	if (event.detail.status !== "gone" || !event.target.matches(PART) || !event.target.closest(ROOT)) return;
	if (performance.now() - renewedAt >= RENEW && !isRestoring) {
		renewedAt = performance.now();
		go({ url: address(), cause: "renewal", position: currentPosition() });
	}
	if (isRestoring) event.preventDefault(); // the default notice is not needed
}

/** Follows links, forms and the history. */
function start() {
	// These listeners are on window, so they run after the application's, which can prevent a visit.
	addEventListener("click", onClick);
	addEventListener("submit", onSubmit);
	addEventListener("input", onInput);
	addEventListener("lockstep:navigate", onNavigate);
	addEventListener("popstate", onPopState);
	addEventListener("lockstep:status", onStatus, true);
	addEventListener("pageshow", (event) => event.persisted && onPopState());
	addEventListener("beforeunload", () => {
		saveBeforeLeaving();
		if (!isRestoring) cancel(); // a request that the browser ends must not start another navigation
	});
	addEventListener("scroll", () => {
		clearTimeout(scrollTimer);
		scrollTimer = setTimeout(() => savePosition(), SCROLLED);
	});
	for (const type of ["wheel", "keydown", "pointerdown"]) addEventListener(type, () => gestures++, { capture: true, passive: true });

	watchLists();
	restoreSaved();
}

/** Starts visits as soon as the page has an element for them. Called once. */
export function watchVisits() {
	const observer = new MutationObserver(look);
	function look() {
		if (!document.querySelector("[data-ls-visit],[data-ls-more]")) return;
		observer.disconnect();
		start();
	}
	observer.observe(document, { childList: true, subtree: true });
	look();
}
