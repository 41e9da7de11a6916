// The pending changes that the page shows. This module makes, undoes and repeats them, and pending.js decides when.

import { urlNow } from "../page/address.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { restoreAttribute } from "../page/trusted.js";
import { showTemplates } from "./templates.js";

/**
 * @typedef {object} Source the submit that a pending change comes from
 * @property {HTMLFormElement} form
 * @property {FormData} data
 * @property {(() => unknown) | undefined} meanwhile
 * @property {Element | null | undefined} submitter
 */

/**
 * @typedef {object} Change what one submit shows until its commit
 * @property {Source} source
 * @property {"open" | "committed" | "dropped"} state a committed change stays while the update with its commit waits
 * for other changes
 * @property {string} path of the page
 * @property {MutationRecord[]} mutations of what it has changed
 * @property {Set<Node>} nodes that it has changed
 * @property {Set<string>} targets around and in those nodes
 * @property {Node[]} moved the nodes that it took from their parents when it was first made
 * @property {Element} [focus] the element that it has hidden or removed while that had the focus
 */

const PLACE = "[data-ls]";

/** @type {Change[]} in the order in which they were made */
const changes = [];

/** @returns {readonly Change[]} */
export const shownChanges = () => [...changes];

/** Reports whether a pending change is in or around a target. @param {string} target */
export const isChanged = (target) => changes.some((change) => change.targets.has(target));

/**
 * Changes the page as a submit's function and its views.Pending do.
 * @param {Source} source
 * @param {MutationRecord[]} mutations that were made for the submit already. They are undone, but never repeated.
 * @returns {Change}
 */
export function makeChange(source, mutations) {
	/** @type {Change} */
	const change = {
		source,
		state: "open",
		path: urlNow().pathname,
		mutations,
		nodes: new Set(),
		targets: new Set(),
		moved: [],
	};
	changes.push(change);
	if (source.meanwhile) track(change, source.meanwhile);
	const active = document.activeElement;
	track(change, () => showTemplates(source));
	change.moved = change.mutations.flatMap(({ removedNodes }) => [...removedNodes]);
	const restyled = change.mutations.filter(({ attributeName }) => attributeName).map(({ target }) => target);
	const mayHide = (/** @type {Element} */ element) =>
		[...change.moved, ...restyled].some((node) => dom(node).contains(element));
	change.focus = [active, source.submitter].filter((element) => !!element).find(mayHide);
	noteExtent(change);
	return change;
}

/**
 * Runs a function as part of a change, and records what it does to the page.
 * @param {Change} change
 * @param {() => unknown} run
 */
function track(change, run) {
	const active = document.activeElement;
	const observer = new MutationObserver(() => {});
	observer.observe(document, { subtree: true, childList: true, attributeOldValue: true, characterDataOldValue: true });
	try {
		run();
	} catch (error) {
		reportError(error); // the form is sent all the same
	}
	change.mutations.push(...observer.takeRecords());
	observer.disconnect();
	refocus(active);
}

/** Returns the focus to an element if the page has lost it, as it does when that is moved. @param {unknown} element */
function refocus(element) {
	if (document.activeElement === document.body) dom(element)?.focus({ preventScroll: true });
}

/** Finds the nodes and targets that the mutations of a change concern. @param {Change} change */
function noteExtent(change) {
	change.nodes = new Set();
	change.targets = new Set();
	for (const { target, addedNodes, removedNodes } of change.mutations) {
		change.nodes.add(target);
		for (let /** @type {Node | null} */ node = target; node; node = dom(node).parentNode) {
			if (node instanceof Element && dom(node).matches(PLACE)) change.targets.add(attribute(node, "data-ls"));
		}
		for (const node of [...addedNodes, ...removedNodes]) {
			change.nodes.add(node);
			if (node instanceof Element)
				for (const place of all(node, PLACE)) change.targets.add(attribute(place, "data-ls"));
		}
	}
}

/**
 * Returns the changes that match, and all that share a node or a target with a member of that group, in their order.
 * @param {(change: Change) => boolean} matches
 */
export function groupOf(matches) {
	const group = new Set(changes.filter(matches));
	for (const { nodes, targets } of group) {
		for (const other of changes) {
			const sharesTarget = [...targets].some((target) => other.targets.has(target));
			if (sharesTarget || [...nodes].some((node) => other.nodes.has(node))) group.add(other);
		}
	}
	return changes.filter((change) => group.has(change));
}

/** Returns the places in the page of the targets that a group concerns. @param {Change[]} group */
export function placesOf(group) {
	const targets = new Set(group.flatMap((change) => [...change.targets]));
	return [...document.querySelectorAll(PLACE)].filter((place) => targets.has(attribute(place, "data-ls")));
}

/** Undoes a group of changes. They count as not shown until they are repeated. @param {Change[]} group */
export function takeBack(group) {
	for (const change of [...group].reverse()) {
		const active = document.activeElement === document.body ? change.focus : document.activeElement;
		changes.splice(changes.indexOf(change), 1);
		undo(change);
		refocus(active);
	}
}

/**
 * Restores the nodes, attributes and texts that the page had before a change. Later changes of them are undone already.
 * @param {Change} change
 */
function undo(change) {
	for (const mutation of change.mutations.splice(0).reverse()) {
		const { target, attributeName, oldValue, nextSibling } = mutation;
		const node = dom(/** @type {Element} */ (target));
		for (const added of mutation.addedNodes) dom(/** @type {ChildNode} */ (added)).remove();
		for (const removed of mutation.removedNodes) {
			node.insertBefore(removed, dom(nextSibling)?.parentNode === target ? nextSibling : null);
		}
		if (mutation.type === "characterData") target.nodeValue = oldValue;
		if (attributeName === "style") node.style.cssText = oldValue ?? ""; // a Content-Security-Policy can forbid the attribute
		if (!attributeName || node.getAttribute(attributeName) === oldValue) continue;
		if (oldValue === null) node.removeAttribute(attributeName);
		else restoreAttribute(node, attributeName, oldValue);
	}
}

/**
 * Makes a change again that was taken back, unless it was dropped. An element that it inserts replaces the element with
 * its id, which an update may have brought. If it brings back an element without an id that an update has removed, the
 * page would show that twice, so only its views.Pending is shown.
 * @param {Change} change
 */
export function repeat(change) {
	if (change.state === "dropped") return;
	const gone = change.moved.filter((node) => node instanceof Element).filter((node) => !dom(node).isConnected);
	changes.push(change);
	if (change.source.meanwhile) track(change, change.source.meanwhile);
	const added = change.mutations.flatMap(({ addedNodes }) => [...addedNodes]).filter((node) => node instanceof Element);
	const inserted = [...gone, ...added].filter((element) => dom(element).isConnected);
	if (inserted.some((element) => gone.includes(element) && !attribute(element, "id"))) undo(change);
	else track(change, () => removeTwins(inserted));
	track(change, () => showTemplates(change.source));
	noteExtent(change);
}

/** Removes the other elements that have the id of one of these. @param {Element[]} inserted */
function removeTwins(inserted) {
	for (const id of inserted.map((element) => attribute(element, "id")).filter(Boolean)) {
		for (const element of document.querySelectorAll(`#${CSS.escape(id)}`)) {
			if (!inserted.includes(element)) dom(element).remove();
		}
	}
}
