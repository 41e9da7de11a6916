// Connects the tokens and conflicts of edit forms with what happens in the page.

import { formOf } from "../fields/fields.js";
import { allWithPortals } from "../page/base.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { keepers } from "../updates/keepers.js";
import { adoptHooks } from "./adopt.js";
import { trackedFieldsOf, isInUse, receive, settledFieldsOf } from "./tracked.js";
import { keepMine, keepTakenBack, useSaved } from "./conflict_resolution.js";
import { CONFLICT, copyConflicts, showConflicts } from "./conflict.js";
import { SHOWS, TOKEN, controlsOf, EDIT, noteWritten, originalOf, tokenInputsOf } from "./controls.js";
import { idNameOf } from "./list_cells.js";

/** Tells the server that a submit without an answer may have stored the added rows of a list. */
const MAY_REPEAT = "?";

/** @param {EventTarget | null} target @returns {HTMLFormElement | undefined} */
function editFormOf(target) {
	const form = formOf(target);
	return form && dom(form).matches(EDIT) ? form : undefined;
}

/**
 * Looks at a form before and after the page changes it in this task.
 * @param {HTMLFormElement} form
 */
function followChange(form) {
	for (const tracked of settledFieldsOf(form).values()) tracked.expectChange();
	queueMicrotask(() => {
		const forms = dom(form).isConnected ? [form] : all(document.documentElement, EDIT).filter(isInUse);
		for (const one of forms) showConflicts(one);
	});
}

/** Reports whether a rendering is one of an edit form that is in use. @param {Element} form @param {Element} rendering */
const isFollowed = (form, rendering) =>
	dom(form).matches(EDIT) && isInUse(form) && attribute(form, "action") === attribute(rendering, "action");

/** @type {import("../updates/keepers.js").Keeper} */
const keeper = {
	expect(current) {
		const forms = [dom(dom(current).parentElement)?.closest(EDIT), ...allWithPortals(current, EDIT)];
		for (const form of forms) if (form && isInUse(form)) followChange(form);
	},
	read(form, rendering) {
		if (!isFollowed(form, rendering)) return;
		const fields = [...trackedFieldsOf(form).values()];
		receive(fields, rendering);
		for (const tracked of fields) keepTakenBack(tracked);
	},
	decorate(form, rendering) {
		if (isFollowed(form, rendering)) copyConflicts(form, rendering);
	},
};

/** An echo has the tokens that were sent, and is no rendering of the record. @param {HTMLFormElement} form @param {HTMLFormElement} fresh */
function onEcho(form, fresh) {
	if (!dom(form).matches(EDIT)) return;
	const own = tokenInputsOf(form);
	const fields = trackedFieldsOf(form);
	for (const [name, input] of tokenInputsOf(fresh)) {
		fields.get(name)?.readVerdict(fresh);
		fields.get(name)?.amend(input.value, fresh);
		input.value = own.get(name)?.value ?? input.value;
	}
	copyConflicts(form, fresh);
	queueMicrotask(() => showConflicts(form));
}

/**
 * Puts the tokens into every request of a form, also one by the browser or another library.
 * @param {{target: EventTarget | null, formData: FormData}} event
 */
export function onFormData({ target, formData }) {
	const form = editFormOf(target);
	if (!form) return;
	for (const [name, { token, shows, unanswered }] of settledFieldsOf(form)) {
		if (formData.has(TOKEN + name)) formData.set(TOKEN + name, token);
		if (idNameOf(token)) formData.set(SHOWS + name, (unanswered.size ? MAY_REPEAT : "") + shows);
		for (const input of controlsOf(form, name).filter(originalOf)) {
			if (formData.getAll(input.name).length === 1) formData.set(input.name, originalOf(input));
		}
	}
}

/** @param {Event} event */
function onReset({ target }) {
	const form = editFormOf(target);
	if (!form) return;
	followChange(form);
	if (dom(form).ariaBusy) return;
	// After a click on a reset button, microtasks run before the fields change.
	const before = [...trackedFieldsOf(form).values()];
	setTimeout(() => {
		for (const tracked of before) tracked.reset();
		showConflicts(form);
	});
}

/** @param {Event} event */
function onClick({ target }) {
	const button = dom(target).closest?.(`${CONFLICT} [data-ls-choice]`);
	if (!button) return;
	const form = editFormOf(button);
	const tracked =
		form && trackedFieldsOf(form).get(attribute(/** @type {Element} */ (button.closest(CONFLICT)), "data-ls-conflict"));
	if (!tracked) return;
	if (attribute(button, "data-ls-choice") === "mine") keepMine(tracked);
	else useSaved(tracked);
}

/** Follows the page's edit forms, including later ones. Called once. */
export function watchEdits() {
	keepers.push(keeper);
	adoptHooks.push(onEcho);
	// A rendering that no keeper has seen changes the tokens, and a widget changes its hidden input without an event.
	new MutationObserver((records) => {
		for (const { target } of records) noteWritten(target);
		const forms = new Set(records.map(({ target }) => editFormOf(target)));
		for (const form of forms) if (form && isInUse(form)) showConflicts(form);
	}).observe(document, { subtree: true, attributeFilter: ["value"] });
	const look = (/** @type {Event} */ { target }) => {
		const form = editFormOf(target) ?? dom(target).closest?.(EDIT);
		if (form) queueMicrotask(() => showConflicts(form)); // the focus can also move in the middle of an update
	};
	for (const type of ["pointerdown", "focusin", "focusout", "input", "click", "change", "cancel", "submit"])
		addEventListener(type, look, true);
	addEventListener("formdata", (event) => onFormData(/** @type {FormDataEvent} */ (event)), true);
	addEventListener("reset", onReset, true);
	addEventListener("click", onClick);
}
