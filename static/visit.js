// Visits: in an element with data-ls-visit, links and GET forms that change only the query of the address do not leave the page. The new
// page is fetched and morphed into place. Pages with data-ls-visit or data-ls-more load this module.

import { announce } from "./events.js";
import { sent } from "./fields.js";
import { untilFree } from "./hold.js";
import { PART, countPages, fetchPage, findAnchor, followNext, observeLists, removePages, restorePages, scrollToAnchor, watchLists } from "./more.js";
import { morph } from "./morph.js";
import { backoff } from "./socket.js";

const ROOT = "[data-ls-visit]";
const TYPING = 150; // ms after the last key at which a form with data-ls-typing is sent
const SCROLLED = 150; // ms after scrolling at which the position is saved; browsers limit how often the history may change
const RENEW = 60000; // ms between two visits that replace pages of a list which get no more updates

/**
 * @typedef {object} Position
 * @property {number} y how far the window is scrolled
 * @property {number[]} pages that each list needs for that
 * @property {import("./more.js").Anchor} [anchor] replaces y if its part exists
 */

/**
 * @typedef {object} Visit
 * @property {string} url
 * @property {"link" | "form" | "typing" | "history" | "renewal"} cause
 * @property {Position} [position] to restore; the address is already that of the visit
 */

let newest = new AbortController(); // of the newest visit
let shown = new URL(location.href); // the address of what the page shows
let isSearching = false; // typing created the current history entry, so more typing replaces it
let isRestoring = false; // the page does not show the position of its history entry yet
let isComposing = false; // an input method is writing into a form with data-ls-typing
let inputs = 0; // counts what the user enters into filters
let gestures = 0; // counts the user's attempts to scroll or click
let renewedAt = -RENEW;
let typingTimer = 0;
let scrollTimer = 0;

const findRoot = (page = document) => page.querySelector(ROOT);
const isOwnPath = (/** @type {URL} */ url) => url.origin === location.origin && url.pathname === location.pathname;
const currentPosition = () => ({ y: scrollY, pages: countPages(), anchor: findAnchor() });

/** Ends the visit that is running or about to start. @returns {AbortSignal} for the next one */
function cancel() {
	clearTimeout(typingTimer);
	newest.abort();
	newest = new AbortController();
	isRestoring = false;
	findRoot()?.removeAttribute("data-ls-loading");
	return newest.signal;
}

/** Shows the page of an address. If that is not possible, the browser loads it and shows what is wrong. @param {Visit} visit */
async function go({ url, cause, position }) {
	const signal = cancel();
	const inputsBefore = inputs;
	isRestoring = !!position;
	findRoot()?.toggleAttribute("data-ls-loading", true);
	const page = await load(url, signal, cause === "typing" || cause === "renewal");
	if (!(cause === "typing" && isComposing)) await untilFree(document.body); // keyboards of phones compose every word
	if (signal.aborted) return;
	const root = findRoot();
	const fresh = page && findRoot(page);
	root?.removeAttribute("data-ls-loading");
	if (!root || !fresh) return position ? location.reload() : location.assign(url);

	if (!position) setAddress(url, cause);
	if ((cause === "link" || cause === "history") && inputs === inputsBefore) resetFilters(root);
	shown = new URL(url);
	document.title = page.title;
	const now = show(root, fresh);
	if (position) restore(position, signal);
	else if (isAboveWindow(cause === "link" ? now : now.querySelector("[data-ls-more]"))) now.scrollIntoView({ behavior: "instant" });
	savePosition();
	announce(now, "update", { target: "" });
	announce(now, "visit", { url });
}

/** @param {string} url @param {AbortSignal} signal @param {boolean} retry the user did not ask to leave, so an outage must not replace the page */
async function load(url, signal, retry) {
	for (let tries = 1; !signal.aborted; tries++) {
		try {
			return await fetchPage(url, signal);
		} catch {
			if (!retry) return;
			await new Promise((resolve) => setTimeout(resolve, backoff(tries)));
		}
	}
}

/** Adds a history entry. One search is one entry, however many keys it took. @param {string} url @param {Visit["cause"]} cause */
function setAddress(url, cause) {
	if (url === location.href) return;
	savePosition();
	if (cause === "typing" && isSearching) history.replaceState(null, "", url);
	else history.pushState(null, "", url);
	isSearching = cause === "typing";
}

/** Lets the fields of filters take the values of the next rendering, even if they have the focus. @param {Element} root */
function resetFilters(root) {
	for (const form of root.querySelectorAll("form")) {
		if (!addressOf(form)) continue;
		HTMLFormElement.prototype.reset.call(form); // a control can hide form.reset
		for (const field of form.querySelectorAll("input,textarea,select")) sent.add(field);
	}
}

/** @param {Element} root @param {Element} fresh @returns {Element} the root that the page has now */
function show(root, fresh) {
	const notice = root.querySelector(".ls-notice");
	notice?.remove();
	removePages(root); // pairing thousands of rows would take long
	const now = morph(root, fresh);
	if (notice) document.body.append(notice);
	// The fetched HTML may be older than what the page showed. A scope that loses its status subscribes again.
	for (const scope of [now, ...now.querySelectorAll("[data-ls-scope]")]) scope.removeAttribute("data-ls-status");
	observeLists();
	return now;
}

const isAboveWindow = (/** @type {Element | null} */ element) => element && element.getBoundingClientRect().top < 0;

function savePosition() {
	clearTimeout(scrollTimer);
	if (isRestoring) return;
	history.scrollRestoration = "manual"; // the browser would scroll before the pages are there
	history.replaceState({ ...history.state, lockstep: currentPosition() }, "");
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
	const setting = (/** @type {string} */ name) => submitter?.getAttribute("form" + name) ?? form.getAttribute(name) ?? "";
	const url = new URL(setting("action") || location.href.split("#")[0], document.baseURI);
	if (!form.closest(ROOT) || !/^(get)?$/i.test(setting("method")) || setting("target") || url.hash || !isOwnPath(url)) return;
	url.search = String(new URLSearchParams(/** @type {any} */ (new FormData(form, submitter))));
	return url.href;
}

/** @param {MouseEvent} event */
function onClick(event) {
	const link = /** @type {Element} */ (event.target).closest?.("a[href]:not([target],[download])");
	const isPlain = !(event.defaultPrevented || event.button || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);
	if (!(link instanceof HTMLAnchorElement) || !isPlain) return;
	savePosition();
	if (followNext(link)) event.preventDefault();
	else if (link.closest(ROOT) && !link.href.includes("#") && isOwnPath(new URL(link.href))) {
		event.preventDefault();
		go({ url: link.href, cause: "link" });
	}
}

/** @param {SubmitEvent} event */
function onSubmit(event) {
	const form = /** @type {HTMLFormElement} */ (event.target);
	const url = !event.defaultPrevented && addressOf(form, event.submitter);
	if (!url) return;
	event.preventDefault();
	go({ url, cause: isSearching && form.hasAttribute("data-ls-typing") ? "typing" : "form" });
}

/** @param {any} event */
function onInput(event) {
	const { form } = event.target;
	const url = form && addressOf(form);
	if (!url) return;
	inputs++;
	if (!form.hasAttribute("data-ls-typing")) return;
	cancel(); // its answer would be for other text than the field has
	isComposing = event.isComposing;
	if (form.matches(":invalid")) return;
	if (event.target.matches("select,[type=checkbox],[type=radio]")) go({ url, cause: "form" });
	else typingTimer = setTimeout(() => go({ url, cause: "typing" }), TYPING);
}

function onPopState() {
	clearTimeout(scrollTimer);
	isSearching = false;
	if (!isOwnPath(shown)) return; // the entry belongs to another script
	if (location.search === shown.search) restoreSaved();
	else if (findRoot()) go({ url: location.href, cause: "history", position: history.state?.lockstep ?? { y: 0, pages: [] } });
}

/** Loads a list again if the token of a page has expired. The copy that renews other scopes has only the first page. @param {any} event */
function onStatus(event) {
	if (event.detail.status !== "gone" || !event.target.matches(PART) || !event.target.closest(ROOT)) return;
	if (performance.now() - renewedAt >= RENEW && !isRestoring) {
		renewedAt = performance.now();
		go({ url: location.href, cause: "renewal", position: currentPosition() });
	}
	if (isRestoring) event.preventDefault(); // the default notice is not needed
}

// These listeners are on window, so they run after the application's, which can prevent a visit.
addEventListener("click", onClick);
addEventListener("submit", onSubmit);
addEventListener("input", onInput);
addEventListener("popstate", onPopState);
addEventListener("lockstep:status", onStatus, true);
addEventListener("pageshow", (event) => event.persisted && onPopState());
addEventListener("beforeunload", () => {
	savePosition();
	if (!isRestoring) cancel(); // a request that the browser ends must not start another navigation
});
addEventListener("scroll", () => {
	clearTimeout(scrollTimer);
	scrollTimer = setTimeout(savePosition, SCROLLED);
});
for (const type of ["wheel", "keydown", "pointerdown"]) addEventListener(type, () => gestures++, { capture: true, passive: true });

watchLists();
restoreSaved();
