// Parses HTML without running or loading anything in it.

import { dom } from "./dom.js";
import { copyAttribute, trusted } from "./trusted.js";

/** Selects the elements that show one actor. */
export const SCOPE = "[data-ls-scope]";

/** A document in which nothing runs, loads or is upgraded. */
export const inert = document.implementation.createHTMLDocument("");

/**
 * Turns the content of each noscript into text, as it is in a page that runs scripts. Inert documents run none, so it is parsed there.
 * @template {ParentNode} T
 * @param {T} root
 */
function disarm(root) {
	for (const element of /** @type {NodeListOf<any>} */ (root.querySelectorAll("noscript,template"))) {
		if (element.content) disarm(element.content);
		else if (element instanceof HTMLElement && element.firstElementChild) element.textContent = element.innerHTML;
	}
	return root;
}

/**
 * Parses a fragment, whose root can be any element, including table rows and parts of an SVG.
 * @param {string} html
 * @param {Element | null} [parent] the element that will contain the fragment
 * @returns {DocumentFragment | Element} a container of the fragment
 */
export function parse(html, parent) {
	const isHTML = !parent || parent instanceof HTMLElement;
	const context = /** @type {any} */ (isHTML ? document.createElement("template") : inert.importNode(parent));
	context.innerHTML = trusted("TrustedHTML", html);
	return disarm(context.content ?? context);
}

/** @param {string} html a whole page */
export const parsePage = (html) =>
	withInertData(disarm(new DOMParser().parseFromString(trusted("TrustedHTML", html), "text/html")));

/** Selects the scripts that a browser does not run when it parses a page, such as JSON-LD. */
const NOT_RUN = 'script[type]:not([type=""],[type=module i],[type*=javascript i])';

/**
 * Replaces the scripts with data in a tree that is not shown. A browser examines such a script at each insertion, and
 * reports a violation of Trusted Types. It skips the scripts of a parsed fragment and their copies, so those take their place.
 * @template {Node} T
 * @param {T} root
 * @returns {T} the root, or what replaces it
 */
export function withInertData(root) {
	if (dom(root).matches?.(NOT_RUN)) return inertCopyOf(/** @type {T & Element} */ (dom(root)));
	for (const script of dom(root).querySelectorAll?.(NOT_RUN) ?? []) script.replaceWith(inertCopyOf(script));
	return root;
}

/** @param {Element} script loses its content @returns {any} */
function inertCopyOf(script) {
	const html = script instanceof HTMLElement ? "<script></script>" : "<svg><script></script></svg>";
	const copy = script.ownerDocument.importNode(/** @type {Element} */ (parse(html).querySelector("script")));
	for (const attribute of script.attributes) copyAttribute(copy, attribute);
	while (script.firstChild) copy.appendChild(script.firstChild);
	return copy;
}

/** @param {Element} element @param {string} name @returns {string} the attribute's value, or "" */
export const attribute = (element, name) => dom(element).getAttribute(name) ?? "";
