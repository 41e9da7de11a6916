// A checkbox with data-ls-selection selects a row of a list. The check belongs to that row and not to the form, whose
// action can change with each search.

import { all, dom } from "../page/dom.js";

/** Selects the checkboxes of rows. */
export const ROW_BOX = "input[type=checkbox][data-ls-selection]";

/** @returns {HTMLInputElement[]} */
const rowBoxes = () => all(document.documentElement, `${ROW_BOX}:enabled`);

/** @param {HTMLInputElement} box */
function keyOf({ form, name, value }) {
	return JSON.stringify([dom(form)?.id, name, value]);
}

/**
 * Notes which rows are checked.
 * @returns {() => void} gives each row that the page still shows the state that it had
 */
export function keepCheckedRows() {
	const states = new Map(rowBoxes().map((box) => [keyOf(box), box.checked]));
	return () => {
		for (const box of rowBoxes()) box.checked = states.get(keyOf(box)) ?? box.checked;
	};
}

/**
 * Returns the question that a submit of checked rows asks, or "" for any other submit.
 * @param {HTMLFormElement} form
 * @param {Element | null} [button]
 * @returns {string}
 */
export function questionAboutRows(form, button) {
	const question = button?.getAttribute("data-ls-confirm") ?? dom(form).getAttribute("data-ls-confirm");
	return question && rowBoxes().some((box) => box.form === form) ? question : "";
}
