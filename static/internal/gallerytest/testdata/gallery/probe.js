// Tells the tests what the widgets show. It reads the elements that a user sees, and not the fields behind them.

const one = (selector) => document.querySelector(selector);
const all = (selector) => [...document.querySelectorAll(selector)];
const texts = (selector) => all(selector).map((element) => element.textContent.trim());
const text = (selector) => texts(selector).join(" and ");
const inShadow = (selector, part) => one(selector).shadowRoot.querySelector(`[part~=${part}]`);

/** The elements whose widget has started and not ended, with the selector of their watch. */
const running = new Map();
const selectors = [];
const mistakes = [];
const starts = [];

const { watch } = Lockstep;
Lockstep.watch = (selector, start) => {
	selectors.push(selector);
	return watch(selector, (element) => {
		if (running.has(element)) mistakes.push(`${selector} has started twice`);
		running.set(element, selector);
		starts.push(element.getAttribute("name") ?? selector);
		const end = start(element);
		return () => {
			if (!running.delete(element)) mistakes.push(`${selector} has ended twice`);
			if (!element.isConnected) mistakes.push(`${selector} has ended after its removal`);
			end();
		};
	});
};

const events = [];
for (const type of ["accepted", "refused", "unknown", "conflict"]) {
	addEventListener(`lockstep:${type}`, ({ target }) => {
		events.push(type === "conflict" ? `conflict ${target.getAttribute("name") ?? target.localName}` : type);
	});
}

/** Returns the date in a picker's field, and the date in its calendar too if that is another one. */
function dateIn(wrapper) {
	const picker = one(`${wrapper} [data-date]`)._flatpickr;
	const written = all(`${wrapper} input:not([type=hidden])`).map(({ value }) => value.split(".").reverse().join("-"));
	const day = picker.calendarContainer.querySelector(".selected")?.dateObj;
	return [...new Set([...written, day ? picker.formatDate(day, "Y-m-d") : ""])].join(" and ");
}

/** Returns the text of an editor in the form in which Trix sends a paragraph. */
function notesIn(row) {
	const notes = text(`${row} trix-editor`);
	return notes && `<div>${notes}</div>`;
}

window.probe = {
	/** The names of the events so far. */
	events,
	/** The widgets that have started so far. */
	starts,

	/** Returns what the widgets of a row show, by the names of their fields. */
	shown(id) {
		const row = `#${id}`;
		return {
			title: one(`${row} [name=title]`).value,
			size: text(`${row} .sizes .active`),
			color: text(`${row} .color .item`),
			tags: texts(`${row} .tags .item`).sort().join(),
			notes: notesIn(row),
			ordered: dateIn(`${row} .ordered`),
			due: dateIn(`${row} .due`),
			remark: one(`${row}-remark input`).value,
			memo: one(`${row}-memo input`).value,
			nickname: inShadow(`${row} sl-input`, "input").value,
			grade: inShadow(`${row} sl-select`, "display-input").value,
			urgent: one(`${row} sl-switch`).shadowRoot.querySelector("input").checked ? "on" : "",
		};
	},

	/** Returns what a submit of a row would send. */
	sent(id) {
		const data = new FormData(one(`#${id}-form`));
		return Object.fromEntries([...data.keys()].map((name) => [name, data.getAll(name).sort().join()]));
	},

	/** Returns the values in a row that only the server changes. */
	facts(id) {
		const row = `#${id}`;
		return {
			visitors: text(`${row} .visitors`),
			"stock in the menu": text(`${row} .menu .stock`),
			"stock in x-if": text(`${row} .badges .stock`),
			"stock in x-teleport": text(`body > .banner[data-row=${id}] .stock`),
			"stock in the modal": text(`${row}-remark .stock`),
			"stock in the moved modal": text(`body > ${row}-memo .stock`),
			sales: Chart.getChart(one(`${row} canvas`)).data.datasets[0].data.join(" "),
		};
	},

	/** Returns what the menu of a row shows. */
	menu(id) {
		const visible = (selector) => all(selector).filter((element) => element.getClientRects().length);
		const parts = visible(`#${id} .menu :is(.active[aria-expanded=true], i), body > .hint[data-row=${id}]`);
		return parts.map((part) => part.textContent).join(", ");
	},

	/** Returns how many parts of each kind the page has. Each row has one of each. */
	parts: () => ({
		"Alpine's hints": all("body > .hint").length,
		"Alpine's banners": all("body > .banner").length,
		"Alpine's sizes": all(".sizes button").length / 3,
		"Tom Select's controls": all(".ts-wrapper").length / 2,
		"Tom Select's lists in the body": all("body > .ts-dropdown").length,
		"Trix's toolbars": all("trix-toolbar [data-trix-attribute=bold]").length,
		"flatpickr's calendars": all("body > .flatpickr-calendar").length / 2,
		charts: Object.keys(Chart.instances).length,
		"modals in rows": all("section .modal").length,
		"modals in the body": all("body > .modal").length,
	}),

	/** Returns what is wrong with the starts and ends so far. */
	mistakes() {
		const notStarted = selectors.filter((selector) => all(selector).some((element) => !running.has(element)));
		const notEnded = [...running].filter(([element]) => !element.isConnected);
		return [
			...mistakes,
			...notStarted.map((selector) => `${selector} has not started`),
			...notEnded.map(([, selector]) => `${selector} has not ended`),
		].join(", ");
	},
};
