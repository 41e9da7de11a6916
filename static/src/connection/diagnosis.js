// Finds out why a request has failed, or a connection has ended before its first frame. Browsers do not report that.

const TIMEOUT = 5000; // ms
const BLOCKED = 2; // failures after which the transport is taken to be the reason

let failures = 0; // connections that ended before their first frame although the server could be reached
let refusal = 0; // the status of a poll that failed, until the server was told

/** Keeps the status of a failed poll for the server's log. @param {number} status */
export function noteRefusal(status) {
	refusal = status;
}

/** Forgets earlier failures, because a connection has got its first frame. */
export function forgetFailures() {
	failures = 0;
}

/**
 * Asks the server over HTTP, through the same middleware as the connection.
 * @param {URL} base where the server is mounted
 * @param {HeadersInit} [headers]
 * @returns {Promise<Response | undefined>} undefined if there is no answer
 */
export const probe = (base, headers) =>
	fetch(new URL("poll", base), {
		method: "HEAD",
		headers,
		cache: "no-store",
		redirect: "manual",
		signal: AbortSignal.timeout(TIMEOUT),
	}).catch(() => undefined);

/** Reports whether an answer refuses the visitor or leads elsewhere. @param {Response} [response] */
export const asksToSignIn = (response) =>
	response?.type === "opaqueredirect" || response?.status === 401 || response?.status === 403;

/**
 * Returns why a connection has ended before its first frame.
 * @param {URL} base where the server is mounted
 * @returns {Promise<"denied" | "blocked" | "unknown">} "denied" if the viewer must sign in, and "blocked" if the
 * transport does not get through
 */
export async function diagnose(base) {
	const headers = refusal ? { "Lockstep-Refused": String(refusal) } : undefined;
	refusal = 0;
	const response = await probe(base, headers);
	if (!response) return "unknown";
	if (asksToSignIn(response)) return "denied";
	if (!response.ok || ++failures < BLOCKED) return "unknown";
	failures = 0;
	return "blocked";
}
