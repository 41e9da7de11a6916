// Keeps the changes that submits show at once apart from the server's HTML. Pages with a views.Pending load this module when they start,
// others with their first change. It gets the entry's changes, and what makes and undoes them, as an argument.
//
// An update is never applied over a change. It waits until the changes of its component have ended. Then they are undone and the update is
// applied, in one task. So a commit that arrives before its answer is not shown twice, and what remains is the server's HTML.

import { all, dom } from "../page/dom.js";
import { untilFree } from "./waiting.js";
import { guards } from "./morph.js";
import { showTemplates } from "./templates.js";

/** @typedef {import("./pending.js").Change} Change */
/**
 * @typedef {object} Progress what is known about a change
 * @property {Set<string | Node>} touched the nodes that it has changed, and the names of the targets around and in them
 * @property {Node[]} moved the nodes that it took from their place at first
 * @property {Element | undefined} focus the element that it has hidden or removed while that had the focus
 * @property {string} path of the page
 * @property {"" | "committed" | "dropped"} ended a committed change stays while later ones hold the update with its commit
 */

const PLACE = "[data-ls]";
// The first held update of a target is applied after HOLD ms, and the changes that have not ended are made again. One whose commit is in
// that update then shows twice until it ends. That is least likely just after an earlier change has ended, so from OLD ms on this moment is used.
const HOLD = 9000;
const OLD = 5000;

/** @param {import("./pending.js").Tools} tools */
const named = ([changes, record, undo, flush, keepingFocus, isHeld]) => ({ changes, record, undo, flush, keepingFocus, isHeld });
/** @type {ReturnType<typeof named>} */
let tools;
/** @type {WeakMap<Change, Progress>} */
const progress = new WeakMap();
/** @type {Map<string | Node, {isOld: boolean, timers: ReturnType<typeof setTimeout>[]}>} the targets whose updates wait */
const held = new Map();
let isWorking = false; // this module is changing the page

const progressOf = (/** @type {Change} */ change) => /** @type {Progress} */ (progress.get(change));
const isOfOtherPath = (/** @type {Change} */ change) => progressOf(change).path !== location.pathname;

/** Takes over the changes that the entry has begun. @param {import("./pending.js").Tools} entry */
export function start(entry) {
	if (!tools) watch();
	tools = named(entry);
	const begun = tools.changes.filter((change) => !progress.has(change));
	for (const change of begun) {
		const active = document.activeElement;
		tools.record(change, () => showTemplates(change));
		const { records } = change;
		const moved = records.flatMap((record) => [...record.removedNodes]);
		const restyled = records.filter((record) => record.attributeName).map((record) => record.target);
		const focus = [active, change.submitter].find((element) => element && [...moved, ...restyled].some((node) => dom(node).contains(element)));
		progress.set(change, { touched: touchedBy(change), moved, focus: focus ?? undefined, path: location.pathname, ended: "" });
	}
	tools.flush(); // all updates have waited while this module was loaded
}

/** @param {Change} change */
function touchedBy(change) {
	/** @type {Set<string | Node>} */
	const touched = new Set();
	for (const { target, addedNodes, removedNodes } of change.records) {
		touched.add(target);
		for (let node = target; node; node = dom(node).parentNode) if (dom(node).matches?.(PLACE)) touched.add(dom(node).getAttribute("data-ls"));
		for (const node of [...addedNodes, ...removedNodes]) {
			touched.add(node);
			if (node instanceof Element) for (const place of all(node, PLACE)) touched.add(dom(place).getAttribute("data-ls"));
		}
	}
	return touched;
}

/** Returns the changes that match, and those that depend on them or on which they depend, in their order. @param {(change: Change) => boolean} matches */
function groupOf(matches) {
	const group = new Set(tools.changes.filter(matches));
	for (const member of group) {
		const touched = [...progressOf(member).touched];
		for (const other of tools.changes) if (touched.some((part) => progressOf(other).touched.has(part))) group.add(other);
	}
	return tools.changes.filter((change) => group.has(change));
}

/** Reports whether an update of a target must wait, and limits that wait. @param {string} target */
export function holds(target) {
	const isConcerned = (/** @type {Change} */ change) => progressOf(change)?.touched.has(target);
	if (!tools.changes.some(isConcerned)) return false;
	if (!held.has(target)) {
		const age = () => {
			wait.isOld = true;
		};
		const timers = [setTimeout(age, OLD), setTimeout(() => rearrange(isConcerned, () => true), HOLD)];
		const wait = { isOld: false, timers };
		held.set(target, wait);
	}
	return true;
}

/**
 * Ends a change.
 * @param {Change} change
 * @param {boolean} [isCommitted] the page has received its commit
 */
export async function end(change, isCommitted) {
	if (!tools.changes.includes(change)) return;
	progressOf(change).ended = isCommitted ? "committed" : "dropped";
	const isOld = (/** @type {Change} */ member) => [...progressOf(member).touched].some((part) => held.get(part)?.isOld);
	await rearrange((other) => other === change, (group) => haveEnded(group) || (!!isCommitted && group.some(isOld)));
	sweep();
}

const haveEnded = (/** @type {Change[]} */ group) => group.every((change) => progressOf(change).ended);

/** Removes the committed changes that a dropped one has connected with others, and applies the updates that only it has held. */
function sweep() {
	for (const change of tools.changes.filter((change) => progressOf(change).ended)) rearrange((other) => other === change, haveEnded);
	release();
}

/**
 * Removes the dropped changes of a group, or applies its updates and removes all that have ended. It waits while the user's hands hold one of
 * its components, which would show neither the change nor the update.
 * @param {(change: Change) => boolean} matches a member of the group
 * @param {(group: Change[]) => boolean} releases reports whether the updates are applied
 */
async function rearrange(matches, releases) {
	const findBusy = () => placesOf(groupOf(matches)).find(tools.isHeld);
	for (let busy = findBusy(); busy; busy = findBusy()) await untilFree(busy);
	const group = groupOf(matches);
	const isReleased = releases(group);
	if (!group.some((change) => isReleased || progressOf(change).ended === "dropped")) return;
	work(() => {
		takeBack(group);
		if (isReleased) release();
		for (const change of group) if (!isReleased || !progressOf(change).ended) redo(change);
	});
}

/** @param {Change[]} group @returns {Element[]} the places of the targets that it holds */
function placesOf(group) {
	const names = new Set(group.flatMap((change) => [...progressOf(change).touched]));
	return [...document.querySelectorAll(PLACE)].filter((place) => names.has(dom(place).getAttribute("data-ls")));
}

/** Applies the updates that no change holds. */
function release() {
	for (const [target, { timers }] of held) {
		if (tools.changes.some((change) => progressOf(change).touched.has(target))) continue;
		timers.forEach(clearTimeout);
		held.delete(target);
	}
	tools.flush();
}

/** Changes the page, and keeps the focus and the scroll position as an update does. @param {() => void} run */
function work(run) {
	const before = isWorking;
	isWorking = true;
	try {
		tools.keepingFocus(document.documentElement, () => {
			run();
			return document.documentElement;
		});
	} finally {
		isWorking = before;
	}
}

/** Undoes a group of changes, and takes them from the list. @param {Change[]} group */
function takeBack(group) {
	for (const change of [...group].reverse()) {
		const active = document.activeElement === document.body ? progressOf(change).focus : document.activeElement;
		tools.changes.splice(tools.changes.indexOf(change), 1);
		tools.undo(change);
		if (document.activeElement === document.body) dom(active)?.focus({ preventScroll: true });
	}
}

/**
 * Makes a change again, unless it was dropped. An element that it inserts replaces the element with its id, which an update may have
 * brought. If it brings back an element without an id that an update has removed, the page would show that twice, so the change is left out.
 * @param {Change} change
 */
function redo(change) {
	const known = progressOf(change);
	if (known.ended === "dropped") return;
	const gone = known.moved.filter((node) => node instanceof Element && !dom(node).isConnected);
	tools.changes.push(change);
	if (change.meanwhile) tools.record(change, change.meanwhile);
	const added = change.records.flatMap((record) => [...record.addedNodes]);
	const inserted = [...gone, ...added].filter((node) => node instanceof Element && dom(node).isConnected);
	const idOf = (/** @type {Node} */ node) => dom(node).getAttribute("id");
	if (inserted.some((node) => gone.includes(node) && !idOf(node))) tools.undo(change);
	else {
		const ids = inserted.map(idOf).filter(Boolean);
		const twins = ids.flatMap((id) => [...document.querySelectorAll(`#${CSS.escape(id)}`)]).filter((element) => !inserted.includes(element));
		tools.record(change, () => {
			for (const twin of twins) dom(twin).remove();
		});
	}
	tools.record(change, () => showTemplates(change));
	known.touched = touchedBy(change);
}

/**
 * Undoes the changes in an element for the time in which other HTML is morphed into it: a refused form, a visit, a fresh copy of the page.
 * @param {Element} root
 * @returns {() => void} makes them again
 */
function guard(root) {
	const group = isWorking ? [] : groupOf((change) => change.records.some((record) => dom(root).contains(record.target)));
	if (!group[0]) return () => {};
	for (const change of group.filter((change) => dom(root).matches("[data-ls-visit]") && isOfOtherPath(change))) {
		// The visit has emptied its element, into which nothing of the other page must return.
		change.records = change.records.filter((record) => !dom(root).contains(record.target));
		progressOf(change).ended = "dropped";
	}
	takeBack(group);
	return () => {
		work(() => group.forEach(redo));
		queueMicrotask(sweep);
	};
}

/** Follows what else changes the page. The changes of a page end with a visit to another path. */
function watch() {
	guards.unshift(guard);
	addEventListener("lockstep:visit", () => {
		for (const change of tools.changes.filter(isOfOtherPath)) end(change);
	});
}
