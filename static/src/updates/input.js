// Keeps what the user has entered while an update changes the fields around it.

import { customsIn, isCustom } from "../fields/custom_controls.js";
import { takeEntries } from "../fields/entries.js";
import { FORM, pairForms } from "../fields/errors.js";
import { EDITOR, ENTRIES, entered, formOf, isField, isTick } from "../fields/fields.js";
import { groupBy, pairFields, takesInput } from "../fields/identity.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { followItems } from "../fields/rows.js";
import { hasSent, noteStored, reportConflict } from "../fields/sent.js";
import { follow, isSameValue, pristine, restore } from "../fields/values.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { isHidden } from "../page/hidden_rendered.js";
import { keyOf } from "../page/element_keys.js";
import { lineageOf } from "../page/record.js";
import { dropScriptedEntries, getsOtherAction } from "./action.js";
import { Additions } from "./additions.js";
import { CustomValues } from "./custom_in_update.js";
import { HiddenValues, isAnswer, receiveHidden } from "./hidden_in_update.js";
import { dropEarly, noteDeferred } from "./newest_values.js";

/** @typedef {import("../fields/fields.js").Field} Field */

/** Selects what only a whole page has in a form. The forms of updates never have it. */
export const FORM_STATE = "input[name=_ls_key],[data-ls-outcome]";

const hasFocus = (/** @type {Element} */ element) => dom(element).contains(document.activeElement);
/** Browsers that do not know :open ignore what is inside :is. @param {Element} field */
const isOpen = (field) => field.matches(":is(select:open)");
/** Returns where a field or an editor is sent. @param {Element} element @returns {string} */
const actionOf = (element) => dom(formOf(element))?.getAttribute("action") ?? "";
const words = (/** @type {Element} */ element) => dom(element).textContent.replace(/\s+/g, "");

/** Reports whether the page contains anything that the user has entered but not sent. */
export function hasUnsaved() {
	const page = document.documentElement;
	return [...all(page, ENTRIES), ...customsIn(page)].some(hasEntry);
}

/**
 * Copies the outcome and the key of each form into its new rendering, at the same position. The form's rows get the
 * indexes of that rendering.
 * @param {Element} current
 * @param {Element} fresh
 */
function copyFormState(current, fresh) {
	const olds = groupBy(all(current, FORM), lineageOf);
	const pairs = new Map(pairForms(current, fresh).map(([old, form]) => [form, old]));
	for (const form of all(fresh, FORM)) {
		const old = pairs.get(form) ?? olds.get(lineageOf(form))?.[0]; // a further copy of a form needs a key too
		if (!old) continue;
		if (pairs.has(form)) followItems(old, form);
		const isKey = (/** @type {Element} */ part) => dom(part).localName === "input";
		const existing = [...dom(form).querySelectorAll(FORM_STATE)].map(isKey);
		for (const part of dom(old).querySelectorAll(FORM_STATE)) {
			if (existing.includes(isKey(part))) continue;
			const position = part.parentNode === old ? [...dom(old).childNodes].indexOf(part) : 0;
			dom(form).insertBefore(dom(fresh).ownerDocument.importNode(part, true), dom(form).childNodes[position] ?? null);
		}
	}
}

/**
 * Takes note of a new rendering that changes nothing.
 * @param {Element} current
 * @param {Element} fresh
 */
export function receive(current, fresh) {
	dropEarly(current);
	receiveTexts(current, fresh);
	receiveHidden(current);
}

/** The text of an editor is saved if a new rendering contains it. @param {Element} current @param {Element} fresh */
function receiveTexts(current, fresh) {
	const editors = allWithPortals(current, EDITOR).filter((editor) => !isField(editor) && hasEntry(editor));
	if (!editors.length) return;
	const renderings = groupBy(all(fresh, EDITOR), (other) => other.id);
	for (const editor of editors) {
		const notes = notesOf(editor);
		const html = editor.innerHTML;
		const hasText = (/** @type {Element} */ other) =>
			other.innerHTML === html || (other.innerHTML !== notes.renderedHTML && words(other) === words(editor));
		if (html !== notes.renderedHTML && !renderings.get(editor.id)?.some(hasText)) continue;
		notes.state = "untouched";
		notes.renderedHTML = html;
	}
}

/** What the user has entered in an element before one update of it. */
export class Input {
	/** @type {Set<Element>} the fields and editors in the root that have an entry or the focus */
	touched;
	/** @type {Field[]} the fields that have lost their entry, because their form has another action */
	cleared = [];
	/** What the touched fields contain. */
	#entries;
	/** @type {Map<Element, string>} the action of the form of each touched element */
	#actions;
	/** @type {[Field, Field][]} the fields that the update changes, with their renderings */
	#updated = [];
	#hidden;
	#customs = new CustomValues();
	/** @type {Additions | undefined} in a merge */
	#additions;
	/** @type {Element[]} the forms that get another action */
	#otherForms = [];

	/**
	 * @param {Element} root an element of the page, or its base
	 * @param {Element} fresh
	 * @param {(element: Element) => Element} shown returns the element of the page for one in root
	 */
	constructor(root, fresh, shown) {
		const current = shown(root);
		copyFormState(current, fresh);
		dropEarly(current);
		receiveTexts(current, fresh);
		this.#hidden = new HiddenValues(root, fresh, shown);
		if (root !== current) this.#additions = new Additions(current, isAnswer(fresh));
		const isTouched = (/** @type {Element} */ one) =>
			takesInput(one) && !isHidden(shown(one)) && (hasEntry(shown(one)) || hasFocus(shown(one)));
		this.touched = new Set(all(root, ENTRIES).filter(isTouched));
		const touched = [...this.touched].map(shown);
		this.#entries = takeEntries(touched.filter(isField));
		this.#actions = new Map(touched.map((element) => [element, actionOf(element)]));
	}

	pairFields = pairFields;

	/**
	 * Reports whether only its siblings show what a node becomes, because it contains entries and has no identity.
	 * @param {Node} [node]
	 */
	isUnsure(node) {
		return !!node && !keyOf(node) && [...this.touched].some((field) => dom(node).contains(field));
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
		this.#hidden.finish();
		this.#customs.finish();
		this.#additions?.replaceOptions();
		for (const [field, fresh] of this.#updated) this.#settle(field, fresh);
		for (const field of this.#entries.keys()) {
			if (!this.#hasOtherAction(field)) continue;
			this.cleared.push(field);
			notesOf(field).outdated = undefined;
			if (field.validity.badInput) field.value = ""; // its value is empty, although it shows text
			if (field.type === "file") field.value = "";
			else follow(field, pristine(field));
		}
		for (const form of this.#otherForms) dropScriptedEntries(form);
		this.#additions?.replaceFields();
	}

	/** Reports whether an entry would be sent to another address than before the update. @param {Element} element */
	#hasOtherAction(element) {
		return this.#actions.has(element) && dom(element).isConnected && this.#actions.get(element) !== actionOf(element);
	}

	/**
	 * Prepares an element for its update, and returns why it must stay as it is for now.
	 * @param {Element} element
	 * @param {Element} fresh
	 * @returns {"open select" | "focused editor" | "draft" | undefined} the rendering is dropped for a draft, which is
	 *   an editor with an entry, and waits for the others
	 */
	defers(element, fresh) {
		if (getsOtherAction(element, fresh)) this.#otherForms.push(element);
		if (isHidden(element)) return void this.#hidden.update(element, fresh);
		if (isCustom(element)) return void this.#customs.update(element, fresh);
		if (isField(element)) {
			if (element === document.activeElement && isOpen(element)) {
				noteDeferred(element, fresh);
				return "open select";
			}
			this.#updated.push([element, fresh]);
			const followsDefault = this.#held(element)?.isByUser === false && notesOf(element).state !== "typed";
			// After an assignment, a new default changes neither the text nor the selection.
			if (followsDefault && !element.matches("select,[type=file]")) restoreText(element, element.value);
			return;
		}
		if (!this.#actions.has(element)) return;
		const notes = notesOf(element);
		if (!dom(fresh).matches(EDITOR) || this.#hasOtherAction(element)) {
			notes.state = "untouched";
			return;
		}
		if (notes.state !== "typed") return "focused editor";
		if (notes.renderedHTML !== fresh.innerHTML) reportConflict(element, fresh.innerHTML);
		notes.renderedHTML = fresh.innerHTML;
		return "draft";
	}

	/** Returns the entry of a field if the field keeps it. keepChoices handles radio buttons. @param {Field} field */
	#held(field) {
		const entry = this.#entries.get(field);
		if (!entry || this.#hasOtherAction(field) || field.type === "radio") return undefined;
		return entry.isByUser || !(isTick(field) || notesOf(field).state === "sent") ? entry : undefined;
	}

	/**
	 * Ends the update of a field: it gets the user's value or its new default. If both have changed, the application is
	 * notified.
	 * @param {Field} field
	 * @param {Field} fresh
	 */
	#settle(field, fresh) {
		const entry = this.#held(field);
		const notes = notesOf(field);
		notes.outdated = undefined;
		if (!entry) {
			noteStored(field, entered(fresh));
			return follow(field, fresh);
		}
		const { value, rendered, isByUser } = entry;
		let isLost = false;
		if (Array.isArray(value)) isLost = !restoreOptions(field, fresh, value);
		else if (typeof value === "boolean") field.checked = value;
		else if (field.value !== value) restoreText(field, value);
		const now = entered(fresh);
		if (!isSameValue(now, rendered)) noteStored(field, now);
		// The user can have removed what they have sent, so that the field has its old default again.
		if (!isByUser && !(notes.state === "typed" && hasSent(field, now))) notes.outdated = entered(field);
		else if (isLost) announce(field, "conflict", { value: now });
		else if (!isSameValue(now, rendered) && !isSameValue(now, value)) reportConflict(field, now);
	}
}

/**
 * Chooses those options of a select that it still offers, or the rendered ones if it offers none of them.
 * @param {HTMLSelectElement} select
 * @param {HTMLSelectElement} fresh
 * @param {string[]} chosen
 * @returns {boolean} whether it offers all of them
 */
function restoreOptions(select, fresh, chosen) {
	const enabled = [...select.options].filter((option) => !option.closest("option[disabled],optgroup[disabled]"));
	const offered = new Set(enabled.map((option) => option.value));
	const left = chosen.filter((choice) => offered.has(choice));
	if (!chosen.length) select.selectedIndex = -1;
	else if (!left.length) follow(select, fresh);
	else if (!isSameValue(entered(select), left)) restore(select, left);
	return left.length === chosen.length;
}

/** Sets the text of a field and keeps its selection. @param {Field} field @param {string} text */
function restoreText(field, text) {
	const { selectionStart, selectionEnd, selectionDirection } = field;
	field.value = text;
	if (selectionStart != null) field.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
}

/** Returns a function that finds a group of the radio buttons that the page has at this moment. */
function radioGroups() {
	/** @type {HTMLInputElement[]} */
	const buttons = all(document.documentElement, "input[type=radio][name]");
	const byForm = groupBy(buttons, formOf);
	const groups = new Map([...byForm].map(([form, inForm]) => [form, groupBy(inForm, ({ name }) => name)]));
	return (/** @type {HTMLFormElement | null} */ form, /** @type {string} */ name) => groups.get(form)?.get(name) ?? [];
}

/** @param {HTMLInputElement[]} group of radio buttons */
const defaultOf = (group) => group.filter((button) => button.defaultChecked).pop();

/**
 * Keeps a checked button in the groups that show their default. If the old default moves after the new one was added,
 * it unchecks the new one before it loses its own check or leaves the page.
 * @returns {() => void} ends the change
 */
export function keepDefaults() {
	const defaults = all(document.documentElement, "input[type=radio][checked]:checked");
	const uncheckedDefaults = () => all(document.documentElement, "input[type=radio][checked]:not(:checked)");
	const earlier = new Set(uncheckedDefaults());
	return () => {
		const unchecked = [
			...defaults.filter((button) => button.isConnected && !button.checked),
			...uncheckedDefaults().filter((button) => !earlier.has(button)),
		];
		if (!unchecked.length) return;
		const groupOf = radioGroups();
		for (const button of unchecked) {
			const group = groupOf(formOf(button), button.name);
			const now = defaultOf(group);
			if (now && !group.some((one) => one.checked)) now.checked = true;
		}
	};
}

/**
 * Keeps the radio buttons that the user has chosen. A change anywhere in the page can uncheck them, by adding a checked
 * button to their group.
 * @returns {() => void} ends the change
 */
export function keepChoices() {
	const chosenButtons = all(document.documentElement, "input[type=radio]:checked").filter(hasEntry);
	if (!chosenButtons.length) return () => {};
	const groupBefore = radioGroups();
	const choices = chosenButtons.map((button) => {
		const form = formOf(button);
		const others = groupBefore(form, button.name);
		return { button, form, others, action: actionOf(button), before: defaultOf(others)?.value };
	});
	return () => {
		const groupAfter = radioGroups();
		for (const { button, form, others, action, before } of choices) {
			const isKept = button.isConnected;
			// The name changes if its row moves, and the buttons can have moved into a new form element.
			const member = isKept ? button : others.find((other) => other.isConnected);
			const group = member ? groupAfter(formOf(member), member.name) : groupAfter(form, button.name);
			const now = defaultOf(group);
			const chosen = isKept && actionOf(button) === action ? button : now;
			if (chosen && !chosen.checked) chosen.checked = true;
			const hasConflict = !isKept || (now && now !== button && now.value !== before);
			if (hasConflict && group[0] && !(isKept && hasSent(now, true)))
				announce(now ?? group[0], "conflict", { value: !!now });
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
