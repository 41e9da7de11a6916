// What a form does apart from its submit: validation, rendering again, uploads, and how it shows an answer.

import { watchFeedback } from "./feedback.js";
import { watchRerenders } from "./rerender.js";
import { watchValidation } from "./validate.js";

export function startForms() {
	watchFeedback();
	watchRerenders();
	watchValidation();
}
