// The tokens of one submit of an edit form, and what its answer means for those of the form.

import { idOf } from "../fields/errors.js";
import { formIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { parsePage } from "../page/html.js";
import { trackedFieldsOf, receive } from "./tracked.js";
import { showConflicts } from "./conflict.js";
import { SHOWS, TOKEN, belongsTo, EDIT, isLocked, storedOf, tokenInputsOf } from "./controls.js";
import { fetchCopy, isLive, PATIENCE, refresh } from "./copy.js";
import { idNameOf } from "./list_cells.js";
import { addressOf, ask, encode, headersOf, keyFor } from "./request.js";

/** @import { TrackedField } from "./tracked.js" */

/** A submit of another form has no fields here, and the methods do nothing. */
export class Save {
	/**
	 * @type {Map<string, {tracked: TrackedField, token: string, shows: unknown, values: string, isChange: boolean, isGiven: boolean}>}
	 * by name. isGiven: a script has passed the value, which the form does not show.
	 */
	#fields = new Map();
	/** @type {Record<string, string>} the tokens that the server has made for the submitted values */
	#accepted = {};
	/** A submit with the same entries is another one if the user has kept one of them in a conflict since. */
	choices = 0;
	#isSent = false; // from then on its tokens stay, because a repeat must have the same data

	/**
	 * @param {HTMLFormElement} form
	 * @param {FormData} data of the form, with the tokens
	 * @param {string[]} given the names whose values do not come from the form
	 */
	constructor(form, data, given) {
		for (const [name, tracked] of dom(form).matches(EDIT) ? trackedFieldsOf(form) : []) {
			const token = String(data.get(TOKEN + name) ?? "");
			const isGiven = given.some((other) => belongsTo(other, name));
			const isChange =
				!isGiven && !tracked.hasConflict && (tracked.isChanged || storedOf(token) !== storedOf(tracked.newest.token));
			this.choices += tracked.choices;
			const shows = data.get(SHOWS + name);
			if (token) this.#fields.set(name, { tracked, token, shows, values: tracked.values, isChange, isGiven });
		}
	}

	/** Takes the tokens of an equal submit that may be stored, and whose key this one has. @param {Save} earlier */
	repeat(earlier) {
		if (!earlier.#isSent) return;
		for (const [name, field] of this.#fields) {
			const { token, shows } = earlier.#fields.get(name) ?? field;
			Object.assign(field, { token, shows });
		}
		this.#isSent = true;
	}

	/** Notes that renderings may show this submit from now on. */
	begin() {
		for (const { tracked, isChange } of this.#fields.values()) if (isChange) tracked.saves.add(this);
	}

	/** Puts the tokens into the data of a request. @param {FormData} data */
	send(data) {
		this.#isSent = true;
		for (const [name, { token, shows }] of this.#fields) {
			data.set(TOKEN + name, token);
			if (idNameOf(token)) data.set(SHOWS + name, String(shows ?? ""));
		}
	}

	/**
	 * Gives the form and the submits that wait the tokens for the values of this one.
	 * @param {Record<string, string>} tokens from the answer
	 * @param {Save[]} later the submits that were made after it
	 */
	accept(tokens, later) {
		for (const [name, { token }] of this.#fields) {
			if (tokens[name] && !this.#accepted[name]) this.#replace(name, token, tokens[name], later);
		}
		this.#accepted = tokens;
	}

	/**
	 * Ends a submit that was not accepted. The server can refuse one that it has stored and answered with 202.
	 * @param {"refused" | "unknown"} status
	 * @param {Save[]} later
	 */
	fail(status, later) {
		for (const [name, { tracked, token, values, isChange }] of this.#fields) {
			if (this.#accepted[name]) this.#replace(name, this.#accepted[name], token, later);
			if (status === "unknown" && this.#isSent && isChange) tracked.unanswered.add(values);
			tracked.saves.delete(this);
		}
		this.#accepted = {};
	}

	/** Ends an accepted submit. @param {HTMLFormElement} form which shows the commit, if it ever does */
	end(form) {
		for (const { tracked } of this.#fields.values()) tracked.saves.delete(this);
		showConflicts(form);
	}

	/** @param {string} name @param {string} old @param {string} token @param {Save[]} later */
	#replace(name, old, token, later) {
		const own = this.#fields.get(name);
		if (!own) return;
		if (isSameStored(own.tracked.token, old) && !own.isGiven) own.tracked.advance(token, own.values);
		for (const save of later.filter((save) => !save.#isSent)) {
			const field = save.#fields.get(name);
			if (field?.tracked === own.tracked && isSameStored(field.token, old) && (field.isGiven || !own.isGiven))
				field.token = token;
		}
	}

	/**
	 * Shows the conflicts of a refusal. The stored values come from a fresh copy of the page. A live component shows
	 * them earlier if it has them, but its updates can be late.
	 * @param {HTMLFormElement} form
	 * @param {{field: string, code: string, base?: string}[]} wrong the fields of the answer
	 */
	async showRefusal(form, wrong) {
		const refused = wrong.flatMap(({ field, code, base: found }) => {
			const own = this.#fields.get(field);
			if (code !== "conflict" || !own || !isSameStored(own.tracked.token, own.token)) return []; // the user has chosen meanwhile
			if (!found && own.tracked.token !== own.token) return []; // the token was not valid, and the answer has replaced it
			// A choice must not be about another value until the page shows that.
			own.tracked.refusal = { found, isUnseen: own.tracked.refusal?.isUnseen && own.tracked.refusal.found === found };
			if (found && idNameOf(found)) own.tracked.verdict ??= { token: found };
			return own.tracked;
		});
		const mayBeStored = [...this.#fields.values()].some(({ tracked }) => tracked.unanswered.size);
		showConflicts(form);
		if (refused[0] || (mayBeStored && !isLive(form))) await loadStored(form, refused);
	}
}

/** @param {string} token @param {string} other */
const isSameStored = (token, other) => storedOf(token) === storedOf(other);

/** @param {HTMLFormElement} form @param {TrackedField[]} refused */
async function loadStored(form, refused) {
	const before = refused.map((tracked) => ({ tracked, token: tracked.newest.token, refusal: tracked.refusal }));
	/** @type {(tracked: TrackedField) => string | undefined} */
	let tokenOf = (tracked) => tracked.received;
	if (isLive(form)) {
		// Only updates change a component, because they have an order. One that comes meanwhile can be newer than the copy.
		const copy = await fetchCopy(form);
		if (!copy) return;
		const unchanged = before.flatMap(({ tracked, token }) => (tracked.newest.token === token ? tracked : []));
		receive(unchanged, copy);
		tokenOf = (tracked) => tokenInputsOf(copy).get(tracked.name)?.value;
	} else if (!(await refresh(form))) return;
	const isUnlocked = (/** @type {TrackedField} */ { newest, name }) =>
		isLocked(newest.form, name) && !isLocked(form, name);
	const dependent = refused.filter((tracked) => !tokenOf(tracked) || tracked.newest.hasEntries || isUnlocked(tracked));
	const echoed = await loadWithEntries(form, dependent);
	for (const { tracked, refusal } of before) {
		const token = dependent.includes(tracked) ? echoed.get(tracked.name)?.value : tokenOf(tracked);
		if (token && tracked.refusal === refusal) tracked.confirm(token);
	}
	// The form of an automatic save has not shown the page of its refusal.
	const unnamed = refused.filter((tracked) => tracked.verdict && !tracked.verdict.message && !tracked.disputes?.length);
	const echo = unnamed[0] && (await fetchEcho(form, new FormData(form)));
	if (echo) for (const tracked of unnamed) tracked.readVerdict(echo);
	showConflicts(form);
}

/**
 * Loads the stored values of fields that only the user's other entries add to a form, or unlock.
 * @param {HTMLFormElement} form
 * @param {TrackedField[]} fields
 * @returns {Promise<Map<string, HTMLInputElement>>} the inputs with the tokens of that rendering
 */
async function loadWithEntries(form, fields) {
	if (!fields.length) return new Map();
	const data = new FormData(form);
	for (const { name } of fields) data.set(`_ls_choice:${name}`, "saved");
	const echo = await fetchEcho(form, data);
	if (!echo) return new Map();
	receive(fields, echo, true);
	return tokenInputsOf(echo);
}

/**
 * Has the server render a form with some entries, without a submit.
 * @param {HTMLFormElement} form
 * @param {FormData} data
 * @returns {Promise<HTMLFormElement | null>}
 */
async function fetchEcho(form, data) {
	data.set("ls:render", "update");
	data.set("_ls_key", keyFor(form));
	const options = { headers: headersOf(data), body: encode(data), signal: AbortSignal.timeout(PATIENCE) };
	const answer = await ask(addressOf(form), options)
		.then((response) => response.json())
		.catch(() => {});
	return answer?.page && !answer.error ? formIn(parsePage(answer.page), idOf(form)) : null;
}
