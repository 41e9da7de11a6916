// Asks before the user leaves entries that are not saved: in a form with data-ls-warns, or in one whose autosave has failed.

import { AUTOSAVES, FORM } from "../fields/errors.js";
import { hasEntries, isSubmitted } from "../fields/unsaved.js";
import { RESHAPED } from "../forms/adopt.js";
import { pause } from "../forms/copy.js";
import { all, dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { hasUnanswered } from "../submits/submit.js";
import { guards } from "../visits/guards.js";
import { endAutosave, hasFailed, saveAll } from "./autosave.js";

const PATIENCE = 3000; // ms for which a visit waits for autosaves, so that the next page shows them

/** Reports whether the user must be asked before a form is left. @param {HTMLFormElement} form */
function isUnsaved(form) {
	if (isSubmitted(form)) return false;
	if (dom(form).matches(AUTOSAVES)) return hasFailed(form);
	// A removed row leaves no entry.
	return dom(form).hasAttribute("data-ls-warns") && (hasEntries(form) || dom(form).hasAttribute(RESHAPED));
}

/** @param {Event} event */
function onBeforeUnload(event) {
	saveAll();
	if (hasUnanswered() || all(document.documentElement, FORM).some(isUnsaved)) event.preventDefault();
}

/** Called once. */
export function watchUnsaved() {
	addEventListener("beforeunload", onBeforeUnload);
	guards.push({
		prepare() {
			const saves = saveAll();
			return saves.length ? Promise.race([Promise.all(saves), pause(PATIENCE)]) : undefined;
		},
		allows(lost) {
			saveAll(); // submits outlast a visit, and the next page shows their refusals
			if (lost.some(isUnsaved) && !confirm(translate("Your entries are not saved. Leave this page anyway?")))
				return false;
			for (const form of lost) endAutosave(form);
			return true;
		},
	});
}
