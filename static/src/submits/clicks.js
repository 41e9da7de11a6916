// Ignores the second click of a double click if it would submit something else than the first (S48). The first click's
// commit can move another row's button under the pointer. A click on an equal button is left to the rules of submits.

import { FORM } from "../fields/errors.js";
import { addressOf } from "../forms/request.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { aboutOf, recordOf } from "../page/record.js";

/** @type {{meaning: string, row: string} | undefined} the last single click, if that was on a submit button */
let first;
/** @type {Set<string>} the rows of the other forms at that click, and of those that a visit has brought since */
const otherRows = new Set();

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

/**
 * Returns the action and the hidden values of a form. The record of a form in a plain loop is its position, which the next
 * row takes over, so only these tell the rows apart.
 * @param {Element} form
 */
const rowOf = (form) => JSON.stringify([attribute(form, "action"), aboutOf(form)]);

/** @param {HTMLButtonElement | undefined} button */
function noteFirstClick(button) {
	first = button?.form ? { meaning: meaningOf(button), row: rowOf(button.form) } : undefined;
	otherRows.clear();
	noteOtherRows();
}

function noteOtherRows() {
	if (!first) return;
	for (const form of all(document.documentElement, FORM)) otherRows.add(rowOf(form));
	otherRows.delete(first.row);
}

/** @param {MouseEvent} event */
function onClick(event) {
	const button = submitButtonOf(event);
	if (event.detail === 1) noteFirstClick(button);
	if (event.detail < 2 || !button?.form || dom(button.form).hasAttribute("data-ls-each-click")) return;
	if (meaningOf(button) === first?.meaning && !otherRows.has(rowOf(button.form))) return;
	event.preventDefault();
	event.stopImmediatePropagation(); // htmx sends a button with hx-post at its click
}

/** Called once. */
export function watchClicks() {
	addEventListener("click", onClick, true);
	addEventListener("lockstep:visit", noteOtherRows, true);
}
