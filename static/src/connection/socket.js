// The page's connection to the server. It opens with the first scope, closes after the last one, and reconnects by
// itself. If WebSockets do not get through, poll.js replaces them with something that has the same methods.
//
// The server renews a socket regularly, so that the application's middleware sees the visitor again. The page then opens
// the next socket while the old one still brings updates.

import { backoff } from "./backoff.js";
import { holdReload, noteBuild, reloadOnce } from "./deploy.js";
import { diagnose, forgetFailures, probe } from "./diagnosis.js";
import { ABILITIES } from "./difference.js";
import { canInflate, inflate, Sequence } from "./inflate.js";
import { announceStatus, forgetStatus } from "./notice.js";
import { chooseTransport, switchTransport } from "./poll.js";

/** @import { Difference, Subscriber, Update } from "./subscriber.js" */
/** @typedef {Pick<WebSocket, "readyState" | "onopen" | "onmessage" | "onclose" | "send" | "close"> & {binaryType?: BinaryType}} Transport */

/** Where the server is mounted: two levels above this module, whatever the page's own address is. */
const base = new URL("../../", import.meta.url);

const PROTOCOLS = ["lockstep.v1", "lockstep"]; // this version, and the name by which a server of any version can answer
const MAX_FRAME = 120000; // bytes; the server accepts 128 KiB
const COLLECT = 10; // ms in which subscribes are put into one frame
const LOOK = 10; // ms between two looks at whether the page is current
const GRACE = 1000; // ms of interruption that are not shown
// ms for which a page without scopes keeps its connection if a visit can lead to one with scopes
const VISITING = 30000;
const LEAVING = 10000; // ms in which another page may replace this one, and no interruption is shown
const LASTED = 10000; // ms after which the backoff starts from the beginning
// ms after a renewal in which a scope may lack its answer. Another process may have to read it first, and a lazy one is slow.
const RENEWING = { eager: 2000, lazy: 6000 };

/** @type {Map<string, Subscriber>} the scopes in the page */
const scopes = new Map();
/** @type {Set<Subscriber>} those that are about to subscribe */
const asking = new Set();
/** @type {Transport | undefined} */
let socket;
/** @type {{transport: Transport, hello?: string} | undefined} takes over when the server closes the socket to renew it */
let successor;
let renewedAt = -Infinity; // when the last one did
let connectedAt = 0; // when the first frame of this connection came, or 0
let heartbeat = 0; // ms
let attempt = 0;
let count = 0; // of subscribes
let asksForCompression = false; // the newest subscribe does
let syncs = 0; // the number of the newest sync
let synced = 0; // the number of the newest one that was answered
let over = ""; // the status of every scope if the page must not reconnect
let away = false; // the page is being left, or is in the back/forward cache
let leaving = 0; // LEAVING for that long after the user began to leave
/** @typedef {ReturnType<typeof setTimeout> | undefined} Timer */
let askTimer = /** @type {Timer} */ (undefined);
let retryTimer = /** @type {Timer} */ (undefined);
let aliveTimer = /** @type {Timer} */ (undefined);
let graceTimer = /** @type {Timer} */ (undefined);
let idleTimer = /** @type {Timer} */ (undefined);

const { dataset } = document.documentElement;

/** @param {string} status */
function show(status) {
	if (dataset.lsStatus === status) return;
	dataset.lsStatus = status;
	announceStatus(document, status, status !== "connecting");
}

/** Shows an interruption if it lasts for a while from now on. */
function showLater() {
	clearTimeout(graceTimer);
	graceTimer = setTimeout(() => {
		graceTimer = undefined;
		if (leaving || !wanted()) return;
		if (!connectedAt) show(navigator.onLine ? "reconnecting" : "offline");
		for (const scope of scopes.values()) {
			if (performance.now() - renewedAt >= RENEWING[scope.isLazy ? "lazy" : "eager"]) scope.showInterruption();
			else if (!scope.answered && !scope.ended) interrupted();
		}
	}, GRACE);
}

/** Something does not get updates now. */
export const interrupted = () => graceTimer ?? showLater();

const wanted = () => !over && !away && [...scopes.values()].some((scope) => !scope.ended);

/** Reports whether the page has a connection. The client can take a heartbeat to notice its loss. */
export const isConnected = () => connectedAt > 0;

/** Reports whether the application has refused the page's connection, or the page itself. */
export const wasTurnedAway = () => over === "denied";

/** Asks whether the server is there. It needs no connection. */
export const probeServer = () => probe(base);

function connect() {
	clearTimeout(retryTimer);
	retryTimer = undefined;
	if (socket || !wanted()) return;
	if ((dataset.lsStatus ?? "denied") === "denied") show("connecting");
	try {
		socket = open();
		heartbeat = 10000; // until the server names it
		keepAlive();
	} catch {
		lost(); // a policy forbids WebSockets, which some browsers report in this way
	}
}

/** Opens a connection. One that was given up may still deliver events, which are ignored. */
function open() {
	/** @type {Transport} */
	const mine = new (chooseTransport())(new URL("socket", base.href.replace("http", "ws")), PROTOCOLS);
	mine.binaryType = "arraybuffer";
	const events = new Sequence();
	mine.onopen = () => mine === socket && subscribeAll();
	mine.onmessage = ({ data }) =>
		events.add(typeof data === "string" ? data : inflate(data), (text) => {
			if (mine === successor?.transport) successor.hello ??= text;
			else if (mine !== socket) return;
			else if (text === undefined) return lost();
			else receive(text);
			if (asksForCompression && !canInflate) endCompression();
			offerHandover();
		});
	mine.onclose = (event) =>
		events.add(event, ({ code, reason }) => {
			if (mine === successor?.transport) successor = undefined;
			else if (mine === socket) lost(code, reason);
		});
	return mine;
}

function subscribeAll() {
	for (const scope of scopes.values()) if (!scope.ended) asking.add(scope);
	ask();
}

/** Asks the server to close the socket if its successor is ready, and nothing waits for an answer. */
function offerHandover() {
	if (!successor?.hello || synced < syncs) return;
	if ([...scopes.values()].every((scope) => scope.answered || scope.ended)) send({ t: "renew" });
}

/** Continues on the successor. It uses no timer, because browsers delay those in hidden tabs. */
function takeOver() {
	const { transport, hello } = /** @type {NonNullable<typeof successor>} */ (successor);
	successor = undefined;
	drop();
	socket = transport;
	renewedAt = performance.now();
	keepAlive();
	interrupted();
	if (transport.readyState === 1) subscribeAll();
	if (hello) receive(hello);
}

function drop() {
	clearTimeout(aliveTimer);
	const olds = [socket, successor?.transport];
	socket = successor = undefined;
	connectedAt = 0;
	for (const scope of scopes.values()) scope.answered = false;
	for (const old of olds) old?.close();
}

async function lost(code = 1006, reason = "") {
	const early = !connectedAt;
	if (!early && performance.now() - connectedAt >= LASTED) attempt = 0;
	if (successor && code === 1012 && reason) return takeOver();
	drop();
	if (code === 4426) {
		finish("outdated", "gone");
		reloadOnce(reason).catch(() => {}); // the notice offers the reload
		return;
	}
	if (!wanted()) return;
	interrupted();
	const cause = early && code === 1006 ? await diagnose(base) : "unknown";
	if (cause === "blocked") switchTransport();
	if (socket || !wanted()) return;
	if (cause === "denied") return finish("denied", "denied");
	const within = Math.min(+reason || 0, 300000); // codes with which the server names no time have other reasons
	clearTimeout(retryTimer);
	retryTimer = setTimeout(connect, Math.random() * within || backoff(attempt++));
}

/**
 * Opens another connection, which has the browser's newest cookies. One that is just opening has them: another scope
 * has asked for it.
 */
export const reconnect = () => connectedAt && lost(1012);

/** @param {string} status of the page @param {string} ofScopes */
export function finish(status, ofScopes) {
	over = ofScopes;
	drop();
	setTimeout(() => {
		if (!over) return; // the page has resumed
		for (const scope of scopes.values()) scope.end(over);
		show(status);
	}, leaving);
}

/** Takes finish back, because the visitor is admitted again. */
export function resume() {
	over = "";
	forgetStatus(document);
	show("connecting");
	for (const scope of scopes.values()) scope.resume();
	idle();
}

/** The connection is alive. It is checked when nothing arrives for a heartbeat and one more second. */
function keepAlive() {
	clearTimeout(aliveTimer);
	aliveTimer = setTimeout(check, heartbeat + 1000);
}

/**
 * Gives the connection up if nothing arrives within 3 s. There are several timers, because those of a page that was
 * stopped fire before it handles what arrived meanwhile.
 */
function check(seconds = 3) {
	clearTimeout(aliveTimer);
	if (seconds === 3) send({ t: "ping" });
	aliveTimer = setTimeout(() => (seconds > 1 ? check(seconds - 1) : lost()), 1000);
}

/** @param {object} frame */
export const send = (frame) => socket?.readyState === 1 && socket.send(JSON.stringify(frame));

/** @param {string} data */
function receive(data) {
	keepAlive();
	try {
		const frame = JSON.parse(data);
		const scope = scopes.get(frame.s);
		const current = scope?.n === frame.n && scope;
		if (frame.t === "ping") send({ t: "pong" });
		else if (frame.t === "hello") hello(frame);
		else if (frame.t === "renew") successor ??= { transport: open() };
		else if (frame.t === "synced") synced = frame.n;
		else if (frame.t === "ok" && current) current.answer(frame);
		else if (frame.t === "no" && current) current.refused(frame);
		else if (frame.t === "behind" && current) current.report(frame);
		else if (frame.t === "f" || frame.t === "l" || frame[0]) deliver(frame);
	} catch (error) {
		reportError(error); // the next frame may be better
	}
}

/**
 * Passes an update to all scopes. If none knows its target, the scopes of its instance ask for all HTML. The answers
 * show which one lacks a place.
 * @param {Update | Difference} frame
 */
function deliver(frame) {
	const all = [...scopes.values()];
	if (all.filter((scope) => scope.receive(frame)).length > 0 || Array.isArray(frame)) return;
	for (const scope of all) if (scope.answered && scope.instance === frame.i) scope.resync();
}

/** @param {{heartbeat: number, build: string}} frame */
function hello(frame) {
	connectedAt ||= performance.now();
	heartbeat = frame.heartbeat;
	keepAlive();
	show("connected");
	showLater(); // if scopes get no answer
	forgetFailures();
	noteBuild(frame.build);
}

/**
 * Subscribes a scope, together with others of the same moment, now or as soon as there is a connection.
 * @param {Subscriber} scope
 */
export function subscribe(scope) {
	scope.answered = false;
	scope.n = 0; // an answer that is on its way is for HTML that the scope may no longer show
	asking.add(scope);
	askTimer ??= setTimeout(ask, COLLECT);
}

function ask() {
	clearTimeout(askTimer);
	askTimer = undefined;
	const all = [...asking].filter((scope) => scopes.has(scope.s) && !scope.ended);
	asking.clear();
	if (socket?.readyState === 1) sendSubscribes(all);
	else if (!retryTimer) connect(); // a new scope is no reason to reconnect earlier
}

/** Sends subscribes in one frame, or in as many as the limit needs. @param {Subscriber[]} all */
function sendSubscribes(all) {
	if (!all[0]) return;
	const n = ++count;
	for (const scope of all) scope.n = n;
	const asked = all.map((scope) => scope.ask());
	asksForCompression = canInflate;
	const text = JSON.stringify({ t: "sub", n, ...ABILITIES, scopes: asked, deflate: canInflate });
	if (text.length <= MAX_FRAME || !all[1]) return socket?.send(text);
	const half = all.length >> 1;
	sendSubscribes(all.slice(0, half));
	sendSubscribes(all.slice(half));
}

/** The newest subscribe decides about compression for the whole connection, so any scope can end it. */
function endCompression() {
	const scope = [...scopes.values()].find((one) => one.answered && !one.ended);
	if (!scope) return;
	subscribe(scope);
	ask();
}

/** @param {Subscriber} scope one that came into the page */
export function join(scope) {
	clearTimeout(idleTimer);
	scopes.set(scope.s, scope);
	if (over) scope.end(over);
	else subscribe(scope);
}

/** @param {Subscriber} scope one that left the page */
export function leave(scope) {
	scopes.delete(scope.s);
	send({ t: "unsub", s: scope.s });
	idle();
}

/** Closes a connection that no scope needs. It waits a moment, because the next scope may be on its way. */
export function idle() {
	clearTimeout(idleTimer);
	idleTimer = setTimeout(
		() => {
			if (wanted() || away || over) return;
			clearTimeout(retryTimer);
			retryTimer = undefined;
			drop();
			if ([...scopes.values()].some((scope) => scope.ended === "denied")) show("denied");
			else delete dataset.lsStatus;
		},
		document.querySelector('[data-ls-visit*="/"]') ? VISITING : GRACE,
	);
}

/** Follows what the browser knows about the page and its network. Called once. */
export function watchPage() {
	const wake = () => {
		connect();
		if (connectedAt) check();
	};
	addEventListener("online", wake);
	addEventListener("offline", interrupted);
	document.addEventListener("visibilitychange", () => document.hidden || wake());
	addEventListener("beforeunload", () => {
		leaving = LEAVING;
		const allowReload = holdReload(); // it would end the load
		setTimeout(() => {
			allowReload();
			leaving = 0;
			interrupted();
		}, LEAVING);
	});
	addEventListener("pagehide", () => {
		away = true;
		showLater(); // after the page returned
		drop(); // an open socket would keep the page out of the back/forward cache
	});
	addEventListener("pageshow", (event) => {
		if (!event.persisted) return;
		away = false;
		connect();
	});
}

/**
 * Waits until the page has all that was committed before the call, also through interruptions. It does not wait if the
 * page gets no updates.
 */
export async function untilCurrent() {
	let mine = 0;
	let covered = 0; // the newest subscribe before that sync; each connection begins with one
	while (wanted()) {
		if (connectedAt && ![...scopes.values()].some((scope) => scope.busy)) {
			if (covered === count && synced >= mine) return;
			if (covered !== count) {
				mine = ++syncs;
				const named = [...scopes.values()].filter((scope) => scope.isNamedInSync).map(({ s }) => ({ s }));
				send({ t: "sync", n: mine, scopes: named[0] && named });
			}
			covered = count;
		}
		await new Promise((resolve) => setTimeout(resolve, connectedAt ? LOOK : GRACE / 2));
	}
}
