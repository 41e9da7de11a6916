// Shows problems above the page. It takes the focus only from a modal dialog, and neither the page's styles nor its Content-Security-Policy affect it.

/**
 * @typedef {{title: string, message: string, file?: string, line?: number, first?: number, excerpt?: string[], stack?: string,
 *   id?: string, fix?: string, canDismiss?: boolean}} Problem see problem.go
 */

const DISMISSED = "lockstep-dev:dismissed:"; // followed by an id, a key of localStorage

const sheet = new CSSStyleSheet();
sheet.replaceSync(`
	:host { all: initial !important; }
	dialog {
		--text: #1f2328; --soft: #59636e; --back: #fff; --code: #f6f8fa; --red: #cf222e; --mark: #ffebe9;
		position: fixed; inset: 2rem 0 auto; z-index: 2147483647; box-sizing: border-box; width: min(56rem, 100vw - 2rem); max-height: calc(100vh - 4rem);
		margin: 0 auto; padding: 1.25rem 1.5rem; overflow: auto; border: 0; border-top: 4px solid var(--red); border-radius: 8px;
		background: var(--back); color: var(--text); color-scheme: light dark; box-shadow: 0 0 0 100vmax #0008; font: 15px/1.5 system-ui, sans-serif;
	}
	@media (prefers-color-scheme: dark) {
		dialog { --text: #e6edf3; --soft: #9198a1; --back: #1c2128; --code: #0d1117; --red: #ff7b72; --mark: #4c1d1f; }
	}
	h1 { margin: 0; color: var(--red); font-size: 1.2em; }
	h1::first-letter, p::first-letter { text-transform: uppercase; }
	p { margin: .5rem 0 0; }
	h1, p { overflow-wrap: anywhere; }
	article + article { margin-top: 1.25rem; padding-top: 1.25rem; border-top: 1px solid var(--soft); }
	h2 { margin: 1rem 0 .4rem; font: 600 14px/1.5 ui-monospace, monospace; }
	pre { margin: .75rem 0 0; font: 14px/1.5 ui-monospace, monospace; white-space: pre-wrap; overflow-wrap: anywhere; tab-size: 4; }
	.excerpt { margin: 0; padding: .5rem 0; border-radius: 6px; background: var(--code); }
	.excerpt > * { display: flex; padding-right: .75rem; color: inherit; }
	.excerpt > ::before { content: attr(data-line); flex: none; width: 5ch; margin-right: 2ch; color: var(--soft); text-align: right; }
	mark { background: var(--mark); }
	details { margin-top: 1rem; color: var(--soft); }
	dialog > button { float: right; margin-left: 1rem; }
	article > button { margin-top: .75rem; }
	button { padding: .2rem .7rem; border: 1px solid var(--soft); border-radius: 6px; background: none; color: inherit; font: inherit; }
	button, summary { cursor: pointer; }
`);

const host = document.createElement("lockstep-dev");
const root = host.attachShadow({ mode: "open" });
root.adoptedStyleSheets = [sheet];
const box = /** @type {HTMLDialogElement} */ (root.appendChild(element("dialog", { role: "alert", popover: "manual" })));

let shown = ""; // the problems that are shown, or that the user has closed

/** @param {string} name @param {Record<string, string>} attributes @param {(Node | string)[]} children */
function element(name, attributes, ...children) {
	const result = document.createElement(name);
	for (const [key, value] of Object.entries(attributes)) result.setAttribute(key, value);
	result.append(...children);
	return result;
}

/** @param {string} label @param {() => void} action */
function button(label, action) {
	const result = element("button", { type: "button" }, label);
	result.addEventListener("click", action);
	return result;
}

/** Reports whether the developer has said that a mistake is intended. @param {Problem} problem */
export function isDismissed({ id, canDismiss }) {
	try {
		return Boolean(canDismiss && localStorage.getItem(DISMISSED + id));
	} catch {
		return false; // the page may not store anything
	}
}

/** @param {Problem} problem @param {Problem[]} all that are shown */
function dismiss(problem, all) {
	show(all.filter((other) => other !== problem));
	localStorage.setItem(DISMISSED + problem.id, problem.title);
}

/** @param {Problem} problem @param {Problem[]} all that are shown */
function describe(problem, all) {
	const { title, message, fix, file, line, first = 1, excerpt = [], stack } = problem;
	const article = element("article", {}, element("h1", {}, title));
	if (fix) article.append(element("p", {}, fix));
	if (message) article.append(element("pre", {}, message));
	if (file) {
		const lines = excerpt.map((code, i) => element(first + i === line ? "mark" : "span", { "data-line": String(first + i) }, code));
		article.append(element("h2", {}, `${file}:${line}`), element("pre", { class: "excerpt" }, ...lines));
	}
	if (stack) article.append(element("details", {}, element("summary", {}, "Stack"), element("pre", {}, stack)));
	if (problem.canDismiss) article.append(button("This is intended", () => dismiss(problem, all)));
	return article;
}

/** @param {Problem[]} problems replace those that are shown */
export function show(problems) {
	const text = JSON.stringify(problems);
	if (text === shown) return;
	shown = text;
	if (problems.length === 0) return hide();
	box.replaceChildren(button("Close", hide), ...problems.map((problem) => describe(problem, problems)));
	raise();
}

/** Puts the box above all else. A modal dialog makes everything inert, except for a later modal dialog. */
function raise() {
	hide();
	document.documentElement.append(host); // a morph changes only the body
	if (document.querySelector("dialog:modal") || !box.showPopover) return box.showModal();
	box.inert = true; // a dialog takes the focus even as a popover
	box.showPopover();
	box.inert = false;
}

function hide() {
	box.close(); // returns the focus
	host.remove();
}

/** Escape closes the box, and nothing below it. @param {KeyboardEvent} event */
function onKey(event) {
	if (event.key !== "Escape" || !host.isConnected) return;
	event.preventDefault();
	event.stopImmediatePropagation();
	hide();
}

addEventListener("keydown", onKey, true);
new MutationObserver(() => host.isConnected && raise()).observe(document, { subtree: true, attributeFilter: ["open"] });
