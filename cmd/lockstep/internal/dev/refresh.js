// Changes the page into a fresh copy of itself with the morph of Lockstep's client, which keeps what the user is doing.

import { reload } from "./reload.js";

const SHEET = "link[rel~=stylesheet i][href]";
const PROGRAM = "script:not([type*=json i])";
const HEAD = `:scope > :is(title,meta,link,style):not(${SHEET},[http-equiv])`;
const VERSION = /[?&]lockstep-dev=\w+$/; // makes the browser load a style sheet again

/** @type {Set<Element>} the elements of the head that came from the server; scripts add others later */
const served = new Set(document.head.children);

/** @returns {Promise<any>} the page's own client, or a copy that only exports its functions */
function loadClient() {
	const own = /** @type {HTMLScriptElement | null} */ (document.querySelector('script[src*="/static/"][src$="/lockstep.js"]'));
	if (own) fetch(own.src, { cache: "no-store" }).then((response) => response.blob()).catch(() => {}); // the proxy notices if its route is gone
	if (!own) /** @type {any} */ (document)[Symbol.for("lockstep")] = true;
	return import(own?.src ?? new URL("static/dev/lockstep.js", import.meta.url).href);
}

/**
 * Shows what the application answers for the page's address.
 * @param {boolean} isPost the page is the answer to a form, so its address may have no page
 * @returns {Promise<import("./overlay.js").Problem | undefined>} why the page stays as it is
 */
export async function refresh(isPost) {
	dispatchEvent(new Event("online")); // the client reconnects without its delay
	const options = /** @type {RequestInit} */ ({ headers: { Accept: "text/html", "Lockstep-Background": "1" }, cache: "no-store", redirect: "manual" });
	const [response, client] = await Promise.all([fetch(location.href, options), loadClient().catch(() => null)]);
	const html = await response.text();
	if (response.status === 502) return; // the application has stopped again, and the status reports why
	if (response.status >= 500) return { title: `This page answers with status ${response.status}`, message: "The terminal has the application's log." };
	if (isPost && !response.ok) return;
	if (response.type === "opaqueredirect" || !response.headers.get("Content-Type")?.includes("html")) return reload();
	if (!client) return isPost ? undefined : reload(); // a browser does not request a module again that has failed
	/** @type {Document} */
	const page = client.parsePage(html);
	if (!isPost && needsLoad(page)) return reload();

	const nonce = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[nonce]")]).find((element) => element.nonce)?.nonce;
	for (const element of page.querySelectorAll("[nonce]")) element.setAttribute("nonce", nonce ?? "");
	await addSheets(page);
	await client.untilFree(document.body);
	showHead(page, client.morph);
	const notice = document.querySelector(".ls-notice");
	notice?.remove();
	client.morph(document.body, page.body);
	if (notice) document.body.append(notice);
	// A scope that loses its status subscribes again.
	for (const scope of document.querySelectorAll("[data-ls-scope]")) scope.removeAttribute("data-ls-status");
	client.announce(document.body, "update", { target: "" });
}

/** Reports whether a morph cannot show a page: it has other scripts, the client has given up, or lists have loaded more pages. @param {Document} page */
function needsLoad(page) {
	const programs = (/** @type {Document} */ root) => [...root.querySelectorAll(PROGRAM)].map((script) => script.getAttribute("src") ?? script.textContent);
	const running = programs(document);
	return (
		programs(page).some((program) => !running.includes(program)) ||
		/outdated|denied/.test(document.documentElement.dataset.lsStatus ?? "") ||
		history.state?.lockstep?.pages?.some(Boolean)
	);
}

/** @param {Element} link */
const addressOf = (link) => String(link.getAttribute("href")).replace(VERSION, "");

/** @param {Element} link that is about to be inserted @returns {Promise<unknown>} */
const untilLoaded = (link) => new Promise((resolve) => ["load", "error"].map((type) => link.addEventListener(type, resolve)));

/** Loads the style sheets that only a page has, and then removes those that it lacks. @param {Document} page */
async function addSheets(page) {
	const [olds, news] = [document, page].map(({ head }) => [...head.querySelectorAll(SHEET)]);
	const isIn = (/** @type {Element[]} */ list, /** @type {Element} */ link) => list.some((other) => addressOf(other) === addressOf(link));
	for (const link of news.filter((link) => !isIn(olds, link))) {
		const copy = document.importNode(link);
		served.add(copy);
		const follower = news.slice(news.indexOf(link)).flatMap((next) => olds.filter((old) => isIn([next], old)))[0];
		document.head.insertBefore(copy, follower ?? null);
		await untilLoaded(copy);
	}
	for (const link of olds) if (served.has(link) && !isIn(news, link)) link.remove();
}

/** Takes the title, the metadata, inline styles and the attributes of the root. @param {Document} page @param {(a: Element, b: Element) => Element} morph */
function showHead(page, morph) {
	for (const { name, value } of page.documentElement.attributes) document.documentElement.setAttribute(name, value);
	const [title, freshTitle] = [document, page].map(({ head }) => head.querySelector("title"));
	if (title && freshTitle) freshTitle.replaceWith(page.importNode(morph(title, /** @type {Element} */ (freshTitle.cloneNode(true))), true));
	const [olds, news] = [document, page].map(({ head }) => [...head.querySelectorAll(HEAD)]);
	for (const old of olds) if (served.has(old) && !news.some((fresh) => fresh.isEqualNode(old))) old.remove();
	for (const fresh of news) if (!olds.some((old) => old.isEqualNode(fresh))) served.add(document.head.appendChild(document.importNode(fresh, true)));
}

/** Loads the application's style sheets again. Each stays until its successor has loaded. @param {string} version */
export function restyle(version) {
	const links = /** @type {HTMLLinkElement[]} */ ([...document.querySelectorAll(SHEET)]);
	const replace = async (/** @type {HTMLLinkElement} */ link) => {
		const copy = /** @type {HTMLLinkElement} */ (link.cloneNode());
		copy.setAttribute("href", `${addressOf(link)}${addressOf(link).includes("?") ? "&" : "?"}lockstep-dev=${version}`);
		if (served.has(link)) served.add(copy);
		link.after(copy);
		await untilLoaded(copy);
		link.remove();
	};
	return Promise.all(links.filter((link) => new URL(link.href).origin === location.origin && !link.disabled).map(replace));
}
