// Decides which values that scripts have put into hidden inputs are entries of the user. A widget writes its value
// after the user has begun to use the form. A time zone or a token is there before.

import { baseOf, isMerged, WHOLE } from "../page/base.js";
import { all, dom, isVisible } from "../page/dom.js";
import { hiddenNotesOf, isHidden } from "../page/hidden_rendered.js";
import { isCSRFName } from "../page/middleware.js";
import { formOf } from "./fields.js";
import { noteFirstLocks } from "./locks.js";

/** Selects the hidden inputs of the application. */
export const HIDDEN = "input[type=hidden]:not([name^=_ls_])";

const SUBMITTER = "button:not([type=button],[type=reset]),input:is([type=submit],[type=image])";
const GESTURES = "pointerdown mousedown pointerup mouseup touchend click keydown beforeinput input change drop";

/** @type {Event | undefined} the last event that the user has caused */
let gesture;
/** @type {WeakMap<Element, WeakSet<Element>>} the elements of each form when the user began to use it */
const firstElements = new WeakMap();
/** @type {WeakMap<Element, Set<Element>>} the hidden inputs of each form when its submit began, until the user goes on */
const beforeSubmit = new WeakMap();
/** @type {WeakSet<Element>} the hidden inputs that scripts have added during a submit */
const forSubmit = new WeakSet();

/** Reports whether a field with this name can hold an entry of the user. @param {string} name */
export const canBeEntry = (name) => !name.startsWith("_ls_") && !isCSRFName(name);

/** Reports whether a hidden input has a value that the user has entered through a widget. @param {HTMLInputElement} input */
export function hasHiddenEntry(input) {
	const { rendered, beforeUse } = hiddenNotesOf(input);
	return beforeUse !== undefined && input.value !== beforeUse && input.value !== rendered;
}

/** Gives a hidden input a value as an entry of the user. @param {HTMLInputElement} input @param {string} value */
export function enterHidden(input, value) {
	const notes = hiddenNotesOf(input);
	notes.beforeUse = notes.rendered;
	if (input.value !== value) input.value = value;
}

/** Gives a hidden input its rendered value. @param {HTMLInputElement} input */
export function discardHidden(input) {
	const notes = hiddenNotesOf(input);
	notes.beforeUse = undefined;
	if (input.value !== notes.rendered) input.value = notes.rendered;
}

/** @param {HTMLFormElement} form @returns {HTMLInputElement[]} its hidden inputs that can have an entry */
const inputsOf = (form) => [...dom(form).elements].filter(isHidden).filter(({ name }) => canBeEntry(name));

/** @param {Event} event */
function onGesture(event) {
	// A browser that restores values sends events for them, before the user has done anything.
	if (!event.isTrusted || (/^(input|change)$/.test(event.type) && !gesture)) return;
	gesture = event;
	const form = formOf(event.target);
	if (!form) return;
	noteFirstLocks(form);
	beforeSubmit.delete(form);
	if (event.type === "click" && dom(event.target).closest(SUBMITTER)) onSubmit(event);
	for (const input of inputsOf(form)) hiddenNotesOf(input).beforeUse ??= input.value;
	if (baseOf(form) && !firstElements.has(form)) firstElements.set(form, new WeakSet(all(form, "*")));
}

/** Reports whether an element has come after the user began to use a form. @param {Element} form @param {Element} element */
export const isAddedInUse = (form, element) => firstElements.get(form)?.has(element) === false;

/** A script can stop a submit, and send the form later. @param {Event} event */
function onSubmit({ target }) {
	const form = formOf(target);
	if (!form) return;
	noteFirstLocks(form);
	if (!beforeSubmit.has(form)) beforeSubmit.set(form, new Set(inputsOf(form)));
}

/**
 * Returns the hidden inputs that scripts have added for this submit or an earlier one, such as the token of a payment
 * provider. The next submit gets new ones. A merged form has none.
 * @param {HTMLFormElement} form
 * @returns {HTMLInputElement[]}
 */
export function addedForSubmit(form) {
	const before = beforeSubmit.get(form);
	if (!before || !baseOf(form) || isMerged(form)) return [];
	const added = inputsOf(form).filter((input) => !baseOf(input) && !input.closest(`${WHOLE},[data-ls-keep]`));
	for (const input of added) if (!before.has(input)) forSubmit.add(input);
	return added.filter((input) => forSubmit.has(input));
}

/**
 * Returns the entries that a script has added to a form as further hidden inputs, such as tags, or in rows. A merged
 * form has none, because all that scripts add to it is theirs to remove.
 * @param {HTMLFormElement} form
 * @returns {Element[]} for each the input, or what was added around it
 */
export function addedEntriesOf(form) {
	const first = firstElements.get(form);
	if (!first || isMerged(form)) return [];
	const mustStay = (/** @type {Element} */ element) => {
		const controls = all(element, "input:not([type=hidden]),select,textarea");
		const isWidget = controls.length > 0 && !controls.some(({ name }) => name);
		return isWidget || all(element, "*").some(baseOf);
	};
	return inputsOf(form).flatMap((input) => {
		if (first.has(input) || !input.value || !dom(form).contains(input) || input.closest(`${WHOLE},[data-ls-keep]`))
			return [];
		if (dom(form).contains(input.closest("[data-ls]")?.parentNode ?? null)) return []; // an update can have added it
		let element = /** @type {Element} */ (input);
		while (!first.has(/** @type {Element} */ (dom(element).parentElement)))
			element = /** @type {Element} */ (dom(element).parentElement);
		return mustStay(element) ? [] : [element];
	});
}

/**
 * Counts it as use of a form if a listener for a gesture elsewhere changes its inputs, as that of a popup or a map does.
 * A button that opens the form only prepares it.
 * @param {MutationRecord[]} changes
 */
function onChanges(changes) {
	if (!gesture?.eventPhase) return;
	for (const { target: input, oldValue } of changes) {
		if (!isHidden(input) || !input.form || !canBeEntry(input.name)) continue;
		const overlay = input.closest("dialog,[popover]");
		const isOpener = overlay && !gesture.composedPath().includes(overlay);
		if (isOpener || !isVisible(input.form)) continue;
		hiddenNotesOf(input).beforeUse ??= oldValue ?? "";
	}
}

/** @type {WeakMap<Event, Map<HTMLInputElement, string>>} the entries of a form before the listeners for its reset */
const resets = new WeakMap();

/** @param {Event} event */
function beforeReset(event) {
	if (!(event.target instanceof HTMLFormElement)) return;
	const entered = inputsOf(event.target).filter(hasHiddenEntry);
	resets.set(event, new Map(entered.map((input) => [input, input.value])));
}

/** Clears the entries, except in widgets that have reset themselves or that updates leave alone. @param {Event} event */
function afterReset(event) {
	if (event.defaultPrevented || !(event.target instanceof HTMLFormElement)) return;
	for (const input of inputsOf(event.target)) {
		if (resets.get(event)?.get(input) === input.value && !input.closest("[data-ls-keep]")) discardHidden(input);
		else hiddenNotesOf(input).beforeUse = undefined;
	}
}

/** Follows the use and the resets of forms. Called once. */
export function watchHiddenEntries() {
	for (const type of GESTURES.split(" ")) addEventListener(type, onGesture, { capture: true, passive: true });
	new MutationObserver(onChanges).observe(document, {
		subtree: true,
		attributeFilter: ["value"],
		attributeOldValue: true,
	});
	addEventListener("submit", onSubmit, true);
	addEventListener("reset", beforeReset, true);
	addEventListener("reset", afterReset); // after the application's listeners, which can prevent it
}
