// Carries out the user's choice in a conflict.

import { entered, isField, isTick, nameOf, SHOWN, STORED_FILE } from "../fields/fields.js";
import { groupBy } from "../fields/identity.js";
import { discardEntry, hasEntry, notesOf } from "../fields/notes.js";
import { hasSent } from "../fields/sent.js";
import { isChangedSince, snapshotOf } from "../fields/snapshot.js";
import { restore, setDefault } from "../fields/values.js";
import { baseOf, tie } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden } from "../page/hidden_rendered.js";
import { attribute } from "../page/html.js";
import { rebuildWholes } from "../updates/whole.js";
import { CONFLICT, focusField, showConflicts } from "./conflict.js";
import { TOKEN, controlsOf, storedOf, textsOf, tokenInputsOf } from "./controls.js";
import { idNameOf } from "./list_cells.js";
import { overlay, parseShown } from "./overlay.js";
import { awaitsRows, isYielding, replaceField } from "./rerender_queue.js";

/** @import { TrackedField } from "./tracked.js" */
/** @import { Rendering } from "./controls.js" */

/** Lets the next submit replace the stored value that the user has seen. @param {TrackedField} tracked */
export function keepMine(tracked) {
	const { form, name, newest, disputes, verdict } = tracked;
	if (!disputes?.length && !verdict) {
		const chosen = controlsOf(form, name).find((control) => control.checked);
		// After a reset, the field must show the value of its new token.
		for (const [control, saved] of pairControls(form, name, newest.form)) {
			if (isField(control)) takeDefault(control, saved);
		}
		if (chosen) chosen.checked = true; // the new default of another radio button has unchecked it
	}
	tracked.resolve(disputes?.length ? undefined : verdict?.token);
	finish(tracked, disputes?.length ? disputes.map((cell) => cell.name) : verdict?.names);
}

/**
 * Makes a value an entry if the user has returned to it after a submit, and the newest rendering shows that submit. The
 * field has its old default, so an update would take it for untouched.
 * @param {TrackedField} tracked
 */
export function keepTakenBack(tracked) {
	if ((!tracked.saves.size && !tracked.unanswered.size) || tracked.values === tracked.newest.values) return;
	for (const [control, saved] of pairControls(tracked.form, tracked.name, tracked.newest.form)) {
		if (!isField(control) || hasEntry(control) || notesOf(control).state === "untouched") continue;
		if (hasSent(control, entered(saved))) takeDefault(control, saved);
	}
}

/** Replaces the user's entry by the stored value, in a list with ids only where the two are disputed. @param {TrackedField} tracked */
export function useSaved(tracked) {
	const { form, name, newest, disputes, verdict } = tracked;
	if (disputes?.length) {
		for (const cell of disputes) takeValues(form, cell.name, newest.form, cell.savedName);
		tracked.resolve();
		return finish(
			tracked,
			disputes.map((cell) => cell.name),
		);
	}
	if (verdict?.message) return yieldDisputes(tracked, verdict.token);
	if (rowsAndOptionsOf(form, name) === rowsAndOptionsOf(newest.form, name) && !awaitsRows(form, name))
		return takeSaved(tracked, newest);
	replaceField(form, {
		name,
		put: (data) => putSaved(data, tracked, newest),
		// The user can choose again meanwhile, and the other person can save again.
		isWanted: () => tracked.hasConflict && storedOf(tracked.newest.token) === storedOf(newest.token),
		finish: () => takeSaved(tracked, newest),
	});
}

/** @param {TrackedField} tracked whose field has the rows and options of saved @param {Rendering} saved */
function takeSaved(tracked, saved) {
	tracked.expectChange();
	takeValues(tracked.form, tracked.name, saved.form);
	finish(tracked);
}

/** Has the server render a list without the disputed changes. @param {TrackedField} tracked @param {string} token of its verdict */
function yieldDisputes(tracked, token) {
	const { form, name } = tracked;
	if (isYielding(form, name)) return;
	const clicked = snapshotOf(form);
	replaceField(form, {
		name,
		keepsRows: true,
		put(data) {
			data.set(`_ls_choice:${name}`, "saved");
			data.set(`_ls_mine:${name}`, token);
			data.delete(TOKEN + name); // that of a long list is large
		},
		isWanted: () => tracked.verdict?.token === token,
		finish(echo) {
			const next = tokenInputsOf(echo).get(name)?.value ?? "";
			const yielded = all(echo, "[name=_ls_yield]").map(({ value }) => value);
			const names = idNameOf(next) ? yielded : [name]; // a token without ids stands for the whole list
			const isTypedSince = (/** @type {string} */ cell) =>
				cell !== name && controlsOf(form, cell).some((control) => isField(control) && isChangedSince(control, clicked));
			for (const cell of names) if (!isTypedSince(cell)) takeValues(form, cell, echo);
			tracked.resolve(next);
			finish(tracked, names);
		},
	});
}

/**
 * Ends a conflict, and notifies the application's widgets and its autosave as if the user had entered the values.
 * @param {TrackedField} tracked
 * @param {string[]} [parts] the names of its disputed cells and rows
 */
function finish({ form, name: field }, parts = []) {
	const shown = parts.filter((part) => controlsOf(form, part)[0]);
	const names = shown[0] ? shown : [field];
	if (shown[0] && dom(document.activeElement)?.closest(CONFLICT)) focusField(form, shown[0]);
	showConflicts(form);
	for (const name of names) {
		const controls = controlsOf(form, name);
		const control = controls.find((one) => one.checked) ?? controls.find((one) => one.type !== "hidden") ?? controls[0];
		for (const type of ["input", "change"]) control?.dispatchEvent(new Event(type, { bubbles: true }));
	}
}

/**
 * Makes a field or a cell an untouched one with the value of a rendering.
 * @param {Element} form
 * @param {string} name
 * @param {Element} rendering
 * @param {string} [savedName] that it has there
 */
export function takeValues(form, name, rendering, savedName) {
	for (const [control, saved] of pairControls(form, name, rendering, savedName)) takeValue(control, saved);
	for (const control of controlsOf(form, name)) rebuildWholes(control);
}

/** @param {any} control @param {any} saved its rendering */
function takeValue(control, saved) {
	if (!isField(control)) {
		if (typeof control.checked === "boolean") control.checked = saved.hasAttribute("checked");
		else control.value = saved.getAttribute("value") ?? "";
		return;
	}
	if (control.type === "file") control.setAttribute(STORED_FILE, attribute(saved, STORED_FILE));
	takeDefault(control, saved);
	discardEntry(control);
}

/**
 * Makes the stored value a field's default, if no update has done that yet.
 * @param {any} field
 * @param {any} saved its rendering
 */
export function takeDefault(field, saved) {
	// Another value, such as the id of a row that has moved, is an entry then, which a reset removes.
	if (isHidden(field)) Object.assign(hiddenNotesOf(field), { rendered: saved.value, beforeUse: saved.value });
	else setDefault(field, saved);
	const rendered = baseOf(field); // a widget is built again from this
	if (!rendered) return;
	setDefault(rendered, saved);
	restore(rendered, entered(saved));
	if (field.localName === "textarea") tie(rendered, field); // its default is a new text node, in the page and in the base
}

/**
 * Returns the controls of a field or a cell with those of a rendering.
 * @param {Element} form
 * @param {string} name
 * @param {Element} rendering
 * @returns {[any, any][]}
 */
function pairControls(form, name, rendering, savedName = name) {
	// The type does not count, because a date picker changes that of its input.
	const kindOf = (/** @type {any} */ control, /** @type {string} */ start) =>
		JSON.stringify([nameOf(control).slice(start.length), isTick(control) && control.value]);
	const saved = groupBy(controlsOf(rendering, savedName), (control) => kindOf(control, savedName));
	return controlsOf(form, name).flatMap((control) => {
		const other = saved.get(kindOf(control, name))?.shift();
		return other ? [[control, other]] : [];
	});
}

/** Returns a text that is equal if a field has the same rows and options. @param {Element} form @param {string} name */
function rowsAndOptionsOf(form, name) {
	const optionsOf = (/** @type {any} */ one) =>
		[...(isField(one) ? (dom(one).options ?? []) : [])].map(({ value }) => value);
	return JSON.stringify(
		controlsOf(form, name).map((one) => [nameOf(one), isTick(one) && one.value, optionsOf(one).sort()]),
	);
}

/**
 * Replaces one field in the data of a form by its stored rows.
 * @param {FormData} data
 * @param {TrackedField} tracked
 * @param {Rendering} saved
 */
function putSaved(data, { name }, saved) {
	/** @type {[string, string][]} */
	const values = [[TOKEN + name, saved.token]];
	for (const control of controlsOf(saved.form, name).filter(({ type }) => type !== "file"))
		for (const text of textsOf(control)) values.push([nameOf(control), text]);
	overlay(data, [name], values, parseShown(dom(saved.form).querySelector(SHOWN)?.value));
}
