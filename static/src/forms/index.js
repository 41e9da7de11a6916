// What a form does apart from its submit: validation, rendering again, uploads, edits, drafts, and how it shows an answer.

import { watchHiddenValues } from "./about.js";
import { watchResets } from "./acceptance.js";
import { watchRenderings } from "./copy.js";
import { watchSignOuts } from "./draft_store.js";
import { watchEdits } from "./edits.js";
import { watchHeld } from "./held.js";
import { watchLostFiles } from "./lost_files.js";
import { watchRemovals } from "./lost_texts.js";
import { watchErrors } from "./refusal.js";
import { watchRefusedFiles } from "./refused_files.js";
import { watchRerenders } from "./rerender_queue.js";
import { watchShapes } from "./shape_keeper.js";
import { watchTexts } from "./texts.js";
import { watchValidation } from "./validate.js";

export function startForms() {
	watchRenderings();
	watchResets();
	watchErrors();
	watchRerenders();
	watchShapes();
	watchValidation();
	watchEdits();
	watchHiddenValues();
	watchHeld();
	watchRemovals();
	watchTexts();
	watchRefusedFiles();
	watchLostFiles();
	watchSignOuts();
}
