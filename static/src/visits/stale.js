// A submit in a dialog makes the page behind it stale: the parts that get no updates show the values from before. That
// lasts until a visit shows a page that it has requested after the submit was accepted.

/** @type {URL | undefined} each submit has an object of its own */
let stale;

/** Returns the address of the stale page, if there is one. */
export const staleAddress = () => stale;

/** @param {URL} url of the page behind the dialog */
export function markStale(url) {
	stale = url;
}

/** @param {URL | undefined} before what staleAddress returned before the request for the page that is now shown */
export function markFresh(before) {
	if (stale === before) stale = undefined;
}
