// What the user has entered into each field, which field of another rendering is the same one, and the errors at fields.

import { watchFields } from "./fields.js";

export function startFields() {
	watchFields();
}
