// The server of merge_random.js: a model of a page, and random changes of it.
//
// Each word, attribute value, class and style value is a token that occurs once, such as w12a. So a test can count in
// the page how often each of them is shown. Each element has its permanent name in data-n.

export const ATTRIBUTES = ["title", "lang", "data-x"];
export const PROPERTIES = ["--a", "--b", "--c"];
const TAGS = ["div", "div", "section", "span"];

/** @param {string} text @returns {number} a hash of 32 bits */
function hash(text) {
	let sum = 0x811c9dc5;
	for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
	sum = Math.imul(sum ^ (sum >>> 16), 0x85ebca6b);
	sum = Math.imul(sum ^ (sum >>> 13), 0xc2b2ae35);
	return (sum ^ (sum >>> 16)) >>> 0;
}

/** The random choices of one step. They hardly depend on earlier steps, so a case still fails without most of those. */
export class Dice {
	throws = 0;
	tokens = 0;

	/** @param {number} seed of the case @param {number} step */
	constructor(seed, step) {
		this.seed = seed;
		this.step = step;
	}

	/** Returns an integer below n. */
	below = (n) => hash(`${this.seed} ${this.step} ${this.throws++}`) % n;

	/** Returns a new token. Its first letter is "w" for the server, "s" for a script, and "e" for an element's name. */
	token = (letter) => `${letter}${this.step}x${this.tokens++}z`;

	/** Returns one of the items, or undefined. The choice stays the same if other items are missing. */
	pick(items, nameOf = (item) => item.n ?? item) {
		const salt = this.below(2 ** 32);
		const ranks = items.map((item) => hash(`${salt} ${nameOf(item)}`));
		return items[ranks.indexOf(Math.min(...ranks))];
	}
}

/**
 * @typedef {object} Part an element of the model, or a text if it has words
 * @property {string} n its name
 * @property {string[]} [words]
 * @property {string} [tag]
 * @property {string} [key] the attribute that identifies it, if any
 * @property {Record<string, string>} [attributes]
 * @property {string[]} [classes]
 * @property {Record<string, string>} [style]
 * @property {Part[]} [children]
 */

/** @param {Dice} dice @returns {Part} */
const newText = (dice) => ({
	n: dice.token("e"),
	words: Array.from({ length: 1 + dice.below(3) }, () => dice.token("w")),
});

/** @param {Dice} dice @returns {Part} */
function newElement(dice, tag = TAGS[dice.below(TAGS.length)], key = dice.below(3) ? "" : "id") {
	const some = (names) => names.filter(() => !dice.below(4));
	const values = (names) => Object.fromEntries(some(names).map((name) => [name, dice.token("w")]));
	return {
		n: dice.token("e"),
		tag,
		key,
		attributes: values(ATTRIBUTES),
		classes: some([1, 2]).map(() => dice.token("w")),
		style: values(PROPERTIES),
		children: dice.below(3) ? [newText(dice)] : [],
	};
}

/** Returns a row for a list. @param {Dice} dice @param {Part} list */
const newRow = (dice, list) => ({ ...newElement(dice, "article", list.rowKey), children: [newText(dice)] });

/** Returns a part and all parts in it. @param {Part} part @returns {Part[]} */
export const partsOf = (part) => [part, ...(part.children ?? []).flatMap(partsOf)];

/** @param {Part} part @returns {string} its HTML */
export function render(part) {
	if (part.words) return part.words.map((word) => `${word} `).join("");
	const style = Object.entries(part.style).map(([name, value]) => `${name}: ${value};`);
	const attributes = { "data-n": part.n, ...part.attributes, class: part.classes.join(" "), style: style.join(" ") };
	if (part.key) attributes[part.key] = part.n;
	const written = Object.entries(attributes).map(([name, value]) => (value ? ` ${name}="${value}"` : ""));
	const mode = part.tag === "main" ? " data-ls-merge" : "";
	return `<${part.tag}${mode}${written.join("")}>${part.children.map(render).join("")}</${part.tag}>`;
}

export class Server {
	/** @type {Part} */
	root = { n: "root", tag: "main", key: "", attributes: {}, classes: [], style: {}, children: [] };
	/** @type {Set<string>} the elements whose list of children has changed since the last update */
	rearranged = new Set();
	/** @type {Set<string>} the elements into or out of which something has moved since the last update */
	crossed = new Set();

	elements = () => partsOf(this.root).filter((part) => part.tag);
	parentOf = (part) => this.elements().find((element) => element.children.includes(part));
	/** @param {Dice} dice @returns {Part | undefined} a part other than the root */
	pickChild = (dice) => dice.pick(partsOf(this.root).slice(1));

	/** Adds a text, an element, a list or a row. @param {Dice} dice */
	add(dice) {
		const parent = dice.pick(this.elements());
		const choice = dice.below(8);
		let part;
		if (parent.rowKey !== undefined) part = newRow(dice, parent);
		else if (choice < 2) part = newText(dice);
		else part = newElement(dice);
		if (choice === 2 && part.tag !== "article") {
			part.rowKey = dice.pick(["", "id", "data-ls-item"]);
			part.children = Array.from({ length: 2 + dice.below(3) }, () => newRow(dice, part));
		}
		this.put(dice, parent, part);
	}

	/** Makes one random change. @param {Dice} dice */
	change(dice) {
		const changes = ["add", "add", "remove", "remove", "reorder", "move", "wrap", "editElement", "editElement"];
		this[dice.below(4) ? changes[dice.below(changes.length)] : "editText"](dice);
	}

	remove(dice) {
		const part = this.pickChild(dice);
		if (part) this.take(part);
	}

	reorder(dice) {
		const part = this.pickChild(dice);
		if (part) this.put(dice, this.take(part), part);
	}

	move(dice) {
		const part = this.pickChild(dice);
		if (!part) return;
		this.cross(this.take(part));
		const parent = dice.pick(this.elements());
		this.put(dice, parent, part);
		this.cross(parent);
	}

	wrap(dice) {
		const part = this.pickChild(dice);
		if (!part) return;
		const parent = this.parentOf(part);
		parent.children[parent.children.indexOf(part)] = { ...newElement(dice), children: [part] };
		this.rearranged.add(parent.n);
		this.cross(parent);
	}

	editElement(dice) {
		const { attributes, classes, style } = dice.pick(this.elements());
		const choice = dice.below(3);
		const [values, name] = choice ? [attributes, dice.pick(ATTRIBUTES)] : [style, dice.pick(PROPERTIES)];
		if (choice === 2) classes.splice(0, dice.below(2), ...(dice.below(3) ? [dice.token("w")] : []));
		else if (name in values && dice.below(2)) delete values[name];
		else values[name] = dice.token("w");
	}

	editText(dice) {
		const words = dice.pick(partsOf(this.root).filter((part) => part.words))?.words;
		if (!words) return;
		const at = dice.below(words.length + 1);
		if (words.length > 1 && !dice.below(4)) words.splice(at, 1);
		else words.splice(at, dice.below(2), dice.token("w"));
	}

	put(dice, parent, part) {
		parent.children.splice(dice.below(parent.children.length + 1), 0, part);
		this.rearranged.add(parent.n);
	}

	/** Removes a part, and returns its parent. */
	take(part) {
		const parent = this.parentOf(part);
		parent.children.splice(parent.children.indexOf(part), 1);
		this.rearranged.add(parent.n);
		return parent;
	}

	cross(element) {
		for (; element; element = this.parentOf(element)) this.crossed.add(element.n);
	}

	/**
	 * Returns the present rendering, and starts to note the changes for the next one.
	 * @returns {Rendering}
	 */
	render() {
		const elements = new Map();
		const describe = (part, parent) => {
			elements.set(part.n, { n: part.n, key: part.key, parent, html: render(part) });
			for (const child of part.children) if (child.tag) describe(child, part.n);
		};
		describe(this.root);
		const { rearranged, crossed } = this;
		this.rearranged = new Set();
		this.crossed = new Set();
		return { html: render(this.root), elements, rearranged, crossed };
	}
}

/**
 * @typedef {object} Rendering
 * @property {string} html
 * @property {Map<string, {n: string, key: string, parent?: string, html: string}>} elements by name, parents first
 * @property {Set<string>} rearranged
 * @property {Set<string>} crossed
 */
