// The controls of web component kits, such as <sl-input name="title" value="Mug">. The attribute `value` or `checked`
// is what the server has rendered, and the property of that name is what the control shows and sends. Kits announce
// changes with events of their own, so a control is compared with what it had when the user began to use it.

import { allWithPortals, baseOf, isMerged } from "../page/base.js";
import { dom } from "../page/dom.js";
import { formOf } from "./fields.js";

/** @typedef {any} Custom a custom element that is a control */

const GESTURES = ["focusin", "pointerdown", "click", "keydown", "beforeinput", "drop"];

/** @type {WeakMap<Element, string>} the text of the value that is no entry, for controls that the user has used */
const beforeUse = new WeakMap();

/**
 * Reports whether a target is such a control. It needs a base of its own, because kits change their attributes.
 * @param {unknown} target
 */
export const isCustom = (target) =>
	target instanceof HTMLElement &&
	dom(target).localName.includes("-") &&
	"value" in target &&
	!!baseOf(target)?.hasAttribute("name") &&
	(isMerged(target) || !target.closest("[data-ls]"));

/** @param {Element} root @returns {Custom[]} */
export const customsIn = (root) => allWithPortals(root, "[name]:not(input,select,textarea)").filter(isCustom);

/** Returns the name of the property and of the attribute that have a control's value. @param {Custom} control */
export const propertyOf = (control) => (typeof control.checked === "boolean" ? "checked" : "value");

/** Returns a control's value. Several choices are separated by spaces, as in an attribute. @param {Custom} control */
export const customValue = (control) =>
	propertyOf(control) === "checked" ? control.checked : [control.value].flat().join(" ");

/**
 * Returns the value that a rendering gives a control.
 * @param {Custom} control
 * @param {Element} [rendering] by default the last one
 * @returns {string | boolean}
 */
export const renderedCustom = (control, rendering = baseOf(control)) =>
	propertyOf(control) === "checked" ? rendering.hasAttribute("checked") : (rendering.getAttribute("value") ?? "");

/** Reports whether an element is a control that the user has changed. @param {Element} element */
export const hasCustomEntry = (element) =>
	beforeUse.has(element) && beforeUse.get(element) !== String(customValue(element));

/** Gives a control a value of its property as an entry of the user. @param {Custom} control @param {unknown} value */
export function enterCustom(control, value) {
	beforeUse.set(control, String(renderedCustom(control)));
	control[propertyOf(control)] = value;
}

/**
 * Makes a control show its rendered value, now and after a reset. Some kits ignore a new attribute after the user has
 * changed the value, and some keep their old default if the new one equals the value.
 * @param {Custom} control
 */
export function showRendered(control) {
	const property = propertyOf(control);
	const defaultProperty = property === "checked" ? "defaultChecked" : "defaultValue";
	beforeUse.delete(control);
	if (customValue(control) !== renderedCustom(control)) control[property] = renderedCustom(control);
	if (defaultProperty in control) control[defaultProperty] = control[property];
}

/** @param {Event} event */
function onGesture(event) {
	for (const control of /** @type {Element[]} */ (event.composedPath()).filter(isCustom)) {
		if (!beforeUse.has(control)) beforeUse.set(control, String(customValue(control)));
	}
}

/** @param {Event} event */
function onReset({ target, defaultPrevented }) {
	const form = formOf(target);
	if (form && !defaultPrevented) for (const control of customsIn(form)) beforeUse.delete(control);
}

/** Follows the use and the resets of controls. Called once. */
export function watchCustoms() {
	for (const type of GESTURES) addEventListener(type, onGesture, { capture: true, passive: true });
	addEventListener("reset", onReset); // after the application's listeners, which can prevent it
}
