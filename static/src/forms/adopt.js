// Changes a form into the rendering that the server has made from its entries, after a refusal or when it is rendered again.

import { dom } from "../page/dom.js";
import { copyErrors } from "../fields/errors.js";
import { entered, isTick } from "../fields/fields.js";
import { morph, prepared } from "../updates/morph.js";
import { RECORD } from "../fields/rows.js";
import { keepDefaults, restore } from "../fields/values.js";

/** Marks a form whose shape comes from the user's entries. Updates leave it alone until it is accepted or reset. */
export const RESHAPED = "data-ls-reshaped";

/**
 * Keeps the form's errors, its defaults, its key, which names the user for whom it was rendered, and all that the user has entered.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh is consumed
 * @param {Map<Element, string>} sent what each field contained when the request was made
 * @returns {HTMLFormElement} the form that the page has now
 */
export function adopt(form, fresh, sent) {
	for (const [field, rendering] of keepDefaults(form, fresh)) {
		// An update of a component in the form can have added a box that the form's record lacks. The server takes that for a new one.
		const mayBeUnknown = isTick(field) && dom(form).contains(field.closest("[data-ls]")?.parentNode ?? null);
		if (field.type !== "file" && (mayBeUnknown || sent.get(field) !== String(entered(field)))) restore(rendering, entered(field));
	}
	dom(form).querySelector(RECORD)?.remove(); // the rows of this rendering have kept their indexes, so none must be renamed
	copyErrors(form, fresh);
	copyKey(form, fresh);
	dom(fresh).toggleAttribute(RESHAPED, dom(form).hasAttribute(RESHAPED));
	prepared.add(fresh);
	return /** @type {HTMLFormElement} */ (morph(form, fresh));
}

/** A form that was filled in as one user must not get the key of another by a new rendering. @param {Element} form @param {Element} fresh */
export function copyKey(form, fresh) {
	const [key, other] = [form, fresh].map((one) => dom(one).querySelector("input[name=_ls_key]"));
	if (key && other) other.value = key.value;
	else other?.remove();
}
