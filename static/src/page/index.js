// What all other parts use to read and write the document: DOM access, parsing, events, translated texts, alerts and
// flash messages.

import { announceFlash } from "./alerts.js";
import { watchFlash } from "./flash.js";
import { watchHidden } from "./hidden.js";

export function startPage() {
	watchHidden();
	watchFlash();
	announceFlash();
}
