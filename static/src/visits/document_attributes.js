// Gives the html and body elements what the server has changed in their attributes. Scripts set attributes and classes
// there once for each document, so all else stays.

import { changeAttributes, changeClasses, changeStyle } from "../page/attribute_diff.js";
import { inert } from "../page/html.js";
import { copyAttribute } from "../page/trusted.js";

/** @typedef {HTMLElement[]} Frame the html and the body element of a page, without their content */

/** Reports whether visits or scopes manage an attribute. @param {string} name */
const isOwn = (name) => /^data-ls(?!-text-)(-|$)/.test(name);

/** @param {Document} page */
const elementsOf = (page) => [page.documentElement, page.body];

/** @param {Document} page @returns {Frame} */
export const frameOf = (page) =>
	elementsOf(page).map((element) => (element ? inert.importNode(element) : inert.createElement("body")));

/** Returns each attribute, class and style property of a frame as a text. @param {Frame} frame */
function settingsOf(frame) {
	return frame.flatMap(({ localName, attributes, classList, style }) => {
		const plain = [...attributes].filter(({ name }) => !isOwn(name) && name !== "class" && name !== "style");
		return [
			...plain.map(({ name, value }) => `${localName} ${name}=${value}`),
			...[...classList].map((name) => `${localName} .${name}`),
			...[...style].map((name) => `${localName} ${name}:${style.getPropertyValue(name)}`),
		];
	});
}

/**
 * Reports whether a frame has all attributes, classes and style properties of another one.
 * @param {Frame} frame
 * @param {Frame} other
 */
export function includesFrame(frame, other) {
	const settings = settingsOf(frame);
	return settingsOf(other).every((setting) => settings.includes(setting));
}

/**
 * Applies the differences between two frames that the server has sent.
 * @param {Frame} before
 * @param {Frame} after
 */
export function changeFrame(before, after) {
	for (const [i, element] of elementsOf(document).entries()) {
		// A strict policy forbids setting the style attribute.
		changeAttributes(element, before[i], after[i], (name) => isOwn(name) || name === "class" || name === "style");
		changeClasses(element, before[i].classList, after[i].classList);
		changeStyle(element, before[i].style, after[i].style);
	}
}

/**
 * Copies the attributes of this document's html and body elements into a fetched page, so that a morph keeps them.
 * @param {Document} page
 */
export function copyFrameTo(page) {
	const fetched = elementsOf(page);
	for (const [i, element] of elementsOf(document).entries()) {
		const copy = fetched[i];
		for (const name of copy.getAttributeNames()) {
			if (!isOwn(name) && !element.hasAttribute(name)) copy.removeAttribute(name);
		}
		for (const attribute of element.attributes) {
			if (isOwn(attribute.name) || copy.getAttribute(attribute.name) === attribute.value) continue;
			// A strict policy forbids setting the style attribute, and allows cssText.
			if (attribute.name === "style") copy.style.cssText = attribute.value;
			else copyAttribute(copy, attribute);
		}
	}
}
