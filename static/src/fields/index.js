// What the user has entered into each field, which field of another rendering is the same, and the errors at fields.
//
// record.js has the one record of each field, and identity.js the one rule for "the same field". entries.js takes
// entries from fields and puts them back. Updates, answers to submits, visits and sign-in all use these three.

import { watchCustoms } from "./custom.js";
import { watchToggles } from "./fields.js";
import { watchHiddenEntries } from "./hidden.js";
import { watchRecords } from "./record.js";
import { watchSubmitted } from "./unsaved.js";

export function startFields() {
	watchToggles();
	watchRecords();
	watchHiddenEntries();
	watchCustoms();
	watchSubmitted();
}
