// Keeps selected text selected if an update puts it into other nodes, as Markdown does while it is written. A browser
// keeps a selection only in the nodes that stay.

import { dom } from "../page/dom.js";

const SAMPLE = 16; // characters of the selection by which each of its ends is recognized
const MIN_SAMPLE = 3; // a shorter one is not looked for in another position, because it could be anything
const REACH = 64; // characters by which the text may have moved

/** @typedef {{node: Node, offset: number}} Point */

/** Returns the number of characters of an element before a point in it. @param {Element} holder @param {Point} point */
function positionOf(holder, { node, offset }) {
	const range = new Range();
	range.setStart(holder, 0);
	range.setEnd(node, offset);
	return range.toString().length;
}

/**
 * Returns the point after a number of characters of an element.
 * @param {Element} holder
 * @param {number} position
 * @param {boolean} isStart between two texts, the start of a selection is in the second
 * @returns {Point | undefined}
 */
function pointAt(holder, position, isStart) {
	const walker = document.createTreeWalker(holder, NodeFilter.SHOW_TEXT);
	for (let offset = position; walker.nextNode(); ) {
		const node = /** @type {Text} */ (walker.currentNode);
		if (offset < node.length || (offset === node.length && !isStart)) return { node, offset };
		offset -= node.length;
	}
}

/** Returns the position of a sample that is nearest to an earlier one. @param {string} text @param {string} sample @param {number} from */
function findNear(text, sample, from) {
	for (let distance = 0; distance <= (sample.length < MIN_SAMPLE ? 0 : REACH); distance++) {
		for (const at of [from - distance, from + distance]) if (at >= 0 && text.startsWith(sample, at)) return at;
	}
}

/**
 * Notes one end of a selection before a change below an element.
 * @param {Element} root
 * @param {Point} point
 * @param {string} selected the text of the selection
 * @param {boolean} isStart
 * @returns {(now: Point) => Point} returns where that end belongs, given where the change has left it
 */
function keepEnd(root, point, selected, isStart) {
	const element = point.node instanceof Element ? point.node : point.node.parentElement;
	if (!element || !dom(root).contains(element) || dom(element).isContentEditable) return (now) => now;
	const holder = dom(element).closest("[data-ls-item],[data-ls]") ?? root;
	const position = positionOf(holder, point);
	const length = Math.min(SAMPLE, selected.length, isStart ? Infinity : position);
	const lead = isStart ? 0 : length; // characters of the sample before the point
	const sample = dom(holder).textContent.slice(position - lead, position - lead + length);
	return (now) => {
		if (!dom(holder).isConnected) return now;
		const text = dom(holder).textContent;
		const left = dom(holder).contains(now.node) ? positionOf(holder, now) - lead : -1;
		if (left >= 0 && text.startsWith(sample, left)) return now;
		const found = findNear(text, sample, position - lead);
		return (found !== undefined && pointAt(holder, found + lead, isStart)) || now;
	};
}

/** @param {Range} range @returns {Point[]} */
const endsOf = (range) => [
	{ node: range.startContainer, offset: range.startOffset },
	{ node: range.endContainer, offset: range.endOffset },
];

/**
 * Notes the selected text before a change below an element.
 * @param {Element} root
 * @returns {() => void} selects it again if the change has moved it
 */
export function keepSelection(root) {
	const selection = getSelection();
	if (selection?.rangeCount !== 1) return () => {};
	const range = selection.getRangeAt(0).cloneRange(); // it follows the changes of the page
	const before = endsOf(range);
	if (range.collapsed || !before.some(({ node }) => dom(root).contains(node))) return () => {};
	const selected = range.toString();
	const isBackward = selection.focusNode === range.startContainer && selection.focusOffset === range.startOffset;
	const finders = before.map((point, i) => keepEnd(root, point, selected, i === 0));
	return () => {
		if (range.toString() === selected) return;
		const now = endsOf(range);
		const ends = now.map((point, i) => finders[i](point));
		if (ends.every((point, i) => point === now[i])) return;
		const [anchor, focus] = isBackward ? ends.reverse() : ends;
		selection.setBaseAndExtent(anchor.node, anchor.offset, focus.node, focus.offset);
	};
}
