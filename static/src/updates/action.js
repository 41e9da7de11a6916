// A form that is no views.Form and gets another action is about another record. Input clears its rendered fields, and this module clears what
// the user has entered through scripts.

import { customsIn, hasCustomEntry, showRendered } from "../fields/custom_controls.js";
import { isField } from "../fields/fields.js";
import { isAddedInUse } from "../fields/hidden_entries.js";
import { baseOf, WHOLE } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { additionsOf } from "./additions.js";
import { removeNode } from "./nodes.js";

/**
 * Reports whether an element is a form with a base, to which the server gives an action that no script has given it before.
 * @param {Element} element
 * @param {Element} fresh
 */
export const getsOtherAction = (element, fresh) =>
	element instanceof HTMLFormElement &&
	!!baseOf(element) &&
	[baseOf(element), element].every((form) => dom(form).getAttribute("action") !== dom(fresh).getAttribute("action"));

/** Clears the controls of kits, and removes the fields that scripts have added for the user. @param {Element} form */
export function dropScriptedEntries(form) {
	for (const control of customsIn(form).filter(hasCustomEntry)) showRendered(control);
	const isAdded = (/** @type {Element} */ element) => isAddedInUse(form, element) && !all(element, "*").some(baseOf);
	for (let element of /** @type {Element[]} */ (additionsOf(form).filter(isField))) {
		if (!element.isConnected || !isAdded(element) || element.closest(`${WHOLE},[data-ls-keep]`)) continue;
		while (isAdded(/** @type {Element} */ (dom(element).parentElement)))
			element = /** @type {Element} */ (dom(element).parentElement);
		removeNode(element);
	}
}
