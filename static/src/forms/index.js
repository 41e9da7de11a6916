// What a form does apart from its submit: validation, rendering again, uploads, edits, and how it shows an answer.

import { watchResets } from "./acceptance.js";
import { watchRenderings } from "./copy.js";
import { watchEdits } from "./edits.js";
import { watchErrors } from "./refusal.js";
import { watchRerenders } from "./rerender.js";
import { watchShapes } from "./reshaped.js";
import { watchRestoring } from "./restored.js";
import { restoreEntries } from "./signin.js";
import { watchValidation } from "./validate.js";

export function startForms() {
	watchRenderings();
	watchResets();
	watchErrors();
	addEventListener("lockstep:visit", restoreEntries);
	restoreEntries();
	watchRerenders();
	watchShapes();
	watchValidation();
	watchEdits();
	watchRestoring();
}
