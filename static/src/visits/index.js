// Links and GET forms that do not leave the document, the history, and lists that load further pages.

import { watchVisits } from "./visit.js";

export function startVisits() {
	watchVisits();
}
