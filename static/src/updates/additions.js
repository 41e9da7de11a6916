// A script can add fields and options to a form, such as a row or a tag. When the server renders what they have sent, a
// merge would show and send each of them twice. The server's element therefore takes the place of the script's.

import { entered, isField, isTick } from "../fields/fields.js";
import { enterHidden } from "../fields/hidden_entries.js";
import { groupBy, kindOfField } from "../fields/identity.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { hasSent, isChangedSinceSent } from "../fields/sent.js";
import { isSameValue, restore } from "../fields/values.js";
import { allWithPortals, baseOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { removeNode } from "./nodes.js";

/** @typedef {import("../fields/fields.js").Field} Field */

const SENDING = ":is(input,textarea,select)[name]:not([name^=_ls_]),option";

/** Returns the named fields and the options that scripts have added to a form with a base. @param {Element} form */
export const additionsOf = (form) => all(form, SENDING).filter((element) => !baseOf(element));

/** What scripts have added to the forms of an element before one merge. */
export class Additions {
	/** @type {{form: Element, added: any[], bases: Set<Element>}[]} */
	#forms = [];
	#isAnswer;

	/** @param {Element} root @param {boolean} isAnswer the server has made the rendering from the form's entries */
	constructor(root, isAnswer) {
		this.#isAnswer = isAnswer;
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
			const unpaired = groupBy(arrived.filter(isField), (field) => kindOfField(field));
			const pairs = pairEchoes(added.filter(isField), unpaired);
			for (const [row, inRow] of groupBy(pairs, (pair) => rowOf(...pair))) {
				const echoes = new Map(inRow);
				const others = all(row, SENDING).filter((field) => isField(field) && !echoes.has(field));
				const partners = new Map(others.map((field) => [field, unpaired.get(kindOfField(field))?.shift()]));
				// The row of another user can have the same names, and some equal values.
				const isForeign = others.some((field) => !notesOf(field).sent && partners.get(field)?.value);
				if (this.#isAnswer || !isForeign) replaceRow(row, echoes, partners);
			}
		}
	}

	/** Returns for each form what scripts had added, and what the merge has added. */
	#changes() {
		return this.#forms.map(({ form, added, bases }) => ({
			added: added.filter((element) => dom(form).contains(element)),
			arrived: all(form, SENDING).filter((element) => baseOf(element) && !bases.has(baseOf(element))),
		}));
	}
}

const isOption = (/** @type {Element} */ element) => element instanceof HTMLOptionElement;

/**
 * @param {Field[]} added by scripts
 * @param {Map<string, Field[]>} byKind the fields that have arrived from the server. It loses those that are paired.
 * @returns {[Field, Field][]}
 */
function pairEchoes(added, byKind) {
	return added.flatMap((field) => {
		const alike = byKind.get(kindOfField(field)) ?? [];
		const index = alike.findIndex((one) => isSameValue(entered(one), entered(field)) || hasSent(field, entered(one)));
		return index < 0 ? [] : [[field, alike.splice(index, 1)[0]]];
	});
}

/**
 * Removes what a script has added around some fields that have an echo, unless that would lose its other fields.
 * @param {Element} row
 * @param {Map<Field, Field>} echoes by those fields
 * @param {Map<Field, Field | undefined>} partners by its other fields: those of the server with their names
 */
function replaceRow(row, echoes, partners) {
	for (const [field, partner] of partners) {
		if (!partner) continue;
		// No answer repeats a file or a password. The rendering for a busy form shows what is stored.
		const isMissing = !partner.value && !dom(partner.form)?.ariaBusy;
		if (isMissing || isChangedSinceSent(field)) enter(partner, field);
		takeOver(field, partner);
	}
	for (const [field, echo] of echoes) {
		if (isChangedSinceSent(field) && (hasEntry(field) || isTick(field))) enter(echo, field);
		takeOver(field, echo);
	}
	const others = [...partners.keys()];
	const wouldLose = others.some((field) => !partners.get(field) && hasEntry(field));
	const replaced = [...echoes.keys(), ...others.filter((field) => partners.get(field))];
	for (const element of wouldLose ? replaced : [row]) if (element.isConnected) removeNode(element);
}

/** Gives a field of the server the value of a script's field. @param {Field} echo @param {Field} field */
function enter(echo, field) {
	if (isHidden(echo)) enterHidden(echo, field.value);
	else if (echo.type === "file") echo.files = field.files;
	else restore(echo, entered(field));
}

/** Gives an echo what a field has sent, and its focus. @param {Field} field @param {Field} echo */
function takeOver(field, echo) {
	notesOf(echo).sent = notesOf(field).sent;
	if (field !== document.activeElement) return;
	const { selectionStart, selectionEnd } = field;
	// The update ends by moving a lost focus to an ancestor.
	queueMicrotask(() => {
		echo.focus({ preventScroll: true });
		if (selectionStart != null) echo.setSelectionRange(selectionStart, selectionEnd);
	});
}

/**
 * Returns what a script has added with a field, as far as the server has rendered elements around its echo too.
 * @param {Element} field
 * @param {Element} echo
 * @returns {Element}
 */
function rowOf(field, echo) {
	const [parent, other] = [field, echo].map((one) => /** @type {Element} */ (dom(one).parentElement));
	const isRendered = baseOf(parent) || all(parent, "*").some(baseOf);
	return isRendered || dom(other).contains(field) ? field : rowOf(parent, other);
}
