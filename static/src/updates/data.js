// Gives scripts the values of data components.

import { all, dom } from "../page/dom.js";
import { announce } from "../page/events.js";
import { attribute, SCOPE } from "../page/html.js";
import { revisionOf } from "./scope.js";

/** @type {WeakMap<Element, string>} the JSON that scripts know, by data component */
const known = new WeakMap();

/**
 * Gives scripts the data in an element, unless they have it.
 * @param {Element} root
 * @param {string} [revision] of the update that has brought it
 */
function announceData(root, revision) {
	for (const element of all(root, "[data-ls-data]")) {
		const name = attribute(element, "data-ls-data");
		const text = dom(element).content?.textContent ?? "";
		if (!name || (known.get(element) ?? "") === text) continue;
		known.set(element, text);
		announce(element, "data", { name, value: JSON.parse(text), revision: revision ?? shownRevision(element) });
	}
}

/** @param {Element} place @returns {string | null | undefined} */
function shownRevision(place) {
	const revision = revisionOf(place);
	return revision ? String(revision) : dom(place.closest(SCOPE))?.getAttribute("data-ls-revision");
}

function start() {
	document.addEventListener("lockstep:update", (event) => {
		announceData(/** @type {Element} */ (event.target), /** @type {CustomEvent} */ (event).detail.revision);
	});
	announceData(document.documentElement);
}

/**
 * Announces the page's data, and then that of each update. It begins in a task after DOMContentLoaded, because the
 * application's modules, its deferred scripts and their listeners for that event run after the client. Called once.
 */
export function watchData() {
	// document.readyState is "interactive" both before and after DOMContentLoaded.
	const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
	if (document.readyState === "complete" || navigation?.domContentLoadedEventStart) setTimeout(start);
	else addEventListener("DOMContentLoaded", () => setTimeout(start), { once: true });
}
