// The time between a submit and the moment at which the page shows its commit. A pending change lasts for that time.
//
// An update is never applied over a pending change. It waits until the changes of its target have ended. Then they are
// undone and the update is applied, in one task. So a commit that arrives before its answer is not shown twice, and
// what remains is the server's HTML.

import { isOnPath } from "../page/address.js";
import { untilCurrent } from "../connection/socket.js";
import { dom } from "../page/dom.js";
import { groupOf, makeChange, placesOf, repeat, shownChanges, takeBack } from "./changes.js";
import { keepingFocus } from "./focus.js";
import { hasWaitedLong, reasonToWait, resumeUpdates, takeDrop, untilFree } from "./waiting.js";

/** @import { Change } from "./changes.js" */

const LIMIT = 10000; // ms for which a submit waits for its commit to show
const TEMPLATE = "[data-ls-meanwhile]";

/** @type {Promise<unknown> | undefined} resolved when the page has the commits of all submits accepted so far */
let current;

const hasEnded = (/** @type {Change} */ change) => change.state !== "open";
const haveEnded = (/** @type {Change[]} */ group) => group.every(hasEnded);
const isOfOtherPath = (/** @type {Change} */ change) => !isOnPath(change.path);

/**
 * Shows the pending change of a submit, if it has one. The caller then calls exactly one method of the result. After
 * the server has accepted the submit, shown resolves when the page shows the commit, or after 10 s. Otherwise drop
 * undoes the change.
 * @param {HTMLFormElement} form
 * @param {FormData} data
 * @param {() => unknown} [meanwhile] changes the page. It is called again if an update or the refusal of an earlier
 * submit has undone its change.
 * @param {Element | null} [submitter]
 * @returns {{shown(): Promise<unknown>, drop(): void}}
 */
export function expect(form, data, meanwhile, submitter) {
	const drop = takeDrop(); // a row that the user has dragged stays in its place only until the server has decided
	const hasChange = drop.length || meanwhile || dom(form).querySelector(TEMPLATE);
	const change = hasChange ? makeChange({ form, data, meanwhile, submitter }, drop) : undefined;
	if (change) resumeUpdates(); // those that wait already may have the change as their reason from here on
	return {
		shown() {
			// Changes end in the order in which they were accepted. An earlier one that stayed would be repeated over a
			// later commit.
			current = Promise.all([current, untilCurrent()]);
			const ended = current.then(() => change && end(change, "committed"));
			return Promise.race([new Promise((resolve) => setTimeout(resolve, LIMIT)), ended]);
		},
		drop: () => change && end(change, "dropped"),
	};
}

/**
 * @param {Change} change
 * @param {"committed" | "dropped"} state "committed" if the page has received its commit
 */
async function end(change, state) {
	if (!shownChanges().includes(change)) return;
	change.state = state;
	// A change whose commit is in an overdue update shows twice until it ends. That is least likely just after an earlier
	// commit, so updates that have waited long take this moment.
	const isDue = (/** @type {Change[]} */ group) =>
		state === "committed" && group.some((member) => [...member.targets].some(hasWaitedLong));
	await rearrange(
		(other) => other === change,
		(group) => haveEnded(group) || isDue(group),
	);
	sweep();
}

/**
 * Applies the updates of a target that may not wait any longer, and repeats the changes that have not ended.
 * @param {string} target
 */
export function makeWay(target) {
	rearrange(
		(change) => change.targets.has(target),
		() => true,
	);
}

/** Removes the committed changes that only a dropped one has tied to others, and applies the updates that are free. */
function sweep() {
	for (const change of shownChanges().filter(hasEnded)) rearrange((other) => other === change, haveEnded);
	resumeUpdates();
}

/**
 * Removes the dropped changes of a group, or applies its updates and removes all that have ended. It waits until all
 * places of the group are free, because such a place would show neither the change nor the update.
 * @param {(change: Change) => boolean} matches a member of the group
 * @param {(group: Change[]) => boolean} releases reports whether the updates are applied
 */
async function rearrange(matches, releases) {
	const findBusy = () => placesOf(groupOf(matches)).find(reasonToWait);
	for (let busy = findBusy(); busy; busy = findBusy()) await untilFree(busy);
	const group = groupOf(matches);
	const isReleased = releases(group);
	if (!group.some((change) => isReleased || change.state === "dropped")) return;
	keepingFocus(document.documentElement, () => {
		takeBack(group);
		if (isReleased) resumeUpdates();
		for (const change of group) if (!isReleased || !hasEnded(change)) repeat(change);
		return document.documentElement;
	});
}

/**
 * Takes back the pending changes in an element while other HTML is morphed into it: a refused form, a visit, a fresh
 * copy of the page.
 * @param {Element} root
 * @param {() => Element} run
 * @returns {Element} the result of run
 */
export function withoutChanges(root, run) {
	const isInside = (/** @type {MutationRecord} */ mutation) => dom(root).contains(mutation.target);
	const group = groupOf((change) => change.mutations.some(isInside));
	if (group.length === 0) return run();
	for (const change of dom(root).matches("[data-ls-visit]") ? group.filter(isOfOtherPath) : []) {
		// The visit has emptied its element, into which nothing of the other page must return.
		change.mutations = change.mutations.filter((mutation) => !isInside(mutation));
		change.state = "dropped";
	}
	takeBack(group);
	try {
		return run();
	} finally {
		for (const change of group) repeat(change);
		queueMicrotask(sweep);
	}
}

/** Ends the pending changes of a page with a visit to another path. Called once. */
export function watchPending() {
	addEventListener("lockstep:visit", () => {
		for (const change of shownChanges().filter(isOfOtherPath)) end(change, "dropped");
	});
}
