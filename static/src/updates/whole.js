// Builds the wrappers with data-ls-whole again. A widget that copies its data would otherwise show one value and hold
// another. A wrapper that holds an entry stays, and its fields report the conflict.

import { customsIn } from "../fields/custom_controls.js";
import { EDITOR, ENTRIES, entered, isField } from "../fields/fields.js";
import { hasEntry } from "../fields/notes.js";
import { WHOLE, allWithPortals, baseOf, twinOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { keepingFocus } from "./focus.js";
import { insertQuietly } from "./nodes.js";
import { OWN, refreshBase } from "./refresh.js";
import { createTwin, removeTwin } from "./twins.js";
import { noteAdded } from "./widgets.js";

/** The attributes that the client writes, and that say nothing about a widget. */
const OWN_ATTRIBUTE = /^(data-ls-(scope|revision|version|status|reshaped|list)|aria-(invalid|describedby))$/;

/** @type {Map<Element, string | undefined>} the wrappers that are to be built again, with the values that they show */
const due = new Map();

/** Returns the rendered fields and editors of a wrapper. @param {Element} whole @returns {Element[]} */
const fieldsIn = (whole) => all(baseOf(whole), ENTRIES).flatMap((field) => twinOf(field) ?? []);

/** @param {Element} whole */
const holdsEntry = (whole) => [...fieldsIn(whole), ...customsIn(whole)].some(hasEntry);

/** @param {Element} whole */
const valuesIn = (whole) => JSON.stringify(fieldsIn(whole).filter(isField).map(entered));

/** Finds the wrappers that one update changes. */
export class Wholes {
	#exist;

	/** @param {Element} root of the base that the update changes */
	constructor(root) {
		this.#exist = !!(dom(root).closest(WHOLE) || dom(root).querySelector(WHOLE));
	}

	/** Is called before a node of the base changes, comes or goes. @param {any} node @param {any} parent */
	note(node, parent) {
		if (!this.#exist || dom(node).matches?.(OWN) || dom(parent)?.closest(OWN)) return;
		for (const base of wholesAround(parent)) if (twinOf(base)) request(twinOf(base));
	}

	/** Is called before an element of the base gets the attributes of its rendering. @param {Element} element @param {Element} fresh */
	noteAttributes(element, fresh) {
		if (!this.#exist) return;
		const names = [element, fresh].flatMap((one) => dom(one).getAttributeNames());
		const differs = (/** @type {string} */ name) => dom(element).getAttribute(name) !== dom(fresh).getAttribute(name);
		if (names.some((name) => differs(name) && !OWN_ATTRIBUTE.test(name))) this.note(element, element);
	}
}

/** @param {any} element @returns {Element[]} */
function wholesAround(element) {
	const whole = dom(element)?.closest(WHOLE);
	return whole ? [...wholesAround(dom(whole).parentElement), whole] : [];
}

/** @param {Element} whole */
function request(whole) {
	if (!due.has(whole)) due.set(whole, valuesIn(whole));
	schedule();
}

/** Builds the wrappers around and in an element again, because the client has changed their values. @param {Element} element */
export function rebuildWholes(element) {
	for (const whole of wholesOf(element)) due.set(whole, undefined);
	schedule();
}

/** Returns the wrappers around and in an element. @param {Element} element @returns {Element[]} */
const wholesOf = (element) =>
	[...wholesAround(baseOf(element)).map(twinOf), ...allWithPortals(element, WHOLE)].filter(baseOf);

let isScheduled = false;

function schedule() {
	if (!isScheduled) queueMicrotask(rebuildDue);
	isScheduled = true;
}

function rebuildDue() {
	isScheduled = false;
	for (const [whole, values] of due) {
		if (!dom(whole).isConnected || !dom(baseOf(whole))?.matches(WHOLE)) due.delete(whole);
		else if (!holdsEntry(whole) && !isUsedAndCurrent(whole, values)) {
			due.delete(whole);
			keepingFocus(whole, () => rebuild(whole));
		}
	}
}

/** Reports whether the user is in a widget that shows the values that it holds. @param {Element} whole @param {string} [values] */
const isUsedAndCurrent = (whole, values) => dom(whole).contains(document.activeElement) && values === valuesIn(whole);

/** @type {(base: Element, rebuild: () => void) => void} */
let around = (_, rebuild) => rebuild();

/** Lets a function run each rebuilding, so that it can follow the elements that are replaced. @param {typeof around} run */
export function aroundRebuilds(run) {
	around = run;
}

/** @param {Element} whole @returns {Element} its successor */
function rebuild(whole) {
	const returnFocus = noteFocus(whole);
	const base = refreshBase(whole);
	const marker = new Comment();
	around(base, () => {
		removeTwin(base, whole, marker);
		insertQuietly(marker.parentNode, createTwin(base, { isBack: true }), marker);
		marker.remove();
	});
	const twin = twinOf(base);
	noteAdded(twin);
	queueMicrotask(() => returnFocus(twin)); // after its widget has started
	return twin;
}

/**
 * Notes which part of a widget has the focus. Its script makes the same parts again.
 * @param {Element} whole
 * @returns {(successor: Element) => void} gives the focus to that part of the successor, unless a script has moved it on
 */
function noteFocus(whole) {
	const active = document.activeElement;
	if (!active || !dom(whole).contains(active)) return () => {};
	const tag = CSS.escape(dom(active).localName);
	const index = all(whole, tag).indexOf(active);
	return (successor) => {
		const part = all(successor, tag)[index];
		if (!part || document.activeElement !== successor) return;
		dom(part).focus({ preventScroll: true });
		if (dom(part).matches(EDITOR)) getSelection()?.collapse(part, dom(part).childNodes.length);
	};
}

/**
 * Is called before the fields of a form get their defaults.
 * @param {Element} form
 * @returns {() => void} builds its wrappers again afterwards
 */
export function expectReset(form) {
	const wholes = wholesOf(form).map((whole) => ({ whole, values: valuesIn(whole) }));
	return () => {
		for (const { whole, values } of wholes) {
			if (baseOf(whole) && !isUsedAndCurrent(whole, values)) due.set(whole, undefined);
		}
		if (due.size) schedule();
	};
}

/** @param {Event} event */
function onReset(event) {
	const rebuildAll = expectReset(/** @type {Element} */ (event.target));
	const afterReset = () => event.defaultPrevented || rebuildAll();
	// After a click on a reset button, microtasks run before the fields are reset.
	queueMicrotask(() => (event.eventPhase ? setTimeout(afterReset) : afterReset()));
}

/** Follows resets, and the focus that keeps a wrapper from being built. Called once. */
export function watchWholes() {
	addEventListener("reset", onReset, true);
	addEventListener("focusout", () => due.size && setTimeout(rebuildDue), true);
}
