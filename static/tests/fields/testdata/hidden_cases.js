// Updates of forms in which the user has picked a value with a widget. The widget writes "mine" into the first input
// with the name "v". Each case has the renderings, and what the forms send afterwards.

import { morph, parsePage, remember } from "./lockstep.js";

let attribute = "";
const parse = (html) =>
	parsePage(`<body><div ${attribute}><button id=pick type=button>Pick</button>${html}</div>`).body.firstElementChild;
const hidden = (name, value = "") => `<input type=hidden name="${name}" value="${value}">`;
const form = (inner, attributes = "") => `<form method=post ${attributes}>${inner}</form>`;
const rows = (...ids) => form(ids.map((id) => `<p>${hidden("row", id)}${hidden("v")}</p>`).join(""));
const items = (...ids) => ids.map((id) => `<div id=item${id}>${form(hidden("v"))}</div>`).join("");
const whole = (value) => form(`<div data-ls-whole>${hidden("v", value)}</div>`);
const indexed = (...ids) => {
	const list = { hidden: ["id"], strict: true, rows: ids.map((id, i) => `${i}.${i}.k${id}`).join(" ") };
	const inputs = ids.map((id, i) => `<p>${hidden(`r.${i}.id`, id)}${hidden(`r.${i}.v`)}</p>`).join("");
	return form(
		`${inputs}<input type=hidden name=_ls_shown value='${JSON.stringify({ lists: { r: list } })}'>`,
		"data-ls-form=f data-ls-record=f.",
	);
};

const cases = [
	["rows change places", [rows(1, 2), rows(2, 1), rows(3, 2, 1)], "row=3&v=&row=2&v=&row=1&v=mine"],
	["the row is removed", [rows(1, 2), rows(2)], "row=2&v="],
	["items change places", [items(1, 2), items(2, 1), items(3, 2, 1)], "v= v= v=mine"],
	["the item is replaced", [items(1), items(2)], "v="],
	[
		"rows get other indexes",
		[indexed(1, 2), indexed(2, 1), indexed(3, 2, 1)],
		"r.0.id=3&r.0.v=&r.1.id=2&r.1.v=&r.2.id=1&r.2.v=mine",
	],
	["the row's index goes to another item", [indexed(1, 2), indexed(2)], "r.0.id=2&r.0.v="],
	["another action", [form(hidden("v"), "id=f action=/1"), form(hidden("v"), "id=f action=/2")], "v="],
	["another id", [form(hidden("id", 1) + hidden("v")), form(hidden("id", 2) + hidden("v"))], "id=2&v="],
	["another version", [1, 2].map((version) => form(hidden("version", version) + hidden("v"))), "version=2&v=mine"],
	["another parent", [form(hidden("v")), form(`<p>${hidden("v")}</p>`), form(`<b></b>${hidden("v")}`)], "v=mine"],
	["the server changes it and changes it back", ["", "x", ""].map((value) => form(hidden("v", value))), "v="],
	["the server stores it and removes it", ["", "mine", ""].map((value) => form(hidden("v", value))), "v="],
	["an edit form", ["", "x", "x"].map((value, i) => form(hidden("v", value) + i, "data-ls-edit")), "v=mine conflict=x"],
	["a whole widget", [whole(""), whole("x")], "v=mine conflict=x"],
	["a date picker hides its input", [0, 1, 2].map((i) => form(`<input name=v value=old>${i}`)), "v=mine"],
	["the server changes a date", [form("<input name=v value=old>"), form("<input name=v value=new>")], "v=new"],
];

export const count = cases.length * 2; // without the merge, and with it

let conflicts = [];
addEventListener("lockstep:conflict", ({ detail }) => conflicts.push(`conflict=${detail.value}`));

const widget = () => document.querySelector("[name=v],[name$='.v']");
addEventListener("click", () => {
	widget().value = "mine";
});

export function show(index) {
	conflicts = [];
	attribute = index < cases.length ? "" : "data-ls-merge";
	document.body.replaceChildren(document.importNode(parse(cases[index % cases.length][1][0]), true));
	if (attribute) remember(document.body.firstElementChild);
	if (widget().type !== "hidden") widget().type = "hidden";
}

/** Applies the updates of a case, and returns its problem or "". */
export function check(index) {
	const [name, [, ...updates], want] = cases[index % cases.length];
	for (const html of updates) morph(document.body.firstElementChild, parse(html));
	const sent = [...document.forms].map(
		(one) => new URLSearchParams([...new FormData(one)].filter(([key]) => key !== "_ls_shown")),
	);
	const got = [...sent, ...conflicts].join(" ");
	return got === want ? "" : `${name} ${attribute}: got ${got}, want ${want}`;
}
