// Updates random pages with random input in them, and compares each with a fresh load plus what the user has done.

import { morph, parsePage, remember } from "./lockstep.js";

const HIDING = ["remove", "attributes", "matches", "childNodes", "parentNode", "parentElement", "id", "nodeType", "nodeName", "localName",
	"getAttribute", "hasAttribute", "isEqualNode", "querySelector", "querySelectorAll", "closest", "contains", "insertBefore", "moveBefore",
	"isConnected", "firstChild", "namespaceURI", "action", "method", "type", "reset", "content", "before", "textContent", "previousSibling"];
const ATTRIBUTES = ["class", "title", "hx-on:click", ":class", "@click", "x-on:keyup.enter", "[prop]"];
const BLOCKS = ["div", "section", "fieldset", "article"];
/** The values of data-ls-merge that the root and other elements can have, by the mode of a case. */
const MODES = { plain: {}, merge: { root: [""] }, mixed: { root: ["", "", undefined], others: ["", "false", undefined, undefined] } };
const FIELDS = "input,textarea,select";

/**
 * A model of a page. Each node has a number that is not rendered, so the test knows which field is which. The HTML shows it too, as
 * any usable page does: by an id, a name, the value of a checkbox, or the identity or first word of a row.
 */
class Model {
	count = 0;

	constructor(seed, mode) {
		this.state = seed;
		this.mode = mode;
		this.names = [...HIDING];
		this.root = { tag: "main", attributes: this.merging(mode.root), children: this.nodes(3, false, 2) };
	}

	/** Returns an integer below n (mulberry32). */
	random(n) {
		this.state = (this.state + 0x6d2b79f5) | 0;
		let t = Math.imul(this.state ^ (this.state >>> 15), 1 | this.state);
		t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
		return Math.floor((((t ^ (t >>> 14)) >>> 0) / 2 ** 32) * n);
	}

	pick = (items) => items[this.random(items.length)];
	take = (items) => items.splice(this.random(items.length), 1)[0];
	put = (items, item) => items.splice(this.random(items.length + 1), 0, item);
	name = () => (this.names.length && this.random(2) ? this.take(this.names) : `n${++this.count}`);
	key = () => (this.random(3) ? "" : `${this.pick(["id", "data-ls"])}="k${++this.count}"`);
	merging = (values) => (values ? { "data-ls-merge": this.pick(values) } : {});
	nodes = (depth, inForm, least = 0) => Array.from({ length: least + this.random(4) }, () => this.node(depth, inForm));

	field(type = this.pick(["text", "text", "textarea", "checkbox", "select", "radio"]), name = this.name()) {
		const n = ++this.count;
		const field = { type, n, name, key: type === "radio" || this.random(4) ? "" : `id="f${n}"`, options: ["a", "b", "c"] };
		if (type === "checkbox" && this.random(2)) field.name = "boxes";
		this.setDefault(field);
		return field;
	}

	setDefault(field) {
		if (field.type === "checkbox") field.value = !this.random(3);
		else field.value = this.pick(/select|radio/.test(field.type) ? ["", ...field.options] : ["", "", "one", "two"]);
	}

	row(list) {
		const field = { ...this.field(list.fieldType, list.name), name: list.name, key: "", isPlain: true };
		return { label: `row${field.n}`, key: list.keyedBy && `${list.keyedBy}="r${field.n}"`, number: 0, field };
	}

	node(depth, inForm) {
		const choice = this.random(depth ? 12 : 6);
		if (choice < 2) return { text: this.pick(["one", "two", " ", "<!--c-->", "<b>bold</b>", "<p>text</p>"]) };
		if (choice < 6) return this.field();
		if (choice < 7) {
			const list = { isTable: !this.random(2), name: this.name(), keyedBy: this.pick(["", "", "id", "data-ls-item"]) };
			list.fieldType = this.pick(["text", "checkbox", "select"]);
			list.rows = Array.from({ length: 2 + this.random(3) }, () => this.row(list));
			return list;
		}
		const isForm = choice < 9 && !inForm;
		const tag = isForm ? "form" : choice === 9 ? "svg" : this.pick(BLOCKS);
		const attributes = { ...(isForm && { action: `/f${++this.count}` }), ...this.merging(this.mode.others) };
		return { tag, key: this.key(), attributes, link: this.random(2) ? "" : `a${++this.count}`, children: this.nodes(depth - 1, inForm || isForm) };
	}

	/** Returns the elements below a node, with whether they are in a form. */
	parents(node = this.root, inForm = false) {
		const inside = inForm || node.tag === "form";
		return node.children ? [{ node, inForm: inside }, ...node.children.flatMap((child) => this.parents(child, inside))] : [];
	}

	edit() {
		const { node: parent, inForm } = this.pick(this.parents());
		const { children } = parent;
		const child = this.pick(children);
		const choice = this.random(12);
		if (choice < 2 || !child) this.put(children, this.node(1, inForm));
		else if (choice === 2) this.take(children);
		else if (choice === 3) {
			const moved = this.take(children);
			const hasForm = this.parents(moved).some(({ inForm }) => inForm);
			this.put(this.pick(this.parents().filter(({ inForm }) => !(inForm && hasForm))).node.children, moved);
		} else if (choice === 4) children[children.indexOf(child)] = { tag: this.pick([...BLOCKS, "svg"]), attributes: {}, children: [child] };
		else if (choice === 5 && parent.tag !== "form") parent.tag = this.pick(parent === this.root ? BLOCKS : [...BLOCKS, "svg"]);
		else if (choice === 6 && this.mode.others && this.random(2)) Object.assign(parent.attributes, this.merging(this.mode.others));
		else if (choice === 6) parent.attributes[this.pick(ATTRIBUTES)] = this.pick(["", "x", "y", undefined]);
		else if (child.rows) for (let n = 1 + this.random(3); n--; ) this.editRows(child);
		else if (child.type) this.editField(child);
		else if (child.tag && child.tag !== "form") children.splice(children.indexOf(child), 1, ...child.children);
		else this.put(children, this.take(children));
	}

	editRows(list) {
		const choice = this.random(5);
		if (choice === 0) this.put(list.rows, this.row(list));
		else if (choice === 1 && list.rows.length > 2) this.take(list.rows);
		else if (choice === 2) this.put(list.rows, this.take(list.rows));
		else if (choice === 3) list.rows[this.random(list.rows.length)] = this.row(list);
		else this.pick(list.rows).number++;
	}

	editField(field) {
		if (this.random(2)) {
			this.put(field.options, `o${++this.count}`);
			if (this.random(2)) this.take(field.options);
			if (!/select|radio/.test(field.type) || field.options.includes(field.value)) return;
		}
		this.setDefault(field);
	}

	/** Returns the HTML, and for each control in it: its identity, its field, its form's action, and for a radio button its option. */
	render() {
		const controls = [];
		let action; // of the form that is being rendered
		const control = (field, owner) => {
			const { type, name, key, value, options, n } = field;
			const identity = key ? `${n}` : `${n} in ${owner}`;
			if (type !== "radio") controls.push({ identity, group: identity, field, action });
			if (type === "text") return `<input ${key} name="${name}" value="${value}">`;
			if (type === "textarea") return `<textarea ${key} name="${name}">${value}</textarea>`;
			if (type === "checkbox") return `<input ${key} type="checkbox" name="${name}" ${field.isPlain ? "" : `value="v${n}"`} ${value ? "checked" : ""}>`;
			if (type === "select") return `<select ${key} name="${name}">${options.map((o) => `<option ${o === value ? "selected" : ""}>${o}</option>`).join("")}</select>`;
			controls.push(...options.map((option) => ({ identity: `${identity} ${option}`, group: identity, field, action, option })));
			return options.map((o) => `<label><input type="radio" name="${name}" value="${o}" ${o === value ? "checked" : ""}>${o}</label>`).join("");
		};
		const html = (node, owner) => {
			if (node.text) return node.text;
			if (node.type) return control(node, owner);
			if (node.rows) {
				const rows = node.rows.map(({ label, key, number, field }) => {
					const cells = [label, number, control(field, key || owner)];
					return node.isTable ? `<tr ${key}><td>${cells.join("</td><td>")}</td></tr>` : `<li ${key}><b>${label}</b>${cells[1]}${cells[2]}</li>`;
				});
				return node.isTable ? `<table><tbody>${rows.join("")}</tbody></table>` : `<ul>${rows.join("")}</ul>`;
			}
			const attributes = Object.entries(node.attributes).map(([name, value]) => (value === undefined ? "" : `${name}="${value}"`));
			const outer = action;
			action = node.attributes.action ?? outer;
			const content = node.children.map((child) => html(child, node.key || owner + (node.attributes.action ?? ""))).join("");
			action = outer;
			const link = node.link ? `<a id="${node.link}">link</a>` : "";
			return `<${node.tag} ${node.key ?? ""} ${attributes.join(" ")}>${link}${node.tag === "svg" ? `<foreignObject>${content}</foreignObject>` : content}</${node.tag}>`;
		};
		return { html: html(this.root, ""), controls };
	}
}

const parse = (html) => parsePage(html).body.firstElementChild;
const defaultOf = (field) => (field.type === "select" ? field.value || field.options[0] : field.value);

/** Enters something into some controls, and records it in input. Returns the control that has the focus. */
function enter(model, controls, input) {
	let focused;
	for (const control of controls) {
		const { element, field, group, option } = control;
		if (model.random(3)) continue;
		if (field.type === "radio" || field.type === "checkbox") element.checked = field.type === "radio" || !element.checked;
		else element.value = field.type === "select" ? model.pick(field.options) : `typed ${++model.count}`;
		element.dispatchEvent(new Event("input", { bubbles: true }));
		input.set(group, option ?? (field.type === "checkbox" ? element.checked : element.value));
		if (/text/.test(field.type) && !model.random(2)) focused = control;
	}
	focused?.element.focus({ preventScroll: true });
	focused?.element.setSelectionRange(1, 3, "backward");
	return focused;
}

/** Runs one case of two updates, and returns what is wrong. */
function run(seed, mode, totals) {
	const model = new Model(seed, MODES[mode]);
	let before = model.render();
	let root = document.importNode(parse(before.html), true);
	document.body.replaceChildren(root);
	for (const element of document.querySelectorAll(`[data-ls-merge=""]:not([data-ls-merge=""] *)`)) remember(element);
	const locate = ({ controls }) => {
		for (const [i, element] of [...root.querySelectorAll(FIELDS)].entries()) controls[i].element = element;
	};
	locate(before);
	const input = new Map();
	for (let round = 0; round < 2; round++) {
		const focused = enter(model, before.controls, input);
		for (const { group, field } of before.controls) if (input.get(group) === defaultOf(field)) input.delete(group); // no edit
		for (let n = 1 + model.random(6); n--; ) model.edit();
		const after = model.render();
		const problem = (what) => `${mode}, seed ${seed}, update ${round + 1}: ${what}\nfrom ${before.html}\nto   ${after.html}\ngot  ${root.outerHTML}`;
		const fresh = parse(after.html);
		const want = fresh.cloneNode(true);
		try {
			root = morph(root, fresh);
		} catch (error) {
			return problem(`${error}\n${error.stack}`);
		}
		const olds = new Map(before.controls.map(({ identity, element }) => [identity, element]));
		if (after.controls.some(({ identity, action }) => identity === focused?.identity && action === focused.action)) {
			const { element } = focused;
			if (document.activeElement !== element) return problem(`${element.name} lost the focus`);
			if (`${element.selectionStart}${element.selectionEnd}${element.selectionDirection}` !== "13backward") return problem(`${element.name} lost its selection`);
			totals.focused++;
		}
		for (const element of document.querySelectorAll("[data-ls-focus]")) {
			for (const name of ["data-ls-focus", "tabindex"]) Element.prototype.removeAttribute.call(element, name);
		}
		Object.getPrototypeOf(document.activeElement).blur.call(document.activeElement);
		if (document.body.childNodes.length !== 1 || !document.body.firstChild.isEqualNode(want)) return problem("the HTML differs");
		locate(after);
		for (const [group, value] of input) {
			const [old, now] = [before, after].map(({ controls }) => controls.find((control) => control.group === group));
			const field = now?.action === old.action && now?.field; // entries never move to another action
			if (!field || (/select|radio/.test(field.type) && !field.options.includes(value))) input.delete(group);
		}
		for (const { identity, group, field, option, element } of after.controls) {
			if (olds.has(identity) && olds.get(identity) !== element) return problem(`${field.name} (${identity}) is another node`);
			const value = input.get(group) ?? defaultOf(field);
			const [got, want] = option ? [element.checked, value === option] : [field.type === "checkbox" ? element.checked : element.value, value];
			if (got !== want) return problem(`${field.name} (${identity}) has ${got}, want ${want}`);
		}
		totals.kept += input.size;
		before = after;
	}
}

/** Runs the cases of these seeds in one of the MODES. Returns the first problems, and how much was checked. */
export function runCases(from, count, mode) {
	const totals = { problems: [], failed: 0, kept: 0, focused: 0 };
	for (let seed = from; seed < from + count; seed++) {
		const problem = run(seed, mode, totals);
		if (problem && totals.failed++ < 2) totals.problems.push(problem);
	}
	return totals;
}
