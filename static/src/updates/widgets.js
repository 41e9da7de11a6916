// Tells scripts which elements the client adds and removes, so that they can start and end their widgets.

import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { shownChanges } from "./changes.js";
import { noteForHtmx, processWithHtmx } from "./htmx.js";

/**
 * @typedef {object} Watcher
 * @property {string} selector
 * @property {(element: Element) => unknown} start
 * @property {Map<Element, unknown>} started what start has returned for each element
 */

/** @type {Set<Watcher>} */
const watchers = new Set();
/** @type {Set<Element>} the top elements of what was added since scripts were last told */
const added = new Set();
/** @type {Set<Element>} the elements whose attributes have changed since then */
const altered = new Set();
let isScheduled = false;

/**
 * Calls start for each element that matches, now and when the client adds one. If start returns a function, that is
 * called before the client removes the element, or after an update has made it stop matching.
 * @param {string} selector
 * @param {(element: Element) => unknown} start
 * @returns {() => void} ends all of these widgets, and starts no more
 */
export function watch(selector, start) {
	const elements = all(document.documentElement, selector);
	const watcher = { selector, start, started: new Map() };
	watchers.add(watcher);
	for (const element of elements) startWidget(watcher, element);
	return () => {
		watchers.delete(watcher);
		for (const element of watcher.started.keys()) endWidget(watcher, element);
	};
}

/** @param {Watcher} watcher @param {Element} element */
function startWidget({ start, started }, element) {
	if (started.has(element) || !dom(element).isConnected) return;
	started.set(element, undefined);
	try {
		started.set(element, start(element));
	} catch (error) {
		reportError(error);
	}
}

/** @param {Watcher} watcher @param {Element} element */
function endWidget({ started }, element) {
	const end = started.get(element);
	started.delete(element);
	try {
		if (typeof end === "function") end();
	} catch (error) {
		reportError(error);
	}
}

/** Announces an element when the change of the page has ended, and its fields have their values. @param {Node} node */
export function noteAdded(node) {
	if (!(node instanceof Element)) return;
	added.add(node);
	schedule();
}

/**
 * Starts or ends the widgets of an element that may match other selectors now.
 * @param {Element} element
 * @param {string[]} names of the attributes that have changed, if any
 */
export function noteAltered(element, names) {
	if (!names.length) return;
	if (noteForHtmx(element, names)) schedule();
	if (!watchers.size) return;
	altered.add(element);
	schedule();
}

function schedule() {
	if (!isScheduled) queueMicrotask(announceChanges);
	isScheduled = true;
}

function announceChanges() {
	const [tops, others] = [[...added].filter(isTop), [...altered]];
	isScheduled = false;
	added.clear();
	altered.clear();
	processWithHtmx(tops);
	for (const watcher of watchers) {
		const { selector, started } = watcher;
		const matches = (/** @type {Element} */ element) => dom(element).matches(selector);
		// Other scripts remove elements without an event.
		for (const element of started.keys()) if (isGone(element)) endWidget(watcher, element);
		for (const element of others) if (started.has(element) && !matches(element)) endWidget(watcher, element);
		const elements = [...others.filter(matches), ...tops.flatMap((top) => all(top, selector))];
		for (const element of elements) startWidget(watcher, element);
	}
	for (const top of tops) if (dom(top).isConnected) announce(top, "added");
}

/** Reports whether an element has left the page, and does not return when a pending change is undone. @param {Element} element */
const isGone = (element) =>
	!dom(element).isConnected && !shownChanges().some(({ nodes }) => nodes.has(dom(element).getRootNode()));

/** Reports whether an added element is in no other one. @param {Element} element */
function isTop(element) {
	for (let above = dom(element).parentElement; above; above = dom(above).parentElement)
		if (added.has(above)) return false;
	return true;
}

/** Announces that a node is about to be removed, and ends the widgets in it. @param {Node} node */
export function noteRemoving(node) {
	if (!(node instanceof Element) || !dom(node).isConnected) return;
	// Scripts have not heard of an element that comes and goes within one change.
	if (!added.delete(node)) announce(node, "removing");
	for (const watcher of watchers) {
		if (!watcher.started.size) continue;
		// A widget can have changed its element, so that the selector does not find it.
		for (const element of all(node, "*")) if (watcher.started.has(element)) endWidget(watcher, element);
	}
}
