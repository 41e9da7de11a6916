// Follows the submits that htmx and Turbo send, through the events of each library. ordinary.js says what they get.

import { showAfterLoad } from "./missed.js";
import { beginSubmit, isAccepted, noteSubmitEvent } from "./ordinary.js";
import { refreshBusy } from "./submit.js";

/** @typedef {import("./ordinary.js").OrdinarySubmit} OrdinarySubmit */

// The events after which the page shows an answer. After a load of another page, pageshow means that Back has restored this one.
const LOADED = ["pageshow"];
const SWAPPED = ["htmx:afterSwap", "htmx:after:swap"];
const RENDERED = [...LOADED, "turbo:render", "turbo:frame-render", "turbo:frame-missing"];

/** @type {WeakMap<object, OrdinarySubmit | undefined>} by the ctx of htmx 4, or the formSubmission of Turbo */
const submits = new WeakMap();
/** @type {WeakMap<object, Event>} by Turbo's fetchResponse. It is prevented if a stream or the application shows the answer. */
const responseEvents = new WeakMap();

/** Returns the events that follow if the headers of an answer make htmx get another page. @param {(name: string) => unknown} header */
function awaitedAfter(header) {
	if (header("HX-Redirect") || header("HX-Refresh") === "true") return LOADED;
	return header("HX-Location") ? SWAPPED : [];
}

/** @param {{headers: object}} request @returns {import("./ordinary.js").Request["setHeader"]} */
const headerSetter = (request) => (name, value) => Object.assign(request.headers, { [name]: value });

/** Turbo has no queue: like a browser, it cancels the open request. @param {SubmitEvent} event */
function onSubmit(event) {
	if ("htmx" in window) noteSubmitEvent(event);
}

/** @param {any} event htmx:beforeSend */
function onHtmx2Request({ detail }) {
	const { xhr, requestConfig } = detail;
	if (!requestConfig) return; // an extension of htmx 4 imitates the event
	const { elt: source, verb: method, path: address, formData: data, triggeringEvent: trigger } = requestConfig;
	const submit = beginSubmit({ source, method, address, data, trigger, setHeader: xhr.setRequestHeader.bind(xhr) });
	if (!submit) return;
	const onEnd = () => {
		const { status, response: text, responseURL } = xhr;
		const isSwapping = detail.target.matches(".htmx-swapping"); // the swap has a delay or a transition
		submit.end(status, isSwapping ? SWAPPED : awaitedAfter((name) => xhr.getResponseHeader(name)));
		if (isSwapping) return;
		const isRedirected = responseURL !== submit.url.href.split("#")[0];
		submit.report({ status, text, type: xhr.getResponseHeader("Content-Type"), isRedirected });
	};
	for (const type of ["load", "error", "timeout"]) xhr.addEventListener(type, onEnd); // after the handlers of htmx
	xhr.addEventListener("abort", () => submit.close(false));
}

/** @param {any} event htmx:before:request */
function onHtmx4Request({ detail: { ctx }, defaultPrevented }) {
	if (defaultPrevented || !ctx?.request) return;
	const { method, action: address, body: data } = ctx.request;
	const { sourceElement: source, sourceEvent: trigger } = ctx;
	const setHeader = headerSetter(ctx.request);
	submits.set(ctx, beginSubmit({ source, method, address, data, trigger, setHeader, hasEarlierEntries: true }));
}

/** @param {any} event htmx:finally:request */
function onHtmx4End({ detail: { ctx } }) {
	const submit = submits.get(ctx);
	if (!submit) return;
	const { signal } = ctx.request;
	if (signal.aborted && signal.reason !== "timeout") return submit.close(false);
	const isLost = ctx.text === undefined && ctx.status.startsWith("error");
	const { status = 0, headers, redirected: isRedirected } = (!isLost && ctx.response?.raw) || {};
	const awaited = awaitedAfter((name) => headers?.get(name));
	submit.end(status, awaited);
	// The fields of hx-disable are disabled until just after this event.
	queueMicrotask(() => submit.report({ status, text: ctx.text, type: headers?.get("Content-Type"), isRedirected }));
}

/** @param {any} event turbo:submit-start */
function onTurboRequest({ detail: { formSubmission } }) {
	const { formElement: source, method, action: address, body: data } = formSubmission;
	const setHeader = headerSetter(formSubmission.fetchRequest);
	submits.set(formSubmission, beginSubmit({ source, method, address, data, setHeader }));
}

/** @param {any} event turbo:submit-end, which has no success if the request was cancelled */
async function onTurboEnd({ detail: { formSubmission, success, fetchResponse } }) {
	const submit = submits.get(formSubmission);
	if (!submit) return;
	// Turbo reports no result for the status 200 without a redirect, but the request has a response then.
	const response = fetchResponse?.response ?? (await formSubmission.fetchRequest.response?.catch(() => {}));
	if (!response && success === undefined) return submit.close(false);
	const { status = 0, headers, redirected: isRedirected } = response ?? {};
	const isTaken = responseEvents.get(fetchResponse)?.defaultPrevented;
	const isRendered = (isRedirected || (success && submit.changesRows)) && !isTaken && fetchResponse?.isHTML;
	submit.end(status, isRendered ? RENDERED : []);
	const type = headers?.get("Content-Type");
	if (isAccepted(status) || isTaken) return;
	const watch = new AbortController();
	const swapped = turboSwap(response, watch.signal);
	const text = await response
		?.clone()
		.text()
		.catch(() => "");
	const isReloading = text && fetchResponse.isHTML && (await swapped) === "turbo:reload";
	watch.abort();
	const reason = submit.report({ status, text, type, isRedirected });
	if (reason && isReloading) showAfterLoad(reason);
}

/**
 * Waits until Turbo has shown or dropped the HTML of a refusal. It reloads the page if the HTML lacks the elements with
 * data-turbo-track. If the HTML lacks the frame, Turbo would replace the form with "Content missing", so that is prevented.
 * @param {Response} response
 * @param {AbortSignal} signal
 * @returns {Promise<string>} the type of Turbo's event
 */
function turboSwap(response, signal) {
	return new Promise((resolve) => {
		const onEvent = (/** @type {any} */ event) => {
			const about = event.detail?.response ?? event.detail?.fetchResponse?.response ?? response;
			if (about !== response) return;
			if (event.type === "turbo:frame-missing") event.preventDefault();
			resolve(event.type);
		};
		for (const type of ["turbo:render", "turbo:reload", "turbo:frame-render", "turbo:frame-missing"]) {
			addEventListener(type, onEvent, { signal });
		}
	});
}

/** Called once. The listeners are on window, so they run after the application's, which can change or prevent a request. */
export function watchNeighbours() {
	addEventListener("submit", onSubmit, true);
	addEventListener("htmx:beforeSend", onHtmx2Request);
	addEventListener("htmx:before:request", onHtmx4Request);
	addEventListener("htmx:finally:request", onHtmx4End);
	addEventListener("turbo:submit-start", onTurboRequest);
	addEventListener(
		"turbo:before-fetch-response",
		(/** @type {any} */ event) => responseEvents.set(event.detail.fetchResponse, event),
		true,
	);
	addEventListener("turbo:submit-end", onTurboEnd);
	// After Back, both show a copy of the page, which can have been taken during a submit of this client.
	for (const type of ["htmx:historyRestore", "turbo:render"]) addEventListener(type, refreshBusy);
}
