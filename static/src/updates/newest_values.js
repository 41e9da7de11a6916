// Takes the values of fields from a rendering that the page does not show: one that waits, or one for a form whose shape
// comes from the user's entries. An untouched field would otherwise submit an older value than the page has (E6).

import { entered, fieldsOf, isTick } from "../fields/fields.js";
import { groupBy, pairNamed } from "../fields/identity.js";
import { hasEntry, notesOf, showsEarly } from "../fields/notes.js";
import { namesInRendering } from "../fields/rows.js";
import { hasSent } from "../fields/sent.js";
import { componentsOf } from "../fields/snapshot.js";
import { isSameValue, renderedValue, restore, setDefault } from "../fields/values.js";
import { WHOLE } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden, isRenderedHidden } from "../page/hidden_rendered.js";
import { attribute } from "../page/html.js";
import { originalType } from "../page/types.js";

/** @typedef {import("../fields/fields.js").Field} Field */

/**
 * @typedef {object} Group fields that take their new values together: a field of an edit form, the radio buttons of one
 *   name, or any other single field
 * @property {[Field, Field][]} pairs the fields with their renderings
 * @property {boolean} isComplete no field of the group lacks its partner
 * @property {[HTMLInputElement, HTMLInputElement]} [base] the base of an edit form's field, with its rendering
 */

const PREFIX = "_ls_base:";
/** Selects the inputs in which an edit form has the base of each field. */
const BASE = `input[name^="${PREFIX}"]`;

/** @type {WeakSet<Element>} forms whose defaults are entries, because the page is the answer to a submit */
const echoed = new WeakSet();
/** @type {{select: Field, fresh: Field} | undefined} the rendering that waits until its select closes */
let deferred;
/** @type {Set<HTMLOptionElement>} options that were added for the values of renderings that wait */
const earlyOptions = new Set();

/** Notes that the defaults of a form are entries, until it is reset. @param {Element} form */
export function markEchoed(form) {
	echoed.add(form);
	dom(form).addEventListener("reset", () => echoed.delete(form), { once: true });
}

/** Notes the rendering of an open select. @param {Field} select @param {Field} fresh */
export function noteDeferred(select, fresh) {
	deferred = { select, fresh };
}

/** Forgets what was taken from renderings that waited, because an element gets a newer one. @param {Element} root */
export function dropEarly(root) {
	if (dom(root).contains(deferred?.select ?? null)) deferred = undefined;
	for (const option of earlyOptions) {
		if (option.isConnected && !dom(root).contains(option)) continue;
		const select = option.closest("select");
		earlyOptions.delete(option);
		if (select && hasEntry(select)) continue;
		option.remove();
		if (select) notesOf(select).early = entered(select);
	}
}

/**
 * Groups the fields that a form or a part of it has in common with another rendering.
 * @param {Element} root
 * @param {Element} fresh
 * @returns {Group[]}
 */
function groupsOf(root, fresh) {
	const partners = new Map(pairNamed(root, fresh, namesInRendering(root, fresh)));
	const paired = new Set([...partners.keys(), ...partners.values()]);
	const bases = new Map(all(root, BASE).map((base) => [base.name.slice(PREFIX.length), base]));
	const keyOf = (/** @type {Field} */ field) => {
		for (let name = field.name; name; name = name.slice(0, Math.max(name.lastIndexOf("."), 0))) {
			if (bases.has(name)) return bases.get(name);
		}
		return field.type === "radio" ? (partners.get(field) ?? field).name : field;
	};
	const [olds, news] = [root, fresh].map((one) => groupBy(fieldsOf(one).filter(hasValue), keyOf));
	return [...olds].map(([key, fields]) => {
		const hasBase = key instanceof Element && key.matches(BASE);
		const needed = [...fields, ...(news.get(key) ?? [])].filter((field) => hasBase || field.defaultChecked);
		return {
			pairs: fields.filter((field) => partners.has(field)).map((field) => [field, partners.get(field)]),
			isComplete: needed.every((field) => paired.has(field)),
			base: hasBase && partners.has(key) ? [/** @type {Field} */ (key), partners.get(key)] : undefined,
		};
	});
}

/** Reports whether a field shows a value that renderings set. @param {Field} field */
const hasValue = (field) =>
	field.name &&
	!field.name.startsWith("_ls_") &&
	!/^(file|password|submit|reset|button|image)$/.test(originalType(field)) &&
	!field.closest("[data-ls-keep]");

/** Reports whether the user sees the value of a field, at least in a widget. @param {Field} field */
export const isShown = (field) => !isHidden(field) || !isRenderedHidden(field) || !!field.closest(WHOLE);

/** Returns the chosen options of a rendering that its select lacks. @param {[Field, Field]} pair */
function missingOptions([field, fresh]) {
	if (!(field instanceof HTMLSelectElement)) return [];
	const offered = new Set([...field.options].map((option) => option.value));
	return [...fresh.selectedOptions].filter((option) => !offered.has(option.value));
}

/**
 * Gives the copy of a form the defaults of an update that has another shape. The morph then treats them as in any form.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} copy of the form as it was rendered
 * @param {HTMLFormElement} update
 * @returns {boolean} false if the copy lacks fields or options for some of the values
 */
export function takeNewerValues(form, copy, update) {
	if (echoed.has(form)) return true;
	const isDerived = (/** @type {Field} */ field) => isHidden(field) && hiddenNotesOf(field).isFromAnswer;
	const derived = new Set(fieldsOf(form).flatMap((field) => (isDerived(field) ? field.name : [])));
	const groups = groupsOf(copy, update);
	const fitting = groups.filter(({ isComplete, pairs }) => isComplete && !pairs.flatMap(missingOptions).length);
	for (const { pairs, base } of fitting) {
		if (base && pairs.some(([field]) => derived.has(field.name))) continue; // its values must be those of its base
		if (base) base[0].value = base[1].value;
		for (const [field, fresh] of pairs) {
			const rendered = renderedValue(fresh);
			if (derived.has(field.name) || isSameValue(renderedValue(field), rendered)) continue;
			setDefault(field, fresh);
			restore(field, rendered);
		}
	}
	takeNewerComponents(copy, update);
	return fitting.length === groups.length;
}

/**
 * Gives each web component that is a field of an edit form the value and the base that an update has for it.
 * @param {HTMLFormElement} copy
 * @param {HTMLFormElement} update
 */
function takeNewerComponents(copy, update) {
	const nameOf = (/** @type {Element} */ one) => one.getAttribute("name");
	const [olds, news] = [copy, update].map((form) => groupBy([...componentsOf(form), ...all(form, BASE)], nameOf));
	for (const [name, [component, other]] of olds) {
		const [base, freshBase] = [olds, news].map((named) => named.get(PREFIX + name)?.[0]);
		const fresh = news.get(name)?.[0];
		if (other || !fresh || !base || !freshBase) continue;
		base.setAttribute("value", attribute(freshBase, "value"));
		component.toggleAttribute("checked", fresh.hasAttribute("checked"));
		if (fresh.hasAttribute("value")) component.setAttribute("value", attribute(fresh, "value"));
		else component.removeAttribute("value");
	}
}

/**
 * Shows the values of a rendering that waits in the untouched fields of a form. Their defaults stay.
 * @param {HTMLFormElement} form
 * @param {Element} root the form or a part of it
 * @param {Element} fresh the rendering of root
 * @returns {Field[]} the fields to which the rendering gives other values than their defaults
 */
export function showEarlyValues(form, root, fresh) {
	if (echoed.has(form)) return [];
	// While an own commit waits, the user can have gone back to the default, and that is an entry too.
	const isTouched = (/** @type {[Field, Field]} */ [field, rendering]) => {
		if (hasEntry(field) || notesOf(field).state === "typed") return true;
		const isOther = !showsEarly(field) && !isSameValue(entered(field), entered(rendering));
		return isOther && !!dom(form).ariaBusy && hasSent(field, entered(rendering));
	};
	return groupsOf(root, fresh).flatMap(({ pairs, isComplete, base }) => {
		if (!isComplete || pairs.some(isTouched) || !pairs.every(([field]) => isShown(field))) return [];
		if (base) base[0].value = base[1].value;
		const changed = pairs.filter((pair) => !isSameValue(renderedValue(pair[0]), renderedValue(pair[1])));
		for (const pair of changed) showEarly(pair);
		return changed.map(([field]) => field);
	});
}

/**
 * Shows the value of the rendering that waits for an open select, if that is untouched.
 * @param {HTMLFormElement} form
 * @returns {Field[]} the select, if it is such a field of this form
 */
export function showDeferredValue(form) {
	if (!deferred || deferred.select.form !== form || hasEntry(deferred.select)) return [];
	showEarly([deferred.select, deferred.fresh]);
	return [deferred.select];
}

/** @param {[Field, Field]} pair a field with its rendering */
function showEarly(pair) {
	const [field, fresh] = pair;
	for (const option of missingOptions(pair)) earlyOptions.add(field.appendChild(document.importNode(option, true)));
	restore(field, isTick(fresh) ? fresh.defaultChecked : entered(fresh));
	const notes = notesOf(field);
	notes.outdated = undefined;
	notes.early = entered(field);
}
