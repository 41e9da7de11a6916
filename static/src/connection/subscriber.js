// What the connection knows about a scope, and the frames that it passes on. docs/internals/protocol.md specifies them.

/**
 * @typedef {object} Update an f frame with the HTML of a target, or an l frame with a change of its list
 * @property {string} i the instance
 * @property {string} r the revision
 * @property {string} k the target
 * @property {string} [h] f: the HTML
 * @property {string} [b] l: the version of the list before the change
 * @property {string} [v] l: its version after the change
 * @property {string[]} [x] l: the removed items
 * @property {{k: string, a?: string, h?: string}[]} [d] l: the inserted, moved and replaced items
 * @property {Map<string, string>} [items] of an expanded l frame: the HTML of the items since the last one that came whole
 */

/** @typedef {[checksum: number, ...pieces: (string | number)[]]} Pieces each a string, or a start and a length */
/** @typedef {[version: string, ...entries: (string | {k: string, a?: string, h?: string, p?: Pieces})[]]} Entries */
/** @typedef {[target: string, revision: string, ...(Pieces | Entries)]} Difference from the last f or l frame */

/**
 * @typedef {object} Answer an ok frame
 * @property {string} i the instance
 * @property {string} r the revision
 * @property {string} v the version that the scope shows after it has applied f
 * @property {Omit<Update, "i">[]} f
 * @property {string} [token] replaces that of the scope
 * @property {boolean} [missing]
 * @property {boolean} [behind]
 */

/** @typedef {{reason?: string, retry?: boolean, after?: number}} Refusal a no frame */

/**
 * @typedef {object} Subscriber
 * @property {string} s its name in frames
 * @property {number} n the number of its newest subscribe, which the connection sets
 * @property {boolean} answered on this connection; the connection clears it
 * @property {string} instance that it shows
 * @property {string} ended its status if it is not subscribed any more
 * @property {boolean} busy it is about to get or to apply HTML
 * @property {boolean} isLazy
 * @property {boolean} isNamedInSync it is lazy, and a sync must wait for it all the same
 * @property {() => {s: string, token: string, v: string}} ask returns its part of a subscribe
 * @property {(frame: Answer) => void} answer
 * @property {(frame: Refusal) => void} refused
 * @property {(frame: {behind?: boolean}) => void} report receives whether it misses a commit
 * @property {(frame: Update | Difference) => boolean} receive reports whether it knows the frame's target
 * @property {() => void} resync asks for all HTML
 * @property {() => void} showInterruption is called when an interruption has lasted for a while
 * @property {(status: string) => void} end is called if the page must not reconnect
 * @property {() => void} resume subscribes again after end
 */

export {};
