// Knows what the server has sent with this document, and decides from that whether a fetched page would work in it as
// it does after a load. Scripts and browser extensions add to a document. If it has something that the fetched page
// lacks, a second copy from the server shows where that came from.

import { dom } from "../page/dom.js";
import { DATA, hasEarlierScripts } from "../page/scripts.js";
import { userOf } from "../page/user.js";
import { findRoot, ROOT } from "./covered_paths.js";
import { changeFrame, copyFrameTo, frameOf, includesFrame } from "./document_attributes.js";
import { fetchPage } from "./paging.js";

export const STYLES = "style,link[rel~=stylesheet i]";
/** Selects what takes effect only in a load, or cannot be undone. */
const ASSETS = `script:not(${DATA}),${STYLES},base,meta[http-equiv]`;
/** Selects the assets that a morph brings into effect and takes away. */
const MORPHED = `${ROOT} :is(${STYLES}):not([nonce])`;

/** @typedef {import("./document_attributes.js").Frame} Frame */
/** @typedef {"swap" | "morph"} Change how the root becomes that of another page */

/**
 * @typedef {object} Fetched
 * @property {URL} url after redirects
 * @property {Response} response
 * @property {Document} page
 * @property {Change} change
 * @property {boolean} isModal it only opens, changes or closes a dialog with an address
 * @property {HTMLFormElement[]} closedForms of a dialog that the user has closed. They leave, even if the page has them too.
 * @property {boolean} keepsBehind the page behind the dialog keeps its address
 * @property {Element[]} keptLists keep the pages that were added to them
 */
/** @typedef {{text: string, file: string}} Asset what describe returns, and its address or "" if it is inline */
/** @typedef {Record<Change, Asset[]>} Assets those that must be equal for each kind of change */

/**
 * @typedef {object} Loaded the document as it was loaded
 * @property {string} url
 * @property {string} reader
 * @property {Frame} frame when the client started
 * @property {boolean} isUntouched no script of the page ran before the client
 * @property {Assets} [assets] before the first visit
 * @property {{assets: Assets, frame: Frame}} [copy] of the second copy
 */

/** @type {Loaded} */
let loaded;
/** @type {Frame | undefined} what the server has sent with the page that is shown, once that is known */
let servedFrame;

/** Called once, before other scripts get a chance to change the document. */
export function noteLoadedPage() {
	const isUntouched = !hasEarlierScripts();
	loaded = { url: location.href, reader: readerOf(document), frame: frameOf(document), isUntouched };
}

/** Returns for whom a page was rendered: the user and the language. @param {Document} page */
function readerOf(page) {
	const { lang, dir } = page.documentElement;
	return JSON.stringify([userOf(page), lang, dir]);
}

/**
 * Returns a text that is equal for equal assets.
 * @param {Element} asset
 * @param {string} url of its page
 */
export function describe(asset, url) {
	const attributes = [...asset.attributes]
		.filter(({ name }) => name !== "nonce")
		.map(({ name, value }) => [name, /^(src|href)$/.test(name) ? new URL(value, url).href : value]);
	return JSON.stringify([attributes.sort(), asset.textContent]);
}

/** @param {Document} page @param {string} url @returns {Assets} */
function assetsOf(page, url) {
	const assets = [...page.querySelectorAll(ASSETS)];
	/** @param {Element} asset */
	const fileOf = (asset) => {
		const address = asset.getAttribute("src") ?? asset.getAttribute("href");
		return address === null ? "" : new URL(address, url).href;
	};
	/** @param {Element[]} some */
	const describeAll = (some) =>
		[...new Map(some.map((asset) => [describe(asset, url), fileOf(asset)]))].map(([text, file]) => ({ text, file }));
	return { swap: describeAll(assets), morph: describeAll(assets.filter((asset) => !asset.matches(MORPHED))) };
}

/** Returns what a second copy of the document has, or undefined if there is none. @param {AbortSignal} signal */
async function fetchCopy(signal) {
	if (loaded.copy) return loaded.copy;
	const page = (await fetchPage(loaded.url, signal).catch(() => {}))?.page;
	if (page) loaded.copy = { assets: assetsOf(page, loaded.url), frame: frameOf(page) };
	return loaded.copy;
}

/**
 * @typedef {object} Candidate a fetched page, and how it would be shown
 * @property {Document} page
 * @property {string} url
 * @property {Change} change
 * @property {boolean} isBackground the user has not asked to leave, so a load would interrupt them
 * @property {boolean} isFilter a GET form leads to the page's own path
 * @property {boolean} followsSubmit
 */

/**
 * Reports whether a page can be shown in this document. Otherwise the browser has to load it.
 * @param {Candidate} candidate
 * @param {AbortSignal} signal
 */
export async function fits(candidate, signal) {
	const { page, change, isBackground } = candidate;
	if (!findRoot(page) || readerOf(page) !== loaded.reader || userOf(page) !== userOf(document)) return false;
	if (change === "swap" && dom(findRoot(page))?.localName !== dom(findRoot())?.localName) return false;
	const isDisconnected = /outdated|denied/.test(document.documentElement.dataset.lsStatus ?? ""); // permanently
	const hasAssets = await hasSameAssets(candidate, signal).catch(() => isBackground); // an address can be malformed
	if (!hasAssets || (isDisconnected && !isBackground)) return false;
	servedFrame ??= await findServedFrame(candidate, signal);
	return !!servedFrame;
}

/**
 * Reports whether a page has the scripts and style sheets with which this document was loaded. A page with the same
 * path also fits if it differs as the second copy does: by a token in an inline script, or an attribute that a script
 * has changed.
 * @param {Candidate} candidate
 * @param {AbortSignal} signal
 */
async function hasSameAssets({ page, url, change, isBackground, isFilter }, signal) {
	loaded.assets ??= assetsOf(document, loaded.url);
	if (isBackground && change === "morph") return true;
	// The results of a filter can have inline assets, which are not worth the user's focus and entries.
	const select = (/** @type {Assets} */ assets) => assets[change].filter(({ file }) => file || !isFilter);
	const present = select(loaded.assets);
	const wanted = select(assetsOf(page, url));
	const texts = new Set(present.map(({ text }) => text));
	const files = new Set(["", ...present.map(({ file }) => file)]);
	/** @param {Asset[]} assets */
	const outline = (assets) => JSON.stringify(assets.map(({ text, file }) => (texts.has(text) ? text : file)));
	if (outline(present) === outline(wanted)) return true;
	if (!wanted.every(({ text, file }) => (change === "swap" ? texts.has(text) : files.has(file)))) return false;
	const copy = await fetchCopy(signal);
	return !!copy && outline(select(copy.assets)) === outline(wanted);
}

/**
 * Returns the frame that the server sent with this document, or undefined if only a load can tell.
 * @param {Candidate} candidate
 * @param {AbortSignal} signal
 */
async function findServedFrame({ page, followsSubmit }, signal) {
	const [first, fresh] = [loaded.frame, frameOf(page)];
	if (loaded.isUntouched || (includesFrame(first, fresh) && includesFrame(fresh, first))) return first;
	const copy = (await fetchCopy(signal))?.frame;
	if (signal.aborted) return;
	if (!copy) return first;
	// The copy has something that the document lacked. A script has replaced it, or a submit has just changed a theme.
	return followsSubmit && !includesFrame(first, copy) ? undefined : copy;
}

/**
 * Gives the html and body elements what the server has changed, and gives the fetched page the result.
 * @param {Document} page one that fits
 */
export function takeFrame(page) {
	const fresh = frameOf(page);
	changeFrame(servedFrame ?? fresh, fresh);
	servedFrame = fresh;
	copyFrameTo(page);
}
