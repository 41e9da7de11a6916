// A plain form with entries is held if an update changes one of its hidden values (S46). That value can be a version, or
// name what the entries were made for. So the form stays as the user has seen it, and sends the old value.

import { AUTOSAVES } from "../fields/errors.js";
import { hasEntry } from "../fields/notes.js";
import { controlsIn } from "../fields/unsaved.js";
import { dom } from "../page/dom.js";
import { focusNear } from "../updates/focus.js";
import { morph } from "../updates/morph.js";
import { untilFree } from "../updates/waiting.js";
import { EDIT } from "./controls.js";
import { refresh } from "./copy.js";
import { missingIn, quote, textsOf } from "./lost_texts.js";

/** The attribute of the button that shows the newest rendering of a held form. */
export const SHOW_NEW = "data-ls-show-new";

/** @type {WeakMap<Element, HTMLFormElement | undefined>} each with its newest rendering, unless only a part has got one */
export const held = new WeakMap();

/** @type {WeakSet<Element>} the forms that htmx or Turbo is sending. They do not get aria-busy. */
export const sentByOthers = new WeakSet();

/** Edit forms have a base for each field, and autosave.js has the rules for a form that saves itself. @param {Element} form */
export const canBeHeld = (form) => !dom(form).matches(`${EDIT},${AUTOSAVES}`);

/** Reports whether a held form needs a copy of the page, because its parts have their own updates. @param {Element} form */
export const lacksNewest = (form) => held.has(form) && !!dom(form).querySelector("[data-ls]");

/** Forgets that a form is held, and removes the alert about that. @param {Element} form */
export function endHold(form) {
	if (held.delete(form)) dom(form).querySelector(`[${SHOW_NEW}]`)?.parentElement?.remove();
}

/** Shows the newest rendering of a held form like an update. A form that has entries is held again. @param {HTMLFormElement} form */
export function release(form) {
	if (!held.has(form)) return;
	const newest = !lacksNewest(form) && held.get(form);
	endHold(form);
	if (!dom(form).isConnected) return;
	if (newest) morph(form, newest);
	else refresh(form);
}

/** Resets a held form, which releases it, and quotes its texts. @param {Event} event */
async function onClick({ target }) {
	const form = dom(target).matches?.(`[${SHOW_NEW}]`) && /** @type {HTMLButtonElement} */ (target).form;
	if (!form || dom(form).ariaBusy) return;
	await untilFree(form);
	const texts = textsOf(controlsIn(form).filter(hasEntry));
	dom(form).reset();
	focusNear(form);
	quote({ form }, missingIn(form, texts));
}

/** Called once. */
export function watchHeld() {
	addEventListener("click", onClick);
}
