// In an edit form, the controls that share a name are one field: a group.

import { allWithPortals } from "../page/base.js";
import { all } from "../page/dom.js";
import { customsIn } from "./custom_controls.js";
import { isTick, nameOf } from "./fields.js";
import { groupBy } from "./identity.js";
import { hasEntry } from "./notes.js";

/** @import { Field } from "./fields.js" */

/** Radio buttons have one value together anyway, and a hidden input belongs to a script or to the server. */
const MEMBERS = "input[name]:not([type=radio],[type=hidden],[type=file]),textarea[name],select[name]";

/** @param {Element} form @returns {Map<string, Field[]>} the controls of each name */
export const groupsOf = (form) => groupBy([...allWithPortals(form, MEMBERS), ...customsIn(form)], nameOf);

/** Returns the groups in a page or a form that have an entry. @param {Element} root @returns {Field[][]} */
export const editedGroupsIn = (root) =>
	all(root, "form[data-ls-edit]")
		.flatMap((form) => [...groupsOf(form).values()])
		.filter((group) => (group[1] || isTick(group[0])) && group.some(hasEntry));

/** Reports whether the user cannot change a member of a group. @param {Field} control */
export const isLockedMember = (control) => control.matches(":disabled,[disabled],[readonly]");
