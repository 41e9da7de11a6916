// Decides whether an update has kept the rules K1, K2 and K4, from the two renderings and the page before and after it.
//
// The checks of K2 count tokens, so they hold however the client pairs the elements. The checks of K1 apply to the
// elements of which the two renderings leave no doubt which became which.

import { parsePage } from "./lockstep.js";
import { isInCopy, nodesIn } from "./merge_script.js";

/** @import { Rendering } from "./merge_model.js" */

/** A rule that an update has broken. Cases that fail in the same way have the same rule. */
export class Violation extends Error {
	constructor(rule, detail) {
		super(`${rule}: ${detail}`);
		this.rule = rule;
	}
}

const tokensIn = (text) => text.match(/[we]\d+x\d+z/g) ?? [];
const parse = (html) => parsePage(html).body.firstElementChild;
const elementsOfPage = () => nodesIn(document.body, NodeFilter.SHOW_ELEMENT);
const isOfScript = (node) => node.matches?.("[data-s],[data-copy]") ?? /s\d/.test(node.data);
const hostOf = (node) => node.parentElement.closest("[data-n]");

/** Returns the server's tokens below a node, in their order. Those of an element's key are left out. */
function tokensBelow(root, { withCopies }) {
	let text = "";
	for (const node of nodesIn(root)) {
		if (!withCopies && isInCopy(node)) continue;
		if (node.data !== undefined) text += node.data;
		else text += ` ${[...factsOf(node).values()].sort().join(" ")} `;
	}
	return tokensIn(text);
}

/** Returns the attributes, classes and style properties of an element, each as a fact of its own. */
function factsOf(element) {
	const facts = new Map();
	for (const { name, value } of element.attributes)
		if (!/^(class|style|id|data-ls.*)$/.test(name)) facts.set(name, value);
	for (const name of element.classList) facts.set(`class ${name}`, name);
	for (const name of element.style) facts.set(`style ${name}`, element.style.getPropertyValue(name).trim());
	return facts;
}

const countOf = (tokens, token) => tokens.filter((other) => other === token).length;

/**
 * Returns the names of the elements that the client must recognize. Those are all with a key, and in a certain parent:
 * unchanged elements, rows that begin with the same text, and other elements if the parent has the same children.
 * @param {Rendering} from
 * @param {Rendering} to
 */
function certainElements(from, to) {
	const isRow = (html) => html.startsWith("<article");
	const beginningOf = (n, { elements }) => elements.get(n).html.match(/>([^<]+)/)?.[1];
	const beginsAlike = (n) => !!beginningOf(n, to) && beginningOf(n, from) === beginningOf(n, to);
	const certain = new Set(["root"]);
	for (const { n, key, parent, html } of to.elements.values()) {
		const old = from.elements.get(n);
		if (!old || !parent) continue;
		const hasStayed = certain.has(parent) && old.parent === parent && !to.crossed.has(parent);
		const isRecognizable = isRow(html) ? beginsAlike(n) : !to.rearranged.has(parent);
		if (key || (hasStayed && (old.html === html || isRecognizable))) certain.add(n);
	}
	return certain;
}

/** One update. Create it before the update, and call check afterwards. */
export class Oracle {
	/** @param {Rendering} from @param {Rendering} to @param {import("./merge_script.js").Script} script */
	constructor(from, to, script) {
		Object.assign(this, { from, to, script });
		this.certain = certainElements(from, to);
		this.shown = new Set(tokensBelow(document.body, { withCopies: false }));
		/** The elements that a script knows from the events. */
		this.known = new Set(elementsOfPage());
		/** What the page had in each element of the server, by its name. */
		this.before = new Map();
		for (const element of elementsOfPage()) {
			if (!element.dataset.n || isInCopy(element)) continue;
			this.before.set(element.dataset.n, {
				element,
				html: element.outerHTML,
				facts: factsOf(element),
				parent: element.parentNode,
				additions: [...element.childNodes].filter((node) => node.dataset?.s && !node.isWrapper && !node.hasChildNodes()),
				hasOwnChildren: [...element.childNodes].some(isOfScript),
				isOriginal: this.isOriginal(element),
			});
		}
	}

	/** Reports whether the client has made an element, and the page still has all elements that the server put around it. */
	isOriginal(element) {
		for (let n = element.dataset.n; n; n = this.from.elements.get(n)?.parent) {
			const found = [...document.querySelectorAll(`[data-n=${n}]`)].find((other) => !isInCopy(other));
			if (!found || this.script.substitutes.has(found)) return false;
		}
		return true;
	}

	/** Listens to lockstep:added and lockstep:removing. @param {Event} event */
	handleEvent({ type, target }) {
		for (const element of [target, ...target.querySelectorAll("*")]) {
			this.known[type === "lockstep:added" ? "add" : "delete"](element);
		}
	}

	/** Throws a Violation, or adds to the totals how much it has checked. */
	check(totals) {
		this.checkTokens(totals);
		this.checkPlaces();
		this.checkScriptsChanges(totals);
		this.checkEvents();
	}

	/** K2: no change of the server is missing, stale or doubled. */
	checkTokens(totals) {
		const [olds, news] = [this.from, this.to].map(({ html }) => new Set(tokensIn(html.replace(/ id="\w+"/g, ""))));
		const shown = tokensBelow(document.body, { withCopies: false });
		const withCopies = tokensBelow(document.body, { withCopies: true });
		for (const token of shown) {
			if (!news.has(token)) throw new Violation("K2 stale", token);
			if (countOf(shown, token) > 1) throw new Violation("K2 doubled", token);
		}
		for (const token of news) {
			if (olds.has(token)) {
				if (this.shown.has(token) && !shown.includes(token) && this.isInCertain(token))
					throw new Violation("K1 lost", token);
				continue;
			}
			const count = countOf(withCopies, token);
			if (count !== 1) throw new Violation(count ? "K2 doubled" : "K2 missing", token);
			totals.changes++;
		}
	}

	/** Reports whether a token is in a certain element. Another element may get what a script did to its neighbor. */
	isInCertain(token) {
		const [was, is] = [this.from, this.to].map(({ elements }) =>
			[...elements.values()].findLast(({ html }) => html.includes(token)),
		);
		const isText = new RegExp(`(>|z )${token} (?![^<]*>)`).test(is.html);
		return was.n === is.n && this.certain.has(is.n) && !(isText && this.to.rearranged.has(is.n));
	}

	/** K2: each element is in its parent or in the portal, and all that is not in the portal is in the server's order. */
	checkPlaces() {
		for (const element of elementsOfPage().filter((element) => element.dataset.n && !isInCopy(element))) {
			const host = hostOf(element)?.dataset.n;
			const { parent } = this.to.elements.get(element.dataset.n);
			if (host && host !== parent)
				throw new Violation("K2 parent", `${element.dataset.n} is in ${host}, want ${parent}`);
		}
		if (this.script.hasReordered) return;
		const shown = tokensBelow(this.script.root, { withCopies: false });
		const want = tokensBelow(parse(this.to.html), { withCopies: true }).filter((token) => shown.includes(token));
		if (String(shown) !== String(want)) throw new Violation("K2 order", `${shown}, want ${want}`);
	}

	/** K1: what the script did stays, unless the server has changed the same thing. */
	checkScriptsChanges(totals) {
		const { from, to, script } = this;
		const [oldRoot, newRoot] = [parse(from.html), parse(to.html)];
		const find = (root, n) => (n === "root" ? root : root.querySelector(`[data-n=${n}]`));
		for (const [n, was] of this.before) {
			if (!this.certain.has(n) || !was.isOriginal) continue;
			const { element } = was;
			const [old, now] = [from.elements.get(n), to.elements.get(n)];
			const isKeyed = now.key ? "keyed" : "plain";
			if (!element.isConnected) throw new Violation(`K1 replaced ${isKeyed}`, n);
			if (element.dataset.n !== n) throw new Violation(`K2 other row ${isKeyed}`, `${n} became ${element.dataset.n}`);
			const isUntouched = old.html === now.html && !to.crossed.has(n);
			if (isUntouched && element.outerHTML !== was.html) throw new Violation("K1 unchanged element", n);
			const hasStayed = old.parent === now.parent && this.certain.has(now.parent) && !to.rearranged.has(now.parent);
			if (hasStayed && element.parentNode !== was.parent) throw new Violation("K1 moved back", n);
			const [oldFacts, newFacts, facts] = [find(oldRoot, n), find(newRoot, n), element].map(factsOf);
			for (const name of new Set([was.facts, oldFacts, newFacts, facts].flatMap((some) => [...some.keys()]))) {
				const isServers = oldFacts.get(name) !== newFacts.get(name);
				const want = (isServers ? newFacts : was.facts).get(name);
				if (facts.get(name) !== want)
					throw new Violation(isServers ? "K2 attribute" : "K1 attribute", `${name} of ${n}`);
				if (!isServers && want !== newFacts.get(name)) totals.kept++;
			}
			for (const node of script.disturbed.has(element) || script.hasReplacedInPortal ? [] : was.additions) {
				if (!element.contains(node)) throw new Violation("K1 addition", `${node.dataset.s} in ${n}`);
				totals.kept++;
			}
		}
		for (const [n, parent] of script.dismissed) {
			const [old, now] = [from.elements.get(n), to.elements.get(n)];
			const host = this.before.get(old?.parent);
			if (this.shown.has(n) || !this.certain.has(n) || old.html !== now.html || old.parent !== now.parent) continue;
			if (host?.element !== parent || !host.isOriginal || !this.certain.has(now.parent)) continue;
			if (to.rearranged.has(now.parent) || script.overwritten.has(parent) || script.hasReplacedInPortal) continue;
			if (host.hasOwnChildren) continue; // one of them can have replaced it
			if (tokensBelow(document.body, { withCopies: false }).includes(n))
				throw new Violation("K1 removed one is back", n);
			totals.kept++;
		}
	}

	/** K4: a script that follows the events knows exactly the elements of the page. */
	checkEvents() {
		const describe = (element) => element.cloneNode().outerHTML;
		for (const element of elementsOfPage()) {
			if (!this.known.delete(element)) throw new Violation("K4 not announced as added", describe(element));
		}
		for (const element of this.known) throw new Violation("K4 not announced as removed", describe(element));
	}
}
