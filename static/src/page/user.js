// The user of a page, as a tag that the server has made of the principal.

/** @param {Document} page @returns {string} the user for whom it was rendered, or whom it has learned since, or "" */
export const userOf = (page) => page.querySelector("script[data-ls-user]")?.getAttribute("data-ls-user") ?? "";

/** Gives a guest's page the user who has signed in. Its entries belong to that user from now on. @param {string} user */
export function noteUser(user) {
	document.querySelector('script[src$="/lockstep.js"]')?.setAttribute("data-ls-user", user);
}
