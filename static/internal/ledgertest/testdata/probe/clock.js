// The page's clock, which only the test advances. So a round is the same on a slow machine, and waits for nothing.

const clock = {
	now: 0,
	count: 0,
	/** @type {Map<number, {due: number, run: () => void}>} in the order in which they were set */
	timers: new Map(),

	/** Runs the next timer if it is due by then, and reports whether there was one. @param {number} end */
	runNext(end) {
		const [id, timer] = [...this.timers].sort(([, a], [, b]) => a.due - b.due)[0] ?? [];
		if (!timer || timer.due > end) return false;
		this.timers.delete(id);
		this.now = timer.due;
		try {
			timer.run();
		} catch (error) {
			reportError(error);
		}
		return true;
	},
};

window.setTimeout = (run, ms = 0) => {
	clock.timers.set(++clock.count, { due: clock.now + Math.max(ms, 1), run });
	return clock.count;
};
window.requestAnimationFrame = (run) => setTimeout(() => run(clock.now), 16);
window.clearTimeout = window.cancelAnimationFrame = (id) => void clock.timers.delete(id);
performance.now = () => clock.now;
const stamps = new WeakMap();
Object.defineProperty(Event.prototype, "timeStamp", {
	get() {
		if (!stamps.has(this)) stamps.set(this, clock.now);
		return stamps.get(this);
	},
});
AbortSignal.timeout = (ms) => {
	const controller = new AbortController();
	setTimeout(() => controller.abort(new DOMException("The time is up.", "TimeoutError")), ms);
	return controller.signal;
};

// The client draws the pauses between its attempts.
let drawn = 1;
Math.random = () => {
	drawn = (drawn * 48271) % 2147483647;
	return drawn / 2147483647;
};

/** Resolves in a later task, when all promises that could continue have done so. */
// biome-ignore lint/correctness/noUnusedVariables: probe.js uses it
function nextTask() {
	const { port1, port2 } = new MessageChannel();
	return new Promise((resolve) => {
		port1.onmessage = () => resolve(port1.close());
		port2.postMessage(0);
	});
}
