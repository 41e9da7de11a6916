// Lets a random script change pages with data-ls-merge between random updates, and shrinks the cases that fail.

import { morph, parsePage, remember } from "./lockstep.js";
import { Dice, Server } from "./merge_model.js";
import { Oracle, Violation } from "./merge_oracle.js";
import { ACTIONS, Script } from "./merge_script.js";

const EVENTS = ["lockstep:added", "lockstep:removing"];

const parse = (html) => parsePage(html).body.firstElementChild;

/** Ways to apply a rendering. All but the first are wrong, and show that the oracle notices that. */
const UPDATES = {
	merge: (root, fresh) => morph(root, fresh),
	ignore() {},
	forgetBase(root, fresh) {
		remember(root);
		morph(root, fresh);
	},
	double(root, fresh) {
		morph(root, fresh);
		root.append(...root.cloneNode(true).childNodes);
	},
	silence(root, fresh) {
		const stop = (event) => event.stopPropagation();
		addEventListener("lockstep:removing", stop, true);
		morph(root, fresh);
		removeEventListener("lockstep:removing", stop, true);
	},
};

/** @typedef {{number: number, kind: string}} Step its kind is "grow", "server", "update" or an action of the script */

/** Returns the steps of a case. Each case uses a few kinds of actions, so that they meet often. @returns {Step[]} */
function plan(seed, allowed) {
	const dice = new Dice(seed, 0);
	const actions = Array.from({ length: 1 + dice.below(5) }, () => dice.pick(allowed));
	const some = (least, more, kind) => Array.from({ length: least + dice.below(more + 1) }, kind);
	const kinds = some(3, 7, () => "grow");
	for (let round = 0; round < 3; round++) {
		kinds.push(...some(0, 5, () => dice.pick(actions)), ...some(1, 3, () => "server"), "update");
	}
	return kinds.map((kind, i) => ({ number: i + 1, kind }));
}

/** Runs the steps of a case. Returns the rule that it breaks with a report, or undefined. */
async function run(seed, steps, update, totals) {
	const server = new Server();
	for (const { number, kind } of steps) if (kind === "grow") server.add(new Dice(seed, number));
	let from = server.render();
	const root = document.importNode(parse(from.html), true);
	const portal = document.createElement("aside");
	document.body.replaceChildren(root, portal);
	remember(root);
	const script = new Script(root, portal);
	const lines = [`server ${from.html}`];
	for (const { number, kind } of steps) {
		if (kind === "server") server.change(new Dice(seed, number));
		else if (ACTIONS.includes(kind)) lines.push(`script ${script.run(kind, new Dice(seed, number))}`);
		if (number % 4) await null; // most actions are reported to observers alone
		if (kind !== "update") continue;
		const to = server.render();
		lines.push(`page   ${document.body.innerHTML}`, `server ${to.html}`);
		const oracle = new Oracle(from, to, script);
		for (const type of EVENTS) document.addEventListener(type, oracle);
		try {
			await update(root, parse(to.html)); // lockstep:added comes in a microtask
			oracle.check(totals);
		} catch (error) {
			const what = error instanceof Violation ? error.message : `${error}\n${error.stack}`;
			lines.push(`got    ${document.body.innerHTML}`);
			return { rule: error.rule ?? String(error), report: [`seed ${seed}: ${what}`, ...lines].join("\n") };
		} finally {
			for (const type of EVENTS) document.removeEventListener(type, oracle);
		}
		from = to;
	}
}

/** Leaves out steps as long as the case breaks the same rule. Returns the failure with the script's remaining actions. */
async function shrink(seed, steps, update, failure) {
	for (let length; length !== steps.length; ) {
		length = steps.length;
		for (const step of steps.toReversed()) {
			const fewer = steps.filter((other) => other !== step);
			const other = await run(seed, fewer, update, { changes: 0, kept: 0 });
			if (other?.rule === failure.rule) [steps, failure] = [fewer, other];
		}
	}
	const actions = new Set(steps.map(({ kind }) => kind).filter((kind) => ACTIONS.includes(kind)));
	return { ...failure, actions: [...actions].sort().join(", ") };
}

/**
 * Runs the cases of these seeds. Returns the shortest report for each broken rule and set of actions, and how many
 * changes of the server and of the script were checked.
 */
export async function runCases(from, count, actions = ACTIONS) {
	const totals = { problems: {}, failed: 0, changes: 0, kept: 0 };
	for (let seed = from; seed < from + count; seed++) {
		const steps = plan(seed, actions);
		const failure = await run(seed, steps, UPDATES.merge, totals);
		if (!failure) continue;
		totals.failed++;
		const { rule, actions: left, report } = await shrink(seed, steps, UPDATES.merge, failure);
		const name = `${rule} after ${left || "no action"}`;
		if (!(totals.problems[name]?.length < report.length)) totals.problems[name] = report;
	}
	return totals;
}

/** Returns the rules that a wrong way to update breaks in the first cases. @param {keyof UPDATES} way */
export async function rulesBrokenBy(way) {
	const rules = new Set();
	for (let seed = 1; seed <= 25; seed++) {
		const failure = await run(seed, plan(seed, ACTIONS), UPDATES[way], { changes: 0, kept: 0 });
		if (failure) rules.add(failure.rule);
	}
	return [...rules].sort();
}
