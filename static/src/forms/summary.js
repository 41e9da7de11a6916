// Puts the name and the value of an edit field into words.

import { isField, isTick, nameOf, STORED_FILE } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { baseOf, WHOLE } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { attribute, inert, parse } from "../page/html.js";
import { translate } from "../page/translate.js";
import { controlsOf, textsOf } from "./controls.js";
import { rowOf } from "./list_cells.js";

const NOT_LABEL = "select,textarea,button,small,[data-ls-error],[data-ls-conflict]";
/** Matches the HTML that an editor keeps in a hidden input. */
const MARKUP = /<\/[a-z][a-z\d]*>/i;
/** Selects the elements that separate words. */
const BLOCKS = "br,div,p,li,dt,dd,td,th,pre,blockquote,figure,h1,h2,h3,h4,h5,h6";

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

/**
 * Returns the number of a row in its list, and the first words in its lines of text and selects.
 * @param {Element} form
 * @param {string} list
 * @param {string} row its name
 * @param {string} [idName] of the cell with its id
 */
export function describeRow(form, list, row, idName) {
	const rows = new Set(controlsOf(form, list).map((control) => rowOf(list, nameOf(control))));
	const isLine = (/** @type {any} */ { name, type, value }) =>
		value && name !== `${row}.${idName}` && !/hidden|file|checkbox|radio|textarea/.test(type);
	const texts = controlsOf(form, row).flatMap((control) => (isLine(control) ? wordsOf(form, control) : []));
	const title = texts.find((text) => /\p{L}/u.test(text));
	return [...rows].indexOf(row) + 1 + (title ? ` (${title})` : "");
}

/** Returns what the user knows an edit field as, or else its name. @param {Element} form @param {string} name */
export function describeField(form, name) {
	const rendered = baseOf(form) ?? form; // widgets hide inputs, and take their labels
	const controls = controlsOf(rendered, name);
	const visible = controls.filter((control) => control.type !== "hidden");
	const parts = visible[0] ? visible : controls.flatMap((input) => widgetOf(rendered, input));
	const isSingle = !visible[1] && controls.every((control) => nameOf(control) === name);
	const labels = parts.filter((part) => isSingle || !isTick(part)).map((part) => labelOf(rendered, part));
	const distinct = [...new Set(labels)].filter(Boolean);
	const legend = textOf(controls[0]?.closest("fieldset")?.querySelector("legend"));
	return (isSingle ? distinct[0] || legend : legend || distinct.join(", ")) || name;
}

/**
 * Returns a hidden input with the elements that can have its label: an editor that names it, and all in its wrapper.
 * @param {Element} form
 * @param {Element} input
 * @returns {Element[]}
 */
function widgetOf(form, input) {
	const editors = input.id ? all(form, `[input="${CSS.escape(input.id)}"]`) : [];
	const whole = input.closest(WHOLE);
	return [input, ...editors, ...(whole && !dom(whole).contains(form) ? all(whole, ":not(button,button *)") : [])];
}

/** @param {Element} form @param {any} control @returns {string[]} */
function wordsOf(form, control) {
	if (control.type === "file") return [attribute(control, STORED_FILE).replace(/^\S+ /, "")];
	if (isTick(control)) return control.checked ? [labelOf(form, control) || control.value] : [];
	if (control instanceof HTMLSelectElement) return [...control.selectedOptions].map((option) => option.label);
	if (control.type === "hidden" && MARKUP.test(control.value)) return [textOfHTML(control.value) || control.value];
	return textsOf(control)
		.slice(0, isField(control) ? undefined : 1)
		.map((text) => text.trim());
}

/** @param {string} html is parsed without running or loading anything */
function textOfHTML(html) {
	const root = parse(html);
	for (const part of root.querySelectorAll("script,style")) part.remove();
	for (const block of root.querySelectorAll(BLOCKS)) block.replaceWith(" ", ...block.childNodes, " ");
	return (root.textContent ?? "").trim().replace(/\s+/g, " ");
}

/** @param {Element} form @param {Element} control @returns {string} */
export function labelOf(form, control) {
	if (control.localName === "label") return textOf(control);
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
