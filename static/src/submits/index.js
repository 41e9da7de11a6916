// Submits: their states, order and keys (machine.js), their requests, and the way to the page that follows them.

import { watchForms } from "./submit.js";

export function startSubmits() {
	watchForms();
}
