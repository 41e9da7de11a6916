// Reports that the user writes in a field with data-ls-doing, so that other pages can show "Ada is typing".

import { formOf } from "../fields/fields.js";
import { dom } from "../page/dom.js";
import { send } from "../connection/socket.js";
import { liveScopes } from "./scope.js";

/** @typedef {import("./scope.js").Scope} Scope */

const PLACE = "lockstep-presence";
const EVERY = 2000; // ms between two reports for one place; the server ends an activity 6 s after the last one
const ACTIVITY = /^[\w-]{1,32}$/;

/**
 * The last report for each place, and its field unless the activity was ended.
 * @type {WeakMap<Scope, {at: number, field?: Element}>}
 */
const reports = new WeakMap();

/** Returns the places in the smallest element that contains both a field and a place. @param {Element} field */
function placesNear(field) {
	let around = field.parentElement;
	while (around && !around.querySelector(PLACE)) around = around.parentElement;
	return [...liveScopes].filter(
		({ answered, element }) => answered && element.matches(PLACE) && around?.contains(element),
	);
}

/** Reports an input. If the field is empty now, its activity ends. @param {HTMLInputElement} field */
function report(field) {
	const d = field.closest("[data-ls-doing]")?.getAttribute("data-ls-doing");
	if (!d) return;
	if (!ACTIVITY.test(d))
		return console.warn("Lockstep: data-ls-doing must be at most 32 letters, digits, - and _ in", field);
	if (field.value === "") return end((other) => other === field);
	const at = performance.now();
	for (const scope of placesNear(field)) {
		if (at - (reports.get(scope)?.at ?? -EVERY) < EVERY) continue;
		reports.set(scope, { at, field });
		send({ t: "do", s: scope.s, d });
	}
}

/** Ends the activities of some fields. @param {(field: any) => boolean} matches */
function end(matches) {
	for (const scope of liveScopes) {
		const last = reports.get(scope);
		if (!last?.field || !matches(last.field)) continue;
		delete last.field;
		send({ t: "do", s: scope.s, d: "" });
	}
}

/**
 * Marks the viewer's own items in the shared lists of people in or around an element. Each update removes the marks.
 * @param {EventTarget | null} root
 */
function markViewer(root) {
	const LIST = "lockstep-presence[data-ls-viewer]";
	for (const list of [dom(root).closest?.(LIST), ...dom(root).querySelectorAll(LIST)]) {
		for (const entry of list?.querySelectorAll("[data-ls-person]") ?? []) {
			entry.toggleAttribute(
				"data-ls-you",
				entry.getAttribute("data-ls-person") === list?.getAttribute("data-ls-viewer"),
			);
		}
	}
}

/** Follows the lists of people, and what the user does near them. Called once. */
export function watchPresence() {
	addEventListener(
		"input",
		(/** @type {any} */ { target }) => target.closest?.("[data-ls-doing]") && report(target),
		true,
	);
	addEventListener("submit", ({ target }) => end((field) => formOf(field) === target), true);
	// A list that another script inserts announces its status.
	for (const type of ["update", "status"])
		document.addEventListener(`lockstep:${type}`, (event) => markViewer(event.target), true);
	markViewer(document);
}
