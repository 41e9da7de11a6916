// Saves a form with data-ls-autosaves while the user types. Each save is a submit, so the machine gives it its key and its
// place in the queue. This module decides when to make one, and shows the status.

import { AUTOSAVES, idOf } from "../fields/errors.js";
import { entered, formOf, isField, nameOf } from "../fields/fields.js";
import { canBeEntry } from "../fields/hidden_entries.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { allFieldsOf, isChangedSince, lostTexts, renderedIn, snapshotOf, valueIn } from "../fields/snapshot.js";
import { hasEntriesToSend, setSubmitted } from "../fields/unsaved.js";
import { changeAlertIn, changesWatched, changeText, isAboutOther, partHooks, reportChange } from "../forms/about.js";
import { adoptHooks } from "../forms/adopt.js";
import { refresh } from "../forms/copy.js";
import { unsentDrafts } from "../forms/draft_content.js";
import { quote, restoredForms } from "../forms/lost_texts.js";
import { addressOf } from "../forms/request.js";
import { isShaping } from "../forms/rerender_queue.js";
import { endEntry } from "../forms/autosave_entries.js";
import { describeField } from "../forms/summary.js";
import { addressNow } from "../page/address.js";
import { findForm, showFlash } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { isHidden } from "../page/hidden_rendered.js";
import { isPerRequestName } from "../page/middleware.js";
import { translate } from "../page/translate.js";
import { savers } from "../submits/order.js";
import { observers } from "../submits/submission.js";
import { resendAutomatic, submitNow } from "../submits/submit.js";
import { focusNear } from "../updates/focus.js";
import { keepers } from "../updates/keepers.js";
import { isSearchField, isEmptiedForSearch } from "./combobox.js";
import { clearStatus, SavingStatus } from "./autosave_status.js";

/** @import { Snapshot } from "../fields/snapshot.js" */
/** @import { Outcome, Submission } from "../submits/submission.js" */

const PAUSE = 600; // ms after the last input at which the form is saved
const LONGEST = 5000; // ms after which it is saved although the user types on

/** @type {WeakSet<Element>} the forms in which a component has got other hidden values. Their next rendering replaces them. */
const outdated = new WeakSet();

/** The saves of one form. While one is open or not known, newer entries wait, unless the user may be leaving. */
class Autosave {
	/**
	 * @type {"none" | "typing" | "due"} the entries that no submit has taken. due: the user has paused, and they wait for
	 * an open save.
	 */
	#entries = "none";
	#typingSince = 0;
	#timer = 0;
	/** @type {Set<Submission>} */
	#open = new Set();
	/** @type {{reason: string, isUnknown: boolean} | undefined} why the newest save has failed */
	#failure;
	/** @type {Snapshot | undefined} what the newest submit has taken */
	#sent;
	/** @type {(() => void)[]} are called when no submit is open */
	#waiting = [];
	/** @type {Element | undefined} the emptied combobox that the user must leave before the form is saved */
	#searching;
	#isForRendering = false; // a rendering has caused the newest save, and not the user
	#status = new SavingStatus();
	#ref;

	/** @param {HTMLFormElement} form */
	constructor(form) {
		this.#ref = { form, id: idOf(form), from: addressNow() };
	}

	/** The form as the page has it now, or else as it was. */
	get form() {
		return findForm(this.#ref) ?? this.#ref.form;
	}

	get isSaving() {
		return this.#entries !== "none" || this.#open.size > 0;
	}

	get hasFailed() {
		return !!this.#failure;
	}

	/** The entries of the saves that an update can be the first to show. */
	get awaitedSaves() {
		const open = [...this.#open].map(({ snapshot }) => snapshot);
		return this.#sent && this.#failure?.isUnknown ? [...open, this.#sent] : open;
	}

	/** Takes note of a change by the user. */
	changed() {
		this.#isForRendering = false;
		if (this.#entries === "none") this.#typingSince = performance.now();
		this.#entries = "typing";
		setSubmitted(this.form, false);
		clearTimeout(this.#timer);
		const wait = Math.min(PAUSE, this.#typingSince + LONGEST - performance.now());
		this.#timer = setTimeout(() => this.saveInTurn(), wait);
		this.show();
	}

	/** Takes note that a rendering has changed what the form would send. @param {boolean} isOnlyHidden */
	rendered(isOnlyHidden) {
		// A hidden value can differ in each rendering, and a rendering can follow each save.
		if (isOnlyHidden && this.#isForRendering) return;
		const isForRendering = this.#entries === "none";
		this.changed();
		this.#isForRendering = isForRendering;
	}

	/** Shows the user the entries that are not saved, before a form with other hidden values replaces this one. */
	quoteUnsaved() {
		const texts = lostTexts(snapshotOf(this.form), null, false);
		const report = () => {
			showFlash(translate("The form shows another record now. Your last entries may not have been saved."));
			quote(undefined, texts);
		};
		if (this.#entries !== "none" || this.#failure) report();
		else [...this.#open].at(-1)?.current.outcome.then(({ status }) => status === "accepted" || report());
	}

	/** Makes no further save, and stops following the open ones. */
	close() {
		this.#takeEntries();
		this.#open.clear();
		for (const resolve of this.#waiting.splice(0)) resolve();
	}

	/** Takes note that a script has set a hidden input. @param {HTMLInputElement} input */
	written(input) {
		const sent = this.#sent;
		if (sent && !isChangedSince(input, sent)) return;
		// The user can return to the rendered value, which the last save has replaced.
		const isTakenBack = sent && renderedIn(input, sent) === input.value;
		if (hasEntry(input) || isTakenBack) this.changed();
	}

	/** @param {import("../fields/fields.js").Field} field has lost the focus */
	left(field) {
		if (field === this.#searching) this.changed();
		if (this.#sent && !this.#open.size && !this.#failure) endEntry(field, this.#sent);
	}

	/** Saves the entries after the open save. One that is not known is sent again first. */
	saveInTurn() {
		if (this.#entries === "typing") this.#entries = "due";
		if (!this.#open.size && !resendAutomatic(this.form)) this.saveNow();
	}

	/** Puts the entries into the queue of submits, unless they are invalid, or the user is searching or has to check them. */
	saveNow() {
		if (this.#entries === "none") return;
		this.#takeEntries();
		const { form } = this;
		const isWrong = (/** @type {HTMLInputElement} */ field) =>
			field.willValidate && !field.validity.valid && (!dom(form).noValidate || isSearchField(field));
		const wrong = allFieldsOf(form).find((field) => isWrong(field) || isEmptiedForSearch(field));
		this.#searching = wrong && !isWrong(wrong) ? wrong : undefined;
		if (wrong || outdated.has(form) || changeAlertIn(form)) {
			const message = wrong?.validationMessage || translate("Choose an entry, or leave the field to save it empty.");
			const reason = wrong ? `${describeField(form, wrong.name)}: ${message}` : changeText();
			this.#failure = { reason, isUnknown: false };
			this.#sent = undefined;
			setSubmitted(form, false);
			this.show();
			return;
		}
		if (!dom(form).isConnected) this.#failure = undefined; // the submit reports its own outcome
		submitNow(form, { isAutomatic: true });
	}

	#takeEntries() {
		unsentDrafts.delete(this.form);
		clearTimeout(this.#timer);
		this.#entries = "none";
	}

	/** Resolves when no submit of the form is open. @returns {Promise<void>} */
	untilAnswered() {
		return new Promise((resolve) => (this.#open.size ? this.#waiting.push(resolve) : resolve()));
	}

	/** @param {Submission} submission @param {boolean} isRepeat it has the entries of an earlier moment */
	begin(submission, isRepeat) {
		this.#open.add(submission);
		if (!isRepeat) {
			this.#takeEntries();
			this.#sent = submission.snapshot;
		}
		if (submission.snapshot === this.#sent) this.#failure = undefined;
		this.show();
	}

	/** @param {Submission} submission @param {Outcome} outcome */
	end(submission, { status, code, message = "", fields: [wrong] = [] }) {
		if (!this.#open.delete(submission)) return;
		if (submission.snapshot === this.#sent) {
			const reason = wrong ? `${describeField(this.form, wrong.field)}: ${wrong.message}` : message;
			const isUnknown = status === "unknown" && submission.isAutomatic;
			// Without its form, the submit has shown its failure in the flash region.
			this.#failure = status === "accepted" || !dom(this.form).isConnected ? undefined : { reason, isUnknown };
			if (status === "accepted" && this.#entries === "none" && hasLostOption(this.form, submission.snapshot))
				this.rendered(false);
		}
		// After a save without an answer, the next try waits for the user or the network.
		const isAnswered = status !== "unknown" || code === "not_known";
		if (this.#entries === "due" && !this.#open.size && isAnswered) this.saveNow();
		this.show();
		if (!this.#open.size) for (const resolve of this.#waiting.splice(0)) resolve();
	}

	show() {
		const { form } = this;
		const failure = this.#failure;
		if (this.#open.size || this.#entries === "typing") return this.#status.show(form, "saving", translate("Saving…"));
		if (!failure) return this.#status.show(form, "saved", translate("Saved"));
		const { reason, isUnknown } = failure;
		const text = isUnknown ? reason : translate("Not saved: {reason}").replace("{reason}", () => reason);
		if (dom(form).isConnected) return this.#status.show(form, "failed", text, isUnknown);
		this.#failure = undefined;
		showFlash(text);
		quote(undefined, lostTexts(snapshotOf(form), null, false));
	}
}

/**
 * Reports whether a select lacks the option that was sent, and shows another. The commit can change its options.
 * @param {HTMLFormElement} form
 * @param {Snapshot} sent
 */
function hasLostOption(form, sent) {
	return allFieldsOf(form).some((field) => {
		if (!(field instanceof HTMLSelectElement) || !field.name) return false;
		const offered = new Set([...field.options].map(({ value }) => value));
		return [valueIn(field, sent) ?? []].flat().some((value) => !offered.has(String(value)));
	});
}

/** @type {Set<Autosave>} of the forms that the user has changed or sent */
const autosaves = new Set();

/** @param {Element} form */
const findAutosave = (form) => [...autosaves].find((autosave) => autosave.form === form);

/** @param {EventTarget | null} target a form or its control @returns {Autosave | undefined} */
function autosaveOf(target) {
	const form = formOf(target);
	if (!form || !dom(form).matches(AUTOSAVES)) return;
	const autosave = findAutosave(form) ?? new Autosave(form);
	autosaves.add(autosave);
	return autosave;
}

/** Reports whether the newest entries of a form were refused, or may not be saved. @param {Element} form */
export const hasFailed = (form) => !!findAutosave(form)?.hasFailed;

/** Forgets the status of a form that is about to leave the page. @param {HTMLFormElement} form */
export function endAutosave(form) {
	const autosave = findAutosave(form);
	if (!autosave) return;
	autosave.close();
	autosaves.delete(autosave);
	clearStatus(form);
}

/** Saves all forms at once. @returns {Promise<void>[]} for each form with an open save, when that has ended */
export function saveAll() {
	for (const autosave of autosaves) autosave.saveNow();
	return [...autosaves].filter((autosave) => autosave.isSaving).map((autosave) => autosave.untilAnswered());
}

/** A browser sends change after input, and some widgets send it alone. @param {Event} event */
function onInput({ target, type, isTrusted }) {
	const field = /** @type {Element} */ (target);
	if ((type === "change" && isTrusted) || (isField(field) && !nameOf(field))) return;
	const autosave = autosaveOf(field);
	if (autosave && isField(field)) notesOf(field).awaitsSave = true;
	autosave?.changed();
}

/** @param {FocusEvent} event */
function onFocusOut({ target, relatedTarget }) {
	const form = formOf(target);
	const autosave = form && findAutosave(form);
	if (!autosave) return;
	// The focus can also move in the middle of an update.
	queueMicrotask(() => {
		if (isField(target)) autosave.left(target);
		if (formOf(relatedTarget) !== form && autosave.isSaving) autosave.saveInTurn();
	});
}

/** Saves the forms before a submit, whose handler must find stored what they show, also a draft. @param {Element} [except] */
function saveOthers(except) {
	for (const form of all(document.documentElement, AUTOSAVES)) if (unsentDrafts.has(form)) autosaveOf(form)?.changed();
	for (const autosave of autosaves) if (autosave.form !== except) autosave.saveNow();
}

/** The form returns to its rendered values, which an open or failed save can have replaced. @param {Event} event */
function onReset({ target, defaultPrevented }) {
	const autosave = !defaultPrevented && !dom(target).ariaBusy && findAutosave(/** @type {Element} */ (target));
	if (autosave) autosave.changed();
}

/** Saves a form if an answer changes its rows, or the value of a field. @param {HTMLFormElement} form */
function onAdopt(form) {
	if (!dom(form).matches(AUTOSAVES) || restoredForms.has(form)) return;
	const before = contentOf(form);
	queueMicrotask(() => {
		const now = contentOf(form);
		if (now.all !== before.all) autosaveOf(form)?.rendered(now.visible === before.visible);
	});
}

/** Returns the values of a form with and without the hidden ones, as texts to compare. @param {HTMLFormElement} form */
function contentOf(form) {
	const fields = allFieldsOf(form).filter(
		(field) => field.name && (isHidden(field) ? !isPerRequestName(field.name) : canBeEntry(field.name)),
	);
	const describe = (/** @type {typeof fields} */ some) => JSON.stringify(some.map((one) => [one.name, entered(one)]));
	return { all: describe(fields), visible: describe(fields.filter((field) => !isHidden(field))) };
}

/**
 * Ends the saves of a form if a rendering has other hidden values, under which its entries were not made.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @returns {boolean} whether the rendering must replace the form
 */
function separate(form, rendering) {
	if (!dom(form).matches(AUTOSAVES)) return false;
	const autosave = findAutosave(form);
	const isOther = outdated.has(form) || (isInUse(form) && isAboutOther(form, rendering, autosave?.awaitedSaves ?? []));
	if (!isOther) return false;
	autosave?.quoteUnsaved();
	endAutosave(form);
	return true;
}

/**
 * Asks the user to check the entries if a rendering changes a hidden field of the record, which can be a version.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 */
function read(form, rendering) {
	if (!dom(form).matches(AUTOSAVES)) return;
	const saves = findAutosave(form)?.awaitedSaves ?? [];
	const hasEntries = saves.length > 0 || hasEntriesToSend(form);
	if (hasEntries && changesWatched(form, rendering, saves)) queueMicrotask(() => reportChange(form));
}

/** Saves the entries that the user has checked. @param {Event} event */
function onClick({ target }) {
	const autosave = dom(target).matches?.("[data-ls-save]") && autosaveOf(target);
	if (!autosave) return;
	focusNear(autosave.form);
	changeAlertIn(autosave.form)?.remove();
	autosave.changed();
	autosave.saveInTurn();
}

/** @param {HTMLFormElement} form */
const isInUse = (form) =>
	!!findAutosave(form) || restoredForms.has(form) || isShaping(form) || dom(form).contains(document.activeElement);

/**
 * Loads a form again after a component in it has got other hidden values, unless its save can be the cause.
 * @param {HTMLFormElement} form
 * @param {boolean} isOnlyWatched then the user is only asked to check it
 */
function onPartChanged(form, isOnlyWatched) {
	if (!dom(form).matches(AUTOSAVES) || !isInUse(form) || findAutosave(form)?.awaitedSaves.length) return;
	if (isOnlyWatched) {
		if (hasEntriesToSend(form)) reportChange(form);
		return;
	}
	outdated.add(form);
	refresh(form);
}

/** Saves and forgets the forms that have left the page, and shows the status in those that an update has replaced. */
function onUpdate() {
	for (const autosave of autosaves) {
		const hasLeft = !dom(autosave.form).isConnected;
		if (hasLeft) autosave.saveInTurn();
		autosave.show();
		if (hasLeft && !autosave.isSaving) autosaves.delete(autosave);
	}
}

/** @type {import("../submits/submission.js").Observer} follows the submits to a form's own address, also by its button */
const observer = {
	begin(submission, isRepeat) {
		const form = findForm(submission);
		if (!form || !dom(form).matches(AUTOSAVES)) return;
		if (submission.url.href === addressOf(form).href) return autosaveOf(form)?.begin(submission, isRepeat);
		// The handler at another address does not save the entries.
		setSubmitted(form, false);
		submission.keepsEntries = () => hasFailed(form);
	},
	end(submission, outcome) {
		for (const autosave of autosaves) autosave.end(submission, outcome);
	},
};

/** Called once. */
export function watchAutosaves() {
	observers.push(observer);
	savers.push(saveOthers);
	adoptHooks.push(onAdopt);
	keepers.push({ separate, read });
	partHooks.push(onPartChanged);
	for (const type of ["input", "change"]) addEventListener(type, onInput, true);
	addEventListener("focusout", onFocusOut, true);
	addEventListener("click", onClick, true);
	addEventListener("reset", onReset);
	addEventListener("lockstep:update", onUpdate, true);
	// A copy of the page can replace a form too, and is no update.
	addEventListener(
		"lockstep:removing",
		({ target }) => findAutosave(/** @type {Element} */ (target)) && queueMicrotask(onUpdate),
		true,
	);
	// A phone can discard a hidden tab without a further event.
	addEventListener("visibilitychange", () => document.hidden && saveAll(), true);
	addEventListener("pagehide", saveAll);
	addEventListener("online", () => {
		for (const autosave of autosaves) autosave.saveInTurn();
	});
	new MutationObserver((records) => {
		for (const input of records.map(({ target }) => /** @type {HTMLInputElement} */ (target)).filter(isHidden)) {
			if (!input.form || input.name.startsWith("_ls_") || restoredForms.has(input.form)) continue;
			(hasEntry(input) ? autosaveOf(input) : findAutosave(input.form))?.written(input);
		}
	}).observe(document, { subtree: true, attributeFilter: ["value"] });
}
