// Gives the forms that arrive in a lazy scope the entries that were kept while the user signed in. The forms of the
// page itself get them when it loads. updates/lazy.js has the placeholders.

import { restoreEntries } from "../forms/signin.js";
import { isLazy } from "../updates/lazy.js";

/** @type {WeakSet<Element>} the lazy scopes that have got their content */
const arrived = new WeakSet();

/** @param {Event} event */
function onStatus(event) {
	const { target, detail } = /** @type {CustomEvent} */ (event);
	if (!(target instanceof Element) || detail.status !== "connected" || !isLazy(target) || arrived.has(target)) return;
	arrived.add(target);
	restoreEntries();
}

/** Called once. */
export function watchLazyScopes() {
	addEventListener("lockstep:status", onStatus, true); // the event of a scope does not bubble
}
