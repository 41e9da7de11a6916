// Prepares the forms of a new rendering before the morph: decides which of them are forms of the page, and lets later
// parts copy into them what only the page has.

import { FORM, idOf, pairForms } from "../fields/errors.js";
import { groupBy } from "../fields/identity.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { isAboutSame, isRetired, postsAlike, recordOf, retire, takeStoredRecord } from "../page/record.js";

/** @typedef {(form: HTMLFormElement, rendering: HTMLFormElement) => void} Step */

/**
 * @typedef {object} Keeper Each step is done by all keepers before the next begins, so their order does not matter.
 * @property {(current: Element) => void} [expect] is called for the element that is about to change
 * @property {(form: HTMLFormElement, part: Element, rendering: Element) => void} [reshapePart] can change the rendering of
 *   an element that is updated without the form around it
 * @property {(form: HTMLFormElement, rendering: HTMLFormElement) => boolean} [separate] reports whether the rendering must
 *   replace the form. The later steps skip such a form.
 * @property {Step} [read] takes note of the rendering as the server has made it, and leaves it as it is
 * @property {Step} [reshape] can give the rendering other fields
 * @property {Step} [decorate] adds messages and attributes to the fields that the rendering has in the end
 */

/** @type {Keeper[]} */
export const keepers = [];

/** @param {Element} current @param {Element} fresh */
export function keepForms(current, fresh) {
	for (const { expect } of keepers) expect?.(current);
	const around = /** @type {HTMLFormElement | undefined} */ (dom(dom(current).parentElement)?.closest(FORM));
	if (around) for (const { reshapePart } of keepers) reshapePart?.(around, current, fresh);
	const pairs = matchForms(current, fresh).filter(([form, rendering]) => {
		const isOther = !isKept(form) && keepers.some(({ separate }) => separate?.(form, rendering));
		if (isOther) retire(form);
		return !isOther;
	});
	for (const step of /** @type {const} */ (["read", "reshape", "decorate"])) {
		for (const keeper of keepers) for (const [form, rendering] of pairs) keeper[step]?.(form, rendering);
	}
}

/**
 * Returns the forms in an element that stay, each with its rendering. The morph replaces all others.
 * @param {Element} current
 * @param {Element} fresh
 */
function matchForms(current, fresh) {
	const renderings = all(fresh, FORM);
	if (!renderings.length) return [];
	const forms = allWithPortals(current, FORM);
	alignRecords(forms, renderings);
	const pairs = pairForms(current, fresh);
	const [paired, records] = [new Set(pairs.map(([form]) => form)), new Set(renderings.map(recordOf))];
	for (const form of forms) if (!paired.has(form) && records.has(recordOf(form))) retire(form);
	return pairs;
}

/** @param {Element[]} forms @param {Element[]} renderings of the same page */
function alignRecords(forms, renderings) {
	const [olds, news] = [forms, renderings].map((some) => new Set(some.map(recordOf)));
	const unmatched = forms.filter((form) => !news.has(recordOf(form)));
	const byID = groupBy(unmatched, idOf);
	for (const rendering of renderings) {
		const form = !olds.has(recordOf(rendering)) && byID.get(idOf(rendering))?.shift();
		if (form && !isRetired(form)) takeStoredRecord(form, rendering);
	}
}

/** @param {Element} form */
const isKept = (form) => !!dom(form).closest("[data-ls-keep]");

/**
 * Returns the forms in an element that a page at another address lacks, or that would not post the same from there.
 * @param {Element} root
 * @param {Element} fresh
 * @param {string} from the address of root
 * @param {string} to that of fresh
 * @returns {HTMLFormElement[]}
 */
export function formsLeftBy(root, fresh, from, to) {
	const forms = allWithPortals(root, FORM);
	if (from === to) alignRecords(forms, all(fresh, FORM));
	const stays = (/** @type {[Element, Element]} */ [form, rendering]) =>
		from === to || isKept(form) || (isAboutSame(form, rendering) && postsAlike(form, from, to));
	const staying = new Set(pairForms(root, fresh).flatMap((pair) => (stays(pair) ? pair[0] : [])));
	return forms.filter((form) => !staying.has(form));
}
