// Gives scripts the values of data components.

import { dom } from "../page/dom.js";
import { announce } from "../page/events.js";

/** @type {WeakMap<Element, string>} the JSON that scripts know, by data component */
const known = new WeakMap();

/** Gives scripts the data in an element, unless they have it. @param {Element} root @param {string} [revision] */
function announceData(root, revision) {
	for (const element of [root, ...dom(root).querySelectorAll("[data-ls-data]")]) {
		const name = dom(element).getAttribute("data-ls-data");
		const text = /** @type {HTMLTemplateElement} */ (dom(element)).content?.textContent ?? "";
		if (!name || (known.get(element) ?? "") === text) continue;
		known.set(element, text);
		announce(element, "data", { name, value: JSON.parse(text), revision: revision ?? element.closest("[data-ls-scope]")?.getAttribute("data-ls-revision") });
	}
}

/** Announces the page's data, and that of each update. Called once. */
export function watchData() {
	document.addEventListener("lockstep:update", (/** @type {any} */ { target, detail }) => announceData(target, detail.revision));
	announceData(document.documentElement);
}
