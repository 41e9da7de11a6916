// Keyboard shortcuts, pausing, and rows that keep their place. Every page works without this module.

const one = (selector, root = document) => root?.querySelector(selector);
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const on = (type, listener) => document.addEventListener(type, listener);

// Updates stop while the operator has paused them, and after the tab has been hidden for a minute.

let paused = false;
let hiding;

const suspend = (suspended) => document.documentElement.toggleAttribute("data-ls-paused", suspended);

function followVisibility() {
	clearTimeout(hiding);
	if (document.hidden) hiding = setTimeout(suspend, 60000, true);
	else suspend(paused);
}

on("visibilitychange", followVisibility);
followVisibility();

one("#live")?.addEventListener("click", ({ target }) => {
	paused = target.classList.toggle("warn");
	target.textContent = paused ? "Paused" : "Live";
	suspend(paused);
});

// Keys

const useKeys = one("#use-keys");
try {
	useKeys.checked = localStorage.getItem("lockstep:keys") !== "false";
	useKeys.addEventListener("change", () => localStorage.setItem("lockstep:keys", useKeys.checked));
} catch {} // the page may not store anything

const focusedRow = () => document.activeElement.closest("tbody tr");
const controlOf = (row) => one("a.row", row) ?? one("a, button, input", row);

function moveFocus(step) {
	const rows = all("main tbody tr:not([hidden])").filter(controlOf);
	const index = rows.indexOf(focusedRow() ?? one("tr[aria-current=true]"));
	const row = rows[index < 0 ? 0 : index + step];
	if (row) controlOf(row).focus();
}

const keys = {
	"/": () => one("#find")?.focus(),
	"?": () => one("#keys").togglePopover(),
	j: () => moveFocus(1),
	k: () => moveFocus(-1),
	x: () => one("[type=checkbox]", focusedRow())?.click(),
	r: () => focusedRow() && all("button, .button", focusedRow()).find((button) => /^Retry…?$/.test(button.textContent))?.click(),
	p: () => one("#live")?.click(),
};
let afterG = false;

on("keydown", (event) => {
	const inField = event.target.matches("input:not([type=checkbox]), textarea, select, [contenteditable]");
	if (inField || !useKeys.checked || event.ctrlKey || event.metaKey || event.altKey) return;
	const tab = all("[data-go]").find((link) => link.dataset.go === event.key);
	const run = afterG ? tab && (() => tab.click()) : keys[event.key];
	afterG = event.key === "g";
	if (!run || (event.repeat && !"jk".includes(event.key))) return;
	event.preventDefault();
	run();
});

// Rows keep their place while the operator uses a list. After each update, the rows that were there are put back into their order, and new
// ones are hidden behind a button. That is undone before the next update, so the client always finds what the server rendered.

/** The lists in use, by tbody: the rows that the operator sees, those that the server rendered, and the button. */
const held = new Map();
let focused;

const isInUse = (body) => body.matches(":hover, :focus-within") || body.getBoundingClientRect().top < 0 || one(":checked", body);

function arrange(body, rows) {
	for (const row of [...body.rows]) if (!rows.includes(row)) row.remove();
	rows.forEach((row, i) => body.rows[i] === row || body.insertBefore(row, body.rows[i] ?? null));
}

function release(body) {
	const { rendered, button } = held.get(body);
	held.delete(body);
	button?.remove();
	for (const row of rendered) row.hidden = false;
	arrange(body, rendered);
}

function hold(body, list) {
	list.rendered = [...body.rows];
	const shown = list.shown.map((old) => list.rendered.find((row) => row.id === old.id) ?? old);
	const added = list.rendered.filter((row) => !shown.includes(row));
	// Rows at the end may only have moved to the next page.
	for (const row of shown.slice(0, Math.max(shown.length - added.length, 0))) row.classList.toggle("gone", !list.rendered.includes(row));
	for (const row of added) row.hidden = true;
	arrange(body, [...shown, ...added]);
	if (!added.length) return;
	const button = Object.assign(document.createElement("button"), { type: "button", className: "primary plain", textContent: added.length + " newer" });
	button.addEventListener("click", () => (release(body), controlOf(added[0])?.focus()));
	list.button = Object.assign(document.createElement("div"), { className: "newer" });
	list.button.append(button);
	body.parentElement.before(list.button);
}

on("lockstep:before-update", ({ target }) => {
	focused = document.activeElement;
	for (const body of all(".fold > tbody", target)) {
		const shown = [...body.rows].filter((row) => !row.hidden);
		const inUse = isInUse(body) && shown.every((row) => row.id);
		if (held.has(body)) release(body);
		if (inUse) held.set(body, { shown, rendered: [...body.rows] });
	}
});

on("lockstep:update", ({ target }) => {
	for (const [body, list] of held) {
		if (!body.isConnected) held.delete(body);
		else if (target.contains(body)) {
			hold(body, list);
			if (body.contains(focused)) focused.focus({ preventScroll: true });
		}
	}
	announceProblems();
});

// Screen readers hear a problem once, and not each time that one of its numbers changes.

let known = all("[data-problem]").map((problem) => problem.dataset.problem);

function announceProblems() {
	const problems = all("[data-problem]");
	const added = problems.filter((problem) => !known.includes(problem.dataset.problem));
	known = problems.map((problem) => problem.dataset.problem);
	if (added.length) one("#announcements").textContent = added.map((problem) => problem.textContent).join(" ");
}
