// The tokens of one submit of an edit form, and what its answer means for the form's bases.

import { idOf } from "../fields/errors.js";
import { formIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { parsePage } from "../page/html.js";
import { renderedIn } from "../page/portals.js";
import { basesOf, receive } from "./bases.js";
import { showConflicts } from "./conflict.js";
import { BASE, belongsTo, EDIT, isLocked, storedOf, tokenInputsOf } from "./controls.js";
import { fetchCopy, PATIENCE, refresh } from "./copy.js";
import { addressOf, ask, encode, headersOf, keyFor } from "./request.js";

/** @import { Base } from "./bases.js" */

/** A submit of another form has no fields here, and the methods do nothing. */
export class Save {
	/**
	 * @type {Map<string, {base: Base, token: string, values: string, isChange: boolean, isGiven: boolean}>} by name.
	 * isGiven: a script has passed the value, which the form does not show.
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
		for (const [name, base] of dom(form).matches(EDIT) ? basesOf(form) : []) {
			const token = String(data.get(BASE + name) ?? "");
			const isGiven = given.some((other) => belongsTo(other, name));
			const isChange =
				!isGiven && !base.hasConflict && (base.isChanged || storedOf(token) !== storedOf(base.newest.token));
			this.choices += base.choices;
			if (token) this.#fields.set(name, { base, token, values: base.values, isChange, isGiven });
		}
	}

	/** Takes the tokens of an equal submit that may be stored, and whose key this one has. @param {Save} earlier */
	repeat(earlier) {
		if (!earlier.#isSent) return;
		for (const [name, field] of this.#fields) field.token = earlier.#fields.get(name)?.token ?? field.token;
		this.#isSent = true;
	}

	/** Notes that renderings may show this submit from now on. */
	begin() {
		for (const { base, isChange } of this.#fields.values()) if (isChange) base.saves.add(this);
	}

	/** Puts the tokens into the data of a request. @param {FormData} data */
	send(data) {
		this.#isSent = true;
		for (const [name, { token }] of this.#fields) data.set(BASE + name, token);
	}

	/**
	 * Bases the form and the submits that wait on the values of this one.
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
		for (const [name, { base, token, values, isChange }] of this.#fields) {
			if (this.#accepted[name]) this.#replace(name, this.#accepted[name], token, later);
			if (status === "unknown" && this.#isSent && isChange) base.unanswered.add(values);
			base.saves.delete(this);
		}
		this.#accepted = {};
	}

	/** Ends an accepted submit. @param {HTMLFormElement} form which shows the commit, if it ever does */
	end(form) {
		for (const { base } of this.#fields.values()) base.saves.delete(this);
		showConflicts(form);
	}

	/** @param {string} name @param {string} old @param {string} token @param {Save[]} later */
	#replace(name, old, token, later) {
		const own = this.#fields.get(name);
		if (!own) return;
		if (isSameBase(own.base.token, old) && !own.isGiven) own.base.advance(token, own.values);
		for (const save of later.filter((save) => !save.#isSent)) {
			const field = save.#fields.get(name);
			if (field?.base === own.base && isSameBase(field.token, old) && (field.isGiven || !own.isGiven))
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
			if (code !== "conflict" || !own || !isSameBase(own.base.token, own.token)) return []; // the user has chosen meanwhile
			if (!found && own.base.token !== own.token) return []; // the token was not valid, and the answer has replaced it
			// A choice must not be about another value until the page shows that.
			own.base.refusal = { found, isUnseen: own.base.refusal?.isUnseen && own.base.refusal.found === found };
			return own.base;
		});
		const mayBeStored = [...this.#fields.values()].some(({ base }) => base.unanswered.size);
		showConflicts(form);
		if (refused[0] || (mayBeStored && !isLive(form))) await loadStored(form, refused);
	}
}

/** @param {string} token @param {string} other */
const isSameBase = (token, other) => storedOf(token) === storedOf(other);

const isLive = (/** @type {Element} */ form) => !!renderedIn(form, "[data-ls]");

/** @param {HTMLFormElement} form @param {Base[]} refused */
async function loadStored(form, refused) {
	const before = refused.map((base) => ({ base, token: base.newest.token, refusal: base.refusal }));
	/** @type {(base: Base) => string | undefined} */
	let tokenOf = (base) => base.received;
	if (isLive(form)) {
		// Only updates change a component, because they have an order. One that comes meanwhile can be newer than the copy.
		const copy = await fetchCopy(form);
		if (!copy) return;
		const unchanged = before.flatMap(({ base, token }) => (base.newest.token === token ? base : []));
		receive(unchanged, copy);
		tokenOf = (base) => tokenInputsOf(copy).get(base.name)?.value;
	} else if (!(await refresh(form))) return;
	const isUnlocked = (/** @type {Base} */ { newest, name }) => isLocked(newest.form, name) && !isLocked(form, name);
	const dependent = refused.filter((base) => !tokenOf(base) || base.newest.hasEntries || isUnlocked(base));
	const echoed = await loadWithEntries(form, dependent);
	for (const { base, refusal } of before) {
		const token = dependent.includes(base) ? echoed.get(base.name)?.value : tokenOf(base);
		if (token && base.refusal === refusal) base.confirm(token);
	}
	showConflicts(form);
}

/**
 * Loads the stored values of fields that only the user's other entries add to a form, or unlock.
 * @param {HTMLFormElement} form
 * @param {Base[]} bases
 * @returns {Promise<Map<string, HTMLInputElement>>} the inputs with the tokens of that rendering
 */
async function loadWithEntries(form, bases) {
	if (!bases.length) return new Map();
	const data = new FormData(form);
	for (const { name } of bases) data.set(`_ls_choice:${name}`, "saved");
	const echo = await fetchEcho(form, data);
	if (!echo) return new Map();
	receive(bases, echo, true);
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
