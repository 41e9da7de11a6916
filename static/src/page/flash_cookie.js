// Shows the flash message of a submit on the next page of this tab, and in no other tab. All tabs share their cookies, so a submit names
// its tab, and the server keeps the message in a cookie with that name. A page lists the messages of all tabs in an attribute.

import { urlNow } from "./address.js";
import { showFlash } from "./alerts.js";
import { parsePage } from "./html.js";

const WAITING = "data-ls-waiting";
const STORED = "lockstep:tab"; // passes the name to the next document of the tab

let tab = "";

const cookieName = () => `lockstep_flash_${tab}`;
const observer = new MutationObserver(showWaitingFlash);

/** Returns the value of the header Lockstep-Tab. It is "" if the next page could not know the name, and the server then shows the message. */
export function nameTab() {
	try {
		sessionStorage.setItem(STORED, tab);
		return tab;
	} catch {
		return ""; // the page may not store anything
	}
}

/** Shows the message of this tab if the page lists it. Otherwise it waits for that: a visit or another library can bring the next page. */
export function showWaitingFlash() {
	const region = document.querySelector(`[${WAITING}]`);
	const text = textIn(region);
	region?.removeAttribute(WAITING);
	if (text && isWaiting()) {
		dropFlash();
		showFlash(text);
	}
	if (isWaiting()) observer.observe(document, { subtree: true, childList: true, attributeFilter: [WAITING] });
	else observer.disconnect();
}

/**
 * Shows the message that waits for a next page which has not come. The user would otherwise take the submit for lost.
 * @param {boolean} isCertain if not, that page can still come, and gets the message too
 */
export async function fetchWaitingFlash(isCertain) {
	if (!isWaiting() || !document.querySelector("[data-ls-flash]")) return;
	const headers = { Accept: "text/html", "Lockstep-Background": "1" };
	const html = await fetch(urlNow().href, { headers, cache: "no-store", redirect: "manual" })
		.then((response) => response.text())
		.catch(() => "");
	const text = textIn(parsePage(html).querySelector(`[${WAITING}]`));
	if (!text || !isWaiting()) return;
	if (isCertain) dropFlash();
	showFlash(text);
}

/** Returns the message that a flash region lists for this tab. @param {Element | null} region @returns {string | undefined} */
const textIn = (region) => JSON.parse(region?.getAttribute(WAITING) ?? "{}")[tab];

/** Deletes the message that waits for this tab. */
export function dropFlash() {
	// biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API is missing on plain HTTP
	if (isWaiting()) document.cookie = `${cookieName()}=; path=/; max-age=0`;
}

const isWaiting = () => !!tab && document.cookie.includes(`${cookieName()}=`);

/** Shows the message that the previous page of this tab has left. Called once. */
export function watchFlash() {
	try {
		tab = sessionStorage.getItem(STORED) ?? "";
		showWaitingFlash();
		// A duplicated tab has a copy of sessionStorage, so a name lasts only while its message waits.
		if (!isWaiting()) tab = crypto.getRandomValues(new Uint32Array(2)).join("-");
	} catch {
		tab = ""; // the page may not use storage or cookies
	}
}
