// Everything that changes the page into newer HTML: scopes and their revisions, the morph, pending changes, and what
// waits.

import { watchScrolling } from "./anchor.js";
import { watchData } from "./data.js";
import { makeWay, watchPending } from "./pending.js";
import { watchPresence } from "./presence.js";
import { watchScopes } from "./scope.js";
import { watchWaiting } from "./waiting.js";

export function startUpdates() {
	watchWaiting(makeWay);
	watchPending();
	watchScrolling();
	watchScopes();
	watchPresence();
	watchData();
}
