// What the submit buttons of views.Form would send, apart from the entries.

import { FORM } from "../fields/errors.js";
import { addressOf } from "../forms/request.js";
import { dom } from "../page/dom.js";
import { recordOf } from "../page/record.js";

/**
 * Returns the submit button of a views.Form that a target is, or is in.
 * @param {EventTarget | null} target
 * @returns {HTMLButtonElement | undefined}
 */
export function submitButtonOf(target) {
	/** @type {HTMLButtonElement | null} */
	const button = dom(target)?.closest?.("button,input");
	if (button && /^(submit|image)$/.test(button.type) && dom(button.form)?.matches(FORM)) return button;
}

/** Returns what a button submits apart from the entries, as a text to compare. @param {HTMLButtonElement} button */
export function meaningOf(button) {
	const form = /** @type {HTMLFormElement} */ (button.form);
	return JSON.stringify([recordOf(form), button.name, button.value, addressOf(form, button)]);
}

/** Reports whether a form has views.FormCountsEachClick. @param {Element | null | undefined} form @returns {boolean} */
export const countsEachClick = (form) => !!dom(form)?.hasAttribute("data-ls-each-click");
