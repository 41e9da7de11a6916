// Replaces the page with the page of another path, as a load would: no element stays, so nothing that the user has typed, opened or
// toggled appears on the other page. visit.js imports this module.

import { all, dom } from "../page/dom.js";
import { fetchPage } from "./paging.js";
import { morph } from "../updates/morph.js";

const DATA = "script[type*=json i]"; // never runs
const STYLES = "style,link[rel~=stylesheet i]";
const ASSETS = `script:not(${DATA}),${STYLES},base,meta[http-equiv]`; // what takes effect only in a load, or cannot be undone
const METADATA = `meta[name],meta[property],link:is([rel~=icon],[rel~=canonical],[rel~=alternate]),${DATA}`;
const ANNOUNCE = 100; // ms; screen readers announce what changes in a region that they already know

/** Returns for whom a page was rendered: the user and the language. @param {Document} page */
function readerOf(page) {
	const { lang, dir } = page.documentElement;
	return JSON.stringify([page.querySelector("script[data-ls-user]")?.getAttribute("data-ls-user") ?? "", lang, dir]);
}

const loadedFrom = location.href;
const reader = readerOf(document);
/** @type {string | undefined} the assets that the server sent with this document, once they are known */
let served;
/** @type {HTMLElement | undefined} */
let announcer;

/** Reports whether a page is for the user and in the language of this document. @param {Document} page */
export const hasSameReader = (page) => readerOf(page) === reader;

/** Returns a text that is equal for equal assets. @param {Element} asset @param {string} url of its page */
function describe(asset, url) {
	const attributes = [...asset.attributes].filter(({ name }) => name !== "nonce");
	return JSON.stringify([attributes.map(({ name, value }) => [name, /^(src|href)$/.test(name) ? new URL(value, url).href : value]).sort(), asset.textContent]);
}

/** @param {Document} page @param {string} url */
const assetsOf = (page, url) => [...new Set([...page.querySelectorAll(ASSETS)].map((asset) => describe(asset, url)))];

/**
 * Reports whether a page has the scripts and style sheets with which this document was loaded. Scripts and browser extensions add
 * their own, so if the document has more than the page, a copy of the document shows which ones came from the server.
 * @param {Document} page
 * @param {string} url
 * @param {AbortSignal} signal
 */
export async function hasSameAssets(page, url, signal) {
	const wanted = assetsOf(page, url);
	if (served === undefined) {
		const present = assetsOf(document, loadedFrom);
		if (!wanted.every((asset) => present.includes(asset))) return false;
		if (present.length > wanted.length) {
			const copy = await fetchPage(loadedFrom, signal).catch(() => {});
			if (!copy?.page || String(assetsOf(copy.page, loadedFrom)) !== String(wanted)) return false;
		}
		served = String(wanted);
	}
	return served === String(wanted);
}

/**
 * Replaces what is in the root, and the metadata in the head. The browser already has the address of the other page.
 * @param {Element} root stays if possible, because scripts listen to the body
 * @param {Element} fresh
 * @returns {Element} the root that the page has now
 */
export function swap(root, fresh) {
	for (const dialog of all(document.documentElement, "dialog[open]")) if (dialog.matches(":modal")) dialog.close();
	replaceMetadata(dom(fresh).ownerDocument.head);
	const copy = document.importNode(fresh, true);
	const styles = new Map(all(root, STYLES).map((style) => [describe(style, location.href), style]));
	for (const style of all(copy, STYLES)) style.replaceWith(styles.get(describe(style, location.href)) ?? style); // it has this document's nonce
	const autofocused = all(copy, "[autofocus]"); // the browser would focus one later, and scroll away from a restored position
	for (const element of autofocused) dom(element).removeAttribute("autofocus");
	dom(root).replaceChildren();
	const now = morph(root, dom(fresh).cloneNode());
	dom(now).replaceChildren(...dom(copy).childNodes);
	dom(now).scrollTo({ top: 0, left: 0, behavior: "instant" });
	for (const element of autofocused) dom(element).setAttribute("autofocus", "");
	return now;
}

/** @param {HTMLHeadElement} head of the other page */
function replaceMetadata(head) {
	const missing = new Map(all(head, METADATA).map((element) => [element.outerHTML, element]));
	for (const element of all(document.head, METADATA)) if (!missing.delete(element.outerHTML)) element.remove();
	for (const element of missing.values()) document.head.append(document.importNode(element, true));
}

/** Gives the focus to the first autofocus element that accepts it, or lets Tab start at the root. @param {Element} root @param {boolean} autofocus */
export function resetFocus(root, autofocus) {
	for (const element of autofocus ? all(root, "[autofocus]") : []) {
		dom(element).focus();
		if (document.activeElement === element) return;
	}
	const start = dom(root);
	const isFocusable = start.hasAttribute("tabindex");
	if (!isFocusable) start.setAttribute("tabindex", -1);
	start.focus({ preventScroll: true });
	if (!isFocusable) start.removeAttribute("tabindex");
}

/** Makes screen readers read the title, as they do after a load. */
export function announceTitle() {
	if (!announcer) {
		announcer = document.createElement("lockstep-title");
		announcer.setAttribute("aria-live", "polite");
		announcer.style.cssText = "position:fixed;top:0;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap";
		document.documentElement.append(announcer); // visits change the body
	}
	const region = announcer;
	region.textContent = "";
	setTimeout(() => (region.textContent = document.title || location.pathname), ANNOUNCE);
}
