// Reads the answer to a submit: of Lockstep, of an application's own handler or of a proxy.
// docs/internals/protocol.md lists the answers.

import { excerptOf } from "../page/excerpt.js";
import { translate } from "../page/translate.js";

/**
 * @typedef {object} Answer
 * @property {import("./machine.js").Reply} reply
 * @property {boolean} [isRepeat] the server had stored the submit before this request
 * @property {string} [next] the address that follows an accepted submit
 * @property {string} [flash]
 * @property {Record<string, string>} [tokens] of an edit: one for each value that it has changed
 * @property {File} [file] that the user has asked for
 * @property {string} [code] why it was not accepted
 * @property {string} [message] the same for the user
 * @property {{field: string, code: string, message: string, base?: string}[]} [fields] the wrong fields
 * @property {string} [user] who is signed in, if the form was rendered for another one
 * @property {string} [page] HTML with the refused form, an error page, or the page to which a redirect leads
 * @property {() => void} [leave] follows a redirect
 */

/** @returns {Answer} */
export const unanswered = () => ({
	reply: "none",
	message: translate("The server could not be reached, so this may not have been saved."),
});

/** @returns {Answer} */
export const unclear = () => ({
	reply: "unclear",
	message: translate("The answer was not understood. Please check whether your entries arrived."),
});

/** @param {() => void} leave @returns {Answer} */
export const redirected = (leave) => ({
	reply: "redirect",
	code: "redirect",
	message: translate("Please sign in again."),
	leave,
});

/** Returns the JSON of an answer, if it has the shape of the protocol. @param {string} text */
function parseAnswer(text) {
	try {
		const json = JSON.parse(text);
		const hasNext = typeof json.next === "string" && new URL(json.next, location.href); // throws if it is invalid
		if (hasNext || json.error?.code || json.error?.message) return json;
	} catch {}
}

/**
 * @param {number} status
 * @param {string} text
 * @param {string | null} [type] of the content
 * @returns {Answer}
 */
export function readAnswer(status, text, type) {
	const { next, flash, bases, repeated, error, user, page, unchecked } = parseAnswer(text) ?? {};
	if (status < 300) {
		if (typeof next === "string") return { reply: "accepted", next, flash, tokens: bases, isRepeat: repeated === true };
		return unclear();
	}
	const isHTML = /html/.test(type ?? ""); // forms/refusal.js finds the reason in it
	const reason = String(error?.message ?? (isHTML ? "" : excerptOf(text.trim()))).trim();
	const message = reason || `${translate("The server did not accept this.")} (${status})`;
	const refusal = { code: error?.code, message, fields: error?.fields, user, page: isHTML ? text : page };
	if ((status === 422 && user == null && !unchecked) || error?.code === "failed") {
		// The handler finds the conflict of an edit, so no earlier request with this key was stored.
		const isByCheck = error?.fields?.[0] && !error.fields.some((/** @type {any} */ field) => field.base);
		return { ...refusal, reply: isByCheck ? "wrong fields" : "rejected" };
	}
	// Other refusals, such as that of a rate limiter or of another user, do not show whether an earlier request was stored.
	return { ...refusal, reply: status < 500 && error?.code !== "not_known" ? "declined" : "unclear" };
}
