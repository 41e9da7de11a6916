// If the user has changed one control of a group, an update changes none. The field would otherwise show a mix of two
// people's values, and "Keep mine" would store that.

import { enterCustom, isCustom, propertyOf } from "../fields/custom_controls.js";
import { entered, formOf, nameOf } from "../fields/fields.js";
import { editedGroupsIn, groupsOf, isLockedMember } from "../fields/groups.js";
import { isSameValue, restore } from "../fields/values.js";
import { all, dom } from "../page/dom.js";
import { attribute } from "../page/html.js";

/** @import { Field, Value } from "../fields/fields.js" */

const PREFIX = "_ls_base:";

/** @param {Field} control @returns {Value} */
const contentOf = (control) => (isCustom(control) ? control[propertyOf(control)] : entered(control));

/** Returns what identifies the stored value of the field to which a name belongs. @param {Element} form @param {string} name */
function storedIn(form, name) {
	const isOfField = (/** @type {HTMLInputElement} */ input) => `${PREFIX}${name}.`.startsWith(`${input.name}.`);
	return all(form, `input[name^="${PREFIX}"]`).find(isOfField)?.value.split(".")[0];
}

/**
 * Keeps the groups in which the user has an entry, if a change of the page brings another stored value.
 * @returns {() => void} ends the change
 */
export function keepGroups() {
	const restores = editedGroupsIn(document.documentElement).map(keep);
	return () => {
		for (const restore of restores) restore();
	};
}

/** @param {Field[]} group @returns {() => void} */
function keep(group) {
	const form = formOf(group[0]);
	if (!form) return () => {};
	const action = attribute(form, "action");
	const stored = storedIn(form, nameOf(group[0]));
	const contents = group.map(contentOf);
	const ticked = new Set(group.flatMap((control, i) => (contents[i] === true ? control.value : [])));
	return () => {
		// The name changes if its row moves, and the controls can have moved into a new form element.
		const member = group.find((control) => dom(control).isConnected);
		const owner = formOf(member);
		if (!owner || attribute(owner, "action") !== action || storedIn(owner, nameOf(member)) === stored) return;
		const controls = groupsOf(owner).get(nameOf(member)) ?? [];
		for (const [i, control] of controls.entries()) {
			if (isLockedMember(control)) continue;
			if (typeof contentOf(control) === "boolean") enter(control, ticked.has(control.value));
			else if (controls.length === group.length) enter(control, contents[i]);
		}
	};
}

/** @param {Field} control @param {Value} content */
function enter(control, content) {
	if (isSameValue(contentOf(control), content)) return;
	if (isCustom(control)) enterCustom(control, content);
	else restore(control, content);
}
