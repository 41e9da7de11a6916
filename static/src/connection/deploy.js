// Reloads a page when its server has another build or another version of the protocol, or when it has lost its visitor.

import { QUOTES } from "../page/alerts.js";
import { announce } from "../page/events.js";

const READING = 10000; // ms for which a reload waits after the answer to a submit
const NOTICE = 5000; // ms for which a hidden page shows why
const JUST_LOADED = 60000; // ms, which include the first renewal of the connection

/** Reports whether the page contains entries that a reload would lose. */
export let hasUnsaved = () => false;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let reloadTimer; // of a hidden page
let build = ""; // of the server
let unread = 0; // pages that may be loading, and flash messages that the user may be reading

/** @param {() => boolean} report reports whether a reload would lose entries */
export function protectEntries(report) {
	hasUnsaved = report;
}

/**
 * Notifies the application if a connection has reached another build than the one before it.
 * @param {string} reached
 */
export function noteBuild(reached) {
	const before = build;
	build = reached;
	if (before && before !== build) announce(document, "build", { build });
}

/** Makes a reload wait. @returns {() => void} ends that wait */
export function holdReload() {
	unread++;
	return () => unread--;
}

/** @param {Event} event */
function onAccepted(event) {
	if (!(/** @type {CustomEvent} */ (event).detail.next) && !document.querySelector("[data-ls-flash]>*")) return;
	setTimeout(holdReload(), READING);
}

/** Reports whether a reload would end a submit, a visit or a load, or remove what the user has yet to read or copy. */
const isOccupied = () =>
	unread > 0 || !!document.querySelector(`form[data-ls-form][aria-busy],[data-ls-loading],[data-ls-resend],${QUOTES}`);

const isAllowed = () => announce(document, "reload", {}, { cancelable: true });

/** Reloads a hidden page when that loses nothing. A page that a reload has just brought stays, so there is no loop. */
export function reloadSoon() {
	const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
	if (!load || (load.type === "reload" && performance.now() < JUST_LOADED)) return;
	reloadTimer = setTimeout(() => {
		if (hasUnsaved() || isOccupied()) reloadSoon();
		else if (isAllowed()) location.reload();
	}, NOTICE);
}

/** Takes reloadSoon back. */
export const cancelReload = () => clearTimeout(reloadTimer);

/**
 * Reloads the page when that loses nothing, unless it has done so for this version of the server. The server's own
 * reload.js decides when. The promise is rejected if that cannot be loaded.
 * @param {string} version
 */
export async function reloadOnce(version) {
	addEventListener("lockstep:accepted", onAccepted, true);
	const { reloadFor } = await import("./reload.js");
	reloadFor(version, () => hasUnsaved() || isOccupied(), isAllowed);
}
