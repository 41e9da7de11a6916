// Long lists. The children of an element with data-ls-more are its parts. The part with the link to the next page is replaced by that
// page's parts when the user comes near it, and parts that are far from the window are paused.

import { targetOf } from "../page/address.js";
import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { parsePage } from "../page/html.js";
import { isSameLanguage } from "../page/language.js";
import { userOf } from "../page/user.js";
import { isAttachment } from "../submits/download.js";
import { backoff } from "../connection/backoff.js";
import { removeChildren, replaceElement } from "../updates/tree.js";
import { isOutage, isUnanswered } from "./outage.js";

const LIST = "[data-ls-more]";
const LINK = "a[rel~=next][href]";
export const PART = `${LIST} > :not(caption,colgroup,thead,tfoot)`;
const NEXT = `${PART}${LINK.slice(1)},${PART} ${LINK}`; // the link is a part, or is in one
const SETTLE = 5; // frames until parts with content-visibility have their real height after scrolling
const MANY = 100; // added nodes from which one search of the document is cheaper than a search of each

/** @type {WeakMap<Element, number>} for each part that was added: the number of its page, from 1 */
const added = new WeakMap();
/** @type {WeakMap<Element, {url: string, done: Promise<boolean>}>} the running request of each link */
const requests = new WeakMap();
/** @type {WeakMap<Element, import("./outage.js").Failure>} of the last request of each link */
const failed = new WeakMap();
let failures = 0; // of requests, in a row

export const lists = (page = document) => [...page.querySelectorAll(LIST)];
const listsBehind = (page = document) => lists(page).filter((list) => !dom(list).closest("dialog"));
const partsOf = (/** @type {Element} */ list) => [...list.children].filter((child) => dom(child).matches(PART));
const allParts = () => lists().flatMap(partsOf);

/**
 * Fetches a page of the site. The request consumes no flash message, because its answer may never be shown.
 * @param {string} url
 * @param {AbortSignal} [signal]
 * @param {RequestRedirect} [redirect]
 * @returns {Promise<{response: Response, page?: Document}>} no page for a redirect, a refusal, a file or another language; rejected with a
 *     Failure of outage.js if another try may help
 */
export async function fetchPage(url, signal, redirect = "manual") {
	const response = await fetch(url, {
		headers: { Accept: "text/html", "Lockstep-Background": "1" },
		redirect,
		mode: "same-origin",
		signal,
	});
	const isPage =
		response.ok && /^text\/html/.test(response.headers.get("Content-Type") ?? "") && !isAttachment(response);
	const page = isPage && parsePage(await response.text());
	if (page) return isSameLanguage(page) ? { response, page } : { response };
	response.body?.cancel();
	if (response.status >= 500 || response.status === 429)
		throw Object.assign(new Error(response.statusText), { status: response.status });
	return { response };
}

const nearLinks = new IntersectionObserver(
	(entries) => {
		for (const { isIntersecting, target } of entries)
			if (isIntersecting) loadNext(/** @type {HTMLAnchorElement} */ (target));
	},
	{ rootMargin: "100%" },
);

// A part without a box has no position, so it is never paused.
const nearParts = new IntersectionObserver(
	(entries) => {
		for (const { isIntersecting, target, boundingClientRect: box } of entries)
			pause(target, !isIntersecting && box.width + box.height > 0);
	},
	{ rootMargin: "300%" },
);

const pause = (/** @type {Element} */ part, /** @type {boolean} */ isPaused) =>
	part.toggleAttribute("data-ls-paused", isPaused);

/** Observes the parts and links that the page has now. Each is reported once, even if it has not moved. */
export function observeLists() {
	nearLinks.disconnect();
	nearParts.disconnect();
	for (const part of allParts()) nearParts.observe(part);
	for (const link of document.querySelectorAll(NEXT)) nearLinks.observe(link);
}

/** Adds the page of a link, unless that is in progress. @param {HTMLAnchorElement} link @returns {Promise<boolean>} false if it failed */
function loadNext(link) {
	let request = requests.get(link);
	if (request?.url !== targetOf(link).href) {
		const done = replaceLink(link).finally(() => requests.get(link) === request && requests.delete(link));
		request = { url: targetOf(link).href, done };
		requests.set(link, request);
	}
	return request.done;
}

/** @param {HTMLAnchorElement} link */
async function replaceLink(link) {
	const url = targetOf(link).href;
	const part = link.closest(PART);
	if (!part?.isConnected) return true;
	part.ariaBusy = "true";
	failed.delete(link);
	const answer = await fetchPage(url).catch((failure) => {
		failed.set(link, failure);
		setTimeout(observeLists, backoff(++failures));
	});
	const page = answer?.page;
	part.ariaBusy = null;
	if (!link.isConnected || targetOf(link).href !== url) return true; // the page shows another list now
	const list = /** @type {Element} */ (part.parentElement);
	const fresh = findCopy(list, page);
	if (!fresh) return false;
	failures = 0;
	const hadFocus = part.contains(document.activeElement);
	const parts = replaceElement(part, partsOf(fresh));
	for (const child of parts) {
		added.set(child, (added.get(part) ?? 0) + 1);
		pause(child, true); // until its position is known, so that pages that are restored above the window never subscribe
	}
	if (hadFocus) focusPart(/** @type {HTMLElement} */ (parts[0] ?? list));
	for (const child of parts) announce(child, "update", { target: "" });
	return true;
}

/** Returns the same list in another of its pages. @param {Element} list @param {Document} [page] */
function findCopy(list, page, among = lists) {
	// Another user can have signed in in another tab. A page that has only the list names no user.
	const isForUser = page && ["", userOf(document)].includes(userOf(page));
	return isForUser ? among(page)[among().indexOf(list)] : undefined;
}

/** Lets the keyboard and screen readers continue with the new rows. @param {HTMLElement} part */
function focusPart(part) {
	const first = /** @type {HTMLElement | null} */ (part.querySelector("a[href],:enabled:not([type=hidden])"));
	if (!first) {
		part.tabIndex = -1;
		part.toggleAttribute("data-ls-focus", true); // updates keep the tabindex
	}
	(first ?? part).focus({ preventScroll: true });
}

/** Handles a click, and reports whether the link leads to the next page of a list. @param {HTMLAnchorElement} link */
export function followNext(link) {
	if (!link.matches(NEXT)) return false;
	loadNext(link).then(async (ok) => {
		const failure = failed.get(link);
		if (ok || (failure && isUnanswered(failure) && (await isOutage(failure)))) return; // replaceLink tries again
		location.assign(targetOf(link).href); // the browser shows what is wrong
	});
	return true;
}

/** Returns for each list how many added pages it needs to reach the end of the window. */
export const countPages = () =>
	lists().map((list) =>
		Math.max(
			0,
			...partsOf(list).map((part) => (part.getBoundingClientRect().top < innerHeight && added.get(part)) || 0),
		),
	);

/** Adds pages until each list has as many as countPages returned, or has no more. @param {number[]} counts @param {AbortSignal} signal */
export async function restorePages(counts, signal) {
	for (const [i, list] of lists().entries()) {
		while (!signal.aborted && list.isConnected) {
			const link = /** @type {HTMLAnchorElement | null} */ (list.querySelector(NEXT));
			if (!link || (added.get(link.closest(PART) ?? link) ?? 0) >= (counts[i] ?? 0) || !(await loadNext(link))) break;
		}
	}
}

/** @typedef {{part: number, top: number}} Anchor the index of a part among those of all lists, and its position in the window */

/** @returns {Anchor | undefined} the part at the window's upper edge */
export function findAnchor() {
	const boxes = allParts().map((part) => part.getBoundingClientRect());
	const part = boxes.findIndex(({ top, bottom }) => top <= 0 && bottom > 0);
	return boxes[part] && { part, top: boxes[part].top };
}

/** Scrolls a part to where it was, whatever the heights of the parts above it are now. @param {Anchor} anchor @param {AbortSignal} signal */
export async function scrollToAnchor({ part, top }, signal) {
	const element = allParts()[part];
	for (let frame = 0; frame < SETTLE && element?.isConnected && !signal.aborted; frame++) {
		const box = element.getBoundingClientRect();
		scrollBy({ top: box.top - Math.max(top, 1 - box.height), behavior: "instant" });
		await new Promise(requestAnimationFrame);
	}
}

/** @param {Element} list */
const countAdded = (list) => partsOf(list).reduce((most, part) => Math.max(most, added.get(part) ?? 0), 0);

/** Returns the lists outside of dialogs that have added pages, each with its first page in a fetched copy of this page. @param {Document} page */
export const pairLongLists = (page) =>
	listsBehind().flatMap((list) => {
		const fetched = countAdded(list) && findCopy(list, page, listsBehind);
		return fetched ? { list, fetched } : [];
	});

/**
 * Gives the lists in a fetched copy of this page as many pages as they have here, so that a morph keeps the entries in all their rows. If a
 * request fails, the list ends with that link.
 * @param {Document} page
 * @param {URL} url of that page
 * @param {AbortSignal} signal
 * @returns {Promise<Element[]>} the lists of this page whose copies have got pages
 */
export async function fetchLongLists(page, url, signal) {
	const pairs = pairLongLists(page);
	for (const { list, fetched } of pairs) {
		for (let number = 1; number <= countAdded(list); number++) {
			const link = dom(fetched).querySelector(NEXT);
			const answer =
				link &&
				(await fetchPage(new URL(/** @type {string} */ (link.getAttribute("href")), url).href, signal).catch(() => {}));
			const next = findCopy(list, answer?.page, listsBehind);
			if (!next) break;
			const parts = partsOf(next);
			for (const part of parts) added.set(part, number);
			link?.closest(PART)?.replaceWith(...parts);
		}
	}
	return pairs.filter(({ fetched }) => countAdded(fetched)).map(({ list }) => list);
}

/** Remembers which parts fetchLongLists has added to a page. @param {Document} page @returns {() => void} call it when the page is shown */
export function carryPageNumbers(page) {
	const numbers = listsBehind(page).map((list) => partsOf(list).map((part) => added.get(part)));
	return () => {
		for (const [i, list] of listsBehind().entries()) {
			if (!numbers[i]?.some(Boolean)) continue;
			for (const [j, part] of partsOf(list).entries()) added.set(part, numbers[i][j] ?? 0);
		}
	};
}

/** Removes the pages that were added to the lists in an element. @param {Element} root @param {Element[]} kept lists */
export function removePages(root, kept) {
	for (const list of all(root, LIST).filter((list) => !kept.includes(list))) {
		const parts = partsOf(list).filter((part) => added.get(part));
		if (parts.length) removeChildren(list, parts);
	}
}

/** Follows the page's lists, including those that are inserted later. Called once. */
export function watchLists() {
	const matters = (/** @type {any} */ node) =>
		dom(node).matches?.([LIST, PART, LINK].join()) || dom(node).querySelector?.([LIST, LINK].join());
	const observer = new MutationObserver((records) => {
		const nodes = records.flatMap(({ addedNodes }) => [...addedNodes]);
		if (nodes.length >= MANY && !document.querySelector(LIST)) return;
		if (nodes.some(matters)) observeLists();
	});
	observer.observe(document, { childList: true, subtree: true });
	observeLists();
}
