// The language of a page. A page that is fetched later can have another one, for example if the user has changed it in
// another tab.

/** @param {Document} page @returns {string} its language, or "" if the application has no languages */
export const languageOf = (page) => page.querySelector("meta[name=lockstep-language]")?.getAttribute("content") ?? "";

/** Reports whether parts of a fetched page may be shown in this one. @param {Document} page */
export const isSameLanguage = (page) => languageOf(page) === languageOf(document);
