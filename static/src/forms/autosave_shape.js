// Decides when a form that saves itself may show an update, although it was rendered again with the user's entries. Other
// forms keep their shape until their submit is accepted.

import { fieldsOf, isTick, nameOf } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { notesOf } from "../fields/notes.js";
import { dom } from "../page/dom.js";
import { controlsOf, tokenInputsOf } from "./controls.js";
import { idNameOf, rowOf } from "./list_cells.js";

/** @type {WeakSet<Element>} the forms that save themselves, and to which no answer has given other fields or options */
export const storedShapes = new WeakSet();

/** @param {Element} form */
const ownFieldsOf = (form) => fieldsOf(form).filter(({ name }) => name && !name.startsWith("_ls_"));

/** @param {import("../fields/fields.js").Field} field @returns {string[]} */
const optionsOf = (field) => [...(field.options ?? [])].map(({ value }) => value);

/** Returns the fields and options of a form, as a text to compare. @param {Element} form */
export const shapeOf = (form) => JSON.stringify(ownFieldsOf(form).map((field) => [field.name, optionsOf(field)]));

/**
 * Returns the fields in those rows of lists with ids that the user has saved and left. The stored list can have them
 * elsewhere, and lacks those that another person has removed.
 * @param {Element} form
 */
function finishedCellsOf(form) {
	const lists = [...tokenInputsOf(form)].filter(([, { value }]) => idNameOf(value));
	const rows = lists.flatMap(([list]) => [
		...groupBy(controlsOf(form, list), (cell) => rowOf(list, nameOf(cell))).values(),
	]);
	const isInUse = (/** @type {any} */ cell) => cell === document.activeElement || notesOf(cell).awaitsSave;
	const isFilled = (/** @type {any} */ cell) => !isTick(cell) && /[^0]/.test(cell.value);
	return new Set(rows.filter((cells) => !cells.some(isInUse) && cells.some(isFilled)).flat());
}

/**
 * Reports whether a rendering has each field of a form that the user may still need, and each option that is chosen in it.
 * @param {Element} form
 * @param {Element} rendering
 */
export function hasRoomFor(form, rendering) {
	const offered = new Map(ownFieldsOf(rendering).map((field) => [field.name, optionsOf(field)]));
	const finished = finishedCellsOf(form);
	return ownFieldsOf(form).every((field) => {
		if (finished.has(field)) return true;
		const options = offered.get(field.name);
		return options && [...(dom(field).selectedOptions ?? [])].every(({ value }) => options.includes(value));
	});
}
