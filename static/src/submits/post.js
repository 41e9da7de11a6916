// Sends one submit, and repeats the request with its key if that can help.

import { backoff } from "../connection/backoff.js";
import { encode, headersOf, randomPart } from "../forms/request.js";
import { nameTab } from "../page/flash_cookie.js";
import { readAnswer, redirected, unanswered } from "./answer.js";
import { isDownload, readFile } from "./download.js";
import { findSignIn, leavesOrigin, postByBrowser } from "./redirect.js";

/** The header that lets web.Handle run its function once for each act of the user. web/handle.go describes its values. */
export const TRY = "Lockstep-Try";

const RETRIES = 3;
const ASKS = 5; // further requests for the result of a stored submit
const PATIENCE = 30000; // ms for all requests of a submit, without its files
const DOWNLOADING = 600000; // ms for an answer that is a file
const SENDING = 10; // bytes in a ms at which files are sent at least
const COPYING = 5000; // the same for uploaded files, which the server copies within its store
const KEPT_ALIVE = 60000; // bytes of a body that browsers still send after the page is closed; their limit is 64 KiB

/** @typedef {import("./answer.js").Answer} Answer */

/**
 * @typedef {object} Post
 * @property {URL} url
 * @property {string} from the address of the page
 * @property {FormData} data with the key
 * @property {boolean} isAsked the user has asked for it since its last request
 * @property {boolean} isMultipart
 * @property {number} bytes of its files
 * @property {boolean} [outlastsPage] its first request goes on if the page is closed, unless it is too large for that
 */

/**
 * @param {Post} submit
 * @param {(type: "lost" | "stored", answer?: Answer) => void} notify is called if a request got no answer, or one whose
 *     result is yet to come
 * @returns {Promise<Answer>}
 */
export async function post({ url, from, data, isAsked, isMultipart, bytes, outlastsPage }, notify) {
	const limit = AbortSignal.timeout(PATIENCE + Math.ceil(bytes / (isMultipart ? SENDING : COPYING)));
	const request = new AbortController();
	const abort = () => request.abort();
	limit.addEventListener("abort", abort);
	const headers = { ...headersOf(data, from), "Lockstep-Tab": nameTab() };
	const options = { method: "POST", headers, body: isMultipart ? data : encode(data), signal: request.signal };
	const isKeptAlive = !!outlastsPage && String(encode(data)).length < KEPT_ALIVE;
	/** @type {Answer | undefined} the answer with status 202, which stands unless a result follows */
	let stored;
	/** @type {RequestRedirect} "manual" after a network error, which can have been a redirect to another origin */
	let redirect = "follow";
	let mayRun = isAsked;
	for (let tries = 0; ; tries++) {
		Object.assign(headers, { [TRY]: mayRun ? randomPart() : "repeat" });
		mayRun = false;
		try {
			let response = await fetch(url, { ...options, redirect, keepalive: isKeptAlive && !tries });
			if (response.type === "opaqueredirect") {
				if (await leavesOrigin(url, limit)) return stored ?? redirected(() => postByBrowser(url, data));
				redirect = "follow";
				response = await fetch(url, options);
			}
			if (isDownload(response)) {
				notify("stored");
				limit.removeEventListener("abort", abort);
				AbortSignal.timeout(DOWNLOADING).addEventListener("abort", abort);
				return await readFile(response).then((file) => ({ reply: "file", next: "", file }), unanswered);
			}
			mayRun = response.headers.get(TRY) === "unused";
			const answer = await answerOf(response);
			if (response.status === 202 && answer?.reply === "accepted") {
				stored ??= answer;
				notify("stored", answer);
			} else if (answer && (!stored || /^(accepted|rejected|wrong fields)$/.test(answer.reply))) {
				return stored ? { ...answer, isRepeat: stored.isRepeat } : answer;
			} else if (stored && answer?.leave) return stored;
		} catch {
			const leave = redirect === "follow" && !stored && (await findSignIn(url, limit).catch(() => {}));
			if (leave) return redirected(leave);
			redirect = "manual";
		}
		notify("lost");
		if (limit.aborted || tries >= (stored ? ASKS : RETRIES)) return stored ?? unanswered();
		await new Promise((resolve) => setTimeout(resolve, backoff(tries)));
	}
}

/** @param {Response} response @returns {Promise<Answer | undefined>} undefined if a gateway has not reached the server */
async function answerOf(response) {
	const { status, url, headers } = response;
	const type = headers.get("Content-Type") ?? "";
	// After 307 and 308 the browser has repeated the POST, and after other redirects it has got a page. fetch hides which.
	if (response.redirected && !headers.has("Lockstep-Answer")) {
		const text = await response.text();
		const isPage = status < 400 || status === 401 || (status < 500 && /html/.test(type));
		if (isPage) return { ...redirected(() => location.assign(url)), page: text };
		return { ...readAnswer(status, text, type), reply: "unclear" };
	}
	if (status < 502 || status > 504) return readAnswer(status, await response.text(), type);
}
