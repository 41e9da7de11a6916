// The user of TestS43_RandomClicksAreStoredOnceAndInOrder. It plays each round to the application in the page's frame,
// and reports what it intended and what it was told. It knows only what a user sees, and the client's events.

const PATIENCE = 60000; // ms after which a wait fails the round
const LATE = 10000; // ms for which a submit that has outlived its page may be missing
const frame = /** @type {HTMLIFrameElement} */ (document.querySelector("iframe"));

/** The forms of desk b. All others belong to desk a. */
const OF_DESK_B = ["far"];
const WITH_NEXT_PAGE = ["edit", "buy"];
const UPLOAD = "upload";
const COUNTED = "like";

/**
 * @typedef {object} Intent one thing that the user wants to be stored; the type intent in Go describes the other fields
 * @property {string} form
 * @property {string} desk
 * @property {string} text
 * @property {boolean} isUpload
 * @property {boolean} [mayMerge]
 * @property {boolean} [isTold]
 * @property {boolean} [isConfirmed]
 * @property {boolean} [isOvertaken]
 * @property {boolean} [isAbandoned]
 * @property {boolean} [isNotInForm] its form lacks its entries, after a visit or for "Do it again"
 * @property {boolean} [mayBeAccepted] its form has reported an acceptance since, which can be that of another submit
 * @property {boolean} [isCancelled] the user has cancelled its newest upload
 */

/** Sends a command to the test. @param {string} path @param {unknown} [body] */
async function call(path, body) {
	for (;;) {
		// Some browsers end the requests of all frames when one navigates. All commands can be repeated.
		const text = await fetch(`/user/${path}`, { method: "PUT", body: JSON.stringify(body) })
			.then((response) => response.text())
			.catch(() => undefined);
		if (text !== undefined) return text ? JSON.parse(text) : undefined;
		await sleep(10);
	}
}

/** @param {number} ms */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param {HTMLFormElement} form @param {number} detail counts the clicks of a double click */
function clickSend(form, detail) {
	const click = new form.ownerDocument.defaultView.MouseEvent("click", { bubbles: true, cancelable: true, detail });
	form.querySelector("button.send").dispatchEvent(click);
}

class Round {
	/** @type {Intent[]} in the order of their first clicks */
	intents = [];
	/** @type {string[]} */
	trace = [];
	/** @type {string[]} */
	problems = [];
	/** @type {Set<Intent>} clicked, and their form has not been ready since */
	#open = new Set();
	/** @type {Map<string, Intent>} by form, in the current document */
	#latest = new Map();
	/** @type {Map<string, string | undefined>} by desk: the form whose submit is certainly the last of the queue */
	#lastOfQueue = new Map();
	/** @type {"shown" | "visiting" | "unloading"} */
	#page = "unloading";
	/** @type {Document | undefined} */
	#document;
	/** @type {() => void} ends the pause of #until */
	#wake = () => {};
	#clicked = ""; // the form of the last click, until the user types or an outcome is not known
	#isHolding = false;
	#outcomes = 0;
	#typed = 0;
	#commands = 0;
	#start = performance.now();
	#schedule;

	/** @param {{seed: number, hasVisits: boolean, hasSlowPage: boolean, steps: string[]}} schedule */
	constructor(schedule) {
		this.#schedule = schedule;
	}

	async play() {
		const { seed, steps } = this.#schedule;
		this.#document = frame.contentDocument;
		frame.onload = () => setTimeout(() => this.#watchPage());
		frame.contentWindow.location.replace(`/?seed=${seed}`);
		await this.#until("the first page", () => this.#page === "shown");
		for (const step of steps) {
			await this.#until("a page", () => frame.contentDocument === this.#document);
			this.#note(step);
			await this.#perform(...step.split(" "));
		}
		this.#note("the network heals");
		await this.#network("heal");
		await this.#settle();
		await this.#goBack();
		await this.#settle();
		for (let presses = 0; this.#offers()[0]; presses++) {
			if (presses > 2 * this.#schedule.steps.length) throw new Error("the offers do not end");
			this.#press(0);
			await this.#settle();
			await this.#goBack();
			await this.#settle();
		}
	}

	/** Performs a step. random_test.go lists them. @param {string} verb @param {string[]} words */
	async #perform(verb, ...words) {
		const [name, kind] = words;
		switch (verb) {
			case "enter":
				await this.#goBack();
				this.#clicked = "";
				this.#fill(name, kind);
				return this.#click(name, true);
			case "click":
				await this.#goBack();
				return this.#click(name);
			case "double":
				return this.#double();
			case "press":
				return this.#press(Number(name));
			case "cancel":
				return this.#cancel();
			case "hold":
			case "lose":
			case "release":
				return this.#network(verb, ...words);
			case "wait":
				return sleep(Number(name));
			case "until":
				return this.#awaitMoment(name);
			case "back":
				await this.#arrive();
				return this.#goBack();
			default:
				throw new Error(`unknown step ${verb}`);
		}
	}

	/** @param {string[]} words */
	async #network(...words) {
		const [verb] = words;
		if (verb === "release" && !this.#isHolding) return;
		if (verb === "hold" || verb === "release") this.#isHolding = verb === "hold";
		if (verb.startsWith("arrive") && !this.#schedule.hasSlowPage) return;
		await call("network", { number: ++this.#commands, words });
	}

	/** @param {string} text */
	#note(text) {
		this.#wake();
		this.trace.push(`${Math.round(performance.now() - this.#start)} ms: ${text}`);
	}

	/** @param {string} selector @returns {HTMLElement | null} */
	#find(selector) {
		return this.#document.querySelector(selector);
	}

	/** @param {string} name @returns {HTMLFormElement | null} */
	#form(name) {
		return this.#document.querySelector(`#${name}-form`);
	}

	/** @param {Element | null} [form] */
	#nameOf(form) {
		return form?.id?.replace("-form", "");
	}

	/** @param {string} name */
	#isBusy(name) {
		return this.#form(name)?.getAttribute("aria-busy") === "true";
	}

	/** @param {string} name */
	#unconfirmedOf(name) {
		return this.intents.filter(({ form, isConfirmed }) => form === name && !isConfirmed);
	}

	/** Returns the alert that the user connects with a form. @param {string} name */
	#alertOf(name) {
		return (this.#form(name) ?? this.#find("[data-ls-flash]"))?.querySelector("[role=alert]");
	}

	/** @param {string} what @param {() => unknown} isDone */
	async #until(what, isDone) {
		const end = performance.now() + PATIENCE;
		while (!isDone()) {
			if (performance.now() > end)
				throw new Error(`waited in vain for ${what}:\n${frame.contentDocument.body?.innerHTML}`);
			await new Promise((resolve) => {
				this.#wake = resolve;
				setTimeout(resolve, 100);
			});
			await sleep(0); // a user does not act within a task of the client
		}
	}

	#isIdle() {
		return !this.#find("form[aria-busy=true]");
	}

	/** @param {string} moment */
	async #awaitMoment(moment) {
		if (moment === "ready") return this.#settle();
		const before = this.#outcomes;
		await this.#network("release");
		const isOver = () => this.#page !== "shown" || this.#isIdle();
		await this.#until(moment, () => isOver() || (moment === "outcome" && this.#outcomes > before));
	}

	/** Waits until no form is busy, and no page is on its way. */
	async #settle() {
		await this.#network("release");
		do {
			await this.#until("all forms to be ready", () => this.#page !== "shown" || this.#isIdle());
			await this.#arrive();
		} while (this.#page !== "shown" || !this.#isIdle());
	}

	/** Lets the next page arrive if one is on its way. */
	async #arrive() {
		if (this.#page === "shown") return;
		await this.#network("arrive");
		await this.#until("the next page", () => this.#page === "shown");
		await this.#network("arrived");
	}

	/** Returns to the forms if the frame shows another page. */
	async #goBack() {
		while (!this.#form(COUNTED) || frame.contentDocument !== this.#document) {
			await this.#arrive();
			if (this.#form(COUNTED)) return;
			this.#note("  Back");
			frame.contentWindow.history.back();
			await this.#until("the page after Back", () => this.#page === "shown" && this.#form(COUNTED));
		}
	}

	/** Starts to watch a document that the frame has loaded. */
	#watchPage() {
		const { contentWindow: view, contentDocument: page } = frame;
		if (page === this.#document || page.readyState !== "complete") return;
		this.#note(`  loaded ${view.location.pathname}`);
		this.#document = page;
		this.#page = "shown";
		for (const memory of [this.#open, this.#latest, this.#lastOfQueue]) memory.clear();
		view.Math.random = () => 0.995; // shortens the client's backoff
		const stop = view.stop;
		view.stop = () => {
			this.#note("  stopped");
			this.#page = "shown";
			stop.call(view);
		};
		for (const type of ["accepted", "refused", "unknown"]) {
			view.addEventListener(`lockstep:${type}`, (event) => this.#onOutcome(event));
		}
		view.addEventListener("lockstep:navigate", () => this.#onNavigate(), true);
		view.addEventListener("lockstep:visit", () => {
			this.#note(`  visited ${view.location.pathname}`);
			for (const intent of this.#latest.values()) intent.isNotInForm = true;
			if (this.#page === "visiting") this.#page = "shown";
		});
		view.addEventListener("beforeunload", (event) => {
			if (frame.contentDocument !== this.#document) return;
			this.#note(`  unloading${event.defaultPrevented ? ", and the user agrees" : ""}`);
			this.#page = "unloading";
			if (event.defaultPrevented) for (const intent of this.#open) intent.isAbandoned = true;
		});
		view.addEventListener("error", (event) => this.problems.push(`exception: ${event.error?.stack} ${event.message}`));
		view.addEventListener("unhandledrejection", ({ reason }) =>
			this.problems.push(`rejection: ${reason} ${reason?.stack}`),
		);
		new MutationObserver(() => this.#look()).observe(page, {
			subtree: true,
			childList: true,
			attributeFilter: ["aria-busy"],
		});
	}

	#onNavigate() {
		this.#note("  navigate");
		if (!WITH_NEXT_PAGE.some((name) => this.#isBusy(name)))
			this.problems.push("no form is busy while the next page loads");
		if (this.#page !== "unloading") this.#page = this.#schedule.hasVisits ? "visiting" : "unloading";
	}

	/** @param {CustomEvent} event */
	#onOutcome({ target, detail }) {
		const name = this.#nameOf(target);
		const alert = this.#alertOf(name);
		this.#note(
			`  ${name ?? "document"} ${detail.status} ${detail.code ?? ""} ${alert ? `"${alert.textContent}"` : ""}`,
		);
		this.#outcomes++;
		const intent = this.#latest.get(name);
		// After an alert, "Send again" can be about an earlier submit of the form.
		const isItsOutcome = (!this.#isBusy(name) && !intent?.isTold) || this.#unconfirmedOf(name).length === 1;
		if (detail.status === "accepted" && intent && isItsOutcome && !alert && !intent.isCancelled)
			intent.isConfirmed = true;
		for (const one of this.#latest.values()) {
			one.mayBeAccepted ||= detail.status === "accepted" && (!name || one.form === name);
		}
		if (!name && alert) for (const open of this.#open) open.isTold = true;
		this.#look();
	}

	/** Takes note of alerts. */
	#look() {
		this.#wake();
		for (const intent of this.#open) {
			if (this.#alertOf(intent.form)) intent.isTold = true;
		}
	}

	/**
	 * Types a text that no other submit has. The server refuses those of the kind "bad".
	 * @param {string} name
	 * @param {string} kind
	 */
	#fill(name, kind) {
		const { elements } = this.#form(name);
		const view = frame.contentWindow;
		elements.text.value = `${kind}-${name}-${++this.#typed}`;
		elements.text.dispatchEvent(new view.Event("input", { bubbles: true }));
		if (name !== UPLOAD) return;
		const chosen = new view.DataTransfer();
		chosen.items.add(new view.File(["some text"], "a.txt", { type: "text/plain" }));
		elements.file.files = chosen.files;
		elements.file.dispatchEvent(new view.Event("input", { bubbles: true }));
	}

	/** Clicks the submit button of a form, unless the user has nothing to send. @param {string} name */
	#click(name, isFilled = false) {
		const form = this.#form(name);
		const text = form.elements.text.value;
		const hasField = form.elements.text.localName === "input";
		const isBusy = this.#isBusy(name);
		const latest = this.#latest.get(name);
		const isEqual = !!latest && latest.text === text && name !== COUNTED;
		const press = () => {
			this.#clicked = name;
			form.ownerDocument.addEventListener("lockstep:unknown", () => (this.#clicked = ""), { once: true });
			clickSend(form, 1);
		};
		const mayBeReset = name === UPLOAD && this.#unconfirmedOf(name).length > 1; // a later upload can end first
		if (isBusy && latest && !latest.isNotInForm && !isFilled && !mayBeReset && text !== latest.text) {
			this.problems.push(`the busy form ${name} shows "${text}" in place of "${latest.text}"`);
		}
		if (!text || (name === UPLOAD && !form.elements.file.files[0])) return;
		const desk = OF_DESK_B.includes(name) ? "b" : "a";
		const isLast = this.#lastOfQueue.get(desk) === name;
		if (isEqual && isBusy && latest.isCancelled) {
			this.#note(`  click of ${text} while it is being cancelled`); // it either ends with the upload or starts another one
			return press();
		}
		if (isEqual && isBusy && isLast) {
			this.#note(`  second click of ${text}${this.#page === "shown" ? "" : " while leaving"}`);
			return press();
		}
		const isNewest = latest === this.intents.findLast((intent) => intent.desk === desk);
		if (isEqual && !isBusy && latest.isTold && !latest.mayBeAccepted && (hasField || isNewest)) {
			this.#note(`  tries ${text} again`);
			return this.#retry(latest, press);
		}
		this.#note(`  wants ${text}`);
		this.#intend({ form: name, desk, text, isUpload: name === UPLOAD, mayMerge: isEqual && isBusy }, press);
	}

	#double() {
		const form = this.#clicked && this.#clicked !== COUNTED && this.#form(this.#clicked);
		if (!form) return;
		this.#note(`  double click in ${this.#clicked}`);
		clickSend(form, 2);
	}

	/** @param {Intent} intent @param {() => void} press */
	#intend(intent, press) {
		for (const earlier of this.intents) earlier.isOvertaken ||= earlier.isTold && earlier.desk === intent.desk;
		this.intents.push(intent);
		this.#latest.set(intent.form, intent);
		const isAlone = intent.isUpload || !this.#isBusy(UPLOAD); // an upload joins its queue at any time
		this.#send(intent, press);
		if (intent.desk === "b" || isAlone) this.#lastOfQueue.set(intent.desk, intent.form);
		if (this.intents.some((other) => other.isTold && other.desk === intent.desk)) this.#checkLast(intent);
	}

	/** @param {Intent} intent @param {() => void} press */
	#retry(intent, press) {
		intent.isCancelled = intent.mayBeAccepted = false;
		this.#send(intent, press);
		this.#lastOfQueue.set(intent.desk, intent.form);
		this.#checkLast(intent);
	}

	/**
	 * Allows for submits of other forms that are sent again together with one, and may follow it.
	 * @param {Intent} intent
	 */
	#checkLast({ form, desk }) {
		const isOtherBusy = [...this.#latest.values()].some(
			(other) => other.desk === desk && other.form !== form && this.#isBusy(other.form),
		);
		if (isOtherBusy) this.#lastOfQueue.delete(desk);
	}

	/** @param {Intent} intent @param {() => void} press */
	#send(intent, press) {
		for (const open of this.#open) if (this.#form(open.form) && !this.#isBusy(open.form)) this.#open.delete(open);
		this.#lastOfQueue.delete(intent.desk);
		press();
		this.#open.add(intent);
	}

	/** Returns the buttons of alerts, without each "Do it again" that could mean several texts. */
	#offers() {
		const isClear = (/** @type {HTMLButtonElement} */ { form }) =>
			new Set(this.intents.filter((one) => one.isTold && one.form === this.#nameOf(form)).map(({ text }) => text))
				.size === 1;
		const repeats = [...this.#document.querySelectorAll("form [data-ls-repeat]")].filter(isClear);
		return [...this.#document.querySelectorAll("[data-ls-resend]"), ...repeats];
	}

	/** @param {number} number */
	#press(number) {
		const buttons = this.#offers();
		const button = buttons[number % buttons.length];
		if (button?.matches("[data-ls-repeat]")) this.#repeat(button);
		else if (button) this.#sendAgain(button);
	}

	/** @param {HTMLButtonElement} button */
	#sendAgain(button) {
		const name = this.#nameOf(button.closest("form"));
		this.#note(`  Send again in ${name ?? "the flash region"}`);
		const intent = this.#latest.get(name);
		if (intent) return this.#retry(intent, () => button.click());
		this.#lastOfQueue.clear();
		button.click();
	}

	/** @param {HTMLButtonElement} button */
	#repeat(button) {
		const { form, desk, text, isUpload } = this.intents.find(
			(one) => one.isTold && one.form === this.#nameOf(button.form),
		);
		this.#note(`  wants ${text} once more`);
		this.#intend({ form, desk, text, isUpload, isNotInForm: true }, () => button.click());
	}

	#cancel() {
		const button = this.#find("[data-ls-cancel]:not([hidden])");
		if (!button) return;
		this.#note("  cancels");
		for (const intent of this.#open) if (intent.isUpload) intent.isCancelled = intent.isTold = true;
		button.click();
	}
}

if (document.readyState !== "complete") await new Promise((resolve) => addEventListener("load", resolve));
for (let number = 0; ; number++) {
	const schedule = await call("schedule", number);
	if (!schedule) break;
	const round = new Round(schedule);
	await round.play().catch((error) => round.problems.push(String(error)));
	const report = (isFinal) => call("report", { number, isFinal, ...round });
	const end = performance.now() + LATE;
	while (!(await report(performance.now() > end))) await sleep(100);
}
