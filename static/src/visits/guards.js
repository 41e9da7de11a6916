// Lets later parts delay or prevent a visit that would remove forms, as beforeunload does for a load.

import { leavingForms } from "./draft_triggers.js";

/**
 * @typedef {object} Guard
 * @property {(isChosen: boolean, signal: AbortSignal) => Promise<unknown> | undefined} prepare returns what must end
 *   before the page is fetched. isChosen: the visit is a link, Back or Forward. The signal is aborted when it ends.
 * @property {() => boolean} allowsLoad reports whether the browser may load another page. A guard can ask the user.
 * @property {(lost: HTMLFormElement[]) => boolean} allows reports whether the visit may remove these forms
 */

/** @type {Guard[]} */
export const guards = [];

/** Reports whether the browser may load another page. */
export const isLoadAllowed = () => guards.every((guard) => guard.allowsLoad());

/**
 * Reports whether a fetched page may be shown. A guard can ask the user.
 * @param {Element} root
 * @param {import("./served.js").Fetched} fetched
 */
export const isAllowed = (root, fetched) => mayRemove(leavingForms(root, fetched));

/** Reports whether these forms may leave the page. A guard can ask the user. @param {HTMLFormElement[]} forms */
export const mayRemove = (forms) => guards.every((guard) => guard.allows(forms));
