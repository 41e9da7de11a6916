// The browser's window: its questions, its history and its loads.

const NOTES = "probe";

/** @returns {{questions: number, forwards: number, timeouts?: number}} what must outlast a load; forwards can be too low */
const notes = () => JSON.parse(sessionStorage.getItem(NOTES) ?? '{"questions": 0, "forwards": 0}');

/** @param {Partial<ReturnType<typeof notes>>} change */
const note = (change) => sessionStorage.setItem(NOTES, JSON.stringify({ ...notes(), ...change }));

// The user agrees to each question.
window.confirm = () => {
	note({ questions: notes().questions + 1 });
	return true;
};
BeforeUnloadEvent.prototype.preventDefault = () => confirm();
Object.defineProperty(BeforeUnloadEvent.prototype, "returnValue", { set: (value) => value && confirm() });

/** @type {"here" | "traversing" | "leaving"} traversing: Back or Forward has not arrived yet */
let whereabouts = "here";
addEventListener("beforeunload", () => (whereabouts = "leaving"));
addEventListener("pagehide", () => (whereabouts = "leaving"));
addEventListener("pageshow", ({ persisted }) => {
	if (persisted) whereabouts = "here";
});
addEventListener("popstate", () => {
	if (whereabouts === "traversing") whereabouts = "here";
});

// A browser can dispatch the event of a closed dialog as late as its next frame.
const closedDialogs = new WeakSet();
addEventListener("close", ({ target }) => target.open || closedDialogs.add(target), true);
const { showModal } = HTMLDialogElement.prototype;
HTMLDialogElement.prototype.showModal = function () {
	closedDialogs.delete(this);
	showModal.call(this);
};
// biome-ignore lint/correctness/noUnusedVariables: probe.js uses it
const isClosing = () => [...document.querySelectorAll("[data-ls-modal]:not([open])")].some((one) => !closedDialogs.has(one));

/** @param {-1 | 1} delta */
// biome-ignore lint/correctness/noUnusedVariables: probe.js uses it
function traverse(delta) {
	note({ forwards: notes().forwards - delta });
	whereabouts = "traversing";
	history.go(delta);
}

// A new history entry replaces those that follow.
const pushState = history.pushState.bind(history);
history.pushState = (...values) => {
	note({ forwards: 0 });
	pushState(...values);
};
addEventListener("DOMContentLoaded", () => {
	const [{ type, redirectCount }] = performance.getEntriesByType("navigation");
	if (type === "navigate" || redirectCount) note({ forwards: 0 });
});
