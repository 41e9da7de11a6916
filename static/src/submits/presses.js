// Ignores a repeated press that would submit the form of the press before it again, or do something else than that press
// (S48). The first press can have put another control under the pointer or into the focus.
//
// The second click of a double click and a held Enter are repeats, because the browser says so. Keys and taps have no
// reliable count, so a second one is a repeat if it comes soon, and the user has done nothing else in between.

import { customValue, isCustom } from "../fields/custom_controls.js";
import { FORM } from "../fields/errors.js";
import { entered, formOf, isField, nameOf } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { controlsIn, hasEntries } from "../fields/unsaved.js";
import { FIELD } from "../forms/rerender_answer.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { aboutOf, recordOf } from "../page/record.js";
import { countsEachClick, meaningOf, submitButtonOf } from "./buttons.js";
import { observers } from "./submission.js";

const SOON = 1000; // ms within which a second key or tap repeats the first
const CONTROL = "a[href],button,input,select,textarea,label,summary";
const BUTTON = "button:not([aria-checked],[aria-pressed]),input:is([type=submit],[type=image],[type=button])";
const SUBMITS_BY_ENTER = "input:not([type=file],[type=color],[type=button],[type=reset],[type=submit],[type=image])";
const NOT_CHANGEABLE = "[type=hidden],[type=submit],[type=image],[type=button],[type=reset],[readonly],:disabled";

/**
 * @typedef {object} Control what a press has reached. The page can change or replace the element afterwards.
 * @property {Element | null} element null if it is no control, such as a text
 * @property {string} name is equal for a link, button or field that replaces it; "" if it has neither id nor text
 * @property {string | null} href of a link
 * @property {string} record of the views.Form that it belongs to, or ""
 * @property {string} row of that form, or "" if there is none or each of its clicks counts
 * @property {string} [button] its meaning, if it is a submit button
 */

/**
 * @typedef {object} Press
 * @property {"click" | "tap" | "key"} kind
 * @property {Control} control
 * @property {boolean} isCovered a modal dialog was open
 * @property {[number, number]} [point] of a click or tap
 * @property {{record: string, controls: Element[], entries: string[]}} [sent] what it has submitted, until the user enters
 *     something
 */

/** @type {Press | undefined} the last press that was no repeat */
let first;
/** The time up to which a key or tap is a repeat. The first press can also have loaded this document. */
let until = document.referrer ? SOON : 0;
/** @type {Set<string>} the rows of the other forms at that press, and of those that a visit has brought since */
const otherRows = new Set();
/** @type {"click" | "tap"} what the mouse events of the last pointer are */
let pointerKind = "click";

const isCovered = () => !!document.querySelector(":is(dialog:modal)"); // older browsers ignore what is inside :is

/**
 * Returns the action and the hidden values of a form. The record of a form in a plain loop is its position, which the next
 * row takes over, so only these tell the rows apart.
 * @param {Element} form
 */
const rowOf = (form) => JSON.stringify([attribute(form, "action"), aboutOf(form)]);

/** A label stands for its field. @param {EventTarget | null} target @returns {Control} */
function controlOf(target) {
	const nearest = dom(target)?.closest?.(CONTROL) ?? null;
	const element = nearest instanceof HTMLLabelElement ? (nearest.control ?? nearest) : nearest;
	const text = element?.matches("a,button") && (element.ariaLabel || element.textContent.trim());
	const name = element?.id ? `#${element.id}` : text || "";
	const [form, button] = [formOf(element ?? target), submitButtonOf(element)];
	const isInForm = form && dom(form).matches(FORM);
	return {
		element,
		name: name && `${element?.localName} ${name}`,
		href: element?.getAttribute("href") ?? null,
		record: isInForm ? recordOf(form) : "",
		row: isInForm && !countsEachClick(form) ? rowOf(form) : "",
		button: button?.form ? meaningOf(button) : undefined,
	};
}

/** A visit can give a link another address and text, or replace it by an equal one. @param {Control} one @param {Control} other */
const isSame = (one, other) =>
	(one.element === other.element && one.href === other.href) || (!!one.name && one.name === other.name);

/** Returns the name and the value of a field, an editor or a kit's control. @param {any} control */
function describeEntry(control) {
	const value = isField(control) ? entered(control) : isCustom(control) ? customValue(control) : control.textContent;
	return JSON.stringify([nameOf(control), typeof value === "boolean" && control.value, value]);
}

/** @param {Press["kind"]} kind @param {Control} control @param {Event} event @param {Press["point"]} [point] */
function notePress(kind, control, event, point) {
	first = { kind, control, isCovered: isCovered(), point };
	until = event.timeStamp + SOON;
	otherRows.clear();
	noteOtherRows();
}

function noteOtherRows() {
	if (!first?.control.row) return;
	for (const form of all(document.documentElement, FORM)) otherRows.add(rowOf(form));
	otherRows.delete(first.control.row);
}

/**
 * Notes the entries that the last press submits: the controls that the user can change, and the hidden inputs that they have
 * changed through a widget. It is called at the click and again at the submit, because a listener can change the values.
 * @param {Element | null | undefined} form
 * @param {HTMLElement | null} [button]
 */
function noteSent(form, button) {
	if (!first || !form || !dom(form).matches(FORM) || dom(button)?.name === FIELD) return;
	const { record, controls } = first.sent ?? {
		record: recordOf(form),
		controls: controlsIn(form).filter((control) => !control.matches(NOT_CHANGEABLE) || hasEntry(control)),
	};
	if (record === recordOf(form)) first.sent = { record, controls, entries: controls.map(describeEntry) };
}

/** A submit whose outcome is not known is sent again by the same key or click. @type {import("./submission.js").Observer["end"]} */
function onOutcome(_, { status }) {
	if (first && status === "unknown") first.sent = undefined;
}

/**
 * Reports whether a repeat could submit the form that the first press has submitted. A control that the click changes, such
 * as a checkbox, may do so unless the form has lost another entry.
 * @param {Press} press
 * @param {Event} event
 */
function sendsAgain({ sent }, event) {
	const form = formOf(event.target);
	if (!form || !sent || recordOf(form) !== sent.record || countsEachClick(form)) return false;
	if (event instanceof KeyboardEvent || dom(event.target).closest(BUTTON)) return true;
	const entries = new Set(controlsIn(form).map(describeEntry));
	// The user's own click changes a checkbox before its event.
	const expected = sent.entries.filter((_, i) => event.type !== "click" || sent.controls[i] !== event.target);
	return !expected.every((entry) => entries.has(entry));
}

/** Reports whether the page has put another control in the place of the first. @param {Press} press @param {Control} control */
function hitsOther(press, control) {
	if (press.isCovered !== isCovered()) return true;
	if (control.button) {
		const isOther = control.button !== press.control.button || otherRows.has(control.row);
		return isOther && !countsEachClick(formOf(control.element));
	}
	const isFirst = (/** @type {Control} */ one) => isSame(press.control, one) && !otherRows.has(one.row);
	// If the first control is still in its place, the user has aimed at another. A phone can count taps that are far apart.
	const isAimed = press.point && isFirst(controlOf(document.elementFromPoint(...press.point)));
	return !isAimed && !isFirst(control);
}

/** Reports whether a key or tap repeats the first press by its time. @param {Press["kind"]} kind @param {Event} event */
const isSoon = (kind, event) => (first?.kind ?? kind) === kind && event.timeStamp < until;

/**
 * Reports whether a tap on a submit button repeats the first one: it is on the same button, or on one that has taken its place.
 * @param {Event} event
 * @param {Control} control
 */
function isSecondTap(event, control) {
	if (!isSoon("tap", event)) return false;
	if (!first) return true; // the first tap has loaded this document
	if (isSame(first.control, control) && sendsAgain(first, event)) return true;
	const isInPlace = first.point && controlOf(document.elementFromPoint(...first.point)).element === control.element;
	return !!first.sent && !!isInPlace && hitsOther(first, control);
}

/** @param {Event} event */
function ignore(event) {
	event.preventDefault();
	event.stopImmediatePropagation(); // htmx sends a button with hx-post at its click
}

/** @param {PointerEvent} event */
function onPointer({ pointerType }) {
	pointerKind = pointerType === "touch" ? "tap" : "click";
}

/** @param {MouseEvent} event */
function onMouse(event) {
	const control = controlOf(event.target);
	if (event.detail > 1) {
		// Without a first press, that one has loaded this document.
		const isOther = first ? hitsOther(first, control) || sendsAgain(first, event) : control.button || isCovered();
		if (isOther) return ignore(event);
	} else if (event.detail === 1) {
		if (control.button && pointerKind === "tap" && isSecondTap(event, control)) return ignore(event);
		// A label passes its click on to its field, perhaps without the point.
		const point = event.type === "click" && control.element === first?.control.element ? first.point : undefined;
		notePress(pointerKind, control, event, point ?? [event.clientX, event.clientY]);
	}
	const button = event.type === "click" ? submitButtonOf(event.target) : undefined;
	noteSent(button?.form, button);
}

/** @param {KeyboardEvent} event */
function onKey(event) {
	if (event.isComposing || /^(Shift|Control|Alt|Meta)$/.test(event.key)) return;
	const isPress = event.key === "Enter" || (event.key === " " && submitButtonOf(event.target));
	if (!isPress) return endWait();
	const control = controlOf(event.target);
	if (event.repeat) {
		if (!first || hitsOther(first, control) || sendsAgain(first, event)) ignore(event);
		until = event.timeStamp + SOON;
	} else if (isSoon("key", event)) onSecondKey(event, control);
	else notePress("key", control, event);
}

/**
 * Only keeps a second key from submitting. A quick user opens a menu and chooses its first item, or goes from field to
 * field through a grid or the steps of one form, and these keys must arrive.
 * @param {KeyboardEvent} event
 * @param {Control} control
 */
function onSecondKey(event, control) {
	const { button, element, record } = control;
	if (button && dom(element)?.name !== FIELD && (!first || hitsOther(first, control))) return ignore(event);
	if (first && sendsAgain(first, event)) return ignore(event);
	if (!first || !isSame(first.control, control) || record !== first.control.record) {
		const goesOn = record === first?.control.record && !first.control.button;
		const submits = record && element?.matches(SUBMITS_BY_ENTER) && !countsEachClick(formOf(element));
		return submits && !goesOn ? event.preventDefault() : notePress("key", control, event);
	}
	until = event.timeStamp + SOON; // not for an ignored key, or steady presses would never count again
}

/** Space clicks when it is released, and the page can have changed since the key went down. @param {KeyboardEvent} event */
function onKeyUp(event) {
	const isClick = event.key === " " && submitButtonOf(event.target);
	if (isClick && first?.kind === "key") onSecondKey(event, controlOf(event.target));
}

/** Makes the next key or tap a press of its own, because the user has done something else. */
function endWait() {
	until = 0;
}

/**
 * A widget can report the reset of its form as input, at once or later. So the event of a script is the user's only if its
 * form is ready and has an entry.
 * @param {Event} event
 */
function onInput({ target, isTrusted }) {
	const form = formOf(target);
	if (!isTrusted && (!form || dom(form).ariaBusy || !hasEntries(form))) return;
	if (first) first.sent = undefined;
	endWait();
}

/** Called once. */
export function watchPresses() {
	addEventListener("pointerdown", onPointer, true);
	addEventListener("mousedown", onMouse, true); // it would move the focus
	addEventListener("click", onMouse, true);
	addEventListener("keydown", onKey, true);
	addEventListener("keyup", onKeyUp, true);
	addEventListener("input", onInput, true);
	addEventListener("lockstep:visit", noteOtherRows, true);
	// A form needs no button, and Lockstep.submit dispatches no event.
	addEventListener("submit", ({ target, submitter }) => noteSent(formOf(target), submitter), true);
	observers.push({ begin: ({ form, isAutomatic }) => isAutomatic || noteSent(form), end: onOutcome });
}
