// Compressed frames: a binary message is the text of a frame as a DEFLATE stream. Browsers inflate it asynchronously,
// so later events of the connection wait for it.

/** Whether subscribes ask for compressed frames. It is false after one could not be inflated, or if no streams are left. */
export let canInflate = "DecompressionStream" in window;

/** Safari up to 26.1 never frees the 40 KB of a stream: https://bugs.webkit.org/show_bug.cgi?id=302216 */
let streamsLeft = navigator.vendor.startsWith("Apple") ? 100 : Infinity;

/**
 * Returns the text of a binary message, or nothing if the browser cannot inflate it.
 * @param {ArrayBuffer} data
 */
export async function inflate(data) {
	if (--streamsLeft <= 0) canInflate = false;
	try {
		return await new Response(new Response(data).body?.pipeThrough(new DecompressionStream("deflate-raw"))).text();
	} catch (error) {
		canInflate = false;
		reportError(error);
	}
}

/** Handles the events of one connection in the order in which they came. */
export class Sequence {
	/** @type {Promise<void> | undefined} resolves when all events that wait have been handled */
	#last;

	/**
	 * Calls handle with the value, after those of all earlier calls. It does so at once if there is nothing to wait for.
	 * @template T
	 * @param {T | Promise<T>} value must not be rejected
	 * @param {(value: T) => unknown} handle must not throw
	 */
	add(value, handle) {
		if (!this.#last && !(value instanceof Promise)) return void handle(value);
		const handled = Promise.all([value, this.#last]).then(([ready]) => {
			if (this.#last === handled) this.#last = undefined;
			handle(ready);
		});
		this.#last = handled;
	}
}
