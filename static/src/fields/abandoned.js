// Which forms the user has agreed to leave, although their entries are not saved. The client does not ask about these
// entries again, and does not quote them (S47). The forms of a closed dialog stay in the page until its visit ends.

import { formOf } from "./fields.js";

/** @type {WeakSet<Element>} */
const abandoned = new WeakSet();
/** @type {Element[]} the forms about which the user was asked before the latest attempt to load another page */
let askedAbout = [];

/** Reports whether the user has agreed to leave a form, and has not typed into it since. @param {Element} form */
export const isAbandoned = (form) => abandoned.has(form);

/** @param {Element[]} forms */
export function abandon(forms) {
	for (const form of forms) abandoned.add(form);
}

/** Abandons forms if the document is left. A browser does not report the answer to its question. @param {Element[]} forms */
export function abandonWithDocument(forms) {
	askedAbout = forms;
}

/** The browser has kept the page, and shows its entries again. */
function onPageShow() {
	for (const form of askedAbout.splice(0)) abandoned.delete(form);
}

/** @param {Event} event */
function onInput({ target }) {
	abandoned.delete(/** @type {Element} */ (formOf(target)));
	askedAbout = [];
}

/** Called once, before the drafts listen for pagehide. */
export function watchAbandoned() {
	addEventListener("pagehide", () => abandon(askedAbout));
	addEventListener("pageshow", onPageShow);
	addEventListener("input", onInput, true);
}
