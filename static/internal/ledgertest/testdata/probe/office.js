// Reads the pages of testdata/office.

// biome-ignore lint/correctness/noUnusedVariables: view.js and probe.js use it
const site = {
	scrolls: false, // the user leaves a control alone if it is out of view

	/**
	 * Returns what the heading of a form says. A form that keeps its shape says at once that it has changed, but gets its new
	 * heading only with a further answer, so its hidden input counts then.
	 * @param {Element | null} form
	 */
	placeOf(form) {
		const [kind, record] = form?.querySelector("h2")?.textContent.split(" ") ?? [];
		const client = form?.textContent.includes("This form has changed") && form.querySelector("[name=client]")?.value;
		return { kind, record: client || record };
	},

	/** @param {HTMLElement} control */
	labelOf: (control) => control.textContent.trim(),
};

window.prompt = () => ""; // a click that was not meant for "Pick a color" must not stop the browser
