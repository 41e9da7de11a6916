// Answers that are files. The browser saves them if it sends a form itself, but not if a script does.

const KEPT = 60000; // ms for which the browser can read a file that it is saving

/** Reports whether the server says that an answer is to be saved. @param {Response} response */
export const isAttachment = ({ ok, headers }) => ok && /^\s*attachment/i.test(headers.get("Content-Disposition") ?? "");

/** Reports whether an answer is a file, and neither a page nor a message. @param {Response} response */
export const isDownload = (response) =>
	isAttachment(response) ||
	(response.ok && !/^$|html|json|^text\/plain/i.test(response.headers.get("Content-Type") ?? ""));

/** Makes the browser save what an address has, without an attempt to leave the page. @param {string} href */
export function download(href, name = "") {
	Object.assign(document.createElement("a"), { href, download: name }).click();
}

/** @param {Response} response */
export async function readFile(response) {
	const content = await response.blob();
	return new File([content], nameOf(response), { type: content.type });
}

/** @param {Response} response */
function nameOf({ headers, url }) {
	const disposition = headers.get("Content-Disposition") ?? "";
	const [, encoded] = /filename\*\s*=\s*utf-8'[^']*'([^;\s]+)/i.exec(disposition) ?? [];
	const [, quoted, bare] = /filename\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^;]+))/i.exec(disposition) ?? [];
	const plain = quoted?.replace(/\\(.)/g, "$1") ?? bare?.trim();
	// A header has one character for each byte, and servers write names in UTF-8.
	const bytes = plain?.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`);
	try {
		return decodeURIComponent(encoded ?? bytes ?? new URL(url).pathname.split("/").pop() ?? "");
	} catch {
		return plain ?? "";
	}
}

/** @param {File} file */
export function save(file) {
	const href = URL.createObjectURL(file);
	download(href, file.name);
	setTimeout(() => URL.revokeObjectURL(href), KEPT);
}
