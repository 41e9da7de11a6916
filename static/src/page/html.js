// Parses HTML without running or loading anything in it.

import { dom } from "./dom.js";

/** Selects the elements that show one actor. */
export const SCOPE = "[data-ls-scope]";

/** @type {{createHTML(s: string): string} | null | undefined} created on first use, so that a second copy of the client creates none */
let policy;

/** @param {string} html */
function trusted(html) {
	if (policy === undefined) {
		policy = null;
		try {
			policy = /** @type {any} */ (window).trustedTypes.createPolicy("lockstep", { createHTML: (/** @type {string} */ s) => s });
		} catch {} // not supported, or not allowed by the page's policy: if the page requires it, parsing fails with a clear error
	}
	return policy ? policy.createHTML(html) : html;
}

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
	context.innerHTML = trusted(html);
	return disarm(context.content ?? context);
}

/** @param {string} html a whole page */
export const parsePage = (html) => disarm(new DOMParser().parseFromString(trusted(html), "text/html"));

/** @param {Element} element @param {string} name @returns {string} the attribute's value, or "" */
export const attribute = (element, name) => dom(element).getAttribute(name) ?? "";
