// Decides when a form that saves itself may show an update, although it was rendered again with the user's entries. Other
// forms keep their shape until their submit is accepted.

import { fieldsOf } from "../fields/fields.js";
import { dom } from "../page/dom.js";

/** @type {WeakSet<Element>} the forms that save themselves, and to which no answer has given other fields or options */
export const storedShapes = new WeakSet();

/** @param {Element} form */
const ownFieldsOf = (form) => fieldsOf(form).filter(({ name }) => name && !name.startsWith("_ls_"));

/** @param {import("../fields/fields.js").Field} field @returns {string[]} */
const optionsOf = (field) => [...(field.options ?? [])].map(({ value }) => value);

/** Returns the fields and options of a form, as a text to compare. @param {Element} form */
export const shapeOf = (form) => JSON.stringify(ownFieldsOf(form).map((field) => [field.name, optionsOf(field)]));

/**
 * Reports whether a rendering has each field of a form, and each option that is chosen in it.
 * @param {Element} form
 * @param {Element} rendering
 */
export function hasRoomFor(form, rendering) {
	const offered = new Map(ownFieldsOf(rendering).map((field) => [field.name, optionsOf(field)]));
	return ownFieldsOf(form).every((field) => {
		const options = offered.get(field.name);
		return options && [...(dom(field).selectedOptions ?? [])].every(({ value }) => options.includes(value));
	});
}
