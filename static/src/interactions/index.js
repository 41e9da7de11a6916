// Behavior that a template asks for with one option or component. Each module is one of them, and no other part
// depends on any.

import { watchAutosaves } from "./autosave.js";
import { watchComboboxes } from "./combobox.js";
import { watchConfirmations } from "./confirm.js";
import { watchBoxes } from "./follow.js";
import { watchPickers } from "./picker.js";
import { watchTimes } from "./time.js";
import { watchTyping } from "./typing.js";
import { watchUnsaved } from "./leave_warning.js";

export function startInteractions() {
	watchConfirmations();
	watchAutosaves();
	watchUnsaved();
	watchTyping();
	watchComboboxes();
	watchPickers();
	watchTimes();
	watchBoxes();
}
