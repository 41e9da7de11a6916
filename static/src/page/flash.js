// Shows the flash message of a submit on the next page of this tab, and in no other tab. All tabs share their cookies, so a submit names
// its tab, and the server keeps the message in a cookie with that name. A page lists the messages of all tabs in an attribute.

import { showFlash } from "./alerts.js";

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
	const text = JSON.parse(region?.getAttribute(WAITING) ?? "{}")[tab];
	region?.removeAttribute(WAITING);
	if (text && isWaiting()) {
		dropFlash();
		showFlash(text);
	}
	if (isWaiting()) observer.observe(document, { subtree: true, childList: true, attributeFilter: [WAITING] });
	else observer.disconnect();
}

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
