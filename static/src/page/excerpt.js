// Shortens a text that was not written for a form, such as the error page of a proxy.

const MAX_CHARACTERS = 500;
const START = new RegExp(`^.{0,${MAX_CHARACTERS}}`, "su");

/** Returns a short text unchanged, and of a longer one its start and "…". @param {string} text */
export function excerptOf(text) {
	const start = START.exec(text)?.[0] ?? "";
	return start === text ? text : `${start}…`;
}
