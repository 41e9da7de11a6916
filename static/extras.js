// Parts of the client that a page can show its content without: the notice about missing updates, events for scripts, the search for
// reasons, and warnings. Each page loads this module when it has connected, because it might not get it when it needs it. It imports
// nothing, so that the modules that every page loads can be one file.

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
	const { reloadFor } = await module;
	reloadFor(version, isUnsaved, () => announce(document, "reload", {}, { cancelable: true }));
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
	const advice = "Let the script replace the whole element that has data-ls-scope. See docs/htmx.md.";
	console.warn(`Lockstep: [data-ls="${target}"] gets no more updates, because a script removed its element from`, scope, advice);
}

/** @type {WeakMap<Element, string>} the JSON that scripts know, by data component */
const known = new WeakMap();

/** Gives scripts the data in an element, unless they have it. @param {Element} root @param {string} [revision] */
function announceData(root, revision) {
	for (const element of [root, ...root.querySelectorAll("[data-ls-data]")]) {
		const name = element.getAttribute("data-ls-data");
		const text = /** @type {HTMLTemplateElement} */ (element).content?.textContent ?? "";
		if (!name || (known.get(element) ?? "") === text) continue;
		known.set(element, text);
		announce(element, "data", { name, value: JSON.parse(text), revision: revision ?? element.closest("[data-ls-scope]")?.getAttribute("data-ls-revision") });
	}
}

document.addEventListener("lockstep:update", (event) => announceData(/** @type {Element} */ (event.target), /** @type {any} */ (event).detail.revision));
announceData(document.documentElement);

/** @param {any} event */
const onInput = ({ target }) => target.closest?.("[data-ls-doing]") && import("./doing.js").then((m) => m.report(target), () => {});
addEventListener("input", onInput, true);

// The default notice. lockstep.css has its style.

/** Texts by status. `data-ls-text-STATUS` on the html element replaces one. */
const TEXTS = new Map([
	["reconnecting", "Connection lost. Reconnecting …"],
	["offline", "You are offline. This page may be out of date."],
	["denied", "Your access to this page has ended."],
	["outdated", "There is a new version of this page."],
	["part", "A part of this page no longer gets updates."],
	["reload", "Reload"],
]);

/** @type {Map<EventTarget, string>} the status of the page and of its scopes, without what the application shows itself */
const statuses = new Map();
/** @type {HTMLElement | undefined} */
let region;

/** @param {string} status */
const text = (status) => document.documentElement.getAttribute("data-ls-text-" + status) ?? TEXTS.get(status) ?? "";

/**
 * Shows what the page's status needs, or else what those of its scopes need.
 * @param {EventTarget} target the document or a scope
 * @param {string} status its new status, or "" if the application shows it itself
 */
export function update(target, status) {
	if (status) statuses.set(target, status);
	else statuses.delete(target);
	const ofPage = statuses.get(document) ?? "";
	const isPart = [...statuses].some(([scope, status]) => /denied|gone/.test(status) && /** @type {Element} */ (scope).isConnected);
	const now = TEXTS.has(ofPage) ? ofPage : isPart ? "part" : "";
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
	for (const scope of statuses.keys()) if (root.contains(/** @type {Node} */ (scope))) statuses.delete(scope);
	update(root, "");
});
