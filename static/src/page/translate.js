// Translates the texts that the client shows. It reads what views.Script has written into the page.

const settings = () =>
	/** @type {HTMLElement | null} */ (document.querySelector("meta[name=lockstep-language]"))?.dataset ?? {};

/**
 * Returns a text in the page's language. Always pass one literal in double quotes: static.Texts finds the texts by
 * these calls.
 * @param {string} text in English
 * @returns {string}
 */
export const translate = (text) => JSON.parse(settings().lsTexts ?? "{}")[text] ?? text;

/** Returns the value of the header Lockstep-Language, with which the server answers a POST in the page's language. */
export const signedLanguage = () => settings().lsSigned ?? "";
