// Mistakes that the type of dom must reject. tsc fails if one of these lines has no error. This module never runs.

import { dom } from "../src/page/dom.js";

/** @param {HTMLFormElement} form @param {Element} element @param {Event} event @param {any} untyped */
export function mistakes(form, element, event, untyped) {
	// @ts-expect-error: a typo, which the type HTMLFormElement alone takes for the name of a control
	dom(form).hasAtribute("x");
	// @ts-expect-error: a typo
	dom(element).hasAtribute("x");
	// @ts-expect-error: a typo
	dom(event.target).hasAtribute?.("x");
	// @ts-expect-error: a typo
	dom(untyped).hasAtribute("x");
	// @ts-expect-error: the value is missing
	dom(form).setAttribute("x");
	// @ts-expect-error: the element can be null
	dom(element.parentElement).hasAttribute("x");
	// @ts-expect-error: a text has no attributes
	dom(element.childNodes[0]).hasAttribute("x");
}
