// The entry: a page loads this module, and its scopes and forms become live. A second copy does nothing.

import { announceFlash } from "./alerts.js";
import { watchFields } from "./fields.js";
import { watchFlash } from "./flash.js";
import { watchHands } from "./hold.js";
import { watchScopes } from "./scope.js";
import { choose, flush, loadVisits, watchPage } from "./socket.js";
import { submit, watchForms } from "./submit.js";

// What modules use that are loaded on demand. They can come from a newer server: a changed meaning needs a new name.
export { alert, findForm, formIn, showFlash } from "./alerts.js";
export { announce } from "./events.js";
export { ENTRIES, entered, fieldsOf, isTick, sent } from "./fields.js";
export { untilFree } from "./hold.js";
export { parsePage } from "./html.js";
export { FORM_STATE, focusNear, guards, keepers, morph, prepared } from "./morph.js";
export { backoff, scopes, send } from "./socket.js";
export { keyOf, shape } from "./pair.js";
export { addressOf, encode, headersOf, keyFor } from "./post.js";

// For applications. Their scripts find it as Lockstep.submit, because the address of this module changes with each build.
export { submit };

const page = /** @type {any} */ (document);
const loaded = Symbol.for("lockstep");

if (!page[loaded]) {
	page[loaded] = true;
	/** @type {any} */ (window).Lockstep = { submit };
	const loading = watchForms(); // before anything is awaited: until now, a submit is an ordinary POST
	watchFlash();
	try {
		if (sessionStorage.getItem("lockstep:poll")) await choose(); // WebSockets did not get through before
	} catch {} // the page may not store anything
	watchPage();
	watchHands(flush);
	watchFields(loading);
	watchScopes();
	loadVisits();
	announceFlash();
}
