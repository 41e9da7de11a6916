// Reads and writes the errors at the fields of a form, in the markup of views.Field and views.FieldError. The page
// is the only place that has them.

import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { isAboutSame, lineageOf } from "../page/record.js";
import { fieldsOf } from "./fields.js";
import { groupBy } from "./identity.js";

/** @typedef {Map<string, string>} Errors texts by the names of fields; "" if the text is in the form's alert */

export const FORM = "form[data-ls-form]";
export const AUTOSAVES = "form[data-ls-autosaves]";
export const STEP = "[data-ls-step]";

/** @typedef {{url: URL, submitter?: any}} Refused the address and the button of a submit */

/** @type {WeakMap<Element, Refused | undefined>} */
const refusals = new WeakMap();

/** Notes which submit the errors of a form are about, or forgets it. @param {Element} form @param {Refused} [submit] */
export function setRefused(form, submit) {
	refusals.set(form, submit && { url: submit.url, submitter: submit.submitter });
}

/** @param {Element} form */
export const refusedOf = (form) => refusals.get(form);

/** @param {Element} form */
export const idOf = (form) => /** @type {string} */ (dom(form).getAttribute("data-ls-form"));

/** @param {Element} form @returns {HTMLElement[]} its places for errors */
export const placesOf = (form) => [...dom(form).querySelectorAll("[data-ls-error]")];

/** @param {Element} form @param {string} name */
const errorID = (form, name) => `ls-${idOf(form)}-${name.replaceAll(" ", "%20")}`;

/** @param {Element} field */
const descriptionsOf = (field) => field.getAttribute("aria-describedby")?.split(/\s+/) ?? [];

/**
 * Returns the first error of each field in a list of the server.
 * @param {{field: string, message: string}[]} fields
 * @returns {Errors}
 */
export function toErrors(fields) {
	const errors = new Map();
	for (const { field, message } of fields) if (!errors.has(field)) errors.set(field, message ?? "");
	return errors;
}

/** @param {Element} form @returns {Errors} what it shows */
export function errorsOf(form) {
	const errors = new Map();
	for (const field of fieldsOf(form))
		if (descriptionsOf(field).includes(errorID(form, field.name))) errors.set(field.name, "");
	for (const place of placesOf(form)) if (place.textContent) errors.set(place.dataset.lsError, place.textContent);
	return errors;
}

/**
 * Makes a form show exactly these errors. Attributes that the application has written stay.
 * @param {Element} form
 * @param {Errors} errors
 * @param {boolean} [isAloud] screen readers read each text that was not there before
 */
export function showErrors(form, errors, isAloud) {
	for (const place of placesOf(form)) {
		const name = place.dataset.lsError ?? "";
		const text = errors.get(name) ?? "";
		if (place.textContent === text) continue;
		setAttribute(place, "id", text && errorID(form, name));
		setAttribute(place, "role", text && isAloud ? "alert" : "");
		place.textContent = text;
	}
	for (const field of fieldsOf(form)) {
		const id = errorID(form, field.name);
		const descriptions = descriptionsOf(field);
		const isWrong = errors.has(field.name) && field.type !== "hidden";
		if (isWrong === descriptions.includes(id)) continue;
		setAttribute(field, "aria-invalid", isWrong ? "true" : "");
		setAttribute(
			field,
			"aria-describedby",
			(isWrong ? [id, ...descriptions] : descriptions.filter((other) => other !== id)).join(" "),
		);
	}
}

/** Gives a rendering the errors that its form shows. @param {Element} form @param {Element} fresh */
export function copyErrors(form, fresh) {
	showErrors(fresh, errorsOf(form));
	const aloud = new Set(placesOf(form).flatMap((place) => (place.role === "alert" ? place.dataset.lsError : [])));
	for (const place of placesOf(fresh)) if (aloud.has(place.dataset.lsError)) place.setAttribute("role", "alert");
}

/**
 * Sets an attribute, or removes it if the value is empty.
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
const setAttribute = (element, name, value) =>
	value ? element.setAttribute(name, value) : element.removeAttribute(name);

/**
 * Returns the forms in an element, each with its new rendering. That has the same record, and the same id or else the same
 * hidden values: an id changes with the position of a form, and with the filter of its list.
 * @param {Element} current
 * @param {Element} fresh
 * @returns {[HTMLFormElement, HTMLFormElement][]}
 */
export function pairForms(current, fresh) {
	const olds = groupBy(allWithPortals(current, FORM), lineageOf); // a component can be shown several times
	/** @type {Map<any, any>} by rendering */
	const pairs = new Map();
	const renderings = all(fresh, FORM);
	for (const isSame of [hasSameID, isAboutSame]) {
		for (const rendering of renderings.filter((one) => !pairs.has(one))) {
			const forms = olds.get(lineageOf(rendering)) ?? [];
			const index = forms.findIndex((form) => isSame(form, rendering));
			if (index >= 0) pairs.set(rendering, forms.splice(index, 1)[0]);
		}
	}
	return [...pairs].map(([rendering, form]) => [form, rendering]);
}

/** @param {Element} form @param {Element} other */
const hasSameID = (form, other) => idOf(form) === idOf(other);
