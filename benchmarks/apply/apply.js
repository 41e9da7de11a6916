// Times what each morph needs to bring a changed fragment into the page, and what the merge needs for its first copy.

const MERGE = "lockstep, merge";
const WAYS = ["lockstep", MERGE, ...(location.search === "?baseline" ? ["baseline"] : []), "turbo", "turbo, skipping", "idiomorph", "idiomorph, skipping"];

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

/** Returns the window of a new frame in which a way shows HTML. way.js has its functions. */
async function open(way, html) {
	const frame = Object.assign(document.createElement("iframe"), { src: "/way.html", width: 780, height: 100 });
	await new Promise((loaded) => document.body.appendChild(frame).addEventListener("load", loaded));
	await frame.contentWindow.load(way, html);
	return frame.contentWindow;
}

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
		document.body.replaceChildren();
		const turns = [];
		for (const way of WAYS) turns.push({ way, page: await open(way, html(0)), apply: [], layout: [] });
		for (const { page } of turns) await page.timeStart();
		for (let run = 1; run <= runs * 1.2; run++) {
			if (run % 10 === 0) await breath(); // so that the collector has its turn outside of what is timed
			const next = html(run);
			for (const i of turns.keys()) {
				const { way, page, apply, layout } = turns[(i + run) % turns.length];
				const applied = await page.timeApply("shown", next);
				const laidOut = await page.timeLayout();
				if (page.shownHTML() !== next) throw new Error(`${way} shows something else than the ${fragment}`);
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
	async load(rows) {
		await open(MERGE, table(rows, (i) => row(i, 7)));
		// The first frames allocate memory that is not the copy's.
		for (let n = 2; n--; ) await new Promise(requestAnimationFrame);
		return true;
	},
	copy: () => frames[0].timeStart(),
	update: () => frames[0].timeApply("row-50", row(50, 8)),
};

Object.assign(globalThis, { measure, firstCopy });
