// What a field is and contains, and what the user has toggled.

import { dom } from "../page/dom.js";

/** @typedef {any} Field an input, textarea or select, each of which has other properties */

/** @typedef {string | boolean | string[]} Value a text, whether a box is checked, or the chosen options */

/**
 * This attribute marks a details or dialog that was opened or closed after its last rendering. Its value says whether
 * it was rendered open.
 */
export const TOGGLED = "data-ls-toggled";

/** Sees every change of an open attribute. The parser's are none. */
export const toggles = new MutationObserver((records) => {
	for (const { target, oldValue } of records) {
		const element = /** @type {Element} */ (target);
		if (dom(element).matches(`:is(details,dialog):not([${TOGGLED}])`))
			element.setAttribute(TOGGLED, String(oldValue !== null));
	}
});

/** Selects the hidden field in which a form records what it shows. internal/form/shown.go defines its value. */
export const SHOWN = "input[name=_ls_shown]";

/** Marks a file input that was rendered with its stored files. Its value is a mark of them and their names, or "". */
export const STORED_FILE = "data-ls-file";

const FIELDS = "input,textarea,select";
/** Selects editors, which are elements whose content the user can edit. */
export const EDITOR = "[contenteditable]:not([contenteditable=false])";
/** Selects everything that the user can enter something into. */
export const ENTRIES = `${FIELDS},${EDITOR}`;

/**
 * Reports whether a target is an input, textarea or select. The properties `type`, `name`, `value` and `options` of any
 * other element can mean anything.
 * @param {unknown} target
 */
export const isField = (target) =>
	target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement || target instanceof HTMLSelectElement;

/** Returns the name of a field or of a web component, or "". @param {Element} element @returns {string} */
export function nameOf(element) {
	const { name } = dom(element);
	return typeof name === "string" ? name : (dom(element).getAttribute("name") ?? "");
}

/** Reports whether a field is a checkbox or a radio button. @param {Field} field */
export const isTick = (field) => field instanceof HTMLInputElement && /^(checkbox|radio)$/.test(field.type);

/** Returns a field's value, which restore accepts. @param {Field} field @returns {Value} */
export const entered = (field) =>
	field.localName === "select"
		? [...field.selectedOptions].map((option) => option.value)
		: isTick(field)
			? field.checked
			: field.value;

/** @param {ParentNode} form `form.elements` can be hidden by a control of that name @returns {Field[]} */
export const fieldsOf = (form) => [...dom(form).querySelectorAll(FIELDS)];

/**
 * Returns the form that a target belongs to: itself, the form that owns a native control, or else the form that a
 * custom element names in its attribute form, or the form around it. The property `form` of a custom element can be
 * anything, and is not read.
 * @param {EventTarget | null | undefined} target
 * @returns {HTMLFormElement | null}
 */
export function formOf(target) {
	if (target instanceof HTMLFormElement) return target;
	if (!(target instanceof Element)) return null;
	if (target.matches(`${FIELDS},button,fieldset,output,object`)) {
		return /** @type {HTMLInputElement} */ (target).form ?? null;
	}
	const id = target.localName.includes("-") && target.getAttribute("form");
	const form = id ? dom(document).getElementById(id) : target.closest("form");
	return form instanceof HTMLFormElement ? form : null;
}

/** Starts to follow what the user opens and closes. Called once. */
export function watchToggles() {
	toggles.observe(document, { subtree: true, attributeFilter: ["open"], attributeOldValue: true });
}
