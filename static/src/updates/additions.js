// A script can add fields and options to a form, such as a row or a tag. When the server renders what they have sent, a
// merge would show and send each of them twice. The server's element therefore takes the place of the script's.

import { entered, isField, isTick } from "../fields/fields.js";
import { enterHidden } from "../fields/hidden.js";
import { groupBy, kindOfField } from "../fields/identity.js";
import { hasEntry, recordOf } from "../fields/record.js";
import { hasSent, isChangedSinceSent } from "../fields/sent.js";
import { isSameValue, restore } from "../fields/values.js";
import { allWithPortals, baseOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { isHidden } from "../page/hidden.js";
import { removeNode } from "./nodes.js";

/** @typedef {import("../fields/fields.js").Field} Field */

const SENDING = ":is(input,textarea,select)[name]:not([name^=_ls_]),option";

/** Returns the named fields and the options that scripts have added to a form with a base. @param {Element} form */
export const additionsOf = (form) => all(form, SENDING).filter((element) => !baseOf(element));

/** What scripts have added to the forms of an element before one merge. */
export class Additions {
	/** @type {{form: Element, added: any[], bases: Set<Element>}[]} */
	#forms = [];

	/** @param {Element} root */
	constructor(root) {
		const around = dom(dom(root).parentElement)?.closest("form");
		for (const form of around ? [around] : allWithPortals(root, "form")) {
			const added = baseOf(form) ? additionsOf(form) : [];
			if (added.length) this.#forms.push({ form, added, bases: new Set(all(form, SENDING).map(baseOf)) });
		}
	}

	/** Removes the options that the merge has added a second time. Their selects get their values afterwards. */
	replaceOptions() {
		for (const { added, arrived } of this.#changes()) {
			const bySelect = groupBy(arrived.filter(isOption), (option) => option.closest("select"));
			const values = new Map([...bySelect].map(([select, some]) => [select, new Set(some.map(({ value }) => value))]));
			for (const option of added.filter(isOption)) {
				if (values.get(option.closest("select"))?.has(option.value)) option.remove();
			}
		}
	}

	/** Removes the fields that the merge has added a second time. */
	replaceFields() {
		for (const { added, arrived } of this.#changes()) {
			for (const [field, echo] of pairEchoes(added.filter(isField), arrived.filter(isField))) replace(field, echo);
		}
	}

	/** Returns for each form what scripts had added, and what the merge has added. */
	#changes() {
		return this.#forms.map(({ form, added, bases }) => ({
			added,
			arrived: all(form, SENDING).filter((element) => baseOf(element) && !bases.has(baseOf(element))),
		}));
	}
}

const isOption = (/** @type {Element} */ element) => element instanceof HTMLOptionElement;

/** @param {Field[]} added by scripts @param {Field[]} arrived from the server @returns {[Field, Field][]} */
function pairEchoes(added, arrived) {
	const byKind = groupBy(arrived, (field) => kindOfField(field));
	return added.flatMap((field) => {
		const alike = byKind.get(kindOfField(field)) ?? [];
		const index = alike.findIndex((one) => isSameValue(entered(one), entered(field)) || hasSent(field, entered(one)));
		return index < 0 ? [] : [[field, alike.splice(index, 1)[0]]];
	});
}

/** Gives an echo what the user has done with a field since it was sent. @param {Field} field @param {Field} echo */
function replace(field, echo) {
	if (isChangedSinceSent(field) && (hasEntry(field) || isTick(field))) {
		if (isHidden(echo)) enterHidden(echo, field.value);
		else restore(echo, entered(field));
	}
	recordOf(echo).sent = recordOf(field).sent;
	if (field === document.activeElement) {
		const { selectionStart, selectionEnd } = field;
		// The update ends by moving a lost focus to an ancestor.
		queueMicrotask(() => {
			echo.focus({ preventScroll: true });
			if (selectionStart != null) echo.setSelectionRange(selectionStart, selectionEnd);
		});
	}
	if (field.isConnected) removeNode(rowOf(field, echo));
}

/**
 * Returns what a script has added with a field, as far as the server has rendered elements around its echo too.
 * @param {Element} field
 * @param {Element} echo
 * @returns {Element}
 */
function rowOf(field, echo) {
	const [parent, other] = [field, echo].map((one) => dom(one).parentElement);
	const isRendered = baseOf(parent) || all(parent, "*").some(baseOf);
	return isRendered || dom(other).contains(field) ? field : rowOf(parent, other);
}
