// Asks before the user leaves entries that are not saved: in a form with data-ls-warns, in one whose autosave has failed,
// or in a submit without an answer.

import { abandon, abandonWithDocument, isAbandoned } from "../fields/abandoned.js";
import { AUTOSAVES, FORM } from "../fields/errors.js";
import { hasEntries, isSubmitted } from "../fields/unsaved.js";
import { RESHAPED } from "../forms/adopt.js";
import { pause } from "../forms/copy.js";
import { RESEND } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { cancelAllNextPages, prepareVisit } from "../submits/order.js";
import { dropLateEntries, hasUnanswered } from "../submits/submit.js";
import { guards } from "../visits/guards.js";
import { endAutosave, hasFailed, saveAll } from "./autosave.js";

const PATIENCE = 3000; // ms for which a visit waits for open submits, so that the next page shows them

let hasAgreed = false; // the user has answered the question about the load that follows

/** Reports whether the user must be asked before a form is left. @param {HTMLFormElement} form */
function isUnsaved(form) {
	if (isSubmitted(form) || isAbandoned(form)) return false;
	if (dom(form).matches(AUTOSAVES)) return hasFailed(form);
	// A removed row leaves no entry.
	return dom(form).hasAttribute("data-ls-warns") && (hasEntries(form) || dom(form).hasAttribute(RESHAPED));
}

const unsavedForms = () => all(document.documentElement, FORM).filter(isUnsaved);

/** Settles the entries that need no question, and reports whether a load would lose any others. */
function losesByLoad() {
	saveAll();
	dropLateEntries();
	return hasUnanswered() || !!document.querySelector(RESEND) || unsavedForms().length > 0;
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
	abandonWithDocument(hasAgreed ? unsavedForms() : []);
	if (hasAgreed) cancelAllNextPages();
	return hasAgreed;
}

/** @param {BeforeUnloadEvent} event */
function onBeforeUnload(event) {
	const mustAsk = losesByLoad() && !hasAgreed;
	hasAgreed = false;
	// A browser asks only if the user has used the page.
	abandonWithDocument(navigator.userActivation?.hasBeenActive === false ? [] : unsavedForms());
	if (!mustAsk) return;
	event.preventDefault();
	event.returnValue = true; // Chrome before 119 ignores preventDefault
}

/** Called once. */
export function watchUnsaved() {
	addEventListener("beforeunload", onBeforeUnload);
	guards.push({
		prepare(isChosen, signal) {
			const open = [...saveAll(), prepareVisit(isChosen, signal)].filter(Boolean);
			return open.length ? Promise.race([Promise.all(open), pause(PATIENCE)]) : undefined;
		},
		allowsLoad,
		allows(lost) {
			saveAll(); // submits outlast a visit, and the next page shows their refusals
			dropLateEntries(lost);
			const unsaved = lost.filter(isUnsaved);
			if (unsaved.length && !ask()) return false;
			abandon(unsaved);
			for (const form of lost) endAutosave(form);
			return true;
		},
	});
}
