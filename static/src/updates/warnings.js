// Explains to the developer why a target gets no updates.

import { announce } from "../page/events.js";

/** @type {WeakMap<Element, Set<string>>} the targets of each scope that were reported */
const reported = new WeakMap();

/**
 * Explains once why a target of a scope has no place.
 * @param {Element} scope
 * @param {string} target
 * @param {boolean} wasRemoved by another script
 */
export function reportNoPlace(scope, target, wasRemoved) {
	const targets = reported.get(scope) ?? new Set();
	if (targets.has(target)) return;
	reported.set(scope, targets.add(target));
	if (wasRemoved) {
		announce(scope, "missing", { target });
		console.warn(
			`Lockstep: [data-ls="${target}"] gets no more updates, because a script removed its element from`,
			scope,
			"Let the script replace the whole element that has data-ls-scope. See docs/guide/coming-from.md.",
		);
	} else {
		console.warn(
			`Lockstep: [data-ls="${target}"] gets no updates, because its element is not in`,
			scope,
			"Browsers move or drop an element where HTML does not allow it, for example between the rows of a table.",
		);
	}
}
