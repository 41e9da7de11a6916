// What the next key of a form must have. The maps belong to the document, because each file has a copy of this module: an entry of an
// earlier release could not export them.

/** @param {string} name @returns {Map<string, string>} */
function mapOf(name) {
	const [page, key] = [/** @type {any} */ (document), Symbol.for(name)];
	page[key] ??= new Map();
	return page[key];
}

/** By form id: the user for whom the server accepts the form, after it has named another one than the page. */
export const users = () => mapOf("lockstep.users");

/** By form id: the key of a submit that was sent before the user signed in, for the form's next one. */
export const keptKeys = () => mapOf("lockstep.keys");
