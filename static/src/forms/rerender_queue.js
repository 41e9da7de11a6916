// Has a form rendered again with its entries, without a submit: to add or remove a row, to fill a select that depends
// on another, to show another step, to show the stored rows of a list, or to follow what the user types. This module sends
// the requests in order. rerender_answer.js shows their answers, and shape_keeper.js keeps updates from undoing those.

import { AUTOSAVES, FORM, idOf, STEP } from "../fields/errors.js";
import { formOf, nameOf } from "../fields/fields.js";
import { canBeEntry } from "../fields/hidden_entries.js";
import { hasEntry } from "../fields/notes.js";
import { allFieldsOf, isChangedSince, snapshotOf } from "../fields/snapshot.js";
import { findForm, formIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { parsePage } from "../page/html.js";
import { aboutOf, differences } from "../page/record.js";
import { showNewest } from "../updates/untouched_fields.js";
import { reasonToWait, untilFree } from "../updates/waiting.js";
import { answersOf, RESHAPED } from "./adopt.js";
import { belongsTo } from "./controls.js";
import { missingIn, quote, textsOf } from "./lost_texts.js";
import { addressOf, ask, encode, headersOf, keyFor } from "./request.js";
import { BUTTON, FIELD, listOf, NEXT, showFailure, shownStep, showRendering, WRONG } from "./rerender_answer.js";
import { storedShapes } from "./autosave_shape.js";

/** Selects the forms and the fields whose input renders the form again. */
export const WHILE_TYPING = "[data-ls-rerender=input]";
/** Selects the fields whose change does so. */
export const ON_CHANGE = `[data-ls-rerender]:not(${WHILE_TYPING})`;

const REMOVE = "remove:"; // its value has the index of a row, which names another item in other rows
const SETTLE = "input:"; // names the request for the entries that an answer has changed
const SHAPE_BUTTON = `${BUTTON}:not([value^="${NEXT}"])`;
const PATIENCE = 30000; // ms

/** @import { Snapshot } from "../fields/snapshot.js" */
/** @import { Answer, Purpose, Replacement } from "./rerender_answer.js" */

/**
 * @typedef {object} Sending
 * @property {URL} url
 * @property {boolean} [isOvertaken] the form has shown a stored rendering since it was sent, whose rows its answer can lack
 * @property {() => boolean} [isWanted] reports whether it still means what the user has asked for
 * @property {Snapshot} [clicked] the form when it was asked to lose rows. The user has not given up what they enter after that.
 * @property {Outcome} [outcome] of its last sending
 */

/** @typedef {Purpose & Sending} Request */

/**
 * @typedef {"shown" | "failed" | "dropped" | "outdated"} Outcome
 * dropped: the form has left the page or was reset, or the request is not wanted any more. outdated: the answer does not
 * fit the form as it is now, so the request is sent again.
 */

/** @typedef {{form: HTMLFormElement, id: string}} Ref */

/**
 * @typedef {object} Before a form at the time of a request
 * @property {Snapshot} snapshot
 * @property {import("../page/record.js").About} about
 * @property {string | undefined} step
 * @property {number} answers how many it had shown
 * @property {() => boolean} stays reports whether the page still has it
 */

/** @type {Map<string, Request[]>} by form id: the request that is being sent, and those that follow it */
const queues = new Map();
/** @type {(() => void)[]} are called when a request has ended, or may go on */
const waiters = [];
/** @type {Set<Element>} the forms that are busy only because a submit waits for these requests */
let reserved = new Set();

/** Handles the press of a button. @param {HTMLFormElement} form @param {HTMLButtonElement} button */
export function rerender(form, button) {
	// The request has no files, so the server would not find their errors again.
	const file =
		button.value.startsWith(NEXT) &&
		[...(shownStep(form)?.querySelectorAll(`[type=file]${WRONG}`) ?? [])].find((input) => input.files[0]);
	const request = { name: button.value, url: addressOf(form, button), focused: document.activeElement };
	if (file) file.focus();
	else if (!button.value.startsWith(REMOVE)) enqueue(form, request);
	else {
		// Other rows void the request. It is queued all the same, so that a submit which relies on it is not sent.
		const isWanted = isBeingReplaced(form, listOf(button.value)) ? () => false : watchForm(form);
		enqueue(form, { ...request, isWanted, clicked: snapshotOf(form) });
	}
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
		clicked: snapshotOf(form),
		isWanted: () => stays() && replacement.isWanted(),
	});
}

/**
 * Renders a form with the values of an update that has left it alone.
 * @param {HTMLFormElement} form
 * @param {Request["finish"]} finish
 */
export function rerenderQuietly(form, finish) {
	enqueue(form, { name: "update", url: addressOf(form), isQuiet: true, finish });
}

/** Notes that a form shows a stored rendering, whose rows the answer to its open request can lack. @param {Element} form */
export function overtakeRequest(form) {
	const [open] = requestsOf(form);
	if (open) open.isOvertaken = true;
}

/** Reports whether a request changes the rows of a form, or replaces one of its fields. @param {Element} form */
export const isShaping = (form) => requestsOf(form).some(changesShape);

/**
 * Waits until no request changes the rows of a form, or replaces one of its fields.
 * @param {Element} form
 * @returns {Promise<boolean>} whether the form shows what all those requests have asked for
 */
export async function untilShaped(form) {
	/** @type {Set<Request>} */
	const awaited = new Set();
	while (isShaping(form)) {
		for (const request of requestsOf(form).filter(changesShape)) awaited.add(request);
		await new Promise((resolve) => waiters.push(() => resolve(undefined)));
	}
	return [...awaited].every(({ outcome }) => outcome === "shown");
}

/** Lets the requests of these forms go on, although the forms are busy. @param {Set<Element>} forms whose submits all wait for them */
export function setReserved(forms) {
	reserved = forms;
	if (forms.size) notifyWaiters();
}

/** @param {Request} request */
const changesShape = ({ name, replacement }) => !!replacement || !!listOf(name);

/**
 * Returns a function that reports whether the page still has this element. After Back, a form with the same id has newer
 * values and tokens.
 * @param {HTMLFormElement} form
 */
const watchForm = (form) => () => dom(form).isConnected;

/** Reports whether an open request adds or removes a row of a field. @param {Element} form @param {string} field */
export const awaitsRows = (form, field) => requestsOf(form).some(({ name }) => belongsTo(listOf(name), field));

/** Reports whether an open request removes a row of a field. @param {Element} form @param {string} field */
export const awaitsRemoval = (form, field) =>
	requestsOf(form).some(({ name }) => name.startsWith(REMOVE) && belongsTo(listOf(name), field));

/** Reports whether an open request gives up the disputed parts of a list. @param {Element} form @param {string} list */
export const isYielding = (form, list) =>
	requestsOf(form).some(
		({ replacement, isWanted }) => replacement?.keepsRows && replacement.name === list && isWanted?.(),
	);

/** Reports whether an open request brings other rows for a list. @param {Element} form @param {string} list */
const isBeingReplaced = (form, list) =>
	requestsOf(form).some(
		({ replacement, isWanted }) =>
			replacement && !replacement.keepsRows && belongsTo(list, replacement.name) && isWanted?.(),
	);

/** @param {Element} form */
const requestsOf = (form) => queues.get(idOf(form)) ?? [];

/** Returns what a form that renders while typing would send, as a text to compare. @param {HTMLFormElement} form */
const entriesOf = (form) =>
	dom(form).matches(WHILE_TYPING) &&
	JSON.stringify([...encode(new FormData(form))].filter(([name]) => canBeEntry(name)));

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
	while (queues.get(id) === queue) {
		const [first] = queue;
		first.outcome = await send({ form, id }, first).catch((error) => {
			reportError(error); // submits wait for this queue, so it must go on
			return /** @type {Outcome} */ ("failed");
		});
		if (first.outcome !== "outdated") queue.shift();
		if (!queue.length && queues.get(id) === queue) queues.delete(id);
		notifyWaiters();
	}
}

function notifyWaiters() {
	for (const resolve of waiters.splice(0)) resolve();
}

/**
 * Sends a request once, and shows the answer if it still fits the form.
 * @param {Ref} ref
 * @param {Request} request
 * @returns {Promise<Outcome>}
 */
async function send(ref, request) {
	if (request.isTyped) await untilReady(ref); // the answer to a submit can make the request unnecessary
	const sentForm = formFor(ref, request);
	if (!sentForm) return "dropped";
	const before = prepare(sentForm, request);
	const answer = await post(sentForm, request).catch(() => ({}));

	await untilReady(ref); // an accepted submit resets the form, and ends its queue
	const place = findForm(ref) ?? sentForm;
	// The keyboards of phones compose each word, and the answer leaves the text as it is.
	if (!request.isTyped || reasonToWait(place) !== "composing") await untilFree(place);

	const form = formFor(ref, request);
	if (!form) return "dropped";
	if (request.isOvertaken && request.isQuiet && before.stays()) return "dropped"; // it has the stored values already
	if (isOutdated(form, request, before)) return "outdated";
	return show(form, request, answer, before);
}

/** Returns the form of a request, unless the request is not needed any more. @param {Ref} ref @param {Request} request */
function formFor(ref, request) {
	const isNeeded = queues.get(ref.id)?.[0] === request && request.isWanted?.() !== false;
	return isNeeded ? findForm(ref) : null;
}

/** Makes a form ready for a request. @param {HTMLFormElement} form @param {Request} request @returns {Before} */
function prepare(form, request) {
	request.isOvertaken = false;
	if (dom(form).matches(AUTOSAVES) && !dom(form).hasAttribute(RESHAPED)) storedShapes.add(form);
	// An update that arrives before the answer is newer. The mark makes it ask for another rendering.
	if (request.isTyped) dom(form).setAttribute(RESHAPED, "");
	showNewest(form);
	return {
		snapshot: snapshotOf(form),
		about: aboutOf(form),
		step: shownStep(form)?.dataset.lsStep,
		answers: answersOf(form),
		stays: watchForm(form),
	};
}

/**
 * Reports whether an answer would undo what has happened to a form since the request.
 * @param {HTMLFormElement} form
 * @param {Request} request
 * @param {Before} before
 */
function isOutdated(form, request, before) {
	// The answer has the entries of another form, or can have those of another record.
	if (!before.stays() || differences(before.about, aboutOf(form)).length) return true;
	if (request.isOvertaken) return true;
	if (shownStep(form)?.dataset.lsStep !== before.step) return true; // a refusal has led to the step with an error
	return !!request.isTyped && answersOf(form) !== before.answers; // a refusal had newer entries
}

/**
 * @param {HTMLFormElement} form
 * @param {Request} request
 * @param {Answer} answer
 * @param {Before} before
 * @returns {Outcome}
 */
function show(form, request, answer, before) {
	const { page, error } = answer;
	const isUsable = !error || (request.name.startsWith(NEXT) && error.fields);
	const fresh = isUsable && page && formIn(parsePage(page), idOf(form));
	if (!fresh) {
		showFailure(form, request, answer);
		return "failed";
	}
	const entries = entriesOf(form);
	const { clicked } = request;
	const later = clicked
		? textsOf(allFieldsOf(form).filter((field) => hasEntry(field) && isChangedSince(field, clicked)))
		: [];
	const now = showRendering(form, request, { fresh, wrong: error?.fields }, before);
	// A replacement sets its values in a microtask. A submit that has waited would remove the quote from the form.
	queueMicrotask(() => quote(undefined, missingIn(now, later)));
	// The answer has added or removed fields or options, so what it has computed is for other entries.
	if (dom(now).matches(WHILE_TYPING) && request.name !== SETTLE && entriesOf(now) !== entries)
		enqueue(now, { name: SETTLE, url: addressOf(now), isTyped: true });
	return "shown";
}

/** Shows the first step with an error. A refusal that has no page has not done that. @param {any} event */
function onRefused({ target: form }) {
	if (!dom(form).matches?.(FORM) || !shownStep(form)) return;
	dom(form).setAttribute(RESHAPED, "");
	/** @type {HTMLElement | null | undefined} */
	const step = dom(form).querySelector(`${STEP} :is(${WRONG},[data-ls-error]:not(:empty))`)?.closest(STEP);
	if (step?.hidden) enqueue(form, { name: /** @type {string} */ (step.dataset.lsStep), url: addressOf(form) });
}

let isOnButton = false; // the user's last single click was on a button that renders its form again

/**
 * Ignores the second click of a double click on such a button. Another button can be under the pointer by then.
 * @param {any} event
 */
function onMouse(event) {
	if (event.detail === 1) isOnButton = !!dom(event.target).closest?.(BUTTON);
	if (event.detail < 2 || !isOnButton) return;
	event.preventDefault();
	event.stopPropagation();
}

/** Waits until a form's submits have ended. @param {Ref} ref */
async function untilReady(ref) {
	const isBusy = (/** @type {Element | null} */ form) => form && dom(form).ariaBusy && !reserved.has(form);
	while (isBusy(findForm(ref))) await nextChange();
}

/** Waits until a form may have stopped being busy. No event reports the end of a navigation that is cancelled. */
const nextChange = () =>
	new Promise((resolve) => {
		const observer = new MutationObserver(() => resolve(observer.disconnect()));
		observer.observe(document, { subtree: true, childList: true, attributeFilter: ["aria-busy"] });
		waiters.push(() => resolve(observer.disconnect()));
	});

/** @param {HTMLFormElement} form @param {Request} request @returns {Promise<Answer>} */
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
	else dom(form)?.requestSubmit();
}

/** @param {any} event */
function onChange({ target }) {
	const form = formOf(target);
	if (form && dom(form).matches(FORM) && dom(target).matches(ON_CHANGE))
		enqueue(form, { name: nameOf(target), url: addressOf(form) });
}

/** Follows the buttons and fields that render their form again. Called once. */
export function watchRerenders() {
	// Its default action presses the button; the application's listeners can prevent it.
	addEventListener("keypress", onKeyPress);
	addEventListener("change", onChange, true);
	for (const type of ["mousedown", "click"]) addEventListener(type, onMouse, true);
	addEventListener("lockstep:refused", onRefused, true);
	addEventListener("reset", ({ target, defaultPrevented }) => {
		if (target instanceof HTMLFormElement && !defaultPrevented && queues.delete(idOf(target))) notifyWaiters();
	});
}
