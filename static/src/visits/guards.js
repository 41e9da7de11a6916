// Lets later parts delay or prevent a visit that would remove forms, as beforeunload does for a load.

import { FORM, idOf } from "../fields/errors.js";
import { formsIn, subjectOf } from "../page/alerts.js";
import { allWithPortals } from "../page/base.js";

/**
 * @typedef {object} Guard
 * @property {() => Promise<unknown> | undefined} prepare returns what must end before the page is fetched
 * @property {(lost: HTMLFormElement[], isMorph: boolean) => boolean} allows reports whether the visit may remove these
 *   forms. A morph can keep their elements for other records.
 */

/** @type {Guard[]} */
export const guards = [];

/**
 * Reports whether a fetched page may be shown. A guard can ask the user.
 * @param {Element} root
 * @param {Document} page
 * @param {import("./served.js").Change} change
 */
export function isAllowed(root, page, change) {
	const stays = (/** @type {HTMLFormElement} */ form) =>
		change === "morph" && formsIn(page, idOf(form)).some((fresh) => subjectOf(fresh) === subjectOf(form));
	const lost = allWithPortals(root, FORM).filter((form) => !stays(form));
	return guards.every((guard) => guard.allows(lost, change === "morph"));
}
