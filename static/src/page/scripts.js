// Knows whether the client is the first script of its page.

/** Selects the scripts that never run. */
export const DATA = "script[type*=json i]";

/** Reports whether a script of the page may have run before the client. */
export function hasEarlierScripts() {
	const scripts = /** @type {HTMLScriptElement[]} */ ([...document.querySelectorAll(`script:not(${DATA})`)]);
	const client = scripts.findIndex(({ src }) => src === import.meta.url);
	return scripts.some(({ type, src, defer, async }, i) => {
		const isDeferred = !async && (type === "module" || (src && defer));
		return i !== client && type !== "importmap" && (client < 0 || i < client || !isDeferred);
	});
}
