// Decides which addresses visits cover. The element with data-ls-visit is the root, and the attribute lists the paths
// that visits cover besides the page's own.

import { addressNow, isOnPath, resolve, urlNow } from "../page/address.js";
import { dom } from "../page/dom.js";

export const ROOT = "[data-ls-visit]";

/** @typedef {Pick<URL, "href" | "origin" | "pathname" | "search">} Address a URL, a link or the location */

export const findRoot = (page = document) => page.querySelector(ROOT);

/** Reports whether an address has the path of the browser's history entry. @param {Address} url */
export const isEntryPath = (url) => url.origin === location.origin && url.pathname === location.pathname;

/** Reports whether an address has the path of the page that is shown, or that Back or Forward has chosen. @param {Address} url */
export const isOwnPath = (url) => isEntryPath(url) || (url.origin === location.origin && isOnPath(url.pathname));

/** @param {string} url */
export const withoutFragment = (url) => url.split("#")[0];

/** @returns {string[]} the paths that the root lists, each with a slash at its end */
function listedPaths() {
	const words = String(dom(findRoot())?.getAttribute("data-ls-visit")).split(/\s+/);
	return words
		.filter((word) => word.startsWith("/"))
		.map((path) => new URL(location.origin + path).pathname.replace(/\/?$/, "/"));
}

/** Reports whether visits can lead to other paths. */
export const listsPaths = () => listedPaths().length > 0;

/**
 * Reports whether an address has the page's own path, or is at or below one that the root lists.
 * @param {Address} url
 */
export function covers(url) {
	if (url.origin !== location.origin) return false;
	return isOwnPath(url) || listedPaths().some((path) => `${url.pathname}/`.startsWith(path));
}

/**
 * Reports whether a link or form that leads to an address starts a visit. The browser scrolls to fragments of this
 * page.
 * @param {Address} url
 */
export function isVisit(url) {
	if (!covers(url)) return false;
	if (!url.href.includes("#")) return true;
	return listsPaths() && url.pathname + url.search !== addressNow();
}

/**
 * Returns the address that a form leads to, or undefined if sending the form is not a visit.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} [submitter]
 */
export function addressOf(form, submitter) {
	/** @param {string} name @returns {string} */
	const setting = (name) => submitter?.getAttribute(`form${name}`) ?? dom(form).getAttribute(name) ?? "";
	if (!dom(form).closest(ROOT) || !/^(get)?$/i.test(setting("method")) || setting("target")) return;
	const url = resolve(setting("action") || withoutFragment(urlNow().href));
	if (!covers(url)) return;
	url.search = String(new URLSearchParams(/** @type {any} */ (new FormData(form, submitter))));
	if (!url.hash || isVisit(url)) return url.href;
}

/**
 * Returns the address that a form leads to if it is a filter: a GET form to the page's own path.
 * @param {HTMLFormElement} form
 */
export function filterAddress(form) {
	const url = addressOf(form);
	return url && isOwnPath(new URL(url)) ? url : undefined;
}
