// Makes the text field and the select of views.Combobox one combobox, as in the pattern of WAI-ARIA.
//
// The select is hidden and holds the choice, so updates, resets and conflicts treat it like any other. Its options come
// from rendering the form again. One rule ties it to the text field: if a record is chosen, the text is its label.

import { isChangedSince } from "../fields/snapshot.js";
import { adoptHooks } from "../forms/adopt.js";
import { rerenderTyped } from "../forms/rerender_queue.js";
import { dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { hidePopup, showPopup } from "./popup.js";

/** @typedef {{value: string, text: string}} Choice */

const COMBOBOX = "lockstep-combobox";
const SEARCH_FIELD = `${COMBOBOX} [data-ls-text] input, [data-ls-picker] [type=search]`;

let count = 0; // for ids

/** Sets or removes an attribute, unless it has that value. @param {Element} element @param {string} name @param {string | null} value */
function setAttribute(element, name, value) {
	if (element.getAttribute(name) === value) return;
	if (value === null) element.removeAttribute(name);
	else element.setAttribute(name, value);
}

/** @param {string} role */
function create(role) {
	const element = document.createElement("span");
	element.setAttribute("role", role);
	return element;
}

class ComboboxElement extends HTMLElement {
	#list = create("listbox");
	#status = create("status");
	/** Updates undo attributes and change options. The observer runs before the browser paints. */
	#observer = new MutationObserver(() => this.show());
	#frame = 0; // the request for the next placing of the list
	#isOpen = false;
	#active = ""; // the value of the option that the arrow keys have reached
	#label = ""; // that the text field shows, if it is not the user's text
	#listed = ""; // the options in the list, as a text to compare
	/** @type {Choice | undefined} what typing has ended, until the user chooses again or leaves the field empty */
	#ended;
	#awaitsMatch = false; // the user has left a text, or pressed Enter in it, before its results have arrived

	constructor() {
		super();
		this.#list.id = `ls-choices-${++count}`;
		this.#list.tabIndex = -1; // browsers make a box that scrolls a stop of Tab
		this.addEventListener("input", (event) => this.#onInput(event));
		this.addEventListener("change", (event) => this.#onChange(event));
		this.addEventListener("keydown", (event) => this.#onKeyDown(event));
		this.addEventListener("mousedown", (event) => this.#onMouseDown(event));
		this.addEventListener("click", (event) => this.#onClick(event));
		this.addEventListener("focusout", () => this.#onFocusOut());
		this.addEventListener("focusin", (event) => this.#onFocusIn(event));
		this.#list.addEventListener("mousedown", (event) => event.preventDefault()); // the text field keeps the focus
	}

	connectedCallback() {
		this.#observer.observe(this, { subtree: true, childList: true, attributes: true, characterData: true });
		queueMicrotask(() => this.show()); // an update may not have given the fields their values yet
	}

	disconnectedCallback() {
		this.#observer.disconnect();
	}

	get #input() {
		return /** @type {HTMLInputElement} */ (this.querySelector("[data-ls-text] input"));
	}

	get #select() {
		return /** @type {HTMLSelectElement} */ (this.querySelector("select"));
	}

	/** The element with the number of results. Its attribute has the text that they are for. */
	get #summary() {
		return /** @type {HTMLElement} */ (this.querySelector("[data-ls-results]"));
	}

	/** Reports whether the server has results for the empty text. */
	get #offersFirst() {
		return this.hasAttribute("data-ls-first");
	}

	/** Reports whether the text field has a text of the user. */
	get #isSearch() {
		return !this.#select.value && !!this.#input.value.trim();
	}

	/** The options that the list shows: the results for the user's text, or without one all that the select has. */
	get #options() {
		const isSearch = this.#isSearch;
		return [...this.#select.options].filter((option) => option.value && (!isSearch || "lsFound" in option.dataset));
	}

	/** Reports whether the options are the results for the text that the field has now. */
	get #isAnswered() {
		return this.#summary.dataset.lsResults === this.#input.value;
	}

	/** The value of the only result whose label is the user's text, or "". */
	get #match() {
		if (!this.#isSearch || !this.#isAnswered) return "";
		return this.#options.find(({ dataset }) => "lsMatch" in dataset)?.value ?? "";
	}

	/** Reports whether typing has ended a choice, which Escape would restore. */
	get hasEndedChoice() {
		return !!this.#ended && !this.#select.value;
	}

	forgetChoice() {
		this.#ended = undefined;
	}

	/** Makes the text field and the list show what the select contains. */
	show() {
		if (!this.#input || !this.#select || !this.#summary) return; // a script of the page is changing it
		if (this.#awaitsMatch && (this.#isAnswered || !this.#isSearch)) {
			this.#awaitsMatch = false;
			if (this.#match) this.#choose(this.#match);
		}
		this.#showChoice();
		this.#showList();
		this.#placeList();
	}

	/** Keeps the open list at its field. No event reports each movement of that, so it looks before each frame. */
	#placeList() {
		const popup = this.#list.parentElement;
		cancelAnimationFrame(this.#frame);
		if (popup && this.#isOpen && this.isConnected && this.#input) {
			showPopup(popup, this.#input, this);
			this.#frame = requestAnimationFrame(() => this.#placeList());
		} else if (popup) hidePopup(popup);
		this.#observer.takeRecords();
	}

	#showChoice() {
		const [input, select] = [this.#input, this.#select];
		const label = select.value ? select.selectedOptions[0].text : "";
		if ((label || (this.#label && input.value === this.#label)) && input.value !== label) {
			const isSelected = input === document.activeElement && input.selectionStart !== input.selectionEnd;
			input.value = label;
			if (isSelected) input.select();
		}
		this.#label = label;
		if (label) this.forgetChoice();
		input.setCustomValidity(this.#isSearch ? translate("Choose an entry from the list, or clear the field.") : "");
		for (const name of ["aria-invalid", "aria-describedby"]) setAttribute(input, name, select.getAttribute(name));
		setAttribute(select, "tabindex", "-1");
		setAttribute(select, "aria-hidden", "true");
	}

	#showList() {
		const [input, list, options] = [this.#input, this.#list, this.#options];
		const popup = /** @type {Element} */ (this.querySelector("[data-ls-keep]"));
		if (list.parentNode !== popup) popup.replaceChildren(list, this.#status);
		const listed = JSON.stringify(options.map(({ value, text }) => [value, text]));
		if (listed !== this.#listed) {
			list.replaceChildren(...options.map((option) => this.#createItem(option)));
			this.#listed = listed;
		}
		const isExpanded = this.#isOpen && options.length > 0;
		const active = isExpanded ? list.children[options.findIndex(({ value }) => value === this.#active)] : undefined;
		for (const item of list.children) setAttribute(item, "aria-selected", String(item === active));
		list.hidden = !isExpanded;
		setAttribute(list, "aria-label", this.#select.getAttribute("aria-label"));
		setAttribute(input, "aria-controls", list.id);
		setAttribute(input, "aria-expanded", String(isExpanded));
		setAttribute(input, "aria-activedescendant", active?.id ?? null);
		const isCurrent = this.#isOpen && !this.#select.value && this.#isAnswered;
		const status = isCurrent ? this.#summary.textContent : "";
		if (this.#status.textContent !== status) this.#status.textContent = status;
	}

	/** @param {HTMLOptionElement} option */
	#createItem(option) {
		const item = create("option");
		item.id = `ls-choice-${++count}`; // screen readers read the active option when its id changes
		item.textContent = option.text;
		return item;
	}

	/** @param {string} value of an option, or "" for none */
	#choose(value) {
		const select = this.#select;
		const isOther = select.value !== value;
		select.value = value;
		this.#active = "";
		this.#isOpen &&= !value;
		this.show();
		if (isOther) for (const type of ["input", "change"]) select.dispatchEvent(new Event(type, { bubbles: true }));
	}

	/** Returns to the choice that typing has ended. The results of a search can have replaced its option. */
	#restore() {
		const { value, text } = /** @type {Choice} */ (this.#ended);
		if (![...this.#select.options].some((option) => option.value === value)) this.#select.add(new Option(text, value));
		this.#choose(value);
	}

	/** Opens the list. It requests its options if they are those of a search that has ended, or if the search has no answer. */
	#open() {
		const { form, name } = this.#input;
		const lacksFirst = this.#offersFirst && !this.#isSearch && this.#summary.dataset.lsResults;
		const lacksResults = this.#isSearch && !this.#isAnswered;
		if (form && (lacksResults || (lacksFirst && !this.#isOpen))) rerenderTyped(form, name);
		this.#isOpen = true;
	}

	#close() {
		this.#isOpen = false;
		this.#active = "";
		this.show();
	}

	/** Selects the label of the chosen record, so that typing replaces it. @param {MouseEvent} event */
	#onMouseDown(event) {
		if (event.target !== this.#input || event.button || !this.#select.value) return;
		event.preventDefault(); // the browser would place the caret
		this.#input.focus();
		this.#input.select();
	}

	/** @param {Event} event */
	#onFocusIn({ target }) {
		// The browser can be pointing at the field, after a submit that it has refused. A choice would remove that message.
		this.#awaitsMatch = false;
		// The client focuses a field that has an error or is new.
		if (target === this.#select) this.#input.focus();
		else if (target === this.#input && this.#select.value) this.#input.select();
	}

	#onFocusOut() {
		const wasBrowsing = !!this.#active && this.#active !== this.#match;
		// The field stays the active element if its window loses the focus.
		if (document.activeElement !== this.#input && !this.#input.value.trim()) this.forgetChoice();
		this.#close();
		// An update that moves the field gives the focus back.
		queueMicrotask(() => {
			this.#awaitsMatch = !wasBrowsing && this.isConnected && document.activeElement !== this.#input;
			this.show();
		});
	}

	/**
	 * Updates keep only the options of a form that was rendered again, and those of other fields can depend on this one.
	 * @param {Event} event
	 */
	#onChange({ target }) {
		const select = this.#select;
		if (target === select && select.value && select.form && this.#offersFirst)
			rerenderTyped(select.form, this.#input.name);
	}

	/** @param {Event} event */
	#onInput({ target }) {
		if (target !== this.#input) return this.show();
		if (this.#select.value) this.#ended = { value: this.#select.value, text: this.#label };
		this.#label = "";
		this.#awaitsMatch = false;
		this.#isOpen = (this.#offersFirst || !!this.#input.value.trim()) && document.activeElement === target;
		this.#choose("");
	}

	/** @param {KeyboardEvent} event */
	#onKeyDown(event) {
		if (event.target !== this.#input || event.isComposing || event.ctrlKey || event.metaKey) return;
		const { key } = event;
		// Any key ends the wait for a match. A second Enter means to submit, and the browser says why it cannot.
		const isEarly = this.#isSearch && !this.#isAnswered && !this.#awaitsMatch;
		this.#awaitsMatch = false;
		const isActive = this.#isOpen && this.#options.some(({ value }) => value === this.#active);
		if (key === "ArrowDown" || key === "ArrowUp") this.#move(event.altKey ? 0 : key === "ArrowDown" ? 1 : -1);
		else if (key === "Enter" && isActive) this.#choose(this.#active);
		else if (key === "Enter" && this.#match) this.#choose(this.#match);
		else if (key === "Enter" && isEarly) this.#awaitMatch();
		else if (key === "Tab" && isActive && !this.#select.value) return this.#choose(this.#active);
		else if (key === "Escape" && (!this.#list.hidden || this.#status.textContent)) this.#close();
		else if (key === "Escape" && this.hasEndedChoice) this.#restore();
		else {
			if (/^(ArrowLeft|ArrowRight|Home|End)$/.test(key)) this.#active = ""; // the user is back in the text
			return this.show();
		}
		event.preventDefault(); // Enter submits no form, and Escape closes no dialog
	}

	/** Chooses the record whose label is the text when the results arrive. It repeats a search that has failed. */
	#awaitMatch() {
		this.#awaitsMatch = true;
		this.#move(0);
	}

	/** Opens the list, and makes the next or the previous option the active one. @param {number} step */
	#move(step) {
		const options = this.#options;
		const at = options.findIndex(({ value }) => value === this.#active);
		if (step) this.#active = options.at((at < 0 ? Math.min(step, 0) : at + step) % options.length)?.value ?? "";
		this.#open();
		this.#input.scrollIntoView({ block: "nearest", behavior: "instant" });
		this.show();
		this.#list.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
	}

	/** @param {any} event */
	#onClick({ target }) {
		const option = this.#options[[...this.#list.children].indexOf(target)];
		if (option) this.#choose(option.value);
		else if (target === this.#input && (this.#offersFirst || !this.#select.value)) this.#move(0);
	}
}

/** Reports whether a field is the text field of a combobox or a picker. @param {Element} field */
export const isSearchField = (field) => field.matches(SEARCH_FIELD);

/** Reports whether the user is still in a combobox whose choice they have ended. @param {Element} field */
export const isEmptiedForSearch = (field) =>
	field === document.activeElement &&
	!!(/** @type {ComboboxElement | null} */ (field.closest(COMBOBOX))?.hasEndedChoice);

/** Returns the text field of a combobox. @param {Element} select @returns {HTMLInputElement} */
const textOf = (select) =>
	/** @type {HTMLInputElement} */ (
		dom(/** @type {Element} */ (select.closest(COMBOBOX))).querySelector("[data-ls-text] input")
	);

/**
 * Gives an answer the records that the user has chosen since its request. Its results are for another text, and can lack them.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh
 * @param {import("../fields/snapshot.js").Snapshot} sent
 */
function keepChoices(form, fresh, sent) {
	for (const select of /** @type {NodeListOf<HTMLSelectElement>} */ (
		dom(form).querySelectorAll(`${COMBOBOX} select`)
	)) {
		const rendering = /** @type {HTMLSelectElement | null} */ (
			dom(fresh).querySelector(`${COMBOBOX} select[name="${CSS.escape(select.name)}"]`)
		);
		if (!rendering) continue;
		// An answer changes no choice, so the label of another one would stand there as a search text.
		if (rendering.value) textOf(rendering).defaultValue = textOf(select).defaultValue;
		if (!select.value || !isChangedSince(select, sent)) continue;
		if (![...rendering.options].some(({ value }) => value === select.value))
			rendering.append(select.selectedOptions[0].cloneNode(true));
		rendering.value = select.value;
	}
}

/** A form with novalidate would send a search text as no choice, and so remove the stored one. @param {SubmitEvent} event */
function onSubmit(event) {
	if (event.defaultPrevented || event.submitter?.hasAttribute("formnovalidate")) return;
	const texts = [...dom(event.target).querySelectorAll(SEARCH_FIELD)];
	if (texts.every((input) => /** @type {HTMLInputElement} */ (input).reportValidity())) return;
	event.preventDefault();
	event.stopImmediatePropagation();
}

function showAll() {
	for (const element of document.querySelectorAll(COMBOBOX)) if (element instanceof ComboboxElement) element.show();
}

/** Starts the page's comboboxes, including later ones. Called once. */
export function watchComboboxes() {
	customElements.define(COMBOBOX, ComboboxElement);
	adoptHooks.push(keepChoices);
	addEventListener("submit", onSubmit, true);
	addEventListener("reset", ({ target, defaultPrevented }) => {
		if (!defaultPrevented)
			for (const element of /** @type {NodeListOf<ComboboxElement>} */ (dom(target).querySelectorAll(COMBOBOX)))
				element.forgetChoice();
	});
	// These change values and no elements. After a click on a reset button, microtasks run before the fields change.
	const showSoon = () => {
		queueMicrotask(showAll);
		setTimeout(showAll);
	};
	for (const type of ["reset", "pageshow", "lockstep:visit"]) addEventListener(type, showSoon, true);
}
