// A refusal or a rendering again repeats the values of its request. Hidden inputs and web components have no default
// beside their value, so the page would take such an echo for a change by the server.

import { groupBy } from "../fields/identity.js";
import { componentsOf, namesIn, renderedIn, stateIn, valueIn } from "../fields/snapshot.js";
import { twinOf } from "../page/base.js";
import { dom } from "../page/dom.js";
import { hiddenNotesOf, isHidden, renderedHidden } from "../page/hidden_rendered.js";
import { inputsAbout, recordOf } from "../page/record.js";
import { setHiddenPairs } from "../updates/hidden_in_update.js";

/** A request and the parser of its answer change line breaks. @param {unknown} value */
const withoutReturns = (value) => String(value).replaceAll("\r", "");

/**
 * Returns the hidden inputs that an answer must not change. It has the user's entries, and can be rendered for a newer record.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh the answer
 */
function fixedInputs(form, fresh) {
	const mayDerive = recordOf(form) === recordOf(fresh) && !dom(form).hasAttribute("data-ls-autosaves");
	return inputsAbout(form).filter(({ name }) => name === "id" || !mayDerive);
}

/**
 * Gives the hidden inputs of an answer the rendered values of the page, unless the server has changed them. An update
 * that has changed an input since the request can be newer than the answer, and a later update follows if it is not.
 * @param {HTMLFormElement} form
 * @param {HTMLFormElement} fresh the answer
 * @param {{field: any, rendering: any}[]} pairs the fields of the form with those of the answer
 * @param {import("../fields/snapshot.js").Snapshot} sent
 */
export function undoHiddenEchoes(form, fresh, pairs, sent) {
	const fixed = fixedInputs(form, fresh);
	const hidden = new Map(
		pairs.filter(({ field }) => isHidden(field)).map(({ field, rendering }) => [field, rendering]),
	);
	const names = namesIn(sent);
	const sentByName = groupBy([...names.keys()], (field) => names.get(field));
	for (const [input, rendering] of hidden) {
		const value = rendering.getAttribute("value") ?? "";
		const rendered = renderedHidden(input);
		if (value === rendered) continue;
		// If an update has built a data-ls-whole again since the request, another element has sent the value.
		const senders = names.has(input) ? [input] : (sentByName.get(rendering.name) ?? []);
		const isEcho = senders.some((sender) => withoutReturns(value) === withoutReturns(valueIn(sender, sent)));
		const isOvertaken =
			!hiddenNotesOf(input).isFromAnswer && senders.some((sender) => renderedIn(sender, sent) !== rendered);
		if (isEcho || isOvertaken || fixed.includes(input)) rendering.setAttribute("value", rendered);
		else hiddenNotesOf(input).isFromAnswer = true;
	}
	setHiddenPairs(fresh, hidden);
}

/**
 * Gives the web components of an answer the attributes value and checked of the page, unless the server has changed them.
 * The next update would otherwise set them back, and the components would drop what the user has entered.
 * @param {Element} rendered the form or its base
 * @param {HTMLFormElement} fresh the answer
 * @param {import("../fields/snapshot.js").Snapshot} sent
 */
export function undoComponentEchoes(rendered, fresh, sent) {
	const kindOf = (/** @type {Element} */ one) => `${one.localName} ${one.getAttribute("name")}`;
	const [olds, news] = [rendered, fresh].map((root) => groupBy(componentsOf(root), kindOf));
	for (const [kind, renderings] of news) {
		const alike = olds.get(kind);
		if (alike?.length !== renderings.length) continue;
		for (const [i, old] of alike.entries()) {
			const rendering = renderings[i];
			const state = stateIn(twinOf(old) ?? old, sent);
			const isNewer = !state; // an update has built it since the request
			if (isNewer || state.checked === rendering.hasAttribute("checked"))
				rendering.toggleAttribute("checked", old.hasAttribute("checked"));
			if (!isNewer && withoutReturns(state.value) !== withoutReturns(rendering.getAttribute("value") ?? "")) continue;
			if (old.hasAttribute("value")) rendering.setAttribute("value", old.getAttribute("value") ?? "");
			else rendering.removeAttribute("value");
		}
	}
}
