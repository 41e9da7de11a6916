// Keeps the rows, options and step that the user has given a form. An update is rendered without them, so such a form
// takes only its values, and is rendered again if the update would have changed it.

import { errorsOf, FORM, STEP } from "../fields/errors.js";
import { fieldsOf } from "../fields/fields.js";
import { notesOf } from "../fields/notes.js";
import { isMerged } from "../page/base.js";
import { dom } from "../page/dom.js";
import { importRendered, isHidden, renderedHidden } from "../page/hidden_rendered.js";
import { copyRecord } from "../page/record.js";
import { keepers } from "../updates/keepers.js";
import { morph } from "../updates/morph.js";
import { markEchoed, takeNewerValues } from "../updates/newest_values.js";
import { renderingOf } from "../updates/tree.js";
import { untilFree } from "../updates/waiting.js";
import { holds, holdsPart } from "./about.js";
import { RESHAPED } from "./adopt.js";
import { fetchCopy, isLive } from "./copy.js";
import { removesEditedRow } from "./list_conflict.js";
import { isShaping, overtakeRequest, rerenderQuietly, rerenderTyped, WHILE_TYPING } from "./rerender_queue.js";
import { BUTTON } from "./rerender_answer.js";
import { hasRoomFor, storedShapes } from "./autosave_shape.js";

/** @type {WeakMap<Element, string>} the HTML of each form in the newest update that left it alone */
const updates = new WeakMap();
/** @type {WeakMap<Element, Element | undefined>} that update, if it has values for options that the form lacks */
const unfinished = new WeakMap();
/** @type {WeakMap<Element, HTMLFormElement>} the newest update of a form, if it has left the form alone */
export const withheld = new WeakMap();
/** @type {WeakSet<Element>} the renderings that have stored the user's rows, so that these count as none that was removed */
const withOwnRows = new WeakSet();

/**
 * Makes updates leave a form alone if it has the user's rows or step. That is so in the answer to an ordinary POST.
 * @param {Element} form
 * @param {boolean} [isRenderedAgain] that POST has asked for it
 */
export function keepShape(form, isRenderedAgain) {
	const isRefused = errorsOf(form).size || dom(form).querySelector("[data-ls-outcome]");
	const canChangeShape = () =>
		dom(form).matches(WHILE_TYPING) ||
		dom(form).querySelector(BUTTON) ||
		fieldsOf(form).some((field) => field.matches("[data-ls-rerender]"));
	if (isRenderedAgain || dom(form).querySelector(STEP)?.hidden || (isRefused && canChangeShape())) {
		dom(form).setAttribute(RESHAPED, "");
	}
	if (dom(form).hasAttribute(RESHAPED)) markEchoed(form);
}

/**
 * Gives a form that has saved its own rows the stored ones, with the ids from the handler and the rows of other people.
 * It keeps its rows if the stored rendering lacks one, as it does if the handler drops blank rows.
 * @param {HTMLFormElement} form whose page shows the commit
 * @param {() => boolean} isSaved reports whether the form still has the fields that it has saved
 * @returns {Promise<boolean>} whether it shows the stored rendering now
 */
export async function showStoredShape(form, isSaved) {
	if (!dom(form).hasAttribute(RESHAPED) || storedShapes.has(form) || !isSaved()) return false;
	const copy = isLive(form) ? undefined : await fetchCopy(form, AbortSignal.abort()); // one try
	await untilFree(form);
	const stored = copy ?? withheld.get(form);
	if (!stored || !dom(form).isConnected || !isSaved() || !hasRoomFor(form, stored) || !releaseShape(form)) return false;
	withOwnRows.add(stored);
	morph(form, stored);
	return true;
}

/**
 * Lets the next rendering change a form, and renders it again afterwards if it has entries that are not saved.
 * @param {HTMLFormElement} form
 * @returns {boolean} false if a request for other rows is open
 */
function releaseShape(form) {
	if (isShaping(form)) return false;
	overtakeRequest(form);
	dom(form).removeAttribute(RESHAPED);
	if (fieldsOf(form).some((field) => notesOf(field).awaitsSave)) queueMicrotask(() => rerenderTyped(form, ""));
	return true;
}

/**
 * Gives a rendering the content of its form if that is held or keeps its shape. The same keeps a row with an entry that another person
 * has removed.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 */
function reshape(form, rendering) {
	withheld.delete(form);
	if (withOwnRows.has(rendering)) return;
	if (holds(form, rendering)) {
		withheld.set(form, dom(rendering).cloneNode(true));
		copyRecord(form, rendering);
		dom(rendering).toggleAttribute(RESHAPED, dom(form).hasAttribute(RESHAPED));
		return copyContent(form, rendering);
	}
	if (removesEditedRow(form, rendering)) storedShapes.delete(form);
	else if (!dom(form).hasAttribute(RESHAPED) || (storedShapes.has(form) && releaseShape(form))) return;
	withheld.set(form, dom(rendering).cloneNode(true));
	const html = dom(rendering).innerHTML;
	if (updates.get(form) !== html && !dom(form).ariaBusy) queueMicrotask(() => rerenderQuietly(form, finishUpdate)); // with the update's values
	updates.set(form, html);
	const update = dom(rendering).cloneNode(true);
	copyContent(form, rendering);
	unfinished.set(form, takeNewerValues(form, rendering, update) ? undefined : update);
	dom(rendering).setAttribute(RESHAPED, "");
}

/** Makes an update leave the content of an element as it is. @param {Element} element @param {Element} rendering */
function copyContent(element, rendering) {
	const nodes = [...dom(isMerged(element) ? renderingOf(element) : element).childNodes];
	dom(rendering).replaceChildren(...nodes.map((node) => importRendered(node, dom(rendering).ownerDocument)));
}

/** @param {HTMLFormElement} form @param {Element} part @param {Element} rendering */
function reshapePart(form, part, rendering) {
	if (!holdsPart(form, part, rendering)) return;
	if (isHidden(part)) rendering.setAttribute("value", renderedHidden(part));
	else copyContent(part, rendering);
}

/** Shows the update whose values needed the options that a form has now. @param {HTMLFormElement} form */
function finishUpdate(form) {
	const update = unfinished.get(form);
	if (update) morph(form, dom(update).cloneNode(true));
}

/** Called once. */
export function watchShapes() {
	keepers.push({ reshape, reshapePart });
	for (const form of document.querySelectorAll(FORM)) keepShape(form);
}
