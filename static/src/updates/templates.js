// Shows the content of views.Pending for a submit.

import { all, dom } from "../page/dom.js";
import { withInertData } from "../page/html.js";
import { copyAttribute } from "../page/trusted.js";

const MARK = "data-ls-pending";
/** The attributes that a button keeps, because they say what it is and what it sends. */
const KEPT = /^(id|name|value|type|form.*|data-ls.*)$/;

/** @type {WeakMap<Element, Element>} what each template has shown last in the place of another element */
const replacements = new WeakMap();

/** @param {{form: HTMLFormElement, data: FormData, submitter?: Element | null}} submit */
export function showTemplates({ form, data, submitter }) {
	const id = CSS.escape(dom(form).getAttribute("data-ls-form") ?? "");
	const current = dom(form).isConnected ? form : document.querySelector(`form[data-ls-form="${id}"]`);
	for (const template of dom(current)?.querySelectorAll("template[data-ls-meanwhile]") ?? []) {
		const selector = template.getAttribute("data-ls-at");
		const how = template.getAttribute("data-ls-meanwhile");
		const shown = replacements.get(template);
		const place =
			shown && dom(shown).isConnected ? shown : selector ? nearest(current, selector) : template.previousElementSibling;
		if (!place) {
			const reason = selector ? `no element matches ${selector}` : "no element is before it";
			console.warn(`Lockstep: views.Pending shows nothing, because ${reason}, in`, current);
			continue;
		}
		if (!selector && isOtherButton(place, submitter, data)) continue;
		const content = fill(template, /** @type {Element} */ (current), data);
		if (how === "replace") replace(place, content, template);
		else if (content) dom(place)[how === "start" ? "prepend" : "append"](content);
	}
}

/**
 * Returns the element for a selector that is nearest to a form: the first match in the smallest element around the form
 * that has one.
 * @param {Element | null} around
 * @param {string} selector
 */
function nearest(around, selector) {
	for (; around; around = dom(around).parentElement) {
		const found = dom(around).matches(selector) ? around : dom(around).querySelector(selector);
		if (found) return found;
	}
}

/**
 * Reports whether an element is a submit button that was not pressed, although another one was.
 * @param {any} element
 * @param {any} submitter may have been replaced by an update
 * @param {FormData} data
 */
function isOtherButton(element, submitter, data) {
	if (!dom(element).matches("button,input") || element.type !== "submit" || element === submitter) return false;
	if (!submitter) return !!element.name && !data.getAll(element.name).includes(element.value);
	return (
		submitter.isConnected ||
		["name", "value", "formaction"].some((name) => element.getAttribute(name) !== submitter.getAttribute(name))
	);
}

/**
 * Returns the element in a template, with what the user has entered as text.
 * @param {HTMLTemplateElement} template
 * @param {Element} form
 * @param {FormData} data
 */
function fill(template, form, data) {
	if (!template.content.firstElementChild) return;
	const content = withInertData(document.importNode(template.content.firstElementChild, true));
	dom(content).setAttribute(MARK, "");
	for (const element of all(content, "[autofocus]")) dom(element).removeAttribute("autofocus");
	for (const slot of all(content, "[data-ls-entered]")) {
		const name = slot.getAttribute("data-ls-entered");
		const options = /** @type {HTMLOptionElement[]} */ ([
			...dom(form).querySelectorAll(`select[name="${CSS.escape(name)}"] option`),
		]);
		const text = (/** @type {FormDataEntryValue} */ value) =>
			value instanceof File ? value.name : (options.find((option) => option.value === value)?.label ?? value);
		slot.textContent = data.getAll(name).map(text).join(", ");
	}
	return content;
}

/**
 * Shows content in the place of an element. A button that becomes a button stays the same element, so that it keeps the
 * focus. Any other element is only hidden: its fields stay in their form, and its scopes stay subscribed.
 * @param {any} element
 * @param {Element | undefined} content
 * @param {Element} template
 */
function replace(element, content, template) {
	if (element instanceof HTMLButtonElement && content instanceof HTMLButtonElement) {
		for (const { name } of [...element.attributes])
			if (!KEPT.test(name) && !content.hasAttribute(name)) element.removeAttribute(name);
		for (const attribute of content.attributes) copyAttribute(element, attribute);
		element.replaceChildren(...content.childNodes);
		return;
	}
	dom(element).style.setProperty("display", "none", "important");
	if (!content) return;
	dom(element).after(content);
	replacements.set(template, content);
}
