// Decides whether an update makes a form that saves itself one for another record.

import { hasEntry } from "../fields/record.js";
import { hasSent } from "../fields/sent.js";
import { EDIT } from "../forms/controls.js";
import { dom } from "../page/dom.js";
import { hiddenRecordOf, isRenderedHidden, renderedHidden } from "../page/hidden.js";

const HIDDEN = "input[type=hidden][name]:not([name^=_ls_],[name*=csrf i],[name*=token i],[name*=nonce i])";
const IN_ROW = /\.\d+(\.|$)/;
const ID = /(^|[._-])id$|I[dD]$/;

/**
 * Reports whether a rendering has another value for a hidden input that says what a form is about. In an edit form, that
 * is its id. In others it is each one outside of rows, unless a widget or an answer has written it.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {boolean} mayShowOwnSave that save can have changed a version, or have given a new record its id
 */
export function isAboutOther(form, rendering, mayShowOwnSave) {
	return [...dom(form).querySelectorAll(HIDDEN)].some((input) => {
		const { name } = input;
		if (!isRenderedHidden(input) || IN_ROW.test(name) || (dom(form).matches(EDIT) && name !== "id")) return false;
		const values = [...dom(rendering).querySelectorAll(`input[name="${CSS.escape(name)}"]`)].map(({ value }) => value);
		const before = renderedHidden(input);
		if (!values.length || values.includes(before) || hiddenRecordOf(input).isFromAnswer) return false;
		if (hasEntry(input) || (mayShowOwnSave && hasSent(input, values[0]))) return false;
		return !mayShowOwnSave || (ID.test(name) && !/^0?$/.test(before));
	});
}
