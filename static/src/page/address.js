// The address of the page that the user sees. After Back or Forward, the browser has another one until the visit has its
// page. The user can go on in the forms meanwhile, and their requests and drafts belong to the page that is shown.

/** @type {URL | undefined} */
let behind;

/** @param {URL} [url] of the page that is shown, if the browser has moved on to another history entry */
export function setBehind(url) {
	behind = url;
}

/** @returns {URL | Location} */
export const urlNow = () => behind ?? location;

/** @param {URL | Location} url */
export const pathAndQuery = (url) => url.pathname + url.search;

export const addressNow = () => pathAndQuery(urlNow());

/** Reports whether the user is still on the path of an address. A visit can lead to another one. @param {string} [address] */
export const isOnPath = (address) => !address || address.split("?")[0] === urlNow().pathname;
