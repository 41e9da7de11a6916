// The connection to the server: the socket or long polling, the status of the page, and what happens after a deploy
// or a sign-out.

import { watchAccess } from "./access.js";
import { protectEntries } from "./deploy.js";
import { watchNotice } from "./notice.js";
import { watchPage } from "./socket.js";

/** @param {() => boolean} hasUnsaved reports whether a reload would lose entries */
export function startConnection(hasUnsaved) {
	watchPage();
	watchNotice();
	watchAccess();
	protectEntries(hasUnsaved);
}
