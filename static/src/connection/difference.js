// Differences: frames that describe the new HTML of a target, or of items of its list, by parts of their last HTML.
// Package internal/delta writes them.

/** @import { Difference, Entries, Pieces, Update } from "./subscriber.js" */

/** The fields of a subscribe that ask for changes of lists and for differences. */
export const ABILITIES = { lists: true, diffs: true, items: true };

/**
 * Returns the f or l frame that a difference stands for, or nothing if it was made from other HTML.
 * @param {Update | undefined} base the last frame of the target
 * @param {Difference} difference
 * @returns {Update | undefined}
 */
export function expand(base, [, r, ...rest]) {
	if (!base) return;
	if (typeof rest[0] === "string") return expandChange(base, r, /** @type {Entries} */ (rest));
	const h = join(base.h, /** @type {Pieces} */ (rest));
	if (h) return { ...base, r, h };
}

/**
 * Returns the l frame for the short form of a change.
 * @param {Update} base passes its items on to the result
 * @param {string} r
 * @param {Entries} entries
 * @returns {Update | undefined}
 */
function expandChange(base, r, [v, ...entries]) {
	if (!base.v) return;
	const items = base.items ?? new Map(base.d?.flatMap(({ k, h }) => (h ? [[k, h]] : [])));
	const x = entries.filter((entry) => typeof entry === "string");
	const d = entries.filter((entry) => typeof entry !== "string");
	const changes = d.map(({ k, a, h, p }) => ({ k, a, h: p ? join(items.get(k), p) : h }));
	if (d.some(({ p }, i) => p && !changes[i].h)) return;
	for (const k of x) items.delete(k);
	for (const { k, h } of changes) if (h) items.set(k, h);
	return { i: base.i, k: base.k, r, b: base.v, v, x, d: changes, items };
}

/**
 * Returns the HTML that pieces describe, or nothing if it has another checksum.
 * @param {string | undefined} before
 * @param {Pieces} pieces
 */
function join(before, [checksum, ...pieces]) {
	if (!before) return;
	let h = "";
	for (let i = 0; i < pieces.length; i++) {
		const piece = pieces[i];
		h += typeof piece === "string" ? piece : before.slice(piece, piece + Number(pieces[++i]));
	}
	let sum = 2166136261; // FNV-1a of the UTF-16 code units, without the highest four bits
	for (let i = 0; i < h.length; i++) sum = Math.imul(sum ^ h.charCodeAt(i), 16777619);
	if ((sum << 4) >>> 4 === checksum) return h;
}
