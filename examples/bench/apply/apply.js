// Times what each morph needs to bring one changed part of a fragment into the page.

import * as Turbo from "@hotwired/turbo";
import { Idiomorph } from "/modules/idiomorph/dist/idiomorph.esm.js";
import { remember } from "/client/page/base.js";

Turbo.session.drive = false;

const stage = /** @type {HTMLElement} */ (document.getElementById("stage"));

/** @param {string} html */
function template(html) {
	const template = document.createElement("template");
	template.innerHTML = html;
	return template.content;
}

/** Returns how the client in a folder of sources applies HTML to a place of a scope. @param {string} folder */
async function wayOf(folder) {
	const { parse } = await import(`${folder}/page/html.js`);
	const { morph, same } = await import(`${folder}/updates/morph.js`);
	return (shown, html) => {
		const fresh = parse(html).firstElementChild;
		if (!same(shown, fresh)) morph(shown, fresh);
	};
}

const lockstep = await wayOf("/client");

/** How each brings HTML into the page: ours as its scopes do, Turbo's as its stream action "replace" with method "morph". */
const ways = {
	lockstep,
	"lockstep, merge": lockstep,
	...(location.search === "?baseline" && { baseline: await wayOf("/baseline") }),
	turbo: (shown, html) => Turbo.morphElements(shown, template(html)),
	idiomorph: (shown, html) => Idiomorph.morph(shown, template(html).firstElementChild, { morphStyle: "outerHTML" }),
};

const row = (i, number) => `<tr id="row-${i}"><td>Product ${i}</td><td class="number">${number}</td><td>in ${i % 5} days</td></tr>`;
const table = (length, rowAt) => `<table id="shown"><tbody>${Array.from({ length }, (_, i) => rowAt(i)).join("")}</tbody></table>`;

const fragments = {
	"3 KB list": (n) => {
		const items = Array.from({ length: 60 }, (_, i) => `<li id="item-${i}" class="line">Item ${i}: <b>${i === 30 ? n : 7}</b> left</li>`);
		return `<ul id="shown">${items.join("")}</ul>`;
	},
	"200-row table": (n) => table(200, (i) => row(i, i === 100 ? n : 7)),
	"200-row table, a row comes and one goes": (n) => table(200, (i) => row(i + n, 7)),
	"200-row table, all rows change": (n) => table(200, (i) => row(i, n)),
};

/** Returns an element that shows HTML, with its base if it merges. @param {string} html @param {boolean} merges */
function placeWith(html, merges) {
	const place = document.createElement("div");
	place.innerHTML = html;
	stage.replaceChildren(place);
	place.toggleAttribute("data-ls-merge", merges);
	if (merges) remember(place);
	return place;
}

/** Returns how many ms a function takes. @param {() => unknown} run */
function time(run) {
	const begun = performance.now();
	run();
	return performance.now() - begun;
}

const layOut = () => stage.getBoundingClientRect();
const median = (/** @type {number[]} */ of) => of.sort((a, b) => a - b)[of.length >> 1];
const breath = () => new Promise((done) => setTimeout(done));

/**
 * @param {number} runs of each way, in turns of one
 * @returns {Promise<{fragment: string, bytes: number, way: string, apply: number, least: number, layout: number}[]>} medians
 *     in ms, and the least time to apply
 */
async function measure(runs) {
	const results = [];
	for (const [fragment, html] of Object.entries(fragments)) {
		const turns = Object.keys(ways).map((way) => ({ way, place: placeWith(html(0), way.endsWith("merge")), apply: [], layout: [] }));
		for (let run = 1; run <= runs * 1.2; run++) {
			if (run % 10 === 0) await breath(); // so that observers and the collector have their turn outside of what is timed
			const next = html(run);
			for (const i of turns.keys()) {
				const { way, place, apply, layout } = turns[(i + run) % turns.length];
				stage.replaceChildren(place);
				layOut();
				const applied = time(() => ways[way](place.firstElementChild, next));
				const laidOut = time(layOut);
				if (place.innerHTML !== next) throw new Error(`${way} shows something else than the ${fragment}`);
				if (run <= runs * 0.2) continue; // until the engine has compiled it
				apply.push(applied);
				layout.push(laidOut);
			}
		}
		for (const { way, apply, layout } of turns) {
			results.push({ fragment, bytes: html(7).length, way, apply: median(apply), least: Math.min(...apply), layout: median(layout) });
		}
	}
	return results;
}

/** The steps of a page with data-ls-merge and a table of some rows. The last two return their time in ms. */
const firstCopy = {
	load(rows) {
		const html = table(rows, (i) => row(i, 7));
		placeWith(html, false).toggleAttribute("data-ls-merge");
		layOut();
	},
	copy: () => time(() => remember(stage.firstElementChild)),
	update: () => time(() => lockstep(document.getElementById("row-50"), row(50, 8))),
};

Object.assign(globalThis, { measure, firstCopy });
