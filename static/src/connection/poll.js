// Long polling, for networks through which WebSockets do not get. It takes over after two of them failed.

import { noteRefusal } from "./diagnosis.js";
import { ABILITIES } from "./difference.js";

const KEY = "lockstep:poll"; // in the tab's storage: until when long polling replaces WebSockets
const AGAIN = 600000; // ms after which a WebSocket is tried again
const WAIT = 15000; // ms that the server waits for news
const SHORT = 3000; // ms, where the tabs of a site share their connections
const SLACK = 10000; // ms that an answer may take longer than the server waits

// Over HTTP/1.1 all tabs of a site share six connections.
const [page] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
const isShared = !/^h[23]/.test(page?.nextHopProtocol ?? "");

let until = 0;
try {
	until = Number(sessionStorage.getItem(KEY));
} catch {} // the page may not store anything

/** Returns the class of the next connection. */
export const chooseTransport = () => (until > Date.now() ? Poll : WebSocket);

/** Makes the next connections use the other transport, because the current one does not get through. */
export function switchTransport() {
	until = until > Date.now() ? 0 : Date.now() + AGAIN;
	try {
		sessionStorage.setItem(KEY, String(until));
	} catch {} // the page may not store anything
}

/** Has the methods and events of a WebSocket that the client uses. */
class Poll {
	/** @type {WebSocket["readyState"]} */
	readyState = 0;
	/** @type {(() => void) | null} */
	onopen = null;
	/** @type {((event: {data: string}) => void) | null} */
	onmessage = null;
	/** @type {((event: {code: number, reason: string}) => void) | null} */
	onclose = null;
	/** @type {Map<string, {n: number, subscribe: any}>} the newest subscribe of each scope, with the version that it shows now */
	#asked = new Map();
	/** @type {Map<string | undefined, object>} the newest "do" frame of each scope and the newest "sync", until a request with it was answered */
	#once = new Map();
	/** @type {AbortController | undefined} of the running request */
	#request;
	/** @type {ReturnType<typeof setTimeout> | undefined} starts the next request */
	#next;
	/** The name of the last request that was answered. The server continues from what its answer had. */
	#after = "";

	/** @param {URL} url of the socket @param {string[]} protocol */
	constructor(url, protocol) {
		this.url = new URL("poll", url);
		this.url.protocol = url.protocol.replace("ws", "http");
		this.protocol = protocol;
		queueMicrotask(() => {
			if (this.readyState) return;
			this.readyState = 1;
			this.onopen?.();
			this.#ask(0);
		});
	}

	/** @param {string} text */
	send(text) {
		const frame = JSON.parse(text);
		if (frame.t === "pong") return;
		if (frame.t === "sub") for (const subscribe of frame.scopes) this.#asked.set(subscribe.s, { n: frame.n, subscribe });
		if (frame.t === "do" || frame.t === "sync") this.#once.set(frame.s, frame);
		if (frame.t === "unsub") this.#asked.delete(frame.s);
		else this.#ask(0); // the server answers at once
	}

	/** Starts a request soon, in place of the running one. @param {number} wait for news, in ms @param {number} [pause] */
	#ask(wait, pause = 0) {
		this.#stop();
		this.#next = setTimeout(() => this.#poll(wait), pause);
	}

	#stop() {
		clearTimeout(this.#next);
		this.#request?.abort();
		this.#request = undefined;
	}

	/** @param {number} wait */
	async #poll(wait) {
		if (isShared && document.hidden) {
			// The page sends a ping when it becomes visible.
			this.onmessage?.({ data: '{"t":"pong"}' });
			this.#next = setTimeout(() => this.#poll(0), SHORT);
			return;
		}
		const request = (this.#request = new AbortController());
		const timer = setTimeout(() => request.abort(), wait + SLACK);
		const name = crypto.getRandomValues(new Uint32Array(4)).join("-");
		const answer = await this.#post(wait, name, request.signal).catch(() => null);
		clearTimeout(timer);
		if (this.#request !== request) return; // another one replaced it
		if (!answer) return this.#end(1006, "");
		this.#after = name;
		this.#once.clear();
		// The versions come first, because a frame can make the page start its next request.
		for (const [s, version] of Object.entries(answer.versions ?? {})) {
			const asked = this.#asked.get(s);
			if (asked) asked.subscribe.v = version;
		}
		for (const frame of answer.frames ?? []) {
			const asked = this.#asked.get(frame.s);
			if (frame.t === "no") this.#asked.delete(frame.s); // the page asks again if it wants to
			if (asked && frame.token) asked.subscribe.token = frame.token;
			this.onmessage?.({ data: JSON.stringify(frame) });
		}
		if (this.#request !== request) return; // a frame made the page subscribe or close the connection
		if (answer.close) this.#end(answer.close.code, answer.close.reason);
		else if (until < Date.now()) this.#end(1012, "1"); // a WebSocket is next
		else this.#ask(isShared ? SHORT : WAIT, answer.pause);
	}

	/** @param {number} wait @param {string} name @param {AbortSignal} signal */
	async #post(wait, name, signal) {
		/** @type {Map<number, any>} */
		const commands = new Map();
		for (const { n, subscribe } of this.#asked.values()) {
			if (!commands.has(n)) commands.set(n, { t: "sub", n, ...ABILITIES, scopes: [] });
			commands.get(n).scopes.push(subscribe);
		}
		const response = await fetch(this.url, {
			method: "POST",
			headers: { "Content-Type": "application/json" },
			body: JSON.stringify({
				protocol: this.protocol,
				wait,
				name,
				after: this.#after,
				commands: [...commands.values(), ...this.#once.values()],
			}),
			cache: "no-store",
			redirect: "manual",
			signal,
		});
		if (!response.ok) noteRefusal(response.status);
		return response.ok ? response.json() : null;
	}

	/** @param {number} code @param {string} reason */
	#end(code, reason) {
		this.close();
		this.onclose?.({ code, reason });
	}

	close() {
		this.readyState = 3;
		this.#stop();
	}
}
