// Lazy scopes: the page has a placeholder in their first place, and an empty one for each further component. The
// answer to their subscribe replaces them.

import { customsIn } from "../fields/custom_controls.js";
import { EDITOR } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { hasEntries as formHasEntries } from "../fields/unsaved.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { translate } from "../page/translate.js";
import { userOf } from "../page/user.js";
import { inScope } from "./places.js";

export const LAZY = "data-ls-lazy";
export const PLACEHOLDER = "lockstep-placeholder";
const WHEN_VISIBLE = `[${LAZY}=visible]`;

/** @typedef {"failed" | "incomplete" | "missing" | "denied"} Failure "incomplete" is about single components */

const TEXTS = {
	failed: () => translate("This part could not be loaded."),
	incomplete: () => translate("This part could not be loaded."),
	missing: () => translate("This part was not found."),
	denied: () => translate("You may not see this part."),
};

/** @param {Element} scope */
export const isLazy = (scope) => dom(scope).hasAttribute(LAZY);

/** @param {Element} scope @returns {HTMLElement[]} the placeholders for content that has not arrived */
const placeholdersOf = (scope) => (isLazy(scope) ? inScope(scope, PLACEHOLDER) : []);

/** @param {Element} scope @returns {HTMLElement | undefined} its first placeholder, unless the content has arrived */
export const placeholderOf = (scope) => placeholdersOf(scope)[0];

/** Shows why a scope lacks content, if it does. @param {Element} scope @param {Failure} failure */
export function showFailure(scope, failure) {
	for (const [i, placeholder] of placeholdersOf(scope).entries()) {
		const text = i === 0 || failure === "incomplete" ? TEXTS[failure]() : "";
		// Screen readers would announce each retry.
		if (placeholder.textContent !== text) placeholder.textContent = text;
	}
}

/** Reports whether the user has entered anything in a place, or in the scopes in it. @param {Element} place */
export const hasEntries = (place) =>
	[...allWithPortals(place, `input,textarea,select,${EDITOR}`), ...customsIn(place)].some(hasEntry) ||
	allWithPortals(place, "form").some(formHasEntries);

/** @param {Element} scope @returns {Element[]} */
export const placesWithEntries = (scope) => inScope(scope, "[data-ls]").filter(hasEntries);

/**
 * Reports whether the content of a scope has entries of the user for whom another page was rendered. That is never known
 * of a guest.
 * @param {Element} scope
 * @param {Document} page
 */
export const hasEntriesOfUser = (scope, page) =>
	!!userOf(page) && userOf(page) === userOf(document) && placesWithEntries(scope).length > 0;

/** Reports whether the server has withdrawn the content of a scope. @param {Element} scope */
export const isWithdrawn = (scope) => /gone|denied/.test(attribute(scope, "data-ls-status"));

/** @param {Element} root @returns {string[]} the targets of the lazy scopes in it whose content has entries */
export const lazyTargetsWithEntries = (root) =>
	allWithPortals(root, `[${LAZY}]`)
		.filter((scope) => attribute(scope, "data-ls-status") !== "gone") // no copy of the page would have its content
		.flatMap(placesWithEntries)
		.map((place) => attribute(place, "data-ls"));

/**
 * Reports whether a fresh copy of a scope has a placeholder where the scope has entries.
 * @param {Element} scope
 * @param {Element} fresh
 */
export function wouldLoseEntries(scope, fresh) {
	const names = lazyTargetsWithEntries(scope);
	const unread = all(fresh, PLACEHOLDER).map((placeholder) => placeholder.closest("[data-ls]"));
	return unread.some((place) => place && names.includes(attribute(place, "data-ls")));
}

/** @type {WeakMap<Element, () => void>} what to do when an element comes into view */
const watched = new WeakMap();
/** @type {IntersectionObserver | undefined} */
let observer;
/** @type {WeakSet<Element>} the scopes that need not come into view */
const wanted = new WeakSet();

/** Returns the first target of a scope, which is the same in each copy of its page. @param {Element} scope */
const nameOf = (scope) => /** @type {string} */ (dom(inScope(scope, "[data-ls]")[0])?.getAttribute("data-ls"));

/** Returns the names of the scopes that have come into view, and have their content. @returns {string[]} */
export const seenLazyScopes = () =>
	[...document.querySelectorAll(WHEN_VISIBLE)].filter((scope) => !placeholderOf(scope)).map(nameOf);

/** Loads scopes that would wait until they come into view. @param {(name: string) => boolean} isWanted */
export function loadLazyScopes(isWanted) {
	for (const scope of document.querySelectorAll(WHEN_VISIBLE)) {
		if (!isWanted(nameOf(scope))) continue;
		wanted.add(scope);
		watched.get(scope)?.();
	}
}

/** A browser prints without waiting for these scopes, so only the next print has their content. Called once. */
export function watchPrinting() {
	addEventListener("beforeprint", () => loadLazyScopes(() => true));
}

/** @param {IntersectionObserverEntry[]} entries */
function onIntersection(entries) {
	for (const { target, isIntersecting } of entries) {
		if (!isIntersecting) continue;
		observer?.unobserve(target);
		watched.get(target)?.();
	}
}

/**
 * Reports whether a scope must wait until it comes into view, and watches it if so.
 * @param {Element} scope
 * @param {() => void} onVisible
 */
export function waitsForView(scope, onVisible) {
	const placeholder = dom(scope).matches(WHEN_VISIBLE) && !wanted.has(scope) && placeholderOf(scope);
	if (!placeholder) return false;
	observer ??= new IntersectionObserver(onIntersection, { rootMargin: "200px" });
	// The scope may have no box, and its placeholder may be hidden while other places are not.
	for (const element of [scope, ...dom(scope).children, placeholder]) {
		if (element !== scope && dom(element).hasAttribute(LAZY)) continue; // it is watched for itself
		watched.set(element, onVisible);
		observer.observe(element);
	}
	return true;
}
