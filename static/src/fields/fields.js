// What a field is and contains, and what the user has toggled.

import { dom } from "../page/dom.js";

/** @typedef {any} Field an input, textarea or select, each of which has other properties */

/** @type {WeakSet<any>} fields that the user has sent and not edited since: updates apply even if they have the focus */
export const sent = new WeakSet();

/** This attribute marks a details or dialog that was opened or closed after its last rendering. Its value says whether it was rendered open. */
export const TOGGLED = "data-ls-toggled";

/** Sees every change of an open attribute. The parser's are none. */
export const toggles = new MutationObserver((records) => {
	for (const { target, oldValue } of records) {
		const element = /** @type {Element} */ (target);
		if (dom(element).matches(`:is(details,dialog):not([${TOGGLED}])`)) element.setAttribute(TOGGLED, String(oldValue !== null));
	}
});

const FIELDS = "input,textarea,select";
/** Selects everything that the user can enter something into. */
export const ENTRIES = FIELDS + ",[contenteditable]:not([contenteditable=false])";

/** @param {Field} field */
export const isTick = (field) => /^(checkbox|radio)$/.test(field.type);

/** Returns a field's value, which restore accepts. */
export const entered = (/** @type {any} */ field) =>
	field.localName === "select"
		? [...field.selectedOptions].map((option) => option.value)
		: isTick(field)
			? field.checked
			: field.value;

/** @param {ParentNode} form `form.elements` can be hidden by a control of that name @returns {Field[]} */
export const fieldsOf = (form) => [...dom(form).querySelectorAll(FIELDS)];

/**
 * Returns the form that a target belongs to: itself, the form that owns a native control, or else the form that a custom element
 * names in its attribute form, or the form around it. The property `form` of a custom element can be anything, and is not read.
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

/** Starts to follow what the user enters and toggles. Called once. */
export function watchFields() {
	toggles.observe(document, { subtree: true, attributeFilter: ["open"], attributeOldValue: true });
}
