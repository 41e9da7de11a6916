// Everything that changes the page into newer HTML: scopes and their revisions, the morph, pending changes, and what waits.

import { flush } from "../connection/socket.js";
import { watchScrolling } from "./anchor.js";
import { watchData } from "./data.js";
import { watchInput } from "./input.js";
import { watchPresence } from "./presence.js";
import { watchScopes } from "./scope.js";
import { watchHands } from "./waiting.js";

export function startUpdates() {
	watchHands(flush);
	watchInput();
	watchScrolling();
	watchScopes();
	watchPresence();
	// The application's modules and deferred scripts run after this one, and may listen for the data.
	if (performance.getEntriesByType("navigation").some((/** @type {any} */ entry) => entry.domContentLoadedEventStart)) watchData();
	else addEventListener("DOMContentLoaded", watchData, { once: true });
}
