// A control hides the property of its form that has the same name: with <input name="remove">, form.remove is that
// input.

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
 * @param {any} node
 * @returns {any}
 */
export const dom = (node) => (node instanceof HTMLFormElement ? new Proxy(node, unhidden) : node);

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
