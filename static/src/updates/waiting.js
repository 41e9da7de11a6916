// Decides what waits and why, and keeps all that waits: updates from the server, renderings of single elements, and
// code that is about to change the page. Each is tried again when a reason may have ended.

import { dom } from "../page/dom.js";
import { containsWithPortals } from "../page/portals.js";
import { isChanged } from "./changes.js";
import { Drag } from "./drag.js";

/** @import { Update } from "../connection/subscriber.js" */

/**
 * Why something waits:
 *
 * - "pressed": the user has pressed something in the element, and its click or its drop has not been handled yet.
 * - "composing": an input method composes text in the element.
 * - "open select": the element is an open select, or is inside of one.
 * - "focused editor": the element is contenteditable and has the focus. Only its own rendering waits.
 * - "pending change": a pending change is in or around the target. Only updates wait.
 *
 * @typedef {"pressed" | "composing" | "open select" | "focused editor" | "pending change"} Reason
 */

/**
 * @typedef {object} Receiver a scope
 * @property {(updates: Update[]) => void} retry applies updates that have waited, or delays them again
 */

/**
 * @typedef {object} WaitingUpdates of one target in one scope
 * @property {"updates"} kind
 * @property {Reason} reason
 * @property {Receiver} receiver
 * @property {string} target
 * @property {Update[]} updates its newest HTML and later changes of its list. It is empty if they were dropped, so that
 * the deadline also applies to those that replace them.
 * @property {Deadline} [deadline] while the reason is "pending change"
 */

/** @typedef {{isOld: boolean, timers: ReturnType<typeof setTimeout>[]}} Deadline */
/** @typedef {{kind: "rendering", reason: Reason, element: Element, apply: () => void}} WaitingRendering */
/** @typedef {{kind: "caller", reason: Reason, resolve: () => void}} WaitingCaller of untilFree */
/** @typedef {WaitingUpdates | WaitingRendering | WaitingCaller} Waiter */

const POLL = 100; // ms between two looks at the reasons whose end no event reports
const TAP = 350; // ms within which the click follows a touch
const LIMIT = 9000; // ms for which the updates of a target wait for pending changes
const OLD = 5000; // ms after which they take the next good moment

/** @type {Set<Waiter>} in the order of the newest arrival, because an older parent must not follow its newer child */
const waiting = new Set();

/** @type {{node: Node, drag: Drag, state: "down" | "native drag" | "released"} | undefined} */
let pressed;
/** @type {{node: Node} | undefined} */
let composing;
let isPolling = false;
/** @type {(target: string) => void} */
let onOverdue = () => {};

/** Browsers that do not know :open ignore what is inside :is. @param {Element | null} element */
const isOpenSelect = (element) => !!dom(element)?.matches(":is(select:open)");

/**
 * Returns why a change of an element would disturb the user.
 * @param {Element} element
 * @returns {Reason | undefined}
 */
export function reasonToWait(element) {
	const select = isOpenSelect(document.activeElement) ? document.activeElement : null;
	if (select?.contains(element)) return "open select";
	// The press that opens a select is never released in some browsers.
	const isPressed = pressed && (containsWithPortals(element, pressed.node) || pressed.drag.concerns(element));
	if (isPressed && !select) return "pressed";
	if (composing && containsWithPortals(element, composing.node)) return "composing";
}

/**
 * Returns why an update of a target cannot be applied yet.
 * @param {string} target
 * @param {Element} [place] the target has none if a pending change has removed it
 * @returns {Reason | undefined}
 */
export function reasonToDelay(target, place) {
	return isChanged(target) ? "pending change" : place && reasonToWait(place);
}

/** Waits until the element can be changed. @param {Element} element */
export async function untilFree(element) {
	for (let reason = reasonToWait(element); reason; reason = reasonToWait(element)) {
		await new Promise((resolve) => add({ kind: "caller", reason, resolve: () => resolve(undefined) }));
	}
}

/** @param {Waiter} waiter */
function add(waiter) {
	waiting.delete(waiter);
	waiting.add(waiter);
	if (needsPolling(waiter)) pollSoon();
}

/** @param {Waiter} waiter */
const needsPolling = ({ reason }) => reason === "open select" || reason === "focused editor";

function pollSoon() {
	if (isPolling) return;
	isPolling = true;
	setTimeout(() => {
		isPolling = false;
		resume();
	}, POLL);
}

/** Tries everything again. */
function resume() {
	resumeUpdates();
	for (const waiter of [...waiting]) {
		if (waiter.kind === "rendering") resumeRendering(waiter);
		else if (waiter.kind === "caller" && waiting.delete(waiter)) waiter.resolve();
	}
}

// Updates

const allUpdates = () => [...waiting].filter((waiter) => waiter.kind === "updates");

/** @param {Receiver} receiver @param {string} target */
const findUpdates = (receiver, target) =>
	allUpdates().find((waiter) => waiter.receiver === receiver && waiter.target === target);

/** Returns the updates of a target that wait, the oldest first. @param {Receiver} receiver @param {string} target */
export const waitingUpdates = (receiver, target) => findUpdates(receiver, target)?.updates ?? [];

/** Returns the targets of a scope that have updates waiting. @param {Receiver} receiver */
export const waitingTargets = (receiver) =>
	allUpdates()
		.filter((waiter) => waiter.receiver === receiver && waiter.updates.length > 0)
		.map(({ target }) => target);

/** Reports whether updates of a target have waited long for pending changes. @param {string} target */
export const hasWaitedLong = (target) =>
	allUpdates().some((waiter) => waiter.target === target && waiter.deadline?.isOld);

/**
 * Makes updates wait, in place of those of the target that wait already.
 * @param {Receiver} receiver
 * @param {string} target
 * @param {Update[]} updates
 * @param {Reason} reason
 */
export function delayUpdates(receiver, target, updates, reason) {
	const waiter = findUpdates(receiver, target) ?? { kind: "updates", reason, receiver, target, updates };
	waiter.updates = withoutOutdated(updates);
	waiter.reason = reason;
	if (reason === "pending change") waiter.deadline ??= startDeadline(target);
	else stopDeadline(waiter);
	add(waiter);
}

/**
 * Joins the last two changes of a list if the last one replaces all that the other has. So an item that has grown
 * during a long press is updated once.
 * @param {Update[]} updates
 */
function withoutOutdated(updates) {
	const [older, newer] = updates.slice(-2);
	if (!older?.v || newer?.b !== older.v || older.x?.length) return updates;
	const replaced = new Set(newer.d?.filter(({ h }) => h).map(({ k }) => k));
	const isOutdated = older.d?.every(({ k, a }) => a == null && replaced.has(k));
	return isOutdated ? [...updates.slice(0, -2), { ...newer, b: older.b }] : updates;
}

/** @param {Receiver} receiver @param {string} [target] by default, all of its targets */
export function dropUpdates(receiver, target) {
	for (const waiter of allUpdates()) {
		if (waiter.receiver === receiver && (target === undefined || waiter.target === target)) waiter.updates = [];
	}
}

/** Tries the updates again. Those that can be applied are in the page when it returns. */
export function resumeUpdates() {
	for (const waiter of allUpdates()) {
		const updates = waiter.updates.splice(0);
		if (updates.length > 0) waiter.receiver.retry(updates);
		if (waiter.updates.length > 0) continue;
		stopDeadline(waiter);
		waiting.delete(waiter);
	}
}

/** @param {string} target @returns {Deadline} */
function startDeadline(target) {
	const age = () => {
		deadline.isOld = true;
	};
	const deadline = { isOld: false, timers: [setTimeout(age, OLD), setTimeout(() => onOverdue(target), LIMIT)] };
	return deadline;
}

/** @param {WaitingUpdates} waiter */
function stopDeadline(waiter) {
	for (const timer of waiter.deadline?.timers ?? []) clearTimeout(timer);
	waiter.deadline = undefined;
}

// Renderings

/**
 * Makes the rendering of one element wait, while the update around it is applied.
 * @param {Element} element
 * @param {"open select" | "focused editor"} reason
 * @param {() => void} apply
 */
export function delayRendering(element, reason, apply) {
	add({ kind: "rendering", reason, element, apply });
}

/** @param {Element} root has a newer rendering than those that wait in it */
export function dropRenderings(root) {
	for (const waiter of waiting) {
		if (waiter.kind === "rendering" && containsWithPortals(root, waiter.element)) waiting.delete(waiter);
	}
}

/** @param {WaitingRendering} waiter */
function resumeRendering(waiter) {
	const { element, reason } = waiter;
	const lasts = reason === "open select" ? isOpenSelect(element) : dom(element).contains(document.activeElement);
	if (lasts) pollSoon();
	else if (waiting.delete(waiter) && dom(element).isConnected) waiter.apply();
}

// The user's hands

/** Returns how scripts have changed the lists in which the user is dropping a row. The caller must undo that. */
export const takeDrop = () => (pressed?.state === "released" ? pressed.drag.take() : []);

/** @param {number} [delay] in ms, long enough for the click's own handlers to run first */
function endPress(delay = 0) {
	const press = pressed;
	if (!press) return;
	press.state = "released";
	setTimeout(() => {
		if (pressed !== press) return;
		press.drag.end();
		pressed = undefined;
		resume();
	}, delay);
}

function endComposition() {
	const composition = composing;
	// The field's own handlers run first.
	setTimeout(() => {
		if (composing !== composition) return;
		composing = undefined;
		resume();
	});
}

/**
 * Follows presses and compositions. Called once.
 * @param {(target: string) => void} makeWay is called when the updates of a target may not wait any longer for pending
 * changes
 */
export function watchWaiting(makeWay) {
	onOverdue = makeWay;
	/** @param {Event} event */
	const startPress = ({ target, type }) => {
		const node = /** @type {Node} */ (target);
		pressed?.drag.end();
		pressed = { node, drag: new Drag(node), state: type === "dragstart" ? "native drag" : "down" };
	};
	/** @param {Event} event */
	const startComposition = ({ target }) => {
		composing = { node: /** @type {Node} */ (target) };
	};
	addEventListener("pointerdown", startPress, true);
	addEventListener("dragstart", startPress, true);
	// What the handlers of a click move is not dragged.
	addEventListener("click", () => pressed?.drag.end(), true);
	for (const type of ["click", "dragend"]) addEventListener(type, () => endPress(), true);
	// No dragend arrives if a script has removed the dragged element.
	addEventListener("drop", () => endPress(TAP), true);
	// After a mouse's pointerup the click follows in the same task. After a touch it comes later, or never.
	addEventListener("pointerup", (event) => endPress(event.pointerType === "mouse" ? 0 : TAP), true);
	// The browser cancels the pointer when it begins a drag, which can also pass other windows.
	const cancelPress = () => pressed?.state === "native drag" || endPress();
	addEventListener("pointercancel", cancelPress, true);
	addEventListener("blur", (event) => event.target === window && cancelPress(), true);
	// The button was released outside of the page.
	addEventListener("pointermove", (event) => event.buttons || endPress(), true);
	addEventListener("compositionstart", startComposition, true);
	addEventListener("compositionend", endComposition, true);
}
