// The page's network. Requests and pushes wait until the test lets them pass, one at a time.

/**
 * @typedef {object} Fate what happens to the requests that begin during a step
 * @property {boolean} [isRefused]
 * @property {"" | "late request" | "late answer" | "lost request" | "lost answer"} [trouble]
 */

const network = {
	/** @type {Fate} */
	fate: {},
	/** @type {(() => unknown)[]} requests and answers that pass next */
	ready: [],
	/** @type {(() => unknown)[]} those that are late */
	held: [],
	holdsPushes: false,
	commits: 0, // that the server is known to have made
	/** @type {GatedSocket | undefined} */
	socket: undefined,

	/** Lets one request, answer or push pass, and reports whether there was one. */
	async passNext() {
		const next = this.ready.shift();
		if (!next) return (await this.socket?.passNext()) ?? false;
		await next();
		return true;
	},
};

const realFetch = window.fetch.bind(window);

window.fetch = (url, options = {}) =>
	new Promise((resolve, reject) => {
		const { isRefused, trouble } = String(url).includes("/lockstep/") ? {} : network.fate;
		const { signal } = options;
		let isAnswered = false;
		const answer = (result) => {
			isAnswered = true;
			resolve(result);
		};
		const lose = () => {
			isAnswered = true;
			reject(new TypeError("The network has failed."));
		};
		const send = async () => {
			if (signal?.aborted) return;
			if (trouble === "lost request") return lose();
			const headers = { ...options.headers, ...(isRefused && { Refuse: "1" }) };
			const response = await fetchWhole(url, { ...options, headers }).catch(() => {});
			if (!response || trouble === "lost answer") lose();
			else if (trouble === "late answer") network.held.push(() => answer(response));
			else answer(response);
		};
		// Only the request for a copy of the page has a time limit of its own.
		signal?.addEventListener("abort", () => {
			const isCopy = signal.reason?.name === "TimeoutError" && options.headers?.["Lockstep-Background"];
			if (isCopy && !isAnswered) note({ timeouts: (notes().timeouts ?? 0) + 1 });
		});
		if (signal?.aborted) return reject(signal.reason);
		signal?.addEventListener("abort", () => reject(signal.reason));
		(trouble === "late request" ? network.held : network.ready).push(send);
	});

/** Returns a response whose body has arrived. @param {string | URL} url @param {RequestInit} options */
async function fetchWhole(url, options) {
	const response = await realFetch(url, options);
	const text = await response.text();
	network.commits = Math.max(network.commits, Number(response.headers.get("Commits")));
	return Object.defineProperties(response, {
		text: { value: async () => text },
		json: { value: async () => JSON.parse(text) },
		body: { value: null },
	});
}

const OWN_SYNC = 1e9;

delete window.DecompressionStream; // the client then asks for frames that the probe can read

/** The page must not wait for the server's pings, because it has another clock. @param {object} hello */
const withoutHeartbeat = (hello) => JSON.stringify({ ...hello, heartbeat: 2 ** 30 });

/** A socket that knows whether the server still owes it a frame. It uses the protocol's sync to wait for pushes. */
class GatedSocket extends WebSocket {
	/** @type {Event[]} messages and the close, which have arrived */
	#arrived = [];
	/** @type {Set<string>} "hello", "synced", and the scopes whose subscribe has no answer */
	#owed = new Set(["hello"]);
	#newestSync = 0;
	#syncedCommits = 0;
	#wake = () => {};
	hasEnded = false;

	constructor(url, protocols) {
		super(url, protocols);
		network.socket = this;
		for (const type of ["message", "close"]) this.addEventListener(type, (event) => this.#hold(event));
	}

	/** @param {string} text */
	send(text) {
		const frame = JSON.parse(text);
		if (frame.t === "sub") for (const { s } of frame.scopes) this.#owed.add(s);
		if (frame.t === "unsub") this.#owed.delete(frame.s);
		if (frame.t === "sync") {
			this.#owed.add("synced");
			this.#newestSync = frame.n;
			this.#syncedCommits = network.commits;
		}
		super.send(text);
	}

	/** @param {MessageEvent | CloseEvent} event */
	#hold(event) {
		if (!event.isTrusted) return;
		event.stopImmediatePropagation();
		const { type, data, code, reason } = event;
		const frame = JSON.parse(data ?? "{}");
		if (frame.t === "ok" || frame.t === "no") this.#owed.delete(frame.s);
		else if (frame.t !== "synced" || frame.n === this.#newestSync) this.#owed.delete(frame.t);
		this.hasEnded = type === "close";
		if (this.hasEnded) this.#arrived.push(new CloseEvent(type, { code, reason }));
		else if (frame.t === "hello") this.#arrived.push(new MessageEvent(type, { data: withoutHeartbeat(frame) }));
		else if (frame.n !== OWN_SYNC) this.#arrived.push(new MessageEvent(type, { data }));
		this.#wake();
	}

	async #untilAnswered() {
		while (this.#owed.size && !this.hasEnded) {
			await new Promise((resolve) => (this.#wake = resolve));
		}
	}

	/** Waits for all that the server has to send, gives the page one event, and reports whether there was one. */
	async passNext() {
		await this.#untilAnswered();
		if (this.readyState === WebSocket.OPEN && this.#syncedCommits < network.commits) {
			this.send(JSON.stringify({ t: "sync", n: OWN_SYNC }));
			await this.#untilAnswered();
		}
		const event = !network.holdsPushes && this.#arrived.shift();
		if (event) this.dispatchEvent(event);
		return !!event;
	}
}

window.WebSocket = GatedSocket;
