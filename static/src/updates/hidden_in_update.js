// Keeps the values that scripts have put into hidden inputs while an update changes them (K5). Each value is written
// into the new rendering for the time of the update, so the morph leaves it as it is.

import { FORM } from "../fields/errors.js";
import { formOf } from "../fields/fields.js";
import { HIDDEN } from "../fields/hidden_entries.js";
import { pairHidden } from "../fields/identity.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { hasSent, isChangedSinceSent, reportConflict } from "../fields/sent.js";
import { allWithPortals, baseOf, isMerged, twinOf, WHOLE } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden, isRenderedHidden, renderedHidden, setHiddenNotes } from "../page/hidden_rendered.js";
import { lineageOf } from "../page/record.js";

/**
 * @typedef {object} Passage what an update does with one hidden input
 * @property {HTMLInputElement} input of the page
 * @property {Element} [base] of that input, which can get another twin
 * @property {string} value that it has afterwards
 * @property {import("../page/hidden_rendered.js").HiddenNotes} notes that it has afterwards
 * @property {boolean} hasConflict
 */

/** @type {WeakMap<Element, Map<HTMLInputElement, HTMLInputElement>>} by rendering: its inputs by those of the page */
const knownPairs = new WeakMap();

const isScripted = (/** @type {HTMLInputElement} */ input) => input.value !== renderedHidden(input);
const isUpdated = (/** @type {HTMLInputElement} */ input) => !!input.form && !input.closest("[data-ls-keep]");

/**
 * Says which hidden inputs are the same in a rendering whose origin the caller knows.
 * @param {Element} fresh
 * @param {Map<HTMLInputElement, HTMLInputElement>} pairs its inputs by those of the page
 */
export function setHiddenPairs(fresh, pairs) {
	knownPairs.set(fresh, pairs);
}

/** Reports whether the server has made a rendering from the entries of its form. @param {Element} fresh */
export const isAnswer = (fresh) => knownPairs.has(fresh);

/** Takes note that the server has rendered the values that the hidden inputs in an element have. @param {Element} root */
export function receiveHidden(root) {
	for (const input of allWithPortals(root, HIDDEN)) {
		const isCompared = isUpdated(input) && isRenderedHidden(input) && (baseOf(input) || !isMerged(input));
		if (isCompared && isScripted(input)) setHiddenNotes(input, { rendered: input.value, type: "hidden" });
	}
}

/**
 * Returns the hidden inputs whose values an update could lose, each with its rendering.
 * @param {Element} root
 * @param {Element} fresh
 * @param {(element: Element) => any} shown
 * @returns {[HTMLInputElement, HTMLInputElement][]}
 */
function findPairs(root, fresh, shown) {
	const inputs = all(root, "input:not([name^=_ls_])").filter((one) => isHidden(shown(one)) && isUpdated(shown(one)));
	const wanted = inputs.filter((one) => isScripted(shown(one)) || isChangedSinceSent(shown(one)));
	return pairHidden(root, inputs, fresh, wanted).map(([one, rendering]) => [shown(one), rendering]);
}

/** The hidden inputs of an element during one update of it. */
export class HiddenValues {
	#current;
	/** @type {Map<HTMLInputElement, Passage>} by the inputs of the rendering */
	#passages = new Map();
	/** @type {Map<HTMLInputElement, {fresh: HTMLInputElement, before: string}>} by the inputs that the update changes */
	#updated = new Map();
	/** @type {[HTMLInputElement, string | null][]} the inputs of the rendering that have a script's value, with their own */
	#written = [];

	/**
	 * @param {Element} root an element of the page, or its base
	 * @param {Element} fresh its rows have the names of those in root
	 * @param {(element: Element) => Element} shown returns the element of the page for one in root
	 */
	constructor(root, fresh, shown) {
		this.#current = shown(root);
		for (const [input, rendering] of knownPairs.get(fresh) ?? findPairs(root, fresh, shown)) {
			if (!isUpdated(input) || !isSameRecord(input, rendering)) continue;
			const passage = pass(input, rendering);
			this.#passages.set(rendering, passage);
			// The base of an input that a script has hidden has the rendered value.
			const isCompared = root === this.#current || isHidden(baseOf(input));
			if (passage.value === passage.notes.rendered || !isCompared) continue;
			this.#written.push([rendering, rendering.getAttribute("value")]);
			// Rows are identified by their rendered values.
			setHiddenNotes(rendering, { rendered: passage.notes.rendered, type: rendering.type });
			rendering.setAttribute("value", passage.value);
		}
	}

	/** Notes that the update changes a hidden input. @param {HTMLInputElement} input @param {any} fresh */
	update(input, fresh) {
		this.#updated.set(input, { fresh, before: input.value });
	}

	/** Ends the update. */
	finish() {
		const inputs = new Map();
		for (const [input, { fresh }] of this.#updated) {
			inputs.set(fresh, input);
			if (!this.#passages.has(fresh)) takeRendering(input, fresh);
		}
		for (const [fresh, passage] of this.#passages) {
			const input = inputs.get(fresh)?.isConnected ? inputs.get(fresh) : this.#successorOf(passage);
			if (input) settle(input, passage);
		}
		for (const [input, { before }] of this.#updated) {
			// A widget can watch the property, and the morph sets the attribute.
			const { value } = input;
			if (value !== before && Object.hasOwn(input, "value")) input.value = value;
		}
		for (const [rendering, value] of this.#written) {
			if (value === null) rendering.removeAttribute("value");
			else rendering.setAttribute("value", value);
		}
	}

	/** Returns an input, or the copy of its rendering that has replaced it. @param {Passage} passage */
	#successorOf({ input, base, value }) {
		if (input.isConnected) return this.#updated.has(input) ? undefined : input;
		if (twinOf(base)?.isConnected) return twinOf(base);
		const isCopy = (/** @type {HTMLInputElement} */ other) =>
			other.name === input.name && other.value === value && (!isHidden(other) || !isScripted(other));
		return all(this.#current, "input").find(isCopy);
	}
}

/** Reports whether a rendering would send an input for the same record. @param {Element} input @param {Element} fresh */
function isSameRecord(input, fresh) {
	const forms = [formOf(input), formOf(fresh)];
	if (!forms[1]) return true; // the update has only a part of the form
	if (dom(forms[1]).matches(FORM)) return lineageOf(forms[0] ?? input) === lineageOf(forms[1]);
	const [action, freshAction] = forms.map((form) => dom(/** @type {HTMLFormElement} */ (form)).getAttribute("action"));
	const [id, freshID] = forms.map((form) => {
		const ids = dom(/** @type {HTMLFormElement} */ (form)).querySelectorAll("input[type=hidden][name=id]");
		return ids.length === 1 && ids[0] !== input && ids[0] !== fresh && renderedHidden(ids[0]);
	});
	return action === freshAction && (!id || !freshID || id === freshID);
}

/**
 * Decides whether an input keeps the value of a script or takes that of its rendering.
 * @param {HTMLInputElement} input
 * @param {HTMLInputElement} fresh
 * @returns {Passage}
 */
function pass(input, fresh) {
	const [old, base] = [hiddenNotesOf(input), baseOf(input)];
	const rendered = fresh.getAttribute("value") ?? "";
	if (rendered === old.rendered) return { input, base, value: input.value, notes: old, hasConflict: false };
	// A form that is being sent can get what the handler has made of its earlier value.
	const isBusy = !!dom(input.form)?.ariaBusy;
	const isWrittenSince = isChangedSinceSent(input) && (hasSent(input, rendered) || isBusy);
	const isProtected = input.closest(WHOLE) || dom(input.form)?.hasAttribute("data-ls-edit");
	// The user can have removed what they have sent, so that the input has its old rendered value again.
	const isTakenBack = isBusy && old.beforeUse !== undefined && isWrittenSince && hasSent(input, rendered);
	const isEntry = hasEntry(input) || isTakenBack;
	const stays = isEntry && !!(isProtected || isWrittenSince) && input.value !== rendered;
	const notes = { ...old, rendered, beforeUse: stays ? rendered : undefined };
	return { input, base, value: stays ? input.value : rendered, notes, hasConflict: stays };
}

/** @param {HTMLInputElement} input @param {HTMLInputElement} fresh */
function takeRendering(input, fresh) {
	const old = hiddenNotesOf(input);
	const rendered = fresh.getAttribute("value") ?? "";
	if (old.rendered !== rendered) {
		setHiddenNotes(input, { rendered, type: fresh.type });
		notesOf(input).sent = undefined; // it differs from what it has sent, but the user has not changed it
	}
	if (input.value !== rendered) input.value = rendered;
}

/** @param {HTMLInputElement} input @param {Passage} passage */
function settle(input, { input: original, value, notes, hasConflict }) {
	if (input.type === "hidden") setHiddenNotes(input, notes);
	else input.defaultValue = notes.rendered; // the update has undone the widget that had hidden it
	if (input.value !== value) input.value = value;
	notesOf(input).sent = notesOf(original).sent;
	if (hasConflict) reportConflict(input, notes.rendered);
}
