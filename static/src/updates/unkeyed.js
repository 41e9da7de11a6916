// Decides which changed element is which in a merge, if they have no identity. What scripts keep in an element stays
// there, so a doubtful pair would pass it to another row. An element without a partner is replaced.

import { groupBy } from "../fields/identity.js";
import { dom } from "../page/dom.js";

const ROW = "li,tr,article";
/** Selects the elements whose texts say nothing about which row they are in. */
const VOLATILE = "textarea,select,[data-ls-error],[data-ls-outcome]";
const LETTER = /\p{L}/u;

/** Returns the first text in an element that matches a pattern. @param {Element} element */
function beginningOf(element, pattern = /./) {
	const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const text = walker.currentNode.nodeValue?.trim() ?? "";
		if (pattern.test(text) && !dom(walker.currentNode.parentElement)?.closest(VOLATILE)) return text;
	}
	return "";
}

/** @param {Element} element */
const classOf = (element) => dom(element).getAttribute("class") ?? "";

/** Returns the name, the sorted attributes and the text of an element. @param {Element} element */
function outlineOf(element) {
	const { localName, attributes, textContent } = dom(element);
	return [localName, ...[...attributes].map(({ name, value }) => `${name}=${value}`).sort(), textContent].join(" ");
}

/** Reports whether an element is an item of a list, or looks like its neighbour. @param {Element} element */
function isRow(element) {
	const { localName, previousElementSibling, nextElementSibling } = dom(element);
	const isAlike = (/** @type {Element | null} */ other) =>
		!!other && dom(other).localName === localName && classOf(other) === classOf(element);
	return (
		dom(element).matches(ROW) || (!!classOf(element) && [previousElementSibling, nextElementSibling].some(isAlike))
	);
}

/**
 * Reports whether a rendering shows another row than an element in the same position, because it begins with other words.
 * Numbers are counts more often than names, so the words after a changed one decide.
 * @param {Element} old
 * @param {Element} fresh
 */
export function isOtherRow(old, fresh) {
	const wordsOf = (/** @type {Element} */ element) => beginningOf(element, LETTER).replace(/\P{L}/gu, "");
	return isRow(old) && isRow(fresh) && beginningOf(old) !== beginningOf(fresh) && wordsOf(old) !== wordsOf(fresh);
}

/**
 * @typedef {object} Children those of an element and of its new rendering
 * @property {any[]} olds
 * @property {any[]} news
 * @property {Element[]} free the old elements that may still get a partner
 * @property {Element[]} unpaired the new elements without one
 * @property {(node: any) => string} kind is equal for partners
 */

/**
 * Adds the nodes without an identity to the pairs of an element's children.
 * @param {Children} children
 * @param {Map<any, any>} pairs the old nodes by the new ones
 */
export function pairUnkeyed(children, pairs) {
	const { free, unpaired, kind } = children;
	if (isOnlyChange(children)) pairs.set(unpaired[0], free[0]);
	else if (free.length && unpaired.length) {
		const kinds = new Set(free.map(kind));
		if (unpaired.some((element) => kinds.has(kind(element)))) pairElements(children, pairs);
	}
	pairTexts(children, pairs);
}

/** Reports whether one element has changed in its position, which is the most common case. @param {Children} children */
function isOnlyChange({ olds, news, free, unpaired, kind }) {
	if (free.length !== 1 || unpaired.length !== 1) return false;
	const [old, fresh] = [free[0], unpaired[0]];
	return olds.indexOf(old) === news.indexOf(fresh) && kind(old) === kind(fresh) && !isOtherRow(old, fresh);
}

/**
 * Pairs each text and comment with the one beside the same neighbour, so that it never makes an element move.
 * @param {Children} children
 * @param {Map<any, any>} pairs
 */
function pairTexts({ olds, news }, pairs) {
	const free = new Set(olds.filter((old) => old instanceof CharacterData));
	if (!free.size) return;
	/** @param {any[]} nodes @param {any} old the candidate for the first one @param {"nextSibling" | "previousSibling"} side */
	function follow(nodes, old, side) {
		for (const node of nodes) {
			if (!pairs.has(node) && dom(old)?.nodeType === dom(node).nodeType && free.delete(old)) pairs.set(node, old);
			old = dom(pairs.get(node))?.[side];
		}
	}
	follow(news, olds[0], "nextSibling");
	follow([...news].reverse(), olds.at(-1), "previousSibling");
}

/** @param {Children} children @param {Map<any, any>} pairs */
function pairElements({ olds, news, free, kind }, pairs) {
	const isFree = new Set(free);
	/**
	 * Pairs the groups of elements that have the same description.
	 * @param {(element: Element, anchor: number | undefined) => string} describe "" leaves an element out. The anchor is
	 *   the nearest paired element of the same name in front of it.
	 * @param {(olds: Element[], news: Element[]) => boolean} fits
	 */
	function pairBy(describe, fits) {
		const anchors = new Map([...pairs].flatMap((pair, i) => pair.map((node) => [node, i])));
		const [before, after] = [olds.filter((old) => isFree.has(old) || anchors.has(old)), news].map((nodes) => {
			const nearest = new Map();
			return groupBy(nodes, (node) => {
				const { localName } = dom(node);
				if (anchors.has(node)) nearest.set(localName, anchors.get(node));
				return localName && !anchors.has(node) ? describe(node, nearest.get(localName)) : "";
			});
		});
		for (const [description, group] of after) {
			const partners = before.get(description);
			if (!description || !partners || !fits(partners, group)) continue;
			for (const [i, old] of partners.slice(0, group.length).entries()) pairs.set(group[i], old);
		}
	}
	const areSingle = (/** @type {Element[]} */ a, /** @type {Element[]} */ b) => a.length === 1 && b.length === 1;
	const areSame = (/** @type {Element[]} */ a, /** @type {Element[]} */ b) =>
		a.length === b.length && !a.some((old, i) => isOtherRow(old, b[i]));
	pairBy(
		(element) => dom(element).outerHTML,
		() => true,
	);
	// The base has an attribute that an update has added at the end, so equal elements can differ in their HTML.
	pairBy(outlineOf, (a, b) => a.every((old, i) => !b[i] || dom(old).isEqualNode(b[i])));
	pairBy((element) => (LETTER.test(beginningOf(element)) ? kind(element) + beginningOf(element) : ""), areSingle);
	pairBy((element, anchor) => `${kind(element)} ${classOf(element)} ${anchor}`, areSame);
	pairBy((element, anchor) => `${kind(element)} ${anchor}`, areSame);
}
