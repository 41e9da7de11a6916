// Reloads a page that does not fit its server's version of the protocol or of the application. The module comes from that server. Its name,
// its export and the parameters are therefore the same in all versions, and it imports nothing.

const SPREAD = 5000; // ms within which the pages of a server reload
const AGAIN = 1000; // ms between two checks for unsaved input

let isPlanned = false; // several scopes can ask for the reload

/**
 * Reloads the page once for each version: after a random time, when there is no unsaved input, and if the application allows it.
 * @param {string} version of the server
 * @param {() => boolean} isUnsaved
 * @param {() => boolean} isAllowed is called once, immediately before the reload
 */
export function reloadFor(version, isUnsaved, isAllowed) {
	const key = "lockstep:reloaded:" + version;
	const reload = () => {
		if (isUnsaved()) setTimeout(reload, AGAIN);
		else if (isAllowed()) {
			sessionStorage.setItem(key, "1");
			location.reload();
		}
	};
	try {
		if (isPlanned || sessionStorage.getItem(key)) return;
		isPlanned = true;
		setTimeout(reload, Math.random() * SPREAD);
	} catch {} // a page that cannot store anything could reload again and again
}
