// Scopes: elements that show one actor each, and the revision of everything in them. A scope is an element with
// the attribute data-ls-scope, so any element can be one, also a row of a table.

import { allWithPortals, baseOf, remember, twinOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { SCOPE, attribute, parse } from "../page/html.js";
import { delayUpdates, dropUpdates, reasonToDelay, untilFree, waitingTargets, waitingUpdates } from "./waiting.js";
import { morph, same } from "./morph.js";
import {
	hasEntries,
	hasEntriesOfUser,
	isLazy,
	isWithdrawn,
	placesWithEntries,
	LAZY,
	lazyTargetsWithEntries,
	placeholderOf,
	showFailure,
	waitsForView,
	wouldLoseEntries,
} from "./lazy_scopes.js";
import { patchList } from "./list_changes.js";
import { copyScopeAttributes, keepNewer, PAUSED } from "./nested.js";
import { inScope, scopeOf } from "./places.js";
import { checkAccess } from "../connection/access.js";
import { expand } from "../connection/difference.js";
import { findScope } from "../connection/renewal.js";
import { announceStatus, forgetStatus } from "../connection/notice.js";
import { reportNoPlace } from "./warnings.js";
import { idle, interrupted, join, leave, reconnect, subscribe } from "../connection/socket.js";
import { aroundRebuilds } from "./whole.js";

const PLACE = "[data-ls]"; // an element that shows a target
const SCOPE_OR_PLACE = `${SCOPE},${PLACE}`;
const STATUS = "data-ls-status";
const MANY = 500; // changes of the page after which one search of the whole page is faster than one for each change

/** @import { Answer, Difference, Refusal, Subscriber, Update } from "../connection/subscriber.js" */
/** @import { Failure } from "./lazy_scopes.js" */
/** @import { Rendered } from "./nested.js" */
/** @import { Reason } from "./waiting.js" */

/** @type {WeakMap<any, any>} the revision of the HTML that a place shows, a bigint */
const revisions = new WeakMap();
/** @type {WeakMap<any, Scope>} */
const scopes = new WeakMap();
/** @type {Set<Scope>} the scopes that are in the page and not paused */
export const liveScopes = new Set();
// The same for all scopes, so that those that are refused together ask again together.
const spread = 1 + Math.random() / 2;
let count = 0;

/** @param {Element} place @returns {string} the name of its target */
const nameOf = (place) => attribute(place, "data-ls");
/** @param {Element} element a scope */
const instanceOf = (element) => attribute(element, "data-ls-instance");
/** @param {Element} element @returns {bigint} the revision that a scope was rendered from */
const renderedFrom = (element) => BigInt(attribute(element, "data-ls-revision"));

/** Returns the instance by which new HTML finds the places of a scope in the page. @param {Element} scope */
function shownInstance(scope) {
	if (!scope || !isLazy(scope)) return scopes.get(scope)?.instance;
	if (isWithdrawn(scope)) return placesWithEntries(scope).length ? PAUSED : undefined;
	return attribute(scope, STATUS) === "paused" ? PAUSED : LAZY;
}

/** @param {any} node @returns {Scope | undefined} the scope that it belongs to, created on first access */
function ownerOf(node) {
	const element = scopeOf(node);
	if (element && !scopes.has(element)) scopes.set(element, new Scope(element));
	return scopes.get(element);
}

/** @param {Element} place @returns {bigint | undefined} the revision that it shows, or 0 if that is not known */
export const revisionOf = (place) => revisions.get(place);

/** @type {WeakSet<Element>} the scopes whose status this client has removed */
const fetched = new WeakSet();

/** Makes a scope that shows fetched HTML subscribe again. @param {Element} element */
export function subscribeAgain(element) {
	if (dom(element).hasAttribute(STATUS)) fetched.add(element);
	dom(element).removeAttribute(STATUS);
}

/** Passes what is known about a scope or a place to a copy that replaces it. @param {Element} old @param {Element} copy */
function passOn(old, copy) {
	if (revisions.has(old)) revisions.set(copy, revisions.get(old));
	const scope = scopes.get(old);
	if (!scope) return;
	scopes.delete(old);
	scopes.set(copy, scope);
	scope.element = copy;
}

/** @type {MutationObserver} */
let observer;

/** Finds scopes that are added to the page or removed from it, by this client or by another script. Called once. */
export function watchScopes() {
	aroundRebuilds((base, rebuild) => {
		const parts = all(base, SCOPE_OR_PLACE).map((part) => ({ part, old: twinOf(part) }));
		change(() => {
			rebuild();
			for (const { part, old } of parts) passOn(old, twinOf(part));
		});
	});
	// "lockstep dev" morphs the body with this client, removes the status of each scope, and then announces an update.
	document.addEventListener("lockstep:update", ({ target }) => {
		if (target !== document.body) return;
		for (const element of document.querySelectorAll(`${SCOPE}:not([${STATUS}])`)) fetched.add(element);
	});
	observer = new MutationObserver((records) => follow(records));
	observer.observe(document, {
		childList: true,
		subtree: true,
		attributeFilter: ["data-ls", "data-ls-scope", "data-ls-paused", STATUS],
		attributeOldValue: true,
	});
	for (const element of document.querySelectorAll(SCOPE)) ownerOf(element)?.settle(element);
}

/** @param {any} nodes @returns {Element[]} the scopes and places in them */
const scopesAndPlaces = (nodes) =>
	[...nodes].flatMap((node) => {
		const hasAny =
			dom(node).nodeType === 1 && (dom(node).matches(SCOPE_OR_PLACE) || dom(node).querySelector(SCOPE_OR_PLACE));
		return hasAny ? all(node, SCOPE_OR_PLACE) : [];
	});

/** @param {any[]} records changes of the page @param {boolean} [ours] an update made them, and not another script */
function follow(records, ours) {
	if (records.length > MANY) {
		records = [{ target: document, addedNodes: [document.documentElement], removedNodes: [] }];
		for (const scope of liveScopes) scope.settle(scope.element); // also those that are not in the page any more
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

/** @implements {Subscriber} */
export class Scope {
	s = `s${++count}`; // its name in frames
	n = 0; // the number of its newest subscribe
	answered = false; // on this connection
	ended = ""; // its status if it is not subscribed any more
	/** @type {Set<string>} targets whose element another script removed */
	lost = new Set();
	instance = "";
	version = ""; // that it shows, or "" if it shows anything else
	overtaken = false; // a parent's HTML brought something newer than its subscription did, or of unknown age
	#token = ""; // of the newest subscribe
	/** @type {Set<string>} the targets that the subscription covers */
	#names = new Set();
	/** @type {Map<string, Update>} the last f frame of each target, from which the next difference starts */
	#bases = new Map();
	/** @type {Set<string>} targets whose newest HTML it could not show, and "" while the server reports it as behind */
	#behind = new Set();
	#status = ""; // that it has shown last
	#renewed = false; // its token comes from a fresh copy of the page, and was not accepted yet
	#tries = 0;
	#wasRefused = false;
	#isDeniedByRule = false; // it stays denied until a subscribe is answered
	#hadContent = false; // an answer has brought HTML
	/** @type {HTMLElement[]} */
	#hiddenPortals = [];
	#wasVisible = false; // a lazy scope has come into view
	/** @type {Failure | undefined} why a lazy scope has no content */
	#failure;

	/** @param {Element} element */
	constructor(element) {
		this.element = element;
		this.#token = attribute(element, "data-ls-scope");
		this.#read();
		// A copy that htmx or Turbo restores after Back can show a pending change that was refused since.
		if (dom(element).hasAttribute(STATUS)) this.version = "";
	}

	/** Takes the state from the element's attributes. */
	#read() {
		this.instance = instanceOf(this.element);
		this.version = attribute(this.element, "data-ls-version");
		this.#failure = undefined;
		// A lazy scope is rendered without a revision, and can have kept the content of an earlier rendering.
		const hasKeptContent = renderedFrom(this.element) < 0n && !placeholderOf(this.element);
		const revision = hasKeptContent ? 0n : renderedFrom(this.element);
		for (const place of inScope(this.element, PLACE)) revisions.set(place, revision);
	}

	/**
	 * Subscribes if the element came into the page or its pause ended, and unsubscribes if it left or was paused. A move
	 * within one task is neither. If a parent's HTML or another script made the element show something else, it
	 * subscribes again.
	 * @param {Element} changed an element in the scope, or the scope
	 */
	settle(changed) {
		const { element } = this;
		const here = dom(element).isConnected && dom(element).matches(SCOPE);
		const isPaused = dom(element).closest("[data-ls-paused]") || (here && this.#waitsForView());
		const status = isPaused ? "paused" : "connecting";
		const isLive = here && status !== "paused";
		const rewritten = this.#status && !dom(element).hasAttribute(STATUS); // by another script's morph
		// That morph has not changed the base, which would then hide what is out of date.
		if (rewritten && !fetched.delete(element) && baseOf(element)) remember(element);
		if (isLive !== liveScopes.has(this)) {
			this.answered = false;
			this.#reset();
			if (isLive) {
				liveScopes.add(this);
				this.#show(status);
				join(this);
			} else {
				liveScopes.delete(this);
				leave(this);
				forgetStatus(element);
			}
		}
		if (!here) return;
		if (!isLive) this.#show(status);
		if (rewritten || attribute(element, "data-ls-scope") !== this.#token) {
			this.#token = attribute(element, "data-ls-scope");
			// The names of a lazy scope's targets identify its actor. Its parent must not restart a read that takes long.
			const hasSameActor = isLazy(element)
				? isLive && !this.ended
				: this.answered && this.instance && this.instance === instanceOf(element);
			const isSame = hasSameActor && !rewritten && !this.overtaken;
			const covered = this.#names;
			this.ask(); // a target that left the scope misses updates, so it is not covered when it returns
			if (isSame && [...this.#names].every((name) => covered.has(name))) return this.#fail(this.#failure);
			this.#read();
			this.#behind.clear();
			this.#reset();
			this.#show(status);
			this.resync();
		} else if (dom(changed).matches(PLACE) && !revisions.has(changed)) {
			revisions.set(changed, 0n); // another script inserted HTML of any age
			this.resync();
		} else this.#fail(this.#failure); // a parent's HTML can have brought a new placeholder
	}

	/** Reports whether the scope is lazy and must come into view first. */
	#waitsForView() {
		if (this.#wasVisible || liveScopes.has(this)) return false;
		return waitsForView(this.element, () => {
			this.#wasVisible = true;
			this.settle(this.element);
		});
	}

	/** Shows a failure in the placeholder of a lazy scope. @param {Failure} [failure] */
	#fail(failure) {
		this.#failure = failure;
		if (failure) showFailure(this.element, failure);
	}

	/** @param {boolean} [keepsWaiting] */
	#reset(keepsWaiting) {
		this.ended = "";
		this.overtaken = false;
		this.#renewed = false;
		this.#tries = 0;
		if (!keepsWaiting) dropUpdates(this);
	}

	/**
	 * Reports whether the scope is about to get or to apply HTML, apart from updates that wait for pending changes. One
	 * whose subscribe fails is not.
	 */
	get busy() {
		if (isLazy(this.element) && !this.isNamedInSync) return false;
		if (!this.answered && !this.ended && !this.#tries) return true;
		return waitingTargets(this).some((target) => reasonToDelay(target) !== "pending change");
	}

	get isLazy() {
		return isLazy(this.element);
	}

	/** Reports whether the scope is lazy and takes part in a submit. Submits do not wait for other lazy scopes. */
	get isNamedInSync() {
		return isLazy(this.element) && allWithPortals(this.element, "form[aria-busy],[data-ls-pending]").length > 0;
	}

	/** Asks for all HTML. */
	resync() {
		this.version = "";
		interrupted();
		subscribe(this);
	}

	/** What a subscribe says about this scope. */
	ask() {
		this.#names = new Set(inScope(this.element, PLACE).map(nameOf));
		return { s: this.s, token: this.#token, v: this.version };
	}

	/** @param {string} status */
	#show(status) {
		if (this.#isDeniedByRule) status = "denied";
		const before = attribute(this.element, STATUS);
		this.#status = status;
		if (before === status) return;
		dom(this.element).setAttribute(STATUS, status);
		this.#hidePortals(status === "denied");
		const matters = /denied|gone|behind|reconnecting/.test(before + status);
		announceStatus(this.element, status, matters && !placeholderOf(this.element)); // a placeholder shows it itself
	}

	/** Hides or shows what scripts have moved out of the scope, which lockstep.css cannot select. @param {boolean} hides */
	#hidePortals(hides) {
		for (const portal of this.#hiddenPortals.splice(0)) portal.style.removeProperty("display");
		if (!hides) return;
		this.#hiddenPortals = allWithPortals(this.element, "*").filter((part) => !dom(this.element).contains(part));
		for (const portal of this.#hiddenPortals) portal.style.setProperty("display", "none", "important");
	}

	/** Removes the content of a denied scope, unless the user has entered something there. A placeholder stays. */
	#empty() {
		if (hasEntries(this.element) || (!this.#hadContent && placeholderOf(this.element))) return;
		const shell = dom(baseOf(this.element) ?? this.element).cloneNode(false);
		copyScopeAttributes(this.element, shell);
		change(() => this.#morph(this.element, shell));
		this.version = "";
		if (revisions.has(this.element)) revisions.set(this.element, -1n); // any HTML is newer
	}

	/** Shows an interruption that has lasted for a while. */
	showInterruption() {
		if (!this.answered && (this.#status === "connected" || (this.#status === "connecting" && this.#wasRefused)))
			this.#show("reconnecting");
	}

	/** Shows whether a scope that gets updates is current. */
	#showProgress() {
		if (this.answered && this.#status !== "gone") this.#show(this.#behind.size ? "behind" : "connected");
	}

	/** @param {{behind?: boolean}} frame in which the server reports whether the scope misses a commit */
	report({ behind }) {
		if (behind) this.#behind.add("");
		else this.#behind.delete("");
		this.#showProgress();
	}

	/** @param {string} status */
	end(status) {
		this.ended = status;
		this.answered = false;
		this.#fail(status === "denied" ? "denied" : "failed");
		this.#show(status);
		idle();
		if (status === "denied") checkAccess(); // the cause can be a sign-out, which ends the whole page
	}

	resume() {
		if (this.#isDeniedByRule) return void this.#renew(); // it may have lost its places
		this.#reset();
		this.#failure = undefined;
		this.#show("connecting");
		this.resync();
	}

	/** @param {Refusal} frame */
	refused({ reason, retry, after = 0 }) {
		this.answered = false;
		this.#wasRefused = true;
		interrupted();
		if (reason === "stale" && !this.#renewed) this.#renew();
		else if (reason === "stale" && this.#tries++ < 2) {
			// The user has changed since the page connected: the copy was loaded with newer cookies than the connection has.
			this.#renewed = false;
			this.#later(1000, reconnect);
		} else if (retry) {
			if (reason !== "later") this.#fail("failed");
			this.#later((after || Math.min(30000, 500 * 2 ** this.#tries++)) * spread);
		} else if (reason === "limit") {
			this.end("behind");
			this.#later(60000);
		} else if (reason === "denied") {
			this.#isDeniedByRule = true;
			this.end("denied");
			this.#empty();
		} else this.end("gone");
	}

	/** Subscribes or reconnects after a while. @param {number} wait @param {(scope: Scope) => void} run */
	#later(wait, run = subscribe) {
		const { n } = this;
		setTimeout(() => {
			if (!liveScopes.has(this) || this.n !== n || this.answered) return;
			this.ended = "";
			run(this);
		}, wait);
	}

	/** Takes its place in a fresh copy of the page, because the server no longer accepts its token. */
	async #renew() {
		const { n } = this;
		const tries = this.#tries;
		// A placeholder would remove the entries. Without entries, the copy does not wait for lazy Objects, which can be slow.
		const needsLazy = () => lazyTargetsWithEntries(document.documentElement).length > 0;
		const fresh = await findScope(this, this.#names, needsLazy).catch(() => null);
		await untilFree(this.element);
		if (this.n !== n || !liveScopes.has(this)) return;
		if (!fresh) return this.refused({ retry: true });
		if (typeof fresh === "string") return this.end(fresh);
		// The read of a lazy Object has failed, or the user has begun to type after the copy was requested.
		if (wouldLoseEntries(this.element, fresh)) return this.refused({ retry: true });
		for (const inner of allWithPortals(this.element, SCOPE)) {
			const scope = scopes.get(inner);
			if (scope && scope !== this) scope.overtaken = true; // it gets a placeholder, or HTML of any age
		}
		change(() => this.#morph(this.element, fresh));
		announce(this.element, "update", { target: "", revision: attribute(fresh, "data-ls-revision") });
		this.#renewed = true;
		this.ended = "";
		this.#tries = tries;
		this.resync();
	}

	/** @param {Answer} frame the answer to its newest subscribe */
	answer({ i, r, v, token, f, missing, behind }) {
		// Higher revisions belong to another instance, or the database has lost them.
		const limit = i === this.instance ? BigInt(r) : 0n;
		for (const place of inScope(this.element, PLACE)) if (revisions.get(place) > limit) revisions.set(place, limit);
		this.instance = i;
		this.#isDeniedByRule = false;
		this.answered = true;
		this.#hadContent ||= f.length > 0;
		this.#reset(!f[0]); // a poll names the version that the scope shows after the updates that wait
		if (token) {
			this.#token = token;
			dom(this.element).setAttribute("data-ls-scope", token);
		}
		for (const fragment of f) this.#put({ i, ...fragment }, true);
		this.#status = ""; // it may have been "gone"
		this.#fail(missing ? "missing" : behind ? "incomplete" : undefined);
		if (missing) this.#show("gone");
		this.report({ behind });
		this.version = waitingTargets(this).length || this.#behind.size ? "" : v;
	}

	/**
	 * @param {Update | Difference} frame for all scopes
	 * @returns {boolean} the scope knows its target
	 */
	receive(frame) {
		const k = Array.isArray(frame) ? frame[0] : frame.k;
		if (!this.#names.has(k) && !this.lost.has(k) && !this.#behind.has(k)) return false;
		if (!this.answered) return true;
		const update = Array.isArray(frame) ? expand(this.#bases.get(k), frame) : frame;
		if (!update || (update.v && this.#behind.has(k))) this.resync();
		else if (update.i === this.instance) {
			this.#bases.set(k, update);
			this.#put(update);
			this.#showProgress();
		}
		return true;
	}

	/** @param {Update[]} updates that had to wait */
	retry(updates) {
		for (const update of updates) this.#put(update);
		this.#showProgress();
	}

	/**
	 * Applies an update to each place of its target that does not show a higher revision.
	 * @param {Update} update
	 * @param {boolean} [answer] it is part of an answer, which is applied whatever the places show
	 */
	#put(update, answer) {
		const { k, b, v } = update;
		const revision = BigInt(update.r);
		const waiting = waitingUpdates(this, k);
		if (BigInt(waiting.at(-1)?.r ?? 0) > revision) return; // a newer one waits
		const delay = (/** @type {Reason} */ reason) => delayUpdates(this, k, v ? [...waiting, update] : [update], reason);
		const places = inScope(this.element, `[data-ls="${CSS.escape(k)}"]`);
		const hasFailed = this.#behind.delete(k);
		dropUpdates(this, k);
		const reasonOfTarget = reasonToDelay(k);
		if (reasonOfTarget) delay(reasonOfTarget);
		else if (!places[0]) {
			if (!this.lost.has(k)) this.#behind.add(k);
			reportNoPlace(this.element, k, this.lost.has(k));
		}
		for (const place of places) {
			if (!answer && revision < revisions.get(place)) continue;
			const version = attribute(place, "data-ls-list");
			try {
				const reason = reasonToDelay(k, place);
				if (reason) {
					if (answer) revisions.set(place, 0n);
					delay(reason);
				} else if (!v || version === b) this.#update(place, update, revision);
				else if (version === v) revisions.set(place, revision);
				else return this.resync();
			} catch (error) {
				reportError(error);
				// This includes the places that it has inserted before it failed.
				for (const part of all(place, PLACE)) revisions.set(part, 0n);
				if (answer || hasFailed) this.#behind.add(k);
				else this.resync();
			}
		}
	}

	/** @param {Element} place @param {Update} update @param {bigint} revision */
	#update(place, update, revision) {
		if (!dom(place).isConnected) return; // an event listener removed it
		const { k, r, h } = update;
		const html = { k, revision, nested: new Map(), newest: new Map() };
		const fresh = h && this.#parse(h, dom(place).parentElement, html);
		if (h) {
			if (place === this.element) copyScopeAttributes(place, fresh);
			if (same(place, fresh)) return this.#setRevisions([place], html);
		}
		const detail = { target: k, revision: r };
		if (!announce(place, "before-update", detail, { cancelable: true })) return;
		this.version = "";
		/** @type {Element[] | undefined} */
		let changed;
		change(() => {
			if (h) {
				place = this.#morph(place, fresh);
				changed = [place];
			} else {
				const parseItem = (/** @type {string} */ text) => this.#parse(text, place, html);
				changed = patchList(place, update, parseItem);
				revisions.set(place, revision);
			}
			this.#setRevisions(changed ?? [], html);
		});
		if (!changed) return this.resync();
		announce(place, "update", detail);
	}

	/**
	 * Parses HTML for this scope.
	 * @param {string} text
	 * @param {Element | null} parent the element that will contain the HTML
	 * @param {Rendered} html
	 * @returns {any}
	 */
	#parse(text, parent, html) {
		const box = parse(text, parent);
		// The parser has moved content out of the root, as it does with a div in a p.
		if (box.children[1]) this.#behind.add(html.k);
		keepNewer(box, html, shownInstance, revisions);
		return box.firstElementChild;
	}

	/** @param {Element[]} changed elements that show new HTML @param {Rendered} html */
	#setRevisions(changed, { revision, nested }) {
		for (const place of changed.flatMap((element) => allWithPortals(element, PLACE))) {
			const owner = /** @type {Scope} */ (scopes.get(scopeOf(place)) ?? {});
			const now = owner === this ? revision : (nested.get(nameOf(place)) ?? 0n);
			if (owner !== this) {
				owner.version = "";
				owner.overtaken ||= now > revisions.get(place);
			}
			revisions.set(place, now);
		}
	}

	/** @param {Element} shown @param {Element} fresh @returns {Element} what is shown now */
	#morph(shown, fresh) {
		const now = morph(shown, fresh);
		if (shown === this.element) {
			this.element = now;
			scopes.set(now, this);
		}
		return now;
	}
}

/**
 * Replaces each place of a fetched page with a copy of what this page shows, if that is newer. A placeholder does not say
 * for whom it was rendered, or whether its row still exists. So a lazy scope keeps its content only to keep entries.
 * @param {Element} fetched the html element of the fetched page
 * @param {boolean} keepsEntries the fetched page will be morphed into this one
 * @returns {Map<string, bigint>} the revision that each target has there afterwards
 */
export function keepNewerPlaces(fetched, keepsEntries) {
	const html = { k: "", revision: 0n, nested: new Map(), newest: new Map() };
	const mayStay = (/** @type {Element} */ scope) =>
		!isLazy(scope) || (keepsEntries && hasEntriesOfUser(scope, fetched.ownerDocument));
	keepNewer(fetched, html, (scope) => (scope && mayStay(scope) ? shownInstance(scope) : undefined), revisions);
	return html.nested;
}
