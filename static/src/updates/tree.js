// Chooses what an update compares with the new rendering, and changes into it: the page itself, or else its base.

import { changeAttributes } from "../page/attribute_diff.js";
import { MERGED, baseOf, isMerged, remember, twinOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { findRare } from "../page/search.js";
import { BaseTree } from "./merge.js";
import { editText, insertQuietly, move, removeNode, removePortals, staysOn } from "./nodes.js";
import { formsOutsideComponents, isOutsideComponents, refreshBase, rememberMerged } from "./refresh.js";
import { noteAdded, noteAltered } from "./widgets.js";

/** @typedef {import("./nodes.js").Tree} Tree */

/** Reports whether an update of an element needs its base. @param {Element} element */
const needsBase = (element) => isMerged(element) || isOutsideComponents(element) || findRare(element, MERGED)[0];

/** Returns what an update compares with an element's new rendering. @param {Element} element @returns {Element} */
export const renderingOf = (element) => (needsBase(element) ? refreshBase(element) : element);

/** Returns the tree for an update of an element. @param {Element} element @returns {Tree} */
export function treeOf(element) {
	const root = renderingOf(element);
	return root === element ? new PageTree(element) : new BaseTree(root);
}

/**
 * Returns the tree in which children of an element are inserted, moved and removed. That costs less than treeOf.
 * @param {Element} element
 * @returns {Tree}
 */
export function treeOfChildren(element) {
	return isMerged(element) ? new BaseTree(baseOf(element) ?? remember(element)) : new PageTree(element);
}

/**
 * Replaces an element of the page by any number of others.
 * @param {Element} element
 * @param {Element[]} renderings
 * @returns {Element[]} the new elements of the page
 */
export function replaceElement(element, renderings) {
	const parent = twinOf(dom(baseOf(element))?.parentNode);
	const tree = parent ? treeOfChildren(parent) : new PageTree(/** @type {Element} */ (dom(element).parentElement));
	const old = tree.nodeOf(element);
	const nodes = renderings.map((fresh) => tree.insert(dom(old).parentNode, fresh, true, old));
	tree.remove(old);
	tree.finish();
	return nodes.map(tree.shown);
}

/** Removes children of an element of the page, in one change. @param {Element} parent @param {Element[]} children */
export function removeChildren(parent, children) {
	const tree = treeOfChildren(parent);
	for (const child of children) {
		if (tree.nodeOf(child)) tree.remove(tree.nodeOf(child));
		else removeNode(child);
	}
	tree.finish();
}

/** Changes the page itself, which undoes what scripts have changed. @implements {Tree} */
class PageTree {
	isBase = false;
	/** @type {Element[]} the top elements of all that has new HTML */
	#changed = [];

	/** @param {Element} root */
	constructor(root) {
		this.root = root;
	}

	shown = (/** @type {any} */ node) => node;
	nodeOf = this.shown;
	move = move;
	setText = editText;

	/** @param {Element} element */
	enter(element) {
		if (element === this.root) this.#changed.push(element);
	}

	/** @param {Element} element @param {Element} fresh */
	setAttributes(element, fresh) {
		noteAltered(element, changeAttributes(element, element, fresh, staysOn(element, fresh)));
	}

	/** @param {HTMLTemplateElement} template @param {HTMLTemplateElement} fresh */
	setContent(template, fresh) {
		template.content.replaceChildren(fresh.content.cloneNode(true));
	}

	/** @param {any} parent @param {any} fresh @param {boolean} deep @param {any} next */
	insert(parent, fresh, deep, next) {
		const copy = document.importNode(fresh, deep);
		if (deep && copy instanceof Element) rememberMerged(copy);
		insertQuietly(parent, copy, next);
		noteAdded(copy);
		if (deep && copy instanceof Element) this.#changed.push(copy);
		return copy;
	}

	/** @param {any} node */
	remove(node) {
		const bases = node instanceof Element ? all(node, MERGED).map(baseOf) : [];
		removeNode(node);
		for (const base of bases) if (base) removePortals(base);
	}

	/** @param {Element} fresh @param {boolean} inherits */
	replaceRoot(fresh, inherits) {
		const old = this.root;
		const parent = dom(old).parentNode ?? new DocumentFragment();
		this.root = this.insert(parent, fresh, !inherits, dom(old).parentNode && old);
		if (inherits) for (const child of [...dom(old).childNodes]) move(this.root, child, null);
		this.remove(old);
	}

	finish() {
		if (dom(this.root).closest("[data-ls]")) return;
		for (const form of new Set(this.#changed.flatMap(formsOutsideComponents))) remember(form);
	}
}
