// Sends one message, repeats it with its key if that can help, and reads the answer. docs/internals/protocol.md lists the answers.

import { nameTab } from "../page/flash.js";
import { encode, headersOf, users } from "../forms/request.js";
import { postByBrowser } from "./redirect.js";
import { translate } from "../page/translate.js";
import { backoff } from "../connection/backoff.js";

const RETRIES = 3;
const ASKS = 5; // further requests for the result of a stored message
const PATIENCE = 30000; // ms for all requests of a message, without its files
const SENDING = 10; // bytes in a ms at which files are sent at least
const COPYING = 5000; // the same for uploaded files, which the server copies within its store
const MAX_TEXT = 500; // characters of an answer that are shown in a form

/** @typedef {import("./submit.js").Message} Message */
/**
 * @typedef {object} Directions what the page does after an outcome
 * @property {string} [page] HTML with the refused form, an error page, or the page to which a redirect leads
 * @property {string} [flash]
 * @property {() => unknown} [leave] follows a redirect
 */
/** @typedef {import("./submit.js").Outcome & Directions} Answer */

/** @returns {Answer & {message: string}} */
export const unanswered = () => ({ status: "unknown", message: translate("The server could not be reached, so this may not have been saved.") });

/** @param {boolean | undefined} mayBeStored @param {() => unknown} leave @param {string} [page] @returns {Answer} */
const redirected = (mayBeStored, leave, page) => ({ status: mayBeStored ? "unknown" : "refused", code: "redirect", message: translate("Please sign in again."), leave, page });

/**
 * @param {Message} message
 * @param {(isKnown: true) => void} onStored is called if the server has stored the message before it has a result
 * @returns {Promise<Answer>}
 */
export async function post(message, onStored) {
	const { url, data } = message;
	const signal = AbortSignal.timeout(PATIENCE + message.bytes / (message.isMultipart ? SENDING : COPYING));
	data.set("_ls_key", message.key);
	const headers = { ...headersOf(data, message.from), "Lockstep-Tab": nameTab() };
	const request = { method: "POST", headers, body: message.isMultipart ? data : encode(data), signal };
	/** @type {RequestRedirect} */
	let redirect = "follow";
	/** @type {Answer | undefined} the answer with status 202, which stands unless a result follows */
	let stored;
	for (let tries = 0; ; tries++) {
		try {
			const response = await fetch(url, { ...request, redirect });
			const { status } = response;
			if (response.redirected || !status) {
				if (stored) return stored;
				if (status) return redirected(message.mayBeStored, () => location.assign(response.url), await response.text());
				return redirected(message.mayBeStored, () => postByBrowser(message));
			}
			if (status < 502 || status > 504) {
				const answer = read(message, status, await response.text(), response.headers.get("Content-Type"));
				if (status === 202 && answer.status === "accepted") {
					stored = answer;
					message.isStored = true;
					onStored(true);
				} else if (!stored || answer.status !== "unknown") return answer;
			}
		} catch {
			const leave = redirect === "follow" && !stored && (await findSignIn(url, signal).catch(() => {}));
			if (leave) return redirected(message.mayBeStored, leave);
			redirect = "manual";
		}
		message.mayBeStored = true;
		if (signal.aborted || tries >= (stored ? ASKS : RETRIES)) return stored ?? unanswered();
		await new Promise((resolve) => setTimeout(resolve, backoff(tries)));
	}
}

/**
 * Finds out whether a POST has failed because it was redirected to another origin, which fetch reports as it reports a lost network.
 * Middleware that redirects the POST usually does the same with a GET of the page or of the form's address.
 * @param {URL} url of the form
 * @param {AbortSignal} signal
 * @returns {Promise<(() => void) | undefined>} what follows the redirect
 */
async function findSignIn(url, signal) {
	for (const address of [location.href, url]) {
		const get = (/** @type {RequestRedirect} */ redirect) => fetch(address, { redirect, signal, cache: "no-store", headers: { "Lockstep-Background": "1" } });
		if (!(await get("manual")).status && (await get("follow").then(() => false, () => !signal.aborted))) {
			return () => (address === url ? location.assign(url) : location.reload());
		}
	}
}

/**
 * Reads an answer of this release, of an earlier one, of an application's own handler or of a proxy.
 * @param {Message} message
 * @param {number} status
 * @param {string} text
 * @param {string | null} [type] of the content
 * @returns {Answer}
 */
export function read(message, status, text, type) {
	let json;
	try {
		const parsed = JSON.parse(text);
		json = new URL(parsed.next, location.href) && parsed; // an invalid address is not understood
	} catch {}
	const { next, flash, error, user, page, unchecked } = json ?? {};
	if (status < 300) {
		if (typeof next === "string") return { status: "accepted", next, flash };
		return { status: "unknown", message: translate("The answer was not understood. Please check whether your entries arrived.") };
	}
	const isHTML = /html/.test(type ?? ""); // feedback.js finds the reason in it
	const reason = String(error?.message ?? (isHTML ? "" : text)).trim().slice(0, MAX_TEXT) || `${translate("The server did not accept this.")} (${status})`;
	if (user != null) users.set(message.id, user);
	// Other refusals, such as that of a rate limiter or of another user, do not show whether an earlier request was stored.
	message.mayBeStored ||= error?.code === "not_known";
	const isDefinite = (status === 422 && user == null && !unchecked) || error?.code === "failed" || (status < 500 && !message.mayBeStored);
	message.mayBeStored ||= !isDefinite;
	return { status: isDefinite ? "refused" : "unknown", code: error?.code, message: reason, fields: error?.fields, page: isHTML ? text : page };
}
