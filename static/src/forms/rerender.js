// Has a form rendered again with its entries, without a submit: to add or remove a row, to fill a select that depends
// on another, to show another step, to show the stored rows of a list, or to follow what the user types.

import { RESHAPED, adopt, answersOf } from "./adopt.js";
import { isChangedSince, snapshotOf } from "../fields/snapshot.js";
import { alert, findForm, formIn, subjectOf } from "../page/alerts.js";
import { isMerged } from "../page/base.js";
import { dom } from "../page/dom.js";
import { AUTOSAVES, FORM, STEP, errorsOf, idOf, pairForms, placesOf, showErrors, toErrors } from "../fields/errors.js";
import { fieldsOf, formOf, nameOf } from "../fields/fields.js";
import { recordOf } from "../fields/record.js";
import { renderedIn } from "../page/portals.js";
import { reasonToWait, untilFree } from "../updates/waiting.js";
import { importRendered } from "../page/hidden.js";
import { parsePage } from "../page/html.js";
import { focusNear } from "../updates/focus.js";
import { keepers, morph } from "../updates/morph.js";
import { markEchoed, takeNewerValues } from "../updates/newest.js";
import { showNewest } from "../updates/requests.js";
import { renderingOf } from "../updates/tree.js";
import { belongsTo } from "./controls.js";
import { fetchCopy } from "./copy.js";
import { removesEditedRow } from "./lists.js";
import { addressOf, ask, encode, headersOf, keyFor, users } from "./request.js";
import { hasRoomFor, shapeOf } from "./shape.js";
import { translate } from "../page/translate.js";

/** Selects the forms and the fields whose input renders the form again. */
export const WHILE_TYPING = "[data-ls-rerender=input]";
/** Selects the fields whose change does so. */
export const ON_CHANGE = `[data-ls-rerender]:not(${WHILE_TYPING})`;

const FIELD = "ls:render";
const BUTTON = `[name="${FIELD}"]`;
const NEXT = "next:"; // begins the value of a button that leads to the next step
const REMOVE = "remove:"; // its value has the index of a row, which names another item in other rows
const SETTLE = "input:"; // names the request for the entries that an answer has changed
const SHAPE_BUTTON = `${BUTTON}:not([value^="${NEXT}"])`;
const WRONG = "[aria-invalid=true]";
const ROW_BUTTON = /^(?:add|remove):(.*?)(?:\.\d+)?$/; // the value of such a button, with the name of its list
const PATIENCE = 30000; // ms

/**
 * @typedef {object} Request
 * @property {string} name what the server is told: the value of the button, or the name of the field
 * @property {URL} url
 * @property {Element | null} [focused] for a button: the element that had the focus when it was pressed
 * @property {boolean} [isQuiet] the user has not asked for it
 * @property {boolean} [isTyped] it follows what the user types, and so must not show older entries than the form has shown
 * @property {boolean} [isOvertaken] the form has shown a stored rendering since it was sent, whose rows its answer can lack
 * @property {Replacement} [replacement]
 * @property {() => boolean} [isWanted] reports whether it still means what the user has asked for
 */

/**
 * @typedef {object} Replacement other rows or options for one field
 * @property {string} name of the field
 * @property {(data: FormData) => void} put writes them into the request
 * @property {() => boolean} isWanted reports whether the form may still show them
 * @property {() => void} finish is called when it does
 */

/** @type {Map<string, Request[]>} by form id: the request that is being sent, and those that follow it */
const queues = new Map();
/** @type {WeakMap<Element, string>} the HTML of each form in the newest update that left it alone */
const updates = new WeakMap();
/** @type {WeakMap<Element, Element | undefined>} that update, if it has values for options that the form lacks */
const unfinished = new WeakMap();
/** @type {WeakMap<Element, string>} the text of the alert that a form shows about its last request */
const failures = new WeakMap();
/** @type {WeakSet<Element>} the forms that save themselves, and to which no answer has given other fields or options */
const storedShapes = new WeakSet();
/** @type {WeakMap<Element, Element>} the newest update of a form that saves itself, if it has left the form alone */
const withheld = new WeakMap();
/** @type {WeakSet<Element>} the renderings that have stored the user's rows, so that these count as none that was removed */
const withOwnRows = new WeakSet();

/** Handles the press of a button. @param {HTMLFormElement} form @param {HTMLButtonElement} button */
export function rerender(form, button) {
	// The request has no files, so the server would not find their errors again.
	const file =
		button.value.startsWith(NEXT) &&
		[...(shownStep(form)?.querySelectorAll(`[type=file]${WRONG}`) ?? [])].find((input) => input.files[0]);
	const request = { name: button.value, url: addressOf(form, button), focused: document.activeElement };
	if (file) file.focus();
	else if (!button.value.startsWith(REMOVE)) enqueue(form, request);
	else if (!isBeingReplaced(form, listOf(button.value))) enqueue(form, { ...request, isWanted: watchForm(form) });
}

/** Renders a form after the user's input. @param {HTMLFormElement} form @param {string} name of the field */
export function rerenderTyped(form, name) {
	enqueue(form, { name: `input:${name}`, url: addressOf(form), isTyped: true });
}

/** Renders a form with another content of one field. @param {HTMLFormElement} form @param {Replacement} replacement */
export function replaceField(form, replacement) {
	const stays = watchForm(form);
	enqueue(form, {
		name: "update",
		url: addressOf(form),
		replacement,
		isWanted: () => stays() && replacement.isWanted(),
	});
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
	const copy = renderedIn(form, "[data-ls]") ? undefined : await fetchCopy(form, AbortSignal.abort()); // one try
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
	const requests = requestsOf(form);
	if (requests.some(({ name, replacement }) => replacement || listOf(name))) return false;
	if (requests[0]) requests[0].isOvertaken = true;
	dom(form).removeAttribute(RESHAPED);
	if (fieldsOf(form).some((field) => recordOf(field).awaitsSave)) queueMicrotask(() => rerenderTyped(form, ""));
	return true;
}

/**
 * Returns a function that reports whether the page still has this element, for the same record. After Back, a form with
 * the same id has newer values and tokens.
 * @param {HTMLFormElement} form
 */
function watchForm(form) {
	const ref = { form, from: location.pathname + location.search, subject: subjectOf(form) };
	return () => findForm(ref) === form;
}

/** Reports whether an open request adds or removes a row of a field. @param {Element} form @param {string} field */
export const awaitsRows = (form, field) => requestsOf(form).some(({ name }) => belongsTo(listOf(name), field));

/** Reports whether an open request brings other rows for a list. @param {Element} form @param {string} list */
const isBeingReplaced = (form, list) =>
	requestsOf(form).some(
		({ replacement, isWanted }) => replacement && belongsTo(list, replacement.name) && isWanted?.(),
	);

/** @param {Element} form */
const requestsOf = (form) => queues.get(idOf(form)) ?? [];

/** Returns the list that a request changes, or "". @param {string} name of the request */
const listOf = (name) => ROW_BUTTON.exec(name)?.[1] ?? "";

/** Returns what a form that renders while typing would send, as a text to compare. @param {HTMLFormElement} form */
const entriesOf = (form) =>
	dom(form).matches(WHILE_TYPING) &&
	JSON.stringify([...encode(new FormData(form))].filter(([name]) => !/^_ls_|csrf/i.test(name)));

/** @param {Element} form @returns {any} */
const shownStep = (form) => dom(form).querySelector(`${STEP}:not([hidden])`);

/**
 * Sends the requests of a form one after the other, each with the entries and rows that the form has then. Two clicks
 * add two rows, and answers cannot overtake each other.
 * @param {HTMLFormElement} form
 * @param {Request} request
 */
async function enqueue(form, request) {
	const id = idOf(form);
	const running = queues.get(id);
	if (running) {
		const isWaiting = running.slice(1).some(({ name, replacement }) => name === request.name && !replacement);
		if (request.focused || request.replacement || !isWaiting) running.push(request);
		return;
	}
	const queue = [request];
	queues.set(id, queue);
	for (; queues.get(id) === queue && queue[0]; queue.shift()) await send({ form, id }, queue);
	if (queues.get(id) === queue) queues.delete(id);
}

/**
 * Sends the first request of a queue, and shows the answer unless the form was reset meanwhile.
 * @param {{form: HTMLFormElement, id: string}} ref
 * @param {Request[]} queue
 * @returns {Promise<unknown>}
 */
async function send(ref, queue) {
	const [request] = queue;
	if (request.isTyped) await untilReady(ref); // the answer to a submit can make the request unnecessary
	let form = findForm(ref);
	if (!form || queues.get(ref.id) !== queue || request.isWanted?.() === false) return;
	request.isOvertaken = false;
	if (dom(form).matches(AUTOSAVES) && !dom(form).hasAttribute(RESHAPED)) storedShapes.add(form);
	// An update that arrives before the answer is newer. The mark makes it ask for another rendering.
	if (request.isTyped) dom(form).setAttribute(RESHAPED, "");
	showNewest(form);
	const answersBefore = answersOf(form);
	const stays = watchForm(form);
	const sent = snapshotOf(form);
	const stepBefore = shownStep(form)?.dataset.lsStep;
	const { page, error, user } = await post(form, request).catch(() => ({}));
	await untilReady(ref); // an accepted submit resets the form, and ends this queue
	form = findForm(ref) ?? form;
	// The keyboards of phones compose each word, and the answer leaves the text as it is.
	if (!request.isTyped || reasonToWait(form) !== "composing") await untilFree(form);
	form = findForm(ref);
	if (!form || queues.get(ref.id) !== queue || request.isWanted?.() === false) return;
	if (!stays()) return send(ref, queue); // the answer has the entries of another form
	if (request.isOvertaken) return request.isQuiet ? undefined : send(ref, queue);
	// A refusal has led to the step with an error, which this answer would hide.
	if (shownStep(form)?.dataset.lsStep !== stepBefore) return send(ref, queue);
	if (request.isTyped && answersOf(form) !== answersBefore) return send(ref, queue); // a refusal had newer entries
	const isNext = request.name.startsWith(NEXT);
	const fresh = (!error || (isNext && error.fields)) && page && formIn(parsePage(page), ref.id);
	for (const paragraph of dom(form).querySelectorAll("[data-ls-outcome]")) {
		if (request.isQuiet || paragraph.textContent !== failures.get(form)) continue;
		if (request.isTyped && !fresh) return; // screen readers would read the alert again after each key
		if (request.isTyped && users.has(ref.id)) continue; // it can be the only sign that another user has signed in
		paragraph.remove();
	}
	if (!fresh) {
		if (request.isQuiet) return;
		const text = error?.message ?? translate("The form could not be updated. Your entries are still here: try again.");
		failures.set(form, text);
		// The form passes to another user only after an alert, and never because of typing or for an automatic save.
		if (user != null && !request.isTyped && !dom(form).matches(AUTOSAVES)) users.set(ref.id, user);
		return alert(ref, text);
	}
	// showWrong adds its own.
	if (error) for (const paragraph of dom(fresh).querySelectorAll("[data-ls-outcome]")) paragraph.remove();
	const before = stopsOf(form);
	const mayMoveFocus =
		request.focused === document.activeElement && !fieldsOf(form).some((field) => isChangedSince(field, sent));
	const entriesBefore = entriesOf(form);
	const shapeBefore = storedShapes.has(form) && shapeOf(form);
	form = adopt(form, fresh, sent);
	if (shapeBefore && (request.replacement || shapeOf(form) !== shapeBefore)) storedShapes.delete(form);
	// The answer has added or removed fields or options, so what it has computed is for other entries.
	if (dom(form).matches(WHILE_TYPING) && request.name !== SETTLE && entriesOf(form) !== entriesBefore)
		enqueue(form, { name: SETTLE, url: addressOf(form), isTyped: true });
	dom(form).setAttribute(RESHAPED, "");
	if (request.replacement) queueMicrotask(request.replacement.finish); // after what adopt has left to microtasks
	const update = request.isQuiet && unfinished.get(form);
	if (update) morph(form, dom(update).cloneNode(true));
	const list = listOf(request.name);
	// Its error is about the rows that it had.
	if (list) showErrors(form, new Map([...errorsOf(form)].filter(([name]) => name !== list)));
	const step = shownStep(form);
	if (error) showWrong(form, toErrors(error.fields));
	else if (step?.dataset.lsStep !== stepBefore) enterStep(form, step, isNext);
	else if (mayMoveFocus) moveFocus(before, stopsOf(form));
}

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
			if (!element.matches(STEP)) errors.delete(element.dataset.lsError ?? element.name);
		}
		showErrors(form, errors);
	}
	const fields = stopsOf(step).filter((element) => !element.matches(BUTTON));
	const field = fields.find((field) => field.matches(WRONG)) ?? fields[0];
	if (field) field.focus();
	else focusNear(step);
	if (step.getBoundingClientRect().top < 0 && !field?.matches(WRONG)) step.scrollIntoView();
}

/** Shows the first step with an error. A refusal that has no page has not done that. @param {any} event */
function onRefused({ target: form }) {
	if (!dom(form).matches?.(FORM) || !shownStep(form)) return;
	dom(form).setAttribute(RESHAPED, "");
	const step = dom(form).querySelector(`${STEP} :is(${WRONG},[data-ls-error]:not(:empty))`)?.closest(STEP);
	if (step?.hidden) enqueue(form, { name: step.dataset.lsStep, url: addressOf(form) });
}

let isShaping = false; // the user's last single click was on a button that renders its form again

/**
 * Ignores the second click of a double click on such a button. Another button can be under the pointer by then.
 * @param {any} event
 */
function onMouse(event) {
	if (event.detail === 1) isShaping = !!dom(event.target).closest?.(BUTTON);
	if (event.detail < 2 || !isShaping) return;
	event.preventDefault();
	event.stopPropagation();
}

/** Waits until a form's submits have ended. @param {{form: HTMLFormElement, id: string}} ref */
async function untilReady(ref) {
	while (dom(findForm(ref))?.ariaBusy) await nextChange();
}

/** Waits until a form may have stopped being busy. No event reports the end of a navigation that is cancelled. */
const nextChange = () =>
	new Promise((resolve) => {
		const observer = new MutationObserver(() => resolve(observer.disconnect()));
		observer.observe(document, { subtree: true, childList: true, attributeFilter: ["aria-busy"] });
	});

/** @param {HTMLFormElement} form @param {Request} request @returns {Promise<any>} the JSON of the answer */
async function post(form, { name, url, replacement }) {
	const data = new FormData(form);
	replacement?.put(data);
	data.set(FIELD, name);
	data.set("_ls_key", keyFor(form));
	const signal = AbortSignal.timeout(PATIENCE);
	const response = await ask(url, { headers: headersOf(data), body: encode(data), signal });
	return (await response.json()) ?? {};
}

/**
 * Returns the elements of a form that can get the focus after its shape has changed.
 * @param {Element} form
 * @returns {HTMLElement[]}
 */
const stopsOf = (form) =>
	[...dom(form).querySelectorAll(`input:not([type=hidden],${BUTTON}),select,textarea,${BUTTON}[value^="add:"]`)].filter(
		(element) => !element.disabled && element.checkVisibility?.() !== false,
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

/**
 * Lets Enter in a field submit the form. The browser would press the first button, also if that one adds or removes a
 * row.
 * @param {any} event
 */
function onKeyPress(event) {
	const form = formOf(event.target);
	if (event.key !== "Enter" || event.defaultPrevented || !dom(form)?.matches(FORM)) return;
	if (
		!event.target.matches("input:not([type=submit],[type=button],[type=reset],[type=image],[type=file],[type=color])")
	)
		return;
	const buttons = [...document.querySelectorAll("button,input")].filter(
		(/** @type {any} */ one) => formOf(one) === form && /^(submit|image)$/.test(one.type),
	);
	if (!buttons[0]?.matches(SHAPE_BUTTON)) return;
	event.preventDefault();
	const button = /** @type {HTMLElement | undefined} */ (buttons.find((one) => !one.matches(SHAPE_BUTTON)));
	if (button) button.click();
	else dom(form).requestSubmit();
}

/** @param {any} event */
function onChange({ target }) {
	const form = formOf(target);
	if (form && dom(form).matches(FORM) && dom(target).matches(ON_CHANGE))
		enqueue(form, { name: nameOf(target), url: addressOf(form) });
}

/** Follows the buttons and fields that render their form again. Called once. */
export function watchRerenders() {
	// An update is rendered without the user's rows. The form therefore takes only its values, and is rendered again if
	// the update would have changed it. The same keeps a row with an entry that another person has removed.
	keepers.unshift((current, fresh) => {
		for (const [form, rendering] of pairForms(current, fresh)) {
			withheld.delete(form);
			if (withOwnRows.has(rendering)) continue;
			if (removesEditedRow(form, rendering)) storedShapes.delete(form);
			else if (!dom(form).hasAttribute(RESHAPED) || (storedShapes.has(form) && releaseShape(form))) continue;
			if (dom(form).matches(AUTOSAVES)) withheld.set(form, dom(rendering).cloneNode(true));
			const html = dom(rendering).innerHTML;
			if (updates.get(form) !== html && !dom(form).ariaBusy)
				queueMicrotask(() => enqueue(form, { name: "update", url: addressOf(form), isQuiet: true })); // with the update's values
			updates.set(form, html);
			const update = dom(rendering).cloneNode(true);
			dom(rendering).replaceChildren(
				...[...dom(isMerged(form) ? renderingOf(form) : form).childNodes].map((node) =>
					importRendered(node, dom(rendering).ownerDocument),
				),
			);
			unfinished.set(form, takeNewerValues(form, rendering, update) ? undefined : update);
			dom(rendering).setAttribute(RESHAPED, "");
		}
	});
	// Its default action presses the button; the application's listeners can prevent it.
	addEventListener("keypress", onKeyPress);
	addEventListener("change", onChange, true);
	for (const type of ["mousedown", "click"]) addEventListener(type, onMouse, true);
	addEventListener("lockstep:refused", onRefused, true);
	addEventListener("reset", ({ target, defaultPrevented }) => {
		if (target instanceof HTMLFormElement && !defaultPrevented) queues.delete(idOf(target));
	});

	for (const form of document.querySelectorAll(FORM)) keepShape(form);
}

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
