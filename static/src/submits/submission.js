// What the page knows about one submit apart from its state: its form, its data, its requests, and how it shows the answer.

import { questionAboutRows } from "../fields/checked_rows.js";
import { isField } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { hasSameEntries, lostTexts, setValueIn, snapshotOf, valueIn } from "../fields/snapshot.js";
import { controlsIn, setSubmitted } from "../fields/unsaved.js";
import { isChangeAlert } from "../forms/about.js";
import { showAcceptance } from "../forms/acceptance.js";
import { EDIT, withoutPrefix } from "../forms/controls.js";
import { renderingsOf } from "../forms/copy.js";
import { onFormData } from "../forms/edits.js";
import { quote, textsOf } from "../forms/lost_texts.js";
import { quoteEntries, showQuietRefusal, showRefusal } from "../forms/refusal.js";
import { addressOf, headersOf } from "../forms/request.js";
import { Save } from "../forms/submitted_tokens.js";
import { showSaved } from "../forms/autosave_entries.js";
import { upload } from "../forms/upload.js";
import { addressNow, isOnPath, pathAndQuery, urlNow } from "../page/address.js";
import { alert, clearAlerts, findForm, formsIn, heirOf, linkTo, offerResend, showFlash } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { attribute } from "../page/html.js";
import { showQuote } from "../page/quotes.js";
import { aboutOf, recordOf, watchedOf } from "../page/record.js";
import { translate } from "../page/translate.js";
import { expect } from "../updates/pending.js";
import { followUntouched } from "../updates/untouched_fields.js";
import { readAnswer, unanswered, unclear } from "./answer.js";
import { noteRefusal, reportOnNextPage, reportSuccess } from "./missed.js";
import { post } from "./post.js";
import { dropFromData, isInField } from "../forms/texts.js";

/** @typedef {import("./answer.js").Answer} Answer */
/** @typedef {import("./machine.js").Submit["since"]} Since */
/** @typedef {import("../forms/texts.js").SentText} SentText */

/**
 * @typedef {object} Outcome how a submit has ended
 * @property {"accepted" | "refused" | "unknown"} status
 * @property {string} [next] the address that follows an accepted submit
 * @property {string} [code] why it was refused; "repeated" if it was accepted before other submits, and not again
 * @property {string} [message] the same for the user
 * @property {{field: string, code: string, message: string}[]} [fields] the wrong fields
 */

/**
 * @typedef {object} Options
 * @property {Record<string, any>} [values] replace the fields of these names; an array is several values
 * @property {() => void} [meanwhile] changes the page until it shows the commit; it can be called several times
 * @property {HTMLElement | null} [submitter] the button
 * @property {boolean} [isAutomatic] the form saves itself while the user types. It does not become busy and is not reset,
 *     the focus stays, and neither a flash message nor another page follows. An observer shows the outcome.
 */

/**
 * @typedef {object} Observer
 * @property {(submission: Submission, isRepeat: boolean) => void} begin is called for a submit, and when it is sent again
 * @property {(submission: Submission, outcome: Outcome) => void} end
 */

/** @type {Observer[]} later parts add those that follow all submits */
export const observers = [];

export class Submission {
	/** @type {Try} */
	current = new Try();
	/** @type {FormData | undefined} the data with handles in place of files */
	#uploaded;
	/** @type {FormData | undefined} the same while the upload runs */
	#uploading;
	/** @type {import("../fields/snapshot.js").Snapshot | undefined} its own entries, if it has taken the snapshot of a dropped submit */
	#posted;
	#options;
	/** @type {Submission | undefined} the submit of the same form that was open when this one was made */
	previous;
	/** @type {string | undefined} the key from before a sign-in, if this submit has taken it */
	keptKey;
	/**
	 * @type {((data: FormData) => void) | undefined} gives untouched fields their newest values. It is removed when a
	 * request with the key may have been made, because a repeat must have the same data.
	 */
	catchUp;
	/** @type {(() => boolean) | undefined} reports whether the form has entries that are not saved, and that this submit does not save */
	keepsEntries;
	hasLeft = false; // the user has chosen another page since it was sent, so its next page does not follow
	isPosted = false; // a request with its key may have been made
	isAsked = true; // the user has asked for it since its last request, so web.Handle may run
	/** @type {{form: Element, renderings: number} | undefined} its form before the next page was fetched */
	#departed;
	/** @type {SentText[]} what it has taken from the text fields */
	texts = [];
	/** @type {Set<SentText>} the texts of earlier submits with which its own begin */
	inherited = new Set();

	/**
	 * @param {HTMLFormElement} form
	 * @param {Options} options
	 * @param {{url: URL, from: string, data: FormData, rowQuestion: string}} [original] is sent once more, without the
	 *     form's entries
	 */
	constructor(form, options, original) {
		const { submitter } = options;
		this.#options = options;
		this.form = form;
		this.submitter = submitter;
		this.isAutomatic = !!options.isAutomatic;
		this.id = attribute(form, "data-ls-form");
		this.about = aboutOf(form);
		this.watched = watchedOf(form);
		this.dialog = dom(form).closest("dialog"); // it can stay if the commit replaces the form
		this.twins = formsIn(document, this.id).filter((other) => other !== form);
		this.url = original?.url ?? addressOf(form, submitter);
		this.from = original?.from ?? addressNow();
		this.data = original?.data ?? dataOf(form, options); // without the key
		this.rowQuestion = original?.rowQuestion ?? questionAboutRows(form, submitter);
		this.save = new Save(form, this.data, original ? [...this.data.keys()] : Object.keys(options.values ?? {}));
		// The server ignores the untouched fields of an edit form.
		if (!original && !dom(form).matches(EDIT)) this.catchUp = followUntouched(form, Object.keys(options.values ?? {}));
		this.snapshot = snapshotOf(original ? document.createElement("form") : form);
		this.isMultipart = /^multipart/i.test(submitter?.getAttribute("formenctype") ?? attribute(form, "enctype"));
		// Click in machine.js explains these two.
		this.content = this.#describe(this.data);
		this.action = options.values || original ? "" : this.#actionOf(form, submitter);
	}

	/** @param {HTMLFormElement} form @param {HTMLElement | null} [button] */
	#actionOf(form, button) {
		return JSON.stringify([addressOf(form, button), this.isAutomatic, [dom(button)?.name, dom(button)?.value]]);
	}

	/** Returns a new submit with the same data. @returns {Submission} */
	again() {
		return new Submission(this.element, this.#options, this);
	}

	/** The form as the page has it now, or else as it was. */
	get element() {
		return findForm(this) ?? this.form;
	}

	get needsUpload() {
		return !!filesOf(this.data)[0] && dom(this.form).hasAttribute("data-ls-files");
	}

	/** Reports whether the page has replaced the form by one without its texts, as a visit does. */
	get isEmptied() {
		return this.element !== this.form && lostTexts(this.snapshot, this.element, false).length > 0;
	}

	/** Returns the content that the same click would have now, after an update of the form, if it can be repeated. */
	contentNow() {
		const { name, value } = dom(this.submitter) ?? {};
		const isSame = (/** @type {any} */ one) =>
			one.form === this.element && /^(submit|image)$/.test(one.type) && one.name === name && one.value === value;
		const buttons = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("button,input")]);
		const submitter = this.submitter && buttons.find(isSame);
		if (!this.action || (this.submitter && !submitter)) return;
		return this.#describe(dataOf(this.element, { ...this.#options, submitter }));
	}

	/** Reports whether a button has made it with the form's entries. @param {HTMLElement | null} [button] */
	isBy(button) {
		return this.action === this.#actionOf(this.element, button);
	}

	/** Reports whether a button would send its texts again, and nothing else. @param {HTMLElement | null} button */
	isRepeatedBy(button) {
		return this.texts.some(isInField) && this.isBy(button) && this.contentNow() === this.content;
	}

	/**
	 * Leaves out what can change while a submit is open: the tokens of an edit form with its commit, and the form's id with
	 * the filter of a list.
	 * @param {FormData} data
	 */
	#describe(data) {
		const values = [...data].filter(([name]) => name === withoutPrefix(name) && name !== "_ls_form");
		const describeFile = (/** @type {File} */ file) => file.name && [file.name, file.size, file.lastModified];
		return JSON.stringify(
			[recordOf(this.element), this.url, this.isAutomatic, this.save.choices, ...values],
			(_, one) => (one instanceof File ? describeFile(one) : one),
		);
	}

	/** Removes the alerts about earlier submits, and shows the pending change. @param {Since} since */
	begin(since) {
		const isFirst = !this.current.change;
		if (!isFirst) this.current = new Try();
		this.hasLeft = false;
		this.save.begin();
		if (since === "nothing") setSubmitted(this.element, true);
		if (!this.isAutomatic) clearAlerts(this);
		else
			for (const paragraph of dom(this.element).querySelectorAll("[data-ls-outcome]"))
				if (!isChangeAlert(paragraph)) paragraph.remove();
		this.current.change = expect(
			this.element,
			this.data,
			isFirst ? this.#options.meanwhile : undefined,
			this.submitter,
		);
		for (const observer of observers) observer.begin(this, !isFirst);
	}

	/** Removes a text that an earlier submit has stored. Call it before the first request. @param {SentText} sent */
	dropText(sent) {
		if (!this.inherited.delete(sent)) return;
		const rest = String(valueIn(sent.field, this.snapshot)).slice(sent.text.length);
		setValueIn(sent.field, this.snapshot, rest);
		for (const own of this.texts) if (own.field === sent.field) own.text = rest;
		for (const data of [this.data, this.#uploading]) if (data) dropFromData(data, sent);
		this.content = this.#describe(this.data);
		if (this.#options.meanwhile) return;
		// A template of views.Pending shows the data.
		this.current.change?.drop();
		this.current.change = expect(this.element, this.data, undefined, this.submitter);
	}

	/** Exchanges the files for handles. @param {string} key @returns {Promise<Answer | undefined>} unless that succeeded */
	async upload(key) {
		const data = copyOf(this.data);
		this.#uploading = data;
		const result = await upload(
			{ form: this.element, url: this.url, data, key, headers: headersOf(data) },
			() => this.element,
		);
		if (!result) return unanswered();
		if (!result.status) return { reply: "declined", code: "cancelled" };
		if (result.status !== 200) return readAnswer(result.status, result.text);
		this.#uploaded = data;
	}

	/** @param {string} key @param {Parameters<typeof post>[1]} notify @returns {Promise<Answer>} */
	async post(key, notify) {
		for (const one of [this.data, this.#uploaded]) if (one && !this.keptKey) this.catchUp?.(one);
		this.catchUp = undefined;
		this.isPosted = true;
		const data = copyOf(this.#uploaded ?? this.data);
		data.set("_ls_key", key);
		this.save.send(data);
		const bytes = filesOf(this.data).reduce((sum, { size }) => sum + size, 0);
		const isMultipart = this.isMultipart && !this.#uploaded;
		const { url, from, isAutomatic, isAsked } = this;
		this.isAsked = false;
		const answer = await post({ url, from, data, isAsked, isMultipart, bytes, outlastsPage: isAutomatic }, notify);
		if (isAutomatic) return withoutConsequences(answer);
		return answer.reply === "accepted" && this.nextPage(answer) ? { ...answer, reply: "next page" } : answer;
	}

	/** Reports whether it is accepted, and closes its dialog or names another page than the one on which it was made. */
	get leadsAway() {
		const { reply, next } = this.current.answer;
		if (!/^(accepted|next page)$/.test(reply) || this.isAutomatic) return false;
		if (this.dialog && dom(this.form).hasAttribute("data-ls-closes")) return true;
		const url = new URL(next || this.from, urlNow().href);
		return url.origin !== location.origin || pathAndQuery(url) !== this.from;
	}

	/** Reports whether the user cannot go on in its form. A page with another query can have the form too, but closes its dialog. */
	get leavesForm() {
		if (!this.leadsAway) return false;
		const url = new URL(this.current.answer.next ?? "", urlNow().href);
		return !!this.dialog || url.origin !== location.origin || !isOnPath(url.pathname);
	}

	/** Returns the page that follows an accepted submit, or undefined if this page stays. @param {Answer} answer */
	nextPage({ next }) {
		if (!next || this.hasLeft || !isOnPath(this.from)) return;
		const url = new URL(next, urlNow().href);
		if (/^https?:$/.test(url.protocol)) return url;
	}

	/** Notes that the next page is about to be fetched. If that page has the form, the reset needs no further copy of it. */
	noteDeparture() {
		this.#departed = { form: this.element, renderings: renderingsOf(this.element) };
	}

	/**
	 * Waits until the page shows the commit, and resets the form.
	 * @param {() => Since} since
	 * @returns {Promise<"reset" | "kept" | "late" | undefined>} see showAcceptance
	 */
	async reset(since) {
		const before = this.#departed;
		const isFresh = !!before && (this.element !== before.form || renderingsOf(before.form) > before.renderings);
		if (!this.isAutomatic && !this.keepsEntries?.()) return showAcceptance(this, this.current.shown, since, isFresh);
		await this.current.shown;
		const form = findForm(this);
		if (form && this.isAutomatic && since() !== "submit") await showSaved(form, this.snapshot);
	}

	/** Shows the offer of a submit that is not known once more. */
	offerAgain() {
		offerResend(this, this.current.answer.message ?? "");
		this.current.isOffered = true;
	}

	/** Reports an accepted submit to the user and the application. */
	reportAccepted() {
		const { reply, next, flash } = this.current.answer;
		// A server of release 0.7 puts the message into the answer if the next page is the open one.
		if (flash && reply === "next page") reportOnNextPage(this, flash, () => showFlash(flash), true);
		else if (flash) reportSuccess(this, flash);
		this.save.end(this.element);
		this.end({ status: "accepted", next });
	}

	/** Reports that the submit is not sent. @param {Parameters<Submission["giveUpEntries"]>} details */
	reportDropped(...details) {
		this.current.change?.drop();
		this.giveUpEntries(...details);
		this.end({ status: "refused", code: "not_sent", message: notSavedText() });
	}

	/**
	 * Tells the user that its entries are not saved, and quotes what differs from the accepted submit. The form is about to
	 * leave, so both stand outside of it.
	 * @param {Submission} accepted
	 * @param {boolean} isLeaving the next page is still to come
	 * @param {boolean} [hasOtherRows] the user has asked for rows that the form need not show yet
	 */
	giveUpEntries(accepted, isLeaving, hasOtherRows) {
		const message = notSavedText();
		accepted.#posted ??= accepted.snapshot;
		const stored = lostTexts(accepted.#posted, null, true);
		const texts = lostTexts(this.snapshot, null, true).filter((text) => !stored.includes(text));
		// A snapshot lacks editors, so their entries cannot be compared, and count as changed.
		const editors = controlsIn(this.element).filter((control) => !isField(control) && hasEntry(control));
		texts.push(...textsOf(editors));
		const isChanged = hasOtherRows || editors.length > 0 || !hasSameEntries(accepted.#posted, this.snapshot);
		const show = () => {
			showQuote(message);
			quote(undefined, texts);
		};
		// If the page stays after all, the reset for the accepted submit empties the form.
		Object.assign(accepted, { snapshot: this.snapshot, texts: this.texts });
		if (hasSameEntries(this.snapshot, snapshotOf(this.element))) setSubmitted(this.element, true); // no draft invites a second record
		const isInDialog = accepted.from === addressNow(); // closing it leads to another page too
		if (isChanged) reportOnNextPage(this, message, show, isLeaving || isInDialog);
	}

	/** Drops the submit that has waited for rows while this one has ended its dialog. The form was kept for it, and is reset now. */
	async dropHeld() {
		new Submission(this.form, {}).reportDropped(this, false, true);
		if (dom(this.form).isConnected) await this.reset(() => "nothing");
	}

	/** Reports that the submit was carried out before later ones, and offers to do it again. @param {number} id */
	reportDoneBefore(id) {
		const { answer } = this.current;
		const message = translate("This had already been saved earlier, and was not done a second time.");
		this.save.end(this.element);
		quoteEntries(this, "submit");
		const paragraph = alert(this, message, { "data-ls-repeat": "", value: String(id) }, translate("Do it again"));
		const next = this.nextPage(answer);
		if (next) paragraph.append(" ", linkTo(next, translate("Continue")));
		this.end({ status: "accepted", next: answer.next, code: "repeated", message });
	}

	/**
	 * Reports a submit that was not accepted.
	 * @param {"refused" | "unknown"} status
	 * @param {string} key
	 * @param {Since} since
	 */
	reportFailure(status, key, since) {
		const { answer } = this.current;
		const { code, fields, message } = status === "unknown" && answer.code === "cancelled" ? unanswered() : answer;
		const show = this.isAutomatic ? showQuietRefusal : showRefusal;
		const refusal = { ...answer, code, message, status, key, since };
		const reason = show(this, refusal);
		// The visit itself handles the other failures: it asks about an autosave, and keeps an offer to send again.
		if (status === "refused" && !answer.leave && !this.isAutomatic)
			noteRefusal(this, reason, () => show(this, refusal));
		if (status === "refused") this.save.showRefusal(this.element, fields ?? []).catch(reportError);
		this.current.isOffered = status === "unknown" && !answer.leave;
		this.end({ status, code, message: reason, fields });
	}

	/** @param {Outcome} outcome */
	end(outcome) {
		const { current } = this; // an observer can send the submit again
		for (const observer of observers) observer.end(this, outcome);
		current.end(heirOf(this), outcome);
	}
}

/**
 * Removes from an answer what must not follow while the user types: a message, another page, a download, and further
 * saves in the name of another user who has signed in.
 * @param {Answer} answer
 * @returns {Answer}
 */
function withoutConsequences({ flash, leave, user, file, ...answer }) {
	if (leave) return { reply: "declined", code: answer.code, message: answer.message };
	return file ? unclear() : answer;
}

const notSavedText = () => translate("Your later changes were not saved.");

/** The time from a click or "Send again" until its outcome. */
class Try {
	/** @type {Answer} a submit behind one that is not known never gets another */
	answer = unanswered();
	/** @type {ReturnType<typeof expect> | undefined} */
	change;
	/** @type {Promise<unknown>} after an acceptance: resolved when the page shows the commit */
	shown = Promise.resolve();
	isOffered = false; // the page has a button that sends the submit again
	/** @type {(outcome: Outcome) => void} */
	#resolve = () => {};
	/** @type {Promise<Outcome>} */
	outcome = new Promise((resolve) => {
		this.#resolve = resolve;
	});

	/** @param {HTMLFormElement | null} form @param {Outcome} outcome */
	end(form, outcome) {
		this.#resolve(outcome);
		announce(form ?? document, outcome.status, outcome);
	}
}

/** @param {HTMLFormElement} form @param {Options} options */
function dataOf(form, { values, submitter }) {
	const data = new FormData(form, submitter);
	// An autosave can follow the removal of its form, whose event does not reach the window then.
	if (!dom(form).isConnected) onFormData({ target: form, formData: data });
	data.delete("_ls_key");
	// This name changes with the tokens of an edit form, so a repeat would differ from its submit.
	for (const name of [...data.keys()]) if (name.startsWith("_ls_rendering:")) data.delete(name);
	for (const name in values) {
		data.delete(name);
		for (const value of [values[name]].flat()) data.append(name, value);
	}
	return data;
}

/** @param {FormData} data */
function copyOf(data) {
	const copy = new FormData();
	for (const [name, value] of data) copy.append(name, value);
	return copy;
}

/** @param {FormData} data */
const filesOf = (data) => [...data.values()].filter((value) => value instanceof File).filter((file) => file.name);
