// The search field of views.Picker. Its boxes are ordinary ones, which come from rendering the form again.

import { isChangedSince } from "../fields/snapshot.js";
import { adoptHooks } from "../forms/adopt.js";
import { all, dom } from "../page/dom.js";

const PICKER = "[data-ls-picker]";

/** Enter checks the record that the text names, and does not submit the form without it. @param {KeyboardEvent} event */
function onKeyDown(event) {
	const search = event.target;
	if (event.key !== "Enter" || event.isComposing || !(search instanceof HTMLInputElement)) return;
	const picker = search.type === "search" && search.closest(PICKER);
	if (!picker) return;
	event.preventDefault();
	const isAnswered = picker.querySelector("[data-ls-results]")?.getAttribute("data-ls-results") === search.value;
	const match = picker.querySelector("[data-ls-match]");
	if (!isAnswered || !(match instanceof HTMLInputElement)) return;
	if (!match.checked) match.click();
	search.select(); // the next text replaces it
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
	adoptHooks.push(keepBoxes);
}
