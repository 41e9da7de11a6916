// Changes the document into a fetched page, and resets what a load would reset.

import { all, dom } from "../page/dom.js";
import { DATA } from "../page/scripts.js";
import { focusNear } from "../updates/focus.js";
import { morph } from "../updates/morph.js";
import { subscribeAgain } from "../updates/scope.js";
import { findRoot } from "./covered_paths.js";
import { carryPageNumbers, observeLists, removePages } from "./paging.js";
import { takeFrame } from "./served.js";
import { swap } from "./swap.js";

const METADATA = `meta[name],meta[property],link:is([rel~=icon],[rel~=canonical],[rel~=alternate]),${DATA}`;

/**
 * Shows the head, the frame and the root of a page. The browser already has its address.
 * @param {Element} root
 * @param {import("./served.js").Fetched} fetched its page is consumed
 * @returns {Element} the root that the document has afterwards
 */
export function showPage(root, { page, change, keptLists }) {
	const fresh = /** @type {Element} */ (findRoot(page));
	showTitle(page);
	showMetadata(page);
	if (change === "morph") takeFrame(page);
	const notice = dom(root).querySelector(".ls-notice");
	notice?.remove();
	removePages(root, keptLists); // pairing thousands of rows would take long
	const numberParts = carryPageNumbers(page);
	const now = change === "swap" ? swap(root, fresh) : morph(root, fresh);
	numberParts();
	if (notice) document.body.append(notice);
	// The fetched HTML may lack updates.
	for (const scope of all(now, "[data-ls-scope]")) subscribeAgain(scope);
	observeLists();
	return now;
}

/** Takes the title of a page, with its attributes, because a title can be a scope. @param {Document} page */
function showTitle(page) {
	const [title, fresh] = [document, page].map(({ head }) => head.querySelector("title"));
	if (title) morph(title, fresh ?? page.createElement("title")).removeAttribute("data-ls-status");
	else if (fresh) document.head.append(document.importNode(fresh, true));
}

/** Replaces the metadata in the head. @param {Document} page */
function showMetadata(page) {
	const missing = new Map(all(page.head, METADATA).map((element) => [element.outerHTML, element]));
	for (const element of all(document.head, METADATA)) if (!missing.delete(element.outerHTML)) element.remove();
	for (const element of missing.values()) document.head.append(document.importNode(element, true));
}

/**
 * Closes the dialogs and popovers that would cover the next page. Outside of the root, that is only what the user could
 * not leave open while using the page.
 * @param {Element} root
 */
export function closeOverlays(root) {
	for (const dialog of all(document.documentElement, "dialog[open]")) {
		const wasOpenedLater = dom(root).contains(dialog) && dialog.matches("[data-ls-toggled=false]");
		if (wasOpenedLater || dialog.matches(":modal")) dialog.close();
	}
	// Older browsers ignore what is inside :is.
	for (const popover of all(document.documentElement, "[popover]:is(:popover-open)")) {
		if (dom(root).contains(popover) || dom(popover).popover !== "manual") dom(popover).togglePopover(false);
	}
}

/**
 * Scrolls the boxes that a morph has kept to their start.
 * @param {Element} root
 */
export function rewindBoxes(root) {
	const boxes = all(root, ":not(html,input,textarea,select,[data-ls-keep],[data-ls-keep] *)").map(dom);
	for (const box of boxes) {
		const isScrolled = box.scrollTop || box.scrollLeft;
		if (isScrolled && box !== document.scrollingElement) box.scrollTo({ top: 0, left: 0, behavior: "instant" });
	}
}

/**
 * Scrolls to the start of the root if an element begins above the window. The body starts where a loaded page does.
 * @param {Element} root
 * @param {Element | null} element
 */
export function revealStart(root, element) {
	if (root === document.body && element === root) scrollTo({ top: 0, left: 0, behavior: "instant" });
	else if (element && dom(element).getBoundingClientRect().top < 0) dom(root).scrollIntoView({ behavior: "instant" });
}

/** Moves a focus that the window has left to the nearest element around it that begins in the window, so that Tab goes on there. */
export function revealFocus() {
	const active = document.activeElement;
	let element = active;
	const isSeen = (/** @type {Element} */ one) => dom(one).getClientRects().length && beginsInWindow(one); // a scope has no box
	while (element && element !== document.body && !isSeen(element)) element = dom(element).parentElement;
	if (element !== active) focusNear(element);
}

/** @param {Element | null} element */
export function beginsInWindow(element) {
	const top = dom(element)?.getBoundingClientRect().top;
	return top !== undefined && top > -1 && top < innerHeight;
}
