// Brings a base up to date before a merge. Some parts of a page are compared as the page has them: those for which the
// merge is off, and those that the client itself changes. Their base is a new copy each time.

import { FORM, copyErrors } from "../fields/errors.js";
import { EDITOR } from "../fields/fields.js";
import { locksOf } from "../fields/locks.js";
import { MERGED, MERGE_OFF, baseOf, isMerged, remember, tie, twinOf } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { SCOPE, inert } from "../page/html.js";
import { hasEarlierScripts } from "../page/scripts.js";
import { findRare } from "../page/search.js";
import { childrenOf } from "./nodes.js";
import { noteMutations, watchMutations } from "./traces.js";

const PLACE = "[data-ls]";
/** Selects what the client adds to a form and removes from it. */
const ADDED = "[data-ls-outcome],[data-ls-conflict],[data-ls-kept],input[name^=_ls_]";
/** Selects the elements whose content is the client's. */
export const OWN = `${ADDED},[data-ls-error],[data-ls-flash]`;
/** Selects what is compared as the page has it. The content of an editor is its value. */
const UNMERGED = `${OWN},${MERGE_OFF},${EDITOR}`;
/** The same in a form that is not merged. Scripts disable its buttons, and rely on a refusal to undo that. */
const UNMERGED_IN_FORM = `${UNMERGED},${PLACE},button:not([type=button]),input[type=submit]`;

/** The attributes that are compared as the page has them, by selector. */
const UNMERGED_ATTRIBUTES = Object.entries({
	"input[type=hidden]": ["value"],
	"[data-ls-list]": ["data-ls-list"],
	[FORM]: ["data-ls-reshaped"],
	[SCOPE]: ["scope", "instance", "revision", "version", "status"].map((name) => `data-ls-${name}`),
});
const HAS_UNMERGED_ATTRIBUTES = UNMERGED_ATTRIBUTES.map(([selector]) => selector).join();

/** Reports whether an element is a form that only the answers to its requests change. @param {Element} element */
export const isOutsideComponents = (element) => dom(element).matches(FORM) && !dom(element).closest(PLACE);

/** Returns such forms in an element. @param {Element} root @returns {Element[]} */
export const formsOutsideComponents = (root) =>
	dom(root).closest(PLACE) ? [] : all(root, FORM).filter((form) => isOutsideComponents(form) && !isMerged(form));

/** Takes the first bases. Called once, before other scripts change the page. */
export function rememberPage() {
	rememberIn(document.documentElement);
	if (document.querySelector(MERGED) && document.querySelector(`${SCOPE},${FORM}`) && hasEarlierScripts()) {
		console.warn(
			"Lockstep: a script of this page can have run before the client, and updates take its changes for the " +
				"server's. Put views.Script first, and load the other scripts with defer.",
		);
	}
}

/**
 * Takes the bases for new content, before it enters the page.
 * @param {Element} root is empty, and gets the content
 * @param {Element} box has the content
 */
export function rememberContent(root, box) {
	if (isMerged(root)) {
		const base = baseOf(root) ?? remember(root);
		dom(base).replaceChildren(...childrenOf(remember(box)));
	} else rememberIn(box);
}

/** @param {Element} root */
function rememberIn(root) {
	rememberMerged(root);
	for (const form of formsOutsideComponents(root)) remember(form);
}

/** Takes the bases of the elements in new HTML that turn the merge on. @param {Element} root */
export function rememberMerged(root) {
	for (const element of all(root, MERGED)) {
		if (!baseOf(element)) remember(element);
		watchMutations();
	}
}

/**
 * Returns the base of an element, ready to be compared with a new rendering.
 * @param {Element} element
 * @returns {Element}
 */
export function refreshBase(element) {
	const merges = isMerged(element);
	if (merges) watchMutations();
	noteMutations();
	if (!baseOf(element)) return copyAgain(element);
	if (merges && !dom(baseOf(element)).matches(UNMERGED)) return refresh(element, UNMERGED);
	if (merges || !isOutsideComponents(element) || dom(element).matches(UNMERGED)) return copyAgain(element);
	copyLocks(element);
	return refresh(element, UNMERGED_IN_FORM);
}

/** Scripts lock a form during its submit, and rely on a refusal to undo that. @param {Element} form has a base */
function copyLocks(form) {
	copyAttributes(baseOf(form), form, ["class", "style"]); // such as a class that covers it with a spinner
	for (const [element, name] of locksOf(form)) {
		if (!isMerged(element))
			dom(baseOf(element))?.setAttribute(name, /** @type {string} */ (dom(element).getAttribute(name)));
	}
}

/** @param {Element} element has a base @param {string} unmerged selects the parts that are copied again */
function refresh(element, unmerged) {
	const base = baseOf(element);
	for (const part of findRare(base, unmerged)) {
		const twin = twinOf(part);
		if (!dom(base).contains(part)) continue; // it was in an earlier one
		if (dom(twin)?.isConnected) {
			const isCurrent = !dom(part).firstChild && dom(part).isEqualNode(twin);
			if (!isCurrent && (unmerged === UNMERGED || !isMerged(twin) || dom(part).matches(UNMERGED))) copyAgain(twin);
		} else if (dom(part).matches(ADDED) && dom(twinOf(dom(part).parentNode))?.isConnected) dom(part).remove();
	}
	const root = dom(base).matches(HAS_UNMERGED_ATTRIBUTES) ? [base] : [];
	const parts = [...root, ...findRare(base, HAS_UNMERGED_ATTRIBUTES)].filter(twinOf);
	for (const part of parts) copyAttributes(part, twinOf(part), unmergedAttributesOf(part));
	const forms = parts.filter((part) => dom(part).matches(FORM));
	const portals = forms.map(twinOf).filter((form) => !dom(element).contains(form));
	for (const shown of [element, ...portals]) addOwnNodes(shown);
	for (const form of forms) copyErrors(twinOf(form), form);
	return base;
}

/** @param {Element} element */
const unmergedAttributesOf = (element) =>
	UNMERGED_ATTRIBUTES.flatMap(([selector, names]) => (dom(element).matches(selector) ? names : []));

/** @param {Element} base @param {Element} twin @param {string[]} names */
function copyAttributes(base, twin, names) {
	for (const name of names) {
		const value = dom(twin).getAttribute(name);
		if (value === dom(base).getAttribute(name)) continue;
		if (value === null) dom(base).removeAttribute(name);
		else if (name === "style")
			dom(base).style.cssText = value; // a strict policy forbids setting the attribute
		else dom(base).setAttribute(name, value);
	}
}

/** Adds to the base what the client has added to the forms in an element. @param {Element} root */
function addOwnNodes(root) {
	for (const node of findRare(root, ADDED)) {
		if (baseOf(node) || !baseOf(node.closest(FORM))) continue;
		let slot = node; // the node, or a script's wrapper around it
		while (!baseOf(dom(slot).parentNode)) slot = dom(slot).parentNode;
		const parent = baseOf(dom(slot).parentNode);
		let previous = dom(slot).previousSibling;
		while (previous && dom(baseOf(previous))?.parentNode !== parent) previous = dom(previous).previousSibling;
		dom(parent).insertBefore(remember(node), previous ? dom(baseOf(previous)).nextSibling : dom(parent).firstChild);
	}
}

/**
 * Takes what an element shows as its base. Merged elements in it keep theirs.
 * @param {Element} element
 * @returns {Element} the base
 */
function copyAgain(element) {
	if (!dom(element).querySelector(MERGED)) return remember(element);
	const base = inert.importNode(element);
	dom(baseOf(element))?.replaceWith(base);
	tie(base, element);
	for (const child of childrenOf(element)) {
		if (child instanceof Element) {
			const keepsBase = dom(child).matches(MERGED) && baseOf(child);
			dom(base).append(keepsBase ? refresh(child, UNMERGED) : copyAgain(child));
		} else tie(dom(base).appendChild(inert.importNode(child)), child);
	}
	return base;
}
