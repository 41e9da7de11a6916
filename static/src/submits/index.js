// Submits: their states, their order, their keys and their requests.

import { watchForms } from "./submit.js";

export function startSubmits() {
	watchForms();
}
