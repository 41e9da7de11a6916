// Replaces the page with the page of another path, as a load would: no element stays, so nothing that the user has
// typed, opened or toggled appears on the other page.

import { prepareDrafts } from "../forms/draft_rules.js";
import { all, dom } from "../page/dom.js";
import { inert } from "../page/html.js";
import { morph } from "../updates/morph.js";
import { childrenOf, removeNode } from "../updates/nodes.js";
import { rememberContent } from "../updates/refresh.js";
import { treeOfChildren } from "../updates/tree.js";
import { noteAdded } from "../updates/widgets.js";
import { describe, STYLES, takeFrame } from "./served.js";

const ANNOUNCE = 100; // ms; screen readers announce what changes in a region that they already know

/** @type {HTMLElement | undefined} */
let announcer;

/**
 * Replaces what is in the root, and takes the frame of its page. The browser already has the address of the other page.
 * @param {Element} root stays if possible, because scripts listen to the body
 * @param {Element} fresh
 * @returns {Element} the root that the page has now
 */
export function swap(root, fresh) {
	const styles = new Map(all(root, STYLES).map((style) => [describe(style, location.href), style]));
	empty(root);
	takeFrame(fresh.ownerDocument); // the widgets have ended, and have undone what they did to the html and body elements
	const now = morph(root, dom(fresh).cloneNode());
	const copy = inert.importNode(fresh, true); // its custom elements start only when it has a base
	// The styles of this document have its nonce.
	for (const style of all(copy, STYLES)) style.replaceWith(styles.get(describe(style, location.href)) ?? style);
	rememberContent(now, copy);
	prepareDrafts(copy);
	// The browser would focus one of these later, and scroll away from a restored position.
	const autofocused = all(copy, "[autofocus]");
	for (const element of autofocused) dom(element).removeAttribute("autofocus");
	for (const child of dom(copy).children) noteAdded(child);
	dom(now).replaceChildren(...dom(copy).childNodes);
	dom(now).scrollTo({ top: 0, left: 0, behavior: "instant" });
	for (const element of autofocused) dom(element).setAttribute("autofocus", "");
	return now;
}

/** Removes what the server and scripts have put into an element, and its parts in portals. @param {Element} root */
function empty(root) {
	const tree = treeOfChildren(root);
	for (const child of childrenOf(tree.root)) tree.remove(child);
	tree.finish();
	for (const child of childrenOf(root)) removeNode(child);
}

/**
 * Gives the focus to the first autofocus element that accepts it, or lets Tab start at the root.
 * @param {Element} root
 * @param {{autofocus: boolean, preventScroll: boolean}} options
 */
export function resetFocus(root, { autofocus, preventScroll }) {
	for (const element of autofocus ? all(root, "[autofocus]") : []) {
		dom(element).focus({ preventScroll });
		if (document.activeElement === element) return;
	}
	const start = dom(root);
	const isFocusable = start.hasAttribute("tabindex");
	if (!isFocusable) start.setAttribute("tabindex", "-1");
	start.focus({ preventScroll: true });
	if (!isFocusable) start.removeAttribute("tabindex");
}

/** Makes screen readers read the title, as they do after a load. */
export function announceTitle() {
	if (!announcer) {
		announcer = document.createElement("lockstep-title");
		announcer.setAttribute("aria-live", "polite");
		announcer.style.cssText =
			"position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap";
		document.documentElement.append(announcer); // visits change the body
	}
	const region = announcer;
	region.textContent = "";
	setTimeout(() => (region.textContent = document.title || location.pathname), ANNOUNCE);
}
