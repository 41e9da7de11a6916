// Follows the row that a script moves while the user drags it, as Sortable.js does. Its lists then differ from the
// server's, so the changes that the server sends would not fit them.

import { dom } from "../page/dom.js";

/** What scripts do to the page during one press. */
export class Drag {
	/** @type {Set<Node>} the parents that the pressed node, or an element around it, has left or entered */
	#lists = new Set();
	/** @type {MutationRecord[]} the changes around the pressed node, and those of a list since the row has entered it */
	#mutations = [];
	#observer = new MutationObserver((mutations) => this.#note(mutations));
	#node;

	/** @param {Node} node is pressed */
	constructor(node) {
		this.#node = node;
		this.#observer.observe(document, { subtree: true, childList: true });
	}

	#note(mutations = this.#observer.takeRecords()) {
		const hasPressed = (/** @type {Node} */ node) => dom(node).contains(this.#node);
		for (const mutation of mutations) {
			const { target, addedNodes, removedNodes } = mutation;
			if ([...addedNodes, ...removedNodes].some(hasPressed)) this.#lists.add(target);
			if (this.#lists.has(target) || hasPressed(target)) this.#mutations.push(mutation);
		}
	}

	/** Reports whether an element is or contains a list that the row has passed. @param {Element} element */
	concerns(element) {
		this.#note();
		return [...this.#lists].some((list) => dom(element).contains(list));
	}

	/**
	 * Ends the drag, and returns how scripts have changed its lists if one is in a component. The caller must undo that.
	 * @returns {MutationRecord[]}
	 */
	take() {
		this.#note();
		this.#observer.disconnect();
		const mutations = this.#mutations.splice(0).filter(({ target }) => this.#lists.has(target));
		return mutations.some(({ target }) => dom(target).closest?.("[data-ls]")) ? mutations : [];
	}

	/** Ends the drag, and leaves its lists as they are. Without its version, a list asks for all HTML at its next change. */
	end() {
		for (const { target } of this.take()) dom(target).removeAttribute?.("data-ls-list");
	}
}
