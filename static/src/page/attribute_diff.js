// Applies the difference between two renderings of an element, and leaves its other classes and styles alone.

import { dom } from "./dom.js";
import { copyAttribute } from "./trusted.js";

/**
 * Gives an element the attributes that differ between two renderings.
 * @param {Element} element
 * @param {Element} before can be the element itself, which then gets exactly the attributes of after
 * @param {Element} after
 * @param {(name: string) => boolean} [stays]
 * @returns {string[]} the names of the attributes that differ, without those that stay
 */
export function changeAttributes(element, before, after, stays) {
	const [shown, old, fresh] = [dom(element), dom(before), dom(after)];
	const changed = [];
	for (const name of new Set([...fresh.getAttributeNames(), ...old.getAttributeNames()])) {
		const value = fresh.getAttribute(name);
		if (old.getAttribute(name) === value || stays?.(name)) continue;
		changed.push(name);
		if (shown.getAttribute(name) === value) continue;
		const isChangedByScript = shown.getAttribute(name) !== old.getAttribute(name);
		if (isChangedByScript && name === "class") changeClasses(shown, old.classList, fresh.classList);
		else if (isChangedByScript && name === "style") changeStyle(shown, old.style, fresh.style);
		else if (value !== null) copyAttribute(element, /** @type {Attr} */ (fresh.getAttributeNode(name)));
		else {
			if (name === "open") shown.close?.(); // a modal dialog would still block the page
			shown.removeAttribute(name);
		}
	}
	return changed;
}

/** @param {Element} element @param {DOMTokenList} before @param {DOMTokenList} after */
export function changeClasses(element, before, after) {
	for (const name of [...before, ...after]) {
		if (before.contains(name) !== after.contains(name)) element.classList.toggle(name, after.contains(name));
	}
}

/** @param {ElementCSSInlineStyle} element @param {CSSStyleDeclaration} before @param {CSSStyleDeclaration} after */
export function changeStyle(element, before, after) {
	const differs = (/** @type {string} */ name) =>
		after.getPropertyValue(name) !== before.getPropertyValue(name) ||
		after.getPropertyPriority(name) !== before.getPropertyPriority(name);
	const names = [before, after].flatMap((style) => [...style, ...shorthandsWithVariables(style)]).filter(differs);
	for (const name of names) if (!after.getPropertyValue(name)) element.style.removeProperty(name);
	for (const name of names.filter((name) => after.getPropertyValue(name))) {
		element.style.setProperty(name, after.getPropertyValue(name), after.getPropertyPriority(name));
	}
}

/**
 * Returns the properties whose value has a variable. The longhands of such a shorthand have no value.
 * @param {CSSStyleDeclaration} style
 */
const shorthandsWithVariables = (style) =>
	[...style.cssText.matchAll(/(?:^|; )([\w-]+):[^;]*var\(/g)].map(([, name]) => name);
