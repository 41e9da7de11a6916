// Parts of the client that a page can show its content without: the notice about missing updates, events for scripts, the search for
// reasons, and warnings. Each page loads this module when it has connected, because it might not get it when it needs it. It imports
// no module of the entry, so that the modules that every page loads can be one file.

import { dom } from "./dom.js"; // the build gives each file a copy of it
import { say } from "./say.js"; // and of this one

export { expand } from "./difference.js"; // until it is loaded, a difference makes its scopes subscribe again
export { keepNewer } from "./nested.js"; // until it is loaded, new HTML makes the scopes in it subscribe again

const READING = 10000; // ms for which a reload waits after the answer to a submit

/** @param {EventTarget} target @param {string} type @param {object} [detail] @param {EventInit} [options] @returns {boolean} false if a listener cancelled it */
const announce = (target, type, detail, options) => target.dispatchEvent(new CustomEvent("lockstep:" + type, { bubbles: true, detail, ...options }));

let build = ""; // of the server

/** @param {{build: string}} frame the first one of a connection */
export function greet(frame) {
	failures = 0;
	if (build && build !== frame.build) announce(document, "build", { build: frame.build });
	build = frame.build;
}

/**
 * Lets a module of another version of the client reload the page.
 * @param {Promise<typeof import("./reload.js")>} module
 * @param {string} version of the server
 * @param {() => boolean} isUnsaved
 */
export async function reload(module, version, isUnsaved) {
	let unread = 0; // answers whose next page is loading, or whose message the user may be reading
	const onAccepted = (/** @type {any} */ { detail }) => {
		if (!detail.next && !document.querySelector("[data-ls-flash]>*")) return;
		unread++;
		setTimeout(() => unread--, READING);
	};
	addEventListener("lockstep:accepted", onAccepted, true);
	const isSubmitting = () => unread > 0 || !!document.querySelector("form[data-ls-form][aria-busy],[data-ls-resend]");
	const { reloadFor } = await module;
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
	return (await import("./poll.js")).choose(true);
}

/** @param {Element} scope @param {string} target one whose element another script removed from the scope */
export function reportMissing(scope, target) {
	announce(scope, "missing", { target });
	const advice = "Let the script replace the whole element that has data-ls-scope. See docs/guide/coming-from.md.";
	console.warn(`Lockstep: [data-ls="${target}"] gets no more updates, because a script removed its element from`, scope, advice);
}

/**
 * Makes the scopes of an instance ask for all HTML, after an update whose target none of them knows. The answers show which one lacks a place.
 * @param {Map<string, import("./scope.js").Scope>} scopes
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

/** @type {WeakMap<Element, string>} the JSON that scripts know, by data component */
const known = new WeakMap();

/** Gives scripts the data in an element, unless they have it. @param {Element} root @param {string} [revision] */
function announceData(root, revision) {
	for (const element of [root, ...dom(root).querySelectorAll("[data-ls-data]")]) {
		const name = dom(element).getAttribute("data-ls-data");
		const text = /** @type {HTMLTemplateElement} */ (dom(element)).content?.textContent ?? "";
		if (!name || (known.get(element) ?? "") === text) continue;
		known.set(element, text);
		announce(element, "data", { name, value: JSON.parse(text), revision: revision ?? element.closest("[data-ls-scope]")?.getAttribute("data-ls-revision") });
	}
}

document.addEventListener("lockstep:update", (event) => announceData(/** @type {Element} */ (event.target), /** @type {any} */ (event).detail.revision));
announceData(document.documentElement);

/** Marks the viewer's own entries in the shared lists of people in or around an element. Each update removes the marks. @param {any} root */
function markViewer(root) {
	const LIST = "lockstep-presence[data-ls-viewer]";
	for (const list of [dom(root).closest?.(LIST), ...dom(root).querySelectorAll(LIST)]) {
		for (const entry of list?.querySelectorAll("[data-ls-person]") ?? []) {
			entry.toggleAttribute("data-ls-you", entry.getAttribute("data-ls-person") === list.getAttribute("data-ls-viewer"));
		}
	}
}

// A list that another script inserts announces its status.
for (const type of ["update", "status"]) document.addEventListener("lockstep:" + type, (event) => markViewer(event.target), true);
markViewer(document);

/** @param {any} event */
const onInput = ({ target }) => target.closest?.("[data-ls-doing]") && import("./doing.js").then((m) => m.report(target), () => {});
addEventListener("input", onInput, true);

// The default notice. lockstep.css has its style.

/** Texts by status. `data-ls-text-STATUS` on the html element replaces one. */
const TEXTS = new Map([
	["reconnecting", () => say("Connection lost. Reconnecting …")],
	["offline", () => say("You are offline. This page may be out of date.")],
	["denied", () => say("Your access to this page has ended.")],
	["outdated", () => say("There is a new version of this page.")],
	["part", () => say("A part of this page no longer gets updates.")],
	["behind", () => say("A part of this page is out of date.")],
	["reload", () => say("Reload")],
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

// A visit removes the scopes in its element, or subscribes them again.
document.addEventListener("lockstep:visit", (event) => {
	const root = /** @type {Element} */ (event.target);
	for (const scope of statuses.keys()) if (dom(root).contains(/** @type {Node} */ (scope))) statuses.delete(scope);
	update(root, "");
});
