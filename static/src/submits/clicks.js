// Ignores the second click of a double click if it would submit something else than the first (S48). The first click's
// commit can move another row's button under the pointer. A click on an equal button is left to the rules of submits.

import { FORM } from "../fields/errors.js";
import { addressOf } from "../forms/request.js";
import { dom } from "../page/dom.js";
import { recordOf } from "../page/record.js";

/** @type {string | undefined} the meaning of the last single click, if that was on a submit button */
let firstMeaning;

/** Returns the submit button of a views.Form that an event is for. @param {Event} event @returns {HTMLButtonElement | undefined} */
export function submitButtonOf({ target }) {
	const button = dom(target).closest?.("button,input");
	if (button && /^(submit|image)$/.test(button.type) && dom(button.form)?.matches(FORM)) return button;
}

/** Returns what a button submits apart from the entries, as a text to compare. @param {HTMLButtonElement} button */
export function meaningOf(button) {
	const form = /** @type {HTMLFormElement} */ (button.form);
	return JSON.stringify([recordOf(form), button.name, button.value, addressOf(form, button)]);
}

/** @param {MouseEvent} event */
function onClick(event) {
	const button = submitButtonOf(event);
	if (event.detail === 1) firstMeaning = button && meaningOf(button);
	if (event.detail < 2 || !button || dom(button.form).hasAttribute("data-ls-each-click")) return;
	if (meaningOf(button) === firstMeaning) return;
	event.preventDefault();
	event.stopImmediatePropagation(); // htmx sends a button with hx-post at its click
}

/** Called once. */
export function watchClicks() {
	addEventListener("click", onClick, true);
}
