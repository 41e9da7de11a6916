// An update can change a hidden value of a form and keep its record. That value can be a version, or name something else
// that the entries were made for, such as a customer. The client cannot tell which, so it tells the user, and holds
// a plain form as it is (held.js).

import { AUTOSAVES, FORM } from "../fields/errors.js";
import { groupBy, pairNamed } from "../fields/identity.js";
import { hasEntry, markSent } from "../fields/notes.js";
import { hasSent } from "../fields/sent.js";
import { allFieldsOf, lastSubmitOf, renderedIn, valueIn } from "../fields/snapshot.js";
import { hasEntries, hasEntriesToSend } from "../fields/unsaved.js";
import { renderedValue } from "../fields/values.js";
import { alert, create, put } from "../page/alerts.js";
import { all, dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden, renderedHidden } from "../page/hidden_rendered.js";
import { attribute } from "../page/html.js";
import { aboutOf, changes, differences, inputsAbout, watchedInputs, watchedOf } from "../page/record.js";
import { translate } from "../page/translate.js";
import { keepers } from "../updates/keepers.js";
import { morph } from "../updates/morph.js";
import { untilFree } from "../updates/waiting.js";
import { adoptHooks } from "./adopt.js";
import { EDIT } from "./controls.js";
import { fetchCopy, isLive, renderingsOf } from "./copy.js";
import { canBeHeld, endHold, held, SHOW_NEW, sentByOthers } from "./held.js";

/** @import { Snapshot } from "../fields/snapshot.js" */
/** @import { About } from "../page/record.js" */

/**
 * Reports whether a rendering changes a hidden value of a form, and is not that of the user's own save.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot[]} saves that the page does not show yet. One can have changed a version, or have given a new record its id.
 */
export function isAboutOther(form, rendering, saves) {
	const names = differences(aboutOf(form), aboutOf(rendering));
	return !areByUser(names, form, rendering, saves) && !saves.some((sent) => showsSave(form, rendering, sent));
}

/**
 * The same for the hidden fields of an edit form's record.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot[]} saves
 */
export function changesWatched(form, rendering, saves) {
	const names = changes(watchedOf(form), watchedOf(rendering));
	return !areByUser(names, form, rendering, saves) && !saves.some((sent) => mayShowEdit(form, rendering, sent));
}

/**
 * Reports whether the user has changed these hidden inputs, through a widget.
 * @param {string[]} names
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot[]} saves
 */
const areByUser = (names, form, rendering, saves) =>
	names.every((name) => {
		const [input, fresh] = [form, rendering].map((one) => inputsOf(one).find((other) => other.name === name));
		return !!input && (hasEntry(input) || (saves.length > 0 && !!fresh && hasSent(input, fresh.value)));
	});

/** @param {Element} form */
const inputsOf = (form) => [...inputsAbout(form), ...watchedInputs(form)];

/** Handlers often change spaces and case. @param {unknown} value */
const plain = (value) => String(value).replace(/\s/g, "").toLowerCase();

/**
 * Reports whether a rendering can be that of a saved edit. Its handler can store other values than it got, so any new value
 * of an edited field counts. If that value is from another record, the field shows a conflict.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot} sent
 */
function mayShowEdit(form, rendering, sent) {
	const edited = pairNamed(form, rendering, (name) => name).flatMap(([field, fresh]) => {
		const [before, value] = [renderedIn(field, sent), valueIn(field, sent)];
		const isEdited = value !== undefined && !field.name.startsWith("_ls_") && plain(value) !== plain(before);
		return isEdited ? plain(renderedValue(fresh)) !== plain(before) : [];
	});
	return !edited.length || edited.includes(true);
}

/**
 * Reports whether a rendering has the values of a save in all fields that the user can change.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 * @param {Snapshot} sent
 */
function showsSave(form, rendering, sent) {
	const pairs = pairNamed(form, rendering, (name) => name).filter(([field]) => {
		if (valueIn(field, sent) === undefined || field.name.startsWith("_ls_")) return false;
		return isHidden(field) ? valueIn(field, sent) !== renderedIn(field, sent) : !field.matches(":disabled,[readonly]");
	});
	return (
		pairs.length > 0 && pairs.every(([field, fresh]) => plain(valueIn(field, sent)) === plain(renderedValue(fresh)))
	);
}

export const changeText = () => translate("This form has changed. Please check it before you send it.");

/**
 * Asks the user to check entries that were made under other hidden values. A form that saves itself waits for the alert's
 * button. In a held form, that button shows the newest rendering.
 * @param {HTMLFormElement} form
 */
export function reportChange(form) {
	const shown = alert({ form }, changeText());
	const isHeld = held.has(form);
	if (!isHeld && !dom(form).matches(AUTOSAVES)) return;
	// The alert of a hidden form is in the flash region.
	const paragraph = dom(form).contains(shown) ? shown : /** @type {Element} */ (shown.cloneNode(true));
	const [name, label] = isHeld ? [SHOW_NEW, translate("Show the new version")] : ["data-ls-save", translate("Save")];
	paragraph.append(" ", create("button", { type: "button", [name]: "" }, label));
	put(form, paragraph, "prepend");
}

/** Reports whether an alert is that of reportChange. @param {Element} paragraph */
export const isChangeAlert = ({ firstChild }) => firstChild?.textContent === changeText();

/** Returns the alert of reportChange that a form shows. @param {Element} form */
export const changeAlertIn = (form) => [...dom(form).querySelectorAll("[data-ls-outcome]")].find(isChangeAlert);

/** @typedef {{about: About, watched: About, snapshot: Snapshot}} Clicked a form when the user has submitted it */

/** Asks the user to check the entries that a form has kept beyond a submit. @param {HTMLFormElement} form @param {Clicked} sent */
export function reportChangeSince(form, sent) {
	if (hasEntries(form) && (held.has(form) || isAboutOtherSince(form, sent))) reportChange(form);
}

/**
 * Reports whether a hidden value has changed since a submit, and the form does not show that submit.
 * @param {HTMLFormElement} form
 * @param {Clicked} sent
 */
export function isAboutOtherSince(form, { about, watched, snapshot }) {
	if (!dom(form).isConnected) return false;
	if (changes(watched, watchedOf(form)).length && !mayShowEdit(form, form, snapshot)) return true;
	const isChanged = differences(about, aboutOf(form)).length > 0;
	return isChanged && !(hadEntries(form, snapshot) && showsSave(form, form, snapshot));
}

/** A submit without entries looks like the rendering of any record. @param {Element} form @param {Snapshot} sent */
const hadEntries = (form, sent) =>
	allFieldsOf(form).some((field) => String(valueIn(field, sent)) !== String(renderedIn(field, sent)));

/**
 * Decides whether a form is held, given its newest rendering. The entries of an open submit count, because it can be refused.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} rendering
 */
export function holds(form, rendering) {
	if (!canBeHeld(form)) return false;
	const open = dom(form).ariaBusy ? lastSubmitOf(form) : undefined;
	if (isAboutOther(form, rendering, open && hadEntries(form, open) ? [open] : []) && needsBase(form)) {
		hold(form, dom(rendering).cloneNode(true));
		return true;
	}
	endHold(form);
	return false;
}

/**
 * The same for an element that is updated without its form. The names of several inputs belong to the rows of a list.
 * @param {HTMLFormElement} form
 * @param {Element} part
 * @param {Element} rendering of that part
 */
export function holdsPart(form, part, rendering) {
	const inputs = canBeHeld(form) ? inputsAbout(form).filter((input) => dom(part).contains(input)) : [];
	const isChanged = (/** @type {HTMLInputElement} */ input) => {
		const [fresh, other] = all(rendering, "input[type=hidden]").filter(({ name }) => name === input.name);
		const isSingle = !!fresh && !other && !!aboutWithoutRows(form)[input.name];
		return isSingle && !hasEntry(input) && fresh.value !== renderedHidden(input);
	};
	const isHeld = inputs.some(isChanged) && needsBase(form);
	if (isHeld) hold(form);
	return isHeld;
}

/**
 * Reports whether a form has entries, which need the old hidden values. Otherwise it lets the update change the focused field
 * too, or the user would edit the old text under the new version.
 * @param {HTMLFormElement} form
 */
function needsBase(form) {
	if (dom(form).ariaBusy || sentByOthers.has(form) ? hasEntries(form) : hasEntriesToSend(form)) return true;
	for (const field of allFieldsOf(form)) if (field === document.activeElement) markSent(field);
	return false;
}

/** @param {HTMLFormElement} form @param {HTMLFormElement} [newest] its rendering */
function hold(form, newest) {
	held.set(form, newest);
	// For a submit that is open, reportChangeSince shows the alert. A second one would take the focus from its button.
	queueMicrotask(() => {
		if (held.has(form) && hasEntriesToSend(form) && !dom(form).querySelector(`[${SHOW_NEW}]`)) reportChange(form);
	});
}

/** @type {WeakSet<Element>} the inputs for which the client has fetched a copy of the page */
const checked = new WeakSet();

/**
 * Finds out whether the hidden values of an answer are stored. A copy of the page has no entries, so it has only those.
 *
 * - An answer can change a value because that follows from the entries. If it is stored, the page is about something else by
 *   now, and the user is told.
 * - An answer keeps the values that were sent, and names newer ones. If one is stored, it is not new for each request, and the
 *   form gets the copy like an update.
 * @param {HTMLFormElement} form is about to show an answer
 * @param {HTMLFormElement} answer
 */
async function checkAnswer(form, answer) {
	const notice = dom(answer).querySelector("[data-ls-newer]");
	notice?.remove();
	const newer = notice ? JSON.parse(attribute(notice, "data-ls-newer")) : {};
	const isNewer = (/** @type {HTMLInputElement} */ input) => newer[input.name] === renderedHidden(input);
	const answered = inputsOf(form).filter((input) => hiddenNotesOf(input).isFromAnswer && !checked.has(input));
	for (const input of answered) checked.add(input);
	// A script can have set the value that was sent.
	const outdated = (isLive(form) || held.has(form) || !canBeHeld(form) ? [] : inputsAbout(form)).filter(
		(input) => input.name in newer && !isNewer(input) && !checked.has(input),
	);
	for (const input of outdated) checked.add(input);
	if (!answered.length && !outdated.length) return;

	const [before, count] = [answered.map(renderedHidden), renderingsOf(form)];
	const copy = await fetchCopy(form);
	if (!copy) return;
	const isStored = (/** @type {HTMLInputElement} */ input) =>
		inputsOf(copy).some(({ name, value }) => name === input.name && value === renderedHidden(input));
	const changed = answered.filter((input, i) => renderedHidden(input) !== before[i] && isStored(input));
	for (const input of changed) {
		hiddenNotesOf(input).isFromAnswer = false;
		checked.delete(input);
	}
	if (changed.length && hasEntries(form)) reportChange(form);

	if (!outdated.length || !inputsAbout(copy).some(isNewer)) return;
	await untilFree(form);
	for (const input of outdated) checked.delete(input);
	if (dom(form).isConnected && renderingsOf(form) === count) morph(form, copy);
}

/**
 * Are called when the update of a component in a form has changed a hidden value.
 * @type {((form: HTMLFormElement, isOnlyWatched: boolean) => void)[]}
 */
export const partHooks = [];

/** Leaves out the names of several inputs, which belong to the rows of a list. @param {HTMLFormElement} form */
function aboutWithoutRows(form) {
	const about = { ...aboutOf(form), ...watchedOf(form) };
	for (const [name, inputs] of groupBy(inputsOf(form), (input) => input.name))
		if (inputs.length > 1) about[name] = null;
	return about;
}

/** @type {WeakMap<Element, About>} each form before the update of a component in it */
const beforePart = new WeakMap();

/** @param {Event} event of an update @returns {HTMLFormElement | undefined} */
const formAround = ({ target }) => dom(dom(target).parentElement)?.closest(FORM) ?? undefined;

/** @param {Event} event */
function onBeforeUpdate(event) {
	const form = formAround(event);
	if (form) beforePart.set(form, aboutWithoutRows(form));
}

/** The update of a component in a form has no rendering of that form, so no keeper sees it. @param {Event} event */
function onUpdate(event) {
	const form = formAround(event);
	const before = form && beforePart.get(form);
	if (!before) return;
	beforePart.delete(form);
	const entered = inputsOf(form).flatMap((input) => (hasEntry(input) ? input.name : []));
	const now = aboutWithoutRows(form);
	const isChanged = (/** @type {string} */ name) => name in before && !entered.includes(name);
	const changed = differences(before, now).filter(isChanged);
	if (!changed.length) return;
	const isOnlyWatched = changed.every((name) => name in watchedOf(form));
	for (const hook of partHooks) hook(form, isOnlyWatched);
	// For a busy form, reportChangeSince looks when it has its answer.
	if (!dom(form).matches(AUTOSAVES) && !dom(form).ariaBusy && hasEntriesToSend(form)) reportChange(form);
}

/** autosave.js has the rules for a form that saves itself. Called once. */
export function watchHiddenValues() {
	adoptHooks.push(checkAnswer);
	addEventListener("lockstep:before-update", onBeforeUpdate, true);
	addEventListener("lockstep:update", onUpdate, true);
	keepers.push({
		read(form, rendering) {
			if (!dom(form).matches(EDIT)) return; // holds decides about a plain form
			// The change of a busy form can be its own commit. reportChangeSince looks again when it has its answer.
			const open = dom(form).ariaBusy ? lastSubmitOf(form) : undefined;
			const isOther = [isAboutOther, changesWatched].some((check) => check(form, rendering, open ? [open] : []));
			if (isOther && !dom(form).matches(AUTOSAVES) && hasEntriesToSend(form)) queueMicrotask(() => reportChange(form));
		},
	});
}
