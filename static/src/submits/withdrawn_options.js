// Tells the user if the page no longer offers an option, a radio button or a box that they have chosen and not stored.

import { ROW_BOX } from "../fields/checked_rows.js";
import { AUTOSAVES, errorsOf, FORM, idOf, placesOf, showErrors } from "../fields/errors.js";
import { formOf, isTick } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { allFieldsOf, valueIn } from "../fields/snapshot.js";
import { isSubmitted } from "../fields/unsaved.js";
import { askedForRendering } from "../forms/rerender_answer.js";
import { describeField, labelOf } from "../forms/summary.js";
import { alert, showFlash } from "../page/alerts.js";
import { allWithPortals } from "../page/base.js";
import { dom, isVisible } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { changeHooks } from "../updates/focus.js";
import { observers } from "./submission.js";

/** @import { Field } from "../fields/fields.js" */
/** @import { Submission } from "./submission.js" */

/** @type {Set<Submission>} */
const open = new Set();
let isSilent = false;

/**
 * Shows a page that the user has asked for, such as the next one of a list. The choices that it lacks are not reported.
 * @template T
 * @param {() => T} show
 */
export function withoutChoiceReports(show) {
	isSilent = true;
	try {
		return show();
	} finally {
		isSilent = false;
	}
}

/** Returns the options of a select, or a radio button or box itself, unless they are disabled. @param {Field} field @returns {any[]} */
const offersOf = (field) =>
	[...(isTick(field) ? [field] : (field.options ?? []))].filter((offer) => !offer.matches(":disabled"));

/**
 * Notes what the user has chosen in a field, unless an accepted submit has taken it. A rendering that the user has asked
 * for can remove choices, as another country does with a city.
 * @param {Field} field
 * @returns {(() => void)[]} each reports a choice if it is no longer offered
 */
function watchField(field) {
	const form = formOf(field);
	if (!form || !dom(form).matches(FORM) || askedForRendering.has(form) || !hasEntry(field)) return [];
	if (field.matches(ROW_BOX)) return []; // its row may only have moved to another page
	const chosen = offersOf(field).filter((one) => one.checked || (one.selected && !one.defaultSelected && one.value));
	return chosen.flatMap((choice) => {
		const { value } = choice;
		const sends = (/** @type {Submission} */ { snapshot }) =>
			[valueIn(field, snapshot)].flat().includes(isTick(field) || value);
		const submit = [...open].filter(sends).pop();
		if (!submit && isSubmitted(form)) return [];
		const label = (isTick(field) ? labelOf(form, field) : choice.label) || value;
		return async () => {
			const { name } = field; // it changes if its row moves
			const offers = allFieldsOf(form).flatMap((other) => (other.name === name ? offersOf(other) : []));
			const isQuoted = !dom(form).isConnected || !(isTick(field) || field.isConnected); // by forms/lost_texts.js
			if (isQuoted || offers.some((offer) => offer.value === value)) return;
			// The user's own commit can remove the choice before its answer comes. A refusal can say why it is gone.
			if (submit && ((await submit.current.outcome).status !== "refused" || errorsOf(form).has(name))) return;
			report(form, field, label);
		};
	});
}

/** @param {HTMLFormElement} form @param {Field} field @param {string} label of the choice */
function report(form, field, label) {
	const { name } = field;
	const text = translate("“{choice}” is no longer available.").replace("{choice}", () => label);
	const withField = isTick(field) ? text : `${describeField(form, name)}: ${text}`;
	// The next automatic save would remove an error or an alert before the user has read it.
	if (dom(form).matches(AUTOSAVES)) return void showFlash(withField);
	const errors = errorsOf(form);
	const place = placesOf(form).find((one) => one.dataset.lsError === name);
	if (place) showErrors(form, errors.set(name, `${errors.get(name) ?? ""} ${text}`.trim()), true);
	if (!place || !isVisible(place)) alert({ form, id: idOf(form) }, withField);
}

/** Called once. */
export function watchChoices() {
	observers.push({ begin: (submit) => open.add(submit), end: (submit) => open.delete(submit) });
	changeHooks.push((root) => {
		const checks = isSilent ? [] : allWithPortals(root, "select,input:checked").flatMap(watchField);
		return () => {
			for (const check of checks) check();
		};
	});
}
