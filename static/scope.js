// Scopes: elements that show one actor each, and the revision of everything in them. A scope is an element with
// the attribute data-ls-scope, so any element can be one, also a row of a table.

import { announce } from "./events.js";
import { SCOPE, attribute, inert, own, parse, parsePage } from "./html.js";
import { isHeld, untilFree } from "./hold.js";
import { keepingFocus, morph, same } from "./morph.js";
import { all, insert, move } from "./pair.js";
import { announceStatus, extras, flush, idle, interrupted, join, leave, reconnect, scopes as subscribed, subscribe } from "./socket.js";

const PLACE = "[data-ls]"; // an element that shows a target
const SCOPE_OR_PLACE = SCOPE + "," + PLACE;
const STATUS = "data-ls-status";
const MANY = 500; // changes of the page after which one search of the whole page is faster than one for each change
const OF_SCOPE = ["data-ls-scope", "data-ls-instance", "data-ls-revision", "data-ls-version", STATUS];

/** @typedef {{i: string, r: string, k: string, h?: string, b?: string, v?: string, x?: string[], d?: any[]}} Update an f frame, or an l frame, which has v */

/**
 * @typedef {object} Rendered what is known about new HTML
 * @property {string} k the target that it is for
 * @property {bigint} revision
 * @property {boolean} [answer] nothing that its scope shows is newer
 * @property {Map<string, bigint>} nested the revision of each target inside it
 * @property {Map<string, any>} newest the newest place of each target in the page, by instance and name
 */

/** @type {WeakMap<any, any>} the revision of the HTML that a place shows, a bigint */
const revisions = new WeakMap();
/** @type {WeakMap<any, Scope>} */
const scopes = new WeakMap();
const spread = 1 + Math.random() / 2; // the same for all scopes, so that those that are refused together ask again together
let count = 0;
/** @type {typeof import("./list.js").patchList | null | undefined} null while it is loaded */
let patchList;

/** @param {Element} place @returns {string} the name of its target */
const nameOf = (place) => attribute(place, "data-ls");
/** @param {Element} element a scope */
const instanceOf = (element) => attribute(element, "data-ls-instance");
/** @param {Element} element @returns {bigint} the revision that a scope was rendered from */
const renderedFrom = (element) => BigInt(attribute(element, "data-ls-revision"));

/** @param {any} node @returns {Scope | undefined} the scope that it belongs to, created on first access */
function ownerOf(node) {
	const element = node.closest?.(SCOPE);
	if (element && !scopes.has(element)) scopes.set(element, new Scope(element));
	return scopes.get(element);
}

/** @type {MutationObserver} */
let observer;

/** Finds scopes that are added to the page or removed from it, by this client or by another script. Called once. */
export function watchScopes() {
	observer = new MutationObserver((records) => follow(records));
	observer.observe(document, { childList: true, subtree: true, attributeFilter: ["data-ls", "data-ls-scope", "data-ls-paused", STATUS], attributeOldValue: true });
	for (const element of document.querySelectorAll(SCOPE)) ownerOf(element)?.settle(element);
}

/** @param {any} nodes @returns {Element[]} the scopes and places in them */
const scopesAndPlaces = (nodes) =>
	[...nodes].flatMap((node) => {
		const hasAny = node.nodeType === 1 && (node.matches(SCOPE_OR_PLACE) || node.querySelector(SCOPE_OR_PLACE));
		return hasAny ? all(node, SCOPE_OR_PLACE) : [];
	});

/** @param {any[]} records changes of the page @param {boolean} [ours] an update made them, and not another script */
function follow(records, ours) {
	if (records.length > MANY) {
		records = [{ target: document, addedNodes: [document.documentElement], removedNodes: [] }];
		subscribed.forEach((scope) => scope.settle(scope.element)); // also those that are not in the page any more
	}
	for (const { target, attributeName, oldValue, addedNodes, removedNodes } of records) {
		const removed = scopesAndPlaces(removedNodes);
		const added = scopesAndPlaces(attributeName === "data-ls-paused" ? [target] : addedNodes);
		for (const element of [target, ...removed, ...added]) (scopes.get(element) ?? ownerOf(element))?.settle(element);
		if (!ours) for (const name of [oldValue, ...removed.map(nameOf)]) ownerOf(target)?.lost.add(name);
	}
}

/** Runs a change of the page that an update makes. @param {() => void} run */
function change(run) {
	follow(observer.takeRecords());
	run();
	follow(observer.takeRecords(), true);
}

export class Scope {
	s = "s" + ++count; // its name in frames
	n = 0; // the number of its newest subscribe
	answered = false; // on this connection
	ended = ""; // "denied" or "gone": it is not subscribed any more
	/** @type {Set<string>} targets whose element another script removed */
	lost = new Set();
	instance = "";
	version = ""; // that it shows, or "" if it shows anything else
	overtaken = false; // a parent's HTML brought something newer than its subscription did
	#token = ""; // of the newest subscribe
	/** @type {Set<string>} the targets that the subscription covers */
	#names = new Set();
	/** @type {Map<string, Update>} the newest update of each target that must wait, for example because the user presses a button in it */
	#held = new Map();
	/** @type {Map<string, Update>} the newest update of each target without a place, because an older parent may bring one */
	#early = new Map();
	#status = ""; // that it has shown last
	#joined = false;
	#renewed = false; // its token comes from a fresh copy of the page, and was not accepted yet
	#tries = 0;

	/** @param {Element} element */
	constructor(element) {
		this.element = element;
		this.#token = attribute(element, "data-ls-scope");
		this.#read();
	}

	/** Takes the state from the element's attributes. */
	#read() {
		this.instance = instanceOf(this.element);
		this.version = attribute(this.element, "data-ls-version");
		for (const place of own(this.element, PLACE)) revisions.set(place, renderedFrom(this.element));
	}

	/**
	 * Subscribes if the element came into the page or its pause ended, and unsubscribes if it left or was paused. A move within one task is
	 * neither. If a parent's HTML or another script made the element show something else, it subscribes again.
	 * @param {Element} changed an element in the scope, or the scope
	 */
	settle(changed) {
		const { element } = this;
		const here = element.isConnected && element.matches(SCOPE);
		const status = element.closest("[data-ls-paused]") ? "paused" : "connecting";
		const isLive = here && status !== "paused";
		const rewritten = this.#status && !element.hasAttribute(STATUS); // by another script's morph
		if (isLive !== this.#joined) {
			this.#joined = isLive;
			this.answered = false;
			this.#reset();
			if (isLive) {
				this.#show(status);
				join(this);
			} else leave(this);
		}
		if (!here) return;
		if (!isLive) this.#show(status);
		if (rewritten || attribute(element, "data-ls-scope") !== this.#token) {
			this.#token = attribute(element, "data-ls-scope");
			const isSame = this.answered && !rewritten && !this.overtaken && this.instance && this.instance === instanceOf(element);
			if (isSame && own(this.element, PLACE).every((place) => this.#names.has(nameOf(place)))) return;
			this.#read();
			this.#reset();
			this.#show(status);
			this.#resync();
		} else if (changed.matches(PLACE) && !revisions.has(changed)) {
			revisions.set(changed, 0n); // another script inserted HTML of any age
			this.#resync();
		}
	}

	#reset() {
		this.ended = "";
		this.overtaken = false;
		this.#renewed = false;
		this.#tries = 0;
		this.#held.clear();
		this.#early.clear();
	}

	/** Asks for all HTML. */
	#resync() {
		this.version = "";
		subscribe(this);
	}

	/** What a subscribe says about this scope. */
	ask() {
		this.#names = new Set(own(this.element, PLACE).map(nameOf));
		return { s: this.s, token: this.#token, v: this.version };
	}

	/** @param {string} status */
	#show(status) {
		const before = attribute(this.element, STATUS);
		this.#status = status;
		if (before === status) return;
		this.element.setAttribute(STATUS, status);
		announceStatus(this.element, status, /denied|gone/.test(before + status));
	}

	/** Shows an interruption that has lasted for a while. */
	late() {
		if (!this.answered && attribute(this.element, STATUS) === "connected") this.#show("reconnecting");
	}

	/** @param {string} status */
	end(status) {
		this.ended = status;
		this.answered = false;
		this.#show(status);
		idle();
	}

	/** @param {{reason?: string, retry?: boolean, after?: number}} frame */
	refused({ reason, retry, after = 0 }) {
		this.answered = false;
		if (reason === "stale" && !this.#renewed) this.#renew();
		else if (reason === "stale" && this.#tries++ < 2) {
			// The user has changed since the page connected: the copy was loaded with newer cookies than the connection has.
			this.#renewed = false;
			this.#later(1000, reconnect);
		} else if (retry) {
			interrupted();
			this.#later((after || Math.min(30000, 500 * 2 ** this.#tries++)) * spread);
		} else {
			this.end(reason === "denied" || reason === "limit" ? "denied" : "gone");
			if (reason === "limit") this.#later(60000);
		}
	}

	/** Subscribes or reconnects after a while. @param {number} wait @param {(scope: Scope) => void} run */
	#later(wait, run = subscribe) {
		const { n } = this;
		setTimeout(() => {
			if (!this.#joined || this.n !== n || this.answered) return;
			this.ended = "";
			run(this);
		}, wait);
	}

	/** Takes its place in a fresh copy of the page, because the server no longer accepts its token. */
	async #renew() {
		const { n } = this;
		const tries = this.#tries;
		const fresh = await import("./fresh.js").then((m) => m.findScope(this.s, this.#names, parsePage)).catch(() => null);
		await untilFree(this.element);
		if (this.n !== n || !this.#joined) return;
		if (!fresh) return this.refused({ retry: true });
		if (typeof fresh === "string") return this.end(fresh);
		change(() => this.#morph(this.element, fresh));
		announce(this.element, "update", { target: "", revision: attribute(fresh, "data-ls-revision") });
		this.#renewed = true;
		this.#tries = tries;
		this.#resync();
	}

	/** @param {{i: string, r: string, v: string, token?: string, f: any[], missing?: boolean}} frame the answer to its newest subscribe */
	answer({ i, r, v, token, f, missing }) {
		// Higher revisions belong to another instance, or the database has lost them.
		const limit = i === this.instance ? BigInt(r) : 0n;
		for (const place of own(this.element, PLACE)) if (revisions.get(place) > limit) revisions.set(place, limit);
		this.instance = i;
		this.answered = true;
		this.#reset();
		if (token) this.element.setAttribute("data-ls-scope", (this.#token = token));
		for (const fragment of f) this.#put({ i, ...fragment }, true);
		this.version = this.#held.size ? "" : v;
		this.#show(missing ? "gone" : "connected");
	}

	/** @param {Update} update for all scopes of an instance */
	live(update) {
		if (this.answered && update.i === this.instance) this.#put(update);
	}

	/** Applies what had to wait. */
	flush() {
		for (const update of [...this.#held.values()]) this.#put(update);
	}

	/**
	 * Applies an update to each place of its target that does not show a higher revision.
	 * @param {Update} update
	 * @param {boolean} [answer] it is part of an answer, which is applied whatever the places show
	 */
	#put(update, answer) {
		const { k, b, v } = update;
		const revision = BigInt(update.r);
		if (BigInt((this.#held.get(k) ?? this.#early.get(k))?.r ?? 0) > revision) return; // a newer one waits
		const places = own(this.element, `[data-ls="${CSS.escape(k)}"]`);
		this.#held.delete(k);
		if (!places[0]) {
			this.#early.set(k, update);
			if (this.lost.delete(k)) extras((m) => m.reportMissing(this.element, k));
		}
		for (const place of places) {
			if (!answer && revision < revisions.get(place)) continue;
			const version = attribute(place, "data-ls-list");
			if (isHeld(place) || (v && !patchList)) {
				if (answer) revisions.set(place, 0n);
				this.#held.set(k, update);
				if (v && patchList === undefined) loadList();
			} else if (!v || version === b) this.#update(place, update, revision, answer);
			else if (version === v) revisions.set(place, revision);
			else return this.#resync();
		}
	}

	/** @param {Element} place @param {Update} update @param {bigint} revision @param {boolean} [answer] */
	#update(place, update, revision, answer) {
		if (!place.isConnected) return; // an event listener removed it
		const { k, r, h } = update;
		const html = { k, revision, answer, nested: new Map(), newest: new Map() };
		const fresh = h && this.#parse(h, place.parentElement, html);
		if (fresh) {
			if (place === this.element) for (const name of OF_SCOPE) fresh.setAttribute(name, attribute(place, name));
			if (same(place, fresh)) return this.#setRevisions([place], html);
		}
		const detail = { target: k, revision: r };
		if (!announce(place, "before-update", detail, { cancelable: true })) return;
		this.version = "";
		/** @type {Element[] | undefined} */
		let changed;
		change(() => {
			if (fresh) changed = [(place = this.#morph(place, fresh))];
			else {
				const parseItem = (/** @type {string} */ text) => this.#parse(text, place, html);
				changed = patchList?.(place, update, { insert, keepingFocus, morph, move, parseItem, same });
				revisions.set(place, revision);
			}
			this.#setRevisions(changed ?? [], html);
		});
		if (!changed) return this.#resync();
		announce(place, "update", detail);
		if (this.#held.size) this.flush();
	}

	/**
	 * Parses HTML for this scope. What is older in it than in the page is replaced by what the page shows, because a parent may have been
	 * rendered before its child.
	 * @param {string} text
	 * @param {Element | null} parent the element that will contain the HTML
	 * @param {Rendered} html
	 * @returns {any}
	 */
	#parse(text, parent, { k, revision, answer, nested, newest }) {
		const box = parse(text, parent);
		const targets = box.querySelectorAll(PLACE);
		if (!newest.size && [...targets].some((target) => nameOf(target) !== k)) {
			for (const place of document.querySelectorAll(PLACE)) {
				const key = scopes.get(place.closest(SCOPE))?.instance + " " + nameOf(place);
				if (!(revisions.get(newest.get(key)) >= revisions.get(place))) newest.set(key, place);
			}
		}
		for (const target of targets) {
			if (!box.contains(target)) continue; // it was inside one that was replaced
			const scope = target.closest(SCOPE);
			const name = nameOf(target);
			const at = scope ? renderedFrom(scope) : revision;
			const place = newest.get((scope ? instanceOf(scope) : this.instance) + " " + name);
			if (revisions.get(place) > at && (scope || !answer)) {
				target.replaceWith(inert.importNode(place, true));
				for (const inner of all(place, PLACE)) nested.set(nameOf(inner), revisions.get(inner));
			} else nested.set(name, at);
		}
		return box.firstElementChild;
	}

	/** @param {Element[]} changed elements that show new HTML @param {Rendered} html */
	#setRevisions(changed, { revision, nested }) {
		for (const place of changed.flatMap((element) => all(element, PLACE))) {
			const name = nameOf(place);
			const owner = /** @type {Scope} */ (scopes.get(place.closest(SCOPE)) ?? {});
			const now = nested.get(name) ?? revision;
			const isNewer = now > revisions.get(place);
			revisions.set(place, now);
			if (owner === this) {
				this.#names.add(name);
				const early = this.#early.get(name);
				if (early && this.#early.delete(name)) this.#held.set(name, early);
			} else {
				owner.version = "";
				owner.overtaken ||= isNewer;
			}
		}
	}

	/** @param {Element} shown @param {Element} fresh @returns {Element} what is shown now */
	#morph(shown, fresh) {
		const now = morph(shown, fresh);
		if (shown === this.element) scopes.set((this.element = now), this);
		return now;
	}
}

/** Loads what applies changes of lists, which many pages never need. */
function loadList() {
	patchList = null;
	const failed = () => (patchList = () => undefined); // every change of a list then asks for the whole list
	import("./list.js").then((m) => (patchList = m.patchList), failed).then(flush);
}
