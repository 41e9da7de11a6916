// Asks before the user leaves entries that are not saved: in a form with data-ls-warns, in one whose autosave has failed,
// or in a submit without an answer.

import { AUTOSAVES, FORM } from "../fields/errors.js";
import { formOf } from "../fields/fields.js";
import { hasEntries, isSubmitted } from "../fields/unsaved.js";
import { RESHAPED } from "../forms/adopt.js";
import { pause } from "../forms/copy.js";
import { RESEND } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { cancelAllNextPages, prepareVisit } from "../submits/order.js";
import { hasUnanswered } from "../submits/submit.js";
import { guards } from "../visits/guards.js";
import { endAutosave, hasFailed, saveAll } from "./autosave.js";

const PATIENCE = 3000; // ms for which a visit waits for open submits, so that the next page shows them

let hasAgreed = false; // the user has answered the question about the load that follows
/** @type {WeakSet<Element>} the forms whose entries the user has agreed to leave. Those of a closed dialog stay until its visit ends. */
const abandoned = new WeakSet();

/** Reports whether the user must be asked before a form is left. @param {HTMLFormElement} form */
function isUnsaved(form) {
	if (isSubmitted(form) || abandoned.has(form)) return false;
	if (dom(form).matches(AUTOSAVES)) return hasFailed(form);
	// A removed row leaves no entry.
	return dom(form).hasAttribute("data-ls-warns") && (hasEntries(form) || dom(form).hasAttribute(RESHAPED));
}

/** Sends the waiting autosaves, and reports whether a load would lose anything. */
function losesByLoad() {
	saveAll();
	return hasUnanswered() || !!document.querySelector(RESEND) || all(document.documentElement, FORM).some(isUnsaved);
}

const ask = () => confirm(translate("Your entries are not saved. Leave this page anyway?"));

/** Reports whether this is iOS or iPadOS, where no browser asks at beforeunload. An iPad calls itself a Mac. */
const isIOS = () =>
	/iPhone|iPad|iPod/.test(navigator.userAgent) ||
	(/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/** Asks in the place of a browser that does not. */
function allowsLoad() {
	if (!isIOS() || !losesByLoad()) return true;
	hasAgreed = ask();
	if (hasAgreed) cancelAllNextPages();
	return hasAgreed;
}

/** @param {BeforeUnloadEvent} event */
function onBeforeUnload(event) {
	const mustAsk = losesByLoad() && !hasAgreed;
	hasAgreed = false;
	if (!mustAsk) return;
	event.preventDefault();
	event.returnValue = true; // Chrome before 119 ignores preventDefault
}

/** Called once. */
export function watchUnsaved() {
	addEventListener("beforeunload", onBeforeUnload);
	addEventListener("input", ({ target }) => abandoned.delete(/** @type {Element} */ (formOf(target))), true);
	guards.push({
		prepare(isChosen, signal) {
			const open = [...saveAll(), prepareVisit(isChosen, signal)].filter(Boolean);
			return open.length ? Promise.race([Promise.all(open), pause(PATIENCE)]) : undefined;
		},
		allowsLoad,
		allows(lost) {
			saveAll(); // submits outlast a visit, and the next page shows their refusals
			const unsaved = lost.filter(isUnsaved);
			if (unsaved.length && !ask()) return false;
			for (const form of unsaved) abandoned.add(form);
			for (const form of lost) endAutosave(form);
			return true;
		},
	});
}
