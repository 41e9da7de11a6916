// The time between a submit and the moment at which the page shows its commit. A submit can change the page for that time. This module makes
// and undoes such a change, so that both work without a network. meanwhile.js decides what waits for it, and shows views.Pending.

import { dom } from "../page/dom.js";
import { isHeld } from "./waiting.js";
import { end as endChange, holds as holdsTarget, start } from "./meanwhile.js";
import { keepingFocus } from "./morph.js";
import { flush, untilCurrent } from "../connection/socket.js";

const LIMIT = 10000; // ms for which a submit waits for its commit to show
const TEMPLATE = "[data-ls-meanwhile]";

/**
 * @typedef {object} Change what one submit shows until its commit
 * @property {HTMLFormElement} form
 * @property {FormData} data
 * @property {(() => unknown) | undefined} meanwhile
 * @property {Element | null | undefined} submitter
 * @property {MutationRecord[]} records of what it has changed
 */
/** @typedef {typeof tools} Tools */

/** @type {Change[]} in the order in which they were made */
const changes = [];
/** @type {Promise<unknown> | undefined} resolved when the page has the commits of all submits that were accepted so far */
let current;

/** Runs a function as part of a change, and records what it does to the page. @param {Change} change @param {() => unknown} run */
function record(change, run) {
	const active = document.activeElement;
	const observer = new MutationObserver(() => {});
	observer.observe(document, { subtree: true, childList: true, attributeOldValue: true, characterDataOldValue: true });
	try {
		run();
	} catch (error) {
		reportError(error); // the form is sent all the same
	}
	change.records.push(...observer.takeRecords());
	observer.disconnect();
	if (document.activeElement === document.body) dom(active).focus({ preventScroll: true }); // a moved element loses the focus
}

/** Restores the nodes, attributes and texts that the page had before a change. Later changes of them are undone already. @param {Change} change */
function undo(change) {
	for (const { target, attributeName: name, oldValue, addedNodes, removedNodes, nextSibling } of change.records.splice(0).reverse()) {
		const node = dom(target);
		for (const added of addedNodes) dom(added).remove();
		for (const removed of removedNodes) node.insertBefore(removed, dom(nextSibling)?.parentNode === target ? nextSibling : null);
		if (name === "style") node.style.cssText = oldValue; // a Content-Security-Policy can forbid the attribute
		if (!name) target.nodeValue = oldValue; // elements ignore it
		else if (node.getAttribute(name) !== oldValue) oldValue === null ? node.removeAttribute(name) : node.setAttribute(name, oldValue);
	}
}

const tools = /** @type {const} */ ([changes, record, undo, flush, keepingFocus, isHeld]);

/** Reports whether updates of a target wait for a change. @param {string} target */
export const holds = (target) => !!changes[0] && holdsTarget(target);

/**
 * Shows what a submit shows at once. The caller then calls exactly one method of the result. After the server has accepted the submit, shown
 * resolves when the page shows the commit, or after 10 s. Otherwise drop undoes the change.
 * @param {HTMLFormElement} form
 * @param {FormData} data
 * @param {() => unknown} [meanwhile] changes the page. It is called again if an update or the refusal of an earlier submit has undone its change.
 * @param {Element | null} [submitter]
 * @returns {{shown(): Promise<unknown>, drop(): void}}
 */
export function expect(form, data, meanwhile, submitter) {
	const change = { form, data, meanwhile, submitter, records: [] };
	if (meanwhile || dom(form).querySelector(TEMPLATE)) {
		changes.push(change);
		if (meanwhile) record(change, meanwhile);
		start(tools);
	}
	/** @param {boolean} [isCommitted] */
	const end = (isCommitted) => changes[0] && endChange(change, isCommitted);
	const shown = () => {
		// Changes end in the order in which they were accepted. An earlier one that stayed would be made again over a later commit.
		current = Promise.all([current, untilCurrent()]);
		return Promise.race([new Promise((resolve) => setTimeout(resolve, LIMIT)), current.then(() => end(true))]);
	};
	return { shown, drop: end };
}
