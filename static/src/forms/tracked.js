// Tracks the token of each field of an edit form: that of the rendering on which the user began to edit it.
//
// One rule moves a token: if a field shows what the newest rendering shows, it has the token of that rendering. So a
// field with an entry keeps its token, and so does one that shows an outdated value. Apart from that, only the user's
// own save and the user's choice in a conflict replace it. A newer token for the same stored value is as good as the old
// one, and says which choices are disabled now.
//
// A list whose rows have ids follows that rule by cell: it takes the token of a rendering that it shows, unless that has
// changed a cell with an entry. If the list keeps the user's rows instead, the server finds the disputes.

import { isField, isTick, nameOf } from "../fields/fields.js";
import { isLockedMember } from "../fields/groups.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { allFieldsOf } from "../fields/snapshot.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { RESHAPED } from "./adopt.js";
import { controlsOf, copyAsRendered, isLocked, storedOf, tokenInputsOf, valuesOf } from "./controls.js";
import { idNameOf, Origin } from "./list_cells.js";
import { awaitsRemoval } from "./rerender_queue.js";

/** @import { Rendering } from "./controls.js" */

/** @type {WeakMap<Element, Map<string, TrackedField>>} by form, and by the name of the field */
const byForm = new WeakMap();
/** @type {WeakMap<Element, TrackedField>} an update can move a control with its entry into another form element */
const byControl = new WeakMap();

/** Reports whether the server merges a field by its elements, which has no conflicts. @param {string} token */
const isSet = (token) => token.includes("*~");

export class TrackedField {
	/** @type {Set<object>} the open submits that change the field. A rendering can be from before or after each. */
	saves = new Set();
	/** @type {Set<string>} the values of submits whose answer was lost */
	unanswered = new Set();
	/**
	 * @type {{found?: string, isUnseen?: boolean} | undefined} the server has reported a conflict for this token. found is
	 * its token for the stored value. isUnseen: no rendering has a token for that value.
	 */
	refusal;
	/**
	 * @type {{token: string, message?: Element, names?: string[]} | undefined} the server has found disputes in a list. Both answers to them
	 * use this token. names are those of the cells and rows.
	 */
	verdict;
	/** The token of the rendering that the untouched cells of a list show, if that has come after its own. */
	shows = "";
	/** How often the user has kept their entry in a conflict. */
	choices = 0;
	/** @type {Set<string>} the stored values that the user has replaced, although a rendering can still show them */
	#replaced = new Set();
	/** @type {string | undefined} what the field showed before a change by the page that is under way */
	#before;
	/** @type {Rendering | undefined} the newest rendering at the time of the last echo */
	#beforeEcho;
	/** What the field showed when it got its token. */
	#original = "";
	/** @type {Origin | undefined} the same by cell, for a list that is merged by ids. A verdict's token has none. */
	origin;

	/** @param {HTMLFormElement} form @param {string} name @param {Rendering} rendering that the page has */
	constructor(form, name, rendering) {
		this.form = form;
		this.action = attribute(form, "action");
		this.name = name;
		/** What a request sends. */
		this.token = rendering.token;
		/** What the hidden input had at the last look. */
		this.inPage = rendering.token;
		/** @type {string | undefined} the token in the last rendering that was received, which can lack the field */
		this.received = undefined;
		this.newest = rendering;
		this.#begin(rendering.values);
	}

	/** @param {string} values that the field's token stands for, or "" if they are not known */
	#begin(values) {
		this.#original = values;
		this.origin = values && idNameOf(this.token) ? new Origin(this.name, this.token, values) : undefined;
	}

	/** What the field shows. */
	get values() {
		return valuesOf(this.form, this.name);
	}

	/** Reports whether the user has changed the field. Removed rows and web components have no entries. */
	get isChanged() {
		const controls = controlsOf(this.form, this.name);
		if (controls.some((control) => hasEntry(control) || notesOf(control).awaitsFile)) return true;
		return (dom(this.form).hasAttribute(RESHAPED) || !controls.every(isField)) && this.values !== this.#original;
	}

	/** Reports whether the newest rendering is about another stored value than the token. */
	get #isOvertaken() {
		return storedOf(this.newest.token) !== storedOf(this.token);
	}

	/** Reports whether the newest rendering is older than the token. */
	get #isAhead() {
		return this.#isOvertaken && this.#replaced.has(storedOf(this.newest.token));
	}

	/** Reports whether the field is a list that the server merges by row and by cell. */
	get merges() {
		return !!idNameOf(this.token) && !!idNameOf(this.newest.token);
	}

	/** The disputed cells of a list that shows the newest rendering and lacks its token, or undefined. See Origin. */
	get disputes() {
		const { newest } = this;
		const isShown = this.merges && this.#isOvertaken && storedOf(this.inPage) === storedOf(newest.token);
		if (!isShown || this.#isAhead || (this.saves.size && !this.refusal)) return undefined;
		return this.origin?.findDisputes(this.values, newest.values, (cell) => controlsOf(this.form, cell).some(hasEntry));
	}

	/** Reports whether the user has to choose between their entry and the newest rendering. */
	get hasConflict() {
		if (this.verdict?.message || this.disputes?.length) return true;
		const serverDecides = this.saves.size || this.merges || isSet(this.token);
		const isByOther = this.#isOvertaken && !this.#isAhead && (!serverDecides || !!this.refusal);
		return (
			(isByOther || !!this.refusal?.isUnseen) &&
			this.values !== this.newest.values &&
			(!!this.refusal || this.isChanged) &&
			// The token of a locked field allows no change. After a refusal, Save loads one for the unlocked field.
			(!isLocked(this.newest.form, this.name) || isLocked(this.form, this.name))
		);
	}

	/** Notes that an update or a reset is about to change the field, and not the user. */
	expectChange() {
		this.#before ??= this.values;
	}

	/** Takes the token of the newest rendering if the field shows that, or if that shows a submit without an answer. */
	settle() {
		const { values, newest } = this;
		const isSetByPage = this.#before !== undefined && this.#before !== values;
		const mayBeOlder = this.saves.size > 0 || this.#isAhead;
		const isOwnSave = this.#isOvertaken && !this.#isAhead && this.unanswered.has(newest.values);
		this.#before = undefined;
		// A click on Remove is about the rows that the user has seen, so it is an entry before its answer shows it.
		const isCurrent = values === newest.values || (!mayBeOlder && this.disputes?.length === 0 && this.#allowsEntries);
		const showsNewest = isCurrent && !awaitsRemoval(this.form, this.name);
		if (isOwnSave || (showsNewest && (isSetByPage || !mayBeOlder))) this.#takeNewest();
		else if (this.#canFollow) this.token = newest.token;
		if (!mayBeOlder) this.#replaced.clear();
	}

	#takeNewest() {
		if (this.#isOvertaken) this.unanswered.clear();
		// An update is rendered without the entries that have locked or unlocked a field, so an amended token stays.
		if (this.#isOvertaken || !dom(this.form).hasAttribute(RESHAPED)) this.token = this.newest.token;
		this.#begin(this.newest.values);
		this.shows = "";
		this.refusal = undefined;
		this.verdict = undefined;
	}

	/**
	 * Takes note of the disputes that an echo shows for a list. An echo for an earlier token says nothing about them.
	 * @param {Element} echo
	 */
	readVerdict(echo) {
		const token = tokenInputsOf(echo).get(this.name)?.value ?? "";
		if (storedOf(token) !== storedOf(this.token)) return;
		const view = `[data-ls-parts][data-ls-conflict="${CSS.escape(this.name)}"]`;
		const [message, input] = all(echo, `${view} > :is(span,input)`);
		if (this.verdict && !message) this.refusal = undefined;
		this.verdict = message && { token: input.value, message, names: JSON.parse(message.parentNode.dataset.lsParts) };
	}

	/**
	 * Takes the token of an echo if it is about the same stored value. The entries can have locked or unlocked the field,
	 * or have added a button with another address. A field that is or was locked can also get a newer value with its token.
	 * @param {string} token
	 * @param {Element} echo which the form is about to show
	 */
	amend(token, echo) {
		this.#beforeEcho = this.newest;
		const values = valuesOf(echo, this.name);
		const isList = controlsOf(echo, this.name)[0]?.name !== this.name;
		if (storedOf(token) === storedOf(this.token)) this.token = token;
		else if (!isList && values !== this.values)
			queueMicrotask(() => values === this.values && this.advance(token, values));
	}

	/**
	 * Reports whether the token of the newest rendering can replace another one for the same stored value, to say which
	 * choices are disabled now. It cannot if that rendering locks an entry, or is older than an echo.
	 */
	get #canFollow() {
		const { form, newest } = this;
		if (this.token === newest.token || this.#isOvertaken || newest === this.#beforeEcho) return false;
		return !dom(form).hasAttribute(RESHAPED) && this.#allowsEntries;
	}

	/** Reports whether the newest rendering lets the user change each control that has an entry. */
	get #allowsEntries() {
		const { form, name, newest } = this;
		const keyOf = (/** @type {any} */ control) => JSON.stringify([nameOf(control), isTick(control) && control.value]);
		const open = new Set(
			controlsOf(newest.form, name).flatMap((control) => (isLockedMember(control) ? [] : keyOf(control))),
		);
		const entries = controlsOf(form, name).filter(hasEntry);
		return entries.every((control) => open.has(keyOf(control)));
	}

	/** Takes a token for a value that is newer than the page may show. @param {string} token @param {string} values */
	advance(token, values) {
		this.#replaced.add(storedOf(this.token));
		this.#replaced.delete(storedOf(token));
		this.unanswered.clear();
		this.token = token;
		this.#begin(values);
		this.refusal = undefined;
		this.verdict = undefined;
	}

	/**
	 * Takes the token of a draft, whose entries the form has got.
	 * @param {string} token
	 * @param {[string, string][]} [cells] the result of Origin.select
	 */
	restore(token, cells) {
		if (storedOf(token) !== storedOf(this.inPage)) {
			this.shows = this.inPage;
			this.origin = cells && new Origin(this.name, token, new Map(cells));
		}
		this.token = token;
	}

	/** Takes the token of the newest rendering if a reset has returned to that, even if it is older than an own save. */
	reset() {
		if (this.values === this.newest.values) this.#takeNewest();
		else if (this.merges) this.advance(this.inPage, this.values); // a choice has left the defaults as they were
	}

	/**
	 * Ends a conflict, because the user has seen the newest rendering and has chosen.
	 * @param {string} [token] that the server has made for the choice
	 */
	resolve(token) {
		this.choices++;
		if (token) return this.advance(token, "");
		this.shows = "";
		const found = this.refusal?.isUnseen && this.refusal.found;
		this.advance(found || this.newest.token, this.newest.values);
		if (found) this.#replaced.add(storedOf(this.newest.token));
	}

	/**
	 * Takes note of a rendering that was made after a refusal, and is therefore not older than any own save. If it is
	 * about the value of the token, the template shows a transformed value, and no rendering has a token that is accepted.
	 * @param {string} token of that rendering
	 */
	confirm(token) {
		if (storedOf(token) === storedOf(this.newest.token)) this.#replaced.delete(storedOf(token));
		if (this.refusal) this.refusal.isUnseen = !!this.refusal.found && storedOf(token) === storedOf(this.token);
	}
}

/** Reports whether the fields of a form can show anything else than its hidden tokens say. @param {Element} form */
export const isInUse = (form) =>
	byForm.has(form) || dom(form).contains(document.activeElement) || allFieldsOf(form).some(hasEntry);

/**
 * Returns the fields of an edit form. A rendering that the page has got without `receive` is read from the page.
 * @param {HTMLFormElement} form
 * @returns {Map<string, TrackedField>} by the names of the fields
 */
export function trackedFieldsOf(form) {
	const known = byForm.get(form);
	const read = readerOf(form);
	/** @type {Map<string, TrackedField>} */
	const fields = new Map();
	for (const [name, { value: token }] of tokenInputsOf(form)) {
		const controls = controlsOf(form, name);
		const candidates = [known?.get(name), ...controls.map((control) => byControl.get(control))];
		const tracked =
			candidates.find((one) => one?.name === name && one.action === attribute(form, "action")) ??
			new TrackedField(form, name, read(name, token));
		if (![tracked.inPage, tracked.received, tracked.newest.token].includes(token)) tracked.newest = read(name, token);
		if (storedOf(tracked.inPage) !== storedOf(token)) tracked.shows = token;
		tracked.inPage = token;
		tracked.form = form;
		for (const control of controls) byControl.set(control, tracked);
		fields.set(name, tracked);
	}
	byForm.set(form, fields);
	return fields;
}

/** Returns the fields of an edit form, with their tokens for what it shows now. @param {HTMLFormElement} form */
export function settledFieldsOf(form) {
	const fields = trackedFieldsOf(form);
	for (const tracked of fields.values()) tracked.settle();
	return fields;
}

/**
 * Takes note of the newest rendering of some fields.
 * @param {Iterable<TrackedField>} fields
 * @param {Element} fresh their form, rendered from the stored record
 * @param {boolean} [hasEntries] the other fields of fresh have the user's entries
 */
export function receive(fields, fresh, hasEntries = false) {
	const inputs = tokenInputsOf(fresh);
	const read = readerOf(fresh);
	for (const tracked of fields) {
		const token = inputs.get(tracked.name)?.value;
		tracked.received = token;
		if (!token || token === tracked.newest.token) continue;
		const fitsBetter = tracked.newest.hasEntries && !hasEntries && dom(tracked.form).hasAttribute(RESHAPED);
		if (fitsBetter && storedOf(token) === storedOf(tracked.newest.token)) continue;
		tracked.newest = { ...read(tracked.name, token), hasEntries };
	}
}

/** Returns a function that reads the rendering of a field. It copies the form at most once. @param {Element} form */
function readerOf(form) {
	/** @type {HTMLFormElement | undefined} */
	let copy;
	return (/** @type {string} */ name, /** @type {string} */ token) => {
		copy ??= copyAsRendered(form);
		return { token, values: valuesOf(copy, name), form: copy };
	};
}
