// Lazy parts arrive after their page. The window follows its fragment or its position until then, so that it ends where
// it would have if the page had come whole.

import { loadLazyScopes, PLACEHOLDER } from "../updates/lazy_scopes.js";

/** The events by which the user begins to scroll or to use the page. */
export const GESTURES = ["wheel", "keydown", "pointerdown"];

const pageHeight = () => document.documentElement.scrollHeight;

/**
 * Waits for the content of any lazy part.
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} false if none is missing, or the signal or the user has come first
 */
export function untilArrival(signal) {
	const placeholders = [...document.querySelectorAll(PLACEHOLDER)];
	const listeners = new AbortController();
	const options = { capture: true, passive: true, signal: listeners.signal };
	let [y, height] = [scrollY, pageHeight()];
	return new Promise((resolve) => {
		const end = (hasArrived = false) => {
			listeners.abort();
			resolve(hasArrived);
		};
		// A scroll bar or a screen reader causes no gesture. The browser itself scrolls only as far as the page grows.
		const onScroll = () => {
			if (Math.abs(scrollY - y) > Math.abs(pageHeight() - height) + 1) end();
			[y, height] = [scrollY, pageHeight()];
		};
		for (const type of GESTURES) addEventListener(type, () => end(), options);
		for (const type of ["scroll", "lockstep:before-update"]) addEventListener(type, onScroll, options);
		addEventListener("lockstep:update", () => placeholders.every((one) => one.isConnected) || end(true), options);
		signal.addEventListener("abort", () => end(), options);
		if (signal.aborted || !placeholders.length) end();
	});
}

/** Returns the element that the fragment of the address names, if the page has it. */
export function findFragment() {
	let name = location.hash.slice(1);
	try {
		name = document.getElementById(name) ? name : decodeURIComponent(name);
	} catch {
		// A lone percent sign stands for itself.
	}
	return document.getElementById(name) ?? document.querySelector(`a[name="${CSS.escape(name)}"]`);
}

/**
 * Keeps the fragment of the address at the top while lazy parts arrive.
 * @param {() => void} jump makes the browser go to the fragment
 * @param {AbortSignal} signal
 */
export async function followFragment(jump, signal) {
	if (/^(#top)?$/i.test(location.hash) || !document.querySelector(PLACEHOLDER)) return;
	do {
		const element = findFragment();
		if (!element)
			loadLazyScopes(() => true); // any of them can have it
		else if (!element.matches(":target")) jump();
		element?.scrollIntoView({ behavior: "instant" }); // smooth scrolling would count as the user's
	} while (await untilArrival(signal));
}
