// The order of messages. Those of one actor form a queue, and so do those of forms outside of any Object. A message is sent when the
// server has answered the ones before it. If one of them is not known, it is not sent, and is not known either.

import { dom } from "../page/dom.js";
import { attribute } from "../page/html.js";
import { headersOf } from "../forms/request.js";
import { upload as uploadFiles } from "../forms/upload.js";
import { post, read, unanswered } from "./post.js";

/** @typedef {import("./submit.js").Message} Message */
/** @typedef {import("./post.js").Answer} Answer */

/** @type {Set<Message>} the messages of all queues, oldest first */
const queued = new Set();
/** @type {Message[]} messages whose key the next try must have, oldest first */
let unknown = [];

/**
 * An actor has no instance until its first commit. Its messages therefore share a queue with those of all actors.
 * @param {Message} a
 * @param {Message} b
 */
function isSameQueue(a, b) {
	const [x, y] = [a, b].map(({ scope }) => scope && attribute(scope, "data-ls-instance"));
	return x === y || (a.scope && b.scope && (a.scope === b.scope || !x || !y));
}

/** Returns the newest message that is not known and matches. @param {(message: Message) => unknown} matches */
export const findUnknown = (matches) => unknown.filter(matches).pop();

/**
 * Returns what is sent again together with a message: all that are not known in its queue, unless the user has gone on without them.
 * @param {Message} message
 * @returns {Message[]} in their order
 */
export function takeUnknown(message) {
	const taken = unknown.filter((other) => other === message || (!other.isOvertaken && isSameQueue(other, message)));
	unknown = unknown.filter((other) => !taken.includes(other));
	return taken;
}

/**
 * Sends a message after the earlier ones of its queue. A message with files joins its queue when they are uploaded.
 * @param {Message} message
 * @returns {Promise<Answer>}
 */
export async function send(message) {
	const files = /** @type {File[]} */ ([...message.data.values()]).filter((value) => value.name);
	for (const { size } of files) message.bytes += size;
	const hasFiles = files[0] && dom(message.form).hasAttribute("data-ls-files");
	const answer = (hasFiles && (await upload(message))) || (await postInOrder(message));
	if (answer.status !== "unknown") {
		for (const other of unknown) other.isOvertaken ||= isSameQueue(other, message);
		if (answer.status === "accepted") unknown = unknown.filter(({ id }) => id !== message.id);
	}
	// The form shows only the wrong fields, and not whether the earlier entries are stored. The next try finds that out.
	message.isOvertaken = message.isCorrection && message.mayBeStored && answer.fields?.[0];
	if (answer.status === "unknown" || message.isOvertaken) unknown.push(message);
	return answer;
}

/** @param {Message} message */
async function postInOrder(message) {
	const before = [...queued].filter((other) => isSameQueue(other, message)).map((other) => other.isKnown);
	/** @type {any} */
	let release;
	message.isKnown = new Promise((resolve) => (release = resolve));
	queued.add(message);
	const answer = (await Promise.all(before)).includes(false) ? unanswered() : await post(message, release);
	queued.delete(message);
	release(answer.status !== "unknown");
	return answer;
}

/** Replaces the files of a message by handles. @param {Message} message @returns {Promise<Answer | undefined>} unless that succeeded */
async function upload(message) {
	const { form, url, data, key } = message;
	const result = await uploadFiles({ form, url, data, key, headers: headersOf(data) }).catch(() => {});
	if (!result) return unanswered();
	if (!result.status) return message.mayBeStored ? unanswered() : { status: "refused", code: "cancelled" };
	if (result.status !== 200) return read(message, result.status, result.text);
	message.isMultipart = false;
}
