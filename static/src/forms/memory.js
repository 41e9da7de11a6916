// Notes for which forms the browser has remembered values at an address, so that restored.js can check what it restores.

import { digest } from "../fields/identity.js";
import { readItem, writeItem } from "./draft_store.js";

/** Has the digests of the address and the forms of each page that was left with entries. "" stands for unknown forms. */
const ITEM = "lockstep:pages";
const PAGES = 100;

/** @param {string} address @param {string} forms their digest */
export function noteRemembered(address, forms) {
	const own = [digest(address), forms];
	const others = readItem(ITEM).filter((other) => String(other) !== String(own));
	writeItem(ITEM, [...others, own].slice(-PAGES));
}

/** Notes that the browser can remember values for an address that belong in none of its forms. @param {string} address */
export const distrust = (address) => noteRemembered(address, "");

/** Reports whether the browser can have values for other forms at an address. @param {string} address @param {string} forms */
export const remembersOther = (address, forms) =>
	readItem(ITEM).some((left) => left[0] === digest(address) && left[1] !== forms);
