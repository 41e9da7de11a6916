// Single updates with known results. Each case returns what the user sees or sends, and what that must be.

import { morph, parsePage } from "./lockstep.js";

const $ = (selector) => document.querySelector(selector);
const $$ = (selector) => [...document.querySelectorAll(selector)];
const parse = (html) => parsePage(`<body>${html}`).body.firstElementChild;
const show = (html) => document.body.replaceChildren(document.importNode(parse(html), true));
const update = (html) => morph(document.body.firstElementChild, parse(html));
const sent = () => String(new URLSearchParams(new FormData($("form"))));
const values = () => $$("input:not([type=hidden])").map((field) => field.value).join();
const pause = () => new Promise((resolve) => setTimeout(resolve, 20));

let conflicts = [];
addEventListener("lockstep:conflict", ({ detail }) => conflicts.push(String(detail.value)));

// A window in the background dispatches no focus events.
function focus(element) {
	element.focus();
	element.dispatchEvent(new FocusEvent("focusin", { bubbles: true }));
}

function leave() {
	const element = document.activeElement;
	element.blur();
	element.dispatchEvent(new FocusEvent("focusout", { bubbles: true }));
}

function type(selector, text) {
	const element = $(selector);
	focus(element);
	element[element.isContentEditable ? "textContent" : "value"] = text;
	element.dispatchEvent(new Event("input", { bubbles: true }));
}

const ticks = (type, names, checked) =>
	`<form>${[...names].map((v) => `<label><input type=${type} name=t value=${v} ${v === checked ? "checked" : ""}>${v}</label>`).join("")}</form>`;
const select = (options, attributes = "") => `<form><select name=s ${attributes}>${options.map((o) => `<option ${o.slice(1)}>${o[0]}</option>`).join("")}</select></form>`;
const rows = (...labels) => `<ul>${labels.map((label) => `<li>${label}<input name=qty></li>`).join("")}</ul>`;
const editable = (text, attribute = "contenteditable") => `<div><p ${attribute}>${text}</p></div>`;
/** Renders a list as views.List does: every name depends on the filter. */
const filtered = (filter, labels, beside = "") =>
	`<main><div data-ls-scope=t data-ls-paused data-ls-revision=1 data-ls-instance=${filter}>${beside}<ul data-ls=list${filter} data-ls-list=1>${labels
		.map((label) => `<li data-ls-item=${filter}${label}>${label}<form method=post action=/note data-ls-form=${filter}${label} data-ls-record=${label}.>` +
			`<input type=hidden name=_ls_form value=${filter}${label}><input name=note></form></li>`)
		.join("")}</ul></div></main>`;

/** Returns a case in which the user types into the first field. */
const typing = (from, to, want) => () => {
	show(from);
	type("input:not([type=hidden])", "mine");
	update(to);
	return [`${values()} ${document.activeElement.value === "mine" ? "focused" : "left"}`, want];
};

/** Returns a case in which the user chooses b. */
const choosing = (from, to, want) => () => {
	show(from);
	if ($("select")) $("select").value = "b";
	else $("[value=b]").click();
	update(to);
	return [`${sent()} ${conflicts.length}`, want];
};

/** Returns a case that reports whether an element was created again. */
const loading = (from, to, want) => () => {
	show(`<div>${from}</div>`);
	const old = $("div > *");
	update(`<div>${to}</div>`);
	return [$("div > *") !== old, want];
};

/** Returns a case in which the user fills in a form, and the update changes only its action. */
const redirecting = (html) => () => {
	const fields = `<input id=a name=a value=x><select id=s name=s><option>1<option>2</select><input type=checkbox id=c name=c>
		<input type=radio id=r1 name=r value=1 checked><input type=radio id=r2 name=r value=2><p id=e contenteditable>x</p>`;
	show(html("/1", fields));
	$("#s").value = "2";
	$("#c").click();
	$("#r2").click();
	type("#e", "mine");
	type("#a", "mine");
	update(html("/2", fields));
	return [`${sent()} ${$("#e").textContent}`, "a=x&s=1&r=1 x"];
};

const cases = {
	"entries leave a form whose action changes": redirecting((action, fields) => `<div><form id=f action=${action}>${fields}</form></div>`),
	"entries leave a root whose action changes": redirecting((action, fields) => `<form action=${action}>${fields}</form>`),
	"entries do not follow their ids into another form": redirecting((action, fields) => `<div><form id=f${action[1]} action=${action}>${fields}</form></div>`),
	"a tick does not move to another box": choosing(ticks("checkbox", "ba"), ticks("checkbox", "cd"), " 0"),
	"a tick follows its box": choosing(ticks("checkbox", "ab"), ticks("CHECKBOX", "bcd"), "t=b 0"),
	"a box with an id and another value is not ticked"() {
		const html = (n) => `<form><label><input id=c name=c type=checkbox value=${n}>${n}</label></form>`;
		show(html(10));
		focus($("#c"));
		$("#c").click();
		update(html(12));
		return [[$("#c").value, $("#c").checked, document.activeElement.id], "12,false,c"];
	},
	"a chosen option is removed": choosing(select(["a", "b", "c"]), select(["a", "c", "d"]), "s=a 1"),
	"a chosen option is disabled": choosing(select(["a", "b"]), select(["a", "b disabled"]), "s=a 1"),
	"a chosen option moves": choosing(select(["a", "b"]), select(["a", "c", "d", "b"]), "s=b 0"),
	"one of several chosen options is removed"() {
		show(select(["a", "b", "c"], "multiple"));
		for (const option of $$("option").slice(1)) option.selected = true;
		update(select(["a", "c", "d"], "multiple"));
		return [`${sent()} ${conflicts.length}`, "s=c 1"];
	},
	"the server clears a multiple select"() {
		show(select(["a", "b"], "multiple"));
		update(select(["a selected", "b"], "multiple"));
		update(select(["a", "b"], "multiple"));
		return [sent(), ""];
	},
	"a chosen radio button is removed": choosing(ticks("radio", "abc", "a"), ticks("radio", "acd", "a"), "t=a 1"),
	"a checked radio button joins the group": choosing(ticks("radio", "ab", "a"), ticks("radio", "abc", "c"), "t=b 1"),
	"the old default joins the group of the new one before it is removed"() {
		const button = "<input type=radio name=t checked>";
		show(`<main><form id=f><p id=p>${button}</p></form></main>`);
		update(`<main><p id=p></p>${button}<form id=f></form></main>`);
		return [$("input").checked, true];
	},
	"a checked radio button joins from another component"() {
		show("<form><input type=radio name=t value=b><p></p></form>");
		$("input").click();
		morph($("p"), parse("<p><input type=radio name=t value=c checked></p>"));
		return [sent(), "t=b"];
	},
	"changes before and behind a field": typing("<div><p><input name=q></p></div>", "<div><p>new</p><section><input name=q></section>new</div>", "mine focused"),
	"the root changes its tag": typing("<div><input name=q></div>", "<section><b></b><input name=q></section>", "mine focused"),
	"another field takes the place": typing("<div><input name=q></div>", "<div><input name=r></div>", " left"),
	"a row with another id": typing("<ul><li id=a><input name=qty></ul>", "<ul><li id=b><input name=qty></ul>", " left"),
	"a form with another action": typing("<div><form action=/a><input name=q></form></div>", "<div><form action=/b><input name=q></form></div>", " left"),
	"a row without an id is replaced": typing(rows("apple", "pear"), rows("plum", "pear"), ", left"),
	"a row without an id moves": typing(rows("apple", "pear"), rows("plum", "pear", "apple"), ",,mine focused"),
	"a row without an id stays alone": typing(rows("apple", "pear"), rows("apple"), "mine focused"),
	"numbered rows": typing(rows("<b>1</b>apple", "<b>2</b>pear"), rows("<b>1</b>pear"), " left"),
	"rows that differ in a hidden value": typing(
		rows("<input type=hidden name=id value=1>", "<input type=hidden name=id value=2>"),
		rows("<input type=hidden name=id value=2>", "<input type=hidden name=id value=1>"),
		",mine focused",
	),
	"an empty row is added to equal rows": typing(rows("", ""), rows("", "", ""), "mine,, focused"),
	"the filter changes and the row stays": typing(filtered("x", ["a", "b"]), filtered("y", ["c", "a"]), ",mine focused"),
	"the filter changes and the row goes": typing(filtered("x", ["a"]), filtered("y", ["c"]), " left"),
	"the filter is in the scope of its list": typing(
		filtered("x", [], "<form><input name=q></form>"),
		filtered("y", [], "<form><input name=q></form>"),
		"mine focused",
	),
	"a form beside the list is for another record": typing(
		filtered("x", [], "<form method=post action=/note><input type=hidden name=order value=1><input name=q></form>"),
		filtered("y", [], "<form method=post action=/note><input type=hidden name=order value=2><input name=q></form>"),
		" left",
	),

	"a focused field shows the newest value when it is left"() {
		const seen = [];
		for (const updates of [[4, 5], [5, 4]]) {
			show("<div><input type=number value=5></div>");
			focus($("input"));
			for (const n of updates) update(`<div><input type=number value=${n}></div>`);
			seen.push(values());
			leave();
			seen.push(values());
		}
		return [seen, "5,5,5,4"];
	},
	"a focused field keeps its selection"() {
		show("<div><textarea>text</textarea></div>");
		focus($("textarea"));
		$("textarea").setSelectionRange(1, 2);
		update("<div><textarea>other</textarea></div>");
		return [[$("textarea").value, $("textarea").selectionStart, $("textarea").selectionEnd], "text,1,2"];
	},
	"a slider follows a value beyond its old limit"() {
		show("<div><input type=range value=5 max=10></div>");
		update("<div><input type=range value=50 max=100></div>");
		return [values(), "50"];
	},
	"a saved draft follows updates"() {
		show(editable("old"));
		type("p", "mine");
		update(editable("mine"));
		leave();
		update(editable("old"));
		return [$("p").textContent, "old"];
	},
	"an unsaved draft stays"() {
		show(editable("old"));
		type("p", "mine");
		leave();
		update("<div><p>before</p><section><p contenteditable>old</p></section></div>");
		update(editable("theirs"));
		return [[$("p").textContent, conflicts], "mine,theirs"];
	},
	"the server ends the editing"() {
		show(editable("old"));
		type("p", "mine");
		update(editable("final", "contenteditable=false"));
		return [$("p").textContent, "final"];
	},
	async "a focused contenteditable follows when it is left"() {
		show(editable("old"));
		focus($("p"));
		update(editable("new"));
		const focused = $("p").textContent;
		leave();
		for (let tries = 0; tries < 250 && $("p").textContent === "old"; tries++) await pause();
		return [[focused, $("p").textContent], "old,new"];
	},

	"attributes have any name"() {
		const names = ["hx-on:click", "x-on:click", ":class", "@click", "[a]", "(b)", "1c", "xml:lang"];
		const html = (value) => `<div><b ${names.map((name) => `${name}=${value}`).join(" ")}></b></div>`;
		show("<div><b></b></div>");
		update(html(1));
		update(html(2));
		return [names.map((name) => $("b").getAttribute(name)).join(""), "22222222"];
	},

	"noscript is inert"() {
		const inert = "<noscript><style>b { display: none }</style><input name=plain></noscript>";
		show("<form></form>");
		update(`<form>${inert}<template>${inert}</template></form>`);
		return [[$$("style,input").length, $("template").content.querySelectorAll("input").length, sent()], "0,0,"];
	},
	"an element moves into SVG and back"() {
		show("<div><a id=x></a><svg></svg></div>");
		update("<div><svg><a id=x></a></svg></div>");
		const inside = $("#x") instanceof SVGElement;
		update("<div><a id=x></a><svg></svg></div>");
		return [[inside, $("#x") instanceof HTMLElement], "true,true"];
	},
	"a choice of two options is not that of one with a comma"() {
		const options = (text) => `<form>${text}<select name=s multiple><option selected>a,b<option>a<option>b</select></form>`;
		show(options("1"));
		for (const option of $("select").options) option.selected = !option.selected;
		update(options("2").replace("multiple", "multiple class=wide"));
		return [sent(), "s=a&s=b"];
	},
	"a plain form sends the newest value of its focused field"() {
		show("<form><input name=a value=old></form>");
		focus($("input"));
		update("<form><input name=a value=new></form>");
		return [[values(), sent(), values()], "old,a=new,new"];
	},
	"a video gets another source": loading("<video preload=none><source src=/frame?1></video>", "<video preload=none><source src=/frame?2></video>", true),
	"a video gets another class": loading("<video></video>", "<video class=wide></video>", false),
	"a frame gets a sandbox": loading("<iframe></iframe>", "<iframe sandbox=allow-scripts></iframe>", true),
	"a frame gets an empty sandbox": loading("<iframe></iframe>", "<iframe sandbox></iframe>", true),
	"an element gets another definition": loading("<button is=x-a></button>", "<button is=x-b></button>", true),
	"an empty script gets a text": loading("<script></script>", "<script>window.ran = true</script>", true),
};

/** Returns the cases that fail. */
export async function runCases() {
	const problems = [];
	for (const [name, run] of Object.entries(cases)) {
		conflicts = [];
		try {
			const [got, want] = await run();
			if (String(got) !== String(want)) problems.push(`${name}: "${got}", want "${want}"`);
		} catch (error) {
			problems.push(`${name}: ${error}`);
		}
	}
	return problems;
}
