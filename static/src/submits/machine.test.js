// Explores all states that two forms and three submits can reach. A model of the user knows only what the page shows, and
// a model of the server stores each key once. Each intended submit must be stored once and in order, or be reported.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isBusy, START, step } from "./machine.js";

const FORMS = [0, 1];

const SITES = {
	"one queue": [{ queue: 1 }, { queue: 1 }],
	"a next page": [{ queue: 1 }, { queue: 1, hasNext: true }],
	"two queues": [{ queue: 1, hasNext: true }, { queue: 2 }],
	files: [{ queue: 1, hasFiles: true }, { queue: 1 }],
	"each click counts": [{ queue: 1, counts: true }, { queue: 1 }],
};

// A site gets two submits. With three, these take minutes, and the others have millions of states.
const WITH_THREE = process.env.LOCKSTEP_TEST_FULL === "1" ? ["one queue", "each click counts", "a next page"] : [];

/**
 * The client, the user and the server at one moment.
 *
 * An intent is what the user means as one submit. `told` is its outcome on the page, and `task` what the page is doing
 * for it. `entries` has the text of each form: only the first has a field. `log` is what the server has stored.
 */
class World {
	client = START;
	entries = [0, 0];
	intents = [];
	log = [];
	page = "open";

	constructor(site) {
		this.site = site;
	}

	copy() {
		const { client, page } = this;
		const intents = this.intents.map((intent) => ({ ...intent }));
		return Object.assign(new World(this.site), {
			client,
			page,
			intents,
			entries: [...this.entries],
			log: [...this.log],
		});
	}

	/** Yields the name of each thing that can happen next, with a function that makes it happen to a copy. */
	*events() {
		if (this.page === "gone") return;
		for (const form of FORMS) {
			if (this.meaningOf(form).intent || this.intents.length < this.site.submits)
				yield [`click ${form}`, (w) => w.click(form)];
			const ids = this.intents.filter((one) => one.form === form && one.isOffered).map(({ id }) => id);
			if (ids.length) yield [`send ${ids} again`, (w) => w.dispatch({ type: "resend", ids })];
		}
		yield ["edit", (w) => w.edit()];
		if (this.page === "loading") {
			yield ["page left", (w) => w.leave()];
			yield ["page stays", (w) => w.stay(true)];
			yield ["page is overdue", (w) => w.stay(false)];
		}
		for (const { id, task } of this.intents) {
			for (const [name, run] of Object.entries(TASKS[task] ?? {}))
				yield [`${id}: ${name}`, (w) => run(w, w.intents[id])];
		}
	}

	/** Returns what a click means by S43, S44 and S45. */
	meaningOf(form) {
		if (this.site[form].counts) return {};
		const own = this.intents.filter((intent) => intent.form === form);
		const equal = own.filter((intent) => intent.text === this.entries[form]);
		const position = (intent) => this.client.submits.indexOf(this.submitOf(intent));
		const newest = (intents) => intents.sort((a, b) => position(a) - position(b)).at(-1);
		const first = newest(equal.filter((intent) => intent.isBusy && (intent.isLast || intent.task === "upload")));
		if (first) return { intent: first, isDouble: true };
		const isOpen = (intent) => /unknown|corrected|overdue/.test(intent.told);
		return { intent: newest(equal.filter(isOpen)) ?? newest(own.filter((one) => isOpen(one) && !one.isReset)) };
	}

	click(form) {
		const { queue, hasFiles = false, counts = false } = this.site[form];
		const { intent, isDouble } = this.meaningOf(form);
		const id = this.intents.length;
		const text = this.entries[form];
		if (!intent) this.intents.push({ id, form, text, told: "", task: "", wasLate: hasFiles });
		else if (!isDouble) Object.assign(intent, { text, isReset: false });
		const object = { scope: queue, instance: `actor ${queue}` };
		const click = {
			place: form,
			object,
			content: `${form} ${text}`,
			action: `${form}`,
			key: `key ${id}`,
			doubt: "none",
			needsUpload: hasFiles,
		};
		const [taken] = this.dispatch({ type: "click", id, click, counts }).filter(({ type }) => /take|ignore/.test(type));
		assert.equal(taken.type, isDouble ? "ignore" : "take");
		assert.equal(taken.id, intent?.id ?? id, "the click is taken for another submit");
		if (!isDouble) this.intents[taken.id].isLast = true;
	}

	edit() {
		this.entries[0] = 1 - this.entries[0];
		this.dispatch({ type: "edit", place: 0 });
	}

	leave() {
		this.page = "gone";
		for (const { id, told } of this.intents) assert.ok(told, `the page is gone without an outcome of ${id}`);
	}

	stay(isCertain) {
		this.page = "open";
		for (const intent of this.intents) if (intent.task === "leave" && !isCertain) intent.isOverdue = true;
		for (const intent of this.intents)
			if (intent.task === "redirect") Object.assign(intent, { task: "", isBusy: false });
		this.dispatch({ type: "stay", isCertain });
	}

	submitOf({ id }) {
		return this.client.submits.find((submit) => submit.id === id);
	}

	sharesQueue(a, b) {
		return this.site[a.form].queue === this.site[b.form].queue;
	}

	dispatch(event) {
		const { state, commands } = step(this.client, event);
		this.client = state;
		for (const command of commands) this.perform(command, this.intents[command.id]);
		for (const { type, id } of commands) {
			if (type === "conclude" && /^(redirect|follow)$/.test(this.intents[id].task))
				this.dispatch({ type: "depart", id });
		}
		return commands;
	}

	perform(command, intent) {
		switch (command.type) {
			case "begin":
				for (const other of this.intents) if (other.form === intent.form) other.isOffered = false;
				Object.assign(intent, { told: "", task: "", isBusy: true, isLast: true });
				this.join(intent);
				return;
			case "upload":
			case "post":
				assert.notEqual(this.page, "loading", "a request begins while the page is left");
				intent.task = command.type;
				return;
			case "conclude":
				return this.tell(intent, command);
			case "reset":
				intent.task = "show";
				return;
			case "go":
				this.page = "loading";
				return;
			case "halt":
				this.page = "open";
		}
	}

	join(intent) {
		for (const other of this.intents) if (this.sharesQueue(other, intent)) other.isLast = other === intent;
	}

	/** Checks that an outcome is true, and shows it. */
	tell(intent, { status, wasDoneBefore }) {
		const index = this.log.findIndex(({ id, text }) => id === intent.id && text === intent.text);
		const { reply } = intent;
		const { state, since } = this.submitOf(intent);
		Object.assign(intent, { told: status, task: "show", reply: undefined });
		if (status === "unknown") {
			const isFollowed = reply === "redirect";
			Object.assign(intent, { task: isFollowed ? "follow" : "", isBusy: false, isOffered: !isFollowed, wasLate: true });
		} else if (status === "refused") {
			assert.equal(index, -1, "a stored submit is reported as refused");
			if (reply === "redirect") intent.task = "redirect";
			if (state === "unsettled") Object.assign(intent, { told: "corrected", task: "", isBusy: false });
			else if (reply !== "rejected")
				assert.ok(!this.log.some(({ id }) => id === intent.id), "the key of a stored submit is dropped");
		} else {
			assert.notEqual(index, -1, "an accepted submit is not stored");
			const later = this.log.slice(index + 1).filter(({ id }) => this.sharesQueue(this.intents[id], intent));
			assert.ok(
				wasDoneBefore || intent.was202 || !later.length,
				"a submit seems to follow one that was stored after it",
			);
			if (reply === "accepted" && this.site[intent.form].hasNext && !wasDoneBefore) intent.task = "leave";
			for (const other of since === "submit" ? [] : this.intents) {
				if (other.form !== intent.form || other.isBusy) continue;
				if (other.told === "unknown") other.isReset = true;
				if (/corrected|overdue/.test(other.told)) other.told = "final";
			}
		}
	}

	/** Lets the server handle a request. It returns "new", "repeat", or "used" for a key that has other entries. */
	commit(intent) {
		const { key } = this.submitOf(intent);
		const earlier = this.log.find((row) => row.key === key);
		if (earlier) {
			assert.equal(earlier.id, intent.id, "a key is used for another submit");
			return earlier.text === intent.text ? "repeat" : "used";
		}
		for (const other of this.log.map(({ id }) => this.intents[id])) {
			assert.notEqual(other, intent, "a submit is stored twice");
			assert.ok(intent.wasLate || other.id < intent.id || !this.sharesQueue(other, intent), "the order is wrong");
		}
		this.log.push({ id: intent.id, key, text: intent.text });
		return "new";
	}

	isStored(intent) {
		return this.log.some(({ id, text }) => id === intent.id && text === intent.text);
	}

	reply(intent, reply, isRepeat = false) {
		intent.reply = reply;
		const hasNext = reply === "accepted" && this.site[intent.form].hasNext;
		this.dispatch({ type: "reply", id: intent.id, reply: hasNext ? "next page" : reply, isRepeat });
	}

	lose(intent, thenGiveUp) {
		this.dispatch({ type: "lost", id: intent.id });
		if (thenGiveUp) this.reply(intent, "none");
	}

	/** Checks what must hold at every moment. */
	check() {
		for (const intent of this.page === "gone" ? [] : this.intents) {
			const submit = this.submitOf(intent);
			// A redirect ends with the page, or when another submit has made the page stay.
			if (intent.task === "redirect" && !submit) Object.assign(intent, { task: "", isBusy: false });
			assert.equal(
				!!submit && isBusy(submit),
				intent.isBusy,
				`the form of ${intent.id} is ready too early or too late`,
			);
		}
		const isIdle = this.page === "open" && !this.intents.some(({ task }) => TASKS[task]);
		if (isIdle) assert.ok(!this.intents.some((intent) => intent.isBusy || !intent.told), "a submit waits for nothing");
	}

	/** Returns a text that is equal for states with the same future. It leaves out ids, keys and what has ended. */
	describe() {
		if (this.page === "gone") return "gone";
		const { submits, failed, exit } = this.client;
		const canLeave = this.site.some(({ hasNext }) => hasNext);
		const parts = [
			this.page,
			this.intents.length,
			this.entries[0],
			canLeave && failed.includes(0),
			canLeave && failed.includes(1),
		];
		for (const { id, state, place, isLast, since, doubt, passed, mayLeave, action, needsUpload } of submits) {
			const intent = this.intents[id];
			const { text, task, told, isBusy } = intent;
			parts.push(
				state,
				place,
				text,
				task,
				told,
				place === 0 ? since : since === "submit",
				exit?.id === id && `exit ${exit.isUnderWay}`,
			);
			if (isBusy) parts.push(isLast, intent.isLast, canLeave && mayLeave);
			if (/^(accepted|refused|redirected)$/.test(state) && !intent.isOverdue) continue;
			const rows = this.log.filter((row) => this.sharesQueue(this.intents[row.id], intent));
			const index = rows.findIndex((row) => row.id === id);
			parts.push(doubt, passed, !action, needsUpload, !!intent.isOffered, !!intent.isReset, !!intent.was202);
			if (index >= 0)
				parts.push(
					rows[index].text,
					rows
						.slice(index + 1)
						.map((row) => this.intents[row.id].task === "ask")
						.sort()[0],
				);
			else if (!intent.wasLate)
				parts.push(
					submits.filter((other) => other.id < id).length,
					rows.some((row) => row.id > id),
				);
		}
		return parts.join();
	}
}

/** What can happen to each task of the page. */
const TASKS = {
	upload: {
		uploaded(world, intent) {
			intent.task = "";
			intent.isLast = true;
			world.dispatch({ type: "uploaded", id: intent.id });
		},
		cancelled: (world, intent) => world.reply(intent, "declined"),
		"upload lost": (world, intent) => world.reply(intent, "none"),
	},
	post: {
		answered(world, intent) {
			const result = world.commit(intent);
			world.reply(intent, result === "used" ? "rejected" : "accepted", result === "repeat");
		},
		"answered 202"(world, intent) {
			if (world.log.some(({ id }) => id === intent.id)) return;
			world.commit(intent);
			Object.assign(intent, { task: "ask", was202: true });
			world.dispatch({ type: "stored", id: intent.id });
		},
		// The server looks at the key before it refuses (S34).
		rejected: (world, intent) => world.isStored(intent) || world.reply(intent, "rejected"),
		"wrong fields": (world, intent) => world.isStored(intent) || world.reply(intent, "wrong fields"),
		declined: (world, intent) => world.reply(intent, "declined"),
		redirected: (world, intent) => world.site.some(({ hasNext }) => hasNext) && world.reply(intent, "redirect"),
		"request lost": (world, intent) => world.lose(intent, true),
		"answer lost": (world, intent) => world.commit(intent) && world.lose(intent, true),
		"answer lost, and retried": (world, intent) => world.commit(intent) && world.lose(intent, false),
		"error after the commit": (world, intent) => world.commit(intent) && world.reply(intent, "unclear"),
	},
	ask: {
		handled: (world, intent) => world.reply(intent, "accepted"),
		"rejected by the actor"(world, intent) {
			world.log = world.log.filter(({ id }) => id !== intent.id);
			world.reply(intent, "rejected");
		},
	},
	show: {
		shown(world, intent) {
			if (intent.told === "accepted" && world.submitOf(intent).since === "nothing") world.entries[intent.form] = 0;
			Object.assign(intent, { task: "", isBusy: false });
			if (intent.isOverdue) Object.assign(intent, { told: "overdue", isOverdue: false, isReset: true, wasLate: true });
			world.dispatch({ type: "shown", id: intent.id });
		},
	},
};

/** Visits each state once, the nearest first, so that a failure has the shortest steps. */
function explore(site) {
	const seen = new Set();
	const phases = new Set();
	let frontier = [{ world: new World(site) }];
	while (frontier.length) {
		const reached = [];
		for (const from of frontier) {
			for (const [name, happen] of from.world.events()) {
				const node = { world: from.world.copy(), path: { name, before: from.path } };
				try {
					happen(node.world);
					node.world.check();
				} catch (error) {
					assert.fail(`${error.message}\nafter ${stepsOf(node.path).join(", ")}`);
				}
				if (seen.size === seen.add(node.world.describe()).size) continue;
				for (const { state } of node.world.client.submits) phases.add(state);
				reached.push(node);
			}
		}
		frontier = reached;
	}
	return { states: seen.size, phases };
}

const stepsOf = (path) => (path ? [...stepsOf(path.before), path.name] : []);

for (const [name, site] of Object.entries(SITES)) {
	test(`each submit is stored once and in order, or is reported: ${name}`, (t) => {
		const submits = WITH_THREE.includes(name) ? 3 : 2;
		const { states, phases } = explore(Object.assign(site, { submits }));
		t.diagnostic(`${states} states with ${submits} submits`);
		const expected = ["queued", "sent", "stored", "accepted", "refused", "unknown"];
		if (site.some(({ hasFiles }) => hasFiles)) expected.push("uploading");
		if (site.some(({ hasNext }) => hasNext)) expected.push("leaving", "redirected");
		if (!site[0].counts) expected.push("unsettled");
		assert.deepEqual([...phases].sort(), expected.sort());
	});
}

test("a submit that the server has declined to repeat is sent again only if the user chooses it", () => {
	const click = (id, place, counts) => {
		const facts = { place, object: null, content: `${place}`, action: "add", key: `key ${id}`, doubt: "none" };
		return { type: "click", id, counts, click: { ...facts, needsUpload: false } };
	};
	const declined = [click(1, 1), click(2, 2), { type: "reply", id: 1, reply: "unclear", needsUser: true }];
	const state = declined.reduce((before, event) => step(before, event).state, START);
	const begunBy = (event) => step(state, event).commands.flatMap(({ type, id }) => (type === "begin" ? id : []));
	assert.deepEqual(begunBy({ type: "resend", ids: [1] }), [1, 2]);
	assert.deepEqual(begunBy(click(3, 1)), [1, 2]);
	assert.deepEqual(begunBy({ type: "resend", ids: [2] }), [2]);
	assert.deepEqual(begunBy(click(3, 2)), [2]);
	assert.deepEqual(begunBy(click(3, 1, true)), [3]);
});

test("a dialog with an address sends no submit after one that leads away, unless that may have been posted", () => {
	const click = (id, more) => {
		const facts = { place: 1, object: null, content: `text ${id}`, action: "add", key: `key ${id}`, doubt: "none" };
		return { type: "click", id, counts: false, click: { ...facts, needsUpload: false, opening: 1, ...more } };
	};
	const accept = { type: "reply", id: 1, reply: "next page", leadsAway: true };
	/** Returns what becomes of the second submit. */
	const fateAfter = (...events) => {
		let state = START;
		const commands = [click(1), ...events].flatMap((event) => {
			const next = step(state, event);
			state = next.state;
			return next.commands;
		});
		return commands.find(({ type, id }) => id === 2 && /post|drop/.test(type))?.type;
	};
	assert.equal(fateAfter(click(2), accept), "drop");
	assert.equal(fateAfter(accept, click(2)), "drop");
	assert.equal(fateAfter(click(2), { ...accept, reply: "accepted" }), "drop");
	assert.equal(fateAfter(click(2, { needsUpload: true }), accept, { type: "uploaded", id: 2 }), "drop");
	assert.equal(fateAfter({ type: "stored", id: 1 }, click(2), accept), "drop");
	assert.equal(
		fateAfter(click(2), { type: "reply", id: 1, reply: "none" }, { type: "resend", ids: [1] }, accept),
		"drop",
	);

	assert.equal(fateAfter(click(2), { ...accept, leadsAway: false }), "post");
	assert.equal(fateAfter(click(2, { action: "other button" }), accept), "post");
	assert.equal(fateAfter(click(2, { opening: 2 }), accept), "post");
	assert.equal(fateAfter(click(2, { doubt: "other entries" }), accept), "post");
	assert.equal(fateAfter(accept, click(2, { doubt: "other entries" })), "post");
	assert.equal(fateAfter(accept, { type: "stay", isCertain: true }, { type: "shown", id: 1 }, click(2)), "post");
});
