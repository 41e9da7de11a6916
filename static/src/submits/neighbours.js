// Sends the forms that hx-boost or Turbo is about to send. Their own request would reuse the key of the rendering, and
// they would drop a refusal or a lost answer. The client takes over at their last event before the request, so their
// triggers, confirmations, headers and values still apply. After an acceptance, they show what they would have shown
// after the redirect. A form with hx-post stays with htmx: see hxpost.js.

import { addedHeaders, addressOf } from "../forms/request.js";
import { dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { findHtmx } from "../updates/htmx.js";
import { scopeOf } from "../updates/places.js";
import { htmx2Observer, htmx4Observer, turboObserver } from "./observers.js";
import { isOwnSubmit, refreshBusy, send } from "./submit.js";

/** @typedef {import("./submission.js").Sequel} Sequel */

/**
 * @typedef {object} HtmxRequest what the versions of htmx have in common
 * @property {any} form the element that has triggered it, which can also be a link
 * @property {HTMLElement | null} [submitter]
 * @property {string} method
 * @property {string} address
 * @property {Record<string, any>} headers
 * @property {[string, unknown][]} entries
 * @property {{target?: Element, swap?: string, select?: string, selectOOB?: string}} placement of the answer
 * @property {string} [push] the value of hx-push-url
 * @property {import("./submission.js").Observer} observer
 */

/** Matches the headers that describe the other library's request, and do not come from the application. */
const OWN_HEADER = /^(hx-|turbo-|accept$|content-type$)/i;

/** @type {WeakMap<EventTarget, HTMLElement | null>} the button of each form's last submit */
const submitters = new WeakMap();

/** @type {Promise<unknown>} the last swap by htmx. Each waits for the one before it, because htmx drops some concurrent ones. */
let lastSwap = Promise.resolve();

/** Handles the last event of htmx 1 and 2. @param {any} event */
function onHtmx2Request(event) {
	const { requestConfig, target } = event.detail;
	if (!requestConfig) return; // htmx 4 imitates the event for older listeners
	const { verb, path, headers, parameters, formData, triggeringEvent } = requestConfig;
	const form = event.target;
	const inherited = (/** @type {string} */ name) => {
		const owner = dom(dom(form).closest(`[${name}],[data-${name}]`));
		const value = owner?.getAttribute(name) ?? owner?.getAttribute(`data-${name}`);
		return value === "unset" ? undefined : value;
	};
	/** @type {(entry: [string, unknown]) => [string, unknown][]} */
	const flatten = ([name, values]) => [values].flat().map((value) => [name, value]);
	const sendForm = takeFromHtmx(event, {
		form,
		submitter: triggeringEvent?.submitter,
		method: verb,
		address: path,
		headers,
		entries: formData ? [...formData] : Object.entries(parameters).flatMap(flatten),
		placement: {
			target,
			swap: inherited("hx-swap"),
			select: inherited("hx-select"),
			selectOOB: inherited("hx-select-oob"),
		},
		push: inherited("hx-push-url"),
		observer: htmx2Observer(form, event.detail),
	});
	sendForm?.();
}

/** Handles the last event of htmx 4. @param {any} event */
function onHtmx4Request(event) {
	const { sourceElement, request, target, swap, select, selectOOB, push } = event.detail.ctx;
	const sendForm = takeFromHtmx(event, {
		form: sourceElement,
		submitter: request.submitter,
		method: request.method,
		address: request.action,
		headers: request.headers,
		entries: request.body instanceof FormData || request.body instanceof URLSearchParams ? [...request.body] : [],
		placement: { target, swap, select, selectOOB },
		push,
		observer: htmx4Observer(sourceElement, event.detail.ctx),
	});
	// The fields of hx-disable are disabled until just after this event.
	if (sendForm) addEventListener("htmx:finally:request", () => queueMicrotask(sendForm), { once: true });
}

/**
 * Cancels a request of htmx if it is the boosted submit of a form of views.Form.
 * @param {Event} event
 * @param {HtmxRequest} request
 * @returns {(() => void) | undefined} sends the form
 */
function takeFromHtmx(event, request) {
	const { form, submitter = null, method, address, headers, entries, observer } = request;
	if (event.defaultPrevented || !headers["HX-Boosted"] || !/^post$/i.test(method)) return;
	if (!isOwnSubmit(form, submitter)) return;
	const addresses = [addressOf(form), addressOf(form, submitter)].map(({ href }) => href.split("#")[0]);
	if (!addresses.includes(new URL(address, document.baseURI).href.split("#")[0])) return;
	event.preventDefault();
	keepHeaders(form, headers);
	return () =>
		send(form, { submitter, values: addedValues(form, submitter, entries), sequel: htmxSequel(request), observer });
}

/**
 * Returns what hx-vals and hx-include have added to the entries of a form, if anything.
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} submitter
 * @param {HtmxRequest["entries"]} entries
 */
function addedValues(form, submitter, entries) {
	const own = new FormData(form, submitter);
	/** @type {Map<string, string[]>} */
	const added = new Map();
	for (const [name, value] of entries) {
		const isOwn = name.startsWith("_ls_") || value instanceof File || own.get(name) instanceof File;
		if (!isOwn) added.set(name, [...(added.get(name) ?? []), String(value)]);
	}
	const describe = (/** @type {unknown[]} */ values) => JSON.stringify([...values].sort());
	for (const [name, values] of added) if (describe(values) === describe(own.getAll(name))) added.delete(name);
	return added.size ? Object.fromEntries(added) : undefined;
}

/** @param {HtmxRequest} request @returns {Sequel | undefined} */
function htmxSequel(request) {
	const { form, placement, push } = request;
	if (!findHtmx()) return;
	const changesAddress = String(push) !== "false";
	const isLive = !!scopeOf(form);
	const isPart = !changesAddress && placement.target !== document.body;
	return {
		isPart,
		pageOfForm: isPart ? renderedAt(form) : undefined,
		shows: (isHere) => (isHere ? !isLive : !changesAddress),
		show(url) {
			const page = openPage();
			const swapped = lastSwap.then(() => fetchAndSwap(url, request, page));
			lastSwap = swapped.catch(() => {}); // htmx reports its errors
			return swapped;
		},
	};
}

const openPage = () => location.pathname + location.search;

/** Lets htmx swap in an address, unless the user has left a page. @param {URL} url @param {HtmxRequest} request @param {string} page */
async function fetchAndSwap(url, request, page) {
	const { target } = request.placement;
	const now = dom(target)?.isConnected ? target : document.getElementById(target ? attribute(target, "id") : "");
	if (!now || openPage() !== page) return;
	const headers = { ...request.headers }; // this object identifies the request in the events of htmx
	const watch = new AbortController();
	const dropIfLeft = (/** @type {any} */ event) => {
		const options = event.detail.etc ?? event.detail.ctx;
		if (options?.headers === headers && openPage() !== page) event.preventDefault();
	};
	for (const type of ["htmx:beforeOnLoad", "htmx:after:request"]) {
		addEventListener(type, dropIfLeft, { capture: true, signal: watch.signal });
	}
	try {
		await findHtmx().ajax("GET", url.href, { ...request.placement, target: now, headers });
	} finally {
		watch.abort();
	}
}

/** Handles the last event of Turbo, which then waits for a call of resume that never comes. @param {any} event */
function onTurboRequest(event) {
	const form = event.target;
	const submitter = submitters.get(form);
	if (event.defaultPrevented || !(form instanceof HTMLFormElement) || !isOwnSubmit(form, submitter)) return;
	event.preventDefault();
	const { headers } = event.detail.fetchOptions;
	keepHeaders(form, headers);
	const observer = turboObserver(form, submitter, event.detail);
	send(form, { submitter, sequel: turboSequel(form, headers["Turbo-Frame"]), observer });
}

/** @param {HTMLFormElement} form @param {string} [frame] the id of the form's target @returns {Sequel | undefined} */
function turboSequel(form, frame) {
	const { Turbo } = /** @type {any} */ (window);
	if (!Turbo) return;
	Turbo.cache.clear(); // as Turbo does for its own submits
	const isLive = !frame && !!scopeOf(form);
	const visit = (/** @type {URL} */ url, /** @type {object} */ options) =>
		new Promise((resolve) => {
			addEventListener(frame ? "turbo:frame-load" : "turbo:load", resolve, { once: true });
			Turbo.visit(url.href, frame ? { frame } : { ...options, shouldCacheSnapshot: false });
		});
	return {
		isPart: !!frame,
		pageOfForm: frame && renderedAt(form),
		shows: (isHere) => !isHere || !isLive,
		show: (url, isHere) => visit(url, { action: isHere ? "replace" : "advance" }),
		// A second request would miss a message that the application shows once.
		showFetched: (url, responseHTML) => visit(url, { response: { statusCode: 200, responseHTML } }),
	};
}

/** Returns the address at which a form was rendered, if that is a fragment's. Its key has it. @param {Element} form */
function renderedAt(form) {
	const encoded = dom(form).querySelector("input[name=_ls_key]")?.value.split(".")[2] ?? "";
	const address = atob(encoded.replaceAll("-", "+").replaceAll("_", "/"));
	// A proxy can strip a prefix from the address of the page.
	return (location.pathname + location.search).endsWith(address) ? undefined : address;
}

/** Keeps the application's headers, such as a token against CSRF. @param {Element} form @param {Record<string, any>} headers */
function keepHeaders(form, headers) {
	const kept = Object.entries(headers).filter(([name, value]) => value != null && !OWN_HEADER.test(name));
	addedHeaders.set(attribute(form, "data-ls-form"), Object.fromEntries(kept));
}

/** Called once. The listeners are on window, so they run after the application's, which can prevent a request. */
export function watchNeighbours() {
	addEventListener("htmx:before-request", onHtmx2Request); // follows htmx:beforeRequest
	addEventListener("htmx:before:request", onHtmx4Request);
	addEventListener("turbo:before-fetch-request", onTurboRequest);
	addEventListener("submit", ({ target, submitter }) => target && submitters.set(target, submitter), true);
	// After Back, both show a copy of the page, which can have been taken during a submit.
	for (const type of ["htmx:historyRestore", "turbo:render"]) addEventListener(type, refreshBusy);
}
