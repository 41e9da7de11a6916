// Keeps what the user has entered while an update changes the fields around it.

import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { ENTRIES, entered, isTick, sent } from "../fields/fields.js";
import { pairFields, takesInput } from "../fields/identity.js";
import { keyOf } from "../page/identities.js";
import { followItems } from "../fields/rows.js";
import { follow, isEdited, isField, pristine, restore } from "../fields/values.js";

export const FORM_STATE = "input[name=_ls_key],[data-ls-outcome]"; // only full page renders contain these; pushed forms never do
const EDITABLE = "[contenteditable]:not([contenteditable=false])";

/** @type {WeakMap<any, string>} the value of a focused field without an edit, which shows its new default when it loses the focus */
const outdated = new WeakMap();
/** @type {WeakSet<any>} fields that the user has typed in: their value does not follow their value attribute */
const typed = new WeakSet();
/** @type {WeakSet<Element>} contenteditable elements that the user has typed in, until a rendering contains the text */
const drafts = new WeakSet();
/** @type {WeakMap<Element, string>} the rendered HTML in a contenteditable element */
const rendered = new WeakMap();

const hasFocus = (/** @type {Element} */ element) => dom(element).contains(document.activeElement);
const isOpen = (/** @type {Element} */ field) => field.matches(":is(select:open)"); // browsers that do not know :open ignore what is inside :is
/** Returns where a field or contenteditable element is sent. @param {any} field @returns {string} */
const actionOf = (field) => dom(isField(field) ? field.form : dom(field).closest("form"))?.getAttribute("action") ?? "";
const words = (/** @type {Element} */ element) => dom(element).textContent.replace(/\s+/g, "");

/** Reports whether a field or contenteditable element contains something that the user has entered. @param {Element} field */
const hasInput = (field) => (isField(field) ? isEdited(field) && outdated.get(field) !== String(entered(field)) : drafts.has(field));

/** Reports whether the page contains anything that the user has entered but not sent. */
export const hasUnsaved = () => all(document.documentElement, ENTRIES).some(hasInput);

/** Copies the outcome and the key of each form into its new rendering, at the same position. The form's rows get the indexes of that rendering. */
function copyFormState(/** @type {Element} */ current, /** @type {Element} */ fresh) {
	for (const form of all(fresh, "form[data-ls-form]")) {
		const old = all(current, `form[data-ls-form="${CSS.escape(dom(form).getAttribute("data-ls-form"))}"]`)[0];
		if (old) followItems(old, form);
		const isKey = (/** @type {Element} */ part) => dom(part).localName === "input";
		const existing = [...dom(form).querySelectorAll(FORM_STATE)].map(isKey);
		for (const part of dom(old)?.querySelectorAll(FORM_STATE) ?? []) {
			if (existing.includes(isKey(part))) continue;
			const position = part.parentNode === old ? [...dom(old).childNodes].indexOf(part) : 0;
			dom(form).insertBefore(dom(fresh).ownerDocument.importNode(part, true), dom(form).childNodes[position] ?? null);
		}
	}
}

/**
 * Takes note of a new rendering, also of one that changes nothing. A draft that it contains is saved.
 * @param {Element} current
 * @param {Element} fresh
 */
export function receive(current, fresh) {
	for (const host of all(current, EDITABLE).filter((host) => drafts.has(host))) {
		const isSaved = (/** @type {Element} */ other) =>
			other.id === host.id && (other.innerHTML === host.innerHTML || (other.innerHTML !== rendered.get(host) && words(other) === words(host)));
		if (host.innerHTML !== rendered.get(host) && !all(fresh, EDITABLE).some(isSaved)) continue;
		drafts.delete(host);
		rendered.set(host, host.innerHTML);
	}
}

/** What the user has entered in an element before one update of it. */
export class Input {
	/** @type {Map<any, {value: any, edited: boolean, before: string}>} edited and focused fields, with their value and their default */
	#fields = new Map();
	/** @type {Element[]} those fields, and contenteditable elements with a draft or the focus */
	touched = [];
	/** @type {[Element, Element][]} the fields that the update changes, with their renderings */
	#updated = [];
	/** @type {Map<Element, string>} the action of the form of each touched element */
	#actions = new Map();

	/** @param {Element} current @param {Element} fresh */
	constructor(current, fresh) {
		copyFormState(current, fresh);
		receive(current, fresh);
		for (const field of all(current, ENTRIES)) {
			const edited = hasInput(field);
			if (!(edited || hasFocus(field)) || !takesInput(field)) continue;
			this.touched.push(field);
			this.#actions.set(field, actionOf(field));
			if (isField(field)) this.#fields.set(field, { value: entered(field), edited, before: String(entered(pristine(field))) });
		}
	}

	pairFields = pairFields;

	/** Reports whether only its siblings show what a node becomes, because it contains input and has no identity. @param {Node} [node] */
	isUnsure(node) {
		return !!node && !keyOf(node) && this.touched.some((field) => dom(node).contains(field));
	}

	/**
	 * Reports whether the fields in an element are other ones than those in a rendering with equal HTML.
	 * @param {Element} current
	 * @param {Element} fresh
	 * @param {Map<Element, Element>} pairs the elements of the page by their new renderings
	 * @param {Set<Element>} reserved elements that cannot become others
	 */
	hasOtherFields(current, fresh, pairs, reserved) {
		if (keyOf(fresh) && pairs.has(fresh)) return false;
		const news = all(fresh, ENTRIES);
		return all(current, ENTRIES).some((field, i) => pairs.get(news[i]) !== (reserved.has(field) ? field : undefined));
	}

	/** Ends the update. Fields get their values only now, when all options and limits are in place. */
	finish() {
		for (const [field, fresh] of this.#updated) this.#settle(field, fresh);
		for (const field of this.#fields.keys()) {
			if (!this.#hasOtherAction(field)) continue;
			outdated.delete(field);
			if (field.validity.badInput) field.value = ""; // its value is empty, although it shows text
			follow(field, field.type === "file" ? { value: "" } : pristine(field));
		}
	}

	/** Reports whether what the user has entered would be sent to another address than before the update. @param {Element} element */
	#hasOtherAction(element) {
		return this.#actions.has(element) && dom(element).isConnected && this.#actions.get(element) !== actionOf(element);
	}

	/**
	 * Prepares an element for its update, and returns why it must stay as it is for now.
	 * @param {any} element
	 * @param {any} fresh
	 * @returns {"open select" | "focused editor" | "draft" | undefined} the rendering is dropped for a draft, and waits for the others
	 */
	defers(element, fresh) {
		if (isField(element)) {
			if (element === document.activeElement && isOpen(element)) return "open select";
			this.#updated.push([element, fresh]);
			// After an assignment, a new default changes neither the text nor the selection.
			if (this.#isHeld(element) && !typed.has(element) && !element.matches("select,[type=file]") && !this.#fields.get(element)?.edited) {
				restoreText(element, element.value);
			}
			return;
		}
		if (!this.touched.includes(element)) return;
		if (!dom(fresh).matches(EDITABLE) || this.#hasOtherAction(element)) {
			drafts.delete(element);
			return;
		}
		if (!drafts.has(element)) return "focused editor";
		if (rendered.get(element) !== fresh.innerHTML) announce(element, "conflict", { value: fresh.innerHTML });
		rendered.set(element, fresh.innerHTML);
		return "draft";
	}

	/** Reports whether a field keeps its value. keepChoices handles radio buttons. @param {any} field */
	#isHeld(field) {
		const state = this.#fields.get(field);
		return state && !this.#hasOtherAction(field) && field.type !== "radio" && (state.edited || !(isTick(field) || sent.has(field)));
	}

	/**
	 * Ends the update of a field: it gets the user's value or its new default. If both changed, the application is notified.
	 * @param {any} field
	 * @param {any} fresh
	 */
	#settle(field, fresh) {
		const state = this.#isHeld(field) && this.#fields.get(field);
		outdated.delete(field);
		if (!state) return follow(field, fresh);
		const { value, edited, before } = state;
		let isLost = false;
		if (field.localName === "select") {
			const offered = [...field.options].filter((option) => !option.closest("option[disabled],optgroup[disabled]")).map((option) => option.value);
			const left = value.filter((/** @type {string} */ choice) => offered.includes(choice));
			isLost = left.length < value.length;
			if (isLost && !left.length) follow(field, fresh);
			else if (!left.length) field.selectedIndex = -1;
			else if (String(entered(field)) !== String(left)) restore(field, left);
		} else if (isTick(field)) field.checked = value;
		else if (field.value !== value) restoreText(field, value);
		const now = entered(fresh);
		if (!edited) outdated.set(field, String(entered(field)));
		else if (isLost || ![before, String(value)].includes(String(now))) announce(field, "conflict", { value: now });
	}
}

/** Sets the text of a field and keeps its selection. @param {any} field @param {string} text */
function restoreText(field, text) {
	const { selectionStart, selectionEnd, selectionDirection } = field;
	field.value = text;
	if (selectionStart != null) field.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
}

/** @param {string} name @param {HTMLFormElement | null} form @returns {HTMLInputElement[]} */
const radioGroup = (name, form) =>
	all(document.documentElement, `input[type=radio][name="${CSS.escape(name)}"]`).filter((button) => button.form === form);

/**
 * Keeps the radio buttons that the user has chosen. A change anywhere in the page can uncheck them, by adding a checked button to their group.
 * @returns {() => void} ends the change
 */
export function keepChoices() {
	const defaultOf = (/** @type {HTMLInputElement[]} */ group) => group.filter((button) => button.defaultChecked).pop();
	const choices = all(document.documentElement, "input[type=radio]:checked:not([checked])").map((button) => {
		const { name, form } = button;
		return { button, name, form, action: actionOf(button), before: defaultOf(radioGroup(name, form))?.value };
	});
	return () => {
		for (const { button, name, form, action, before } of choices) {
			const isKept = button.isConnected;
			const group = radioGroup(name, isKept ? button.form : form);
			const now = defaultOf(group);
			const chosen = isKept && actionOf(button) === action ? button : now;
			if (chosen && !chosen.checked) chosen.checked = true;
			const hasConflict = !isKept || (now && now !== button && now.value !== before);
			if (hasConflict && group[0]) announce(now ?? group[0], "conflict", { value: !!now });
		}
	};
}

/**
 * Gives the focus to the field that takes the id of the focused one, for example to a checkbox with another value.
 * @returns {() => void} ends the change
 */
export function passFocus() {
	const active = document.activeElement;
	return () => {
		const successor = active && isField(active) && !active.isConnected && document.getElementById(active.id);
		if (successor && isField(successor)) successor.focus({ preventScroll: true });
	};
}

/** Remembers the rendering of a contenteditable element before the user edits it. @param {any} element */
function remember(element) {
	if (dom(element)?.matches?.(EDITABLE) && !drafts.has(element)) rendered.set(element, element.innerHTML);
}

/** @type {Record<string, (target: any) => void>} */
const handlers = {
	focusin: remember,
	input(field) {
		typed.add(field);
		sent.delete(field);
		const host = dom(field).closest?.(EDITABLE);
		if (host) drafts.add(host);
		outdated.delete(field);
	},
	focusout(field) {
		sent.delete(field);
		if (outdated.has(field) && outdated.get(field) === String(entered(field))) follow(field, pristine(field));
		outdated.delete(field);
	},
	reset(form) {
		for (const element of all(form, ENTRIES)) {
			drafts.delete(element);
			typed.delete(element);
		}
	},
};

/** Follows what the user enters. Called once. */
export function watchInput() {
	for (const type in handlers) addEventListener(type, ({ target }) => handlers[type](target), true);
	remember(document.activeElement);
}
