// Announces the status of the page and of its scopes, and shows the default notice if updates are missing or a visit waits
// for the server. lockstep.css has its style.

import { urlNow } from "../page/address.js";
import { create, MESSAGES } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { translate } from "../page/translate.js";
import { userOf } from "../page/user.js";
import { hasUnsaved } from "./deploy.js";

/** Texts by status. `data-ls-text-STATUS` on the html element replaces one. */
const TEXTS = new Map([
	["reconnecting", () => translate("Connection lost. Reconnecting …")],
	["offline", () => translate("You are offline. This page may be out of date.")],
	["waiting", () => translate("Waiting for the server. The page will load as soon as it answers.")],
	["denied", () => translate("Your access to this page has ended.")],
	["signed-out", () => translate("You are no longer signed in.")],
	["other-user", () => translate("Another user has signed in.")],
	["entries", () => translate("This tab keeps your unsent entries until you reload or close it.")],
	["sign-in", () => translate("Sign in as the same user in another tab, and then return here.")],
	["lost", () => translate("Hidden entries cannot be restored.")],
	["outdated", () => translate("There is a new version of this page.")],
	["part", () => describePart()],
	["behind", () => translate("A part of this page is out of date.")],
	["reload", () => translate("Reload")],
]);

/** @type {Map<Node, string>} the status of the page and of its scopes, unless the application shows it itself */
const statuses = new Map();
/** @type {HTMLElement | undefined} */
let region;
let isWaiting = false; // the user has asked for a page that the server has not delivered
let end = ""; // the text of a hidden page
let offersSignIn = false; // its user has gone, and has left entries
let message = ""; // that the notice has, or is about to get

/** Returns the statuses of the page and of the scopes in it. */
const statusesShown = () =>
	new Set([...statuses].filter(([node]) => dom(node).isConnected).map(([, status]) => status));

const describePart = () =>
	statusesShown().has("denied")
		? translate("A part of this page is hidden, because your access to it has ended.")
		: translate("A part of this page no longer gets updates.");

/** @param {string} status */
const text = (status) => document.documentElement.getAttribute(`data-ls-text-${status}`) ?? TEXTS.get(status)?.() ?? "";

/**
 * Announces the status of the page or of a scope. Unless a listener prevents it, the default notice follows.
 * @param {Node} node the document or a scope
 * @param {string} status
 * @param {boolean} matters to the notice
 */
export function announceStatus(node, status, matters) {
	const isAllowed = announce(node, "status", { status }, { bubbles: node === document, cancelable: true });
	if (!matters) return;
	if (isAllowed) statuses.set(node, status);
	else statuses.delete(node);
	showNotice();
}

/** @param {Node} node a scope that is not subscribed any more, or the document when it connects again */
export function forgetStatus(node) {
	statuses.delete(node);
	showNotice();
}

/** @param {string[]} keys */
const texts = (...keys) => keys.map(text).filter(Boolean).join(" ");

/** Returns the key of the text that says what becomes of hidden entries, or "". */
function fateOfEntries() {
	if (!hasUnsaved()) return "";
	return userOf(document) ? "entries" : "lost";
}

/**
 * Shows why the page is hidden. No listener can prevent that, because the window would be empty.
 * @param {string | undefined} reason the key of a text, or "". undefined: the page is shown again.
 * @returns {string} a title for the window
 */
export function showEnd(reason) {
	end = reason === undefined ? "" : texts("denied", reason, fateOfEntries());
	offersSignIn = !!reason && hasUnsaved();
	showNotice();
	return text("denied");
}

export const isWaitingShown = () => isWaiting;

/** Shows or ends the notice that a visit waits for the server. @param {boolean} waits */
export function showWaiting(waits) {
	if (waits === isWaiting) return;
	isWaiting = waits;
	showNotice();
}

/** Returns the key of the text that a visit needs, or else the status of the page, or else those of its scopes, or "". */
function chooseNotice() {
	if (end) return "denied";
	if (isWaiting) return "waiting";
	const ofPage = statuses.get(document) ?? "";
	if (TEXTS.has(ofPage)) return ofPage;
	const shown = statusesShown();
	if (shown.has("denied") || shown.has("gone")) return "part";
	// Without a connection the scopes are reconnecting too, and the application may show that itself.
	return shown.has("behind") || (ofPage === "connected" && shown.has("reconnecting")) ? "behind" : "";
}

/** Returns the parent of the notice. The link of a visit that waits can be in any modal dialog, which covers the body. */
function findPlace() {
	if (end) return document.documentElement; // the body is hidden
	const dialog = isWaiting ? [...document.querySelectorAll("dialog:modal")].at(-1) : undefined;
	return (dialog ?? document).querySelector(MESSAGES) ?? dialog ?? document.body;
}

function showNotice() {
	const now = chooseNotice();
	if (!region && !now) return;
	if (!region) {
		region = document.createElement("div");
		region.className = "ls-notice";
		region.setAttribute("role", "status");
	}
	const place = findPlace();
	if (region.parentNode !== place) place.append(region);
	const losesEntries = now === "part" && statusesShown().has("denied") && fateOfEntries() === "lost";
	const wanted = end || texts(now, losesEntries ? "lost" : "");
	if (region.dataset.status === now && message === wanted) return;
	region.dataset.status = now;
	message = wanted;
	region.replaceChildren();
	if (!now) return;
	const box = document.createElement("p");
	box.append(wanted);
	if (offersSignIn) box.append(create("a", { href: urlNow().href, target: "_blank" }, text("sign-in")));
	if (!/reconnecting|offline|waiting/.test(now)) {
		const button = document.createElement("button");
		button.type = "button";
		button.append(text("reload"));
		button.addEventListener("click", () => location.reload());
		box.append(button);
	}
	// Screen readers announce what changes in a region that they already know.
	setTimeout(() => region?.dataset.status === now && message === wanted && region.replaceChildren(box), 100);
}

/** Called once. */
export function watchNotice() {
	// The dialog that has the notice can close, or lose it in an update.
	for (const type of ["close", "lockstep:update"]) addEventListener(type, () => isWaiting && showNotice(), true);
	// A visit removes the scopes in its element, or subscribes them again.
	document.addEventListener("lockstep:visit", (event) => {
		const root = /** @type {Element} */ (event.target);
		for (const scope of statuses.keys()) if (dom(root).contains(scope)) statuses.delete(scope);
		showNotice();
	});
}
