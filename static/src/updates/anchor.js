// Keeps what the user is reading in its place when an update changes the height of something above it. Browsers with
// scroll anchoring (overflow-anchor) do this themselves.

import { dom } from "../page/dom.js";

const ANCHORS = 5; // elements whose movement is compared, because the update can remove or reorder some of them

const isNative = CSS.supports("overflow-anchor:auto");
/** @type {Set<Element>} the elements that were scrolled */
const scrolled = new Set();

/** @param {Element} element */
const topOf = (element) => dom(element).getBoundingClientRect().top;

/** Returns the upper edge of what a scrolling element shows. @param {Element} scroller */
const edgeOf = (scroller) => (scroller === document.scrollingElement ? 0 : topOf(scroller));

/**
 * Collects the first elements that begin below an edge and scroll with their parent.
 * @param {Element} parent
 * @param {number} edge
 * @param {number} end the lower edge
 * @param {Element[]} found
 */
function findAnchors(parent, edge, end, found) {
	for (const child of dom(parent).children) {
		if (found.length >= ANCHORS) break;
		const { top, bottom, height } = dom(child).getBoundingClientRect();
		if (height && (bottom <= edge || top >= end)) continue;
		const { position, display } = getComputedStyle(child);
		if (display === "none" || /fixed|sticky/.test(position)) continue;
		const count = found.length;
		if ((!height || top < edge) && !scrolled.has(child)) findAnchors(child, edge, end, found);
		if (height && found.length === count) found.push(child);
	}
	return found;
}

/**
 * Notes what is visible before a change below an element.
 * @param {Element} root
 * @returns {() => void} restores the position of the visible content in the window
 */
export function keepPosition(root) {
	if (isNative) return () => {};
	for (const element of scrolled) if (!dom(element).isConnected) scrolled.delete(element);
	const related = [...scrolled].filter((element) => dom(element).contains(root) || dom(root).contains(element));
	const positions = [...related, document.scrollingElement ?? document.documentElement].map((scroller) => {
		const { scrollTop, scrollLeft, clientHeight } = dom(scroller);
		const edge = edgeOf(scroller);
		const anchors = scrollTop > 0 ? findAnchors(scroller, edge, edge + clientHeight, []) : [];
		return {
			scroller,
			scrollTop,
			scrollLeft,
			anchors: anchors.map((element) => ({ element, top: topOf(element) - edge })),
		};
	});
	return () => {
		for (const { scroller, scrollTop, scrollLeft, anchors } of positions) {
			const edge = edgeOf(scroller);
			const shifts = anchors
				.filter(({ element }) => dom(element).getClientRects().length && dom(scroller).contains(element))
				.map(({ element, top }) => topOf(element) - edge - top);
			// Prefer the shift that most anchors share, and then that of the uppermost.
			const votes = (/** @type {number} */ shift) => shifts.filter((other) => Math.abs(other - shift) < 1).length;
			const [shift] = [...shifts].sort((a, b) => votes(b) - votes(a));
			const now = dom(scroller);
			const top = shift === undefined ? scrollTop : now.scrollTop + shift;
			// An element that was moved has lost its position.
			if (Math.abs(top - now.scrollTop) >= 1 || scrollLeft !== now.scrollLeft)
				now.scrollTo({ top, left: scrollLeft, behavior: "instant" });
		}
	};
}

/** Follows which elements are scrolled, if the browser has no scroll anchoring. Called once. */
export function watchScrolling() {
	if (isNative) return;
	addEventListener("scroll", ({ target }) => target instanceof Element && scrolled.add(target), {
		capture: true,
		passive: true,
	});
}
