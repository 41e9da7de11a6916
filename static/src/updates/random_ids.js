// Some kits draw their ids anew in each rendering. If they match the pattern in data-ls-random-ids, a new rendering gets
// the ids that the page has, so that its widgets stay the same ones and all references to them hold.

import { all, dom } from "../page/dom.js";
import { inert } from "../page/html.js";
import { copyAttribute } from "../page/trusted.js";
import { pair } from "./pair.js";
import { renderingOf } from "./tree.js";

const PATTERN = "data-ls-random-ids";

/** A tree that is not shown, and in which only the structure changes. */
const scratch = {
	isBase: true,
	/** @param {any} parent @param {any} fresh @param {boolean} deep @param {any} next */
	insert: (parent, fresh, deep, next) => dom(parent).insertBefore(inert.importNode(fresh, deep), next),
	/** @param {any} parent @param {any} node @param {any} next */
	move: (parent, node, next) => dom(parent).insertBefore(node, next),
	/** @param {any} node */
	remove: (node) => dom(node).remove(),
	setText() {},
};

/** Returns the pattern that applies to an element. @param {Element} element */
function patternOf(element) {
	const holder = dom(element).closest(`[${PATTERN}]`) ?? dom(element).querySelector(`[${PATTERN}]`);
	const source = dom(holder)?.getAttribute(PATTERN);
	try {
		return source ? new RegExp(source, "g") : undefined;
	} catch {
		console.warn(`Lockstep: ${PATTERN} is no regular expression, in`, holder);
	}
}

/** Returns the attributes of an element in which kits write ids. @param {Element} element @returns {Attr[]} */
const attributesOf = (element) =>
	[...dom(element).attributes].filter(({ name }) => !/^(data-ls($|-)|value$|action$|src$)/.test(name));

/** Returns the texts of a style sheet or a script, which can name ids too. @param {Element} element @returns {Node[]} */
const codeOf = (element) => (dom(element).matches("style,script") ? [...dom(element).childNodes] : []);

/** Returns all elements of a tree, also those in templates. @param {Element} root @returns {Element[]} */
function elementsIn(root) {
	const elements = all(root, "*");
	const templates = elements.filter((element) => element instanceof HTMLTemplateElement);
	return [...elements, ...templates.flatMap(({ content }) => [...content.children].flatMap(elementsIn))];
}

/**
 * Returns a copy without the random ids, and those of each of its elements. Its templates have their content as children.
 * @param {Element} root
 * @param {RegExp} pattern
 */
function withoutIDs(root, pattern) {
	const copy = inert.importNode(root, true);
	for (const element of elementsIn(copy)) if (element instanceof HTMLTemplateElement) element.append(element.content);
	/** @type {Map<Element, Map<string, string[]>>} by element and attribute */
	const ids = new Map();
	for (const element of all(copy, "*")) {
		for (const attribute of attributesOf(element)) {
			const found = attribute.value.match(pattern);
			if (!found) continue;
			ids.set(element, (ids.get(element) ?? new Map()).set(attribute.name, found));
			if (attribute.name === "id") dom(element).removeAttribute("id");
			else copyAttribute(element, attribute, attribute.value.replace(pattern, ""));
		}
	}
	return { copy, ids };
}

/**
 * Renames the random ids of a new rendering.
 * @param {Element} current
 * @param {Element} fresh
 */
export function keepIDs(current, fresh) {
	const pattern = patternOf(current);
	const after = pattern && withoutIDs(fresh, pattern);
	if (!pattern || !after?.ids.size) return;
	const before = withoutIDs(renderingOf(current), pattern);
	// Afterwards both copies have the same structure, and the elements that have stayed are where their partners are.
	const isEqual = (/** @type {Node} */ a, /** @type {Node} */ b) => dom(a).isEqualNode(b);
	pair(before.copy, after.copy, isEqual, (old, now, children) => children(old, now), scratch);
	const olds = all(before.copy, "*");
	const names = new Map();
	const taken = new Set();
	for (const [i, element] of all(after.copy, "*").entries()) {
		for (const [attribute, ids] of after.ids.get(element) ?? []) {
			for (const [j, id] of ids.entries()) {
				const name = before.ids.get(olds[i])?.get(attribute)?.[j];
				if (!name || names.has(id) || taken.has(name)) continue;
				names.set(id, name);
				taken.add(name);
			}
		}
	}
	for (const node of elementsIn(fresh).flatMap((element) => [...attributesOf(element), ...codeOf(element)])) {
		const value = node.nodeValue?.replace(pattern, (id) => names.get(id) ?? id);
		if (value === node.nodeValue) continue;
		if (node instanceof Attr) copyAttribute(/** @type {Element} */ (dom(node).ownerElement), node, value);
		else node.nodeValue = value ?? null;
	}
}
