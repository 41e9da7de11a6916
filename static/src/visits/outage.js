// Tells an outage from the failure of one page. During an outage, the browser would replace the application with an error page, so
// the client waits. The failure of one page can last, so the browser must show it.

import { backoff } from "../connection/backoff.js";
import { isConnected, probeServer } from "../connection/socket.js";

const LONGEST = 4; // the try after which the pauses stop growing, at 8 s, because the user is waiting

/** The failure of a request for a page. It has no status if there was no answer. @typedef {Error & {status?: number}} Failure */

/** Reports whether there was no answer, or only that of a proxy that has none. @param {{status?: number}} [answer] */
export const isUnanswered = ({ status } = {}) => status === undefined || (status >= 502 && status <= 504);

/** Reports whether the server as a whole cannot be reached. @param {Failure} failure */
export async function isOutage(failure) {
	if (failure.status && isConnected()) return false; // the network works, so the connection is not a dead one
	return isUnanswered(await probeServer());
}

/**
 * Waits before the next try. The pause ends early if the network or the connection returns.
 * @param {number} tries so far
 * @returns {Promise<void>}
 */
export function untilNextTry(tries) {
	const listeners = new AbortController();
	const options = { signal: listeners.signal };
	return new Promise((resolve) => {
		const end = () => {
			listeners.abort();
			resolve();
		};
		setTimeout(end, backoff(Math.min(tries, LONGEST)));
		addEventListener("online", end, options);
		addEventListener("lockstep:status", () => isConnected() && end(), options);
	});
}
