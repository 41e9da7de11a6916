// Runs before the page of pending_site_test.go. It puts the network and the client's long timers under the control of a test.
{
	const { fetch: realFetch, setTimeout: realTimeout, clearTimeout: realClear, WebSocket: RealSocket } = window;
	const $ = (selector) => document.querySelector(selector);
	const $$ = (selector) => [...document.querySelectorAll(selector)];
	const sleep = (ms) => new Promise((resolve) => realTimeout(resolve, ms));
	const until = async (isDone) => {
		while (!(await isDone())) await sleep(5);
	};

	// Timers of 5 s and more end only by fire. Those with a random time are backoffs, and are short.
	const timers = new Map();
	let lastTimer = 0;
	window.setTimeout = (f, ms = 0) => {
		if (ms < 5000 || ms % 1) return realTimeout(f, ms % 1 ? ms / 200 : ms);
		timers.set(--lastTimer, { f, ms });
		return lastTimer;
	};
	window.clearTimeout = (id) => timers.delete(id) || realClear(id);
	function fire(ms) {
		for (const [id, timer] of [...timers]) if (timer.ms === ms && timers.delete(id)) timer.f();
	}

	/** A direction of the network. While it is closed, what enters it waits in order. */
	class Gate {
		waiting = [];
		isClosed = false;
		enter = (pass) => (this.isClosed ? this.waiting.push(pass) : pass());
		wait = () => new Promise(this.enter);
		close() {
			this.isClosed = true;
		}
		step = () => void this.waiting.shift()?.();
		open() {
			this.isClosed = false;
			while (this.waiting[0]) this.step();
		}
	}
	// offline: submits fail. loses: the next answer is lost.
	const net = { requests: new Gate(), answers: new Gate(), frames: new Gate(), commands: new Gate(), offline: false, loses: false, received: [], sent: [] };

	window.fetch = async (url, options) => {
		if (options?.method !== "POST") return realFetch(url, options);
		const isPoll = String(url).endsWith("/poll");
		await (isPoll ? net.commands : net.requests).wait();
		if (net.offline && !isPoll) throw new TypeError("offline");
		const response = await realFetch(url, options);
		const text = await response.text();
		await (isPoll ? net.frames : net.answers).wait();
		if (net.loses) {
			net.loses = false;
			throw new TypeError("lost");
		}
		if (isPoll) net.received.push(text);
		return new Response(text, response);
	};
	let socket;
	window.WebSocket = class {
		constructor(url, protocols) {
			this.real = socket = new RealSocket(url, protocols);
			socket.onopen = () => this.onopen?.();
			socket.onclose = (event) => this.onclose?.(event);
			socket.onmessage = ({ data }) =>
				net.frames.enter(() => {
					net.received.push(data);
					this.onmessage?.({ data });
				});
		}
		get readyState() {
			return this.real.readyState;
		}
		// The server must not compress, because the tests search the frames.
		send = (text) => net.commands.enter(() => this.readyState === 1 && net.sent.push(text) && this.real.send(text.replace(',"deflate":true', "")));
		close = () => this.real.close();
	};
	const disconnect = () => socket?.readyState === 1 && socket.close();

	const board = () => location.pathname.split("/").pop();
	/** Commits as another user. */
	const other = (input, id = board()) =>
		realFetch(`/edit/${id}`, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(input) }).then(() => {});

	let entry;
	let nonce = 0;
	/** Waits until the page is live. */
	async function ready() {
		entry = await import($("script[type=module]").src);
		await until(() => $$("[data-ls-scope]").every((scope) => scope.dataset.lsStatus === "connected"));
		await sleep(0);
	}
	const submit = (form, values, options) => entry.submit(form, { values: { nonce: ++nonce, ...values }, ...options });
	function move(id, column, values) {
		const [card, target] = [$(`#${id}`), $(`#${column}`)];
		return submit($("#move form"), { card: id, column, ...values }, { meanwhile: () => target.append(card) });
	}

	const isShown = (element) => !!element.getClientRects().length;
	const cards = (title) => $$("li").filter((li) => li.firstChild.textContent === title && isShown(li));
	const columns = () => $$("ul").map((ul) => [...ul.children].filter(isShown).map((li) => li.firstChild.textContent).join(" ")).join(" | ");

	/** Returns HTML without what differs between two renders, and without the messages of refusals. */
	function normal(main) {
		const copy = document.implementation.createHTMLDocument("").importNode(main, true);
		for (const part of copy.querySelectorAll("[name=_ls_key],[data-ls-outcome]")) part.remove();
		for (const part of copy.querySelectorAll("*")) {
			for (const name of ["scope", "instance", "revision", "version", "status"]) part.removeAttribute(`data-ls-${name}`);
			if (part.hasAttribute("data-ls-focus")) for (const name of ["data-ls-focus", "tabindex"]) part.removeAttribute(name);
			for (const { name, value } of [...part.attributes].sort((a, b) => (a.name < b.name ? -1 : 1))) {
				part.removeAttribute(name);
				part.setAttribute(name, value);
			}
		}
		return copy.innerHTML;
	}
	let trusted;
	/** Returns where the page differs from a fresh GET, or "". */
	async function difference() {
		trusted ??= window.trustedTypes?.createPolicy("test", { createHTML: (text) => text }) ?? { createHTML: (text) => text };
		const text = await (await realFetch(location.href)).text();
		const [got, want] = [document, new DOMParser().parseFromString(trusted.createHTML(text), "text/html")].map((page) => normal(page.querySelector("main")));
		if (got === want) return "";
		let at = 0;
		while (got[at] === want[at]) at++;
		return `the page has …${got.slice(Math.max(0, at - 100), at + 200)}\na fresh GET has …${want.slice(Math.max(0, at - 100), at + 200)}`;
	}
	function openNetwork() {
		net.offline = net.loses = false;
		for (const gate of [net.requests, net.answers, net.commands, net.frames]) gate.open();
	}

	/**
	 * Makes random submits while other users commit and the network delays and loses what it carries. After each step and each change of the
	 * page, the cards that only this page moves or adds are shown once, where its submits have put them.
	 */
	function storm(seed, steps) {
		function random(n) {
			seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
			return (seed >>> 8) % n;
		}
		const pick = (list) => list[random(list.length)];
		const state = { isOver: false, progress: 0, problem: "", log: [], counts: { accepted: 0, refused: 0, unknown: 0 } };
		const submits = []; // {card, column, title, mayFail, status}
		const others = [];
		let wasCut = false; // a hold was ended early, after which a new card can show twice until its answer
		function follow(what, values, send) {
			const one = { ...what, mayFail: !!values.refuse || net.offline || net.loses };
			submits.push(one);
			send(values).then(({ status }) => {
				one.status = status;
				state.counts[status]++;
				state.progress++;
			});
		}
		const maybeRefused = () => (random(4) ? {} : { refuse: "yes" });
		let isLossy = false;
		function disturb() {
			isLossy = true;
			for (const one of submits) one.mayFail = true;
		}
		function cut(ms) {
			wasCut = true;
			fire(ms);
		}
		const isCertain = (one) => one.status === "accepted" || (!one.status && !one.mayFail);
		const fail = (text) => (state.problem ||= `${text} after ${state.log.length} steps: ${columns()}`);
		function check() {
			for (const id of ["m1", "m2", "m3"]) {
				const moves = [{ column: "abc"[id[1] - 1], status: "accepted" }, ...submits.filter((one) => one.card === id && one.status !== "refused")];
				const allowed = moves.slice(moves.findLastIndex(isCertain)).map((one) => one.column);
				const found = cards(id).map((card) => card.parentNode.id);
				// The updates of two columns are two frames, so a commit that is not known can show in one of them first.
				if (moves.some((one) => one.status === "unknown" || (!one.status && one.mayFail && isLossy))) continue;
				if (found.length !== 1 || !allowed.includes(found[0])) fail(`${id} is in [${found}], want one of [${allowed}]`);
			}
			for (const one of submits.filter((one) => one.title)) {
				const [n, least, most] = [cards(one.title).length, +isCertain(one), one.status === "refused" ? 0 : wasCut ? 2 : 1];
				if (n < least || n > most) fail(`${one.title} is shown ${n} times`);
			}
		}
		const actions = {
			move(card = pick(["m1", "m2", "m3", "m1", "o1", "o2"]), column = pick("abc")) {
				if (cards(card)[0]) follow({ card, column }, maybeRefused(), (values) => move(card, column, values));
				return card + column;
			},
			add: (title = `new${state.log.length}`) => follow({ title }, { do: "add", title, ...maybeRefused() }, (values) => submit($("#add form"), values)),
			like: (button = $(`${pick(["#top", "#inner"])} .like`)) => follow({}, maybeRefused(), (values) => submit(button.form, values, { submitter: button })),
			outside: () => follow({}, { do: "like", ...maybeRefused() }, (values) => submit($("#outside form"), values)),
			remove(button = pick($$("li[id^=n78] [value=delete]").concat(null))) {
				if (button) follow({}, maybeRefused(), (values) => submit(button.form, values, { submitter: button }));
			},
			other() {
				const inputs = [{ do: "move", card: pick(["o1", "o2", "o3"]), column: pick("abc") }, { do: "add", title: `x${state.log.length}` }, { do: "like" }, { do: "tick" }];
				others.push(other(pick(inputs), board() + (random(5) ? "" : "-inner")));
			},
			request: net.requests.step,
			answer: net.answers.step,
			command: net.commands.step,
			frames: () => Array.from({ length: 1 + random(6) }, net.frames.step).length,
			disconnect,
			lose() {
				disturb();
				net.loses = true;
			},
			offline() {
				disturb();
				net.offline = !net.offline;
			},
			age: () => cut(5000),
			deadline: () => cut(9000),
		};
		const weights = { move: 4, add: 1, like: 1, outside: 1, remove: 1, other: 4, request: 14, answer: 14, command: 10, frames: 16, disconnect: 1 };
		if (seed % 2) Object.assign(weights, { age: 1, deadline: 1 });
		if (seed % 3 === 0) Object.assign(weights, { lose: 1, offline: 1 });
		const bag = Object.entries(weights).flatMap(([name, n]) => Array(n).fill(name));
		(async () => {
			new MutationObserver(check).observe(document, { subtree: true, childList: true, attributes: true });
			for (const gate of [net.requests, net.answers, net.commands, net.frames]) gate.close();
			while (state.log.length < steps && !state.problem) {
				const name = pick(bag);
				state.log.push(name);
				const detail = actions[name]();
				if (typeof detail === "string") state.log.push(`${state.log.pop()} ${detail}`);
				check();
				state.progress++;
				await sleep(random(6));
			}
			openNetwork();
			await Promise.all(others);
			await until(() => submits.every((one) => one.status));
		})().catch((error) => fail(error.stack)).then(() => (state.isOver = true));
		return state;
	}

	for (const type of ["error", "unhandledrejection", "securitypolicyviolation"]) {
		addEventListener(type, (event) => (sessionStorage.errors = `${event.error?.stack ?? event.reason?.stack ?? event.violatedDirective}`));
	}
	const events = [];
	for (const type of ["accepted", "refused", "unknown"]) addEventListener(`lockstep:${type}`, () => events.push(`${type}: ${window.look?.()}`));
	Object.assign(window, { $, $$, net, fire, until, disconnect, other, ready, submit, move, cards, columns, difference, openNetwork, storm, events });
}
