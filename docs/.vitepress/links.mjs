// The pages are written for the repository. These functions make their links work on the site.

import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

/** The address of the repository's files. Change it when the repository has a public host. */
const source = "https://github.com/lockstep-go/lockstep/blob/main/";

/**
 * Returns the name that a file has on the site, where the start page of a folder is index.md.
 * @param {string} file
 */
export function asIndex(file) {
	return file.replace("README.md", "index.md");
}

/**
 * Returns the anchor that GitHub gives to a heading.
 * @param {string} heading
 */
export function githubAnchor(heading) {
	return heading
		.toLowerCase()
		.replace(/[^\p{L}\p{N} _-]/gu, "")
		.replaceAll(" ", "-");
}

/**
 * Returns the file that a link in a page means, with its anchor, as a path from the manual's folder. It returns nothing for other links.
 * @param {string} page the page's path from the manual's folder
 * @param {string} href
 */
function targetOf(page, href) {
	return /^(\w+:|#|\/)/.test(href) ? undefined : path.posix.join(path.posix.dirname(page), href);
}

/**
 * Returns the address of a file that is outside of the manual, or in its folder "code" or that of a recipe, or else nothing. A Go test
 * checks that these files exist.
 * @param {string} target
 */
function inRepository(target) {
	return /^(\.\.|code|recipes\/_[\w-]+)(\/|$)/.test(target) ? source + path.posix.join("docs", target) : undefined;
}

/**
 * Rewrites the links of a page that becomes HTML.
 * @param {InstanceType<import("vitepress").MarkdownRenderer["core"]["State"]>} state the parsed page
 */
export function rewriteLinks({ tokens, env }) {
	const links = tokens.flatMap((token) => token.children ?? []).filter((token) => token.type === "link_open");
	for (const link of links) {
		const href = link.attrGet("href") ?? "";
		const target = targetOf(env.relativePath, href);
		if (target) link.attrSet("href", inRepository(target) ?? asIndex(href));
	}
}

/**
 * Returns the path of the Markdown copy that the plugin for llms.txt makes of a page. It moves the start page of a folder beside that folder.
 * @param {string} page
 */
function copyOf(page) {
	return asIndex(page).replace("/index.md", ".md");
}

/**
 * Rewrites the links in the Markdown copies of a built site.
 * @param {import("vitepress").SiteConfig} site
 */
export function rewriteCopies({ pages, outDir }) {
	for (const page of pages) {
		const file = path.join(outDir, copyOf(page));
		const text = readFileSync(file, "utf8").replace(/```[\s\S]*?```|`[^`\n]+`|\]\(([^)\s]+)\)/g, (match, href) => {
			const target = href && targetOf(page, href); // code has no href
			if (!target) return match;
			const address = /\.md(#|$)/.test(target) ? `/${copyOf(target)}` : `${source}docs/${target}`; // the site renames pictures
			return `](${inRepository(target) ?? address})`;
		});
		writeFileSync(file, text);
	}
}
