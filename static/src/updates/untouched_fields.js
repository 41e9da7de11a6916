// Gives the untouched fields of a form the newest values that the page has received, before a request reads them (E6).

import { FORM } from "../fields/errors.js";
import { entered, isField, isTick } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { discardEntry, hasEntry, notesOf, showsEarly, showsOutdated } from "../fields/notes.js";
import { allFieldsOf, noteSubmit } from "../fields/snapshot.js";
import { isSameValue } from "../fields/values.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { renderedHidden } from "../page/hidden_rendered.js";
import { attribute, parse } from "../page/html.js";
import { keyOf } from "../page/element_keys.js";
import { isPerRequestName } from "../page/middleware.js";
import { renderedIn } from "../page/portals.js";
import { aboutOf, recordOf } from "../page/record.js";
import { isShown, showDeferredValue, showEarlyValues } from "./newest_values.js";
import { inScope, scopeOf } from "./places.js";
import { liveScopes } from "./scope.js";
import { waitingTargets, waitingUpdates } from "./waiting.js";

/** @typedef {import("../fields/fields.js").Field} Field */

const IN_ROW = /\.\d+(\.|$)/;

/**
 * Shows the newest values in the untouched fields of a form.
 * @param {HTMLFormElement} form
 * @returns {Field[]} the fields that have another value now
 */
export function showNewest(form) {
	const before = new Map(allFieldsOf(form).map((field) => [field, entered(field)]));
	const early = new Set(showDeferredValue(form));
	for (const [root, fresh] of waitingRenderings(form)) {
		for (const field of showEarlyValues(form, root, fresh)) early.add(field);
	}
	for (const field of before.keys()) {
		if (!early.has(field) && (showsOutdated(field) || showsEarly(field))) discardEntry(field);
	}
	return [...before].flatMap(([field, value]) => (isSameValue(value, entered(field)) ? [] : [field]));
}

/**
 * Returns the form or its parts for which an update waits, each with its rendering in that update.
 * @param {HTMLFormElement} form
 * @returns {Generator<[Element, Element]>}
 */
function* waitingRenderings(form) {
	for (const scope of liveScopes) {
		for (const target of waitingTargets(scope)) {
			for (const place of inScope(scope.element, `[data-ls="${CSS.escape(target)}"]`)) {
				for (const update of waitingUpdates(scope, target)) {
					for (const [element, html] of partsOf(place, update)) yield* renderingIn(form, element, html, scope.element);
				}
			}
		}
	}
}

/**
 * Returns the elements for which an update has HTML: its place, or items of its list.
 * @param {Element} place
 * @param {{h?: string, d?: {k: string, h?: string}[]}} update
 * @returns {[Element, string][]}
 */
function partsOf(place, { h, d = [] }) {
	if (h) return [[place, h]];
	const items = new Map(d.map((change) => [change.k, change.h]));
	return [...dom(place).children].flatMap((item) => {
		const html = items.get(attribute(item, "data-ls-item"));
		return html ? [/** @type {[Element, string]} */ ([item, html])] : [];
	});
}

/**
 * Finds a form, or the part of it that an element is, in new HTML for that element. A rendering for another record is
 * left out, because the user sends the record that they see.
 * @param {HTMLFormElement} form
 * @param {Element} element
 * @param {string} html
 * @param {Element} scope of the update. Its HTML for an inner scope can be older than the page.
 * @returns {[Element, Element][]}
 */
function renderingIn(form, element, html, scope) {
	const isAround = allWithPortals(element, "form").includes(form) && scopeOf(form) === scope;
	if (!isAround && !dom(form).contains(element)) return [];
	const fresh = parse(html, dom(element).parentElement).firstElementChild;
	if (!fresh) return [];
	if (!isAround) return describe(element) === describe(fresh) ? [[element, fresh]] : [];
	const description = describe(form);
	const isAlike = (/** @type {Element} */ one) => describe(one) === description;
	const [olds, news] = [element, fresh].map((root) => allWithPortals(root, "form").filter(isAlike));
	return olds.length === 1 && news.length === 1 ? [[form, news[0]]] : [];
}

/** Reports whether a hidden input can name a record, if the server has named none. @param {HTMLInputElement} input */
const canNameRecord = (input) => !isPerRequestName(input.name) && !isShown(input) && !IN_ROW.test(input.name);

/** Returns what says which record a form or a part of it is about. @param {Element} element */
function describe(element) {
	if (dom(element).matches(FORM)) return JSON.stringify([recordOf(element), aboutOf(element)]);
	const hidden = all(element, "input[type=hidden]").filter(canNameRecord);
	return JSON.stringify([
		keyOf(element),
		attribute(element, "action"),
		dom(renderedIn(element, "[data-ls-item]"))?.getAttribute("data-ls-item"),
		hidden.map((input) => [input.name, renderedHidden(input)]),
	]);
}

/** Returns what a field adds to the data of its form. @param {Field} field @returns {string[]} */
function valuesOf(field) {
	if (field.matches(":disabled")) return [];
	if (isTick(field)) return field.checked ? [field.value] : [];
	return [entered(field)].flat().map(String);
}

/**
 * Replaces the values of a name in the data of a form by those that its fields have now.
 * @param {FormData} data
 * @param {HTMLFormElement} form
 * @param {string} name
 */
function readAgain(data, form, name) {
	const fields = [...dom(form).elements].filter((field) => isField(field) && field.name === name);
	const [first, ...others] = name ? fields.flatMap(valuesOf) : [];
	if (first === undefined) data.delete(name);
	else data.set(name, first);
	for (const value of others) data.append(name, value);
}

/**
 * Notes the untouched fields of a form whose request can have to wait, behind another one or for its files.
 * @param {HTMLFormElement} form
 * @param {string[]} given the names whose values do not come from the form
 * @returns {(data: FormData) => void} gives the data the values that these fields have got meanwhile
 */
export function followUntouched(form, given) {
	const isUntouched = (/** @type {Field} */ field) => !hasEntry(field) && notesOf(field).state !== "typed";
	// The offset of a datetime-local is in the form's _ls_shown, which must stay that of its rows.
	// A cell of an edit form must stay the one that the request's tokens describe.
	const isCell = (/** @type {Field} */ field) => dom(form).hasAttribute("data-ls-edit") && IN_ROW.test(field.name);
	const canFollow = (/** @type {Field} */ field) =>
		isUntouched(field) && isShown(field) && !isCell(field) && !/^(file|datetime-local)$/.test(field.type);
	const groups = [...groupBy(allFieldsOf(form), (field) => field.name)]
		.filter(([name, fields]) => !given.includes(name) && fields.every(canFollow))
		.map(([name, fields]) => ({ name, fields, values: JSON.stringify(fields.map(entered)) }));
	const description = describe(form);
	return (data) => {
		if (!groups.length || !dom(form).isConnected || describe(form) !== description) return;
		showNewest(form);
		for (const { name, fields, values } of groups) {
			const isSame = fields.every((field) => field.isConnected && field.name === name && isUntouched(field));
			if (isSame && JSON.stringify(fields.map(entered)) !== values) readAgain(data, form, name);
		}
	};
}

/** Corrects data that the browser has just read from a form, for any request of any script. @param {Event} event */
function onFormData(event) {
	const { target: form, formData } = /** @type {FormDataEvent & {target: HTMLFormElement}} */ (event);
	for (const name of new Set(showNewest(form).map((field) => field.name))) readAgain(formData, form, name);
	if (!dom(form).matches(FORM)) noteSubmit(form); // another script sends it
}

/** Follows the requests of all forms. Called once. */
export function watchRequests() {
	// Listeners of the application can read the fields themselves.
	addEventListener("submit", ({ target }) => target instanceof HTMLFormElement && showNewest(target), true);
	addEventListener("formdata", onFormData, true);
}
