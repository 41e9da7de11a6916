// A draft is what the user has entered into one form, as JSON. This module takes it from a form and puts it into another
// rendering of that form. draft_rules.js decides when.

import { isAbandoned } from "../fields/abandoned.js";
import { isSecret, isSecretName, isWithoutMemory, putEntries, saveEntries } from "../fields/entries.js";
import { AUTOSAVES, idOf } from "../fields/errors.js";
import { isTick, SHOWN } from "../fields/fields.js";
import { digest, groupBy } from "../fields/identity.js";
import { hasEntry, notesOf } from "../fields/notes.js";
import { allFieldsOf } from "../fields/snapshot.js";
import { controlsIn, isSubmitted, isUnsent } from "../fields/unsaved.js";
import { restore } from "../fields/values.js";
import { addressNow } from "../page/address.js";
import { alert, formsIn } from "../page/alerts.js";
import { dom } from "../page/dom.js";
import { isHidden, renderedHidden } from "../page/hidden_rendered.js";
import { isBehindModal } from "../page/modal_lookup.js";
import { aboutOf, changes, differences, isAboutSame, postsAlike, recordOf, watchedOf } from "../page/record.js";
import { translate } from "../page/translate.js";
import { changeAlertIn, reportChange } from "./about.js";
import { RESHAPED } from "./adopt.js";
import { trackedFieldsOf, isInUse, settledFieldsOf } from "./tracked.js";
import { takeDefault, takeValues } from "./conflict_resolution.js";
import { showConflicts } from "./conflict.js";
import { belongsTo, controlsOf, EDIT, SHOWS, TOKEN, tokenInputsOf, withoutPrefix } from "./controls.js";
import { overlay, parseShown } from "./overlay.js";
import { expectFiles, namesWithFiles } from "./lost_files.js";
import { missingIn, quote, restoredForms, textsOf } from "./lost_texts.js";
import { keptKeys, userOf } from "./request.js";
import { replaceField, untilShaped } from "./rerender_queue.js";
import { sentStartOf } from "./texts.js";

/** @import { SavedEntry } from "../fields/entries.js" */

/**
 * @typedef {object} Draft
 * @property {string} user for whom its form was rendered, or "" for a guest
 * @property {string} address of its page
 * @property {number} [load] the THIS_LOAD of the document that had its form
 * @property {string} record of its form, or "" for the fields of the page that are in no views.Form
 * @property {string} id of its form
 * @property {number} [twin] how many earlier places of its page have shown the same form
 * @property {import("../page/record.js").About} about with digests in place of the values
 * @property {import("../page/record.js").About} [watched] likewise
 * @property {SavedEntry[]} saved
 * @property {string[]} texts are quoted if they find no place
 * @property {string[]} [files] the names of the fields that had files, which it does not keep
 * @property {[string, string][]} tokens of an edit form, by the names of its fields
 * @property {Record<string, [string, string][] | undefined>} [origins] of its lists that are merged by ids, see Origin.select
 * @property {Rendered} [rendered]
 * @property {Rendered} [spare] of an edit form with the stored rows. It is needed if a row with an entry is not found again.
 * @property {boolean} [hasChanged] its form has asked the user to check it
 * @property {boolean} [isAbandoned] the user has agreed to leave its form, so its texts are not quoted
 * @property {boolean} [isLazy] its form arrives after the page
 * @property {boolean} [isBehindModal] a dialog has covered its form, so a reload was not meant to empty that
 * @property {number} [until] it is due: it returns as soon as a page has its form, and is deleted at this time
 * @property {string} [key] of the submit that has led to a sign-in, which may be stored
 * @property {string} [signOut] the browser's last sign-out before its entries, or "". The store sets it; a page of release 0.7 does not.
 */

/**
 * @typedef {object} Rendered what only the server can show again, of a form that it has rendered with the user's entries
 * @property {string[]} lists in which the user has added, removed or moved rows
 * @property {[string, string][]} values of those lists and of the fields with entries, with their tokens
 * @property {import("./overlay.js").Shown} shown
 */

/** Tells this document from the others that the tab has loaded at the same address. */
export const THIS_LOAD = performance.timeOrigin;

const ROW_TOKEN = "_ls_row";
const STEP = "_ls_step";

/** @type {WeakMap<Element, Draft>} the drafts for which the server is rendering a form */
const onTheirWay = new WeakMap();
/** @type {WeakSet<Element>} the forms that have got a draft, and have not sent it */
export const unsentDrafts = new WeakSet();
/** @type {WeakMap<object, Draft>} the draft whose token each field has got */
const tokenSources = new WeakMap();

/** Returns the name of the field that a control belongs to. A list is one field. @param {string} name */
const fieldOf = (name) => withoutPrefix(name).replace(/\.\d+(\..*|$)/, "");

/**
 * @param {HTMLFormElement} form
 * @param {string} address
 * @param {boolean} [isSigningIn] its submit has led to a sign-in, so it keeps what it has sent, and autocomplete="off"
 *   does not count
 * @param {boolean} [returnsAtOnce] its page is being loaded again, so autocomplete="off" does not count
 * @returns {Draft}
 */
export function takeDraft(form, address, isSigningIn, returnsAtOnce) {
	const waiting = onTheirWay.get(form);
	const isForgotten = (/** @type {Element} */ element) => !isSigningIn && !returnsAtOnce && isWithoutMemory(element);
	const mayKeep = (/** @type {Element} */ control) => !isSecret(control) && !isForgotten(control);
	const isKept = (/** @type {Element} */ control) => mayKeep(control) && (!!isSigningIn || isUnsent(control, form));
	const entries = controlsIn(form).filter((control) => hasEntry(control) && isKept(control));
	const leftOutOf = isSigningIn ? () => "" : sentStartOf;
	const texts = entries.flatMap((entry) => textsOf([entry]).map((text) => text.slice(leftOutOf(entry).length)));
	const isUnsentForm = isSigningIn || !(isSubmitted(form) || dom(form).ariaBusy || isForgotten(form));
	const isRendered = isUnsentForm && dom(form).hasAttribute(RESHAPED);
	const origins = originsOf(form, entries);
	const cells = Object.keys(origins).flatMap((list) => controlsOf(form, list));
	const mayKeepRows = cells.length > 0 && cells.every((cell) => /^(file|hidden)$/.test(cell.type) || mayKeep(cell));
	const needsSpare = isUnsentForm && !isRendered && mayKeepRows;
	return {
		user: userOf(document.documentElement) || userOf(form), // after a refusal, the form can name the next user
		address,
		load: THIS_LOAD,
		record: recordOf(form),
		id: idOf(form),
		twin: twinsBefore(form) || undefined,
		about: digestsOf(aboutOf(form)),
		watched: digestsOf(watchedOf(form)),
		saved: saveEntries(form, "form", isKept, leftOutOf),
		texts: [...(waiting?.texts ?? []), ...texts.filter((text) => text.trim())],
		files: isUnsentForm ? namesWithFiles(form) : undefined,
		tokens: [...new Map([...tokensOf(form), ...(waiting?.tokens ?? [])])],
		origins: waiting?.origins ?? origins,
		spare: waiting?.spare ?? (needsSpare ? takeRendered(form, entries, mayKeep) : undefined),
		rendered: waiting?.rendered ?? (isRendered ? takeRendered(form, entries, mayKeep) : undefined),
		hasChanged: !!changeAlertIn(form),
		isAbandoned: isAbandoned(form),
		isLazy: !!dom(form).closest("[data-ls-lazy]"),
		isBehindModal: isBehindModal(form),
	};
}

/** Reports whether a form can have a draft. Taking one costs more than this. @param {HTMLFormElement} form */
export const isUsed = (form) =>
	onTheirWay.has(form) ||
	dom(form).hasAttribute(RESHAPED) ||
	isInUse(form) ||
	controlsIn(form).some(hasEntry) ||
	namesWithFiles(form).length > 0;

/** @param {HTMLFormElement} form */
function twinsBefore(form) {
	const twins = formsIn(document, idOf(form)).filter((other) => isAboutSame(other, form));
	return Math.max(twins.indexOf(form), 0);
}

/** @param {import("../page/record.js").About} about */
const digestsOf = (about) =>
	Object.fromEntries(Object.entries(about).map(([name, value]) => [name, value && digest(value)]));

/**
 * Returns the tokens of all fields, because a browser can restore a value that an update has set.
 * @param {HTMLFormElement} form
 * @returns {[string, string][]}
 */
function tokensOf(form) {
	if (!dom(form).matches(EDIT)) return [];
	if (isInUse(form)) return [...settledFieldsOf(form)].map(([name, { token }]) => [name, token]);
	return [...tokenInputsOf(form)].map(([name, { value }]) => [name, value]);
}

/** Returns Draft.origins for the lists with entries. @param {HTMLFormElement} form @param {any[]} entries */
function originsOf(form, entries) {
	const names = new Set(entries.map(({ name }) => name ?? ""));
	const lists = new Set([...names].map(fieldOf));
	const fields = entries[0] && dom(form).matches(EDIT) ? [...trackedFieldsOf(form).values()] : [];
	return Object.fromEntries(
		fields
			.filter(({ merges, name }) => merges && lists.has(name))
			.map(({ name, origin, values }) => [name, origin?.select(values, (cell) => names.has(cell)) ?? []]),
	);
}

/**
 * @param {HTMLFormElement} form
 * @param {any[]} entries
 * @param {(control: Element) => boolean} mayKeep
 * @returns {Rendered | undefined}
 */
function takeRendered(form, entries, mayKeep) {
	const shown = parseShown(dom(form).querySelector(SHOWN)?.value);
	// After "Keep mine", a row can have another item than its rendering.
	const moved = allFieldsOf(form).filter((field) => isHidden(field) && field.value !== renderedHidden(field));
	const lists = Object.entries(shown.lists ?? {}).flatMap(([name, { items, rows }]) => {
		const positions = rows.split(" ").flatMap((row) => row.split(".")[1] ?? []);
		const hasMoved = moved.some((field) => belongsTo(field.name, name));
		return positions.length !== items || positions.includes("-1") || hasMoved ? fieldOf(name) : [];
	});
	const changed = new Set([...lists, ...entries.map(({ name }) => fieldOf(name ?? ""))]);
	if (!changed.size) return undefined;
	// The other cells of a row must come with it, and a hidden one names its item.
	const isLeftOut = (/** @type {any} */ field) =>
		isHidden(field) ? isSecretName(field.name) : isSecret(field) || (hasEntry(field) && !mayKeep(field));
	const leftOut = new Set(allFieldsOf(form).flatMap((field) => (isLeftOut(field) ? field.name : [])));
	const isNeeded = (/** @type {string} */ name) =>
		name === ROW_TOKEN ||
		name === STEP ||
		(changed.has(fieldOf(name)) && (name !== withoutPrefix(name) || !leftOut.has(name)));
	const values = [...new FormData(form)].filter(([name, value]) => typeof value === "string" && isNeeded(name));
	return { lists, values: /** @type {[string, string][]} */ (values), shown };
}

/** Reports whether a draft has anything that the user would miss. @param {Draft} draft */
export const hasEntries = ({ saved, texts, rendered, files }) =>
	saved.length > 0 || texts.length > 0 || !!rendered || !!files?.length;

/** Reports whether a form of the shown page would post what the form of a draft did. @param {Element} form @param {Draft} draft */
export const isFormOf = (form, { record, about, address }) =>
	recordOf(form) === record &&
	!differences(digestsOf(aboutOf(form)), about).length &&
	postsAlike(form, address, addressNow());

/** Returns the entries of a draft whose fields do not come from the server. @param {Draft} draft */
export const savedInPlace = ({ saved, rendered }) =>
	saved.filter(({ name }) => !name || !rendered?.lists.includes(fieldOf(name)));

/**
 * Gives a form the entries of its draft, and quotes those that it has no place for. Nothing is sent until the user does that.
 * @param {HTMLFormElement} form
 * @param {Draft} draft
 */
export async function putDraft(form, draft) {
	const { rendered, key } = draft;
	if (key) keptKeys.set(idOf(form), key);
	restoredForms.add(form);
	unsentDrafts.add(form);
	if (draft.hasChanged || changes(draft.watched ?? {}, digestsOf(watchedOf(form))).length) reportChange(form);
	if (draft.files?.length) expectFiles(form, draft.files);
	const lists = rendered?.lists ?? [];
	const unplaced = putEntries(form, savedInPlace(draft), "form");
	putTokens(form, draft);
	const lacking = unplaced.map(({ name = "" }) => fieldOf(name));
	const lackingRows = lacking.filter((name) => draft.origins?.[name]);
	if (rendered) await render(form, draft, rendered, [...lists, ...lacking]);
	else if (draft.spare && lackingRows[0]) await render(form, draft, draft.spare, lackingRows);
	// If a visit has removed the form meanwhile, the draft is in the store again.
	if (!dom(form).isConnected && !onTheirWay.has(form)) return;
	if (!draft.isAbandoned) quote({ form }, missingIn(dom(form).isConnected ? form : null, draft.texts));
	if (key || (dom(form).matches(AUTOSAVES) && !changeAlertIn(form)))
		alert({ form }, translate("This form may not have been sent. Please check your entries and send it again."));
}

/**
 * Has the server render a form with some fields of a draft.
 * @param {HTMLFormElement} form
 * @param {Draft} draft
 * @param {Rendered} rendered
 * @param {string[]} fields
 */
async function render(form, draft, { values, shown }, fields) {
	const before = new Set(allFieldsOf(form));
	onTheirWay.set(form, draft);
	replaceField(form, {
		name: fields[0] ?? "",
		put: (data) => overlay(data, [...fields, ROW_TOKEN, STEP], values, shown),
		isWanted: () => true,
		finish(echo) {
			putValues(form, fields, values);
			const added = allFieldsOf(form).filter((field) => !before.has(field) && !isHidden(field) && !hasEntry(field));
			for (const field of added) if (draft.texts.includes(field.value)) clearDefault(field);
			for (const tracked of trackedFieldsOf(form).values()) {
				if (tracked.merges && fields.includes(tracked.name)) takeList(tracked, draft, new Map(values), echo);
			}
			putTokens(form, draft);
		},
	});
	await untilShaped(form);
	if (dom(form).isConnected) onTheirWay.delete(form);
}

/**
 * Gives a list with ids the tokens of the draft whose rows it has got. Its cells follow updates unless the user has changed them.
 * @param {import("./tracked.js").TrackedField} tracked
 * @param {Draft} draft
 * @param {Map<string, string>} sent the values of the draft
 * @param {Element} echo has those too
 */
function takeList(tracked, draft, sent, echo) {
	const { form, name } = tracked;
	tracked.restore(sent.get(TOKEN + name) ?? tracked.token);
	tracked.shows = sent.get(SHOWS + name) ?? "";
	tracked.readVerdict(echo);
	tokenSources.set(tracked, draft);
	const entered = new Set(draft.saved.map((entry) => entry.name));
	for (const control of controlsOf(form, name)) {
		const isOld = hasEntry(control) && !entered.has(control.name) && notesOf(control).state !== "typed";
		if (isOld) takeValues(form, control.name, echo);
	}
}

/**
 * Gives the controls of some fields the values of a draft, unless the user has changed them meanwhile. An answer does not
 * change the values of the controls that the form had before.
 * @param {HTMLFormElement} form
 * @param {string[]} fields
 * @param {[string, string][]} values
 */
function putValues(form, fields, values) {
	const byName = groupBy(values, ([name]) => name);
	for (const control of allFieldsOf(form)) {
		const isOwn = fields.includes(fieldOf(control.name)) && !isHidden(control) && !isSecret(control);
		if (!isOwn || control.disabled || notesOf(control).state === "typed") continue;
		const sent = byName.get(control.name) ?? [];
		const texts = sent.map(([, text]) => text);
		if (isTick(control)) restore(control, texts.includes(control.value));
		else if (control instanceof HTMLSelectElement) restore(control, texts);
		else if (sent.length) restore(control, sent.splice(0, 1)[0][1]);
	}
}

/** Makes the text that the server has repeated in a new field an entry. @param {any} field */
function clearDefault(field) {
	if (field instanceof HTMLSelectElement || isTick(field)) return;
	takeDefault(field, Object.assign(field.cloneNode(true), { defaultValue: "", value: "" }));
}

/** Notes that the store has the draft for which a form was waiting. @param {Element} form */
export function noteKept(form) {
	queueMicrotask(() => dom(form).isConnected || onTheirWay.delete(form));
}

/**
 * Gives the changed fields of an edit form the tokens on which their entries were made. With the newer tokens of the page,
 * an entry would replace a value that the user has never seen.
 * @param {HTMLFormElement} form
 * @param {Draft} draft
 */
export function putTokens(form, draft) {
	if (!dom(form).matches(EDIT) || !(isInUse(form) || dom(form).hasAttribute(RESHAPED) || draft.files?.length)) return;
	const fields = trackedFieldsOf(form);
	for (const [name, token] of draft.tokens) {
		const tracked = fields.get(name);
		if (!tracked?.isChanged || tokenSources.get(tracked) === draft) continue;
		tracked.restore(token, draft.origins?.[name]);
		tokenSources.set(tracked, draft);
	}
	showConflicts(form);
}
