// Filters are GET forms to the page's own path, and such links in data-ls-filter. A visit takes over the filters of the one that it
// replaces. After a link, Back or Forward, the forms show the values of the new address.

import { markSent } from "../fields/notes.js";
import { urlNow } from "../page/address.js";
import { dom } from "../page/dom.js";
import { findModal } from "../page/modal_lookup.js";
import { morph } from "../updates/morph.js";
import { filterAddress, findRoot } from "./covered_paths.js";
import { addFilter, applyFilters, keptByLink } from "./combine.js";
import { addressBehind } from "./modal.js";

/** @typedef {import("./combine.js").Filter} Filter */

/** Returns the address for which the controls that the user can reach were rendered. A dialog closes before its visit has ended. */
const renderedAddress = () => (findModal()?.open === false ? addressBehind() : new URL(urlNow().href));

/** Returns the element with data-ls-filter that has a link and others. @param {Element} link */
function groupOf(link) {
	const group = link.parentElement?.closest("[data-ls-filter]");
	return group && group.querySelectorAll("a[href]").length > 1 ? group : undefined;
}

/**
 * Returns the address and the filters of the visit that a link or a form starts.
 * @param {Filter[]} running the filters of the visit that it replaces
 * @param {string} url
 * @param {HTMLAnchorElement | HTMLFormElement} source
 * @returns {{url: string, filters: Filter[], isFilter: boolean}}
 */
export function carryFilters(running, url, source) {
	const page = renderedAddress();
	const form = source instanceof HTMLFormElement ? source : undefined;
	const isSamePath = new URL(url).pathname === page.pathname;
	const isFilter = isSamePath && !!(form ?? source.closest("[data-ls-filter]"));
	const group = form ? undefined : groupOf(source);
	const filters = isFilter ? addFilter(page, running, { url, form, group }) : keptByLink(page, running, url);
	return { url: isSamePath ? withFilters(filters, url) : url, filters, isFilter };
}

/** Returns an address with what filters have changed. @param {Filter[]} filters @param {string} [url] that of the page by default */
export const withFilters = (filters, url = renderedAddress().href) => applyFilters(renderedAddress(), filters, url);

/**
 * Gives the link to a file the filters that the page does not show yet, until the browser has followed it.
 * @param {Filter[]} filters
 * @param {HTMLAnchorElement} link
 */
export function lendFilters(filters, link) {
	if (!filters.length) return;
	const rendered = link.getAttribute("href") ?? "";
	const lent = applyFilters(renderedAddress(), filters, link.href, []);
	link.href = lent;
	setTimeout(() => link.getAttribute("href") === lent && link.setAttribute("href", rendered));
}

/**
 * Lets the fields of filters take the values of the next rendering, even if they have the focus.
 * @param {Element} root
 * @param {Document} page has that rendering
 */
export function resetFilters(root, page) {
	for (const form of dom(root).querySelectorAll("form")) {
		if (!filterAddress(form)) continue;
		dom(form).reset();
		for (const field of dom(form).elements) markSent(field);
		const fresh = fieldsOutsideRoot(page, form);
		for (const [i, field] of fieldsOutsideRoot(document, form).entries()) {
			if (fresh[i]?.getAttribute("name") === field.getAttribute("name")) morph(field, fresh[i]);
		}
	}
}

/**
 * Returns the fields that belong to a form by their attribute form, and that the morph of the root does not reach.
 * @param {Document} page
 * @param {HTMLFormElement} form
 */
function fieldsOutsideRoot(page, form) {
	const fields = page.querySelectorAll(`:is(input,textarea,select)[form="${CSS.escape(dom(form).id)}"]`);
	return [...fields].filter((field) => !dom(findRoot(page))?.contains(field));
}
