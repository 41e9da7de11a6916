// The pages are written for the repository. These functions make their links work on the site.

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
 * Points the links of a page that leave the manual to the repository. A Go test checks that their files exist.
 * @param {string} docs the folder of the manual
 * @param {InstanceType<import("vitepress").MarkdownRenderer["core"]["State"]>} state the parsed page
 */
export function rewriteLinks(docs, { tokens, env }) {
	const links = tokens.flatMap((token) => token.children ?? []).filter((token) => token.type === "link_open");
	for (const link of links) {
		const href = link.attrGet("href") ?? "";
		if (/^(\w+:|#|\/)/.test(href)) continue;
		const target = path.resolve(path.dirname(env.realPath ?? env.path), href);
		const inManual = target.startsWith(docs + path.sep);
		link.attrSet("href", inManual ? asIndex(href) : source + path.relative(path.dirname(docs), target));
	}
}
