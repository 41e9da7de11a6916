// Finds the children of a base element in the page, where scripts may have wrapped, moved, replaced or removed them.

import { baseOf, twinOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { isSubstitute, substitutesOf } from "./substitutes.js";
import { canReplace } from "./traces.js";

/**
 * @typedef {object} Gap neighbours in the base whose twins are lost
 * @property {any[]} nodes of the base
 * @property {Node[]} substitutes what scripts have put in their place
 * @property {Node} [start] the first substitute among the siblings, because scripts can move those elsewhere too
 */

export class Siblings {
	/** The twin of their parent. */
	home;
	#nodes;
	/** @type {Map<Node, number>} for each wrapper of a script: how many of the twins it contains */
	#wrappers = new Map();
	/** @type {Set<Node>} the wrappers that also contain a substitute */
	#mixed = new Set();

	/** @param {Node} parent of the base @param {any[]} nodes its children when the page last showed them */
	constructor(parent, nodes) {
		this.home = twinOf(parent);
		this.#nodes = nodes;
		for (const node of nodes) {
			const twin = twinOf(node);
			if (dom(twin)?.parentNode === this.home) continue;
			for (const wrapper of this.#wrappersOf(twin) ?? []) {
				this.#wrappers.set(wrapper, (this.#wrappers.get(wrapper) ?? 0) + 1);
			}
		}
		if (!this.#wrappers.size) return;
		this.#mixed = new Set(substitutesOf(nodes.map(twinOf)).flatMap((node) => this.#wrappersOf(node) ?? []));
	}

	/** Returns the elements between a twin and the home, or undefined if it is elsewhere. @param {Node} [twin] */
	#wrappersOf(twin) {
		const wrappers = [];
		for (let above = dom(twin)?.parentNode; above !== this.home; above = dom(above).parentNode) {
			if (!above || baseOf(above)) return;
			wrappers.push(above);
		}
		return wrappers;
	}

	/**
	 * Returns what stands for a node among its siblings: its twin, or a wrapper that contains no other one.
	 * @param {Node} node of the base
	 * @returns {any} undefined if the twin is removed, or in a portal
	 */
	slotOf(node) {
		const twin = twinOf(node);
		if (dom(twin)?.parentNode === this.home) return twin;
		const wrappers = this.#wrappersOf(twin);
		const isOwn = (/** @type {Node} */ wrapper) => this.#wrappers.get(wrapper) === 1 && !this.#mixed.has(wrapper);
		return wrappers && (wrappers.filter(isOwn).at(-1) ?? twin);
	}

	/** The element to which a new last child is added: the home, or a script's wrapper around all that shows the nodes. */
	get container() {
		if (!this.#wrappers.size) return this.home;
		const shown = this.#nodes.filter((node) => this.slotOf(node)).map(twinOf);
		const substitutes = substitutesOf(this.#nodes.map(twinOf)).filter((node) => this.#wrappersOf(node));
		// The numbers alone do not decide, because they still count the twins that this update has removed.
		const hasAll = (/** @type {[Node, number]} */ [wrapper, twins]) =>
			twins === shown.length && twins > 1 && [...shown, ...substitutes].every((node) => dom(wrapper).contains(node));
		return [...this.#wrappers].find(hasAll)?.[0] ?? this.home;
	}

	/** Reports whether scripts have left the twins in their order. */
	get areInOrder() {
		if (this.#wrappers.size) return false;
		const twins = this.#nodes.map(twinOf).filter((twin) => dom(twin)?.parentNode === this.home);
		let found = 0;
		for (let node = dom(this.home).firstChild; node; node = dom(node).nextSibling) if (node === twins[found]) found++;
		return found === twins.length;
	}

	/**
	 * Returns the gaps between the twins.
	 * @param {(node: any) => boolean} isLost
	 * @returns {Gap[]}
	 */
	findGaps(isLost) {
		const gaps = [];
		const lost = [];
		let previous;
		const { container } = this;
		for (const node of this.#nodes) {
			if (isLost(node)) {
				lost.push(node);
				continue;
			}
			const slot = this.slotOf(node);
			if (slot && lost.length) gaps.push(this.#gapOf(container, lost.splice(0), previous, slot));
			previous = slot ?? previous;
		}
		if (lost.length) gaps.push(this.#gapOf(container, lost, previous));
		return gaps;
	}

	/** Reports whether a script has added a node. A node that the update removes has no parent in the base either. @param {Node} node */
	#isOfScript(node) {
		const base = baseOf(node);
		return !base || (!dom(base).parentNode && !this.#nodes.includes(base));
	}

	/**
	 * @param {Node} container
	 * @param {any[]} nodes
	 * @param {Node} [previous] the slots around them
	 * @param {Node} [next]
	 * @returns {Gap}
	 */
	#gapOf(container, nodes, previous, next) {
		const lost = nodes.map(twinOf);
		/** @param {any} node @returns {node is ChildNode} */
		const isInGap = (node) =>
			node && !this.#wrappers.has(node) && (this.#isOfScript(node) || nodes.includes(baseOf(node)));
		const { firstChild, lastChild } = dom(container);
		const [forward, backward] = [[], []].map((list) => /** @type {Node[]} */ (list));
		for (let node = previous ? dom(previous).nextSibling : firstChild; isInGap(node); node = dom(node).nextSibling) {
			forward.push(node);
		}
		for (let node = next ? dom(next).previousSibling : lastChild; isInGap(node); node = dom(node).previousSibling) {
			backward.push(node);
		}
		// A text that a script has changed is lost, but still in the page.
		const texts = lost.filter((twin) => dom(twin)?.isConnected);
		const found = [...new Set([...forward, ...backward.reverse(), ...texts])];
		// A known substitute belongs to its own twin, also if a script has moved it into this gap.
		const inPlace = found.filter((node) => texts.includes(node) || (!isSubstitute(node) && canReplace(node, lost)));
		const followed = substitutesOf(lost).filter((node) => !this.#wrappers.has(node));
		const known = new Set([...inPlace, ...followed]);
		const substitutes = [...known];
		// The search of the gap ends at a wrapper around a changed text, which begins it.
		const candidates = [...found, ...followed];
		if (texts[0] === lost[0] && this.#wrappersOf(texts[0])?.length) candidates.unshift(texts[0]);
		const isStart = (/** @type {Node} */ node) => known.has(node) && this.#wrappersOf(node);
		return { nodes, substitutes, start: candidates.find(isStart) };
	}
}
