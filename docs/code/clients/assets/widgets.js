// Starts Tom Select on each searchable select, also on those that an update adds, and ends it before its element is removed.

const { Lockstep, TomSelect } = /** @type {any} */ (window);

Lockstep.watch("select.searchable", (/** @type {HTMLSelectElement} */ select) => {
	const widget = new TomSelect(select);
	return () => widget.destroy();
});
