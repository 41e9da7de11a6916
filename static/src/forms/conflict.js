// Shows the stored value beside a field that both the user and another person have changed.

import { errorsOf, placesOf, showErrors } from "../fields/errors.js";
import { dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { translate } from "../page/translate.js";
import { settledFieldsOf } from "./tracked.js";
import { controlsOf, EDIT, tokenInputsOf } from "./controls.js";
import { idNameOf } from "./list_cells.js";
import { describeField, describeRow, describeValue } from "./summary.js";

/** @import { TrackedField } from "./tracked.js" */

export const CONFLICT = "[data-ls-conflict]";

/** @param {Element} form @returns {HTMLElement[]} */
const viewsOf = (form) => [...dom(form).querySelectorAll(CONFLICT)];

/** Reports whether the server has rendered a view, for a POST that the browser has sent. @param {Element} view */
const isServers = (view) => !!view.querySelector("input");

/**
 * Makes an edit form show exactly the conflicts that it has. It does not move the focus to one.
 * @param {HTMLFormElement} form
 */
export function showConflicts(form) {
	if (!dom(form).matches(EDIT)) return;
	const views = new Map(viewsOf(form).map((view) => [attribute(view, "data-ls-conflict"), view]));
	for (const [name, tracked] of settledFieldsOf(form)) {
		const view = views.get(name);
		if (tracked.hasConflict) draw(tracked, view);
		else if (view && !isServers(view)) remove(tracked, view);
	}
}

/** Gives a rendering the conflicts that its form shows, in place of its own. @param {Element} form @param {Element} fresh */
export function copyConflicts(form, fresh) {
	for (const view of viewsOf(fresh)) view.remove();
	for (const view of viewsOf(form).filter((view) => !isServers(view))) {
		anchorOf(fresh, attribute(view, "data-ls-conflict"))?.after(dom(fresh).ownerDocument.importNode(view, true));
	}
}

/** Adds a view, or shows the newest value in it. Its buttons stay, because one can have the focus. @param {TrackedField} tracked @param {HTMLElement} [view] */
function draw(tracked, view) {
	const { form, name } = tracked;
	const label = describeField(form, name);
	const fresh = createView(name, label, messageOf(tracked, label));
	const message = /** @type {Element} */ (fresh.firstElementChild);
	if (!view) anchorOf(form, name)?.after(fresh);
	else if (isServers(view)) view.replaceWith(fresh);
	else if (!message.isEqualNode(view.firstElementChild)) view.firstElementChild?.replaceWith(message);
}

/** Removes a view, with the error about it. @param {TrackedField} tracked @param {HTMLElement} view */
function remove({ form, name }, view) {
	const hadFocus = view.contains(document.activeElement);
	view.remove();
	const errors = errorsOf(form);
	if (errors.delete(name)) showErrors(form, errors);
	if (hadFocus) focusField(form, name);
}

/** Focuses a field, or its widget, or else the form's next control. @param {HTMLFormElement} form @param {string} name */
export function focusField(form, name) {
	const controls = controlsOf(form, name);
	const around = controls[0]?.closest("[data-ls-whole]") ?? controls[0]?.parentElement ?? form;
	const others = dom(around).querySelectorAll("input,select,textarea,button,[contenteditable],[tabindex]");
	const chosen = controls.filter((control) => control.type === "radio" && control.checked);
	for (const element of [...chosen, ...controls, ...others]) {
		dom(element).focus({ preventScroll: true });
		if (document.activeElement === element) return;
	}
}

/**
 * Returns the element that a field's view follows. In a label, the view would become part of the field's name.
 * @param {Element} form
 * @param {string} name
 * @returns {Element | undefined}
 */
function anchorOf(form, name) {
	const place = placesOf(form).find((place) => place.dataset.lsError === name);
	const inside = controlsOf(form, name).filter((control) => dom(form).contains(control));
	const last = place ?? inside.at(-1) ?? tokenInputsOf(form).get(name);
	const wrappers = ["[data-ls-whole]", "label"].map((selector) => last?.closest(selector));
	return wrappers.find((wrapper) => wrapper && wrapper !== form && dom(form).contains(wrapper)) ?? last;
}

/** Returns what a conflict says. @param {TrackedField} tracked @param {string} list its label @returns {(Node | string)[]} */
function messageOf({ form, name, newest, disputes, verdict }, list) {
	const quote = (/** @type {string} */ saved) => {
		const value = describeValue(newest.form, saved);
		return value ? create("q", {}, value) : translate("(empty)");
	};
	const labelOf = (/** @type {string} */ cell, /** @type {string} */ row) => {
		const label = describeField(form, cell);
		// A cell without a label of its own gets the legend of its list.
		return label === cell || label === list ? cell.slice(row.length + 1) : label;
	};
	if (disputes?.length) {
		return disputes.flatMap(({ row, name: cell, savedName }, i) => [
			...(i ? [" ", create("br", {})] : []),
			...fill(translate("Someone else has saved “{label}” in row {row}: {value}"), {
				label: labelOf(cell, row),
				row: describeRow(form, name, row, idNameOf(newest.token)),
				value: quote(savedName),
			}),
		]);
	}
	if (verdict?.message) return [...document.importNode(verdict.message, true).childNodes];
	return fill(translate("Someone else has saved: {value}"), { value: quote(name) });
}

/** @param {string} text @param {Record<string, Node | string>} values of its placeholders */
const fill = (text, values) => text.split(/\{(\w+)\}/).map((part, i) => (i % 2 ? values[part] : part));

/** @param {string} name @param {string} label @param {(Node | string)[]} message */
function createView(name, label, message) {
	// A screen reader announces the message while the user can be in another field.
	const subject = label && create("span", { "data-ls-subject": "" }, `${label}: `);
	const button = (/** @type {string} */ choice, /** @type {string} */ text) =>
		create("button", { type: "button", "data-ls-choice": choice }, text);
	return create(
		"span",
		{ "data-ls-conflict": name, role: "group", ...(label && { "aria-label": label }) },
		create("span", { role: "alert" }, subject, ...message),
		" ",
		button("mine", translate("Keep mine")),
		" ",
		button("saved", translate("Use the saved value")),
	);
}

/** @param {string} tag @param {Record<string, string>} attributes @param {(Node | string)[]} children */
function create(tag, attributes, ...children) {
	const element = document.createElement(tag);
	for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
	element.append(...children.filter(Boolean));
	return element;
}
