// Differences: frames that describe the new HTML of a target by parts of its last HTML. Package internal/delta writes
// them.

/** @import { Difference, Update } from "./subscriber.js" */

/**
 * Returns the f frame that a difference stands for, or nothing if it was made from other HTML.
 * @param {Update | undefined} base the last f frame of the target
 * @param {Difference} difference each piece is a string, or the start and the length of a part of the base
 * @returns {Update | undefined}
 */
export function expand(base, [, r, checksum, ...pieces]) {
	if (!base?.h) return;
	let h = "";
	for (let i = 0; i < pieces.length; i++) {
		const piece = pieces[i];
		h += typeof piece === "string" ? piece : base.h.slice(piece, piece + Number(pieces[++i]));
	}
	let sum = 2166136261; // FNV-1a of the UTF-16 code units, without the highest four bits
	for (let i = 0; i < h.length; i++) sum = Math.imul(sum ^ h.charCodeAt(i), 16777619);
	if ((sum << 4) >>> 4 === checksum) return { ...base, r, h };
}
