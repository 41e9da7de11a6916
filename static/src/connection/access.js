// Finds out whether the visitor may still see the page, and hides it if not. A page is hidden only after its own address was
// asked: a failure proves nothing, and neither does a connection that has other middleware than the page.

import { urlNow } from "../page/address.js";
import { parsePage } from "../page/html.js";
import { reloadSoon } from "./deploy.js";
import { asksToSignIn } from "./diagnosis.js";
import { showEnd } from "./notice.js";
import { finish, probeServer, wasTurnedAway } from "./socket.js";

let isWithdrawn = false;
let isChecking = false;

/** @param {Document} page @returns {string} the tag of the user for whom it was rendered, or "" */
export const userOf = (page) => page.querySelector("script[data-ls-user]")?.getAttribute("data-ls-user") ?? "";

/** @param {Document} page @returns {string} the build that has rendered it, or "" if it has no client */
export const buildOf = (page) => page.querySelector("meta[name=lockstep-build]")?.getAttribute("content") ?? "";

/** @returns {Promise<string | undefined>} the tag of the browser's user, "" if there is none, or undefined if that is unknown */
async function askForUser() {
	const response = await probeServer();
	return asksToSignIn(response) ? "" : response?.headers.get("Lockstep-User")?.replace(/^-$/, "");
}

/**
 * Gets the page's address again, and hides the page if the answer shows that its visitor has gone.
 * @param {Record<string, string>} [more] headers
 * @returns {Promise<Document | "denied" | "gone">} rejected if the server could not be reached
 */
export async function fetchCopy(more) {
	const headers = { Accept: "text/html", "Lockstep-Background": "1", ...more };
	const response = await fetch(urlNow().href, { headers, cache: "no-store", redirect: "manual" });
	const page = response.ok ? parsePage(await response.text()) : undefined;
	const [own, isRefused, hasFailed] = [userOf(document), asksToSignIn(response), response.status >= 500];
	if (own) {
		const now = page && buildOf(page) ? userOf(page) : await askForUser();
		// Middleware can take everyone for a guest while its database is down.
		if (now !== undefined && now !== own && (now || !hasFailed)) withdraw(now ? "other-user" : "signed-out");
	}
	if (isRefused && (own || wasTurnedAway())) withdraw("");
	if (isRefused || isWithdrawn) return "denied";
	if (hasFailed) throw new Error(response.statusText);
	return page ?? "gone";
}

/** Hides the page if its visitor has gone. While the user is the same, that costs only a HEAD request. */
export async function checkAccess() {
	if (isChecking || isWithdrawn) return;
	isChecking = true;
	const own = userOf(document);
	const isInDoubt = wasTurnedAway() || (own && ((await askForUser()) ?? own) !== own);
	if (isInDoubt) await fetchCopy().catch(() => {}); // the next occasion asks again
	isChecking = false;
}

/** Hides all but the notice. The entries stay, so that a reload keeps them as drafts. @param {string} reason */
function withdraw(reason) {
	if (isWithdrawn) return;
	isWithdrawn = true;
	document.documentElement.toggleAttribute("data-ls-withdrawn", true);
	document.body.style.setProperty("display", "none", "important"); // no style sheet overrides this, and no policy forbids it
	document.title = showEnd(reason);
	finish("denied", "denied");
	reloadSoon();
}

/** Checks the page whenever the user returns to it, also if it has no connection. Called once. */
export function watchAccess() {
	addEventListener("focus", checkAccess);
	addEventListener("pageshow", ({ persisted }) => persisted && checkAccess());
	document.addEventListener("visibilitychange", () => document.hidden || checkAccess());
	const onRefused = (/** @type {Event} */ event) =>
		/** @type {CustomEvent} */ (event).detail.code === "other_user" && checkAccess();
	addEventListener("lockstep:refused", onRefused, true);
}
