// Keeps what the user has entered in the controls of web component kits while an update changes their attributes.

import {
	customValue,
	enterCustom,
	hasCustomEntry,
	propertyOf,
	renderedCustom,
	showRendered,
} from "../fields/custom_controls.js";
import { noteStored, reportConflict } from "../fields/sent.js";

/** @typedef {import("../fields/custom_controls.js").Custom} Custom */

/** The controls whose rendered values one update changes. */
export class CustomValues {
	/** @type {Map<Custom, {value: unknown} | undefined>} with their entries */
	#changed = new Map();

	/** Is called before a control gets the attributes of its rendering. @param {Custom} control @param {Element} fresh */
	update(control, fresh) {
		if (renderedCustom(control) === renderedCustom(control, fresh)) return;
		this.#changed.set(control, hasCustomEntry(control) ? { value: control[propertyOf(control)] } : undefined);
	}

	/** Ends the update. */
	finish() {
		for (const [control, entry] of this.#changed) {
			const rendered = renderedCustom(control);
			showRendered(control);
			if (entry) enterCustom(control, entry.value);
			if (customValue(control) !== rendered) reportConflict(control, rendered);
			noteStored(control, rendered);
		}
	}
}
