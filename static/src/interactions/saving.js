// The status of a form that saves while the user types. views.Form renders its element, whose content updates leave alone.

import { idOf } from "../fields/errors.js";
import { dom } from "../page/dom.js";
import { translate } from "../page/translate.js";

const STATUS = "[data-ls-saving]";

export class SavingStatus {
	#spoken = ""; // what screen readers have last read

	/**
	 * Shows a status. Screen readers read a result only if it differs from the one before, and never "saving".
	 * @param {HTMLFormElement} form
	 * @param {"saving" | "saved" | "failed"} state
	 * @param {string} text
	 * @param {boolean} [offersResend]
	 */
	show(form, state, text, offersResend) {
		const element = dom(form).querySelector(STATUS);
		if (!element || (element.dataset.lsSaving === state && element.firstChild.firstChild?.data === text)) return;
		const [visible, spoken] = element.children;
		element.dataset.lsSaving = state;
		visible.replaceChildren(text, ...(offersResend ? [" ", resendButton(form)] : []));
		if (state === "saving" || text === this.#spoken) return;
		this.#spoken = text;
		spoken.textContent = text;
	}
}

/** @param {HTMLFormElement} form */
export function clearStatus(form) {
	const element = dom(form).querySelector(STATUS);
	element?.setAttribute("data-ls-saving", "");
	for (const part of element?.children ?? []) part.replaceChildren();
}

/** @param {HTMLFormElement} form */
function resendButton(form) {
	const properties = { type: "button", value: idOf(form), textContent: translate("Send again") };
	const button = Object.assign(document.createElement("button"), properties);
	button.setAttribute("data-ls-resend", "");
	return button;
}
