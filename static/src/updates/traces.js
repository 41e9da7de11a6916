// Notes when scripts add and remove nodes. That tells a node that a script has replaced from one that it has only
// removed, such as a dismissed message: what replaces a node comes with its removal or later.

import { MERGED, baseOf, isMerged, rememberAll } from "../page/base.js";
import { dom } from "../page/dom.js";
import { noteSubstitutes } from "./substitutes.js";

/** Selects what an update can change in HTML that another script has inserted, such as htmx. */
const UPDATED = "[data-ls-scope],[data-ls],form[data-ls-form]";

/** @type {WeakMap<Node, number>} for the nodes of scripts */
const addedAt = new WeakMap();
/** @type {WeakMap<Node, number>} for twins that were removed, and for texts that were changed */
const lostAt = new WeakMap();
let now = 0; // counts the batches of mutations
/** @type {MutationObserver | undefined} */
let observer;

/** Starts to follow the page, unless that has happened. */
export function watchMutations() {
	if (observer) return;
	observer = new MutationObserver(note);
	observer.observe(document, { subtree: true, childList: true, characterData: true });
}

/** Takes note of the mutations that the browser has not reported yet. */
export function noteMutations() {
	note(observer?.takeRecords() ?? []);
}

/** @param {MutationRecord[]} records */
function note(records) {
	now++;
	noteSubstitutes(records);
	for (const { type, target, addedNodes, removedNodes } of records) {
		if (type === "characterData") noteLoss(target, target.nodeValue !== baseOf(target)?.nodeValue, now);
		// A script's wrapper stands for the node that it had.
		for (const node of removedNodes) noteLoss(node, !dom(node).isConnected, addedAt.get(target) ?? now);
		for (const node of addedNodes) {
			if (baseOf(node)) noteLoss(node, !dom(node).isConnected, now);
			else noteAddition(node);
		}
	}
}

/** @param {Node} node @param {boolean} isLost @param {number} time */
function noteLoss(node, isLost, time) {
	if (!isLost) lostAt.delete(node);
	else if (baseOf(node) && !lostAt.has(node)) lostAt.set(node, time);
}

/** @param {Node} node */
function noteAddition(node) {
	addedAt.set(node, now);
	if (!(node instanceof Element) || !dom(node).isConnected || hasTwins(node)) return;
	rememberAll(node, isMerged(node) ? `${MERGED},${UPDATED}` : MERGED);
}

/** Reports whether a script has moved a rendered element into one of its own. @param {Element} element */
const hasTwins = (element) => [...dom(element).querySelectorAll("*")].some(baseOf);

/**
 * Reports whether a node of a script can have replaced one of some lost twins.
 * @param {Node} node
 * @param {Node[]} lost
 */
export const canReplace = (node, lost) => lost.some((twin) => (addedAt.get(node) ?? now) >= (lostAt.get(twin) ?? 0));
