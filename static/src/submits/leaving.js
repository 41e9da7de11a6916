// Goes to the page that follows a submit, and finds out if this page stays after all. Browsers report a cancelled load
// only through the Navigation API, and a download not at all.

import { announce } from "../page/events.js";
import { isDownload } from "./download.js";

const SUSPECT = 1000; // ms after which the client asks what kind of answer the next address has
const OVERDUE = 10000; // ms after that answer at which the browser would have shown the page
const UNKNOWN = 30000; // ms for which the form waits if the client cannot ask

/** One attempt to leave the page. */
export class Departure {
	#watch = new AbortController();
	#isLoading = false; // by the browser, and not by a visit
	#onStay;

	/** @param {() => void} onStay is called at most once: if the page stays, returns, or a visit has replaced it */
	constructor(onStay) {
		this.#onStay = onStay;
	}

	/** Goes to the next page, unless the application prevents it. @param {URL} url */
	toNext(url) {
		let isVisit = false;
		this.#on(window, "lockstep-visit-start", () => {
			isVisit = true;
		});
		this.#on(window, "lockstep-visit-end", (event) => {
			if (/** @type {CustomEvent} */ (event).detail.byBrowser) queueMicrotask(() => this.#watchLoad(url));
			else this.#stay();
		});
		const isAllowed = announce(document, "navigate", { url: url.href }, { cancelable: true });
		if (isAllowed) this.load(() => location.assign(url), url);
		else if (!isVisit) this.#stay();
	}

	/** @param {() => void} start makes the browser load another page @param {URL} [url] of that page, if it is known */
	load(start, url) {
		const isFragment = url?.hash && url.href.split("#")[0] === location.href.split("#")[0];
		start();
		if (isFragment) this.#stay();
		else this.#watchLoad(url);
	}

	/** Stops the load, and ends the attempt without a call of onStay. */
	halt() {
		this.#watch.abort();
		if (this.#isLoading) stop();
	}

	/** @param {URL} [url] */
	#watchLoad(url) {
		const navigation = /** @type {{navigation?: EventTarget}} */ (window).navigation;
		this.#isLoading = true;
		this.#on(window, "pageshow", (event) => /** @type {PageTransitionEvent} */ (event).persisted && this.#stay());
		// A load is also cancelled by another one, which the form then waits for.
		let others = 0;
		this.#on(navigation, "navigate", (event) => {
			if (!(/** @type {any} */ (event).destination.sameDocument)) others++;
		});
		this.#on(navigation, "navigateerror", () => {
			const before = others;
			this.#after(0, () => others === before && this.#stay());
		});
		if (url?.origin === location.origin) this.#after(SUSPECT, () => this.#examine(url));
		else this.#after(UNKNOWN, () => this.#stay());
	}

	/** Requests the next page once more. Its headers show whether it replaces this one. @param {URL} url */
	async #examine(url) {
		const headers = { Accept: "text/html", "Lockstep-Background": "1" };
		const signal = this.#watch.signal;
		const response = await fetch(url, { headers, cache: "no-store", mode: "same-origin", signal }).catch(() => {});
		response?.body?.cancel().catch(() => {});
		if (response && (response.status === 204 || isDownload(response))) this.#stay();
		else this.#after(response && !("navigation" in window) ? OVERDUE : UNKNOWN, () => this.#stay());
	}

	#stay() {
		if (this.#watch.signal.aborted) return;
		this.#watch.abort();
		this.#onStay();
	}

	/** @param {EventTarget | undefined} target @param {string} type @param {(event: Event) => unknown} listener */
	#on(target, type, listener) {
		target?.addEventListener(type, listener, { signal: this.#watch.signal });
	}

	/** @param {number} wait ms @param {() => unknown} run */
	#after(wait, run) {
		setTimeout(() => this.#watch.signal.aborted || run(), wait);
	}
}
