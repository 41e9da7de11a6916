// Lets filters add up. The links and forms of a page were rendered before the user chose the filters whose answers have not come yet.
// So each of them means only the parameters in which it differs from that page. This module has no DOM.

/**
 * @typedef {object} Filter a GET form to the page's own path, or a link in data-ls-filter
 * @property {string} url to which it leads from the page that is shown
 * @property {object} [form] if it is no link
 * @property {object} [group] the element with data-ls-filter around a link, such as a row of tabs
 */

/** An empty parameter equals a missing one, because only a form sends it. @param {URL} url @param {string} name */
const valuesOf = (url, name) => JSON.stringify(url.searchParams.getAll(name).filter(Boolean));

/** Returns the names of the parameters in which an address differs from the page. @param {URL} page @param {string} address */
function changesOf(page, address) {
	const url = new URL(address);
	const names = new Set([...page.searchParams.keys(), ...url.searchParams.keys()]);
	return [...names].filter((name) => valuesOf(url, name) !== valuesOf(page, name));
}

/**
 * Returns the filters that remain after the user has chosen another one, which is the last of them. A form has all its entries, so it
 * replaces itself. A link replaces those links of its group beyond which it changes nothing: "All" does not differ from the page
 * in the status.
 * @param {URL} page
 * @param {Filter[]} filters
 * @param {Filter} next
 */
export function addFilter(page, filters, next) {
	const changes = changesOf(page, next.url);
	const isReplaced = (/** @type {Filter} */ { url, form, group }) =>
		form === next.form &&
		group === next.group &&
		(!!form || changes.every((name) => changesOf(page, url).includes(name)));
	return [...filters.filter((filter) => !isReplaced(filter)), next];
}

/**
 * Returns the filters that remain after a link that is no filter. One to the page itself, or to its path alone, takes them back, as
 * "Clear filters" and a menu do.
 * @param {URL} page
 * @param {Filter[]} filters
 * @param {string} address
 */
export function keptByLink(page, filters, address) {
	const { pathname, search } = new URL(address);
	return pathname === page.pathname && (!search || !changesOf(page, address).length) ? [] : filters;
}

/**
 * Returns an address with what filters have changed. Its own changes count most, and then those of the latest filter.
 * @param {URL} page
 * @param {Filter[]} filters
 * @param {string} address
 * @param {string[]} [own] the parameters that the address keeps
 */
export function applyFilters(page, filters, address, own = changesOf(page, address)) {
	const result = new URL(address);
	for (const { url } of filters) {
		for (const name of changesOf(page, url).filter((name) => !own.includes(name))) {
			result.searchParams.delete(name);
			for (const value of new URL(url).searchParams.getAll(name)) result.searchParams.append(name, value);
			result.searchParams.sort();
		}
	}
	return result.href;
}
