// What all other parts use to read and write the document: DOM access, parsing, events, translated texts, alerts and
// flash messages.

import { announceFlash } from "./alerts.js";
import { watchFlash } from "./flash_cookie.js";
import { watchHidden } from "./hidden_rendered.js";
import { watchTypes } from "./types.js";

export function startPage() {
	watchHidden();
	watchTypes();
	watchFlash();
	announceFlash();
}
