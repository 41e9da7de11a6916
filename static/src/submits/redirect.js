// Redirects to another origin, which fetch reports as it reports a lost network.

import { urlNow } from "../page/address.js";

const REPORTED = 100; // ms within which a browser reports why it has blocked a request

/**
 * Finds out whether a POST has failed because it was redirected to another origin. Middleware that redirects the POST
 * usually does the same with a GET of the page or of the form's address.
 * @param {URL} url of the form
 * @param {AbortSignal} signal
 * @returns {Promise<(() => void) | undefined>} what follows the redirect
 */
export async function findSignIn(url, signal) {
	for (const address of [urlNow().href, url]) {
		const get = (/** @type {RequestRedirect} */ redirect) =>
			fetch(address, { redirect, signal, cache: "no-store", headers: { "Lockstep-Background": "1" } });
		if ((await get("manual")).status) continue;
		const isFollowed = await get("follow").catch(() => signal.aborted);
		if (!isFollowed) return () => (address === location.href ? location.reload() : location.assign(address));
	}
}

/**
 * Reports whether the redirect of a POST leads to another origin. It asks with an empty request, which no form accepts.
 * @param {URL} url of the form
 * @param {AbortSignal} signal
 */
export async function leavesOrigin(url, signal) {
	let isForbidden = false; // the page's Content-Security-Policy allows no request to that origin
	const onViolation = (/** @type {SecurityPolicyViolationEvent} */ event) => {
		isForbidden ||= event.effectiveDirective === "connect-src" && event.disposition === "enforce";
	};
	addEventListener("securitypolicyviolation", onViolation);
	const response = await fetch(url, { method: "POST", body: "", mode: "no-cors", signal }).catch(() => {});
	if (!response) await new Promise((resolve) => setTimeout(resolve, REPORTED));
	removeEventListener("securitypolicyviolation", onViolation);
	return response?.type === "opaque" || isForbidden;
}

/**
 * Lets the browser send a submit and show the answer. It is the last way to follow a redirect of the POST alone.
 * @param {URL} url
 * @param {FormData} data with the key
 */
export function postByBrowser(url, data) {
	const form = Object.assign(document.createElement("form"), { method: "post", action: url.href, hidden: true });
	for (const [name, entry] of data) {
		const value = entry instanceof File ? entry.name : entry;
		const input = Object.assign(document.createElement("input"), { type: "hidden", name, value });
		Node.prototype.appendChild.call(form, input);
	}
	HTMLFormElement.prototype.submit.call(document.body.appendChild(form)); // a control can hide form.submit
}
