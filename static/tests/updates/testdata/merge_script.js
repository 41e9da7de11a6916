// The script of merge_random.js: it changes the page at random, as widgets do.
//
// Its elements have a name in data-s. A clone that it shows beside the original has data-copy, and is not changed again.

import { ATTRIBUTES, PROPERTIES } from "./merge_model.js";

const policy = window.trustedTypes?.createPolicy("test", { createHTML: (html) => html });
const trusted = (html) => policy?.createHTML(html) ?? html;

/** @param {Node} node */
export const isInCopy = (node) => !!(node.closest ? node : node.parentElement).closest("[data-copy]");

/** Returns the nodes below a root, in their order. @param {Node} root @param {number} filter of NodeFilter */
export function nodesIn(root, filter = NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT) {
	const walker = document.createTreeWalker(root, filter);
	const nodes = [];
	while (walker.nextNode()) nodes.push(walker.currentNode);
	return nodes;
}

const nameOf = (node) => node.dataset?.n ?? node.dataset?.s ?? node.data?.split(" ")[0];

/** Returns the name of the server's element that is or contains a node. @param {Node} node */
const hostOf = (node) => (node.closest ? node : node.parentElement).closest("[data-n]")?.dataset.n;

/** What a script can do. Each action gets the dice of its step, and returns the node that it has worked on, if any. */
export const ACTIONS = [
	"add",
	"setAttribute",
	"toggleClass",
	"setStyle",
	"editText",
	"splitText",
	"highlight",
	"setTextContent",
	"setInnerHTML",
	"wrap",
	"clone",
	"replaceWithClone",
	"replaceWithOwn",
	"moveToPortal",
	"reorder",
	"remove",
];

export class Script {
	/** @type {WeakSet<Node>} copies that stand in the place of the server's nodes */
	substitutes = new WeakSet();
	/** @type {WeakSet<Element>} elements of the server of which the script has removed or replaced a child, or changed a text */
	disturbed = new WeakSet();
	/** @type {WeakSet<Element>} those of them in which it has also put something else in the place of a child */
	overwritten = new WeakSet();
	/** @type {Map<string, Element>} the parents of the elements that it has only removed, by the name of the element */
	dismissed = new Map();
	hasReordered = false;
	hasReplacedInPortal = false;

	/** @param {Element} root @param {Element} portal */
	constructor(root, portal) {
		this.root = root;
		this.portal = portal;
	}

	/** Returns a node in the root or the portal. */
	pick(dice, fits = () => true) {
		const nodes = [this.root, ...nodesIn(this.root), ...nodesIn(this.portal)];
		return dice.pick(
			nodes.filter((node) => !isInCopy(node) && hostOf(node) && fits(node)),
			nameOf,
		);
	}

	pickElement = (dice) => this.pick(dice, (node) => node.dataset?.n);
	pickText = (dice) => this.pick(dice, (node) => node.data);
	pickChild = (dice, fits = () => true) => this.pick(dice, (node) => node !== this.root && fits(node));
	pickChildElement = (dice) => this.pickChild(dice, (node) => node.dataset?.n);

	create(dice, tag = "i") {
		const element = document.createElement(tag);
		element.dataset.s = dice.token("s");
		return element;
	}

	disturb(node, ...sets) {
		const host = (node.closest ? node : node.parentElement).closest("[data-n]");
		if (!host && sets.length) this.hasReplacedInPortal = true;
		for (const set of host ? [this.disturbed, ...sets] : []) set.add(host);
	}

	add(dice) {
		const parent = this.pickElement(dice);
		const node = dice.below(3) ? this.create(dice, dice.pick(["i", "div"])) : new Text(`${dice.token("s")} `);
		parent.insertBefore(node, parent.childNodes[dice.below(parent.childNodes.length + 1)] ?? null);
		return parent;
	}

	setAttribute(dice) {
		const element = this.pickElement(dice);
		const name = dice.pick([...ATTRIBUTES, "data-own"]);
		if (element.hasAttribute(name) && dice.below(2)) element.removeAttribute(name);
		else element.setAttribute(name, dice.token("s"));
		return element;
	}

	toggleClass(dice) {
		const element = this.pickElement(dice);
		element.classList.toggle((dice.below(2) && element.classList[0]) || dice.token("s"));
		return element;
	}

	setStyle(dice) {
		const element = this.pickElement(dice);
		element.style.setProperty(dice.pick([...PROPERTIES, "--own"]), dice.below(3) ? dice.token("s") : "");
		return element;
	}

	editText(dice) {
		const text = this.pickText(dice);
		if (!text) return;
		const words = text.data.match(/\S+ /g) ?? [];
		words.splice(dice.below(words.length + 1), dice.below(3), `${dice.token("s")} `);
		text.data = words.join("");
		this.disturb(text, this.overwritten);
		return text;
	}

	/** Splits a text between two words, and returns the second half. */
	splitText(dice) {
		const text = this.pick(dice, (node) => / \S/.test(node.data ?? ""));
		if (!text) return;
		this.disturb(text, this.overwritten);
		return text.splitText(dice.pick([...text.data.matchAll(/ \S/g)].map(({ index }) => index + 1)));
	}

	/** Puts an element around the end of a text, as a search does with its matches. */
	highlight(dice) {
		const text = this.splitText(dice);
		if (!text) return;
		const mark = this.create(dice, "mark");
		text.replaceWith(mark);
		mark.append(text);
		return mark;
	}

	setTextContent(dice) {
		const element = this.pickElement(dice);
		const keepsText = !element.firstElementChild && dice.below(2);
		element.textContent = keepsText ? element.textContent : `${dice.token("s")} `;
		this.disturb(element, this.overwritten);
		return element;
	}

	setInnerHTML(dice) {
		const element = this.pickElement(dice);
		const own = this.create(dice).outerHTML;
		element.innerHTML = trusted([own, element.innerHTML, element.innerHTML + own][dice.below(3)]);
		for (const node of nodesIn(element)) this.substitutes.add(node);
		this.disturb(element, this.overwritten);
		return element;
	}

	/** Puts an element around one to three siblings. */
	wrap(dice) {
		const first = this.pickChild(dice);
		if (!first) return;
		const wrapper = this.create(dice, "div");
		wrapper.isWrapper = true; // it can go with what it has wrapped, also after a script has emptied it
		first.before(wrapper);
		for (let n = 1 + dice.below(3); n-- && wrapper.nextSibling; ) wrapper.append(wrapper.nextSibling);
		return wrapper;
	}

	/** Shows a clone beside its original or in the portal, as carousels and sticky headers do. */
	clone(dice) {
		const element = this.pickChildElement(dice);
		if (!element) return;
		const copy = element.cloneNode(true);
		copy.dataset.copy = "";
		const choice = dice.below(3);
		if (choice === 2) this.portal.append(copy);
		else element[choice ? "before" : "after"](copy);
		return element;
	}

	replaceWithClone(dice) {
		const element = this.pickChildElement(dice);
		if (!element) return;
		const copy = element.cloneNode(true);
		for (const node of [copy, ...nodesIn(copy)]) this.substitutes.add(node);
		this.disturb(element.parentNode, this.overwritten);
		element.replaceWith(copy);
		return copy;
	}

	replaceWithOwn(dice) {
		const element = this.pickChildElement(dice);
		if (!element) return;
		this.disturb(element.parentNode, this.overwritten);
		element.replaceWith(this.create(dice));
		return element;
	}

	moveToPortal(dice) {
		const element = this.pickChildElement(dice);
		if (!element) return;
		element.home ??= element.parentNode; // it loses a child if the element is removed from the portal
		this.portal.append(element);
		return element;
	}

	reorder(dice) {
		const element = this.pickChildElement(dice);
		if (!element) return;
		element.parentNode[dice.below(2) ? "append" : "prepend"](element);
		this.hasReordered = true;
		return element;
	}

	remove(dice) {
		const node = this.pickChild(dice);
		if (!node) return;
		this.disturb(node.parentNode);
		for (const part of [node, ...nodesIn(node)]) if (part.home) this.disturb(part.home);
		if (node.dataset?.n && node.parentNode.dataset.n) this.dismissed.set(node.dataset.n, node.parentNode);
		node.remove();
		return node;
	}

	/** Runs an action, and returns a line that describes it. @param {string} action @param {import("./merge_model.js").Dice} dice */
	run(action, dice) {
		const node = this[action](dice);
		return `${action} ${node ? nameOf(node) : "(nothing)"}`;
	}
}
