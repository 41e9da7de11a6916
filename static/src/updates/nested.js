// Scopes inside the HTML of another scope. Their actor may have changed since that HTML was rendered.

import { allWithPortals } from "../page/base.js";
import { dom } from "../page/dom.js";
import { importRendered } from "../page/hidden_rendered.js";
import { attribute, SCOPE } from "../page/html.js";
import { isLazy, LAZY } from "./lazy_scopes.js";
import { scopeOf } from "./places.js";
import { renderingOf } from "./tree.js";

const PLACE = "[data-ls]";
const OF_SCOPE = ["data-ls-scope", "data-ls-instance", "data-ls-revision", "data-ls-version", "data-ls-status", LAZY];

/**
 * The instance of a lazy scope that is paused, or withdrawn and has entries. It misses changes of rights, so its content
 * is kept only if no other has the target.
 */
export const PAUSED = "data-ls-paused";

/**
 * @typedef {object} Rendered what is known about new HTML
 * @property {string} k the target that it is for
 * @property {bigint} revision
 * @property {Map<string, bigint>} nested the revision of each target of the scopes inside it
 * @property {Map<string, any>} newest the newest place of each target in the page, by instance and name
 */

/**
 * Replaces each place of a scope in new HTML with what the page shows, if that is newer. It notes the revision of each
 * in html.nested.
 * @param {DocumentFragment | Element} box has the new HTML
 * @param {Rendered} html
 * @param {(scope: Element) => string | undefined} shownInstance returns the instance of a scope in the page, LAZY or
 *   PAUSED for a lazy one, or undefined if its content must not be kept
 * @param {WeakMap<any, any>} revisions of the places in the page
 */
export function keepNewer(box, { nested, newest }, shownInstance, revisions) {
	const targets = [...box.querySelectorAll(PLACE)].filter((target) => dom(target).closest(SCOPE));
	if (!newest.size && targets[0]) {
		for (const place of document.querySelectorAll(PLACE)) {
			const key = `${shownInstance(scopeOf(place))} ${attribute(place, "data-ls")}`;
			if (!(revisions.get(newest.get(key)) >= revisions.get(place))) newest.set(key, place);
		}
	}
	for (const target of targets) {
		if (!box.contains(target)) continue; // it was inside one that was replaced
		const scope = /** @type {Element} */ (dom(target).closest(SCOPE));
		const name = attribute(target, "data-ls");
		const rendered = BigInt(attribute(scope, "data-ls-revision"));
		const instances = isLazy(scope) ? [LAZY, PAUSED] : [attribute(scope, "data-ls-instance")];
		const place = instances.map((instance) => newest.get(`${instance} ${name}`)).find(Boolean);
		if (revisions.get(place) > rendered) {
			const copy = importRendered(renderingOf(place), target.ownerDocument); // the document of new HTML is inert
			copyScopeAttributes(target, copy);
			dom(target).replaceWith(copy);
			for (const inner of allWithPortals(place, PLACE)) nested.set(attribute(inner, "data-ls"), revisions.get(inner));
		} else nested.set(name, rendered);
	}
}

/**
 * Makes the element that replaces a place the same scope as that place, or no scope. The place of a component that is
 * the whole content of its Object has the token.
 * @param {Element} place
 * @param {Element} replacement
 */
export function copyScopeAttributes(place, replacement) {
	for (const name of OF_SCOPE) {
		if (dom(place).hasAttribute(name)) dom(replacement).setAttribute(name, attribute(place, name));
		else dom(replacement).removeAttribute(name);
	}
}
