// The submits that a user has made while a form's request was open. htmx queues one of them and drops the others.
// htmx 2 drops that one too if the answer replaces the form.

import { hasSameEntries, snapshotOf } from "../fields/snapshot.js";
import { quoteEntries } from "../forms/refusal.js";
import { alert } from "../page/alerts.js";
import { translate } from "../page/translate.js";

/**
 * @typedef {object} Attempt
 * @property {import("../fields/snapshot.js").Snapshot} snapshot
 * @property {Event} [event] that has submitted the form
 */

/** Returns the name and the value of the button of an attempt. @param {Attempt} attempt */
function buttonOf({ event }) {
	const button = /** @type {any} */ (event)?.submitter ?? event?.target;
	return button instanceof HTMLFormElement || !button?.name ? "" : `${button.name}=${button.value}`;
}

/** @param {Attempt} one @param {Attempt} other */
const areEqual = (one, other) => buttonOf(one) === buttonOf(other) && hasSameEntries(one.snapshot, other.snapshot);

/** The submits of one form that no request has carried yet. */
export class QueuedSubmits {
	/** @type {Attempt[]} */
	#waiting = [];
	/** @type {Attempt | undefined} */
	#lastSent;

	/** @param {HTMLFormElement} form @param {Event} event */
	add(form, event) {
		const attempt = { snapshot: snapshotOf(form), event };
		const known = this.#lastSent ? [this.#lastSent, ...this.#waiting] : this.#waiting;
		if (!known.some((other) => areEqual(attempt, other))) this.#waiting.push(attempt);
	}

	/**
	 * Takes note of a request.
	 * @param {Attempt} now what the form contains
	 * @param {boolean} [hasEarlierEntries] the library has read the entries at the time of the event
	 */
	noteSent(now, hasEarlierEntries) {
		const sent = (hasEarlierEntries && this.#waiting.find(({ event }) => event === now.event)) || now;
		this.#waiting = this.#waiting.filter((attempt) => !areEqual(attempt, sent));
		this.#lastSent = sent;
	}

	/**
	 * Tells the user what has not been sent. Call it after the form's last request.
	 * @param {import("../forms/refusal.js").Sent} last
	 */
	report(last) {
		const dropped = this.#waiting.splice(0);
		for (const { snapshot } of dropped.reverse()) quoteEntries({ ...last, snapshot }, "submit");
		if (dropped.length) alert(last, translate("This was not sent, because the form was still waiting for an answer."));
	}
}
