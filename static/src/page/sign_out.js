// Knows whether a user has signed out in this browser since the page got its entries. web.DeleteDrafts sets the cookie, which all
// tabs share.

/** Returns a name for the browser's last sign-out, or "". */
export function lastSignOut() {
	try {
		return /(?:^|; )lockstep_signed_out=(\d+)/.exec(document.cookie)?.[1] ?? "";
	} catch {
		return ""; // the page may not use cookies
	}
}

let beforeEntries = lastSignOut();

/** Returns the last sign-out before the page's entries. If another has followed, they must not be stored. */
export const signOutBeforeEntries = () => beforeEntries;

/** Notes that the page is in use, so that no earlier sign-out keeps its entries from becoming drafts. */
export function noteInUse() {
	beforeEntries = lastSignOut();
}
