import assert from "node:assert/strict";
import { test } from "node:test";
import { addFilter, applyFilters, keptByLink } from "./combine.js";

const absolute = (query) => `https://example.com/list${query}`;

/** Each step is "KIND QUERY". The kind is "link", "tab" or "tab2" for a link in one of two groups of filters, or the name of a form. */
function queryAfter(shown, steps) {
	const page = new URL(absolute(shown));
	let filters = [];
	let result;
	for (const step of steps) {
		const [kind, query = ""] = step.split(" ");
		const url = absolute(query);
		const source = kind.startsWith("tab") ? { group: kind } : { form: kind };
		filters = kind === "link" ? keptByLink(page, filters, url) : addFilter(page, filters, { url, ...source });
		result = applyFilters(page, filters, url);
	}
	return new URL(result).search;
}

const CASES = {
	"one filter keeps its spelling": ["", ["search ?z=a%20b&q="], "?z=a%20b&q="],
	"two links": ["", ["tab ?status=draft", "tab ?sort=name"], "?sort=name&status=draft"],
	"two forms": ["", ["search ?q=tea", "sizes ?size=big"], "?q=tea&size=big"],
	"the last tab": ["", ["tab ?status=draft", "tab ?status=sold", "tab ?sort=name"], "?sort=name&status=sold"],
	"an old hidden field": ["?status=sold", ["tab ?status=draft", "search ?q=tea&status=sold"], "?q=tea&status=draft"],
	"a removed parameter": ["?status=sold", ["tab", "tab ?sort=name&status=sold"], "?sort=name"],
	"the shown tab": ["", ["search ?q=tea", "tab ?status=draft", "tab"], "?q=tea"],
	"the shown tab on a later page": ["?page=3", ["tab ?status=draft", "tab ?sort=name", "tab"], ""],
	"a field with its old value": ["", ["search ?q=tea", "tab ?sort=name", "search ?q="], "?q=&sort=name"],
	"an unchecked box": ["?tag=a", ["tags ?tag=a&tag=b", "tab ?sort=name&tag=a", "tags ?tag=a"], "?sort=name&tag=a"],
	"several boxes": ["?tag=a", ["tags ?tag=b&tag=c", "link ?edit=7&tag=a"], "?edit=7&tag=b&tag=c"],
	"a row of a later page": ["?page=3", ["search ?q=tea", "link ?edit=7&page=3"], "?edit=7&q=tea"],
	"a page number before a filter": ["", ["link ?page=3", "tab ?status=draft"], "?status=draft"],
	"a page number after a filter": ["?page=3", ["tab ?status=draft", "link ?page=2"], "?page=2&status=draft"],
	"two dialogs": ["", ["search ?q=tea", "link ?new=1", "link ?edit=7"], "?edit=7&q=tea"],
	"the shown tab of another row": ["", ["tab ?status=draft", "tab2 ?stock=none", "tab"], "?stock=none"],
	"a link to the path alone": ["?status=draft", ["search ?q=tea&status=draft", "link"], ""],
	"a link to the page": ["", ["search ?q=tea", "link", "link ?edit=7"], "?edit=7"],
};

for (const [name, [shown, steps, want]] of Object.entries(CASES)) {
	test(name, () => assert.equal(queryAfter(shown, steps), want));
}
