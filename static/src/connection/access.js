// Finds out whether the visitor may still see the page, hides it if not, and shows it again when its user is back. A page is
// hidden only after its own address was asked: a failure proves nothing, and neither does a connection that has other
// middleware than the page.
//
// The page's user is the first one that it learns. A page without one cannot tell who has come back, so it stays hidden.

import { urlNow } from "../page/address.js";
import { parsePage } from "../page/html.js";
import { noteInUse } from "../page/sign_out.js";
import { noteUser, userOf } from "../page/user.js";
import { backoff } from "./backoff.js";
import { cancelReload, reloadSoon } from "./deploy.js";
import { asksToSignIn } from "./diagnosis.js";
import { showEnd } from "./notice.js";
import { finish, probeServer, reconnect, resume, wasTurnedAway } from "./socket.js";

/** @type {{title: string, display: string, focus: any, left: number, top: number} | undefined} what hiding has changed */
let hidden;
let isChecking = false;
let tries = 0; // checks since the page was turned away
/** @type {ReturnType<typeof setTimeout> | undefined} */
let nextCheck;

/** @param {Document} page @returns {string} the build that has rendered it, or "" if it has no client */
export const buildOf = (page) => page.querySelector("meta[name=lockstep-build]")?.getAttribute("content") ?? "";

/** @param {Response} [response] of a probe @returns the browser's user, "" if there is none, or undefined if that is unknown */
const userIn = (response) => (asksToSignIn(response) ? "" : response?.headers.get("Lockstep-User")?.replace(/^-$/, ""));

/** @param {Record<string, string>} [more] headers */
function requestCopy(more) {
	const headers = { Accept: "text/html", "Lockstep-Background": "1", ...more };
	return fetch(urlNow().href, { headers, cache: "no-store", redirect: "manual" });
}

/**
 * Reports whether a user is only a guest of one request. A site can give a new one to each request that lacks its cookies, as
 * in a frame of another site (R49).
 * @param {string} user of a copy
 */
async function isPassing(user) {
	if (user === userIn(await probeServer())) return false;
	const next = userOf(parsePage(await (await requestCopy()).text()));
	return next !== "" && next !== user;
}

/**
 * Gets the page's address again. It hides the page if the answer shows that its user has gone, and shows it if they are back.
 * @param {Record<string, string>} [more] headers
 * @returns {Promise<Document | "denied" | "gone">} rejected if the server could not be reached
 */
export async function fetchCopy(more) {
	const before = hidden; // the answer to an earlier request must not show the page
	const response = await requestCopy(more);
	const page = response.ok ? parsePage(await response.text()) : undefined;
	const [isRefused, hasFailed] = [asksToSignIn(response), response.status >= 500 || response.status === 429];
	const own = userOf(document);
	const now = page && buildOf(page) ? userOf(page) : own && userIn(await probeServer());
	if (!own) {
		if (now && !hidden) noteUser(now);
	} else if (now === own) {
		if (before === hidden && !isRefused && !hasFailed) show();
	} else if (now) {
		if (!(await isPassing(now).catch(() => false))) hide("other-user");
	} else if (now === "" && !hasFailed) hide("signed-out"); // while its database is down, middleware can see only guests
	if (isRefused && (own || wasTurnedAway())) hide("");
	if (isRefused || hidden) return "denied";
	if (hasFailed) throw new Error(response.statusText);
	return page ?? "gone";
}

/**
 * Hides, shows or reconnects the page, according to who is there. While nothing has changed, that costs only a HEAD request.
 * A page that was turned away keeps asking while its tab is visible, because a refusal can pass.
 */
export async function checkAccess() {
	if (isChecking || (hidden && !userOf(document))) return;
	isChecking = true;
	const response = await probeServer();
	const isOwn = () => (userIn(response) ?? userOf(document)) === userOf(document);
	const wasGuest = !userOf(document);
	const needsCopy = hidden ? isOwn() : wasTurnedAway() || !isOwn();
	if (needsCopy) await fetchCopy().catch(() => {}); // the next occasion asks again
	if (wasTurnedAway() && !hidden && userOf(document) && response?.ok && isOwn()) resume();
	else if (wasGuest && userOf(document)) reconnect(); // its Objects are still the guest's
	isChecking = false;
	if (wasTurnedAway()) checkLater();
	else tries = 0;
}

function checkLater() {
	clearTimeout(nextCheck);
	nextCheck = setTimeout(() => document.hidden || !wasTurnedAway() || checkAccess(), backoff(++tries));
}

/** Hides all but the notice. The entries stay in their fields. @param {string} reason */
function hide(reason) {
	if (hidden) return;
	const { title, body, activeElement } = document;
	hidden = { title, display: body.style.display, focus: activeElement, left: scrollX, top: scrollY };
	document.documentElement.toggleAttribute("data-ls-withdrawn", true);
	body.style.setProperty("display", "none", "important"); // no style sheet overrides this, and no policy forbids it
	document.title = showEnd(reason);
	finish("denied", "denied");
	reloadSoon();
	checkLater();
}

/** Shows a hidden page as its user has left it, and reconnects. The rules then decide about each Object again. */
function show() {
	if (!hidden) return;
	const { title, display, focus, left, top } = hidden;
	hidden = undefined;
	document.documentElement.removeAttribute("data-ls-withdrawn");
	document.body.style.setProperty("display", display);
	document.title = title;
	showEnd(undefined);
	noteInUse();
	cancelReload();
	resume();
	scrollTo({ left, top, behavior: "instant" });
	focus?.focus?.({ preventScroll: true });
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
