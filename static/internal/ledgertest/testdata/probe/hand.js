// The user's hand. The browser's driver makes real clicks and keys, and this file decides which of them are repeats. A browser would
// count clicks by the real time between them, and the drivers cannot hold a key.

const hand = {
	/** @type {{x: number, y: number} | undefined} where the pointer is */
	point: undefined,
	clicks: 1, // the count of the next click
	/** @type {number | undefined} the presses that a held key has made */
	heldPresses: undefined,
	/** Stands under the pointer and lets clicks pass, because the drivers aim only at elements. */
	marker: document.createElement("probe-pointer"),

	prepareSecondClick() {
		const { x, y } = this.point;
		this.marker.style.cssText = `position: fixed; pointer-events: none; left: ${x}px; top: ${y}px`;
		document.documentElement.append(this.marker);
		this.clicks = 2;
	},

	endClick() {
		this.marker.remove();
		this.clicks = 1;
	},

	releaseKey() {
		if (this.heldPresses === undefined) return;
		this.heldPresses = undefined;
		document.activeElement?.dispatchEvent(new KeyboardEvent("keyup", { key: "Enter", bubbles: true }));
	},
};

const realDetail = Object.getOwnPropertyDescriptor(UIEvent.prototype, "detail").get;
Object.defineProperty(MouseEvent.prototype, "detail", {
	get() {
		return realDetail.call(this) && hand.clicks; // a click that a key has caused has no count
	},
});

Object.defineProperty(KeyboardEvent.prototype, "repeat", { get: () => hand.heldPresses > 1 });
addEventListener("keydown", () => hand.heldPresses !== undefined && hand.heldPresses++, true);
addEventListener("keyup", (event) => hand.heldPresses !== undefined && event.stopImmediatePropagation(), true);
