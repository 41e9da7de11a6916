// The site of the manual: "make docs" serves it, and "make site" builds it.

import path from "node:path";
import llmstxt from "vitepress-plugin-llms";
import { withMermaid } from "vitepress-plugin-mermaid";
import { asIndex, githubAnchor, rewriteCopies, rewriteLinks } from "./links.mjs";
import { sidebarOf } from "./sidebar.mjs";

const docs = path.resolve(import.meta.dirname, "..");

export default withMermaid({
	title: "Lockstep",
	description: "Web pages in Go that always show what the database committed.",
	head: [["link", { rel: "icon", href: "data:," }]],
	rewrites: asIndex,
	buildEnd: rewriteCopies,
	markdown: {
		config: (md) => md.core.ruler.push("rewrite_links", rewriteLinks),
		anchor: { slugify: githubAnchor },
	},
	themeConfig: {
		nav: [
			{ text: "Tutorial", link: "/guide/tutorial" },
			{ text: "Cheat sheet", link: "/cheat-sheet" },
			{ text: "Troubleshooting", link: "/troubleshooting" },
		],
		outline: { level: [2, 3] },
		search: { provider: "local" },
		sidebar: sidebarOf(docs),
	},
	vite: {
		plugins: [llmstxt({ excludeIndexPage: false })],
		optimizeDeps: { include: ["mermaid"] }, // without it, "vitepress dev" shows a blank page
	},
});
