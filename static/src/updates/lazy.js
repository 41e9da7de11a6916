// Lazy scopes: the page has a placeholder in their first place, which the answer to their subscribe replaces.

import { isEdited } from "../fields/values.js";
import { dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { inScope } from "./places.js";

export const LAZY = "data-ls-lazy";

/** @typedef {"failed" | "missing" | "denied"} Failure */

const TEXTS = {
	failed: () => translate("This part could not be loaded."),
	missing: () => translate("This part was not found."),
	denied: () => translate("You may not see this part."),
};

/** @param {Element} scope */
export const isLazy = (scope) => dom(scope).hasAttribute(LAZY);

/** @param {Element} scope @returns {HTMLElement | undefined} its placeholder, unless the content has arrived */
export const placeholderOf = (scope) => (isLazy(scope) ? inScope(scope, "lockstep-placeholder")[0] : undefined);

/** Shows why a scope has no content, if it has none. @param {Element} scope @param {Failure} failure */
export function showFailure(scope, failure) {
	const placeholder = placeholderOf(scope);
	const text = placeholder && TEXTS[failure]();
	// Screen readers would announce each retry.
	if (placeholder && text && placeholder.textContent !== text) placeholder.replaceChildren(text);
}

/**
 * Reports whether the placeholder in a fresh copy of a scope would remove entries of the user for whom the copy was
 * rendered. What was rendered for another user must not stay.
 * @param {Element} scope
 * @param {Element} fresh is in its own page
 */
export function wouldLoseEntries(scope, fresh) {
	const userOf = (/** @type {Document} */ page) =>
		page.querySelector("script[data-ls-user]")?.getAttribute("data-ls-user");
	if (!placeholderOf(fresh) || userOf(document) !== userOf(dom(fresh).ownerDocument)) return false;
	return inScope(scope, "[data-ls] :is(input,textarea,select)").some(isEdited);
}

/** @type {WeakMap<Element, () => void>} what to do when an element comes into view */
const watched = new WeakMap();
/** @type {IntersectionObserver | undefined} */
let observer;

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
	const placeholder = dom(scope).getAttribute(LAZY) === "visible" && placeholderOf(scope);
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
