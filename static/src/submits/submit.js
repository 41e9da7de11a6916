// Connects the page with the states of its submits: it turns what happens into events for machine.js, and carries out the
// commands. Forms that this module does not take are ordinary POSTs.

import { ENTRIES, formOf } from "../fields/fields.js";
import { noteSubmit, resetSent, scriptedIn } from "../fields/snapshot.js";
import { isSubmitted, setSubmitted } from "../fields/unsaved.js";
import { preventRestoring } from "../forms/acceptance.js";
import { EDIT } from "../forms/controls.js";
import { addressOf, keptKeys, keyFor, users } from "../forms/request.js";
import { rerender, setReserved } from "../forms/rerender_queue.js";
import { dropSignIn } from "../forms/draft_rules.js";
import { isOnPath, isShown } from "../page/address.js";
import { findForm, linkTo, RESEND, showFlash } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { dropFlash, showWaitingFlash } from "../page/flash_cookie.js";
import { attribute } from "../page/html.js";
import { translate } from "../page/translate.js";
import { scopeOf } from "../updates/places.js";
import { untilFree } from "../updates/waiting.js";
import { unanswered } from "./answer.js";
import { countsEachClick } from "./buttons.js";
import { save } from "./download.js";
import { dropSentTexts } from "./handover.js";
import { Departure } from "./leaving.js";
import { isBusy, isOpen, isUnanswered, START, step } from "./machine.js";
import { Submission } from "./submission.js";
import { isInField, takeTexts } from "../forms/texts.js";
import { noteProgress, untilDone } from "./preceding_requests.js";

/** @typedef {import("./machine.js").Submit} Submit */
/** @typedef {import("./submission.js").Outcome} Outcome */

const FORM = "form[data-ls-form]";
const LOADING = 50000; // ms for which a next page may still come after its form is ready again

let state = START;
/** @type {Map<number, Submission>} by the ids of the state's submits */
const submissions = new Map();
/** @type {Map<number, Submission>} those that the user can do again, by the value of that button */
const repeatable = new Map();
/** @type {Set<import("../page/alerts.js").FormRef>} the forms whose submit order.js holds back */
const reservations = new Set();
/** @type {Set<HTMLFormElement>} */
let busyForms = new Set();
/** @type {{id: number, departure: Departure} | undefined} the newest attempt to leave the page, and its submit */
let exit;
/** @type {WeakMap<Element, number>} stand for elements in the state */
const numbers = new WeakMap();
let count = 0;
let overdueUntil = 0; // the time until which a next page may still come, although its form is ready

/**
 * Makes a submit of what a form contains now. order.js decides when that is.
 * @param {HTMLFormElement} form
 * @param {import("./submission.js").Options} [options]
 * @returns {Promise<Outcome>} never rejected
 */
export function submitNow(form, options = {}) {
	resendAutomatic(form); // it would otherwise be stored after these entries, or be taken for them
	return click(new Submission(form, options), !!options.isAutomatic || countsEachClick(form));
}

/**
 * Sends the automatic submits of a form again whose outcome is not known.
 * @param {HTMLFormElement} form
 * @returns {boolean} whether it has any
 */
export function resendAutomatic(form) {
	const unknown = state.submits.filter((one) => one.isAutomatic && one.state === "unknown" && !one.needsUser);
	const ids = unknown.filter((one) => formOfSubmit(one) === form).map(({ id }) => id);
	if (ids.length) dispatch({ type: "resend", ids });
	return ids.length > 0;
}

/** Reports whether a submit could be lost if the page were left. */
export const hasUnanswered = () => reservations.size > 0 || state.submits.some(isUnanswered);

/** Reports whether the result of a submit is still to come. */
export const hasOpenSubmit = () => reservations.size > 0 || state.submits.some(isOpen);

/** Reports the same about the autosaves. */
export const hasOpenAutosave = () => state.submits.some((submit) => submit.isAutomatic && isOpen(submit));

/** Reports whether a button would only repeat the open submit of its form. @param {HTMLFormElement} form @param {HTMLElement | null} button */
export function repeatsOpenSubmit(form, button) {
	const last = state.submits.filter((one) => isBusy(one) && !one.isAutomatic && formOfSubmit(one) === form).pop();
	const submission = last && submissions.get(last.id);
	return !!submission && !countsEachClick(form) && submission.isRepeatedBy(button);
}

/**
 * Returns the open submits of a button in a dialog with an address. No other may follow if one of them leads away.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} [button]
 */
export function openInDialog(form, button) {
	const dialog = dom(form).closest("dialog");
	return state.submits
		.filter((one) => isBusy(one) && dialog && one.opening && one.opening === numbers.get(dialog))
		.flatMap((one) => submissions.get(one.id) ?? [])
		.filter((one) => one.element === form && one.isBy(button));
}

/**
 * Gives up what the user has typed after the last submit of a dialog with an address, as if they had submitted it. A form
 * that stayed for these entries would store a second record.
 * @param {HTMLFormElement[]} [forms] are about to leave. Without them, the whole document is.
 */
export function dropLateEntries(forms) {
	for (const submit of state.submits.filter((one) => one.opening && one.leadsAway && one.since === "edit")) {
		const [accepted, form] = [submissions.get(submit.id), formOfSubmit(submit)];
		if (!accepted || !form || !isBusy(submit) || forms?.includes(form) === false || isSubmitted(form)) continue;
		new Submission(form, {}).giveUpEntries(accepted, true);
	}
}

/**
 * Makes a form busy for a submit that cannot be made yet. The form's earlier submits then leave it to that one: they
 * do not reset it.
 * @param {import("../page/alerts.js").FormRef} ref
 * @returns {() => void} ends the reservation
 */
export function reserve(ref) {
	reservations.add(ref);
	dispatch({ type: "reserve", place: placeOf(ref.form) });
	return () => {
		reservations.delete(ref);
		showBusy();
		noteProgress();
	};
}

/** Keeps the user's submits so far from leading to their next pages. @param {HTMLFormElement} [form] limits it to one form */
export function cancelNextPages(form) {
	const chosen = state.submits.filter((one) => !one.isAutomatic && (!form || formOfSubmit(one) === form));
	for (const { id } of chosen) /** @type {Submission} */ (submissions.get(id)).hasLeft = true;
	const isLeaving = chosen.some((one) => one.id === state.exit?.id && one.state === "leaving");
	if (!isLeaving || !state.exit?.isUnderWay || exit?.departure.isVisiting) return;
	exit?.departure.halt();
	stay(true);
}

/** @param {Submission} submission @param {boolean} counts see Event in machine.js @returns {Promise<Outcome>} */
function click(submission, counts) {
	const { form, content, action, needsUpload, isAutomatic } = submission;
	noteSubmit(form, submission.snapshot);
	const scope = scopeOf(form);
	const keptKey = keptKeys.get(submission.id);
	keptKeys.delete(submission.id);
	submission.keptKey = keptKey;
	const place = placeOf(form);
	if (submission.action) {
		const earlier = state.submits.flatMap((one) => (one.place === place && submissions.get(one.id)?.texts) || []);
		submission.inherited = new Set(earlier.filter(isInField));
		submission.texts = takeTexts(form);
	}
	/** @type {import("./machine.js").Click} */
	const click = {
		place,
		object: scope && { scope: numberOf(scope), instance: attribute(scope, "data-ls-instance") },
		content,
		action,
		key: keptKey ?? keyFor(form),
		doubt: keptKey ? "other entries" : "none", // entries that return after a sign-in can be incomplete
		needsUpload,
		isAutomatic,
		inherits: submission.inherited.size > 0,
		opening: openingOf(submission),
	};
	const previous = state.submits.filter((other) => isBusy(other) && other.place === click.place).pop();
	submission.previous = previous && submissions.get(previous.id);
	let { outcome } = submission.current;
	/** @type {Submission | undefined} */
	let replaced;
	const next = step(state, { type: "click", id: ++count, click, counts });
	for (const command of next.commands) {
		if (command.type === "take") {
			replaced = submissions.get(command.id);
			submissions.set(command.id, submission);
			if (replaced && !replaced.catchUp) submission.catchUp = undefined;
			submission.isPosted = !!replaced?.isPosted;
			// Wrong fields show that these entries are not stored, and the user can have resolved a conflict since.
			const isRepeat = replaced?.content === content && replaced.current.answer.reply !== "wrong fields";
			if (replaced && isRepeat) submission.save.repeat(replaced.save);
		}
		if (command.type !== "ignore") continue;
		const first = /** @type {Submission} */ (submissions.get(command.id));
		outcome = first.current.outcome;
		// Another place that shows the form has made the first submit, and resets only itself.
		if (first.element !== form)
			outcome.then(({ status }) => status === "accepted" && resetSent(form, submission.snapshot));
	}
	advance(next);
	// Other hidden values can be a correction or another record, which the user must not take for saved.
	const hiddenOf = (/** @type {Submission} */ one) => JSON.stringify(one.about) + scriptedIn(one.snapshot);
	const warning =
		replaced?.current.isOffered && hiddenOf(replaced) !== hiddenOf(submission) && replaced.current.answer.message;
	if (warning) showFlash(warning);
	return outcome;
}

/**
 * Returns a number for the time in which a dialog with an address stays open. An edit corrects the same record, so its
 * submits have none.
 * @param {Submission} submission
 */
function openingOf({ dialog, form, isAutomatic }) {
	const isExempt = isAutomatic || dom(form).matches(EDIT) || countsEachClick(form);
	if (dialog?.hasAttribute("data-ls-modal") && !isExempt) return numberOf(dialog);
}

/** A visit can close a dialog and open it again at once, with its entries. That is the same opening. @param {Event} event */
function endOpening({ target }) {
	if (target instanceof HTMLDialogElement && !target.open) numbers.delete(target);
}

/** @param {Element} element */
function numberOf(element) {
	if (!numbers.has(element)) numbers.set(element, ++count);
	return Number(numbers.get(element));
}

/** A form that replaces a submitted one is the same place, and one for another record is not. @param {HTMLFormElement} form */
const placeOf = (form) => state.submits.find((submit) => formOfSubmit(submit) === form)?.place ?? ++count;

/** @param {Submit} submit */
function formOfSubmit({ id }) {
	const submission = submissions.get(id);
	return submission && findForm(submission);
}

/** @param {number} id */
const submitOf = (id) => state.submits.find((submit) => submit.id === id);

/** Returns the edits of the submits that follow one in the queues. @param {number} id */
function savesAfter(id) {
	const later = state.submits.slice(state.submits.findIndex((submit) => submit.id === id) + 1);
	return later.flatMap((submit) => submissions.get(submit.id)?.save ?? []);
}

/**
 * Takes the texts of an accepted submit out of its form and of the form's later submits.
 * @param {number} id
 * @param {boolean} isReset see dropSentTexts
 */
async function handOver(id, isReset) {
	const [submit, accepted] = [submitOf(id), submissions.get(id)];
	if (!submit || !accepted || accepted.current.answer.file) return;
	const later = () => {
		const own = state.submits.filter(({ place }) => place === submit.place);
		return own.slice(own.findIndex((one) => one.id === id) + 1);
	};
	await dropSentTexts(accepted, () => later().flatMap((one) => submissions.get(one.id) ?? []), isReset);
	for (const one of later()) {
		const content = submissions.get(one.id)?.content;
		if (content && content !== one.content) dispatch({ type: "amend", id: one.id, content });
	}
}

/** Returns the accepted submits whose texts a submit has. @param {Submit} submit */
const acceptedBefore = ({ place, inherits }) =>
	state.submits.filter((one) => inherits && one.place === place && /^(accepted|leaving)$/.test(one.state));

/** @param {import("./machine.js").Event} event */
const dispatch = (event) => advance(step(state, event));

/** Takes the next state, and carries out its commands. These can cause further events. @param {ReturnType<typeof step>} next */
function advance({ state: next, commands }) {
	state = next;
	showBusy();
	const tasks = commands.map((command) => {
		if (command.type === "halt") return () => exit?.departure.halt();
		const [submit, submission] = [submitOf(command.id), submissions.get(command.id)];
		return () => submit && submission && perform(command, submit, submission);
	});
	for (const id of submissions.keys()) if (!submitOf(id)) submissions.delete(id);
	for (const task of tasks) task();
	noteProgress();
}

/** @param {import("./machine.js").Command} command @param {Submit} submit @param {Submission} submission */
async function perform(command, submit, submission) {
	const { id, key } = submit;
	/** Runs before the next submit is sent. @param {import("./answer.js").Answer} [answer] */
	const takeTokens = (answer) => answer?.tokens && submission.save.accept(answer.tokens, savesAfter(id));
	/** @type {Parameters<Submission["post"]>[1]} */
	const notify = (type, answer) => {
		takeTokens(answer);
		dispatch({ type, id });
	};
	/** @param {import("./answer.js").Answer | undefined} answer undefined after an upload */
	const receive = (answer) => {
		if (!answer) return dispatch({ type: "uploaded", id });
		submission.current.answer = answer;
		for (const text of submission.texts) text.isLeft = submission.leavesForm;
		takeTokens(answer);
		if (answer.user != null) users.set(submission.id, answer.user);
		const wasStored = submitOf(id)?.state === "stored";
		if (wasStored && answer.next === undefined) dropFlash(); // it says that the submit is being processed
		const { reply, isRepeat, code } = answer;
		dispatch({ type: "reply", id, reply, isRepeat, leadsAway: submission.leadsAway, needsUser: code === "not_known" });
	};
	const next = submission.nextPage(submission.current.answer);
	switch (command.type) {
		case "begin":
			submission.current.isOffered = false;
			if (performance.now() < overdueUntil) exit?.departure.halt(); // that page would end the request
			for (const other of submissions.values())
				if (findForm(other) === submission.element) other.current.isOffered = false;
			removeStaleOffers();
			return submission.begin(submit.since);
		case "upload":
			return receive(await submission.upload(key).catch(unanswered));
		case "post":
			for (const earlier of acceptedBefore(submit)) await handOver(earlier.id, false).catch(reportError);
			return receive(await submission.post(key, notify).catch(unanswered));
		case "conclude":
			if (command.status === "accepted")
				return concludeAccepted(id, submission, command.wasDoneBefore && !submit.isAutomatic);
			return concludeFailed(submit, submission, command.status);
		case "drop":
			submission.reportDropped(/** @type {Submission} */ (submissions.get(command.after)), !!state.exit);
			return dispatch({ type: "shown", id });
		case "reset":
			return reset(id, submission);
		case "offer":
			if (next) showFlash(translate("Your other entries were saved.")).append(" ", linkTo(next, translate("Continue")));
			return;
		case "go":
			return go(id, submission);
	}
}

/** @param {number} id @param {Submission} submission whose answer leads to another page */
function go(id, submission) {
	// A listener for the outcome can have made another submit.
	if (!state.exit?.isUnderWay || (exit?.id === id && exit.departure.isVisiting)) return;
	exit?.departure.abandon();
	exit = { id, departure: new Departure(stay) };
	for (const one of state.submits) if (one.state === "leaving") submissions.get(one.id)?.noteDeparture();
	const { answer } = submission.current;
	const next = submission.nextPage(answer);
	if (answer.leave) exit.departure.load(answer.leave);
	else if (next) exit.departure.toNext(next);
	else stay(true); // a visit has led to another path meanwhile
}

/** @param {boolean} isCertain see Departure */
function stay(isCertain) {
	if (!isCertain) overdueUntil = performance.now() + LOADING;
	for (const { id } of isCertain ? [] : state.submits.filter((submit) => submit.state === "leaving")) {
		setTimeout(() => dispatch({ type: "expired", id }), LOADING);
	}
	dispatch({ type: "stay", isCertain });
}

/**
 * Saves a file. Its submit has stored nothing, so it gives back what it has taken from the form's other submits.
 * @param {number} id
 * @param {Submission} download
 * @param {File} file
 */
async function concludeDownload(id, download, file) {
	const { previous, keptKey } = download;
	download.current.change?.drop();
	save(file);
	setSubmitted(download.element, false);
	if (keptKey) keptKeys.set(download.id, keptKey);
	const others = () => state.submits.filter((other) => other.id !== id && formOfSubmit(other) === download.element);
	if (previous && (await previous.current.outcome).status === "accepted" && !previous.current.answer.file) {
		const isLater = (/** @type {Submit} */ other) => submissions.get(other.id) !== previous;
		await previous.reset(() => (others().some(isLater) ? "submit" : "edit")).catch(reportError);
	}
	dispatch({ type: "shown", id });
	for (const other of others()) if (other.state === "unknown" && other.action) submissions.get(other.id)?.offerAgain();
	download.reportAccepted();
}

/** @param {number} id @param {Submission} submission @param {boolean} wasDoneBefore */
async function concludeAccepted(id, submission, wasDoneBefore) {
	const { current } = submission;
	if (wasDoneBefore) dropFlash(); // it would say that the submit has had its effect now
	if (submission.isAutomatic && submission.nextPage(current.answer)) dropFlash(); // that page does not follow
	showWaitingFlash();
	if (current.answer.file) return concludeDownload(id, submission, current.answer.file);
	dropSignIn(submitOf(id)?.key);
	current.shown = current.change?.shown() ?? current.shown;
	if (current.answer.reply === "next page" && !wasDoneBefore) return submission.reportAccepted();
	if (awaitsOwnPage() && !wasDoneBefore) {
		// The reset can fetch this page, and would use up what the page shows only once.
		submission.reportAccepted();
		await untilDone(awaitsOwnPage);
		return reset(id, submission);
	}
	await reset(id, submission);
	if (!wasDoneBefore) return submission.reportAccepted();
	repeatable.set(id, submission);
	submission.reportDoneBefore(id);
}

/** Reports whether a submit has the open page as its next one, which has not come yet. */
function awaitsOwnPage() {
	const leaving = state.exit && submissions.get(state.exit.id);
	const next = leaving?.nextPage(leaving.current.answer);
	return !!next && isShown(next);
}

/** @param {number} id @param {Submission} submission */
async function reset(id, submission) {
	const result = await submission.reset(() => submitOf(id)?.since ?? "submit").catch(reportError);
	if (result === "reset" || result === "kept") await handOver(id, result === "reset").catch(reportError);
	dispatch({ type: "shown", id });
}

/** @param {Submit} submit @param {Submission} submission @param {"refused" | "unknown"} status */
async function concludeFailed(submit, submission, status) {
	const { id, key } = submit;
	const { current } = submission;
	showWaitingFlash();
	current.change?.drop();
	submission.save.fail(status, savesAfter(id));
	await untilFree(submission.element);
	if ((submissions.get(id) ?? submission).current !== current) {
		// The user has sent it again before the page could show this outcome.
		const outcome = { status, message: current.answer.message };
		return submission.current === current ? submission.end(outcome) : current.end(findForm(submission), outcome);
	}
	const { since } = submitOf(id) ?? submit;
	dispatch({ type: "shown", id }); // screen readers can skip an alert that is inserted into a busy form
	if (submission.isEmptied) dispatch({ type: "emptied", id });
	// A sign-in keeps the entries, and so does a later submit. One that is only reserved may never be made.
	const isFollowed = since === "submit" && state.submits.some((other) => other.place === submit.place && isBusy(other));
	if (!current.answer.leave && !isFollowed)
		for (const form of [submission.form, submission.element]) setSubmitted(form, false);
	submission.reportFailure(status, key, since);
	if (current.answer.leave) dispatch({ type: "depart", id });
}

/** Removes the offers in the flash region whose submits were sent again or replaced. */
function removeStaleOffers() {
	const offered = [...submissions.values()].filter((one) => one.current.isOffered).map(({ id }) => id);
	for (const button of document.querySelectorAll(`[data-ls-flash] ${RESEND}`)) {
		if (!offered.includes(attribute(button, "value"))) button.parentElement?.remove();
	}
}

/** Marks the forms of the open submits, and only those. A screen reader would announce the mark of each automatic one. */
function showBusy() {
	const formsOf = (/** @type {Submit[]} */ submits) => submits.flatMap((submit) => formOfSubmit(submit) ?? []);
	const sending = formsOf(state.submits.filter((submit) => isBusy(submit) && !submit.isAutomatic));
	const reserved = [...reservations].flatMap((ref) => findForm(ref) ?? []).filter((form) => !sending.includes(form));
	const forms = new Set([...sending, ...reserved]);
	setReserved(new Set(reserved));
	for (const form of busyForms) if (!forms.has(form)) dom(form).removeAttribute("aria-busy");
	for (const form of forms) if (!dom(form).ariaBusy) dom(form).setAttribute("aria-busy", "true");
	busyForms = forms;
	preventRestoring(formsOf(state.submits.filter((submit) => submit.state === "leaving")));
}

/** Corrects the marks in a copy of the page that another library has restored. */
export function refreshBusy() {
	for (const form of document.querySelectorAll(`${FORM}[aria-busy]`))
		busyForms.add(/** @type {HTMLFormElement} */ (form));
	showBusy();
}

/** An update can replace a busy form, or change its hidden values. A further click is then still the same submit. */
function onUpdate(/** @type {Event} */ event) {
	const { target, detail } = /** @type {CustomEvent} */ (event);
	// The offer of a submit moves to the flash region if the update has removed its form.
	for (const one of submissions.values())
		if (detail.target && one.current.isOffered && !findForm(one)) one.offerAgain();
	showBusy();
	if (!detail.target) return; // a visit shows what the user has asked for
	for (const { id } of state.submits.filter((submit) => isBusy(submit) && submit.since === "nothing")) {
		const submission = /** @type {Submission} */ (submissions.get(id));
		const isChanged =
			dom(target).contains(submission.element) || dom(submission.element).contains(/** @type {Node} */ (target));
		const content = isChanged && submission.contentNow();
		if (content) dispatch({ type: "update", id, content });
	}
}

/** The offer of a submit moves to the flash region if its form has left. */
function onVisit() {
	for (const submission of submissions.values()) {
		submission.hasLeft ||= !isOnPath(submission.from);
		for (const sent of submission.texts) sent.isIntact &&= sent.field.isConnected; // the new page's field does not have it
		if (!submission.current.isOffered || findForm(submission)) continue;
		submission.offerAgain();
	}
}

/** @param {SubmitEvent} event */
function onSubmit(event) {
	const form = /** @type {HTMLFormElement} */ (event.target);
	const { submitter } = event;
	if (event.defaultPrevented || !dom(form).matches(`${FORM}[method=post i]:not([target])`)) return;
	if (submitter?.matches("[formtarget]")) return;
	if (addressOf(form, submitter).origin !== location.origin || submitter?.matches("[formmethod]")) {
		// The browser sends the entries. A form with this method only closes its dialog.
		if (!submitter?.matches("[formmethod=dialog i]")) setSubmitted(form, true);
		return;
	}
	event.preventDefault();
	if (dom(submitter)?.name === "ls:render") rerender(form, /** @type {HTMLButtonElement} */ (submitter));
	else submitNow(form, { submitter });
}

/** @param {Event} event */
function onInput({ target }) {
	const form = state.submits[0] && dom(target).matches?.(ENTRIES) && formOf(target);
	if (form) dispatch({ type: "edit", place: placeOf(form) });
}

/** @param {MouseEvent} event */
function onClick({ target }) {
	if (!(target instanceof HTMLButtonElement)) return;
	if (target.matches(RESEND)) {
		const isMeant = (/** @type {Submission} */ one) =>
			one.current.isOffered && one.id === target.value && (!target.form || target.form === one.element);
		const ids = [...submissions].flatMap(([id, one]) => (isMeant(one) ? id : []));
		const { commands } = step(state, { type: "resend", ids }); // other submits of their queue go with them
		const repeated = commands.flatMap((command) => (command.type === "begin" && submissions.get(command.id)) || []);
		if (!repeated.every(confirmRows)) return;
		for (const one of submissions.values()) one.isAsked ||= isMeant(one);
		dispatch({ type: "resend", ids });
	} else if (target.matches("[data-ls-repeat]")) {
		const original = repeatable.get(Number(target.value));
		if (!original || !confirmRows(original)) return;
		repeatable.delete(Number(target.value));
		click(original.again(), true);
	}
}

/**
 * Asks the question of a bulk action before it is repeated, because the page can show other rows as checked by now.
 * @param {Submission} submission
 */
const confirmRows = ({ rowQuestion }) => !rowQuestion || confirm(rowQuestion);

/** @param {Event} event */
function onReset({ target, defaultPrevented }) {
	if (defaultPrevented || dom(target).ariaBusy) return;
	for (const { id } of state.submits.filter((submit) => formOfSubmit(submit) === target)) {
		dispatch({ type: "withdrawn", id });
	}
}

/** Sends the page's forms, including later ones. Called once. */
export function watchForms() {
	addEventListener("submit", onSubmit); // on window, after the application's listeners, which can prevent it
	addEventListener("input", onInput, true);
	addEventListener("click", onClick);
	addEventListener("reset", onReset);
	addEventListener("close", endOpening, true);
	addEventListener("lockstep:visit", onVisit, true);
	addEventListener("lockstep:update", onUpdate, true);
	addEventListener("pagehide", () => dropLateEntries()); // before the listeners that keep drafts and messages
}
