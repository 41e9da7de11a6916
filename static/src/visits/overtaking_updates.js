// Keeps a visit from showing older HTML than the page has shown (C2). Updates can overtake the answer to a visit.

import { follow, isEdited, pristine } from "../fields/values.js";
import { all, dom } from "../page/dom.js";
import { attribute, SCOPE, withInertData } from "../page/html.js";
import { keepNewerPlaces } from "../updates/scope.js";
import { renderingOf } from "../updates/tree.js";
import { pairLongLists } from "./paging.js";

const PLACE = "[data-ls]";

/**
 * Replaces the places of a fetched page that are older than those of this page.
 * @param {Document} page
 * @param {boolean} keepsEntries it will be morphed into this page
 */
export function keepNewerHTML(page, keepsEntries) {
	const fetched = new Set(page.querySelectorAll(PLACE));
	const revisions = keepNewerPlaces(page.documentElement, keepsEntries);
	for (const place of page.querySelectorAll(PLACE)) {
		if (fetched.has(place)) continue;
		dropUserState(place);
		const scope = dom(/** @type {Element} */ (dom(place).closest(SCOPE)));
		const revision = revisions.get(attribute(place, "data-ls")) ?? 0n;
		// The next visit compares with the revision. Without a version, the scope asks for all its HTML.
		if (revision > BigInt(scope.getAttribute("data-ls-revision") ?? 0))
			scope.setAttribute("data-ls-revision", String(revision));
		scope.removeAttribute("data-ls-version");
	}
}

/**
 * Gives a fetched copy of this page the long lists as this page has them, because it has only their first pages.
 * @param {Document} page
 * @returns {Element[]} the lists that stay
 */
export function keepLongLists(page) {
	const kept = [];
	for (const { list, fetched } of pairLongLists(page)) {
		const copy = withInertData(page.importNode(renderingOf(list), true));
		dropUserState(copy);
		dom(fetched).replaceWith(copy);
		kept.push(list);
	}
	return kept;
}

/**
 * Removes what the user has entered, sent and toggled from the copy of a place. A morph keeps these in the page's own
 * elements, and another page must not get them.
 * @param {Element} copy
 */
function dropUserState(copy) {
	for (const part of all(copy, "input[name=_ls_key],[data-ls-outcome]")) part.remove();
	for (const form of all(copy, "form[data-ls-form]")) dom(form).removeAttribute("aria-busy");
	for (const field of all(copy, "input,textarea,select")) {
		if (isEdited(field)) follow(field, field.type === "file" ? { value: "" } : pristine(field));
	}
	for (const element of all(copy, "[data-ls-toggled]")) {
		element.toggleAttribute("open", element.getAttribute("data-ls-toggled") === "true");
		element.removeAttribute("data-ls-toggled");
	}
}
