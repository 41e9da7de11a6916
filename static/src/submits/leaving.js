// Goes to the page that follows a submit, and finds out if this page stays after all. Browsers report a cancelled load
// only through the Navigation API, and a download not at all.

import { announce } from "../page/events.js";
import { fetchWaitingFlash } from "../page/flash_cookie.js";
import { withStorage } from "./missed.js";

const FRAGMENT = "lockstep:fragment"; // in the tab's storage: the address of the next page that is being reloaded
const PATIENCE = 10000; // ms after which a page that is still there probably stays

/** Makes the browser load a page. For a fragment of the open page, it would only scroll. @param {URL} url */
function loadPage(url) {
	const onlyScrolls = url.href.includes("#") && url.href.split("#")[0] === location.href.split("#")[0];
	location.assign(url);
	if (!onlyScrolls) return;
	withStorage((storage) => storage.setItem(FRAGMENT, url.href));
	location.reload();
}

/** Goes to the fragment of a next page that a reload has brought. The browser restores the old position instead. Called once. */
export function watchFragment() {
	withStorage((storage) => {
		const isDue = storage.getItem(FRAGMENT) === location.href;
		storage.removeItem(FRAGMENT);
		if (isDue)
			addEventListener("pageshow", () => setTimeout(() => location.hash && location.replace(location.href)), {
				once: true,
			});
	});
}

/** One attempt to leave the page. */
export class Departure {
	#watch = new AbortController();
	#isLoading = false; // by the browser, and not by a visit
	#onStay;

	/**
	 * @param {(isCertain: boolean) => void} onStay is called at most once: if the page stays, returns, or a visit has
	 *     replaced it. If it is not certain, the next page can still come.
	 */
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
			if (/** @type {CustomEvent} */ (event).detail.byBrowser) queueMicrotask(() => this.#watchLoad());
			else this.#stay(true);
		});
		if (!announce(document, "navigate", { url: url.href }, { cancelable: true })) {
			if (!isVisit) this.#stay(true);
		} else this.load(() => loadPage(url));
	}

	/** @param {() => void} start makes the browser load another page */
	load(start) {
		start();
		this.#watchLoad();
	}

	/** Reports whether a visit to the page is running. */
	get isVisiting() {
		return !this.#isLoading && !this.#watch.signal.aborted;
	}

	/** Stops the browser's load, and ends the attempt then. A visit goes on, because submits outlast it. */
	halt() {
		if (!this.#isLoading) return;
		this.abandon();
		stop();
	}

	/** Ends the attempt without a call of onStay. */
	abandon() {
		this.#isLoading = false;
		this.#watch.abort();
	}

	#watchLoad() {
		const navigation = /** @type {{navigation?: EventTarget}} */ (window).navigation;
		this.#isLoading = true;
		this.#on(window, "pageshow", (event) => /** @type {PageTransitionEvent} */ (event).persisted && this.#stay(true));
		// The error also precedes each further navigation, even history.replaceState, which lets the load go on.
		let navigations = 0;
		this.#on(navigation, "navigate", () => navigations++);
		this.#on(navigation, "navigateerror", () => {
			const before = navigations;
			setTimeout(() => navigations === before && this.#stay(true));
		});
		setTimeout(() => this.#stay(false), PATIENCE);
	}

	/** @param {boolean} isCertain */
	#stay(isCertain) {
		if (this.#watch.signal.aborted) return;
		this.#watch.abort();
		if (this.#isLoading) fetchWaitingFlash(isCertain);
		this.#isLoading &&= !isCertain;
		this.#onStay(isCertain);
	}

	/** @param {EventTarget | undefined} target @param {string} type @param {(event: Event) => unknown} listener */
	#on(target, type, listener) {
		target?.addEventListener(type, listener, { signal: this.#watch.signal });
	}
}
