// The sidebar repeats the tables of contents, so that the manual has its reading order in one place.

import { readFileSync } from "node:fs";
import path from "node:path";

/** @typedef {import("vitepress").DefaultTheme.SidebarItem} Item */

/**
 * Returns a group for each section of README.md that lists pages.
 * @param {string} docs the folder of the manual
 * @returns {Item[]}
 */
export function sidebarOf(docs) {
	const sections = readFileSync(path.join(docs, "README.md"), "utf8").split(/^## /m).slice(1);
	return sections
		.map((section) => ({ text: section.split("\n")[0], collapsed: false, items: pagesIn(docs, "/", section) }))
		.filter((group) => group.items.length > 0);
}

/**
 * Returns the pages whose links begin a row of a table. A link to another README.md brings that page's table with it.
 * @param {string} docs the folder of the manual
 * @param {string} folder the folder of the text, as a path on the site
 * @param {string} text
 * @returns {Item[]}
 */
function pagesIn(docs, folder, text) {
	return [...text.matchAll(/^\| \[(.+?)\]\((\S+)\.md\)/gm)].map(([, title, name]) => {
		const link = path.posix.join(folder, name);
		if (!link.endsWith("/README")) return { text: title, link };
		const subfolder = link.replace(/README$/, "");
		const contents = readFileSync(path.join(docs, `${link}.md`), "utf8");
		return { text: title, link: subfolder, collapsed: true, items: pagesIn(docs, subfolder, contents) };
	});
}
