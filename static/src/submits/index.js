// Submits: their states, order and keys (machine.js), their requests, and the way to the page that follows them.

import { watchNeighbours } from "./neighbours.js";
import { watchForms } from "./submit.js";

export function startSubmits() {
	watchForms();
	watchNeighbours();
}
