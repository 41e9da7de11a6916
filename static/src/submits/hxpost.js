// Helps the forms that htmx sends itself, because they have hx-post. It changes no request and no swap. Only htmx 1 and
// 2 need it: version 4 swaps in a refusal, and fetches the page again after Back.

import { errorsOf, FORM, idOf } from "../fields/errors.js";
import { reasonIn } from "../forms/refusal.js";
import { randomPart } from "../forms/request.js";
import { alert, formIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { parsePage } from "../page/html.js";

const REFUSALS = [409, 422];

/** @type {WeakMap<Element, Element>} the alert about each form's last submit */
const alerts = new WeakMap();

/** Shows the reason of a refusal that htmx has dropped. @param {any} detail of htmx:beforeSwap */
function showDroppedRefusal({ requestConfig, xhr, shouldSwap }) {
	const source = requestConfig?.elt;
	const form = dom(source)?.type === "submit" ? source.form : source;
	if (!dom(form)?.matches(FORM) || requestConfig.verb !== "post") return;
	alerts.get(form)?.remove();
	if (shouldSwap || !REFUSALS.includes(xhr.status)) return;
	const page = parsePage(xhr.responseText);
	const fresh = formIn(page, idOf(form));
	const text = [reasonIn(fresh ?? page), ...(fresh ? errorsOf(fresh).values() : [])].filter(Boolean).join(" ");
	if (text) alerts.set(form, alert({ form, id: idOf(form) }, text));
}

/** Gives the forms in a copy of a page new keys, as a new rendering would. A submit can have used the old ones. */
function renewKeys() {
	for (const input of document.querySelectorAll(`${FORM} input[name=_ls_key]`)) {
		const key = /** @type {HTMLInputElement} */ (input);
		key.value = key.value.replace(/^[^~.]+/, randomPart());
	}
}

/** Called once. */
export function watchHxPost() {
	// Extensions of htmx decide about the swap after the listeners.
	addEventListener("htmx:before-swap", (/** @type {any} */ { detail }) =>
		queueMicrotask(() => showDroppedRefusal(detail)),
	);
	addEventListener("htmx:historyRestore", renewKeys);
}
