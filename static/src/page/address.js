// The address of the page that the user sees, to which its links, requests and drafts belong. `location` is the address of the
// browser's history entry, which can be another one:
//
// - After Back or Forward, the entry comes first, and the page when its visit has an answer.
// - After many quick visits, the page comes first, and visits/history.js writes the entry later.

/** @type {URL | undefined} of the page that was loaded, or that the last visit has shown */
let shown;
let entry = ""; // the browser's address that stands for it. Any other one comes from a script, such as htmx, and counts itself.

/** Notes which page is shown at the address that the browser has now. @param {URL} url */
export function noteShown(url) {
	shown = url;
	entry = location.href;
}

/** Call it when the browser has the address of the page again. */
export function followBrowser() {
	entry = "";
}

/** Returns what noteShown was last given, even if a script has changed the address since. */
export const lastShown = () => shown;

/** @returns {URL | Location} */
export const urlNow = () => (shown && entry === location.href ? shown : location);

/** Returns the absolute form of an address in the page, such as the action of a form. @param {string} address */
export const resolve = (address) =>
	new URL(address, document.baseURI === location.href ? urlNow().href : document.baseURI);

/** Returns where a link leads. Its own properties are relative to the history entry. @param {HTMLAnchorElement} link */
export const targetOf = (link) => (link.origin === location.origin ? resolve(link.getAttribute("href") ?? "") : link);

/** @param {URL | Location} url */
export const pathAndQuery = (url) => url.pathname + url.search;

export const addressNow = () => pathAndQuery(urlNow());

/** Reports whether an address is that of the page, apart from its fragment. @param {URL} url */
export const isShown = (url) => url.origin === location.origin && pathAndQuery(url) === addressNow();

/** Reports whether the user is still on the path of an address. A visit can lead to another one. @param {string} [address] */
export const isOnPath = (address) => !address || address.split("?")[0] === urlNow().pathname;
