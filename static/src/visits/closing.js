// Follows the user's ways to close a dialog with an address. The dialog closes without waiting for the server, and a
// visit then gives the page its address.

import { FORM } from "../fields/errors.js";
import { urlNow } from "../page/address.js";
import { allWithPortals } from "../page/base.js";
import { attribute } from "../page/html.js";
import { releaseMessages } from "../page/messages.js";
import { findModal } from "../page/modal_lookup.js";
import { observers } from "../submits/submission.js";
import { findRoot, isVisit, ROOT } from "./covered_paths.js";
import { mayRemove } from "./guards.js";
import { addressBehind, closesModal, isSameAddress, returnFocus, showModal } from "./modal.js";
import { markStale, staleAddress } from "./stale.js";
import { go, isIdle } from "./visit.js";

/** A guard can ask the user, and asks only once about the same entries. @param {HTMLDialogElement} dialog */
const mayClose = (dialog) => mayRemove(allWithPortals(dialog, FORM));

/** Handles a click, and reports whether the link leads from the dialog to the page behind it. @param {URL | HTMLAnchorElement} link */
export function closeByLink(link) {
	const dialog = findModal();
	if (!dialog?.open || link.origin !== location.origin || link.hash || !closesModal(new URL(link.href))) return false;
	if (mayClose(dialog)) dialog.close();
	return true;
}

/** Asks after Escape, while the user still sees the dialog. @param {Event} event */
function onCancel(event) {
	const dialog = findModal();
	if (dialog && dialog === event.target && event.cancelable && !mayClose(dialog)) event.preventDefault();
}

/** A dialog that a visit has closed is gone by now, or open again. @param {Event} event */
function onClose({ target }) {
	const dialog = findModal();
	if (!dialog || dialog !== target || dialog.open) return;
	if (!mayClose(dialog)) return showModal();
	uncoverPage();
	const url = addressBehind();
	if (dialog.closest(ROOT) && isVisit(url)) go({ url: url.href, cause: "close" });
	else if (url.origin === location.origin) location.assign(url); // templ does not check the attribute as it checks href
}

/** @type {import("../submits/submission.js").Observer["end"]} */
function onOutcome({ dialog, from }, { status }) {
	if (status !== "accepted" || !dialog?.hasAttribute("data-ls-modal")) return;
	const url = new URL(from, location.href);
	markStale(new URL(attribute(dialog, "data-ls-modal") || url.pathname, url));
	refreshIfStale();
}

/** The user can have closed the dialog long before its submit is accepted. */
function refreshIfStale() {
	const [stale, url] = [staleAddress(), new URL(urlNow().href)];
	const isShown = stale && isSameAddress(stale, url) && !findModal();
	if (isShown && isIdle() && findRoot()) go({ url: url.href, cause: "refresh" });
}

/** An update can bring the dialog, move it or remove it. */
function onUpdate() {
	const dialog = findModal();
	if (!dialog) uncoverPage();
	else if (dialog.open) showModal();
}

function uncoverPage() {
	releaseMessages();
	returnFocus();
}

/** Called once. */
export function watchModal() {
	addEventListener("cancel", onCancel, true);
	addEventListener("close", onClose, true);
	addEventListener("lockstep:update", onUpdate, true);
	addEventListener("lockstep:visit", () => setTimeout(refreshIfStale), true); // Back first restores the position
	observers.push({ begin() {}, end: onOutcome });
	addEventListener("pageshow", ({ persisted }) => persisted && showModal());
	showModal();
}
