// A fresh copy of the page, for scopes whose token the server no longer accepts.

import { urlNow } from "../page/address.js";
import { dom } from "../page/dom.js";
import { languageOf } from "../page/language.js";
import { buildOf, fetchCopy } from "./access.js";
import { reloadOnce } from "./deploy.js";

const KEPT = 1000; // ms for which the copy serves further scopes; later ones may need tokens of another key

/**
 * @typedef {object} Copy
 * @property {Element[]} scopes that no scope of the page has taken yet
 * @property {string} [otherBuild] that has rendered the copy, if it is not the page's
 */

/** @type {Promise<Copy | null> | undefined} null if the viewer must sign in */
let copy;
/** @type {Set<string>} the names of the scopes that have asked for the copy */
let askers = new Set();
let address = ""; // of the copy; a visit changes that of the page

/** @param {boolean} withLazy the copy waits for lazy Objects @returns {Promise<Copy | null>} */
async function loadCopy(withLazy) {
	const page = await fetchCopy(withLazy ? { "Lockstep-Form": "*" } : {});
	if (page === "denied") return null;
	if (page === "gone") return { scopes: [] };
	const [own, other] = [document, page].map(languageOf);
	const build = buildOf(page);
	return {
		scopes: own && own !== other ? [] : [...page.querySelectorAll("[data-ls-scope]")],
		otherBuild: build === buildOf(document) ? undefined : build,
	};
}

/** @param {Element | null} element @returns {string} the names of it and its ancestors */
const pathOf = (element) => (element ? `${pathOf(dom(element).parentElement)} ${dom(element).localName}` : "");

/**
 * Returns the first scope of the copy that shows one of these targets and that no other scope has taken. A copy in another language than
 * the page has none. If the copy of another build has none with the same ancestors, the deploy has changed the names or what the Object
 * encloses, and the page reloads.
 * @param {{s: string, element: Element}} asker the scope that needs it
 * @param {Set<string>} names
 * @param {() => boolean} needsLazy reports whether a new copy must have the content of lazy Objects
 * @returns {Promise<Element | string>} the scope, or the status "denied" or "gone"; rejected if the server could not be reached
 */
export async function findScope({ s, element }, names, needsLazy) {
	if (!copy || address !== urlNow().href || askers.has(s)) {
		// a scope asks again if the server has restarted again
		const mine = loadCopy(needsLazy());
		const forget = () => {
			if (copy === mine) copy = undefined;
		};
		copy = mine;
		copy.then(() => setTimeout(forget, KEPT), forget);
		askers = new Set();
		address = urlNow().href;
	}
	askers.add(s);
	const found = await copy;
	if (!found) return "denied";
	const { scopes, otherBuild } = found;
	const shows = (/** @type {Element} */ scope) =>
		[scope, ...scope.querySelectorAll("[data-ls]")].some(
			(part) => names.has(part.getAttribute("data-ls") ?? "") && part.closest("[data-ls-scope]") === scope,
		);
	const isInPlace = (/** @type {Element} */ scope) => otherBuild === undefined || pathOf(scope) === pathOf(element);
	const i = scopes.findIndex((scope) => shows(scope) && isInPlace(scope));
	if (i >= 0) return scopes.splice(i, 1)[0];
	if (otherBuild !== undefined) await reloadOnce(otherBuild);
	return "gone";
}
