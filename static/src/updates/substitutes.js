// Follows what scripts put in the place of twins: a clone, new HTML, the second half of a split text. So an update finds
// such a substitute also after a script has wrapped it or moved it elsewhere.

import { baseOf } from "../page/base.js";
import { dom } from "../page/dom.js";

/** @type {WeakMap<Node, Set<Node>>} for a twin, what has replaced it. Twins that were replaced at once share one set. */
const replacements = new WeakMap();
/** @type {WeakMap<Node, Set<Node>>} for a substitute, its set. It can get a base later, and then be a twin too. */
const groups = new WeakMap();

/** Returns the substitutes of some twins that are in the page. @param {Node[]} twins @returns {Node[]} */
export function substitutesOf(twins) {
	const nodes = new Set(twins.map((twin) => replacements.get(twin) ?? []));
	return [...nodes].flatMap((group) => [...group]).filter((node) => dom(node).isConnected);
}

/** Reports whether a node of a script is known to stand for a twin. @param {Node} node */
export const isSubstitute = (node) => groups.has(node);

/**
 * @typedef {object} Batch what the page no longer shows when the browser reports several mutations at once
 * @property {Set<Node>} added the nodes that were added, also those that have gone again
 * @property {Map<Node, Node>} lastParents for each removed node
 * @property {Map<Node, Node[]>} parentsToLeave for each node, the parents that it leaves after the present mutation
 */

/** @param {MutationRecord[]} records one batch */
export function noteSubstitutes(records) {
	const edited = new Set(records.filter(({ type }) => type === "characterData").map(({ target }) => target));
	/** @type {Batch} */
	const batch = { added: new Set(), lastParents: new Map(), parentsToLeave: new Map() };
	for (const { target, addedNodes, removedNodes } of records) {
		for (const node of addedNodes) batch.added.add(node);
		for (const node of removedNodes) {
			batch.lastParents.set(node, target);
			if (!batch.parentsToLeave.has(node)) batch.parentsToLeave.set(node, []);
			batch.parentsToLeave.get(node)?.push(target);
		}
	}
	for (const { target, addedNodes, removedNodes, previousSibling } of records) {
		for (const node of removedNodes) batch.parentsToLeave.get(node)?.shift();
		if (addedNodes.length && removedNodes.length) join([...removedNodes], [...addedNodes]);
		else if (previousSibling && edited.has(previousSibling) && addedNodes[0] instanceof Text) {
			join([previousSibling], [addedNodes[0]]);
		}
		if (removedNodes.length && !baseOf(target)) noteDeparture(target, removedNodes, batch);
	}
}

/** Makes nodes the substitutes of the twins that others are or stand for. @param {Node[]} replaced @param {Node[]} added */
function join(replaced, added) {
	const originals = replaced.filter(isReplaced);
	const substitutes = added.filter((node) => !baseOf(node));
	if (!originals.length || !substitutes.length) return;
	const earlier = originals.flatMap((node) => (baseOf(node) ? replacements : groups).get(node) ?? []);
	const group = earlier[0] ?? new Set();
	for (const twin of originals.filter(baseOf)) if (!replacements.has(twin)) replacements.set(twin, group);
	const outer = originals.flatMap((node) => groups.get(node) ?? []);
	for (const one of new Set([group, ...earlier, ...outer])) {
		for (const node of one) if (!dom(node).isConnected) one.delete(node);
		for (const node of substitutes) one.add(node);
	}
	for (const node of substitutes) groups.set(node, group);
}

/** Reports whether a node is a substitute, or a twin that no longer shows its base. @param {Node} node */
function isReplaced(node) {
	const base = baseOf(node);
	return base ? !dom(node).isConnected || dom(node).nodeValue !== dom(base).nodeValue : groups.has(node);
}

/**
 * Follows the nodes that a script moves out of a substitute.
 * @param {Node} parent
 * @param {NodeList} nodes have left the parent
 * @param {Batch} batch
 */
function noteDeparture(parent, nodes, { added, lastParents, parentsToLeave }) {
	const moved = [...nodes].filter((node) => (dom(node).isConnected || added.has(node)) && !groups.has(node));
	const passed = new Set(); // a script can have put a node's last parent into that node
	let above = moved.length ? parent : undefined;
	while (above && !baseOf(above) && !passed.has(above)) {
		if (groups.has(above)) return join([above], moved);
		passed.add(above);
		above = parentsToLeave.get(above)?.[0] ?? dom(above).parentNode ?? lastParents.get(above);
	}
}
