// Dispatches the events of htmx and Turbo for a submit that this client sends in their place. Pages listen for them, for
// example to close a dialog.

import { dom } from "../page/dom.js";

/** @typedef {import("./submission.js").Observer} Observer */
/** @typedef {import("./submission.js").Outcome} Outcome */

/** Both libraries follow a redirect, and take it for a success. @param {Outcome} outcome */
const isSuccess = ({ status, code }) => status === "accepted" || code === "redirect";

/** Returns the HTTP status that stands for an outcome. @param {Outcome} outcome */
function statusOf(outcome) {
	if (isSuccess(outcome)) return 200;
	return outcome.status === "refused" ? 422 : 0;
}

/** If an update has removed the form, the body gets the event too. @param {Element} form @param {string} type @param {object} detail */
function dispatch(form, type, detail) {
	for (const target of dom(form).isConnected ? [form] : [form, document.body]) {
		dom(target).dispatchEvent(new CustomEvent(type, { bubbles: true, composed: true, detail }));
	}
}

/** @param {Element} form @param {any} request the detail of htmx:beforeRequest @returns {Observer} */
export function htmx2Observer(form, request) {
	const end = (/** @type {Outcome} */ outcome) => {
		const successful = isSuccess(outcome);
		Object.defineProperty(request.xhr, "status", { value: statusOf(outcome), configurable: true }); // it was never sent
		const detail = { ...request, successful, failed: !successful };
		for (const type of ["htmx:afterRequest", "htmx:after-request"]) dispatch(form, type, detail);
	};
	return { end, rendered: () => end({ status: "accepted" }) };
}

/** @param {Element} form @param {object} ctx of htmx:before:request @returns {Observer} */
export function htmx4Observer(form, ctx) {
	const end = (/** @type {Outcome} */ outcome) => {
		const response = { status: statusOf(outcome), headers: new Headers() };
		dispatch(form, "htmx:after:request", { ctx: { ...ctx, response, text: "" } });
	};
	return { end, rendered: () => end({ status: "accepted" }) };
}

/**
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null | undefined} submitter
 * @param {any} request the detail of turbo:before-fetch-request
 * @returns {Observer}
 */
export function turboObserver(form, submitter, { url, fetchOptions }) {
	let isStopped = false;
	const formSubmission = {
		formElement: form,
		submitter,
		method: "post",
		location: url,
		action: String(url),
		body: fetchOptions.body,
		stop() {
			isStopped = true;
		},
	};
	return {
		start() {
			dispatch(form, "turbo:submit-start", { formSubmission });
			if (isStopped) dispatch(form, "turbo:submit-end", { formSubmission });
			return !isStopped;
		},
		end: (outcome) => dispatch(form, "turbo:submit-end", { formSubmission, success: isSuccess(outcome) }),
	};
}
