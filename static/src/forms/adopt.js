// Changes a form into the rendering that the server has made from its entries, after a refusal or when it is
// rendered again.

import { twinOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { copyRecord } from "../page/record.js";
import { copyErrors } from "../fields/errors.js";
import { entered, isTick, SHOWN } from "../fields/fields.js";
import { additionsOf } from "../updates/additions.js";
import { morph, prepared } from "../updates/morph.js";
import { removeNode } from "../updates/nodes.js";
import { renderingOf } from "../updates/tree.js";
import { pairEchoed } from "../fields/identity.js";
import { returnRows } from "../fields/rows.js";
import { addedFor, isChangedSince, namesIn } from "../fields/snapshot.js";
import { restore, setDefault } from "../fields/values.js";
import { undoComponentEchoes, undoHiddenEchoes } from "./echo.js";
import { withoutQuotes } from "./lost_texts.js";

/** Marks a form whose shape comes from the user's entries. Updates leave it alone until it is accepted or reset. */
export const RESHAPED = "data-ls-reshaped";

/**
 * Functions that adopt calls just before its morph, in place of the keepers. The form's rows then have the names of the
 * rendering.
 * @type {((form: HTMLFormElement, fresh: HTMLFormElement, sent: import("../fields/snapshot.js").Snapshot) => void)[]}
 */
export const adoptHooks = [];

/** @type {WeakMap<Element, number>} */
const counts = new WeakMap();

/** Returns how many answers a form has shown. @param {Element} form */
export const answersOf = (form) => counts.get(form) ?? 0;

/**
 * Keeps the form's errors, its defaults, its key, which names the user for whom it was rendered, and all that the user
 * has entered.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh is consumed
 * @param {import("../fields/snapshot.js").Snapshot} sent what each field contained when the request was made
 * @returns {HTMLFormElement} the form that the page has now
 */
export function adopt(form, fresh, sent) {
	counts.set(form, answersOf(form) + 1);
	copyErrors(form, fresh);
	for (const input of addedFor(sent)) if (!isChangedSince(input, sent)) removeNode(input);
	const shown = dom(form).querySelector(SHOWN);
	if (shown && isChangedSince(shown, sent)) returnRows(form, fresh, namesIn(sent)); // an update can have moved them
	const rendered = renderingOf(form); // widgets add fields, and change their types and defaults
	const pairs = pairEchoed(rendered, fresh).map(([old, rendering]) => ({
		old,
		rendering,
		field: rendered === form ? old : twinOf(old),
	}));
	undoHiddenEchoes(form, fresh, pairs, sent);
	copyRecord(form, fresh); // it has the entries of this record, also if the server has rendered a newer one
	undoComponentEchoes(rendered, fresh, sent);
	for (const { old, rendering, field } of pairs) {
		if (field.type === "hidden") continue;
		// With the page's defaults, the echoed values count as entries: later updates keep them, and a reset removes them.
		setDefault(rendering, old);
		// An update of a component in the form can have added a box that SHOWN lacks. The server takes that for a new one.
		const mayBeUnknown = isTick(field) && dom(form).contains(field.closest("[data-ls]")?.parentNode ?? null);
		if (field.type !== "file" && (mayBeUnknown || isChangedSince(field, sent))) restore(rendering, entered(field));
	}
	shown?.remove(); // the rows have the indexes of the rendering, so none must be renamed
	copyKey(form, fresh);
	dom(fresh).toggleAttribute(RESHAPED, dom(form).hasAttribute(RESHAPED));
	for (const hook of adoptHooks) hook(form, fresh, sent);
	prepared.add(fresh);
	const added = rendered === form ? [] : additionsOf(form);
	const now = /** @type {HTMLFormElement} */ (withoutQuotes([form], () => morph(form, fresh)));
	// The server's fields or options have replaced those of a script, and no update has them.
	if (added.some((element) => !element.isConnected)) dom(now).setAttribute(RESHAPED, "");
	return now;
}

/**
 * Gives a rendering the key of its form. A form that was filled in as one user must not get the key of another.
 * @param {Element} form
 * @param {Element} fresh
 */
export function copyKey(form, fresh) {
	const [key, other] = [form, fresh].map((one) => dom(one).querySelector("input[name=_ls_key]"));
	if (key && other) other.value = key.value;
	else other?.remove();
}
