// Remembers the type with which a text input was rendered. A script changes it to reveal a password, or to turn a text
// into a date. The input stays the same field.

import { twinOf } from "./base.js";

/** Matches the types whose inputs have no text of the user. page/hidden_rendered.js follows an input that a script hides. */
const WITHOUT_TEXT = /^(hidden|checkbox|radio|file|submit|reset|button|image)$/;

/** @type {WeakMap<Node, string>} */
const originals = new WeakMap();

/** @type {MutationObserver | undefined} */
let observer;

/** @param {MutationRecord[]} changes */
function noteChanges(changes) {
	for (const { target, oldValue } of changes) {
		if (target instanceof HTMLInputElement && !originals.has(target)) originals.set(target, oldValue ?? "text");
	}
}

/**
 * Returns the type of a field or of its base, as it was before a script has changed how the text is shown.
 * @param {{type: string}} field
 * @returns {string}
 */
export function originalType(field) {
	noteChanges(observer?.takeRecords() ?? []);
	const original = originals.get(twinOf(field) ?? field)?.toLowerCase();
	return original && ![original, field.type].some((type) => WITHOUT_TEXT.test(type)) ? original : field.type;
}

/** Starts to follow the types of inputs. Called once. */
export function watchTypes() {
	observer = new MutationObserver(noteChanges);
	observer.observe(document, { subtree: true, attributeFilter: ["type"], attributeOldValue: true });
}
