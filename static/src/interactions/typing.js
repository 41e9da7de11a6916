// Decides when a form is rendered again while the user types. forms/rerender_queue.js sends the requests.

import { FORM } from "../fields/errors.js";
import { fieldsOf, formOf, isTick, nameOf } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { ON_CHANGE, rerenderTyped, WHILE_TYPING } from "../forms/rerender_queue.js";
import { dom } from "../page/dom.js";

const PAUSE = 200; // ms after the last key at which the server is asked
const LONGEST = 1000; // ms after which it is asked although the user goes on

/** @type {WeakMap<Element, {timer: number, due: number}>} the forms whose input has not been sent */
const waiting = new WeakMap();

/** @param {HTMLFormElement} form @param {string} name of the field @param {number} pause ms */
function renderAfter(form, name, pause) {
	const due = waiting.get(form)?.due ?? performance.now() + LONGEST;
	const render = () => {
		waiting.delete(form);
		if (dom(form).isConnected) rerenderTyped(form, name);
	};
	cancel(form);
	waiting.set(form, { due, timer: setTimeout(render, Math.min(pause, due - performance.now())) });
}

/** @param {Element} form */
function cancel(form) {
	clearTimeout(waiting.get(form)?.timer);
	waiting.delete(form);
}

/** @param {any} event */
function onInput({ target }) {
	const form = formOf(target);
	if (!form || !dom(form).matches(FORM) || ![form, target].some((one) => dom(one).matches(WHILE_TYPING))) return;
	const isChoice = isTick(target) || target instanceof HTMLSelectElement;
	if (!isChoice || !target.matches(ON_CHANGE)) renderAfter(form, nameOf(target), isChoice ? 0 : PAUSE);
}

/**
 * Renders a form for entries that no request is coming for: those that a browser or the client has restored, and those that
 * have outlasted the reset after a submit.
 * @param {any} form
 */
function catchUp(form) {
	if (!dom(form).matches?.(FORM)) return;
	const isFollowed = (/** @type {Element} */ field) => dom(form).matches(WHILE_TYPING) || field.matches(WHILE_TYPING);
	const field = fieldsOf(form).find((field) => isFollowed(field) && hasEntry(field));
	if (field) renderAfter(form, field.name, 0);
}

/** Follows the forms and fields that render while typing, including later ones. Called once. */
export function watchTyping() {
	addEventListener("input", onInput, true);
	// After the application's listeners, which can prevent it.
	addEventListener("reset", (/** @type {any} */ event) => event.defaultPrevented || cancel(event.target));
	addEventListener("lockstep:accepted", ({ target }) => catchUp(target), true);
	for (const type of ["pageshow", "lockstep:visit"]) {
		// Chromium restores entries after pageshow.
		addEventListener(type, () => setTimeout(() => document.querySelectorAll(FORM).forEach(catchUp)), true);
	}
}
