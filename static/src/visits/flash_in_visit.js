// The flash message of a visit. It belongs to the page that the visit shows.

import { findFlash, QUOTES } from "../page/alerts.js";
import { parsePage } from "../page/html.js";

export const FLASH = "[data-ls-flash]";
const WAITING = "data-ls-waiting"; // on the flash region: the messages of all tabs, for page/flash_cookie.js

/** Removes the messages of the page before. Its quotes stay. */
export function clearFlash() {
	const region = /** @type {HTMLElement | null} */ (document.querySelector(FLASH));
	for (const node of [...(region?.childNodes ?? [])]) if (node.nodeName.toLowerCase() !== QUOTES) node.remove();
	if (region?.matches(":is(:popover-open)")) region.hidePopover(); // older browsers ignore what is inside :is
}

/**
 * Takes the messages that wait for their tabs out of a fetched page.
 * @param {Document} page
 */
export function takeWaitingFlash(page) {
	const region = page.querySelector(FLASH);
	const waiting = region?.getAttribute(WAITING);
	region?.removeAttribute(WAITING);
	return waiting;
}

/**
 * Shows the message that came with a visit.
 * @param {Response} response
 * @param {string | null | undefined} waiting see takeWaitingFlash
 */
export async function showFlash(response, waiting) {
	if (waiting) document.querySelector(FLASH)?.setAttribute(WAITING, waiting);
	if (!response.headers.has("Lockstep-Flash") || !document.querySelector(FLASH)) return;
	// The message names no tab. Only this request consumes it, so a page that the browser loads gets it too.
	const html = await fetch(response.url, { headers: { Accept: "text/html" }, cache: "no-store", redirect: "manual" })
		.then((answer) => answer.text())
		.catch(() => "");
	const flash = parsePage(html).querySelector(FLASH);
	if (flash?.hasChildNodes()) findFlash()?.replaceChildren(...flash.childNodes);
}
