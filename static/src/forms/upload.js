// Uploads the files of a submit, which then names them by handles.
//
// An upload is two requests to the form's address. The probe has the fields, and the size and the first bytes of each file. It
// gets the refusals, because a browser may not read an answer while it is sending. The second request has the files.

import { dom } from "../page/dom.js";
import { translate } from "../page/translate.js";
import { ask } from "./request.js";

const HEAD = 4096; // bytes from which the server detects a file's type
const STALL = 120_000; // ms without progress after which an upload has no answer

/** @typedef {{status: number, text: string}} Answer status 0: the user cancelled */
/** @typedef {{form: HTMLFormElement, url: URL | string, data: FormData, key: string, headers: Record<string, string>}} Submit */
/** @typedef {{name: string, file: File, id: string, handle: string}} Chosen a file in the field name; handle is "" until it is stored */

/** @type {WeakMap<HTMLFormElement, Map<string, string>>} handles of a form's last upload, so that a refused form sends no file again */
const uploaded = new WeakMap();

/**
 * Stores the chosen files of a form with data-ls-files, and replaces them in data by their handles.
 * @param {Submit} submit
 * @param {() => HTMLFormElement} findForm returns the form as the page has it now
 * @returns {Promise<Answer | null>} status 200 if the submit can go on, null if the server did not answer
 */
export async function upload(submit, findForm) {
	const { form, data } = submit;
	const chosen = chosenFiles(submit);
	const progress = new Progress(findForm);
	const probing = new AbortController();
	for (const signal of [progress.signal, AbortSignal.timeout(STALL)])
		signal.addEventListener("abort", () => probing.abort());
	try {
		const refused = (await probe(submit, chosen, probing.signal)) ?? (await store(submit, chosen, progress));
		if (refused) return [502, 503, 504].includes(refused.status) ? null : refused;
	} catch {
		return progress.signal.aborted ? { status: 0, text: "" } : null;
	} finally {
		progress.end();
	}
	uploaded.set(form, new Map(chosen.map(({ id, handle }) => [id, handle])));
	for (const [name, value] of [...data]) if (value instanceof File) data.delete(name);
	for (const { name, handle } of chosen) data.append(name, handle);
	return { status: 200, text: "" };
}

/**
 * Asks whether the server would take the files of one field, and stores nothing.
 * @param {Submit} submit
 * @param {string} name
 * @returns {Promise<string | undefined>} the error at that field
 */
export async function errorOf(submit, name) {
	const refused = await probe(
		submit,
		chosenFiles(submit).filter((chosen) => chosen.name === name),
		AbortSignal.timeout(STALL),
	);
	return (
		refused && JSON.parse(refused.text).error.fields.find((/** @type {any} */ { field }) => field === name)?.message
	);
}

/** @type {WeakMap<File, number>} a file that is chosen again is another object, and can have another content */
const choices = new WeakMap();
let lastChoice = 0;

/** @param {Submit} submit @returns {Chosen[]} */
function chosenFiles({ form, data }) {
	/** @type {File[]} FormData can have copies of these */
	const inInputs = [...dom(form).querySelectorAll("input[type=file]")].flatMap((input) => [...(input.files ?? [])]);
	// Behind a middleware that parses the form, the server answers in the order of the names.
	const byName = [...data].sort(([a], [b]) => Number(a > b) - Number(a < b));
	return byName.flatMap(([name, file]) => {
		if (!(file instanceof File) || !file.name) return [];
		const alike = inInputs.filter(
			(f) => f.name === file.name && f.size === file.size && f.lastModified === file.lastModified,
		);
		const choice = alike.length === 1 ? alike[0] : file;
		if (!choices.has(choice)) choices.set(choice, ++lastChoice);
		const id = `${choices.get(choice)} ${name}`;
		return { name, file, id, handle: uploaded.get(form)?.get(id) ?? "" };
	});
}

/** Returns the fields without files. They come first, so that the policy sees all of them. @param {Submit} submit */
function fieldsOf({ data, key }) {
	const body = new FormData();
	for (const [name, value] of data) if (!(value instanceof File)) body.append(name, value);
	body.set("_ls_key", key);
	return body;
}

/**
 * Asks whether the server would take the files, and drops the handles that it does not accept.
 * @param {Submit} submit
 * @param {Chosen[]} chosen
 * @param {AbortSignal} signal
 * @returns {Promise<Answer | undefined>} a refusal
 */
async function probe(submit, chosen, signal) {
	const body = fieldsOf(submit);
	body.set("_ls_files", JSON.stringify(chosen.map(({ file, handle }) => ({ size: file.size, handle }))));
	/** @type {Promise<null>} a file on a network drive can take long to read */
	const aborted = new Promise((resolve) => signal.addEventListener("abort", () => resolve(null)));
	for (const { name, file } of chosen) {
		const head = await Promise.race([file.slice(0, HEAD).arrayBuffer(), aborted]).catch(() => null);
		signal.throwIfAborted();
		if (!head) return unreadable(name);
		body.append(name, new Blob([head]), file.name);
	}
	const headers = { ...submit.headers, "Lockstep-Upload": "probe" };
	const response = await ask(submit.url, { headers, body, signal });
	const text = await response.text();
	const type = response.headers.get("Content-Type");
	const isOtherPage = response.redirected && !/json/.test(type ?? "") && response.status < 500; // such as a sign-in
	if (response.status >= 400 && !isOtherPage) return refusal(response.status, text, type);
	takeHandles(chosen, text);
}

/**
 * Returns a refusal without the error page of a proxy, which can have its own limit of size.
 * @param {number} status
 * @param {string} text
 * @param {string | null} type of the content
 * @returns {Answer}
 */
function refusal(status, text, type) {
	if (!/html/.test(type ?? "")) return { status, text };
	return { status, text: status === 413 ? translate("These files are too large.") : "" };
}

/** Refuses a file that was changed or removed after it was chosen. @param {string} field @returns {Answer} */
function unreadable(field) {
	const error = { code: "file_gone", message: translate("This file could not be read. Please choose it again.") };
	return { status: 422, text: JSON.stringify({ error: { ...error, fields: [{ field, ...error }] }, unchecked: true }) };
}

/**
 * Sends the files that have no handle. Only XMLHttpRequest reports the progress of a request in all browsers.
 * @param {Submit} submit
 * @param {Chosen[]} chosen
 * @param {Progress} progress
 * @returns {Promise<Answer | undefined>} a refusal
 */
async function store(submit, chosen, progress) {
	const missing = chosen.filter(({ handle }) => !handle);
	if (!missing.length) return;
	const body = fieldsOf(submit);
	for (const { name, file } of missing) body.append(name, file);
	const request = new XMLHttpRequest();
	request.open("POST", submit.url);
	for (const [name, value] of Object.entries({ ...submit.headers, "Lockstep-Upload": "store" }))
		request.setRequestHeader(name, value);
	const abort = () => request.abort();
	let stalled = setTimeout(abort, STALL);
	request.upload.onprogress = ({ loaded, total }) => {
		clearTimeout(stalled);
		stalled = setTimeout(abort, STALL);
		progress.show(total ? loaded / total : 0);
	};
	progress.signal.throwIfAborted();
	progress.signal.onabort = abort;
	await new Promise((resolve) => {
		request.onloadend = resolve;
		request.send(body);
	});
	clearTimeout(stalled);
	if (!request.status) throw new Error("no answer");
	if (request.status >= 400)
		return refusal(request.status, request.responseText, request.getResponseHeader("Content-Type"));
	takeHandles(missing, request.responseText);
}

/**
 * Gives each file its handle from an answer. After any other answer, such as a redirect to a sign-in page, the files get an
 * invalid handle. The submit then meets the same redirect or is refused, and is never accepted without its files.
 * @param {Chosen[]} chosen
 * @param {string} text
 */
function takeHandles(chosen, text) {
	chosen.forEach((file, i) => {
		try {
			file.handle = JSON.parse(text).handles[i] ?? "-";
		} catch {
			file.handle = "-";
		}
	});
}

/** Shows an upload in its form's <progress data-ls-progress>, and lets a button with data-ls-cancel end it. */
class Progress {
	#form;
	#cancel = new AbortController();
	#ended = new AbortController();
	#fraction = 0;
	/** @type {Set<HTMLElement>} elements that are hidden while no upload runs */
	#revealed = new Set();
	#updates = new MutationObserver(() => this.#isReset() && this.show(this.#fraction));
	signal = this.#cancel.signal;

	/** @param {() => HTMLFormElement} findForm */
	constructor(findForm) {
		this.#form = findForm();
		const options = { signal: this.#ended.signal, capture: true };
		const onClick = (/** @type {Event} */ event) => {
			if (
				!dom(this.#form).contains(/** @type {Node} */ (event.target)) ||
				!dom(event.target).closest("[data-ls-cancel]")
			)
				return;
			event.preventDefault(); // a button without a type would submit the form
			this.#cancel.abort();
		};
		addEventListener("click", onClick, options);
		addEventListener("lockstep:update", () => findForm() !== this.#form && this.#attach(findForm()), options);
		this.#attach(this.#form);
	}

	/** @param {HTMLFormElement} form */
	#attach(form) {
		this.#form = form;
		this.#updates.observe(form, { subtree: true, childList: true, attributeFilter: ["hidden", "value"] });
		this.show(this.#fraction);
	}

	/** @param {number} fraction of the bytes that are sent */
	show(fraction) {
		this.#fraction = fraction;
		for (const element of dom(this.#form).querySelectorAll("[data-ls-progress],[data-ls-cancel]")) {
			if (element.hidden) this.#revealed.add(element);
			element.hidden = false;
			if (element instanceof HTMLProgressElement) element.value = fraction * element.max;
		}
	}

	/** Reports whether an update of the page has reset the elements. Another upload of the same form does not. */
	#isReset() {
		const bar = dom(this.#form).querySelector("progress[data-ls-progress]");
		return (
			dom(this.#form).querySelector("[data-ls-progress][hidden],[data-ls-cancel][hidden]") ||
			(this.#fraction && bar && !bar.value)
		);
	}

	end() {
		this.#ended.abort();
		this.#updates.disconnect();
		for (const element of dom(this.#form).querySelectorAll("progress[data-ls-progress]")) element.value = 0;
		for (const element of this.#revealed) element.hidden = true;
	}
}
