// A submit that htmx or Turbo sends as an ordinary POST. The client gives it a key, and shows a refusal or a lost answer
// if the page does not. The request and the swap stay with that library.

import { errorsOf, FORM, idOf, showErrors } from "../fields/errors.js";
import { canBeEntry } from "../fields/hidden_entries.js";
import { pairEchoed } from "../fields/identity.js";
import { allFieldsOf, isChangedSince, snapshotOf } from "../fields/snapshot.js";
import { setSubmitted } from "../fields/unsaved.js";
import { copyKey } from "../forms/adopt.js";
import { takeDefault } from "../forms/conflict_resolution.js";
import { release, sentByOthers } from "../forms/held.js";
import { quoteEntries, reasonIn, showRefusal } from "../forms/refusal.js";
import { keyFor, randomPart } from "../forms/request.js";
import { FIELD, listOf } from "../forms/rerender_answer.js";
import { keepShape } from "../forms/shape_keeper.js";
import { addressNow } from "../page/address.js";
import { alert, clearAlerts, findForm, formIn, formsIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { inert, parsePage } from "../page/html.js";
import { aboutOf, recordOf, watchedOf } from "../page/record.js";
import { readAnswer, unanswered, unclear } from "./answer.js";
import { countsEachClick } from "./buttons.js";
import { noteRefusal } from "./missed.js";
import { TRY } from "./post.js";
import { QueuedSubmits } from "./queued.js";
import { dropFromData, isInField, isRenderedEmpty, takeTexts } from "../forms/texts.js";
import { noteProgress, untilDone } from "./preceding_requests.js";

/**
 * @typedef {object} Request
 * @property {any} source the element that has triggered it
 * @property {string} method
 * @property {string} address
 * @property {unknown} data its fields, which the library has yet to encode
 * @property {(name: string, value: string) => void} setHeader
 * @property {Event} [trigger] can be older than the request, because htmx queues requests
 * @property {boolean} [hasEarlierEntries] the data is from the time of the trigger
 */

/**
 * @typedef {object} Response
 * @property {number} status 0 if the answer was lost
 * @property {string} [text]
 * @property {string | null} [type] of the content
 * @property {boolean} [isRedirected]
 */

const RANDOM = /^[^~.]+/; // the first part of a key
const KEY = "input[name=_ls_key]";

/** @type {Map<string, OrdinarySubmit>} by form id, so that it outlasts swaps and Back */
const lastSubmits = new Map();
/** @type {WeakMap<Element, OrdinarySubmit>} by form, because the forms of several responses can have one id */
const ownSubmits = new WeakMap();
/** @type {WeakMap<Element, OrdinarySubmit>} the same, with the requests that only render the form again */
const lastRequests = new WeakMap();
/** @type {Set<OrdinarySubmit>} the requests that have no answer, and those for rows that the page does not show yet */
const open = new Set();

/** @param {number} status */
export const isAccepted = (status) => status > 0 && status < 400;

/** Reports whether htmx or Turbo waits for the answer to a form. */
export const hasOpenRequest = () => open.size > 0;

/** Returns the open requests that add or remove a row of a form. @param {string} id of the form */
const rowRequestsOf = (id) => [...open].filter((request) => request.changesRows && request.id === id);

/** Reports whether htmx or Turbo has such a request. @param {Element} form */
export const isShapingByLibrary = (form) => rowRequestsOf(idOf(form)).length > 0;

/** Waits until those requests have ended. @param {Element} form @returns {Promise<boolean>} whether all have succeeded */
export async function untilShapedByLibrary(form) {
	const id = idOf(form);
	/** @type {Set<OrdinarySubmit>} */
	const awaited = new Set();
	await untilDone(() => {
		for (const request of rowRequestsOf(id)) awaited.add(request);
		return rowRequestsOf(id).length > 0;
	});
	return [...awaited].every((request) => request.hasSucceeded);
}

/** Returns the tag of the user for whom a key was made, or "". @param {string} key */
const userOf = (key) => key.split(".")[1] ?? "";

/** @param {SubmitEvent} event */
export function noteSubmitEvent(event) {
	lastRequests.get(/** @type {Element} */ (event.target))?.queue(event);
}

/** Begins a submit if a request is the POST of a form of views.Form, and not that of a field. @param {Request} request */
export function beginSubmit(request) {
	const { source, method, data } = request;
	const form = dom(source)?.matches?.("button,input[type=submit]") && source.type === "submit" ? source.form : source;
	const hasFields = data instanceof FormData || data instanceof URLSearchParams;
	if (dom(form)?.matches?.(FORM) && /^post$/i.test(method) && hasFields) return new OrdinarySubmit(form, data, request);
}

export class OrdinarySubmit {
	/**
	 * @type {"open" | "leaving" | "settled" | "failed" | "unknown"} leaving: it is stored, and the page does not show that
	 * yet. settled: it is stored or rejected. failed: the server has answered 500, and may keep that outcome for the key.
	 * It stays open if the library cancels its request.
	 */
	#state = "open";
	#endedAt = 0;
	#content;
	/** @type {OrdinarySubmit | undefined} the form's next submit */
	#next;
	/** @type {WeakMap<Node, string>} what the page showed before the request */
	#oldTexts;
	/** @type {QueuedSubmits} shared with the form's other submits */
	#queued;
	/** a copy of the form before the request, for the defaults of its fields */
	#before;
	/** whether the request only renders the form again */
	#isRender;
	/** @type {import("../forms/texts.js").SentText[]} what it has taken from the text fields */
	#texts;
	hasSucceeded = false;

	/** @param {HTMLFormElement} form @param {FormData | URLSearchParams} data @param {Request} request */
	constructor(form, data, { address, setHeader, trigger, hasEarlierEntries }) {
		this.form = form;
		this.id = idOf(form);
		this.from = addressNow();
		this.record = recordOf(form);
		this.about = aboutOf(form);
		this.watched = watchedOf(form);
		this.twins = formsIn(document, this.id).filter((other) => other !== form);
		this.url = new URL(address, document.baseURI);
		this.snapshot = snapshotOf(form);
		this.#before = inert.importNode(form, true);
		this.#isRender = data.has(FIELD);
		this.changesRows = !!listOf(String(data.get(FIELD)));
		const previous = lastRequests.get(form);
		if (previous?.hasSucceeded && hasEarlierEntries) previous.#dropTextsFrom(data);
		this.#texts = this.#isRender ? [] : takeTexts(form);
		const entries = [...data].filter(([name]) => canBeEntry(name));
		this.#content = JSON.stringify([this.url, entries], (_, one) => (one instanceof File ? [one.name, one.size] : one));

		// An earlier submit can have used the rendered key, and a form that an update has added has none. It takes the
		// user from another form, because keyFor reads the head, which a swap after a sign-in leaves as it was.
		const rendered = dom(form).querySelector(KEY)?.value;
		const model = rendered ?? dom(document).querySelector(KEY)?.value.split(".", 2).join("."); // without its page
		const newKey = model?.replace(RANDOM, randomPart()) ?? keyFor(form);
		const last = this.#findLast();
		const isSameUser = last && ["", userOf(newKey)].includes(userOf(last.key));
		/** @type {string} */
		this.key = isSameUser && this.#repeats(last, trigger) ? last.key : newKey;
		// The application can have left the key out, or replaced it.
		if (data.has("_ls_form") && data.get("_ls_key") === (rendered ?? null)) data.set("_ls_key", this.key);
		if (this.url.origin === location.origin) setHeader(TRY, randomPart());
		lastRequests.set(form, this);
		open.add(this);
		sentByOthers.add(this.form);
		this.#queued = previous ? previous.#queued : new QueuedSubmits();
		this.#queued.noteSent({ snapshot: this.snapshot, event: trigger }, hasEarlierEntries);
		if (!this.#isRender) {
			lastSubmits.set(this.id, this);
			ownSubmits.set(form, this);
			setSubmitted(form, true);
		}
		if (last) last.#next = this;

		clearAlerts(this);
		showErrors(form, new Map());
		this.#oldTexts = new WeakMap(textNodes().map((node) => [node, node.data]));
	}

	/** Removes this submit's texts from one that was queued behind it, if the answer has replaced the form. @param {FormData | URLSearchParams} data */
	#dropTextsFrom(data) {
		const rendering = !dom(this.form).isConnected && findForm(this);
		const texts = this.#texts.filter((sent) => rendering && isInField(sent) && isRenderedEmpty(sent, rendering));
		// With unchanged entries, it is the same submit.
		const isTypedOn = texts.some(({ name, text }) => data.get(name) !== text);
		for (const sent of texts)
			if (isTypedOn && !(sent.field.required && data.get(sent.name) === sent.text)) dropFromData(data, sent);
	}

	/** Returns the last submit of the form, of one that it has replaced, or of one with its id and entries. */
	#findLast() {
		const own = ownSubmits.get(this.form);
		if (own?.record === this.record) return own;
		const other = lastSubmits.get(this.id);
		if (other && (!this.twins.includes(other.form) || other.#content === this.#content)) return other;
	}

	/** Reports whether the server must compare this submit with the form's last one. @param {OrdinarySubmit} last @param {Event} [trigger] */
	#repeats(last, trigger) {
		const isEqual = this.#content === last.#content;
		if (last.#state === "unknown" || (last.#state === "failed" && isEqual)) return true;
		if (countsEachClick(this.form)) return false;
		const isWaiting = last.#state === "open" || (last.#state === "leaving" && last.form === this.form);
		const wasOpen = isWaiting || (!!trigger && trigger.timeStamp < last.#endedAt);
		return wasOpen && isEqual;
	}

	/** Takes note of the form's next submit, if this one makes it wait. @param {SubmitEvent} event */
	queue(event) {
		if (this.#state === "open") this.#queued.add(this.form, event);
	}

	/**
	 * Takes note of the answer. A refusal such as 429 does not show whether the key is used.
	 * @param {number} status
	 * @param {string[]} awaited the types of the events that show that the next page has come, if it is still to come
	 */
	end(status, awaited) {
		this.#endedAt = performance.now();
		if (!isAccepted(status) && !this.#next) setSubmitted(this.form, false);
		if (status === 500) this.#state = "failed";
		else if (!isAccepted(status)) this.#state = status === 422 ? "settled" : "unknown";
		else this.#state = awaited.length ? "leaving" : "settled";
		if (this.#state !== "leaving" || !this.changesRows) this.close(isAccepted(status));
		if (this.#state !== "leaving") return this.#reportDropped();

		const watch = new AbortController();
		const settle = () => {
			watch.abort();
			this.#state = "settled";
			this.close(true);
			this.#reportDropped();
		};
		for (const type of awaited) addEventListener(type, settle, { signal: watch.signal });
	}

	/** Lets the submits and the visit go on that wait for this request. @param {boolean} hasSucceeded */
	close(hasSucceeded) {
		this.hasSucceeded = hasSucceeded;
		// In this task, the library can still begin a queued request, and the page gets the refusal.
		setTimeout(() => {
			open.delete(this);
			if (lastRequests.get(this.form) === this && sentByOthers.delete(this.form)) release(this.form);
			noteProgress();
		});
	}

	/** Reports the queued submits, unless the library now sends one of them. */
	#reportDropped() {
		setTimeout(() => {
			if (lastRequests.get(this.form) === this) this.#queued.report(this);
		});
	}

	/**
	 * Shows a refusal or a lost answer, unless the page shows it. Call it after the library's swap.
	 * @param {Response} response
	 * @returns {string | undefined} what it has shown
	 */
	report({ status, text = "", type, isRedirected }) {
		if (isAccepted(status) && this.#isRender && !dom(this.form).isConnected) this.#keepEntries();
		if (isAccepted(status) || this.#next?.key === this.key) return; // a repeat reports the outcome of both
		if (!status) return this.#reportUnknown(unanswered().message);

		const answer = readAnswer(status, text, type);
		const page = answer.page ? parsePage(answer.page) : undefined;
		const fresh = page && formIn(page, this.id);
		const errors = fresh ? [...errorsOf(fresh)].map(([field, message]) => ({ field, message })) : (answer.fields ?? []);
		const reason = fresh ? reasonIn(fresh) : page ? reasonIn(page) || page.body.textContent : answer.message;
		const messages = errors.map(({ message }) => message);
		// After a redirect, it is the next page that has failed.
		const unknown = status === 502 || status === 504 ? unanswered() : isRedirected && status !== 422 && unclear();
		if (!unknown) this.#repeatAfterVisit(messages.join(" ") || reason);
		if (this.#areShown([reason, ...messages])) {
			if (fresh) this.#keepEntries();
			return;
		}
		if (unknown) return this.#reportUnknown(unknown.message);

		const form = findForm(this);
		const key = dom(fresh)?.querySelector(KEY);
		if (form && key) {
			// The form gets the key as by a swap, because another user can have signed in.
			if (dom(form).querySelector(KEY)) copyKey(/** @type {Element} */ (fresh), form);
			else dom(form).prepend(key);
		}
		const isEdited = allFieldsOf(this.form).some((field) => isChangedSince(field, this.snapshot));
		const since = this.#next ? "submit" : isEdited ? "edit" : "nothing";
		// showRefusal shows no reason beside errors, but the page's alert has those that lack a place.
		if (fresh && errors.length) this.#alert(reason);
		return showRefusal(this, { ...answer, fields: errors, status: "refused", key: this.key, since });
	}

	/**
	 * Protects the form of an answer that the library has swapped in. It has the entries as its defaults, which the next
	 * update would replace. With the earlier defaults, they count as entries.
	 */
	#keepEntries() {
		const form = findForm(this) ?? findForm({ ...this, from: this.url.pathname }); // hx-boost shows that address
		if (!form) return;
		for (const [old, field] of pairEchoed(this.#before, form)) if (!isHidden(field)) takeDefault(field, old);
		keepShape(form, this.#isRender);
	}

	/** Reports whether a swap or a script has added texts to the page since the request. @param {(string | undefined)[]} texts */
	#areShown(texts) {
		const newNodes = textNodes().filter((node) => this.#oldTexts.get(node) !== node.data);
		const added = withoutSpaces(newNodes.map((node) => node.data).join(""));
		// A page that has the whole text lacks the sign at the end of its excerpt.
		const wanted = texts.map((text) => withoutSpaces(text).replace(/…$/, "")).filter(Boolean);
		return wanted.length > 0 && wanted.every((text) => added.includes(text));
	}

	/** @param {string} [text] says that the submit may not have been stored */
	#reportUnknown(text) {
		this.#repeatAfterVisit(text);
		return this.#alert(text);
	}

	/** @param {string} [reason] is shown on the next page too, if a visit is running */
	#repeatAfterVisit(reason) {
		noteRefusal(this, reason, () => {
			quoteEntries(this, "nothing");
			this.#alert(reason);
		});
	}

	/** @param {string} [text] */
	#alert(text) {
		if (text) alert(this, text);
		return text;
	}
}

const withoutSpaces = (text = "") => text.replace(/\s+/g, "");

/** Returns the text nodes of the body. */
function textNodes() {
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	const nodes = [];
	while (walker.nextNode()) nodes.push(/** @type {Text} */ (walker.currentNode));
	return nodes;
}
