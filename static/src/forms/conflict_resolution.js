// Carries out the user's choice in a conflict.

import { entered, isField, isTick, nameOf, SHOWN } from "../fields/fields.js";
import { groupBy, kindOfField } from "../fields/identity.js";
import { discardEntry, hasEntry, notesOf } from "../fields/notes.js";
import { hasSent } from "../fields/sent.js";
import { restore, setDefault } from "../fields/values.js";
import { baseOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden } from "../page/hidden_rendered.js";
import { rebuildWholes } from "../updates/whole.js";
import { showConflicts } from "./conflict.js";
import { TOKEN, controlsOf, storedOf, textsOf } from "./controls.js";
import { overlay, parseShown } from "./overlay.js";
import { awaitsRows, replaceField } from "./rerender_queue.js";

/** @import { TrackedField } from "./tracked.js" */
/** @import { Rendering } from "./controls.js" */

/** Lets the next submit replace the stored value that the user has seen. @param {TrackedField} tracked */
export function keepMine(tracked) {
	const chosen = controlsOf(tracked.form, tracked.name).find((control) => control.checked);
	// After a reset, the field must show the value of its new token.
	for (const [control, saved] of pairControls(tracked, tracked.newest)) {
		if (isField(control)) takeDefault(control, saved);
	}
	if (chosen) chosen.checked = true; // the new default of another radio button has unchecked it
	tracked.resolve();
	finish(tracked);
}

/**
 * Makes a value an entry if the user has returned to it after a submit, and the newest rendering shows that submit. The
 * field has its old default, so an update would take it for untouched.
 * @param {TrackedField} tracked
 */
export function keepTakenBack(tracked) {
	if ((!tracked.saves.size && !tracked.unanswered.size) || tracked.values === tracked.newest.values) return;
	for (const [control, saved] of pairControls(tracked, tracked.newest)) {
		if (!isField(control) || hasEntry(control) || notesOf(control).state === "untouched") continue;
		if (hasSent(control, entered(saved))) takeDefault(control, saved);
	}
}

/** Replaces the user's entry by the stored value. @param {TrackedField} tracked */
export function useSaved(tracked) {
	const { form, name, newest } = tracked;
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
	for (const [control, rendering] of pairControls(tracked, saved)) takeValue(control, rendering);
	for (const control of controlsOf(tracked.form, tracked.name)) rebuildWholes(control);
	finish(tracked);
}

/** Ends the conflict, and notifies the application's widgets and its autosave as if the user had entered the value. @param {TrackedField} tracked */
function finish({ form, name }) {
	showConflicts(form);
	const controls = controlsOf(form, name);
	const control = controls.find((one) => one.checked) ?? controls.find((one) => one.type !== "hidden") ?? controls[0];
	for (const type of ["input", "change"]) control?.dispatchEvent(new Event(type, { bubbles: true }));
}

/** @param {any} control @param {any} saved its rendering */
function takeValue(control, saved) {
	if (!isField(control)) {
		if (typeof control.checked === "boolean") control.checked = saved.hasAttribute("checked");
		else control.value = saved.getAttribute("value") ?? "";
		return;
	}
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
}

/** Returns the controls of a field with those of a rendering. @param {TrackedField} tracked @param {Rendering} rendering @returns {[any, any][]} */
function pairControls({ form, name }, rendering) {
	// A date picker changes the type of its input.
	const kindOf = (/** @type {Element} */ control) => (isTick(control) ? kindOfField(control) : nameOf(control));
	const saved = groupBy(controlsOf(rendering.form, name), kindOf);
	return controlsOf(form, name).flatMap((control) => {
		const other = saved.get(kindOf(control))?.shift();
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
	for (const control of controlsOf(saved.form, name))
		for (const text of textsOf(control)) values.push([nameOf(control), text]);
	overlay(data, [name], values, parseShown(dom(saved.form).querySelector(SHOWN)?.value));
}
