// Loads the page again, for a rendering of a form that has the stored values and none of the user's entries.

import { backoff } from "../connection/backoff.js";
import { idOf } from "../fields/errors.js";
import { urlNow } from "../page/address.js";
import { formsIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { parsePage } from "../page/html.js";
import { isSameLanguage } from "../page/language.js";
import { renderedIn } from "../page/portals.js";
import { keepers } from "../updates/keepers.js";
import { isWithdrawn } from "../updates/lazy_scopes.js";
import { morph } from "../updates/morph.js";
import { scopeOf } from "../updates/places.js";
import { untilFree } from "../updates/waiting.js";

export const PATIENCE = 10000; // ms for a fresh copy of the page

/** @type {WeakMap<Element, number>} */
const counts = new WeakMap();

/** Returns how many updates have brought a rendering of a form. @param {Element} form */
export const renderingsOf = (form) => counts.get(form) ?? 0;

/** Reports whether updates bring a form's renderings, so that it needs no copy. They stop when its scope ends. @param {Element} form */
export function isLive(form) {
	const scope = scopeOf(form);
	return !!renderedIn(form, "[data-ls]") && !(scope && isWithdrawn(scope));
}

/** @param {number} wait ms */
export const pause = (wait) => new Promise((resolve) => setTimeout(resolve, wait));

/**
 * Returns the rendering of a form in a fresh copy of the page. It retries through an outage while the form is in the
 * page.
 * @param {HTMLFormElement} form
 * @param {AbortSignal} [signal] ends the retries
 * @param {string} [address] of the page, if it need not be the current one. Only the signal ends the retries then.
 * @returns {Promise<HTMLFormElement | undefined>} undefined if the page does not have the form any more
 */
export async function fetchCopy(form, signal, address) {
	const index = formsIn(document, idOf(form)).indexOf(form);
	let html = await fetchOwnPage(form, address);
	for (let tries = 0; html === undefined && (address || dom(form).isConnected) && !signal?.aborted; tries++) {
		await pause(backoff(tries));
		html = await fetchOwnPage(form, address);
	}
	const page = parsePage(html ?? "");
	const copies = isSameLanguage(page) ? formsIn(page, idOf(form)) : [];
	return copies[index] ?? copies[0];
}

/**
 * Loads a form's rendering and shows it like an update, unless an update has brought one meanwhile.
 * @param {HTMLFormElement} form
 * @param {AbortSignal} [signal] drops the rendering
 * @returns {Promise<boolean>} whether the form has got a rendering since the call
 */
export async function refresh(form, signal) {
	const count = renderingsOf(form);
	const fresh = await fetchCopy(form, signal);
	await untilFree(form);
	if (fresh && !signal?.aborted && dom(form).isConnected && renderingsOf(form) === count) morph(form, fresh);
	return renderingsOf(form) !== count;
}

/**
 * @param {HTMLFormElement} form for which the page is needed
 * @returns {Promise<string | undefined>} undefined if another try may help
 */
async function fetchOwnPage(form, address = urlNow().href) {
	/** @type {Record<string, string>} */
	const headers = { Accept: "text/html", "Lockstep-Background": "1" };
	// The server leaves out the components of a lazy Object, unless it is asked for a form in them.
	if (dom(dom(form).closest("[data-ls]"))?.closest("[data-ls-lazy]")) headers["Lockstep-Form"] = idOf(form);
	try {
		const response = await fetch(address, { headers, cache: "no-store", signal: AbortSignal.timeout(PATIENCE) });
		if (response.status < 500 && response.status !== 429) return await response.text();
	} catch {}
}

/** Counts the updates that make a copy of the page unnecessary. Called once. */
export function watchRenderings() {
	keepers.push({ read: (form) => counts.set(form, renderingsOf(form) + 1) });
}
