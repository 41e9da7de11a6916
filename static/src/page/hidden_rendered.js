// Remembers what the server has rendered in hidden inputs. A script that sets the value of a hidden input also sets its
// attribute, so the element itself does not tell.

import { twinOf } from "./base.js";
import { all } from "./dom.js";
import { withInertData } from "./html.js";
import { originalType } from "./types.js";

/**
 * @typedef {object} HiddenNotes
 * @property {string} rendered the value that the server has last rendered
 * @property {string} type the rendered type. A date picker can hide a text input.
 * @property {string} [beforeUse] its value when the user began to use its form
 * @property {boolean} [isFromAnswer] the server has derived its value from the form's entries
 */

/** @type {WeakMap<Element, HiddenNotes>} */
const byElement = new WeakMap();

/** @type {MutationObserver | undefined} */
let observer;

/** @param {unknown} node @returns {node is HTMLInputElement & {type: "hidden"}} */
export const isHidden = (node) => node instanceof HTMLInputElement && node.type === "hidden";

/** Creates the notes of each input that is changed for the first time. @param {MutationRecord[]} changes */
function noteChanges(changes) {
	/** @type {Map<HTMLInputElement, Record<string, string | null>>} */
	const originals = new Map();
	for (const { target, attributeName, oldValue } of changes) {
		if (!isHidden(target) || byElement.has(target)) continue;
		originals.set(target, { [String(attributeName)]: oldValue, ...originals.get(target) });
	}
	for (const [input, { value = input.value, type = "hidden" }] of originals) {
		byElement.set(input, { rendered: value ?? "", type: type?.toLowerCase() ?? "text" });
	}
}

/** Returns the notes of a hidden input or of its base. @param {HTMLInputElement} node @returns {HiddenNotes} */
function read(node) {
	const input = twinOf(node) ?? node;
	noteChanges(observer?.takeRecords() ?? []);
	return byElement.get(input) ?? { rendered: input.value, type: input.type };
}

/** Returns the notes of a hidden input of the page, which the caller may change. @param {HTMLInputElement} input */
export function hiddenNotesOf(input) {
	const notes = read(input);
	byElement.set(input, notes);
	return notes;
}

/** @param {HTMLInputElement} input @param {HiddenNotes} notes */
export function setHiddenNotes(input, notes) {
	byElement.set(input, notes);
}

/** Returns the value with which a hidden input was rendered. @param {HTMLInputElement} input */
export const renderedHidden = (input) => (input.name.startsWith("_ls_") ? input.value : read(input).rendered);

/** Returns the type with which a hidden input was rendered. @param {HTMLInputElement} input */
export const renderedType = (input) => read(input).type;

/** Reports whether the server has hidden an input, and not a script. @param {HTMLInputElement} input */
export const isRenderedHidden = (input) => renderedType(input) === "hidden";

/** Gives the hidden inputs in a base their rendered values, before it gets a new twin. @param {Node} base */
export function undoScripts(base) {
	for (const input of base instanceof Element ? all(base, "input[type=hidden]") : []) {
		if (input.value !== renderedHidden(input)) input.value = renderedHidden(input);
	}
}

/**
 * Copies a node of the page or its base into another document, with its hidden inputs and its types as the server has rendered them.
 * @template {Node} T
 * @param {T} node
 * @param {Document} into
 * @returns {T}
 */
export function importRendered(node, into) {
	const copy = withInertData(into.importNode(node, true));
	if (!(node instanceof Element && copy instanceof Element)) return copy;
	const copies = all(copy, "input");
	for (const [i, input] of all(node, "input").entries()) {
		if (originalType(input) !== input.type) copies[i].type = originalType(input);
		if (!isHidden(input)) continue;
		const rendered = renderedHidden(input);
		if (!isRenderedHidden(input)) copies[i].type = renderedType(input);
		if (input.value !== rendered) copies[i].setAttribute("value", rendered);
	}
	return copy;
}

/** Starts to follow what scripts do to hidden inputs. Called once. */
export function watchHidden() {
	observer = new MutationObserver(noteChanges);
	observer.observe(document, { subtree: true, attributeFilter: ["value", "type"], attributeOldValue: true });
}
