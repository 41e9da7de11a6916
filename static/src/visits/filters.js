// Filters are GET forms to the page's own path. After a link, Back or Forward, they show the values of the new address.

import { markSent } from "../fields/notes.js";
import { dom } from "../page/dom.js";
import { morph } from "../updates/morph.js";
import { filterAddress, findRoot } from "./addresses.js";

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
	return [...fields].filter((field) => !dom(findRoot(page)).contains(field));
}
