// The entry: a page loads this module, and its scopes and forms become live. A second copy does nothing.
//
// Each folder is one part of the client, and its index.js says what it owns. A part imports only parts that start
// before it.

import { startConnection } from "./connection/index.js";
import { startFields } from "./fields/index.js";
import { startForms } from "./forms/index.js";
import { startInteractions } from "./interactions/index.js";
import { startPage } from "./page/index.js";
import { startSubmits } from "./submits/index.js";
import { startUpdates } from "./updates/index.js";
import { startVisits } from "./visits/index.js";
import { submit } from "./submits/order.js";
import { hasUnsaved } from "./updates/input.js";
import { watch } from "./updates/widgets.js";

// For "lockstep dev", which shows a changed template with the page's own client.
export { remember } from "./page/base.js";
export { announce } from "./page/events.js";
export { parsePage } from "./page/html.js";
export { morph } from "./updates/morph.js";
export { untilFree } from "./updates/waiting.js";
// For applications. Their scripts find them in the global Lockstep, because the address of this module changes with
// each build.
export { submit, watch };

const page = /** @type {any} */ (document);
const loaded = Symbol.for("lockstep");

if (!page[loaded]) {
	page[loaded] = true;
	/** @type {any} */ (window).Lockstep = { submit, watch };
	startPage();
	startFields();
	startConnection(hasUnsaved);
	startUpdates();
	startForms();
	startSubmits();
	startVisits();
	startInteractions();
}
