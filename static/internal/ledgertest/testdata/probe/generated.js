// Reads the pages of a generated application, and gives its forms the names that they have in testdata/office.

// biome-ignore lint/correctness/noUnusedVariables: view.js and probe.js use it
const site = {
	scrolls: true,

	/** @param {HTMLFormElement | null} form */
	placeOf(form) {
		if (form?.method !== "post") return {};
		const [, table, id] = new URL(form.action).pathname.split("/");
		if (table === "notes") return { kind: "chat", record: table };
		if (table !== "products" || form.id === "selection") return {};
		if (id === "delete") return { kind: "delete", record: form.elements.ids.value };
		return id ? { kind: "details", record: id } : { kind: "order", record: table };
	},

	/** @param {HTMLElement} control */
	labelOf: (control) =>
		control.getAttribute("href") ?? (control.form && control.type === "submit" ? "Submit" : control.textContent.trim()),
};
