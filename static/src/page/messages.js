// A modal dialog covers the flash region and the notice, and neither the pointer nor a screen reader reaches them. So a
// dialog with an address holds them while it is open, in an element that updates leave alone.

import { addToFlash, create, findFlash, MESSAGES, QUOTES } from "./alerts.js";

const NOTICE = ".ls-notice";

/** @type {{box: HTMLElement, region: HTMLElement} | undefined} */
let held;

/** @param {Element | null} region @returns {HTMLElement[]} without the box of quotes, which finds its own place */
const messagesIn = (region) => /** @type {any} */ ([...(region?.children ?? [])].filter((one) => !one.matches(QUOTES)));

/** Moves the page's messages into a dialog, where later ones appear too. @param {HTMLDialogElement} dialog */
export function holdMessages(dialog) {
	if (held?.box.parentNode === dialog) return;
	releaseMessages();
	held = { box: create(MESSAGES, {}), region: create("div", { role: "status", "data-ls-flash": "" }) };
	held.region.append(...messagesIn(findFlash()));
	held.box.append(held.region, ...document.querySelectorAll(NOTICE));
	dialog.append(held.box);
}

/** Returns the messages to the page, also from a dialog that an update has removed. */
export function releaseMessages() {
	if (!held) return;
	const { box, region } = held;
	held = undefined;
	box.remove();
	document.body.append(...box.querySelectorAll(NOTICE));
	for (const message of messagesIn(region)) addToFlash(message);
}
