// The pauses between attempts to reach the server.

/**
 * Returns how long to wait before attempt n: a random time up to a limit that doubles, so that clients that lost the
 * same server do not return at the same moment.
 * @param {number} n attempts since the last good connection
 */
export const backoff = (n) => (1 - Math.random()) * Math.min(30000, 500 * 2 ** n);
