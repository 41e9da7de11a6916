// Passes what the server has rendered through the Trusted Types policy "lockstep". Browsers guard the parser, the text of
// scripts, and attributes such as srcdoc, onclick and the src of an embed.

import { dom } from "./dom.js";

/** @typedef {"TrustedHTML" | "TrustedScript" | "TrustedScriptURL"} Type */

const { trustedTypes } = /** @type {any} */ (window);

/** @type {any} created on first use, so that a second copy of the client creates none */
let policy;

/**
 * Returns a text in the form that the browser accepts.
 * @param {Type} type
 * @param {string} text comes from the server's HTML, or was in the page already
 * @returns {any}
 */
export function trusted(type, text) {
	if (policy === undefined) {
		policy = null;
		const pass = (/** @type {string} */ text) => text;
		try {
			policy = trustedTypes.createPolicy("lockstep", { createHTML: pass, createScript: pass, createScriptURL: pass });
		} catch {} // not supported, or not allowed by the page's policy: if the page requires it, parsing fails with a clear error
	}
	return policy ? policy[type.replace("Trusted", "create")](text) : text;
}

/**
 * Returns the type that an attribute needs, if any.
 * @param {Element} element
 * @param {string} name
 * @param {string | null} [namespace] of the attribute
 * @returns {Type | undefined}
 */
const typeFor = (element, name, namespace) =>
	trustedTypes?.getAttributeType?.(dom(element).localName, name, dom(element).namespaceURI, namespace ?? "");

/** Sets an attribute to a value that it has had before. @param {Element} element @param {string} name @param {string} value */
export function restoreAttribute(element, name, value) {
	const type = typeFor(element, name);
	dom(element).setAttribute(name, type ? trusted(type, value) : value);
}

/**
 * Gives an element the attribute of a rendering.
 * @param {Element} element
 * @param {Attr} attribute
 * @param {string} [value] in place of the attribute's own
 */
export function copyAttribute(element, attribute, value = attribute.value) {
	const { name, localName, namespaceURI } = attribute;
	const type = typeFor(element, localName, namespaceURI);
	if (type) return void dom(element).setAttributeNS(namespaceURI, name, trusted(type, value));
	// The parser accepts names that setAttribute refuses, such as @click.
	const copy = dom(element).ownerDocument.importNode(attribute);
	copy.value = value;
	dom(element).setAttributeNode(copy);
}
