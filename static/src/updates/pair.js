// Changes the children of an element into those of its new rendering: decides which node becomes which, and moves as few as
// possible.

import { all, dom } from "../page/dom.js";
import { IDENTITIES, keyOf } from "../page/element_keys.js";
import { lineageOf } from "../page/record.js";
import { FORM } from "../fields/errors.js";
import { ENTRIES } from "../fields/fields.js";
import { kindOfField } from "../fields/identity.js";
import { childrenOf } from "./nodes.js";
import { pairUnkeyed } from "./unkeyed.js";

/** @typedef {any} Current a node of the page, or of its base */
/** @typedef {any} Fresh a node of the new rendering, which is only read */

const IDENTIFIED = [...IDENTITIES, "data-ls-keep", "data-ls-flash"].map((name) => `[${name}]`).join();
export const MOVABLE = IDENTIFIED + "," + ENTRIES; // elements that are found again under another parent
const MAX_COMPARED = 2000; // siblings without an identity that are compared with each other

/** @param {Element} root @returns {Map<string, Element | null>} the elements below it by identity; null if two have the same */
function identities(root) {
	let kept = 0;
	const found = new Map();
	for (const element of dom(root).querySelectorAll(IDENTIFIED)) {
		if (dom(dom(element).parentElement)?.closest("[data-ls-keep]")) continue;
		const isFlash = dom(element).hasAttribute("data-ls-flash");
		const key = keyOf(element) ?? (isFlash ? "flash" : dom(element).hasAttribute("data-ls-keep") && "keep" + kept++);
		if (key) found.set(key, found.has(key) ? null : element);
	}
	return found;
}

/**
 * Returns the record of the form that contains an element, or "". No element passes from one record to another place: a form
 * leaves the page whole, with its entries.
 * @param {Element} element
 * @param {Element} root forms around it are ignored
 * @returns {string}
 */
export function ownerOf(element, root) {
	const form = dom(element).closest(FORM);
	return form && dom(root).contains(form) ? lineageOf(form) : "";
}

/**
 * Returns what an update cannot change in a node, so that it takes a new one: what makes a field another field, and what the browser
 * reads only when it creates or loads an element.
 * @param {Current} node
 */
export function shape(node) {
	const element = dom(node);
	const { nodeName } = element;
	const fixed = nodeName + element.namespaceURI + element.getAttribute?.("is");
	if (/^(INPUT|TEXTAREA|SELECT)$/.test(nodeName)) return fixed + kindOfField(node);
	if (nodeName === "FORM") return fixed + ownerOf(node, node);
	if (!/^(script|iframe|video|audio)$/i.test(nodeName)) return fixed;
	return [fixed + node.getAttribute("sandbox"), node.text, all(node, "[src]:not(track)").map((part) => part.getAttribute("src"))].join();
}

/** @param {Current} node */
export const kind = (node) => shape(node) + keyOf(node);

/**
 * Returns the indexes of the longest increasing subsequence: the nodes at these positions need not move.
 * @param {number[]} numbers negative ones are skipped
 */
function increasing(numbers) {
	/** @type {number[]} */
	const tails = []; // for each length, the index with the smallest last number
	/** @type {number[]} */
	const previous = [];
	numbers.forEach((n, i) => {
		if (n < 0) return;
		let [low, high] = [0, tails.length];
		while (low < high) {
			const middle = (low + high) >> 1;
			if (numbers[tails[middle]] < n) low = middle + 1;
			else high = middle;
		}
		previous[i] = tails[low - 1];
		tails[low] = i;
	});
	const run = new Set();
	for (let i = tails.at(-1); i !== undefined; i = previous[i]) run.add(i);
	return run;
}

/**
 * Returns the index pairs of the longest common subsequence.
 * @param {string[]} a
 * @param {string[]} b
 */
function common(a, b) {
	const width = b.length + 1;
	const best = new Uint16Array((a.length + 1) * width);
	for (let i = a.length; i--; ) {
		for (let j = b.length; j--; ) {
			const here = i * width + j;
			best[here] = a[i] === b[j] ? best[here + width + 1] + 1 : Math.max(best[here + width], best[here + 1]);
		}
	}
	/** @type {[number, number][]} */
	const pairs = [];
	for (let i = 0, j = 0; i < a.length && j < b.length; ) {
		const here = i * width + j;
		if (a[i] === b[j]) pairs.push([i++, j++]);
		else if (best[here + width] >= best[here + 1]) i++;
		else j++;
	}
	return pairs;
}

/**
 * Changes the children of an element into those of its new rendering.
 * @param {Element} root
 * @param {Element} freshRoot
 * @param {(a: Node, b: Node) => boolean} isEqual
 * @param {(current: Current, fresh: Fresh, children: (current: Current, fresh: Fresh) => void) => void} update changes an
 *     element below root into its rendering, and calls children for what is in it
 * @param {Pick<import("./nodes.js").Tree, "isBase" | "insert" | "move" | "remove" | "setText">} tree to which root belongs
 * @param {import("./input.js").Input} [input] what the user has entered
 */
export function pair(root, freshRoot, isEqual, update, tree, input) {
	/** @type {Map<Fresh, Current>} elements with the same identity */
	const identified = new Map();
	/** @type {Map<Fresh, Current>} elements that contain those */
	const containers = new Map();
	const freshByKey = identities(freshRoot);
	for (const [key, current] of identities(root)) {
		const fresh = freshByKey.get(key);
		if (current && fresh && shape(current) === shape(fresh)) identified.set(fresh, current);
	}
	input?.pairFields(root, freshRoot, identified);
	if ([root, freshRoot].some((one) => dom(one).querySelector(FORM))) {
		for (const [fresh, current] of identified)
			if (ownerOf(current, root) !== ownerOf(fresh, freshRoot)) identified.delete(fresh);
	}
	const reserved = new Set([...identified.values(), ...(input?.touched ?? [])]); // a field with input never becomes another one
	for (let [fresh, current] of identified) {
		while ((fresh = dom(fresh).parentNode) && (current = dom(current).parentNode) && fresh !== freshRoot && current !== root) {
			if (containers.has(fresh) || keyOf(fresh) || kind(fresh) !== kind(current)) break;
			containers.set(fresh, current);
		}
	}
	/** @type {Set<Current>} nodes that are in their final position */
	const placed = new Set();
	/** @type {Set<Current>} removed at the end, because they contain elements that move elsewhere */
	const leftovers = new Set();

	/** Reports whether a node or an element in it is in a collection. @param {any} node @param {Map<any, any> | Set<any>} elements */
	const contains = (node, elements) =>
		elements.has(node) || (node instanceof Element && all(node, MOVABLE).some((part) => elements.has(part)));

	/** @param {Current[]} olds @param {Fresh[]} news @returns {Map<Fresh, Current>} */
	function match(olds, news) {
		const pairs = new Map();
		const free = new Set(olds.filter((old) => !reserved.has(old)));
		for (const fresh of news) {
			const container = containers.get(fresh);
			if (identified.has(fresh)) pairs.set(fresh, identified.get(fresh));
			else if (free.delete(container)) pairs.set(fresh, container);
		}
		const isCompared = (/** @type {Node} */ node) => !tree.isBase || node instanceof Element;
		const a = news.filter((fresh) => !pairs.has(fresh) && isCompared(fresh));
		const b = [...free].filter(isCompared);
		while (a.length && b.length && isEqual(b[0], a[0])) pairs.set(a.shift(), b.shift());
		while (a.length && b.length && isEqual(b.at(-1), a.at(-1))) pairs.set(a.pop(), b.pop());
		if (tree.isBase) pairUnkeyed({ olds, news, free: b, unpaired: a, kind }, pairs);
		else for (const [i, j] of common(a.slice(0, MAX_COMPARED).map(kind), b.slice(0, MAX_COMPARED).map(kind))) pairs.set(a[i], b[j]);
		return pairs;
	}

	/** @param {Current} parent @param {Fresh} fresh */
	function children(parent, fresh) {
		const olds = childrenOf(parent);
		const news = childrenOf(fresh);
		const pairs = match(olds, news);
		const positions = new Map(olds.map((old, i) => [old, i]));
		const unmoved = increasing(news.map((node) => positions.get(pairs.get(node)) ?? -1));
		let next = /** @type {Current} */ (null);
		for (let i = news.length; i--; ) {
			let current = pairs.get(news[i]);
			if (!current) {
				const receives = contains(news[i], identified); // existing elements move into it
				current = tree.insert(parent, news[i], !receives, next);
				if (receives) pairs.set(news[i], current);
			} else if (!unmoved.has(i)) tree.move(parent, current, next);
			placed.add(current);
			next = current;
		}
		for (const old of olds) {
			if (placed.has(old)) continue;
			if (contains(old, reserved)) leftovers.add(old);
			else tree.remove(old);
		}
		for (const [node, current] of pairs) {
			if (!(current instanceof Element)) {
				if (current.nodeValue !== node.nodeValue) tree.setText(current, node.nodeValue);
			} else if (!isEqual(current, node) || input?.hasOtherFields(current, node, identified, reserved)) update(current, node, children);
		}
	}

	children(root, freshRoot);
	for (const node of leftovers) if (!placed.has(node)) tree.remove(node);
}
