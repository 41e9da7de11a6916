// The last way to follow a redirect that fetch cannot follow. Loaded if only the POST of a form is redirected, and no GET.

/** Lets the browser send a message, with its key, and show the answer. @param {import("./submit.js").Message} message */
export function postByBrowser({ url, data }) {
	const form = Object.assign(document.createElement("form"), { method: "post", action: url.href, hidden: true });
	for (const [name, value] of data) {
		Node.prototype.appendChild.call(form, Object.assign(document.createElement("input"), { type: "hidden", name, value: value instanceof File ? value.name : value }));
	}
	HTMLFormElement.prototype.submit.call(document.body.appendChild(form)); // a control can hide form.submit
}
