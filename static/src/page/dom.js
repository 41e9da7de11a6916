// A control hides the property of its form that has the same name: with <input name="remove">, form.remove is that
// input.

/**
 * What only some nodes have. Callers ask any node for it, as in `dom(node).matches?.(selector)`.
 * @typedef {Partial<
 *   & HTMLInputElement
 *   & Pick<HTMLDialogElement, "close">
 *   & Pick<HTMLFormElement, "method">
 *   & Pick<HTMLSelectElement, "options" | "selectedOptions">
 *   & Pick<HTMLTemplateElement, "content">
 * >} Optional
 */

/**
 * The element that a selector finds: that of its tag, as in `input[name=id]`, or else an HTMLElement.
 * @template {string} Selector
 * @typedef {Selector extends `${string}${"," | " "}${string}` ? HTMLElement
 *   : `${Selector}[` extends `${infer Tag extends keyof HTMLElementTagNameMap}[${string}` ? HTMLElementTagNameMap[Tag]
 *   : HTMLElement} Found
 */

/**
 * The results that TypeScript's library declares only as Node or Element.
 * @template T
 * @typedef {{
 *   cloneNode(deep?: boolean): T,
 *   querySelector<Selector extends string>(selector: Selector): Found<Selector> | null,
 *   querySelectorAll<Selector extends string>(selector: Selector): NodeListOf<Found<Selector>>,
 * }} Precise
 */

/**
 * Leaves out the index signature of HTMLFormElement, which allows any name for its controls.
 * @template T
 * @typedef {{[Name in keyof T as string extends Name ? never : Name]: T[Name]}} Declared
 */

/**
 * The members of a node. Each element of a page has a style and can get the focus. null and undefined stay.
 * @template T
 * @typedef {T extends Node
 *   ? & (T extends ParentNode ? Precise<T> : unknown)
 *     & (T extends Element ? HTMLOrSVGElement & ElementCSSInlineStyle : unknown)
 *     & Declared<T>
 *     & Omit<Optional, keyof Declared<T>>
 *   : T} Members
 */

/**
 * The result of dom. The target of an event and a value without a type are taken for an HTMLElement.
 * @template T
 * @typedef {Members<EventTarget extends T ? HTMLElement : T>} Unhidden
 */

/** @type {ProxyHandler<HTMLFormElement>} */
const unhidden = {
	get(form, name) {
		const value = Reflect.get(HTMLFormElement.prototype, name, form);
		return typeof value === "function" ? value.bind(form) : value;
	},
};

/**
 * Returns an object through which the properties and methods of any node can be read. It cannot be passed in place of
 * the node.
 * @template T
 * @param {T} node
 * @returns {Unhidden<T>}
 */
export const dom = (node) =>
	/** @type {Unhidden<T>} */ (node instanceof HTMLFormElement ? new Proxy(node, unhidden) : node);

/**
 * Returns the elements that match, including the root.
 * @param {Element} root
 * @param {string} selector
 * @returns {any[]}
 */
export const all = (root, selector) => [
	...(dom(root).matches(selector) ? [root] : []),
	...dom(root).querySelectorAll(selector),
];

/** Reports whether an element is rendered. Safari before 17.4 lacks checkVisibility. @param {Element} element @returns {boolean} */
export const isVisible = (element) => dom(element).checkVisibility?.() ?? dom(element).getClientRects().length > 0;
