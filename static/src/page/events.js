// Events for the application. docs/internals/protocol.md lists them.

import { dom } from "./dom.js";

/**
 * Dispatches an event that bubbles.
 * @param {EventTarget} target
 * @param {string} type
 * @param {object} [detail]
 * @param {EventInit} [options]
 * @returns {boolean} false if a listener cancelled the event
 */
export const announce = (target, type, detail, options) =>
	dom(target).dispatchEvent(new CustomEvent("lockstep:" + type, { bubbles: true, detail, ...options }));
