// Shows the times of views.Time in the visitor's zone and language.
//
// The text is in a shadow root, and the element keeps the content that the server has rendered. So updates find nothing
// to undo, and the browser calls the element before it paints, however that has entered the page.

import { dom } from "../page/dom.js";
import { languageOf } from "../page/language.js";

const TICK = 5000; // ms between two looks at the relative times
const LIVE_REGION = "[aria-live],[role=log],[role=status],[role=alert],output";

const DAY = 86400000;
/** @type {[Intl.RelativeTimeFormatUnit, number][]} with their lengths in ms */
const UNITS = [
	["year", 365.25 * DAY],
	["month", (365.25 * DAY) / 12],
	["day", DAY],
	["hour", 3600000],
	["minute", 60000],
];

/** @type {Record<string, Intl.DateTimeFormatOptions>} by the attribute data-ls-as */
const STYLES = { date: { dateStyle: "medium" }, clock: { timeStyle: "short" } };
/** @type {Intl.DateTimeFormatOptions} */
const DEFAULT = { dateStyle: "medium", timeStyle: "short" };
/** @type {Intl.DateTimeFormatOptions} */
const TOOLTIP = { dateStyle: "full", timeStyle: "long" };

/** @type {Map<string, any>} by class, language and options. Making one takes much longer than using it. */
const formats = new Map();
/** @type {Set<TimeElement>} the relative times in the page */
const counting = new Set();
let timer = 0;

/**
 * Returns a format for a language. The browser's own tag for that language decides the region if the page names none.
 * @param {"DateTimeFormat" | "RelativeTimeFormat"} kind
 * @param {string} language a tag, which can be empty or malformed
 * @param {object} options
 */
function formatOf(kind, language, options) {
	const key = kind + language + JSON.stringify(options);
	if (!formats.has(key)) {
		const tag = language.replaceAll("_", "-");
		const regional = navigator.languages.find((own) => own.startsWith(`${tag.toLowerCase()}-`));
		try {
			formats.set(key, new Intl[kind]([regional ?? tag, ...navigator.languages], options));
		} catch {
			formats.set(key, new Intl[kind](undefined, options));
		}
	}
	return formats.get(key);
}

/** Returns the distance of a time from now, in its largest whole unit. @param {number} time @param {string} language */
function describeDistance(time, language) {
	const distance = time - Date.now();
	const [unit, length] = UNITS.find(([, length]) => Math.abs(distance) >= length) ?? [];
	if (!length) return formatOf("RelativeTimeFormat", language, { numeric: "auto" }).format(0, "second");
	// Words such as "yesterday" mean days of the calendar, and would be wrong for 47 hours.
	return formatOf("RelativeTimeFormat", language, { numeric: "always" }).format(Math.trunc(distance / length), unit);
}

class TimeElement extends HTMLElement {
	static observedAttributes = ["data-ls-time", "data-ls-as"];
	#shown = document.createElement("span");
	#time = Number.NaN;
	#language = "";

	connectedCallback() {
		this.#show();
	}

	attributeChangedCallback() {
		if (this.shadowRoot && this.isConnected) this.#show();
	}

	disconnectedCallback() {
		counting.delete(this);
	}

	#show() {
		const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
		const style = this.dataset.lsAs ?? "";
		const language = languageOf(document).replace(/^und$/, "");
		this.#language = language || (dom(this.closest("[lang]"))?.getAttribute("lang") ?? "");
		this.#time = Date.parse(this.dataset.lsTime ?? "");
		counting.delete(this);
		if (Number.isNaN(this.#time)) return root.replaceChildren(document.createElement("slot"));

		const format = (/** @type {object} */ options) =>
			formatOf("DateTimeFormat", this.#language, options).format(this.#time);
		const text = format(STYLES[style] ?? DEFAULT);
		const isQuiet = style === "relative" && !!this.closest(LIVE_REGION);
		this.#shown.title = format(TOOLTIP);
		this.#shown.ariaHidden = isQuiet ? "true" : null;
		root.replaceChildren(this.#shown, ...(isQuiet ? [forScreenReaders(text)] : []));
		if (style === "relative") {
			counting.add(this);
			timer ||= setInterval(countAll, TICK);
			this.count();
		} else this.#shown.textContent = text;
	}

	/** Brings a relative time up to date. */
	count() {
		const text = describeDistance(this.#time, this.#language);
		if (this.#shown.textContent !== text) this.#shown.textContent = text;
	}
}

/** Returns an element that lockstep.css hides from the eye. @param {string} text */
function forScreenReaders(text) {
	const element = document.createElement("span");
	element.part = "spoken";
	element.textContent = text;
	return element;
}

function countAll() {
	if (!document.hidden) for (const element of counting) element.count();
	if (counting.size) return;
	clearInterval(timer);
	timer = 0;
}

/** Shows the page's times, including later ones. Called once. */
export function watchTimes() {
	customElements.define("lockstep-time", TimeElement);
	document.addEventListener("visibilitychange", countAll);
}
