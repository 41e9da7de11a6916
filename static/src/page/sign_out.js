// Knows which users have signed out in this browser since the page got its entries. Live.DeleteDrafts sets the cookie, which all
// tabs share.

/** Returns the browser's sign-outs, the newest first. Each has a time, and the start of its user's tag, which can be "". */
export function readSignOuts() {
	try {
		const list = /(?:^|; )lockstep_signed_out=([^;]+)/.exec(document.cookie)?.[1].split("|") ?? [];
		return list.map((signOut) => signOut.split(":"));
	} catch {
		return []; // the page may not use cookies
	}
}

/** Returns the time of the browser's last sign-out, or "". */
export const lastSignOut = () => readSignOuts()[0]?.[0] ?? "";

let beforeEntries = lastSignOut();

/** Returns the last sign-out before the page's entries. If one of its user has followed, they must not be stored. */
export const signOutBeforeEntries = () => beforeEntries;

/** Notes that the page is in use, so that no earlier sign-out keeps its entries from becoming drafts. */
export function noteInUse() {
	beforeEntries = lastSignOut();
}
