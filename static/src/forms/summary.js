// Puts the name and the value of an edit field into words.

import { isField, isTick, nameOf } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { dom } from "../page/dom.js";
import { inert } from "../page/html.js";
import { translate } from "../page/translate.js";
import { controlsOf, textsOf } from "./controls.js";

const NOT_LABEL = "select,textarea,button,[data-ls-error],[data-ls-conflict]";

/**
 * Returns what an edit field shows: the labels of options and boxes, and each row of a list.
 * @param {Element} form
 * @param {string} name
 */
export function describeValue(form, name) {
	const controls = controlsOf(form, name);
	const visible = controls.filter((control) => control.type !== "hidden");
	if (visible.length === 1 && visible[0].type === "checkbox" && visible[0].name === name) {
		return visible[0].checked ? translate("Yes") : translate("No");
	}
	const rows = groupBy(visible[0] ? visible : controls, (control) => nameOf(control).slice(name.length).split(".")[1]);
	const texts = [...rows.values()].map((row) => row.flatMap((control) => wordsOf(form, control)).filter(Boolean));
	return texts.flatMap((words) => (words[0] ? words.join(", ") : [])).join("; ");
}

/** Returns what the user knows an edit field as, or "". @param {Element} form @param {string} name */
export function describeField(form, name) {
	const controls = controlsOf(form, name).filter((control) => control.type !== "hidden");
	const [first] = controls;
	if (controls.length === 1 && nameOf(first) === name) return labelOf(form, first);
	return textOf(first?.closest("fieldset")?.querySelector("legend"));
}

/** @param {Element} form @param {any} control @returns {string[]} */
function wordsOf(form, control) {
	if (isTick(control)) return control.checked ? [labelOf(form, control) || control.value] : [];
	if (control instanceof HTMLSelectElement) return [...control.selectedOptions].map((option) => option.label);
	return textsOf(control)
		.slice(0, isField(control) ? undefined : 1)
		.map((text) => text.trim());
}

/** @param {Element} form @param {Element} control @returns {string} */
function labelOf(form, control) {
	const label = control.id && dom(form).querySelector(`label[for="${CSS.escape(control.id)}"]`);
	return control.getAttribute("aria-label") ?? textOf(label || control.closest("label"));
}

/** @param {Element | null} [label] */
function textOf(label) {
	if (!label) return "";
	const copy = inert.importNode(label, true);
	for (const part of copy.querySelectorAll(NOT_LABEL)) part.remove();
	return (copy.textContent ?? "").trim().replace(/\s+/g, " ");
}
