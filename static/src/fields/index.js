// What the user has entered into each field, which field of another rendering is the same, and the errors at fields.
//
// notes.js has what the client knows about each field, and identity.js the one rule for "the same field". entries.js takes
// entries from fields and puts them back. Updates, answers to submits, visits and sign-in all use these three.

import { watchAbandoned } from "./abandoned.js";
import { watchCustoms } from "./custom_controls.js";
import { watchToggles } from "./fields.js";
import { watchHiddenEntries } from "./hidden_entries.js";
import { watchNotes } from "./notes.js";
import { watchSubmitted } from "./unsaved.js";

export function startFields() {
	watchToggles();
	watchNotes();
	watchHiddenEntries();
	watchCustoms();
	watchSubmitted();
	watchAbandoned();
}
