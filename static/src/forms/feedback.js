// Shows an answer in a form with fields: errors after a refusal, and the stored values after an acceptance. Loaded when the user begins
// to fill in a form. If it cannot be loaded, a refusal is shown as an alert, and an accepted form is only reset.

import { RESHAPED, adopt, copyKey } from "./adopt.js";
import { alert, findForm, formIn, showFlash } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { storeEntries, restoreEntries } from "./signin.js";
import { FORM, copyErrors, errorsOf, idOf, pairForms, placesOf, setRefused, showErrors, toErrors } from "../fields/errors.js";
import { ENTRIES, fieldsOf } from "../fields/fields.js";
import { untilFree } from "../updates/waiting.js";
import { parsePage } from "../page/html.js";
import { isSameLanguage } from "../page/language.js";
import { focusNear, keepers, morph, prepared } from "../updates/morph.js";
import { translate } from "../page/translate.js";
import { isEdited } from "../fields/values.js";
import { lostTexts, resetSent } from "../fields/snapshot.js";

/** @typedef {import("../submits/submit.js").Message} Message */
/** @typedef {import("../submits/post.js").Answer} Answer */

const MAX_TEXT = 500; // characters of an error page that are shown in a form
const READING = 5000; // ms in which the user reads a reason
const PATIENCE = 10000; // ms for a fresh copy of the page
const LEAVING = 1000; // ms after which a page that is still there may stay

/** @type {WeakMap<Element, number>} how many updates have brought a rendering of a form whose shape they may change */
const renderings = new WeakMap();

const isVisible = (/** @type {Element} */ element) => dom(element).checkVisibility?.() !== false;

/**
 * Shows why a message was not accepted.
 * @param {Message} message
 * @param {Answer} answer
 * @returns {string | undefined} the reason
 */
export function refuse(message, answer) {
	const page = answer.page ? parsePage(answer.page) : undefined;
	const fresh = page && formIn(page, message.id);
	const reason = (page && !answer.code && reasonIn(fresh || page)) || answer.message;
	const errors = toErrors(answer.fields ?? []);
	const form = findForm(message);
	let unplaced = [...errors];
	if (answer.leave) {
		if (!fresh) storeEntries(message); // otherwise the application's own handler has taken them, and leads back to the form
		if (page) return; // that page need not be one for signing in
	} else if (answer.status === "refused" && answer.code !== "cancelled") {
		if (form && !message.isFollowed) {
			const placed = showRefusal(form, fresh, errors, message);
			unplaced = unplaced.filter(([name]) => !placed.includes(name));
		}
		quoteEntries(message);
	}
	const text = errors.size ? unplaced.map(([, text]) => text).join(" ") : reason;
	const canResend = answer.status === "unknown" && !answer.leave; // that offer would make the browser ask before it leaves
	if (text) alert(message, text, canResend);
	if (reason && findForm(message)) watchRemoval(message, reason, canResend);
	return reason;
}

/**
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement | null | undefined} fresh its rendering on the page of Answer.Again
 * @param {import("../fields/errors.js").Errors} errors
 * @param {Message} message
 * @returns {(string | undefined)[]} the fields whose errors the user can see
 */
function showRefusal(form, fresh, errors, message) {
	if (fresh) {
		for (const paragraph of dom(fresh).querySelectorAll("[data-ls-outcome]")) paragraph.remove(); // refuse adds it to the earlier ones
		form = adopt(form, fresh, message.values);
	}
	setRefused(form, message);
	if (fresh || errors.size) showErrors(form, errors);
	if (errors.size) pointAtError(form, message);
	return placesOf(form).filter(isVisible).map((place) => place.dataset.lsError);
}

/**
 * Shows a reason again if an update removes its form before the user can have read it. The commit that removes a form is often the reason.
 * @param {Message} message
 * @param {string} reason
 * @param {boolean} canResend
 */
function watchRemoval(message, reason, canResend) {
	const watch = new AbortController();
	const onUpdate = (/** @type {any} */ { detail }) => {
		if (!detail.target || findForm(message)) return;
		watch.abort();
		quoteEntries(message);
		alert(message, reason, canResend);
	};
	addEventListener("lockstep:update", onUpdate, { signal: watch.signal });
	for (const type of ["submit", "lockstep:accepted"]) addEventListener(type, () => watch.abort(), { signal: watch.signal });
	setTimeout(() => watch.abort(), READING);
}

/** Finds the reason of a refusal in HTML. The text of a page with more than a message does not tell it. @param {ParentNode} root */
function reasonIn(root) {
	const element = dom(root).querySelector("[data-ls-outcome]") ?? (root instanceof Document && !root.querySelector("a,form,script") ? root.body : null);
	return element?.textContent.trim().replace(/\s+/g, " ").slice(0, MAX_TEXT);
}

/** Offers the page that follows an accepted message. The page stays, because another message was not accepted. @param {URL} next */
export function offer(next) {
	const link = Object.assign(document.createElement("a"), { href: next.href, textContent: translate("Continue") });
	showFlash(translate("Your other entries were saved.")).append(" ", link);
}

/** Shows the texts of a message that its form does not contain any more, so that the user can copy them. @param {Message} message */
function quoteEntries(message) {
	const form = findForm(message);
	const texts = lostTexts(message.values, form, !!message.isFollowed);
	if (texts[0]) alert(message, translate("You had entered: {entries}").replace("{entries}", () => texts.join(" · ")));
}

/**
 * Gives the focus to the first wrong field, whose error screen readers then read. If the field has the focus already, or the user has
 * gone on to type, the error is read as an alert.
 * @param {HTMLFormElement} form
 * @param {Message} message
 */
function pointAtError(form, message) {
	const field = fieldsOf(form).find((field) => field.ariaInvalid === "true" && isVisible(field) && !field.disabled);
	const active = document.activeElement;
	const isTyping = dom(active).matches(ENTRIES) && (message.isTypedOver || !dom(form).contains(active));
	if (!isTyping) field?.focus();
	if (document.activeElement !== active) return;
	const place = placesOf(form).find((place) => place.textContent);
	place?.setAttribute("role", "alert");
	place?.replaceChildren(place.textContent ?? "");
}

/**
 * Makes an accepted form equal to a fresh load of the page, and closes its dialog. What the user has entered since the submit stays.
 * @param {Message} message
 * @param {Promise<void>} [shown] resolved when the page shows the commit; absent if another page follows
 */
export async function accept(message, shown) {
	const current = () => findForm(message) ?? message.form;
	const isInComponent = dom(current()).closest("[data-ls]");
	if (isInComponent || dom(current()).querySelector("[data-ls]")) await shown; // an earlier copy could be older than the updates
	const wasReshaped = isReshaped(current());
	const needsCopy = wasReshaped ? !message.isTypedOver : !isInComponent && fieldsOf(current()).some(isEdited);
	const showCopy = needsCopy && shown && !message.isFollowed && findForm(message) ? await loadCopy(current()) : undefined;
	await shown;
	await untilFree(current());
	const form = current();
	if (wasReshaped && (message.isTypedOver || message.isFollowed)) {
		dom(form).setAttribute(RESHAPED, ""); // the user goes on with these rows, for which the page has no stored values
		if (!message.isFollowed) showErrors(form, new Map());
		return;
	}
	if (message.isFollowed) return;
	const active = /** @type {any} */ (document.activeElement);
	const { value, selectionStart, selectionEnd } = dom(active);
	resetSent(form, message.values);
	for (const kept of dom(form).querySelectorAll("[data-ls-kept]")) kept.remove(); // the handle of a kept file is used up
	showCopy?.(form);
	if (!shown) leave(form, message, needsCopy);
	if (selectionStart != null && dom(form).contains(active)) {
		// A field that shows its stored value has the caret at its start.
		if (active.value === value) active.setSelectionRange(selectionStart, selectionEnd);
		else active.setSelectionRange(active.value.length, active.value.length);
	}
	if (!message.isTypedOver && dom(form).hasAttribute("data-ls-closes")) closeDialog(form);
}

/**
 * Prepares a form that was reset for the page that follows. After Back, a browser would restore its outdated values over the stored ones,
 * unless the fields have autocomplete="off". The page can also stay, for a download or a fragment, or return from the back/forward cache.
 * The form then gets the stored values.
 * @param {HTMLFormElement} form
 * @param {Message} message
 * @param {boolean} needsCopy no update brings the stored values
 */
async function leave(form, message, needsCopy) {
	const hints = new Map(fieldsOf(form).map((field) => [field, field.getAttribute("autocomplete")]));
	for (const field of hints.keys()) field.setAttribute("autocomplete", "off");
	const isFragment = new URL(message.answer?.next ?? "", location.href).href.split("#")[0] === location.href.split("#")[0];
	await new Promise((resolve) => {
		addEventListener("pageshow", resolve, { once: true });
		setTimeout(resolve, isFragment ? 0 : LEAVING);
	});
	const isInUse = dom(form).ariaBusy || (isReshaped(form) && fieldsOf(form).some(isEdited));
	const showCopy = needsCopy && dom(form).isConnected && !isInUse ? await loadCopy(form) : undefined;
	await untilFree(form);
	for (const [field, hint] of hints) hint === null ? field.removeAttribute("autocomplete") : field.setAttribute("autocomplete", hint);
	showCopy?.(form);
}

/** @param {Element} form */
function closeDialog(form) {
	const dialog = dom(form).closest("dialog[open]");
	const hadFocus = dialog?.contains(document.activeElement) || dialog?.matches(":modal");
	dialog?.close();
	// The browser returns the focus, unless an update has removed the element that had it.
	if (hadFocus && (document.activeElement === document.body || dialog.contains(document.activeElement))) focusNear(dialog.parentElement);
}

const isReshaped = (/** @type {Element} */ form) => dom(form).hasAttribute(RESHAPED);

/**
 * Loads the page again for the form's rendering, and lets updates change the form's shape.
 * @param {HTMLFormElement} form
 * @returns {Promise<(form: HTMLFormElement) => void>} shows the rendering, unless an update has brought one meanwhile
 */
async function loadCopy(form) {
	dom(form).removeAttribute(RESHAPED);
	const count = renderings.get(form);
	const options = /** @type {RequestInit} */ ({ headers: { Accept: "text/html", "Lockstep-Background": "1" }, cache: "no-store", signal: AbortSignal.timeout(PATIENCE) });
	const page = parsePage(await fetch(location.href, options).then((response) => response.text()).catch(() => ""));
	const fresh = isSameLanguage(page) && formIn(page, idOf(form));
	return (now) => {
		if (!fresh || renderings.get(now) !== count || isReshaped(now)) return;
		prepared.add(fresh);
		copyKey(now, fresh);
		copyErrors(now, fresh);
		morph(now, fresh);
	};
}

/** @param {any} event */
async function onReset({ target: form, defaultPrevented }) {
	if (defaultPrevented || !dom(form).matches?.(FORM)) return;
	showErrors(form, new Map());
	setRefused(form);
	if (dom(form).ariaBusy) return; // an accepted message resets it, and the alert about an earlier one stays
	for (const paragraph of dom(form).querySelectorAll("[data-ls-outcome]")) paragraph.remove();
	if (!isReshaped(form)) return;
	const showCopy = await loadCopy(form);
	await untilFree(form);
	showCopy(form);
}

/** Removes the error of a field that the user changes. In a form that validates, validate.js asks the server. @param {any} event */
function onInput({ target: field }) {
	const { form } = field;
	if (!dom(form)?.matches(`${FORM}:not([data-ls-validates])`)) return;
	const errors = errorsOf(form);
	if (errors.delete(field.name)) showErrors(form, errors);
}

/** Keeps the errors of forms through updates, and removes them when they are obsolete. Called once. */
export function watchFeedback() {
	keepers.push((current, fresh) => {
		for (const [form, rendering] of pairForms(current, fresh)) {
			renderings.set(form, (renderings.get(form) ?? 0) + 1);
			copyErrors(form, rendering);
			if (fieldsOf(form).some(isEdited)) copyKey(form, rendering);
		}
	});
	addEventListener("reset", onReset); // after the application's listeners, which can prevent it
	addEventListener("input", onInput, true);
	addEventListener("lockstep:visit", restoreEntries);
	restoreEntries();
}
