// The entry: a page loads this module, and its scopes and forms become live. A second copy does nothing.

import { watchFields } from "./fields.js";
import { watchHands } from "./hold.js";
import { watchScopes } from "./scope.js";
import { choose, flush, loadVisits, watchPage } from "./socket.js";
import { watchForms } from "./submit.js";

// What modules use that are loaded on demand. They can come from a newer server: a changed meaning needs a new name.
export { announce } from "./events.js";
export { entered, isSameField, isTick, restore, sent, setDefault } from "./fields.js";
export { untilFree } from "./hold.js";
export { parsePage } from "./html.js";
export { morph } from "./morph.js";
export { backoff, scopes, send } from "./socket.js";

const page = /** @type {any} */ (document);
const loaded = Symbol.for("lockstep");

if (!page[loaded]) {
	page[loaded] = true;
	try {
		if (sessionStorage.getItem("lockstep:poll")) await choose(); // WebSockets did not get through before
	} catch {} // the page may not store anything
	watchPage();
	watchHands(flush);
	watchFields();
	watchForms();
	watchScopes();
	loadVisits();
}
