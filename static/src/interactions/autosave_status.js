// The status of a form that saves while the user types. views.Form renders its element, whose content updates leave alone.

import { idOf, placesOf } from "../fields/errors.js";
import { dom, isVisible } from "../page/dom.js";
import { translate } from "../page/translate.js";

const STATUS = "[data-ls-saving]";

export class SavingStatus {
	#shown = ""; // the visible part of the last status
	#spoken = ""; // what screen readers have last read

	/**
	 * Shows a status. Screen readers read a result only if it differs from the one before, and never "saving".
	 * An error that the user sees at its field is hidden in the status, which then only names the field.
	 * @param {HTMLFormElement} form
	 * @param {"saving" | "saved" | "failed"} state
	 * @param {string} text
	 * @param {boolean} [offersResend]
	 */
	show(form, state, text, offersResend) {
		const element = dom(form).querySelector(STATUS);
		const place = placesOf(form).find((one) => text.endsWith(`: ${one.textContent}`) && isVisible(one));
		const error = place ? `: ${place.textContent}` : "";
		const shown = text.slice(0, text.length - error.length);
		if (
			!element ||
			(element.dataset.lsSaving === state && element.firstChild?.textContent?.startsWith(text) && shown === this.#shown)
		)
			return;
		this.#shown = shown;
		const [visible, spoken] = element.children;
		element.dataset.lsSaving = state;
		visible.replaceChildren(shown, ...(offersResend ? [" ", resendButton(form)] : []));
		if (error) visible.append(Object.assign(document.createElement("span"), { hidden: true, textContent: error }));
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
