// The script that the proxy adds to each page. It follows the status of the application, refreshes the page, and shows problems.

import { isDismissed, show } from "./overlay.js";
import { refresh, restyle } from "./refresh.js";
import { reload, restore } from "./reload.js";

/** @typedef {import("./overlay.js").Problem} Problem */
/**
 * @typedef {{run: string, styles: string, scripts: string, compile?: Problem, down?: Problem, panic?: Problem, panics: number,
 *   mistakes?: Problem[]}} Status see board.go
 */

const RECONNECT = 500; // ms

const parameters = new URL(import.meta.url).searchParams;
const isPost = parameters.get("method") !== "GET";
const hasFailed = Number(parameters.get("code")) >= 500 || parameters.get("code") === "404";

let run = parameters.get("run"); // that the page shows
let styles = parameters.get("styles");
let oldPanics = Number(parameters.get("panics")); // happened before the page was requested
/** @type {Status} */
let status;
/** @type {Problem | undefined} why the last refresh failed */
let failure;
let work = Promise.resolve();

function showProblem() {
	const fatal = status.compile ?? status.down;
	if (fatal) return show([fatal]);
	const problems = (status.mistakes ?? []).filter((mistake) => !isDismissed(mistake));
	if (status.panic && status.panics > oldPanics) problems.unshift(status.panic);
	show(problems.length === 0 && failure ? [failure] : problems);
}

/** Makes the page show the newest run and style sheets. */
async function catchUp() {
	const now = status;
	if (!now.run || now.down) return;
	if (now.run !== run) {
		run = now.run;
		if (hasFailed) return isPost ? location.replace(document.referrer || "/") : location.reload();
		if (!isPost && now.scripts !== parameters.get("scripts")) return reload();
		failure = undefined;
		failure = await refresh(isPost);
		showProblem();
	}
	if (now.styles !== styles) {
		styles = now.styles;
		await restyle(now.styles);
	}
}

function connect() {
	const socket = new WebSocket(new URL("status", import.meta.url.replace("http", "ws")));
	socket.onmessage = ({ data }) => {
		status = JSON.parse(data);
		oldPanics = Math.min(oldPanics, status.panics); // the command was started again
		showProblem();
		work = work.then(catchUp).catch(reportError);
	};
	socket.onclose = () => setTimeout(connect, RECONNECT);
}

document.querySelector(`script[src^="${new URL(import.meta.url).pathname}"]`)?.remove(); // visits compare the scripts of pages
restore();
connect();
