// Takes the texts of an accepted submit out of its form, and out of the submits that wait behind it. forms/texts.js has the rule.

import { hasSameEntries, valueIn } from "../fields/snapshot.js";
import { fetchCopy, PATIENCE } from "../forms/copy.js";
import { addressNow } from "../page/address.js";
import { recordOf } from "../page/record.js";
import { dropFromField, isInField, isRenderedEmpty } from "../forms/texts.js";
import { countsEachClick } from "./buttons.js";

/** @import { Submission } from "./submission.js" */
/** @import { SentText } from "../forms/texts.js" */

/** @type {WeakMap<Submission, Promise<HTMLFormElement | undefined>>} the form as it is rendered after the commit */
const copies = new WeakMap();

/**
 * Returns the texts of an accepted submit that would be sent again.
 * @param {Submission} accepted
 * @param {Submission[]} later the submits of its form that follow it
 * @param {boolean} isReset
 * @returns {SentText[]}
 */
function repeatedTexts(accepted, later, isReset) {
	const [next] = later;
	if (!accepted.texts.length || later.some((one) => one.isPosted)) return []; // a repeat must have the same data
	// After a reset, a text is unchanged only if the application has prevented that.
	if (!next) return accepted.texts.filter((sent) => isInField(sent) && !(isReset && sent.field.value === sent.text));
	// The user sends unchanged entries again on purpose by another button, or by a click that counts.
	const isSameClick = next.action === accepted.action && !countsEachClick(accepted.form);
	if (!isSameClick && hasSameEntries(accepted.snapshot, next.snapshot)) return [];
	// The browser has checked the next submit already, and would not have let it lack a required field. An unchanged
	// number is a quantity for the next submit too.
	const isNeeded = (/** @type {SentText} */ { field, text }) =>
		(field.required || field.type === "number") && valueIn(field, next.snapshot) === text;
	return accepted.texts.filter((sent) => next.inherited.has(sent) && !isNeeded(sent));
}

/** The label in a combobox stays as long as its choice, which the next submit would send. @param {SentText} sent */
const showsChoice = ({ field }) => !!field.closest("lockstep-combobox")?.querySelector("select")?.value;

/**
 * Drops the repeated texts whose fields are rendered empty. It can be called several times.
 * @param {Submission} accepted
 * @param {() => Submission[]} later returns the submits of its form that follow it
 * @param {boolean} isReset the form shows its rendering after the commit. Otherwise that is loaded.
 */
export async function dropSentTexts(accepted, later, isReset) {
	// A form that should have left can have stayed only because the user has typed on. Its own rendering then says nothing.
	const needsCopy = !isReset || (accepted.leadsAway && accepted.from === addressNow());
	// A field that has shown a stored value will most likely show the new one, so it is not worth a request.
	if (needsCopy && !repeatedTexts(accepted, later(), isReset).some(({ wasEmpty }) => wasEmpty)) return;
	const rendering = needsCopy ? await copyAfter(accepted) : accepted.form;
	if (!rendering) return;
	const followers = later();
	for (const sent of repeatedTexts(accepted, followers, isReset).filter((one) => isRenderedEmpty(one, rendering))) {
		if (showsChoice(sent)) continue;
		for (const submission of followers) submission.dropText(sent);
		dropFromField(sent);
	}
}

/** A form that is left has no copy, because typing on is a correction there. @param {Submission} accepted */
async function copyAfter(accepted) {
	if (accepted.leavesForm) return;
	const { form, from, leadsAway, current } = accepted;
	const address = leadsAway ? current.answer.next : from;
	if (!copies.has(accepted)) copies.set(accepted, fetchCopy(form, AbortSignal.timeout(PATIENCE), address));
	const copy = await copies.get(accepted);
	return copy && recordOf(copy) === recordOf(form) ? copy : undefined;
}
