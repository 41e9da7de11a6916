// Changes an element of the page into its new rendering, and keeps what the user is doing in it.

import { dom } from "../page/dom.js";
import { TOGGLED, toggles } from "../fields/fields.js";
import { keepingFocus } from "./focus.js";
import { FORM_STATE, Input, receive } from "./input.js";
import { SCOPE, attribute, inert } from "../page/html.js";
import { MOVABLE, insert, kind, move, pair, shape } from "./pair.js";
import { withoutChanges } from "./pending.js";
import { delayRendering, dropRenderings } from "./waiting.js";

/** Attributes that only the page has, by selector: an update does not change them. */
const PAGE_ATTRIBUTES = [
	[SCOPE, "data-ls-status"],
	["[data-ls-paused]", "data-ls-paused"],
	["form[data-ls-form]", "aria-busy"],
	[`[${TOGGLED}]`, "open"],
	[`[${TOGGLED}]`, TOGGLED],
	["[data-ls-focus]", "tabindex"],
	["[data-ls-focus]", "data-ls-focus"],
];

/** Attributes that can differ between two equal renderings. The last one is what SCOPE selects. */
const IGNORED = [...PAGE_ATTRIBUTES, ...["revision", "version", "scope"].map((name) => [SCOPE, `data-ls-${name}`])];

const LOOSE = [...new Set([FORM_STATE, "[data-ls-keep]", ...IGNORED.map(([selector]) => selector)])];
const NEEDS_COPY = LOOSE.join();
const ROOT_NEEDS_COPY = LOOSE.filter((selector) => selector !== SCOPE).join();

/** Returns a copy of an element for comparisons, without what is ignored, in a box. @param {Element} element */
function comparable(element) {
	const box = inert.createElement("div");
	box.append(inert.importNode(element, true));
	for (const part of box.querySelectorAll(FORM_STATE)) dom(part).remove();
	for (const part of box.querySelectorAll("[data-ls-keep]"))
		dom(part).replaceWith(inert.createElement(dom(part).localName));
	const opened = [...box.querySelectorAll(`[${TOGGLED}=true]`)];
	for (const [selector, name] of IGNORED)
		for (const part of box.querySelectorAll(selector)) dom(part).removeAttribute(name);
	for (const part of opened) part.setAttribute("open", "");
	box.normalize();
	return box;
}

const hasTemplate = (/** @type {any} */ node) => node.localName === "template" || node.querySelector?.("template");

/**
 * Reports whether two nodes are equal, including the contents of templates, which isEqualNode ignores.
 * @param {Node} a
 * @param {Node} b
 */
const isEqual = (a, b) => dom(a).isEqualNode(b) && (!hasTemplate(dom(a)) || dom(a).outerHTML === dom(b).outerHTML);

/**
 * Later parts add functions that copy what only the page has into a new rendering.
 * @type {((current: Element, fresh: Element) => void)[]}
 */
export const keepers = [];
/** @type {WeakSet<Element>} renderings that the keepers have seen, or must not change */
export const prepared = new WeakSet();

/** @param {Element} current @param {Element} fresh */
function prepare(current, fresh) {
	if (!prepared.has(fresh)) for (const keep of keepers) keep(current, fresh);
	prepared.add(fresh);
}

/**
 * Reports whether an element already shows its new rendering. Comparing copies is slow, so a scope whose new rendering
 * differs only in its own scope attributes counts as changed: scope.js makes those equal before it asks.
 * @param {Element} current
 * @param {Element} fresh
 */
export function same(current, fresh) {
	prepare(current, fresh);
	const needsCopy = (/** @type {Element} */ root) =>
		dom(root).matches(ROOT_NEEDS_COPY) || dom(root).querySelector(NEEDS_COPY);
	const isSame =
		isEqual(current, fresh) || ([current, fresh].some(needsCopy) && isEqual(comparable(current), comparable(fresh)));
	if (isSame) {
		dropRenderings(current);
		receive(current, fresh);
	}
	return isSame;
}

/** @param {Element} element @param {string} name */
const isPages = (element, name) =>
	PAGE_ATTRIBUTES.some(([selector, other]) => other === name && element.matches(selector));

/** @param {Element} element @param {Element} rendering */
function setAttributes(element, rendering) {
	const current = dom(element);
	const fresh = dom(rendering);
	// The rendering changed since the user opened or closed the element, so the new rendering applies.
	if (current.getAttribute(TOGGLED) === String(!fresh.hasAttribute("open"))) current.removeAttribute(TOGGLED);
	for (const node of fresh.attributes) {
		// The parser accepts names that setAttribute refuses, such as @click.
		if (current.getAttribute(node.name) !== node.value && !isPages(current, node.name))
			current.setAttributeNode(document.importNode(node));
	}
	for (const { name } of [...current.attributes]) {
		if (fresh.hasAttribute(name) || isPages(current, name)) continue;
		if (name === "open") current.close?.(); // a modal dialog would still block the page
		current.removeAttribute(name);
	}
}

/**
 * Changes an element into its new rendering.
 * @param {Element} current
 * @param {Element} fresh is consumed
 * @returns {Element} the element in the page: current, unless it became another kind of element
 */
export function morph(current, fresh) {
	prepare(current, fresh);
	const result = keepingFocus(current, () => withoutChanges(current, () => morphRoot(current, fresh)));
	toggles.takeRecords(); // what this update opened or closed is not the user's choice
	return result;
}

/** @param {Element} current @param {Element} fresh @returns {Element} the element in the page */
function morphRoot(current, fresh) {
	dropRenderings(current);
	const input = new Input(current, fresh);
	/** Updates the only child that differs, or pairs all children. @param {any} current @param {any} fresh */
	function children(current, fresh) {
		const olds = [...dom(current).childNodes];
		const news = [...dom(fresh).childNodes];
		const [old, more] = olds.filter((old, i) => !news[i] || !isEqual(old, news[i]));
		const now = news[olds.indexOf(old)];
		if (more || news[olds.length] || input.isUnsure(old) || !now?.localName || kind(old) !== kind(now))
			pair(current, fresh, isEqual, update, input);
		else update(old, now);
	}
	/** @param {any} current @param {any} fresh */
	function update(current, fresh, updateChildren = children) {
		if (dom(current).hasAttribute("data-ls-keep") && dom(fresh).hasAttribute("data-ls-keep")) return;
		if (dom(fresh).matches("[data-ls-flash]:empty")) return; // a message stays while a visit changes the page around it
		const reason = input.defers(current, fresh);
		if (reason && reason !== "draft") delayRendering(current, reason, () => morph(current, fresh));
		if (reason) return;
		setAttributes(current, fresh);
		if (current instanceof HTMLTemplateElement) updateChildren(current.content, fresh.content);
		else updateChildren(current, fresh);
	}
	let root = current;
	const isOther = attribute(current, "id") && attribute(current, "id") !== attribute(fresh, "id");
	if (isOther || shape(current) !== shape(fresh)) {
		const inherits = !isOther && [current, fresh].every((element) => dom(element).querySelector(MOVABLE));
		root = insert(fresh, !inherits, (copy) => dom(current).before(copy));
		if (inherits) for (const child of [...dom(current).childNodes]) move(root, child, null);
		dom(current).remove();
		if (!inherits) return root;
	}
	if (!isEqual(root, fresh)) update(root, fresh);
	input.finish();
	return root;
}
