// Submits: what they wait for (order.js), their states, queues and keys (machine.js), their requests, and the way to the
// page that follows them.

import { watchChoices } from "./withdrawn_options.js";
import { watchFragment } from "./leaving.js";
import { watchMissed } from "./missed.js";
import { watchNeighbours } from "./neighbours.js";
import { watchOrder } from "./order.js";
import { watchPresses } from "./presses.js";
import { watchForms } from "./submit.js";

export function startSubmits() {
	// These two stop events, which the others must not get then.
	watchPresses();
	watchOrder();
	watchForms();
	watchNeighbours();
	watchMissed();
	watchFragment();
	watchChoices();
}
