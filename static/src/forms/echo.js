// A refusal or a rendering again repeats the hidden values of its request. The server has not changed those inputs, and
// the page can have newer values in them.

import { valueIn } from "../fields/snapshot.js";
import { hiddenRecordOf, isHidden, renderedHidden } from "../page/hidden.js";
import { setHiddenPairs } from "../updates/hidden.js";

/** A request and the parser of its answer change line breaks. @param {unknown} value */
const withoutReturns = (value) => String(value).replaceAll("\r", "");

/**
 * Gives the hidden inputs of an answer the rendered values of the page, unless the server has changed them.
 * @param {HTMLFormElement} fresh the answer
 * @param {{field: any, rendering: any}[]} pairs the fields of the form with those of the answer
 * @param {import("../fields/snapshot.js").Snapshot} sent
 */
export function undoHiddenEchoes(fresh, pairs, sent) {
	const hidden = new Map(
		pairs.filter(({ field }) => isHidden(field)).map(({ field, rendering }) => [field, rendering]),
	);
	for (const [input, rendering] of hidden) {
		const value = rendering.getAttribute("value") ?? "";
		const rendered = renderedHidden(input);
		if (value === rendered) continue;
		if (withoutReturns(value) === withoutReturns(valueIn(input, sent))) rendering.setAttribute("value", rendered);
		else hiddenRecordOf(input).isFromAnswer = true;
	}
	setHiddenPairs(fresh, hidden);
}
