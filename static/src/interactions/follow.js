// data-ls-follow: the box that scrolls an element, or else the window, starts at its end. It stays there while the
// element grows, unless the user has scrolled up.

import { dom } from "../page/dom.js";
import { watch } from "../updates/widgets.js";

const EXACT = 1; // px from the end that are the end, because positions have fractions and heights are rounded
const NEAR = 48; // px from the end that suffice for a user who scrolls down, because the end moves away meanwhile

/** @param {Element} element */
const overflowOf = (element) => getComputedStyle(element).overflowY;

/** Returns the element whose scroll position moves the content of an element. @param {Element} element @returns {Element} */
function scrollerOf(element) {
	const { body, documentElement: html } = document;
	for (let /** @type {Element | null} */ box = element; box && box !== html; box = dom(box).parentElement) {
		const passesOn = box === body && overflowOf(html) === "visible"; // its overflow applies to the window
		if (/auto|scroll/.test(overflowOf(box)) && !passesOn) return box;
	}
	return document.scrollingElement ?? html;
}

class Follower {
	#element;
	#isFollowing = false;
	#top = 0; // the scroll position at the last look
	/** @type {Element | undefined} that had this position; a media query can make another element scroll */
	#scroller;

	/** @param {Element} element */
	constructor(element) {
		this.#element = element;
		this.#start();
	}

	#findBox() {
		const scroller = scrollerOf(this.#element);
		if (scroller !== this.#scroller) this.#top = dom(scroller).scrollTop;
		this.#scroller = scroller;
		return dom(scroller);
	}

	/** Goes to the end, unless the address names a part of the element, or an earlier position was restored. */
	#start() {
		this.#top = this.#findBox().scrollTop;
		this.#isFollowing = !this.#top && !dom(this.#element).querySelector(":target");
		this.noteScrolling();
		this.follow();
	}

	/** Starts again if a visit has scrolled, because the element then shows something else. */
	noteVisit() {
		if (this.#findBox().scrollTop !== this.#top) this.#start();
	}

	/** Decides by the movement since the last look whether the user wants to see the end. */
	noteScrolling() {
		const { scrollTop, scrollHeight, clientHeight } = this.#findBox();
		const rest = scrollHeight - clientHeight - scrollTop;
		if (rest <= (scrollTop > this.#top ? NEAR : EXACT)) this.#isFollowing = true;
		else if (scrollTop < this.#top) this.#isFollowing = false;
		this.#top = scrollTop;
	}

	/** Keeps the end in view after a change. What the change has scrolled is no movement of the user. */
	follow() {
		const box = this.#findBox();
		const isAway = box.scrollHeight - box.clientHeight - box.scrollTop > EXACT;
		if (this.#isFollowing && isAway) box.scrollTo({ top: box.scrollHeight, behavior: "instant" });
		this.#top = box.scrollTop;
	}
}

/** @param {Element} element @returns {() => void} stops following */
function followElement(element) {
	const follower = new Follower(element);
	const follow = () => follower.follow();
	const mutations = new MutationObserver(follow);
	mutations.observe(element, { childList: true, characterData: true, subtree: true });
	const sizes = new ResizeObserver(follow);
	sizes.observe(element);

	const listeners = new AbortController();
	const options = { capture: true, passive: true, signal: listeners.signal };
	addEventListener("scroll", () => follower.noteScrolling(), options);
	// The scroll event comes only with the next frame, and an update before it would undo the user's movement.
	addEventListener(
		"lockstep:before-update",
		() => (mutations.takeRecords().length ? follow() : follower.noteScrolling()),
		options,
	);
	addEventListener("lockstep:visit", () => follower.noteVisit(), options);
	addEventListener("resize", follow, options);
	dom(element).addEventListener("load", follow, options); // of an image
	return () => {
		mutations.disconnect();
		sizes.disconnect();
		listeners.abort();
	};
}

/** Called once. */
export function watchBoxes() {
	watch("[data-ls-follow]", followElement);
}
