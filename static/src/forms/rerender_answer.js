// Shows the answer to a request of rerender_queue.js: the form's new rendering with its errors and its focus, or why there is none.

import { AUTOSAVES, errorsOf, idOf, placesOf, showErrors, STEP, toErrors } from "../fields/errors.js";
import { fieldsOf } from "../fields/fields.js";
import { isChangedSince } from "../fields/snapshot.js";
import { alert } from "../page/alerts.js";
import { dom, isVisible } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { focusNear } from "../updates/focus.js";
import { adopt, RESHAPED } from "./adopt.js";
import { users } from "./request.js";
import { shapeOf, storedShapes } from "./autosave_shape.js";

/**
 * @typedef {object} Purpose what a request is for
 * @property {string} name what the server is told: the value of the button, or the name of the field
 * @property {Element | null} [focused] for a button: the element that had the focus when it was pressed
 * @property {boolean} [isQuiet] the user has not asked for it
 * @property {boolean} [isTyped] it follows what the user types, and so must not show older entries than the form has shown
 * @property {Replacement} [replacement]
 * @property {(form: HTMLFormElement) => void} [finish] is called when the form has taken the answer, before the focus moves
 */

/**
 * @typedef {object} Replacement other rows or options for one field
 * @property {string} name of the field
 * @property {boolean} [keepsRows] the rows that stay keep their indexes
 * @property {(data: FormData) => void} put writes them into the request
 * @property {() => boolean} isWanted reports whether the form may still show them
 * @property {(echo: HTMLFormElement) => void} finish is called when it does, with the form as the server has rendered it
 */

/**
 * @typedef {object} Answer it is empty if the server was not reached
 * @property {string} [page] HTML with the form
 * @property {{message?: string, fields?: {field: string, message: string}[]}} [error]
 * @property {string} [user] who is signed in, if the form was rendered for another one
 */

/** The name under which a request says what has caused it. */
export const FIELD = "ls:render";
/** Selects the buttons that render their form again. */
export const BUTTON = `[name="${FIELD}"]`;
/** Begins the value of a button that leads to the next step. */
export const NEXT = "next:";
export const WRONG = "[aria-invalid=true]";

const ALERT = "[data-ls-outcome]";
const ROW_BUTTON = /^(?:add|remove):(.*?)(?:\.\d+)?$/; // the value of such a button, with the name of its list

/** @type {WeakMap<Element, string>} the text of the alert that a form shows about its last request */
const failures = new WeakMap();

/** @type {WeakSet<Element>} the forms that are just changing into a rendering that the user has asked for */
export const askedForRendering = new WeakSet();

/** Returns the list that a request changes, or "". @param {string} name of the request */
export const listOf = (name) => ROW_BUTTON.exec(name)?.[1] ?? "";

/** @param {Element} form @returns {any} */
export const shownStep = (form) => dom(form).querySelector(`${STEP}:not([hidden])`);

/**
 * @param {HTMLFormElement} form
 * @param {Purpose} request
 * @param {{fresh: HTMLFormElement, wrong?: {field: string, message: string}[]}} rendering wrong keeps the user from the
 *     next step
 * @param {{snapshot: import("../fields/snapshot.js").Snapshot, step?: string}} before the form at the time of the request
 * @returns {HTMLFormElement} the form that the page has now
 */
export function showRendering(form, request, { fresh, wrong }, before) {
	if (!request.isQuiet) removeFailure(form, request);
	if (wrong) for (const paragraph of dom(fresh).querySelectorAll(ALERT)) paragraph.remove(); // showWrong adds its own
	const stops = stopsOf(form);
	const mayMoveFocus =
		request.focused === document.activeElement &&
		!fieldsOf(form).some((field) => isChangedSince(field, before.snapshot));
	const storedShape = storedShapes.has(form) && shapeOf(form);

	const echo = request.replacement ? dom(fresh).cloneNode(true) : fresh;
	if (!request.isQuiet) askedForRendering.add(form);
	const now = adopt(form, fresh, before.snapshot);
	askedForRendering.delete(form);
	if (storedShape && (request.replacement || shapeOf(now) !== storedShape)) storedShapes.delete(now);
	dom(now).setAttribute(RESHAPED, "");
	queueMicrotask(() => request.replacement?.finish(echo)); // after what adopt has left to microtasks
	request.finish?.(now);
	const list = listOf(request.name);
	// Its error is about the rows that it had.
	if (list) showErrors(now, new Map([...errorsOf(now)].filter(([name]) => name !== list)));

	const step = shownStep(now);
	if (wrong) showWrong(now, toErrors(wrong));
	else if (step?.dataset.lsStep !== before.step) enterStep(now, step, request.name.startsWith(NEXT));
	else if (mayMoveFocus) moveFocus(stops, stopsOf(now));
	return now;
}

/** Tells the user that a request has failed. @param {HTMLFormElement} form @param {Purpose} request @param {Answer} answer */
export function showFailure(form, request, { error, user }) {
	if (request.isQuiet) return;
	if (request.isTyped && failureAlertsOf(form).length) return; // screen readers would read it again after each key
	removeFailure(form, request);
	const text = error?.message ?? translate("The form could not be updated. Your entries are still here: try again.");
	failures.set(form, text);
	// The form passes to another user only after an alert, and never because of typing or for an automatic save.
	if (user != null && !request.isTyped && !dom(form).matches(AUTOSAVES)) users.set(idOf(form), user);
	alert({ form }, text);
}

/** Removes the alert about the request before this one. @param {HTMLFormElement} form @param {Purpose} request */
function removeFailure(form, request) {
	if (request.isTyped && users.has(idOf(form))) return; // it can be the only sign that another user has signed in
	for (const paragraph of failureAlertsOf(form)) paragraph.remove();
}

/** @param {Element} form @returns {Element[]} */
const failureAlertsOf = (form) =>
	[...dom(form).querySelectorAll(ALERT)].filter(({ textContent }) => textContent === failures.get(form));

/**
 * Shows the errors that keep the user from the next step.
 * @param {HTMLFormElement} form
 * @param {import("../fields/errors.js").Errors} errors
 */
function showWrong(form, errors) {
	showErrors(form, errors, true);
	stopsOf(form)
		.find((field) => field.matches(WRONG))
		?.focus();
	const placed = new Set(placesOf(form).map((place) => place.dataset.lsError));
	const text = [...errors].flatMap(([name, text]) => (placed.has(name) ? [] : text)).join(" ");
	if (!text) return;
	failures.set(form, text);
	alert({ form }, text);
}

/**
 * Moves the focus into a step that has just been shown.
 * @param {HTMLFormElement} form
 * @param {HTMLElement} step
 * @param {boolean} isChecked the fields before it are valid
 */
function enterStep(form, step, isChecked) {
	if (isChecked) {
		const errors = errorsOf(form);
		for (const element of dom(form).querySelectorAll(`${STEP},input,textarea,select,[data-ls-error]`)) {
			if (element === step) break;
			if (!element.matches(STEP))
				errors.delete(element.dataset.lsError ?? /** @type {HTMLInputElement} */ (element).name);
		}
		showErrors(form, errors);
	}
	const fields = stopsOf(step).filter((element) => !element.matches(BUTTON));
	const field = fields.find((field) => field.matches(WRONG)) ?? fields[0];
	if (field) field.focus();
	else focusNear(step);
	if (step.getBoundingClientRect().top < 0 && !field?.matches(WRONG)) step.scrollIntoView();
}

/**
 * Returns the elements of a form that can get the focus after its shape has changed.
 * @param {Element} form
 * @returns {HTMLElement[]}
 */
const stopsOf = (form) =>
	[...dom(form).querySelectorAll(`input:not([type=hidden],${BUTTON}),select,textarea,${BUTTON}[value^="add:"]`)].filter(
		(element) => !(/** @type {HTMLInputElement} */ (element).disabled) && isVisible(element),
	);

/**
 * Focuses the first added field, or else what follows the removed ones.
 * @param {HTMLElement[]} before
 * @param {HTMLElement[]} after
 */
function moveFocus(before, after) {
	const [had, has] = [new Set(before), new Set(after)];
	const added = after.find((element) => !had.has(element) && !element.matches(BUTTON));
	const removed = before.findIndex((element) => !has.has(element) && !element.matches(BUTTON));
	(added ?? (removed < 0 ? undefined : (after[removed] ?? after.at(-1))))?.focus();
}
