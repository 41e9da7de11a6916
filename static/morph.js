// Changes an element of the page into its new rendering, and keeps what the user is doing in it.

import { TOGGLED, entered, isDraft, isField, isUsers, keep, restore, toggles } from "./fields.js";
import { SCOPE, attribute, inert } from "./html.js";
import { all, insert, kind, pair } from "./pair.js";

const FORM_STATE = "input[name=_ls_key],[data-ls-outcome]"; // only full page renders contain these; pushed forms never do

/** Attributes that only the page has, by selector: an update does not change them. */
const PAGE_ATTRIBUTES = [
	[SCOPE, "data-ls-status"],
	["[data-ls-paused]", "data-ls-paused"],
	["form[data-ls-form]", "aria-busy"],
	[`[${TOGGLED}]`, "open"],
	[`[${TOGGLED}]`, TOGGLED],
	["[data-ls-focus]", "tabindex"],
	["[data-ls-focus]", "data-ls-focus"],
];

/** Attributes that can differ between two equal renderings. The last one is what SCOPE selects. */
const IGNORED = [...PAGE_ATTRIBUTES, ...["revision", "version", "scope"].map((name) => [SCOPE, "data-ls-" + name])];

const LOOSE = [...new Set([FORM_STATE, "[data-ls-keep]", ...IGNORED.map(([selector]) => selector)])];
const NEEDS_COPY = LOOSE.join();
const ROOT_NEEDS_COPY = LOOSE.filter((selector) => selector !== SCOPE).join();

/** Returns a copy of an element for comparisons, without what is ignored, in a box. @param {Element} element */
function comparable(element) {
	const box = inert.createElement("div");
	box.append(inert.importNode(element, true));
	for (const part of box.querySelectorAll(FORM_STATE)) part.remove();
	for (const part of box.querySelectorAll("[data-ls-keep]")) part.replaceWith(inert.createElement(part.localName));
	const opened = [...box.querySelectorAll(`[${TOGGLED}=true]`)];
	for (const [selector, name] of IGNORED) for (const part of box.querySelectorAll(selector)) part.removeAttribute(name);
	for (const part of opened) part.setAttribute("open", "");
	box.normalize();
	return box;
}

const hasTemplate = (/** @type {any} */ node) => node.localName === "template" || node.querySelector?.("template");

/** Reports whether two nodes are equal, including the contents of templates, which isEqualNode ignores. @param {any} a @param {any} b */
const isEqual = (a, b) => a.isEqualNode(b) && (!hasTemplate(a) || a.outerHTML === b.outerHTML);

/**
 * Reports whether an element already shows its new rendering. Comparing copies is slow, so a scope whose new rendering differs only in its
 * own scope attributes counts as changed: scope.js makes those equal before it asks.
 * @param {Element} current
 * @param {Element} fresh
 */
export const same = (current, fresh) =>
	isEqual(current, fresh) ||
	([current, fresh].some((root) => root.matches(ROOT_NEEDS_COPY) || root.querySelector(NEEDS_COPY)) && isEqual(comparable(current), comparable(fresh)));

/** Copies the outcome and the key of each form into its new rendering, at the same position. */
function copyFormState(/** @type {Element} */ current, /** @type {Element} */ fresh) {
	for (const form of all(fresh, "form[data-ls-form]")) {
		const old = all(current, `form[data-ls-form="${CSS.escape(attribute(form, "data-ls-form"))}"]`)[0];
		const isKey = (/** @type {Element} */ part) => part.localName === "input";
		const existing = [...form.querySelectorAll(FORM_STATE)].map(isKey);
		for (const part of old?.querySelectorAll(FORM_STATE) ?? []) {
			if (existing.includes(isKey(part))) continue;
			const position = part.parentNode === old ? [...old.childNodes].indexOf(part) : 0;
			form.insertBefore(inert.importNode(part, true), form.childNodes[position] ?? null);
		}
	}
}

/** @param {Element} element @param {string} name */
const isPages = (element, name) => PAGE_ATTRIBUTES.some(([selector, other]) => other === name && element.matches(selector));

/** @param {any} current @param {Element} fresh @param {(name: string) => boolean} isUsers */
function setAttributes(current, fresh, isUsers) {
	// The rendering changed since the user opened or closed the element, so the new rendering applies.
	if (attribute(current, TOGGLED) === String(!fresh.hasAttribute("open"))) current.removeAttribute(TOGGLED);
	for (const { namespaceURI, name, value } of fresh.attributes) {
		if (current.getAttribute(name) !== value && !isPages(current, name) && !isUsers(name)) current.setAttributeNS(namespaceURI, name, value);
	}
	for (const { name } of [...current.attributes]) {
		if (fresh.hasAttribute(name) || isPages(current, name) || isUsers(name)) continue;
		if (name === "open") current.close?.(); // a modal dialog would still block the page
		current.removeAttribute(name);
	}
}

/** Focuses the nearest ancestor that accepts the focus, with a temporary tabindex if necessary. @param {Element | null} element */
function focusNear(element) {
	for (; element && element !== document.documentElement; element = element.parentElement) {
		const target = /** @type {HTMLElement} */ (element);
		const temporary = !target.hasAttribute("tabindex");
		const restore = () => ["data-ls-focus", "tabindex"].forEach((name) => target.removeAttribute(name));
		if (temporary) {
			target.tabIndex = -1;
			target.setAttribute("data-ls-focus", "");
		}
		target.focus({ preventScroll: true });
		if (document.activeElement === target) {
			if (temporary) target.addEventListener("blur", restore, { once: true });
			return;
		}
		if (temporary) restore();
	}
}

/**
 * Runs a change below an element and restores the focus if the change removed it.
 * @param {Element} root
 * @param {() => Element} change returns the element that replaces root, or root
 */
export function keepingFocus(root, change) {
	const active = /** @type {any} */ (document.activeElement);
	if (!active || !root.contains(active)) return change();
	const ancestors = [];
	for (let element = active.parentElement; element; element = element.parentElement) ancestors.push(element);
	const { selectionStart, selectionEnd, selectionDirection } = active;
	const result = change();
	if (document.activeElement === active) return result;
	if (active.isConnected) {
		active.focus({ preventScroll: true });
		if (selectionStart != null) active.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
	} else focusNear([...ancestors.filter((element) => result.contains(element)), result].find((element) => element.isConnected));
	return result;
}

/**
 * Changes an element into its new rendering.
 * @param {Element} current
 * @param {Element} fresh is consumed
 * @returns {Element} the element in the page: current, unless it became another kind of element
 */
export function morph(current, fresh) {
	copyFormState(current, fresh);
	const result = keepingFocus(current, () => {
		if (current.localName !== fresh.localName || (attribute(current, "id") && attribute(current, "id") !== attribute(fresh, "id"))) {
			return insert(fresh, true, (copy) => current.replaceWith(copy));
		}
		/** @type {Set<Element>} selects whose options the user has chosen */
		const chosen = new Set();
		/** Updates the only child that differs, or pairs all children. @param {any} current @param {any} fresh */
		function children(current, fresh) {
			const olds = [...current.childNodes];
			const news = [...fresh.childNodes];
			const [old, more] = olds.filter((old, i) => !news[i] || !isEqual(old, news[i]));
			const now = news[olds.indexOf(old)];
			if (more || news[olds.length] || !now?.localName || kind(old) !== kind(now)) pair(current, fresh, isEqual, update);
			else update(old, now);
		}
		/** @param {any} current @param {any} fresh */
		function update(current, fresh, updateChildren = children) {
			if (isEqual(current, fresh) || isDraft(current)) return;
			if (current.hasAttribute("data-ls-keep") && fresh.hasAttribute("data-ls-keep")) return;
			const field = isField(current);
			const user = field && isUsers(current, fresh);
			const value = user && entered(current);
			if (user) chosen.add(current);
			setAttributes(current, fresh, (name) =>
				current.localName === "input" ? user && /^(value|checked)$/.test(name) : name === "selected" && chosen.has(current.closest("select")),
			);
			if (current.localName === "template") updateChildren(current.content, fresh.content);
			else if (!user || current.localName !== "textarea") updateChildren(current, fresh); // a textarea's text is its default value
			if (user) keep(current, value, fresh);
			else if (field) restore(current, entered(fresh));
		}
		update(current, fresh);
		return current;
	});
	toggles.takeRecords(); // what this update opened or closed is not the user's choice
	return result;
}
