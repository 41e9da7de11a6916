// Describes what the user sees. view_test.go has the types.

/** @param {Element} element */
const isVisible = (element) => element.getClientRects().length > 0;

/** Returns the visible text of an element outside of fields. @param {Element} element @returns {string} */
function textOf(element) {
	if (element.matches("lockstep-combobox,select,textarea,script,template,noscript,[hidden]")) return "";
	const ofNode = (node) => (node instanceof Element ? textOf(node) : isVisible(element) ? node.textContent : "");
	return [...element.childNodes].map(ofNode).join(" ");
}

/** Returns "text", "choice", "color" or "lines" for a field that takes words. @param {Element} field */
const nameOf = (field) => /^(?:_ls_text:)?(text|choice|color|lines(?=\.\d+\.text|$))/.exec(field.name ?? "")?.[1];

/** @param {Element} element @returns {string} */
const selectorOf = (element) =>
	element.parentElement
		? `${selectorOf(element.parentElement)}>:nth-child(${[...element.parentElement.children].indexOf(element) + 1})`
		: "html";

/** @param {HTMLFormElement} form */
const describeForm = (form) => ({
	...site.placeOf(form),
	isBusy: form.ariaBusy === "true" || !!form.querySelector("[data-ls-saving=saving]"),
	alerts: [...form.querySelectorAll("[data-ls-outcome]")].map(textOf).join(" "),
	hasFailed: !!form.querySelector("[data-ls-saving=failed]"),
	conflicts: [...form.querySelectorAll("[data-ls-conflict]")].map((view) => view.dataset.lsConflict),
	fields: [...form.querySelectorAll("input,select,textarea")].filter(nameOf).map((field) => ({
		name: nameOf(field),
		value: field.value,
		line: Number(field.closest(".line")?.querySelector("[type=hidden]")?.value ?? 0),
	})),
});

/** @param {HTMLElement} control */
function describeControl(control) {
	const conflict = control.closest("[data-ls-conflict]")?.dataset.lsConflict;
	const field = control.closest(".line")?.querySelector("[aria-label]") ?? control;
	return {
		...site.placeOf(control.matches("a[href^='/']") ? null : (control.form ?? control.closest("form"))),
		label: control.matches("[role=option]") ? "the result" : (nameOf(control) ?? site.labelOf(control)),
		field: conflict ?? nameOf(field),
		value: control.matches("[role=option]") ? control.textContent : (field.value ?? ""),
		selector: selectorOf(control),
		hasFocus: control === document.activeElement,
	};
}

// biome-ignore lint/correctness/noUnusedVariables: probe.js uses it
function describeView() {
	const reachable = document.querySelector("dialog:modal") ?? document;
	const stored = Object.keys(sessionStorage).filter((key) => key !== NOTES);
	return {
		...notes(),
		document: performance.timeOrigin,
		isAtStart: /(\/|%2F)start$/.test(location.href), // the sign-in page can have taken its history entry
		held: network.held.length + Number(network.holdsPushes),
		behind: reachable.dataset?.lsModal,
		user: document.querySelector("#user").textContent,
		address: document.querySelector("#address").textContent,
		text: textOf(document.body).replace(/\s+/g, " "),
		storage: stored.map((key) => sessionStorage.getItem(key)).join(" "),
		forms: [...document.querySelectorAll("main form")].map(describeForm).filter(({ kind }) => kind),
		controls: [...reachable.querySelectorAll("a,button,input,textarea,[role=option]")]
			.filter(isVisible)
			.map(describeControl),
	};
}
