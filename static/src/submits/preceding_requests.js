// Lets a submit or a visit wait for the requests that precede it, whichever module or library sends those.

/** @type {(() => void)[]} */
const waiters = [];

/** Makes untilDone check its conditions again. Call it when a request has ended. */
export function noteProgress() {
	for (const resolve of waiters.splice(0)) resolve();
}

/** @param {() => boolean} isOpen reports whether a request is open that the caller must wait for */
export async function untilDone(isOpen) {
	while (isOpen()) await new Promise((resolve) => waiters.push(() => resolve(undefined)));
}
