// The search field of views.Picker. Its boxes are ordinary ones, which come from rendering the form again.

import { isChangedSince } from "../fields/snapshot.js";
import { adoptHooks } from "../forms/adopt.js";
import { rerenderTyped } from "../forms/rerender_queue.js";
import { all, dom } from "../page/dom.js";
import { translate } from "../page/translate.js";

const PICKER = "[data-ls-picker]";
const SEARCH = `${PICKER} [type=search]`;

/** Reports whether the boxes are the results for the text that a search field has now. @param {HTMLInputElement} search */
const isAnswered = (search) =>
	search.closest(PICKER)?.querySelector("[data-ls-results]")?.getAttribute("data-ls-results") === search.value;

/**
 * A search waits from an Enter until its record is checked, or the user goes on otherwise. It is invalid meanwhile, so that the form is
 * not sent without the record.
 * @param {HTMLInputElement} search
 * @param {boolean} waits
 */
function setWaiting(search, waits) {
	search.setCustomValidity(waits ? translate("Choose an entry from the list, or clear the field.") : "");
}

/** Checks the record that the text names. @param {HTMLInputElement} search */
function checkMatch(search) {
	const match = search.closest(PICKER)?.querySelector("[data-ls-match]");
	if (!(match instanceof HTMLInputElement)) return;
	setWaiting(search, false);
	if (!match.checked) match.click();
	if (document.activeElement === search) search.select(); // the next text replaces it
}

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
	const search = event.target;
	if (event.key !== "Enter" || event.isComposing || !(search instanceof HTMLInputElement)) return;
	if (!search.matches(SEARCH) || !search.form) return;
	event.preventDefault(); // Enter submits no form
	if (!search.value.trim()) return;
	setWaiting(search, true);
	if (isAnswered(search)) checkMatch(search);
	else rerenderTyped(search.form, search.name);
}

/** Returns the waiting searches within an element. @param {Element | null} element @returns {HTMLInputElement[]} */
const waitingIn = (element) => (element ? all(element, `${SEARCH}:invalid`) : []);

/** @param {Event} event an input, or a reset */
function giveUpWaits({ target, type, defaultPrevented }) {
	if (!(target instanceof Element) || defaultPrevented) return;
	for (const search of waitingIn(type === "reset" ? target : dom(target).closest(PICKER))) setWaiting(search, false);
}

function checkAwaitedMatches() {
	for (const search of waitingIn(document.documentElement)) if (isAnswered(search)) checkMatch(search);
}

/**
 * Gives an answer the boxes that the user has checked since its request. Its results are for another text, and can lack them.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh
 * @param {import("../fields/snapshot.js").Snapshot} sent
 */
function keepBoxes(form, fresh, sent) {
	for (const box of all(form, `${PICKER} :checked`)) {
		const search = box.closest(PICKER).querySelector("[type=search]");
		const find = (/** @type {Element} */ element) => dom(fresh).querySelector(`#${CSS.escape(element.id)}`);
		if (!search || !isChangedSince(box, sent) || find(box.parentElement)) continue;
		find(search)?.after(box.parentElement.cloneNode(true));
	}
}

/** Starts the page's pickers, including later ones. Called once. */
export function watchPickers() {
	addEventListener("keydown", onKeyDown);
	for (const type of ["input", "reset"]) addEventListener(type, giveUpWaits);
	adoptHooks.push(keepBoxes, () => queueMicrotask(checkAwaitedMatches));
}
