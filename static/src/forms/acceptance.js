// Shows the stored values in a form after its submit was accepted, or after the user has reset it.

import { customsIn, hasCustomEntry } from "../fields/custom_controls.js";
import { copyErrors, FORM, setRefused, showErrors } from "../fields/errors.js";
import { fieldsOf, isField } from "../fields/fields.js";
import { addedEntriesOf } from "../fields/hidden_entries.js";
import { notesOf } from "../fields/notes.js";
import { allFieldsOf, isChangedSince, resetSent } from "../fields/snapshot.js";
import { isSubmitted } from "../fields/unsaved.js";
import { isEdited, renderedValue } from "../fields/values.js";
import { addressNow } from "../page/address.js";
import { findForm } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { focusNear } from "../updates/focus.js";
import { morph, prepared } from "../updates/morph.js";
import { removeNode } from "../updates/nodes.js";
import { untilFree } from "../updates/waiting.js";
import { expectReset } from "../updates/whole.js";
import { reportChangeSince } from "./about.js";
import { copyKey, RESHAPED } from "./adopt.js";
import { fetchCopy, isLive, PATIENCE, pause, renderingsOf } from "./copy.js";
import { endHold, held, lacksNewest, release } from "./held.js";
import { withheld } from "./shape_keeper.js";

/**
 * @typedef {object} Submitted a form at the time of its submit
 * @property {import("../fields/snapshot.js").Snapshot} snapshot
 * @property {import("../page/record.js").About} about
 * @property {import("../page/record.js").About} watched
 * @property {HTMLDialogElement | null} dialog around it
 */

/** @typedef {import("../page/alerts.js").FormRef & Submitted} Sent */
/** @typedef {(form: HTMLFormElement) => void} ShowCopy */

/** @type {WeakMap<Element, AbortController>} ends the requests for a form's copy when a newer one is needed */
const loads = new WeakMap();
/** @type {Set<Element>} the fields that a browser must not restore */
const unrestored = new Set();

const isReshaped = (/** @type {Element} */ form) => dom(form).hasAttribute(RESHAPED);
const hasEdits = (/** @type {HTMLFormElement} */ form) =>
	allFieldsOf(form).some(isEdited) || customsIn(form).some(hasCustomEntry) || addedEntriesOf(form).length > 0;
const hasEditedDefault = (/** @type {HTMLInputElement} */ field) =>
	isEdited(field) && (field.type === "hidden" ? renderedValue(field) : field.defaultValue);

/**
 * Makes an accepted form equal to a fresh load of the page, and closes its dialog. What the user has entered since the
 * submit stays. If the stored values cannot be loaded in time, the form keeps its entries until they arrive.
 * @param {Sent} sent
 * @param {Promise<unknown>} shown resolved when the page shows the commit
 * @param {() => "nothing" | "edit" | "submit"} since returns what the user has done with the form since
 * @param {boolean} [isFresh] the next page of the submit has brought a rendering, and must not be fetched again
 * @returns {Promise<"reset" | "kept" | "late">} kept: the user has gone on with the entries. late: the stored values are missing.
 */
export async function showAcceptance(sent, shown, since, isFresh) {
	const current = () => findForm(sent) ?? sent.form;
	// An earlier copy could be older than the updates.
	if (isLive(current()) || dom(current()).querySelector("[data-ls]")) await shown;
	const wasReshaped = isReshaped(current());
	const needsCopy = wasReshaped
		? since() === "nothing"
		: lacksNewest(current()) || (!isLive(current()) && (current() !== sent.form || hasEdits(current())));
	const copy = needsCopy && since() !== "submit" && findForm(sent) ? loadCopy(current(), isFresh) : undefined;
	const isLate = copy && (await Promise.race([copy.then(() => false), pause(PATIENCE).then(() => true)]));
	const showCopy = isLate ? undefined : await copy;
	await shown;
	await untilFree(current());
	const form = current();
	// A held form has the defaults from before the commit, and what the user has typed since belongs to its hidden values.
	const staysAsItIs = wasReshaped || (held.has(form) && !copy);
	if (since() === "submit" || (staysAsItIs && since() === "edit")) {
		if (wasReshaped) dom(form).setAttribute(RESHAPED, ""); // the user goes on with these rows, for which the page has no stored values
		if (since() === "edit") showErrors(form, new Map());
		if (!isSubmitted(form)) reportChangeSince(form, sent);
		return "kept";
	}
	for (const kept of dom(form).querySelectorAll("[data-ls-kept]")) kept.remove(); // the handle of a kept file is used up
	// Without a copy, a reset would show the values from before the submit.
	const wouldShowOld = copy && !showCopy && (isLate || fieldsOf(form).some(hasEditedDefault));
	const closes = since() === "nothing" && dom(form).hasAttribute("data-ls-closes"); // a widget can report its reset as input
	// An update or an earlier submit can have kept the user's rows meanwhile. Their defaults are older than the commit.
	if (showCopy && since() === "nothing") dom(form).removeAttribute(RESHAPED);
	if (wouldShowOld) showErrors(form, new Map());
	else reset(form, sent, showCopy);
	if (isLate) resetLater(form, sent, copy);
	// At another address, the same element is another dialog.
	const hasLeft = sent.dialog?.hasAttribute("data-ls-modal") && sent.from !== addressNow();
	if (closes && !hasLeft) closeDialog(dom(form).isConnected ? dom(form).closest("dialog") : sent.dialog);
	return wouldShowOld ? "late" : "reset";
}

/** @param {HTMLFormElement} form @param {Sent} sent @param {ShowCopy} [showCopy] */
function reset(form, sent, showCopy) {
	const { snapshot } = sent;
	const active = /** @type {HTMLInputElement} */ (document.activeElement);
	const { value, selectionStart, selectionEnd } = dom(active);
	const rebuildWholes = expectReset(form); // there is no reset event if the user has written on in an editor
	for (const element of new Set(addedEntriesOf(form))) {
		if (!all(element, "input,select,textarea").some((field) => isChangedSince(field, snapshot))) removeNode(element);
	}
	resetSent(form, snapshot);
	rebuildWholes();
	showErrors(form, new Map());
	showCopy?.(form);
	release(form);
	reportChangeSince(form, sent);
	if (!isField(active) || selectionStart == null || !dom(form).contains(active)) return;
	// A field that shows its stored value has the caret at its start.
	if (active.value === value) active.setSelectionRange(selectionStart, selectionEnd);
	else active.setSelectionRange(active.value.length, active.value.length);
}

/**
 * Resets a form when its copy arrives, unless the user has gone on with its entries.
 * @param {HTMLFormElement} form
 * @param {Sent} sent
 * @param {Promise<ShowCopy | undefined>} copy
 */
async function resetLater(form, sent, copy) {
	const load = loads.get(form);
	const options = { signal: load?.signal };
	for (const type of ["input", "lockstep:refused", "lockstep:unknown"]) {
		dom(form).addEventListener(type, () => load?.abort(), options);
	}
	const showCopy = await copy;
	await untilFree(form);
	if (showCopy && !load?.signal.aborted && !dom(form).ariaBusy) reset(form, sent, showCopy);
	load?.abort();
}

/**
 * Loads the page again for the form's rendering, also through an outage, and lets updates change the form's shape.
 * @param {HTMLFormElement} form
 * @param {boolean} [isFresh] the form has got that rendering already
 * @returns {Promise<ShowCopy | undefined>} shows the rendering, or a later one that an update could not show
 */
async function loadCopy(form, isFresh) {
	dom(form).removeAttribute(RESHAPED);
	const count = renderingsOf(form);
	const load = new AbortController();
	loads.get(form)?.abort();
	loads.set(form, load);
	const fresh = isFresh ? withheld.get(form) : await fetchCopy(form, load.signal);
	if (!fresh && !isFresh) return;
	return (now) => {
		const newest = renderingsOf(now) === count ? fresh : withheld.get(now);
		if (!newest || isReshaped(now)) return;
		withheld.delete(now);
		endHold(now);
		prepared.add(newest);
		copyKey(now, newest);
		copyErrors(now, newest);
		morph(now, newest);
	};
}

/** @param {HTMLDialogElement | null} dialog */
function closeDialog(dialog) {
	if (!dialog?.open) return;
	const hadFocus = dialog.contains(document.activeElement) || dialog.matches(":modal");
	dialog.close();
	// The browser returns the focus, unless an update has removed the element that had it.
	const isLost = document.activeElement === document.body || dialog.contains(document.activeElement);
	if (hadFocus && isLost) focusNear(dialog.parentElement);
}

/**
 * Gives the fields of these forms autocomplete="off", and takes it from those of earlier calls. After Back, a browser
 * would otherwise restore the entries of an accepted submit over the stored values.
 * @param {HTMLFormElement[]} forms whose next page is loading
 */
export function preventRestoring(forms) {
	const fields = new Set(forms.flatMap(fieldsOf));
	for (const field of unrestored) {
		if (fields.has(field)) continue;
		const notes = notesOf(field);
		if (notes.hint == null) field.removeAttribute("autocomplete");
		else field.setAttribute("autocomplete", notes.hint);
		notes.hint = undefined;
		unrestored.delete(field);
	}
	for (const field of fields) {
		if (!unrestored.has(field)) notesOf(field).hint = field.getAttribute("autocomplete");
		unrestored.add(field);
		field.setAttribute("autocomplete", "off");
	}
}

/** @param {Event} event */
async function onReset({ target, defaultPrevented }) {
	const form = /** @type {HTMLFormElement} */ (target);
	if (defaultPrevented || !dom(form).matches?.(FORM)) return;
	showErrors(form, new Map());
	setRefused(form);
	if (dom(form).ariaBusy) return; // an accepted submit resets it, and the alert about an earlier one stays
	for (const paragraph of dom(form).querySelectorAll("[data-ls-outcome]")) paragraph.remove();
	if (!isReshaped(form) && !held.has(form)) return;
	// The browser resets the fields after this event.
	const showCopy = isReshaped(form) ? await loadCopy(form) : await pause(0).then(() => undefined);
	await untilFree(form);
	showCopy?.(form);
	release(form);
}

/** Follows resets. Called once. */
export function watchResets() {
	addEventListener("reset", onReset); // after the application's listeners, which can prevent it
}
