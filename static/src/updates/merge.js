// The merge. An update changes the base into the new rendering, as it would change the page, and each single change is
// repeated on the twins. The page is never compared, so all else that scripts and the user have done to it stays.

import { changeAttributes } from "../page/attribute_diff.js";
import { baseOf, twinOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { inert } from "../page/html.js";
import { keyOf } from "../page/element_keys.js";
import { childrenOf, editText, insertQuietly, move, staysOn } from "./nodes.js";
import { Siblings } from "./siblings.js";
import { noteMutations } from "./traces.js";
import { createTwin, removeCopies, removeTwin } from "./twins.js";
import { Wholes } from "./whole.js";
import { noteAdded, noteAltered } from "./widgets.js";

/** @typedef {import("./nodes.js").Tree} Tree */

/**
 * Attributes change at once. Nodes are added, moved and removed in the page only when the base is complete, because a
 * node that a script has removed or replaced comes back as a copy of its base.
 * @implements {Tree}
 */
export class BaseTree {
	isBase = true;
	/** @type {Set<Node>} the nodes that have changed, or contain a change */
	#changed = new Set();
	/** @type {Map<Node, any[]>} the children that each parent had, if they have changed */
	#oldChildren = new Map();
	/** @type {Map<Node, string>} what each changed text was */
	#oldTexts = new Map();
	/** @type {Map<Node, Node>} the parent that each moved node had */
	#oldParents = new Map();
	/** @type {Map<Node, Node | null>} the parent that each removed node had */
	#removed = new Map();
	/** @type {Set<Node>} the nodes that are added without their content, which is moved or added afterwards */
	#shallow = new Set();
	/** @type {Set<Node>} the nodes that need another twin */
	#missing = new Set();
	/** @type {Map<Node, Siblings>} by parent */
	#siblings = new Map();
	/** @type {Map<Node, Node | undefined>} where the substitutes begin that stay, by the first node that they stand for */
	#substitutes = new Map();
	/** @type {Map<Node, Set<string>>} the keys of the new twins, by the twin of their parent */
	#newKeys = new Map();
	#wholes;

	/** @param {Element} root */
	constructor(root) {
		this.root = root;
		this.#wholes = new Wholes(root);
	}

	shown = twinOf;
	nodeOf = baseOf;

	/** @param {Element} element */
	enter(element) {
		if (element !== this.root) this.#changed.add(element);
	}

	/** @param {Element} element @param {Element} fresh */
	setAttributes(element, fresh) {
		const twin = twinOf(element);
		this.#wholes.noteAttributes(element, fresh);
		if (twin) noteAltered(twin, changeAttributes(twin, element, fresh, staysOn(twin, fresh)));
		changeAttributes(element, element, fresh);
	}

	/** @param {CharacterData} node @param {string} text */
	setText(node, text) {
		this.#wholes.note(node, node.parentNode);
		this.#changed.add(node);
		this.#oldTexts.set(node, node.data);
		if (twinOf(node).data === node.data) {
			editText(twinOf(node), text);
			this.#oldTexts.delete(node);
		}
		node.data = text;
	}

	/**
	 * Scripts show copies of a template, and make new ones only for a new element.
	 * @param {HTMLTemplateElement} template
	 * @param {HTMLTemplateElement} fresh
	 */
	setContent(template, fresh) {
		if (template.innerHTML === fresh.innerHTML) return;
		this.#wholes.note(template, template);
		const twin = twinOf(template);
		const isOwn = template === this.root || template.matches("[data-ls],[data-ls-data],[data-ls-meanwhile]");
		for (const one of isOwn && twin ? [template, twin] : [template]) {
			one.content.replaceChildren(fresh.content.cloneNode(true));
		}
		if (!isOwn) this.#renew(template);
	}

	/** @param {any} parent @param {any} fresh @param {boolean} deep @param {any} next */
	insert(parent, fresh, deep, next) {
		const node = inert.importNode(fresh, deep);
		this.#wholes.note(node, parent);
		this.#open(parent);
		dom(parent).insertBefore(node, next);
		if (!deep) this.#shallow.add(node);
		return node;
	}

	/** @param {any} parent @param {any} node @param {any} next */
	move(parent, node, next) {
		const from = /** @type {Node} */ (dom(node).parentNode);
		for (const one of [from, parent]) {
			this.#wholes.note(node, one);
			this.#open(one);
		}
		if (!this.#oldParents.has(node)) this.#oldParents.set(node, from);
		// The update does not enter an element that equals its new rendering once this node has left it.
		for (let /** @type {Node | null} */ above = from; above && above !== this.root; above = dom(above).parentNode)
			this.#changed.add(above);
		dom(parent).insertBefore(node, next);
	}

	/** @param {any} node */
	remove(node) {
		const parent = /** @type {Node} */ (dom(node).parentNode);
		this.#wholes.note(node, parent);
		this.#open(parent);
		this.#removed.set(node, parent);
		dom(node).remove();
	}

	/** @param {Element} fresh @param {boolean} inherits */
	replaceRoot(fresh, inherits) {
		const old = this.root;
		this.root = inert.importNode(fresh, !inherits);
		this.#wholes.note(old, dom(old).parentNode);
		dom(old).replaceWith(this.root);
		const twin = createTwin(this.root);
		if (dom(twinOf(old)).parentNode) insertQuietly(dom(twinOf(old)).parentNode, twin, twinOf(old));
		noteAdded(twin);
		if (inherits) for (const child of childrenOf(old)) this.move(this.root, child, null);
		this.#removed.set(old, null);
	}

	/** Notes the children of a parent before they change. @param {Node} parent */
	#open(parent) {
		if (!this.#oldChildren.has(parent)) this.#oldChildren.set(parent, childrenOf(parent));
	}

	/** @param {Node} node gets a new twin, although it has one */
	#renew(node) {
		this.#open(/** @type {Node} */ (dom(node).parentNode));
		this.#missing.add(node);
	}

	finish() {
		noteMutations();
		for (const node of this.#changed) if (dom(node).parentNode && this.#isLost(node)) this.#renew(node);
		for (const [parent, olds] of this.#oldChildren) if (twinOf(parent)) this.#clearGaps(parent, olds);
		const parents = [...this.#oldChildren.keys()].map((parent) => ({ parent, depth: depthOf(parent) }));
		for (const { parent } of parents.sort((a, b) => a.depth - b.depth)) this.#arrange(parent);
		for (const [node, parent] of this.#removed) removeTwin(node, parent && this.#siblings.get(parent)?.slotOf(node));
		for (const [home, keys] of this.#newKeys) removeCopies(home, keys);
	}

	/** Reports whether a script has removed or replaced the twin of a node, or has changed its text. @param {any} node */
	#isLost(node) {
		const twin = twinOf(node);
		if (!twin) return false;
		if (twin instanceof CharacterData && twin.data !== (this.#oldTexts.get(node) ?? node.data)) return true;
		if (dom(twin).isConnected) return false;
		const parent = this.#oldParents.get(node) ?? this.#removed.get(node) ?? dom(node).parentNode;
		return !dom(twinOf(parent))?.contains(twin);
	}

	/**
	 * Removes what scripts have put in the place of nodes that the server has changed, moved or removed. It cannot be known
	 * which substitute stands for which node, so all nodes of such a gap come back.
	 * @param {Node} parent
	 * @param {any[]} olds
	 */
	#clearGaps(parent, olds) {
		const siblings = new Siblings(parent, olds);
		this.#siblings.set(parent, siblings);
		const gaps = siblings.findGaps((node) => this.#isLost(node));
		const isReordered = gaps.length && this.#isReordered(parent);
		for (const { nodes, substitutes, start } of gaps) {
			const isUntouched = (/** @type {any} */ node, /** @type {number} */ i) =>
				dom(node).parentNode === parent &&
				!this.#missing.has(node) &&
				!this.#oldParents.has(node) &&
				(i === 0 || dom(node).previousSibling === nodes[i - 1]);
			if (!substitutes.length) {
				for (const node of nodes) if (this.#oldParents.has(node)) this.#missing.add(node);
			} else if (!isReordered && nodes.every(isUntouched)) this.#substitutes.set(nodes[0], start);
			else {
				for (const substitute of substitutes) removeTwin(undefined, substitute);
				for (const node of nodes) this.#missing.add(node);
			}
		}
	}

	/** Reports whether the server has changed the order of a parent's elements. @param {Node} parent */
	#isReordered(parent) {
		const isMoved = (/** @type {Node} */ node) => node instanceof Element && this.#oldParents.get(node) === parent;
		return this.#oldParents.size > 0 && childrenOf(parent).some(isMoved);
	}

	/**
	 * Gives the new and the moved children of a parent their places. If the server has changed their order, its order applies
	 * to all of them, also to those that a script has moved.
	 * @param {Node} parent
	 */
	#arrange(parent) {
		const home = twinOf(parent);
		const siblings = this.#siblings.get(parent) ?? new Siblings(parent, []);
		if (!home || home !== siblings.home) return; // it has got a new twin with all of its content
		const sortsAll = this.#isReordered(parent) && !siblings.areInOrder;
		const { container } = siblings;
		const keys = new Set();
		let next = null;
		for (let node = dom(parent).lastChild; node; node = dom(node).previousSibling) {
			const into = next ? dom(next).parentNode : container;
			const from = this.#oldParents.get(node);
			const isNew = !twinOf(node) || this.#missing.has(node) || (from && !canMove(twinOf(node), into));
			let slot = this.#substitutes.get(node) ?? siblings.slotOf(node);
			if (isNew) {
				const old = slot;
				slot = this.#create(node, into, next ?? null, old);
				if (keyOf(node)) keys.add(keyOf(node));
			} else if (from && from !== parent) {
				slot = this.#siblings.get(from)?.slotOf(node) ?? twinOf(node);
				move(into, slot, next);
			} else if (slot && (from || (sortsAll && !precedes(slot, next)))) {
				if (dom(slot).nextSibling !== next || dom(slot).parentNode !== into) move(into, slot, next);
			}
			next = slot ?? next;
		}
		if (keys.size) this.#newKeys.set(home, keys);
	}

	/**
	 * Gives a node a new twin.
	 * @param {any} node
	 * @param {Node} into
	 * @param {Node | null} next
	 * @param {Node} [slot] of its old twin
	 */
	#create(node, into, next, slot) {
		const isBack = !!twinOf(node);
		const arrivals = isBack ? this.#setArrivalsAside(node, into) : [];
		if (isBack) removeTwin(node, slot);
		const twin = createTwin(node, { isShallow: this.#shallow.has(node), isBack });
		this.#missing.delete(node);
		insertQuietly(into, twin, dom(next)?.parentNode === into ? next : null);
		noteAdded(twin);
		for (const { arrival, shown, marker } of arrivals) {
			move(twinOf(marker).parentNode, shown, twinOf(marker));
			twinOf(marker).remove();
			marker.replaceWith(arrival);
		}
		return twin;
	}

	/**
	 * Replaces by markers the elements that the server has moved into a node that comes back, so that they keep their twins.
	 * @param {Node} node
	 * @param {Node} into gets the node's new twin
	 */
	#setArrivalsAside(node, into) {
		const arrivals = [];
		for (const arrival of this.#oldParents.size && node instanceof Element ? dom(node).querySelectorAll("*") : []) {
			const from = this.#oldParents.get(arrival);
			if (!from || !dom(node).contains(arrival) || this.#missing.has(arrival)) continue;
			const shown = this.#siblings.get(from)?.slotOf(arrival) ?? twinOf(arrival);
			if (!shown || !canMove(shown, into)) continue;
			const marker = inert.createComment("");
			dom(arrival).replaceWith(marker);
			arrivals.push({ arrival, shown, marker });
		}
		return arrivals;
	}
}

/**
 * Reports whether a twin can move into an element. One that a script has removed with its parent has no widgets any more.
 * @param {Node} twin
 * @param {Node} into
 */
const canMove = (twin, into) => !dom(twin).contains(into) && (dom(twin).isConnected || !dom(into).isConnected);

/** @param {Node} node */
function depthOf(node) {
	let depth = 0;
	for (let /** @type {Node | null} */ above = node; above; above = dom(above).parentNode) depth++;
	return depth;
}

/** @param {Node} node @param {Node | null} other null is the end */
const precedes = (node, other) => !other || dom(node).compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING;
