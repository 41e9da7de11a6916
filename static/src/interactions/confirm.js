// Asks the question in data-ls-confirm before a submit. The browser's own dialog holds the event, so the listeners of this
// client, of the application, and of htmx or Turbo get it only after a yes.

import { dom } from "../page/dom.js";
import { BY_HTMX } from "../submits/order.js";

const ATTRIBUTE = "data-ls-confirm";

let askedAt = -1; // the time of the last event that has led to a question
let clickedAt = 0; // the time of the last click that was not the second one of a double click

/**
 * Returns the question of a button, or else that of its form, or "". A button that only renders again sends nothing that
 * the form's question is about.
 * @param {Element | null} form
 * @param {Element | null} button
 * @returns {string}
 */
function questionOf(form, button) {
	const inherits = !button?.matches('[name="ls:render"]');
	return button?.getAttribute(ATTRIBUTE) ?? ((inherits && dom(form)?.getAttribute(ATTRIBUTE)) || "");
}

/** @param {Event} event */
function cancel(event) {
	event.preventDefault();
	event.stopImmediatePropagation();
}

/** @param {Event} event is cancelled unless the user agrees @param {string} question */
function ask(event, question) {
	if (!question || event.defaultPrevented) return;
	askedAt = event.timeStamp;
	if (!confirm(question)) cancel(event);
}

/** @param {MouseEvent} event */
function onClick(event) {
	if (event.detail < 2) clickedAt = event.timeStamp;
	// A browser can deliver the second click of a double click after the user has answered.
	else if (askedAt >= clickedAt) return cancel(event);
	/** @type {HTMLButtonElement | HTMLInputElement | null | false} */
	const button = "htmx" in window && dom(event.target).closest?.("button,input");
	if (button && button.type === "submit" && button.matches(BY_HTMX)) ask(event, questionOf(button.form, button));
}

/** Called once. */
export function watchConfirmations() {
	addEventListener("click", onClick, true);
	addEventListener(
		"submit",
		(event) => ask(event, questionOf(/** @type {Element} */ (event.target), event.submitter)),
		true,
	);
}
