// What the test calls. It joins the files of this folder into one script, which runs before those of each page.

/** @type {{number: number, isDone: Promise<boolean>} | undefined} the newest call of settle */
let settling;

window.probe = {
	view: describeView,
	traverse,

	/** @param {Fate} fate */
	setFate(fate) {
		network.fate = fate;
	},

	/** Reports whether a click on a control would reach it. @param {string} selector */
	aim(selector) {
		const control = document.querySelector(selector);
		if (site.scrolls) control.scrollIntoView({ block: "nearest", behavior: "instant" });
		const { x, y, width, height } = control.getBoundingClientRect();
		hand.point = { x: x + width / 2, y: y + height / 2 };
		return control.contains(document.elementFromPoint(hand.point.x, hand.point.y));
	},

	prepareSecondClick: () => hand.prepareSecondClick(),

	/** Makes the next presses those of one held key. */
	holdKey() {
		hand.heldPresses = 0;
	},

	releaseKey: () => hand.releaseKey(),

	/** Moves the focus as Tab does, after which an Enter is no repeat. @param {string} selector */
	focus(selector) {
		const control = document.querySelector(selector);
		if (control === document.activeElement) return;
		document.documentElement.dispatchEvent(new KeyboardEvent("keydown", { key: "Tab", bubbles: true }));
		control.focus();
	},

	/** Enters a word with one input event. @param {string} selector @param {string} word @param {boolean} replaces */
	type(selector, word, replaces) {
		const field = document.querySelector(selector);
		const { value } = field;
		field.focus();
		field.setSelectionRange(replaces ? 0 : value.length, value.length);
		document.execCommand("insertText", false, word);
	},

	isDisconnected: () => !network.socket || network.socket.hasEnded,

	holdPushes() {
		network.holdsPushes = true;
	},

	/** Lets the oldest or the newest late request or answer pass. Without any, the pushes do. @param {boolean} isNewest */
	release(isNewest) {
		if (network.held.length) network.ready.push(isNewest ? network.held.pop() : network.held.shift());
		else network.holdsPushes = false;
	},

	/**
	 * Lets time pass, and all requests and pushes that are not late. The test repeats the call until it gets true, also
	 * in the next document.
	 * @param {number} number is the same in those calls
	 * @param {number} ms
	 * @param {number} commits that the server has made
	 */
	async settle(number, ms, commits) {
		hand.endClick();
		if (whereabouts !== "here" || document.readyState !== "complete" || isClosing()) return false;
		network.commits = Math.max(network.commits, commits);
		if (settling?.number !== number) settling = { number, isDone: runUntil(clock.now + ms) };
		if (await settling.isDone) return true;
		settling = undefined;
		return false;
	},
};

/** @param {number} end @returns {Promise<boolean>} false if the page is being left */
async function runUntil(end) {
	do {
		await nextTask();
		if (whereabouts !== "here") return false;
	} while ((await network.passNext()) || clock.runNext(end));
	clock.now = end;
	await realFetch("/ping"); // a browser can take this long to begin a load that a script has asked for
	return whereabouts === "here";
}
