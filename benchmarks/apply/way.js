// One way to bring HTML into a page. Each way has a document of its own, so that it pays only for its own observers.

/** @typedef {(shown: HTMLElement | null, html: string) => unknown} Apply */

/** Loads a module that only the benchmark's server can resolve. @param {string} address */
const loadModule = (address) => import(address);

const stage = /** @type {HTMLElement} */ (document.getElementById("stage"));

/** @param {string} html */
function template(html) {
	const template = document.createElement("template");
	template.innerHTML = html;
	return template.content;
}

/** Returns how the client in a folder of sources applies HTML to a place of a scope. @param {string} folder @returns {Promise<Apply>} */
async function clientIn(folder) {
	const { parse } = await import(`${folder}/page/html.js`);
	const { morph, same } = await import(`${folder}/updates/morph.js`);
	return (shown, html) => {
		const fresh = parse(html).firstElementChild;
		if (!same(shown, fresh)) morph(shown, fresh);
	};
}

/** @param {{beforeNodeMorphed?: (shown: Node, fresh: Node) => boolean}} callbacks @returns {Promise<Apply>} */
async function idiomorphWith(callbacks) {
	const { Idiomorph } = await loadModule("/modules/idiomorph/dist/idiomorph.esm.js");
	return (shown, html) => Idiomorph.morph(shown, template(html).firstElementChild, { morphStyle: "outerHTML", callbacks });
}

/**
 * Each loads its code, and returns how it applies HTML. Turbo does it as its stream action "replace" with method "morph".
 * The ways that are "skipping" leave equal subtrees alone, as our morph does.
 * @type {Record<string, () => Promise<Apply>>}
 */
const ways = {
	lockstep: () => clientIn("/client"),
	"lockstep, merge": async () => {
		stage.toggleAttribute("data-ls-merge");
		start = (await loadModule("/client/updates/refresh.js")).rememberPage;
		return clientIn("/client");
	},
	baseline: () => clientIn("/baseline"),
	turbo: async () => {
		const Turbo = await loadModule("@hotwired/turbo");
		Turbo.session.drive = false;
		return (shown, html) => Turbo.morphElements(shown, template(html));
	},
	"turbo, skipping": () => {
		document.addEventListener("turbo:before-morph-element", (event) => {
			const { currentElement, newElement } = /** @type {CustomEvent} */ (event).detail;
			if (currentElement.isEqualNode(newElement)) event.preventDefault();
		});
		return ways.turbo();
	},
	idiomorph: () => idiomorphWith({}),
	"idiomorph, skipping": () => idiomorphWith({ beforeNodeMorphed: (shown, fresh) => !shown.isEqualNode(fresh) }),
};

/** What the way does when a page starts. */
let start = () => {};
/** @type {Apply} */
let apply;

/** Returns how many ms a function takes, with the observers that its changes call. @param {() => unknown} run */
async function time(run) {
	const begun = performance.now();
	await run();
	return performance.now() - begun;
}

const layOut = () => stage.getBoundingClientRect();

Object.assign(globalThis, {
	/** Loads a way, and shows the first HTML. @param {string} way @param {string} html */
	async load(way, html) {
		apply = await ways[way]();
		stage.innerHTML = html;
		layOut();
	},
	timeStart: () => time(start),
	timeApply: (/** @type {string} */ id, /** @type {string} */ html) => time(() => apply(document.getElementById(id), html)),
	timeLayout: () => time(layOut),
	shownHTML: () => stage.innerHTML,
});

export {};
