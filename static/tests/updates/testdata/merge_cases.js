// Single updates of pages with data-ls-merge that a script has changed. Each case returns what it finds, and what that
// must be.

import { morph, parsePage, remember } from "./lockstep.js";

const $ = (selector) => document.querySelector(selector);
const $$ = (selector) => [...document.querySelectorAll(selector)];
const texts = (selector) => $$(selector).map((element) => element.textContent);
const parse = (html) => parsePage(`<body>${html}`).body.firstElementChild;
const pause = () => new Promise((resolve) => setTimeout(resolve));
const create = (tag, textContent = "") => Object.assign(document.createElement(tag), { textContent });

/** The attributes of the root in the present case. */
let mode;
/** What the present case has to end. @type {(() => void)[]} */
let cleanups = [];

function show(html, attributes = "data-ls-merge") {
	mode = attributes;
	document.body.replaceChildren(document.importNode(parse(`<main ${mode}>${html}</main>`), true));
	for (const element of $$("main[data-ls-merge], main:not([data-ls-merge]) [data-ls-whole]")) remember(element);
}

/** Applies a rendering, and waits for the events and the rebuilding that follow it. */
function update(html) {
	morph($("main"), parse(`<main ${mode}>${html}</main>`));
	return pause();
}

function listen(type, listener) {
	document.addEventListener(type, listener);
	cleanups.push(() => document.removeEventListener(type, listener));
}

/** Returns a list that receives the events of K4, with the id of their element and whether that is in the page. */
function recordEvents() {
	const events = [];
	for (const type of ["added", "removing"]) {
		listen(`lockstep:${type}`, ({ target }) =>
			events.push(`${type} ${target.id}${target.isConnected ? "" : " (outside)"}`),
		);
	}
	return events;
}

/** Watches a selector, and returns a list that receives the start and the end of each widget. */
function recordWidgets(selector, nameOf = (element) => element.id) {
	const calls = [];
	const stop = window.Lockstep.watch(selector, (element) => {
		const name = nameOf(element);
		calls.push(`+${name}`);
		return () => calls.push(`-${name}`);
	});
	cleanups.push(stop);
	return calls;
}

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

function type(element, text) {
	focus(element);
	element.value = text;
	element.dispatchEvent(new Event("input", { bubbles: true }));
}

function wrap(...nodes) {
	const wrapper = create("section");
	nodes[0].before(wrapper);
	wrapper.append(...nodes);
}

/** Returns a case in which a script changes the page before one update, and the body then has some HTML in its root. */
const merging = (from, script, to, want) => async () => {
	show(from);
	script();
	await update(to);
	return [document.body.innerHTML.replace(/^<main.*?>|<\/main>$/g, "").replaceAll('"', ""), want];
};

/** Returns a case in which the user selects the word "these" before the text around it changes. */
const selecting = (from, to) => async () => {
	show(`<p>${from}</p>`);
	const [text, at] = [$("p").firstChild, from.indexOf("these")];
	getSelection().setBaseAndExtent(text, at, text, at + 5);
	await update(`<p>${to}</p>`);
	return [`${getSelection().getRangeAt(0)}: ${$("p").textContent}`, `these: ${to}`];
};

/** Returns a case in which a script opens the row b of a list. The result has the rows that are open afterwards. */
const opening = (row, from, to, want) => async () => {
	const list = (names) => `<ul>${[...names].map(row).join("")}</ul>`;
	show(list(from));
	$$("li")[from.indexOf("b")].classList.add("open");
	await update(list(to));
	return [`${texts("li").join("")} ${texts(".open")}`, `${to} ${want}`];
};
const keyedRow = (name) => `<li id=${name}>${name}</li>`;
const plainRow = (name) => `<li>${name}</li>`;

/** Renders a form with a wrapper for a widget, and a text beside it. */
const whole = (value, beside = "", label = "") =>
	`<form method=post action=/save data-ls-form=f data-ls-record=f.><u>${beside}</u><div data-ls-whole>${label}<input name=a value=${value}></div></form>`;

/** Starts a widget that shows a copy of its field's value, as an editor does. */
function startCopyingWidgets() {
	const stop = window.Lockstep.watch("[data-ls-whole] input", (input) => input.after(create("output", input.value)));
	cleanups.push(stop);
}

/** Returns the cases of K3 for a root with these attributes. */
const wholeCases = (name, attributes) => ({
	async [`K3: an equal wrapper is left alone ${name}`]() {
		show(whole("one", 1), attributes);
		startCopyingWidgets();
		const output = $("output");
		await update(whole("one", 2));
		return [[texts("u"), output.isConnected, texts("output")], "2,true,one"];
	},
	async [`K3: a changed wrapper is built again ${name}`]() {
		show(whole("one"), attributes);
		startCopyingWidgets();
		await update(whole("two"));
		const first = texts("output");
		await update(whole("three"));
		return [[first, texts("output"), $("input").value], "two,three,three"];
	},
	async [`K3: an entry in a changed wrapper is a conflict ${name}`]() {
		show(whole("one"), attributes);
		startCopyingWidgets();
		const [output, conflicts] = [$("output"), []];
		listen("lockstep:conflict", ({ detail }) => conflicts.push(detail.value));
		type($("input"), "mine");
		leave();
		await update(whole("two"));
		return [[$("input").value, output.isConnected, conflicts], "mine,true,two"];
	},
	async [`K3: a wrapper is built again after a reset ${name}`]() {
		show(whole("one"), attributes);
		startCopyingWidgets();
		type($("input"), "mine");
		$("output").textContent = "mine";
		leave();
		$("form").reset();
		await pause();
		await pause();
		return [[$("input").value, texts("output")], "one,one"];
	},
	async [`K3: a wrapper with the focus and equal values waits ${name}`]() {
		show(whole("one", "", "<b>old</b>"), attributes);
		startCopyingWidgets();
		const input = $("input");
		focus(input);
		await update(whole("one", "", "<b>new</b>"));
		const hasWaited = document.activeElement === input;
		leave();
		for (let tries = 0; tries < 1000 && input.isConnected; tries++) await pause();
		await pause();
		return [[hasWaited, input.isConnected, texts("b"), texts("output")], "true,false,new,one"];
	},
});

const RANDOM_IDS = `data-ls-merge data-ls-random-ids="id-[0-9]+"`;
let lastID = 0;

/** Renders a menu whose ids are new each time. */
function menu(label) {
	const id = `id-${++lastID}`;
	return `<div id=${id}><button aria-controls=${id}-list>${label}</button><menu id=${id}-list></menu></div>`;
}

/** Returns a case in which a script opens the menu b. Each button must still name its own list afterwards. */
const drawing = (row, from, to, want) => async () => {
	const list = (names) => `<ul>${[...names].map(row).join("")}</ul>`;
	show(list(from), RANDOM_IDS);
	$$("li > div")[from.indexOf("b")].classList.add("open");
	await update(list(to));
	await update(list(to));
	const isLinked = (button) => document.getElementById(button.getAttribute("aria-controls")) === button.nextSibling;
	return [`${texts("li").join("")} ${texts(".open")} ${$$("button").every(isLinked)}`, `${to} ${want} true`];
};
const keyedMenu = (name) => `<li id=${name}>${menu(name)}</li>`;
const plainMenu = (name) => `<li>${menu(name)}</li>`;

const cases = {
	"K1: attributes merge one by one": merging(
		"<p title=1 lang=1 dir=ltr slot=1 part=1></p>",
		() => {
			$("p").lang = "mine";
			$("p").removeAttribute("dir");
			$("p").hidden = true;
		},
		"<p title=2 lang=1 dir=ltr part=1></p>",
		"<p title=2 lang=mine part=1 hidden=></p>",
	),
	"K2: the server's new attribute wins": merging(
		"<p title=1></p>",
		() => ($("p").title = "mine"),
		"<p title=2></p>",
		"<p title=2></p>",
	),
	"K1: classes merge one by one": merging(
		`<p class="a b c"></p>`,
		() => $("p").classList.replace("a", "mine"),
		`<p class="a b d"></p>`,
		"<p class=mine b d></p>",
	),
	"K1: a script's class stays if the server's attribute goes": merging(
		"<p class=a></p>",
		() => $("p").classList.add("mine"),
		"<p></p>",
		"<p class=mine></p>",
	),
	"K1: a flash message stays if its neighbors change": merging(
		"<div data-ls-flash></div><div>a</div>",
		() => $("div").append(create("p", "Saved")),
		"<div data-ls-flash></div><div>b</div><div>c</div>",
		"<div data-ls-flash=><p>Saved</p></div><div>b</div><div>c</div>",
	),
	"K1: a flash message does not make its container another one": merging(
		"<article><div data-ls-flash></div>a</article>",
		() => $("div").append(create("p", "Saved")),
		"<article><div data-ls-flash></div>a</article><hr>",
		"<article><div data-ls-flash=><p>Saved</p></div>a</article><hr>",
	),
	async "K1: style properties merge one by one"() {
		show(`<p style="color: red; top: 1px; left: 1px; margin: 1px"></p>`);
		Object.assign($("p").style, { display: "none", top: "9px" });
		await update(`<p style="color: blue !important; top: 1px; margin: 2px"></p>`);
		const { style } = $("p");
		const found = [style.color, style.getPropertyPriority("color"), style.top, style.left, style.margin, style.display];
		return [found, "blue,important,9px,,2px,none"];
	},
	async "K2: a shorthand with a variable changes beside a script's property"() {
		show(`<p style="margin: var(--a)"></p>`);
		$("p").style.display = "none";
		await update(`<p style="margin: var(--b)"></p>`);
		return [[$("p").style.margin, $("p").style.display], "var(--b),none"];
	},
	"K1: a selection survives a change before it": selecting("9 of these words", "10 of these words"),
	"K1: a selection survives a change after it": selecting("read these 9 words", "read these 10 words"),
	"K1: a script's text stays beside a change": merging(
		"<time>12:00</time><b>1</b>",
		() => ($("time").textContent = "just now"),
		"<time>12:00</time><b>2</b>",
		"<time>just now</time><b>2</b>",
	),
	"K1: added elements keep their place": merging(
		"<p id=a></p><p id=b></p>",
		() => $("#a").after(create("i")),
		"<p id=c></p><p id=a></p><p id=b></p><p id=d></p>",
		"<p id=c></p><p id=a></p><i></i><p id=b></p><p id=d></p>",
	),
	"K1: a wrapped element changes in its wrapper": merging(
		"<p>1</p>",
		() => wrap($("p")),
		"<p>2</p>",
		"<section><p>2</p></section>",
	),
	"K1: an element that goes leaves its neighbor in the wrapper": merging(
		"<p id=a></p><p id=b></p>",
		() => wrap(...$$("p")),
		"<p id=b></p>",
		"<section><p id=b></p></section>",
	),
	"K1: a dismissed element stays away": merging(
		"<p>hint</p><b>1</b>",
		() => $("p").remove(),
		"<p>hint</p><b>2</b>",
		"<b>2</b>",
	),
	"K1: a script's order stays while the server's does": merging(
		"<p id=a>1</p><p id=b></p>",
		() => $("#b").after($("#a")),
		"<p id=a>2</p><p id=b></p>",
		"<p id=b></p><p id=a>2</p>",
	),
	"K1: the merge can be turned off and on again": merging(
		"<div data-ls-merge=false><p>1</p><div data-ls-merge><p>1</p></div></div>",
		() => {
			for (const element of $$("p")) element.title = "mine";
		},
		"<div data-ls-merge=false><p>2</p><div data-ls-merge><p>2</p></div></div>",
		"<div data-ls-merge=false><p>2</p><div data-ls-merge=><p title=mine>2</p></div></div>",
	),
	async "K1: without the attribute an update undoes what a script did"() {
		show("<p>1</p>", "");
		$("p").title = "mine";
		$("p").after(create("i"));
		await update("<p>2</p>");
		return [$("main").innerHTML, "<p>2</p>"];
	},

	"K2: a removed element comes back if it changes": merging(
		"<b></b><p>1</p><u></u>",
		() => $("p").remove(),
		"<b></b><p>2</p><u></u>",
		"<b></b><p>2</p><u></u>",
	),
	"K2: a removed element comes back if a part of it changes": merging(
		"<div><b>a</b><p>1</p></div>",
		() => $("div").remove(),
		"<div><b>a</b><p>2</p></div>",
		"<div><b>a</b><p>2</p></div>",
	),
	"K2: a replaced text comes back": merging(
		"<p>12:00</p>",
		() => ($("p").textContent = "just now"),
		"<p>13:00</p>",
		"<p>13:00</p>",
	),
	"K2: an overwritten text comes back": merging(
		"<p>12:00</p>",
		() => ($("p").firstChild.data = "now"),
		"<p>13:00</p>",
		"<p>13:00</p>",
	),
	"K2: a split text is shown once": merging(
		"<p>one two three</p>",
		() => $("p").firstChild.splitText(4).splitText(3),
		"<p>one four five</p>",
		"<p>one four five</p>",
	),
	"K2: a new last node stays out of a wrapper that has lost a text": merging(
		"<b>a</b>one two<i>b</i>",
		() => {
			const [bold, text] = $("main").childNodes;
			const wrapper = create("div");
			bold.before(wrapper);
			wrapper.append(bold, text);
			text.splitText(4);
		},
		"<b>a</b>one three<i>b</i>end",
		"<div><b>a</b></div>one three<i>b</i>end",
	),
	async "K1: an element that has got an attribute is recognized when it moves"() {
		const others = '<div lang="de"></div><span></span><div id="last"></div>';
		show(`${others}<div class="map"></div>`);
		const map = $(".map");
		const titled = '<div title="Map" class="map"></div>';
		await update(others + titled);
		await update(others.replace("<span>", `${titled}<span>`));
		return [$(".map") === map, true];
	},
	"K2: an element that a clone has replaced is shown once": merging(
		"<p>1</p>",
		() => $("p").replaceWith($("p").cloneNode(true)),
		"<p>2</p>",
		"<p>2</p>",
	),
	"K2: a clone that has replaced an element goes also in a portal": merging(
		"<p>1</p>",
		() => {
			$("p").replaceWith($("p").cloneNode(true));
			document.body.append($("p"));
		},
		"<p>2</p>",
		"<p>2</p>",
	),
	"K2: a part of a clone goes also if it was moved to a portal and replaced there": merging(
		"<div id=a><p>1</p></div>",
		() => {
			$("#a").replaceWith($("#a").cloneNode(true));
			document.body.append($("p"));
			$("p").replaceWith($("p").cloneNode(true));
		},
		"<div id=a><p>1</p>2</div>",
		"<div id=a><p>1</p>2</div>",
	),
	"K2: a part of a clone goes also if its parent has followed it to a portal": merging(
		"<div id=a><div><p>1</p></div></div>",
		() => {
			$("#a").replaceWith($("#a").cloneNode(true));
			document.body.append($("p"));
			document.body.append($("#a div"));
		},
		"<div id=a><div><p>2</p></div></div>",
		"<div id=a><div><p>2</p></div></div>",
	),
	"K2: a part of a clone goes also if its parent was replaced after it had left": merging(
		"<div id=a><div><p>1</p></div></div>",
		() => {
			$("#a").replaceWith($("#a").cloneNode(true));
			document.body.append($("p"));
			$("#a div").replaceWith(create("div"));
		},
		"<div id=a><div><p>2</p></div></div>",
		"<div id=a><div><p>2</p></div></div>",
	),
	async "K1: a copy with the id of an element stays if it is older than the element's removal"() {
		show("<div id=a></div><div id=b><p id=c></p>1</div>");
		$("#a").append($("#c").cloneNode());
		await pause();
		$("#b").remove();
		await update("<div id=a></div><div id=b><p id=c></p>2</div>");
		return [$$("p").length, 2];
	},
	async "K1: HTML that has replaced a merged element stays if an update removes a part of it"() {
		show("<p></p>");
		await update("<p>1</p>");
		show("<section><div><b></b></div></section><p data-ls-merge></p>", "");
		$("section").append($("b"));
		await pause();
		await update("<p data-ls-merge></p>");
		return [document.body.innerHTML, '<main><p data-ls-merge=""></p></main>'];
	},
	"K2: a new last child follows a clone that is behind a wrapper": merging(
		"<p id=a></p><p id=b></p><p id=c></p>",
		() => {
			$("#c").replaceWith($("#c").cloneNode());
			$("main").prepend(create("div"));
			$("div").append($("#a"), $("#b"));
		},
		"<p id=a></p><p id=b></p><p id=c></p><p id=d></p>",
		"<div><p id=a></p><p id=b></p></div><p id=c></p><p id=d></p>",
	),
	async "K2: a radio group has its default if the chosen button goes and the form is wrapped"() {
		const buttons = (...values) => values.map((value) => `<input type=radio name=t value=${value}>`).join("");
		const got = [];
		for (const attributes of ["data-ls-merge", ""]) {
			show(`<form>${buttons("a checked", "b")}</form>`, attributes);
			$("[value=b]").click();
			await update(`<div><div><form>${buttons("a checked")}</form></div></div>`);
			got.push($(":checked")?.value);
		}
		return [got, "a,a"];
	},
	async "K2: a new default of a radio group is checked if the old one moves in after it"() {
		const button = (value, checked = "") => `<input type=radio name=t value=${value} ${checked}>`;
		const got = [];
		for (const attributes of ["data-ls-merge", ""]) {
			show(`<form><div>${button("a", "checked")}</div></form><b></b>`, attributes);
			await update(`<section><form><p>${button("a")}</p>${button("b", "checked")}</form></section>`);
			got.push($(":checked")?.value);
		}
		return [got, "b,b"];
	},
	async "K1: an element stays if it moves into one that comes back"() {
		show("<div id=a></div><p id=b></p>");
		$("#a").remove();
		$("#b").title = "mine";
		await update("<div id=a><p id=b></p></div>");
		return [$("#a > #b").title, "mine"];
	},
	"K2: an element changes in its portal": merging(
		"<div><p>1</p></div>",
		() => document.body.append($("p")),
		"<div><p>2</p></div>",
		"<div></div></main><p>2</p>",
	),
	"K2: an element takes its parts in portals along": merging(
		"<div id=a><div><p>1</p></div></div><b></b>",
		() => document.body.append($("p")),
		"<b></b>",
		"<b></b>",
	),
	async "K2: the content of a template changes"() {
		show("<template><p>1</p></template>");
		await update("<template><p>2</p><template>a</template></template>");
		await update("<template><p>2</p><template>b</template></template>");
		return [$("template").innerHTML, "<p>2</p><template>b</template>"];
	},
	async "K1: copies of an equal template stay"() {
		show("<template><p>1</p></template><b>1</b>");
		$("template").after($("template").content.cloneNode(true));
		await update("<template><p>1</p></template><b>2</b>");
		return [texts("p,b"), "1,2"];
	},
	"K2: state moves with its keyed row": opening(keyedRow, "abc", "cdba", "b"),
	"K2: state goes with its keyed row": opening(keyedRow, "abc", "adc", ""),
	"K2: state stays with its plain row if one is added": opening(plainRow, "abc", "dabc", "b"),
	"K2: state stays with its plain row if both ends change": opening(plainRow, "abc", "deabf", "b"),
	"K2: state moves with its plain row": opening(plainRow, "abc", "cab", "b"),
	"K2: state goes with its plain row": opening(plainRow, "abc", "ac", ""),
	"K2: state goes with its plain row if another comes elsewhere": opening(plainRow, "abc", "acd", ""),
	async "K2: state goes with a plain row that begins with a number"() {
		const table = (number, name) => `<table><tr><td>${number}</td><td>${name}</td></tr></table>`;
		show(table(12, "Ada"));
		$("tr").classList.add("open");
		await update(table(12, "Ada Lovelace"));
		const renamed = texts(".open");
		await update(table(13, "Bob"));
		return [`${renamed}|${texts(".open")}`, "12Ada Lovelace|"];
	},

	...wholeCases("with the merge", "data-ls-merge"),
	...wholeCases("without the merge", ""),
	async "K2: an editor's draft does not pass to the form of another record"() {
		const form = (n) => `<form id=f${n} action=/${n}><p id=editor contenteditable>text ${n}</p></form>`;
		show(form(1));
		focus($("p"));
		$("p").textContent = "mine";
		$("p").dispatchEvent(new Event("input", { bubbles: true }));
		await update(`${form(1)}<hr>`);
		const kept = texts("p");
		await update(form(2));
		return [[kept, texts("p")], "mine,text 2"];
	},
	async "K3: a wrapper is built again if its widget wraps it"() {
		show("<p data-ls-whole>1</p>");
		const stop = window.Lockstep.watch("p", (element) => {
			wrap(element);
			return () => element.parentNode.replaceWith(element);
		});
		cleanups.push(stop);
		await update("<p data-ls-whole>2</p>");
		return [texts("main > section > p"), "2"];
	},
	async "K2: an element is current if the merge is turned off and on again"() {
		show("<div data-ls-whole>1</div>", "");
		await update("<div>2</div>");
		await update("<div data-ls-whole>3</div>");
		await update("<div data-ls-whole>2</div>");
		return [texts("main"), "2"];
	},
	async "K2: a page is current if a visit turns the merge on again"() {
		show("<p>1</p>");
		mode = "";
		await update("<p>2</p>");
		await update("<p>3</p>");
		mode = "data-ls-merge";
		$("main").toggleAttribute(mode); // a visit changes the attributes of the body first
		await update("<p>2</p>");
		return [texts("main"), "2"];
	},

	async "K4: the top element of each subtree is announced while it is in the page"() {
		show("<p id=a><b id=a1></b></p><p id=b></p><p id=c></p>");
		const events = recordEvents();
		await update("<p id=c></p><p id=b>text</p><p id=d><b id=d1></b></p>");
		return [events, "removing a,added d"];
	},
	async "K4: a part in a portal and a restored element are announced"() {
		show("<div id=a><p id=part></p></div><p id=b>1</p>");
		document.body.append($("#part"));
		$("#b").remove();
		const events = recordEvents();
		await update("<p id=b>2</p>");
		return [events.sort(), "added b,removing a,removing part"];
	},
	async "K4: the events come without the attribute too"() {
		show("<p id=a></p>", "");
		const events = recordEvents();
		await update("<p id=b></p>");
		return [events, "removing a,added b"];
	},
	async "K4: watch starts and ends each widget once"() {
		show("<div id=row><p id=a></p></div><p id=b></p>");
		const calls = recordWidgets("p");
		await update("<section><p id=b></p><p id=c></p></section>");
		cleanups.pop()();
		await update("<p id=d></p>");
		return [calls, "+a,+b,-a,+c,-b,-c"];
	},
	async "K4: a widget that unwraps its element when it ends leaves nothing"() {
		show("<p id=a></p><b></b>");
		const stop = window.Lockstep.watch("p", (element) => {
			wrap(element);
			return () => element.parentNode.replaceWith(element);
		});
		cleanups.push(stop);
		await update("<b></b>");
		return [$("main").innerHTML, "<b></b>"];
	},

	"K6: a widget with new ids stays": drawing(plainMenu, "abc", "abc", "b"),
	"K6: a widget stays in its keyed row if rows are added": drawing(keyedMenu, "abc", "dcbea", "b"),
	"K6: a widget stays in its plain row if a row is added": drawing(plainMenu, "abc", "dabc", "b"),
	"K6: a widget goes with its keyed row": drawing(keyedMenu, "abc", "adc", ""),
	"K6: a widget goes with its plain row": drawing(plainMenu, "abc", "acd", ""),
	async "K6: a widget with new ids shows its new text"() {
		show(menu("old"), RANDOM_IDS);
		const button = $("button");
		await update(menu("new"));
		return [[button.isConnected, button.textContent], "true,new"];
	},
	async "K6: new ids do not build a wrapper again"() {
		show(`<div data-ls-whole>${menu("a")}</div>`, RANDOM_IDS);
		const button = $("button");
		await update(`<div data-ls-whole>${menu("a")}</div>`);
		return [button.isConnected, true];
	},
	async "K6: the ids in a template stay too"() {
		const dialog = (id) => `<button aria-controls=${id}></button><template><dialog id=${id}></dialog></template>`;
		show(dialog("id-1"), RANDOM_IDS);
		const template = $("template");
		await update(dialog("id-2"));
		const ids = [$("button").getAttribute("aria-controls"), $("template").content.firstChild.id];
		return [[template.isConnected, ids], "true,id-1,id-1"];
	},
	async "K6: a style sheet keeps matching its element"() {
		const chart = (id) => `<div data-ls-whole><style>#${id} { order: 7 }</style><p id=${id}></p></div>`;
		show(chart("id-1"), RANDOM_IDS);
		const element = $("p");
		await update(chart("id-2"));
		return [[element.isConnected, $("style").textContent.includes($("p").id)], "true,true"];
	},
	async "K6: an id that does not match makes another element"() {
		show("<p id=order-1></p>", RANDOM_IDS);
		const element = $("p");
		await update("<p id=order-2></p>");
		return [element.isConnected, false];
	},
};

/** Returns the cases that fail. */
export async function runCases() {
	const problems = [];
	for (const [name, run] of Object.entries(cases)) {
		try {
			const [got, want] = await run();
			if (String(got) !== String(want)) problems.push(`${name}: "${got}", want "${want}"`);
		} catch (error) {
			problems.push(`${name}: ${error}`);
		}
		for (const cleanup of cleanups) cleanup();
		cleanups = [];
	}
	return problems;
}
