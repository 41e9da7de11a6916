// What all POSTs of a form have in common: the address, the key, the headers and the encoding.

import { addressNow, resolve } from "../page/address.js";
import { dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { isCSRFName } from "../page/middleware.js";
import { signedLanguage } from "../page/translate.js";
import { userOf as userOfPage } from "../page/user.js";

/** @type {Map<string, string>} by form id: the user for whom the server accepts the form, after it has named another one than the page */
export const users = new Map();

/** @type {Map<string, string>} by form id: the key of a submit that was sent before the user signed in, for the form's next one */
export const keptKeys = new Map();

/** Returns the first part of a new key. `crypto.randomUUID` is missing on plain HTTP. */
export const randomPart = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Returns a random key, with the visitor and the user for whom the form was rendered. @param {Element} form */
export function keyFor(form) {
	const own = dom(form).querySelector("input[name=_ls_key]");
	const ofPage = userOfPage(document);
	const rendered = own?.value.split(".")[1];
	const named = users.get(attribute(form, "data-ls-form"));
	// The entries of a page that has a user never pass to another one.
	const user = ofPage ? (named === ofPage ? named : rendered) || ofPage : (named ?? rendered);
	const visitor = own
		? own.value.split(".")[0].split("~")[1]
		: document.querySelector("meta[name=lockstep-visitor]")?.getAttribute("content");
	return randomPart() + (visitor ? `~${visitor}` : "") + (user == null ? "" : `.${user}`);
}

/** Returns the tag of the user for whom a form or the page was rendered, or "". @param {Element} root */
export const userOf = (root) => keyFor(root).split(".")[1] ?? "";

/** @param {Element} form @param {Element | null} [submitter] */
export function addressOf(form, submitter) {
	return resolve(submitter?.getAttribute("formaction") ?? attribute(form, "action"));
}

/** Returns the headers of every POST of a form. @param {FormData} data @returns {Record<string, string>} */
export function headersOf(data, page = addressNow()) {
	const token = [...data].find(([name, value]) => isCSRFName(name) && /^[!-~]+$/.test(String(value)));
	return {
		Accept: "application/json, text/html",
		"Lockstep-Action": "1",
		"Lockstep-Page": page,
		"Lockstep-Language": signedLanguage(),
		...(token && { "X-CSRF-Token": String(token[1]) }),
	};
}

/** Returns the fields of a form with the names of files in place of their contents. @param {FormData} data */
export const encode = (data) =>
	new URLSearchParams([...data].map(([name, value]) => [name, value instanceof File ? value.name : value]));

/**
 * Sends a POST that stores nothing. It follows a redirect within the site, because the form's handler can be behind it.
 * @param {URL | string} url
 * @param {RequestInit} options
 * @returns {Promise<Response>} with status 0 if a redirect leads to another origin
 */
export async function ask(url, options) {
	const response = await fetch(url, { ...options, method: "POST", redirect: "manual" });
	if (response.type !== "opaqueredirect") return response;
	return fetch(url, { ...options, method: "POST", mode: "same-origin" }).catch(() => response);
}
