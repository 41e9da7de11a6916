// Keeps what the user has entered on a page that a visit replaces, until Back or Forward returns to it. Browsers do the same after a load.
// The entries stay in memory. visit.js imports this module.

import { all, dom } from "../page/dom.js";
import { entered, isTick } from "../fields/fields.js";
import { isEdited, restore } from "../fields/values.js";

const FIELDS = "input:not([type=hidden],[type=password],[type=file]),textarea,select";
const SKIPPED = "[autocomplete=off i],[autocomplete*=password i],form[aria-busy=true]"; // the entries of a busy form are being sent

/** @type {Map<string, Map<string, unknown>>} the values of edited fields, by the address of their page */
const pages = new Map();

/** Returns the fields by what identifies them. Fields that cannot be distinguished are left out. @param {Element} root @returns {[string, any][]} */
function identify(root) {
	const fields = new Map();
	for (const field of all(root, FIELDS)) {
		const form = dom(field.form);
		const hidden = form && all(field.form, "input[type=hidden]:not([name^=_ls_],[name*=csrf i])").map(({ name, value }) => [name, value]);
		const item = dom(field.closest("[data-ls-item]"))?.getAttribute("data-ls-item");
		const key = JSON.stringify([field.type, field.name, field.id, isTick(field) && field.value, item, form?.getAttribute("action"), form?.getAttribute("data-ls-form"), hidden]);
		fields.set(key, fields.has(key) ? null : field);
	}
	return [...fields].filter(([, field]) => field);
}

/** @param {Element} root @param {URL} url of the page that it shows */
export function saveDrafts(root, { pathname, search }) {
	const edited = identify(root).filter(([, field]) => !field.matches(SKIPPED) && !dom(field.form)?.matches(SKIPPED) && isEdited(field));
	if (edited[0]) pages.set(pathname + search, new Map(edited.map(([key, field]) => [key, entered(field)])));
	else pages.delete(pathname + search);
}

/** @param {Element} root @param {URL} url of the page that it shows */
export function restoreDrafts(root, { pathname, search }) {
	const values = pages.get(pathname + search);
	if (values) for (const [key, field] of identify(root)) if (values.has(key)) restore(field, values.get(key));
}
