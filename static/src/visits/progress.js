// Shows that a visit waits for its page: the root has data-ls-loading, and a slow visit gets a bar. lockstep.css gives
// the bar its look.

import { dom } from "../page/dom.js";
import { findRoot } from "./covered_paths.js";

const SLOW = 500; // ms after which the bar appears

/** @type {{bar: Element, timer: number} | undefined} */
let progress;

/**
 * A visit that replaces another one continues its bar.
 * @param {boolean} isWanted the user waits for the page
 */
export function showLoading(isWanted) {
	dom(findRoot())?.toggleAttribute("data-ls-loading", true);
	if (!isWanted || progress) return;
	const bar = document.createElement("lockstep-progress");
	progress = { bar, timer: setTimeout(() => document.documentElement.append(bar), SLOW) }; // visits change the body
}

export function hideLoading() {
	dom(findRoot())?.removeAttribute("data-ls-loading");
	clearTimeout(progress?.timer);
	progress?.bar.remove();
	progress = undefined;
}
