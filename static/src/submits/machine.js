// The states of the page's submits, and all decisions about them: which click is a new submit, which key it has, when it
// is sent, and when the page is left. `step` has no DOM, timers or network, and machine.test.js explores it in Node.
//
//     filling → uploading → queued → sent → accepted → filling
//                                     ↓   ↘ leaving → accepted (the page stays, or returns)
//                                  stored ↘ refused → filling, or unsettled → queued (corrected, with its key)
//                                         ↘ redirected → filling
//                                         ↘ unknown → queued (sent again, with its key)
//
// A form that the user is filling in has no submit.

/**
 * @typedef {"uploading" | "queued" | "sent" | "stored" | "accepted" | "leaving" | "redirected" | "refused" | "unknown"
 *     | "unsettled"} Phase
 * stored: the server has answered 202 and has no result yet. accepted and refused last until the page shows that.
 * unsettled: the form is ready and has no alert, but the key is still needed. A correction had wrong fields, so it is not
 * known whether the entries before it are stored. Or the next page of an accepted submit may still be loading.
 */

/**
 * @typedef {object} Click what is known about a submit when it is made
 * @property {number} place the element that shows the form
 * @property {{scope: number, instance: string} | null} object around the form; the instance is "" until the first commit
 * @property {string} content equal for the same record, address, button and values
 * @property {string} action equal in one place if only the entries differ; "" if other entries cannot be a correction
 * @property {string} key the idempotency key
 * @property {"none" | "same entries" | "other entries"} doubt what a request with this key had whose result is not known
 * @property {boolean} needsUpload
 * @property {boolean} [isAutomatic] the form has saved itself, so sending it again takes no submits of other forms along.
 *     The user's later submits wait for its result, in all queues.
 * @property {boolean} [inherits] it has text of an open submit of its form, which it loses if that one is accepted
 * @property {number} [opening] of a dialog with an address. Of the submits with one opening and action, none follows one
 *     that leads away: it would store a second record.
 */

/**
 * @typedef {object} Progress
 * @property {number} id stays if the submit is sent again or corrected
 * @property {Phase} state
 * @property {string} contentNow that the same click would have after the updates of its form
 * @property {boolean} isLast the user has made no other submit in its queue since
 * @property {"no" | "by request" | "by answer"} passed whether another submit of its queue went on while it was not known
 * @property {"nothing" | "edit" | "submit"} since what the user has done with its form since
 * @property {boolean} [leadsAway] it is accepted, and closes its dialog or names another page, also if the user has chosen a third
 * @property {boolean} mayLeave false if it was sent again without later entries, which the next page would discard
 * @property {boolean} [needsUser] the server has declined to repeat it, so it is sent again only if the user chooses it
 * @property {boolean} [isUnreached] it is automatic, and its last try has not reached the server, as far as the client knows
 */

/** @typedef {Click & Progress} Submit */

/**
 * @typedef {object} State
 * @property {Submit[]} submits in the order of their queues
 * @property {number[]} failed places whose submit was not accepted while others were open: leaving would hide the reason
 * @property {{id: number, isUnderWay: boolean} | null} exit the submit whose answer leads to another page
 */

/**
 * @typedef {"accepted" | "next page" | "file" | "rejected" | "wrong fields" | "declined" | "redirect" | "unclear" | "none"} Reply
 * rejected and wrong fields: the server has looked at the key. declined: this request was not carried out, but an
 * earlier one can have been. unclear: it may have been carried out. none: the client has given up.
 */

/**
 * @typedef {{type: "click", id: number, click: Click, counts: boolean}
 *     | {type: "resend", ids: number[]}
 *     | {type: "edit", place: number}
 *     | {type: "reserve", place: number}
 *     | {type: "update" | "amend", id: number, content: string}
 *     | {type: "uploaded" | "lost" | "stored" | "shown" | "depart" | "emptied" | "withdrawn" | "expired", id: number}
 *     | {type: "reply", id: number, reply: Reply, isRepeat?: boolean, leadsAway?: boolean, needsUser?: boolean}
 *     | {type: "stay", isCertain: boolean}} Event
 * counts: the click is a submit of its own, even if it equals another. update: the server has changed the form. lost: a
 * request got no answer. depart: the entries are kept, so a redirect can follow. stay: the other page has not come.
 * reserve: the user has made a submit that waits for rows. amend: a submit has lost the text of an earlier one.
 * emptied: its form has lost the entries. withdrawn: the user has reset it. expired: its next page cannot be loading any more.
 */

/**
 * @typedef {{type: "take" | "ignore" | "begin" | "upload" | "post" | "reset" | "go" | "offer", id: number}
 *     | {type: "drop", id: number, after: number}
 *     | {type: "conclude", id: number, status: "accepted" | "refused" | "unknown", wasDoneBefore: boolean}
 *     | {type: "halt"}} Command
 * take: the click has become this submit. ignore: it repeats this one. reset: the page of an accepted submit stays.
 * offer: show a link in place of going to the next page. halt: stop loading that page. drop: report that the submit is not
 * sent, which does not keep the page from being left.
 */

/** @type {State} */
export const START = { submits: [], failed: [], exit: null };

/** Reports whether a submit makes its form busy. @param {Submit} submit */
export const isBusy = ({ state }) => state !== "unknown" && state !== "unsettled";

/** Reports whether a submit could be lost if the page were left. @param {Submit} submit */
export const isUnanswered = ({ state }) => state === "uploading" || state === "queued" || state === "sent";

/** Reports whether the result of a submit is still to come. @param {Submit} submit */
export const isOpen = (submit) => isUnanswered(submit) || submit.state === "stored";

/**
 * Returns the state after an event, and what the page has to do, in order. It does not change its arguments.
 * @param {State} before
 * @param {Event} event
 * @returns {{state: State, commands: Command[]}}
 */
export function step(before, event) {
	const next = new Step(before);
	next.handle(event);
	next.sendDue();
	next.leaveIfDue();
	const { submits, failed, exit, commands } = next;
	return { state: { submits, failed: submits.some(isBusy) ? failed : [], exit }, commands };
}

/**
 * The submits of one actor form a queue, and so do those outside of all Objects. An actor has no instance until its
 * first commit, so its submits share a queue with those of all actors.
 * @param {Click} a
 * @param {Click} b
 */
function sharesQueue({ object: a }, { object: b }) {
	if (!a || !b) return a === b;
	return a.instance === b.instance || a.scope === b.scope || !a.instance || !b.instance;
}

/**
 * Reports whether an autosave is sent again before a submit of the user. One that the server has answered with an error
 * is not, because it could keep the user from all submits.
 * @param {Submit} other
 * @param {Click} click
 */
const isDueBefore = (other, click) => !click.isAutomatic && other.state === "unknown" && !!other.isUnreached;

/** Reports whether a click is by the same button as a submit, and in the same dialog with an address. @param {Click} click @param {Submit} submit */
const sharesOpening = (click, { opening, place, action }) =>
	!!opening && !!action && click.opening === opening && click.place === place && click.action === action;

/** A copy of the state while one event changes it. */
class Step {
	/** @type {Command[]} */
	commands = [];

	/** @param {State} state */
	constructor({ submits, failed, exit }) {
		this.submits = submits.map((submit) => ({ ...submit }));
		this.failed = failed;
		this.exit = exit;
	}

	/** @param {Event} event */
	handle(event) {
		if (event.type === "click") return this.#click(event.id, event.click, event.counts);
		if (event.type === "resend") return this.#resend(this.submits.filter(({ id }) => event.ids.includes(id)));
		if (event.type === "edit") return this.#edit(event.place);
		if (event.type === "reserve") return this.#follow(event.place);
		if (event.type === "stay") return this.#stay(event.isCertain);
		const submit = this.submits.find(({ id }) => id === event.id);
		if (!submit) return;
		switch (event.type) {
			case "update":
				submit.contentNow = event.content;
				return;
			case "amend":
				submit.content = submit.contentNow = event.content;
				return;
			case "uploaded":
				return this.#endUpload(submit);
			case "lost":
				if (submit.state === "sent") this.#addDoubt(submit);
				return;
			case "stored":
				if (submit.state === "sent") this.#pass(submit);
				submit.state = "stored";
				return;
			case "reply":
				submit.leadsAway = event.leadsAway;
				submit.needsUser = event.needsUser;
				return this.#reply(submit, event.reply, !!event.isRepeat);
			case "shown":
				if (submit.state === "accepted" && submit.doubt !== "none") submit.state = "unsettled";
				else if (submit.state === "accepted" || submit.state === "refused") this.#remove(submit);
				return;
			case "emptied":
				submit.action = "";
				return;
			case "withdrawn":
				if (submit.state === "unknown") submit.passed = "by answer"; // no other submit takes it along
				return;
			case "expired":
				if (submit.state === "accepted") submit.doubt = "none";
				if (submit.state === "unsettled" && submit.doubt === "same entries") this.#remove(submit);
				return;
			case "depart":
				if (/^(redirected|unknown)$/.test(submit.state)) this.exit = { id: submit.id, isUnderWay: false };
		}
	}

	/** @param {number} id @param {Click} click @param {boolean} counts */
	#click(id, click, counts) {
		// An update can also have made the form one for another record. That matters unless the page is being left.
		const isEqual = (/** @type {Submit} */ { state, content, contentNow }) =>
			click.content === content || (click.content === contentNow && (state === "leaving" || state === "unsettled"));
		const equal = this.submits.filter(isEqual);
		// A click that would lose its texts to an equal one repeats it, also after submits of other forms.
		const isRepeated = (/** @type {Submit} */ { isLast, state, since }) =>
			isLast || state === "uploading" || (click.inherits && since !== "submit");
		const first = equal.filter((other) => isBusy(other) && isRepeated(other)).pop();
		if (first && !counts) {
			this.commands.push({ type: "ignore", id: first.id });
			return;
		}
		const isCorrected = (/** @type {Submit} */ other) =>
			!isBusy(other) && click.action && other.action === click.action && other.place === click.place;
		const earlier = equal.filter((other) => !isBusy(other)).pop() ?? this.submits.filter(isCorrected).pop();
		if (earlier && !counts) {
			const doubt = earlier.doubt === "none" || earlier.content === click.content ? earlier.doubt : "other entries";
			Object.assign(earlier, click, { key: earlier.key, contentNow: click.content, doubt, since: "nothing" });
			this.commands.push({ type: "take", id: earlier.id });
			this.#resend([earlier]);
			earlier.isLast = true; // the others were not clicked, so a double click is still one
			return;
		}
		// A click that counts does not pass the earlier clicks that are not known.
		if (earlier?.state === "unknown" && !earlier.needsUser) this.#resend([earlier]);
		this.#resend(this.submits.filter((other) => isDueBefore(other, click)));
		this.commands.push({ type: "take", id });
		/** @type {Progress} */
		const progress = {
			id,
			state: "queued",
			contentNow: click.content,
			isLast: true,
			passed: "no",
			since: "nothing",
			mayLeave: true,
		};
		const submit = { ...click, ...progress };
		const last = this.submits.find((other) => other.leadsAway && isBusy(other) && sharesOpening(click, other));
		if (last && click.doubt === "none") this.#drop(submit, last);
		else this.#begin(submit);
	}

	/** @param {Submit} submit is not sent @param {Submit} last has ended its dialog */
	#drop(submit, last) {
		this.#moveToEnd(submit);
		submit.state = "refused";
		last.since = submit.since; // the form is reset for both
		this.commands.push({ type: "drop", id: submit.id, after: last.id });
	}

	/**
	 * Sends submits again, and with them all that are not known in their queues, unless the user has gone on without those.
	 * Those of the same button are always included, because they share one offer.
	 * @param {Submit[]} chosen
	 */
	#resend(chosen) {
		const idle = chosen.filter((submit) => !isBusy(submit));
		const goesWith = (/** @type {Submit} */ other, /** @type {Submit} */ submit) =>
			other.passed === "by answer" || submit.isAutomatic
				? other.place === submit.place && other.action !== "" && other.action === submit.action
				: sharesQueue(other, submit);
		const isIncluded = (/** @type {Submit} */ other) =>
			other.state === "unknown" &&
			!other.needsUser &&
			idle.some((submit) => goesWith(other, submit) || isDueBefore(other, submit));
		for (const submit of this.submits.filter((other) => idle.includes(other) || isIncluded(other))) {
			if (submit.passed !== "no") submit.passed = submit.doubt === "none" ? "no" : "by request";
			if (this.exit?.id === submit.id) this.#cancelExit();
			submit.mayLeave = !this.submits.some(({ place, since }) => place === submit.place && since === "edit");
			this.#begin(submit);
		}
	}

	/** @param {Submit} submit */
	#begin(submit) {
		if (this.exit?.isUnderWay) {
			this.commands.push({ type: "halt" }); // the next page would end the request, and hide its outcome
			this.exit = { id: this.exit.id, isUnderWay: false };
		}
		if (submit.since === "nothing") this.#follow(submit.place, submit);
		if (submit.isAutomatic) submit.isUnreached = true;
		this.failed = this.failed.filter((place) => place !== submit.place);
		for (const other of this.#othersInQueue(submit)) other.isLast = false;
		submit.isLast = true;
		this.commands.push({ type: "begin", id: submit.id });
		if (!submit.needsUpload) return this.#enqueue(submit);
		this.#moveToEnd(submit);
		submit.state = "uploading";
		this.commands.push({ type: "upload", id: submit.id });
	}

	/** Notes that a form has a newer submit than those so far. @param {number} place @param {Submit} [newer] */
	#follow(place, newer) {
		for (const other of this.submits) if (other !== newer && other.place === place) other.since = "submit";
	}

	/** Puts a submit at the end of its queue, but before those that wait for it. @param {Submit} submit */
	#endUpload(submit) {
		const behind = this.submits.filter((other) => other.state === "queued" && this.#precedes(submit, other));
		submit.needsUpload = false;
		submit.isLast = true;
		for (const one of [submit, ...behind]) this.#enqueue(one);
	}

	/** @param {Submit} submit */
	#enqueue(submit) {
		this.#moveToEnd(submit);
		submit.state = "queued";
	}

	/** Sends each submit that has no unanswered one before it. */
	sendDue() {
		for (const submit of this.submits) {
			if (submit.state !== "queued" || this.submits.some((other) => this.#precedes(other, submit))) continue;
			submit.state = "sent";
			this.commands.push({ type: "post", id: submit.id });
		}
	}

	/** @param {Submit} submit @param {Reply} reply @param {boolean} isRepeat the server had the key already */
	#reply(submit, reply, isRepeat) {
		if (submit.isAutomatic) submit.isUnreached = reply === "none";
		if (reply === "unclear") this.#addDoubt(submit);
		const isNotPerformed = reply === "declined" || reply === "redirect";
		if (reply === "none" || reply === "unclear" || (isNotPerformed && submit.doubt !== "none")) {
			return this.#becomeUnknown(submit);
		}
		if (reply === "file") {
			Object.assign(submit, { state: "accepted", doubt: "none" }); // the form keeps its entries
			this.commands.push({ type: "conclude", id: submit.id, status: "accepted", wasDoneBefore: false });
			return;
		}
		if (submit.state !== "uploading") {
			for (const other of this.#othersInQueue(submit)) if (other.state === "unknown") other.passed = "by answer";
		}
		if (reply === "accepted" || reply === "next page") return this.#accept(submit, reply === "next page", isRepeat);
		if (reply === "redirect") submit.state = "redirected";
		else submit.state = reply === "wrong fields" && submit.doubt === "other entries" ? "unsettled" : "refused";
		this.#fail(submit, "refused");
	}

	/** @param {Submit} submit @param {boolean} hasNextPage @param {boolean} isRepeat */
	#accept(submit, hasNextPage, isRepeat) {
		// Its effect lies before that of other submits, which may have undone it.
		const wasDoneBefore = isRepeat && submit.passed !== "no";
		if (!isRepeat && submit.state === "sent") this.#pass(submit);
		submit.doubt = "none";
		submit.state = hasNextPage && !wasDoneBefore ? "leaving" : "accepted";
		// The newest next page counts, but a redirect precedes it: it usually leads to a sign-in.
		if (submit.state === "leaving" && (!this.exit || this.#isNextPage(this.exit.id))) {
			this.exit = { id: submit.id, isUnderWay: false };
		}
		if (wasDoneBefore || (hasNextPage && !submit.mayLeave)) this.failed = [...this.failed, submit.place];
		for (const other of this.submits.filter((other) => !isBusy(other) && other.place === submit.place)) {
			if (submit.since === "submit") continue;
			if (other.state === "unsettled") this.#remove(other);
			else other.action = ""; // the form is reset, so later entries are no correction
		}
		this.commands.push({ type: "conclude", id: submit.id, status: "accepted", wasDoneBefore });
		if (wasDoneBefore) submit.leadsAway = false;
		for (const other of this.submits.filter((other) => submit.leadsAway && sharesOpening(other, submit))) {
			// A request that may have been made needs its outcome.
			if (/^(uploading|queued)$/.test(other.state) && other.doubt === "none") this.#drop(other, submit);
		}
	}

	/** The submits that wait for one that is not known are not sent, and are not known either. @param {Submit} submit */
	#becomeUnknown(submit) {
		const behind = this.submits.filter((other) => other.state === "queued" && this.#precedes(submit, other));
		submit.state = "unknown";
		this.#fail(submit, "unknown");
		for (const other of behind) if (other.state === "queued") this.#becomeUnknown(other);
	}

	/** @param {Submit} submit @param {"refused" | "unknown"} status */
	#fail({ id, place }, status) {
		this.failed = [...this.failed, place];
		this.commands.push({ type: "conclude", id, status, wasDoneBefore: false });
	}

	/** @param {number} place */
	#edit(place) {
		for (const submit of this.submits) if (submit.place === place && submit.since === "nothing") submit.since = "edit";
	}

	/** @param {number} id of the submit that leads to another page */
	#isNextPage(id) {
		return this.submits.some((submit) => submit.id === id && submit.state === "leaving");
	}

	/** Goes to the next page once all submits have a result. */
	leaveIfDue() {
		if (!this.exit || this.exit.isUnderWay) return;
		if (this.submits.some(isOpen)) return;
		const { id } = this.exit;
		const isNextPage = this.#isNextPage(id);
		if (isNextPage && this.submits.some(({ state }) => state === "redirected")) return; // that one is about to depart
		if (isNextPage && this.failed.length) {
			this.commands.push({ type: "offer", id });
			this.#endExit();
		} else {
			this.exit = { id, isUnderWay: true };
			this.commands.push({ type: "go", id });
		}
	}

	/** @param {boolean} isCertain if not, an equal submit is reported as a repeat until this one has expired */
	#stay(isCertain) {
		// A further submit does not halt a visit, so that can end while the exit waits.
		if (!this.exit || !(this.exit.isUnderWay || this.#isNextPage(this.exit.id))) return;
		for (const submit of isCertain ? [] : this.submits) {
			if (submit.state === "leaving")
				Object.assign(submit, { doubt: "same entries", passed: "by request", action: "" });
		}
		this.#endExit();
	}

	#cancelExit() {
		if (this.exit?.isUnderWay) this.commands.push({ type: "halt" });
		this.#endExit();
	}

	/** Ends the submits that have waited for another page. */
	#endExit() {
		this.exit = null;
		for (const submit of this.submits) {
			if (submit.state === "redirected") this.#remove(submit);
			if (submit.state !== "leaving") continue;
			submit.state = "accepted";
			this.commands.push({ type: "reset", id: submit.id });
		}
	}

	/** Reports whether a submit keeps another one from being sent. @param {Submit} a @param {Submit} b */
	#precedes(a, b) {
		if (this.submits.indexOf(a) >= this.submits.indexOf(b)) return false;
		if (a.isAutomatic && !b.isAutomatic) return isOpen(a); // the handler must find the entries committed
		if (a.state === "stored") return (!!b.inherits && a.place === b.place) || sharesOpening(b, a);
		return (a.state === "queued" || a.state === "sent") && sharesQueue(a, b);
	}

	/** Notes that a request may have been carried out. @param {Submit} submit */
	#addDoubt(submit) {
		if (submit.doubt === "none") submit.doubt = "same entries";
		this.#pass(submit);
	}

	/** Notes that a submit may have had its effect after those that are not known. @param {Submit} submit */
	#pass(submit) {
		for (const other of this.#othersInQueue(submit)) {
			if (other.doubt !== "none" && other.state !== "stored" && other.passed === "no") other.passed = "by request";
		}
	}

	/** @param {Submit} submit */
	#othersInQueue(submit) {
		return this.submits.filter((other) => other !== submit && sharesQueue(other, submit));
	}

	/** @param {Submit} submit */
	#remove(submit) {
		this.submits = this.submits.filter((other) => other !== submit);
	}

	/** @param {Submit} submit */
	#moveToEnd(submit) {
		this.#remove(submit);
		this.submits.push(submit);
	}
}
