// Turns a submit into a message, and ends it in one outcome: accepted, refused or not known. queue.js decides when it is sent, and
// post.js sends it. Forms that this module does not take are ordinary POSTs.

import { RESEND, alert, clearAlerts, findForm, isOnPath, showFlash } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { ENTRIES, entered, fieldsOf, isTick } from "../fields/fields.js";
import { snapshotOf } from "../fields/snapshot.js";
import { dropFlash, showWaitingFlash } from "../page/flash.js";
import { untilFree } from "../updates/waiting.js";
import { attribute, SCOPE } from "../page/html.js";
import { accept, offer, refuse } from "../forms/feedback.js";
import { rerender } from "../forms/rerender.js";
import { expect } from "../updates/pending.js";
import { addressOf, keptKeys, keyFor } from "../forms/request.js";
import { findUnknown, send, takeUnknown } from "./queue.js";

/**
 * @typedef {object} Outcome how a submit has ended
 * @property {"accepted" | "refused" | "unknown"} status
 * @property {string} [next] the address that follows an accepted submit
 * @property {string} [code] why it was refused
 * @property {string} [message] the same for the user
 * @property {{field: string, code: string, message: string}[]} [fields] the wrong fields
 */

/**
 * @typedef {object} Message a submitted form
 * @property {HTMLFormElement} form
 * @property {HTMLElement | null} [submitter] the button that was pressed
 * @property {string} id of the form
 * @property {Element | null} scope the Object around the form
 * @property {URL} url
 * @property {string} from the address of the page
 * @property {FormData} data without the key
 * @property {boolean} isMultipart
 * @property {number} bytes of its files
 * @property {string} key the idempotency key
 * @property {string} text equal for messages with the same form, address, button and values
 * @property {string | false} origin equal for messages that differ only in what the user has entered; false if a script gave values
 * @property {import("../fields/snapshot.js").Snapshot} values what each field contained
 * @property {Promise<Outcome>} [outcome]
 * @property {import("./post.js").Answer} [answer]
 * @property {Promise<boolean>} [isKnown] set when it joins its queue, and resolved when the next message can follow or never will
 * @property {boolean} [isStored] the server has stored it, and has no result yet
 * @property {boolean} [mayBeStored] a request with its key got no answer
 * @property {boolean} [isCorrection] it has the key of a message with other entries
 * @property {unknown} [isOvertaken] it is not known, and a later message of its queue got an answer
 * @property {boolean} [isFollowed] its form was submitted again
 * @property {boolean} [isTypedOver] the user has changed its form since
 * @property {boolean} [keepsPage] it is sent again without what the user has changed since, which the next page would discard
 */

const FORM = "form[data-ls-form]";

/** @type {Set<Message>} messages that have not ended, oldest first */
const open = new Set();
/** @type {Map<string, Message>} the last message of each form, until its outcome is known */
const newest = new Map();
/** @type {Message | undefined} the newest message, while an equal one is a double click */
let last;
/** @type {(() => unknown) | URL | undefined} where the page goes when all messages have an answer */
let next;
/** @type {Set<string>} forms whose messages were not accepted while others were open: leaving would hide the reason */
const failed = new Set();

/** Reports whether a field may differ from its rendering. A select always may. @param {HTMLFormElement} form */
const hasEntries = (form) => fieldsOf(form).some((field) => entered(field) !== (isTick(field) ? field.defaultChecked : field.defaultValue));

/**
 * Sends a form of views.Form as a submit by the user does, without the browser's validation and without a submit event.
 * @param {HTMLFormElement} form
 * @param {object} [options]
 * @param {Record<string, any>} [options.values] replace the fields of these names; an array is several values
 * @param {() => void} [options.meanwhile] changes the page until it shows the commit; it can be called several times
 * @param {HTMLElement | null} [options.submitter] the button
 * @returns {Promise<Outcome>} never rejected
 */
export function submit(form, { values, meanwhile, submitter } = {}) {
	const id = attribute(form, "data-ls-form");
	const url = addressOf(form, submitter);
	const data = new FormData(form, submitter);
	data.delete("_ls_key");
	for (const name in values) {
		data.delete(name);
		for (const value of [values[name]].flat()) data.append(name, value);
	}
	const text = JSON.stringify([id, url, ...data], (_, value) => (value instanceof File ? value.name && [value.name, value.size, value.lastModified] : value));
	if (last?.text === text) return /** @type {Promise<Outcome>} */ (last.outcome);
	const origin = !values && [id, url, dom(submitter)?.name, dom(submitter)?.value].join();
	const earlier = findUnknown((message) => message.text === text) ?? findUnknown((message) => origin && message.origin === origin);
	/** @type {Message} */
	const message = {
		form,
		submitter,
		id,
		url,
		data,
		text,
		origin,
		bytes: 0,
		scope: dom(form).closest(SCOPE),
		from: location.pathname + location.search,
		isMultipart: /^multipart/i.test(submitter?.getAttribute("formenctype") ?? attribute(form, "enctype")),
		values: snapshotOf(form),
		key: earlier?.key ?? keptKeys.get(id) ?? keyFor(form),
		mayBeStored: earlier?.mayBeStored ?? keptKeys.has(id),
		isCorrection: earlier ? earlier.isCorrection || earlier.text !== text : keptKeys.has(id), // entries that return can be incomplete
	};
	keptKeys.delete(id);
	if (!earlier) start(message, meanwhile);
	else for (const other of takeUnknown(earlier)) other === earlier ? start(message, meanwhile) : start(other);
	last = message;
	return /** @type {Promise<Outcome>} */ (message.outcome);
}

/** @param {Message} message @param {() => void} [meanwhile] */
function start(message, meanwhile) {
	clearAlerts(message);
	failed.delete(message.id);
	const previous = newest.get(message.id);
	if (previous) previous.isFollowed = true;
	message.answer = message.isFollowed = undefined; // it may be sent again
	newest.set(message.id, message);
	open.add(message);
	markBusy();
	message.outcome = run(message, meanwhile);
}

function markBusy() {
	for (const message of open) dom(findForm(message))?.setAttribute("aria-busy", "true");
}

/** @param {Message} message @param {() => void} [meanwhile] @returns {Promise<Outcome>} */
async function run(message, meanwhile) {
	const form = () => findForm(message) ?? message.form;
	const hadEntries = hasEntries(form());
	const expected = expect(form(), message.data, meanwhile, message.submitter);
	const answer = (message.answer = await send(message));
	const { page, flash, leave, ...outcome } = answer;
	const isAccepted = answer.status === "accepted";
	if (message.isStored && !isAccepted) dropFlash(); // it says that the message is being processed
	showWaitingFlash();
	if (last === message && !(isAccepted && hadEntries)) last = undefined; // entries stay until the page shows the commit

	const target = isAccepted && targetOf(message, answer.next);
	const shown = isAccepted ? expected.shown() : expected.drop();
	if (!isAccepted || (target && message.keepsPage)) failed.add(message.id);
	if (target) next = target;
	else if (isAccepted) goOn();
	const needsFeedback = hadEntries || page || answer.code || dom(form()).matches("[data-ls-closes],[data-ls-reshaped]");
	const feedback = needsFeedback && { accept, refuse };
	if (isAccepted) {
		const until = target ? undefined : shown;
		await (feedback ? feedback.accept(message, until) : until);
		if (!feedback && !message.isFollowed && !message.isTypedOver) dom(form()).reset();
	} else await untilFree(form());

	open.delete(message);
	if (answer.status !== "unknown" && !message.isFollowed) newest.delete(message.id);
	if (last === message) last = undefined;
	// Screen readers can skip an alert that is inserted into a busy form.
	if (![...open].some(({ id }) => id === message.id)) dom(form()).removeAttribute("aria-busy");
	if (flash) showFlash(flash);
	if (leave) next = leave;
	// Without feedback.js a redirect would lose the entries. The offer to send them again makes the browser ask first.
	if (feedback && !isAccepted) outcome.message = feedback.refuse(message, answer);
	else if (answer.message) alert(message, answer.message, answer.status === "unknown" || (leave && hadEntries));
	announce(findForm(message) ?? document, answer.status, outcome);
	goOn();
	return outcome;
}

/** Returns the page that follows a message, or undefined if the page stays. @param {Message} message */
function targetOf({ from }, address = "") {
	const url = new URL(address, location.href);
	const stays = url.origin === location.origin && [from, location.pathname + location.search].includes(url.pathname + url.search);
	if (address && isOnPath(from) && /^https?:$/.test(url.protocol) && (!stays || url.hash)) return url;
}

/** Goes to the next page once all messages have an answer. */
function goOn() {
	if ([...open].some((message) => !message.answer)) return;
	const target = next;
	const hasFailed = failed.size;
	next = undefined;
	if (!open.size) failed.clear();
	if (!(target instanceof URL)) return target?.();
	if (hasFailed) offer(target);
	else if (announce(document, "navigate", { url: target.href }, { cancelable: true })) location.assign(target);
}

/** @param {SubmitEvent} event */
async function onSubmit(event) {
	const form = /** @type {HTMLFormElement} */ (event.target);
	const { submitter } = event;
	if (event.defaultPrevented || !dom(form).matches(FORM + "[method=post i]:not([target])")) return;
	if (addressOf(form, submitter).origin !== location.origin || submitter?.matches("[formmethod],[formtarget]")) return;
	event.preventDefault();
	if (dom(submitter)?.name !== "ls:render") return submit(form, { submitter });
	rerender(form, /** @type {HTMLButtonElement} */ (submitter));
}

/** Loads what a form needs when the user begins to fill it in. @param {any} event */
function onUse({ target, type }) {
	const { form } = target;
	if (!dom(form)?.matches?.(FORM) || !target.matches(ENTRIES)) return;
	const message = type === "input" && newest.get(attribute(form, "data-ls-form"));
	if (message) message.isTypedOver = true;
}

/** @param {any} event */
function onClick({ target }) {
	const message = dom(target).matches?.(RESEND) && findUnknown(({ id }) => id === target.value);
	for (const one of message ? takeUnknown(message) : []) {
		one.keepsPage = one.isTypedOver;
		start(one);
	}
}

/**
 * Sends the page's forms, including later ones. Called once.
 */
export function watchForms() {
	addEventListener("submit", onSubmit); // on window, after the application's listeners, which can prevent it
	addEventListener("focusin", onUse, true);
	addEventListener("input", onUse, true);
	addEventListener("click", onClick);
	addEventListener("lockstep:update", markBusy, true); // an update can replace a form
	addEventListener("beforeunload", (event) => {
		if ([...open].some(({ answer, isStored }) => !answer && !isStored) || document.querySelector(RESEND)) event.preventDefault();
	});
}
