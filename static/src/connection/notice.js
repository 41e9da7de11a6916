// The notice about missing updates, the search for reasons, and warnings.

import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { translate } from "../page/translate.js";
import { choose } from "./poll.js";

const READING = 10000; // ms for which a reload waits after the answer to a submit

/** Reports whether the page contains anything that the user has entered but not sent. */
let isUnsaved = () => false;

let build = ""; // of the server

/** @param {{build: string}} frame the first one of a connection */
export function greet(frame) {
	failures = 0;
	if (build && build !== frame.build) announce(document, "build", { build: frame.build });
	build = frame.build;
}

/**
 * Lets a module of another version of the client reload the page.
 * @param {string} version of the server
 */
export async function reload(version) {
	let unread = 0; // answers whose next page is loading, or whose message the user may be reading
	const onAccepted = (/** @type {any} */ { detail }) => {
		if (!detail.next && !document.querySelector("[data-ls-flash]>*")) return;
		unread++;
		setTimeout(() => unread--, READING);
	};
	addEventListener("lockstep:accepted", onAccepted, true);
	const isSubmitting = () => unread > 0 || !!document.querySelector("form[data-ls-form][aria-busy],[data-ls-resend]");
	const { reloadFor } = await import("./reload.js");
	reloadFor(version, () => isUnsaved() || isSubmitting(), () => announce(document, "reload", {}, { cancelable: true }));
}

let failures = 0; // connections that ended before their first frame although the server could be reached

/**
 * Finds out why a connection ended before its first frame, because browsers do not report it.
 * @param {URL} base where the server is mounted
 * @returns {Promise<any>} "denied" if the viewer must sign in, or what chooses the transport from now on, or nothing
 */
export async function examine(base) {
	const options = /** @type {RequestInit} */ ({ method: "HEAD", cache: "no-store", redirect: "manual", signal: AbortSignal.timeout(5000) });
	const { ok, type, status } = await fetch(new URL("poll", base), options); // it passes through the same middleware
	if (type === "opaqueredirect" || status === 401 || status === 403) return "denied";
	if (!ok || ++failures < 2) return;
	failures = 0;
	return choose(true);
}

/** @param {Element} scope @param {string} target one whose element another script removed from the scope */
export function reportMissing(scope, target) {
	announce(scope, "missing", { target });
	const advice = "Let the script replace the whole element that has data-ls-scope. See docs/guide/coming-from.md.";
	console.warn(`Lockstep: [data-ls="${target}"] gets no more updates, because a script removed its element from`, scope, advice);
}

/**
 * Makes the scopes of an instance ask for all HTML, after an update whose target none of them knows. The answers show which one lacks a place.
 * @param {Map<string, import("../updates/scope.js").Scope>} scopes
 * @param {string} instance
 */
export function findOwner(scopes, instance) {
	for (const scope of scopes.values()) if (scope.answered && scope.instance === instance) scope.resync();
}

/** @type {WeakMap<Element, Set<string>>} the targets of each scope that were reported */
const reported = new WeakMap();

/**
 * Explains once why a target of a scope has no place.
 * @param {Element} scope
 * @param {string} target
 * @param {boolean} wasRemoved by another script
 */
export function reportNoPlace(scope, target, wasRemoved) {
	const targets = reported.get(scope) ?? new Set();
	if (targets.has(target)) return;
	reported.set(scope, targets.add(target));
	if (wasRemoved) return reportMissing(scope, target);
	const advice = "Browsers move or drop an element where HTML does not allow it, for example between the rows of a table.";
	console.warn(`Lockstep: [data-ls="${target}"] gets no updates, because its element is not in`, scope, advice);
}

// The default notice. lockstep.css has its style.

/** Texts by status. `data-ls-text-STATUS` on the html element replaces one. */
const TEXTS = new Map([
	["reconnecting", () => translate("Connection lost. Reconnecting …")],
	["offline", () => translate("You are offline. This page may be out of date.")],
	["denied", () => translate("Your access to this page has ended.")],
	["outdated", () => translate("There is a new version of this page.")],
	["part", () => translate("A part of this page no longer gets updates.")],
	["behind", () => translate("A part of this page is out of date.")],
	["reload", () => translate("Reload")],
]);

/** @type {Map<EventTarget, string>} the status of the page and of its scopes, without what the application shows itself */
const statuses = new Map();
/** @type {HTMLElement | undefined} */
let region;

/** @param {string} status */
const text = (status) => document.documentElement.getAttribute("data-ls-text-" + status) ?? TEXTS.get(status)?.() ?? "";

/**
 * Shows what the page's status needs, or else what those of its scopes need.
 * @param {EventTarget} target the document or a scope
 * @param {string} status its new status, or "" if the application shows it itself
 */
export function update(target, status) {
	if (status) statuses.set(target, status);
	else statuses.delete(target);
	const ofPage = statuses.get(document) ?? "";
	const hasScope = (/** @type {RegExp} */ pattern) =>
		[...statuses].some(([scope, status]) => pattern.test(status) && /** @type {Element} */ (scope).isConnected);
	// Without a connection the scopes are reconnecting too, and the application may show that itself.
	const isBehind = ofPage === "connected" && hasScope(/reconnecting/);
	const now = TEXTS.has(ofPage) ? ofPage : hasScope(/denied|gone/) ? "part" : isBehind || hasScope(/behind/) ? "behind" : "";
	if (!region && !now) return;
	if (!region) {
		region = document.createElement("div");
		region.className = "ls-notice";
		region.setAttribute("role", "status");
	}
	if (!region.isConnected) document.body.append(region);
	if (region.dataset.status === now) return;
	region.dataset.status = now;
	region.replaceChildren();
	if (!now) return;
	const box = document.createElement("p");
	box.append(text(now));
	if (!/reconnecting|offline/.test(now)) {
		const button = document.createElement("button");
		button.type = "button";
		button.append(text("reload"));
		button.addEventListener("click", () => location.reload());
		box.append(button);
	}
	// Screen readers announce what changes in a region that they already know.
	setTimeout(() => region?.dataset.status === now && region.replaceChildren(box), 100);
}

/** Called once. @param {() => boolean} hasUnsaved */
export function watchNotice(hasUnsaved) {
	isUnsaved = hasUnsaved;
	// A visit removes the scopes in its element, or subscribes them again.
	document.addEventListener("lockstep:visit", (event) => {
		const root = /** @type {Element} */ (event.target);
		for (const scope of statuses.keys()) if (dom(root).contains(/** @type {Node} */ (scope))) statuses.delete(scope);
		update(root, "");
	});
}
