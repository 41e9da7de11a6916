// Starts Sortable.js, with its own drags if the address has "fallback". With "fetch", the client does not see the drop's request.

const query = new URLSearchParams(location.search);
const form = document.getElementById("move");

async function onEnd({ item, to, newIndex }) {
	const values = { row: item.id, list: [...document.querySelectorAll("ul")].indexOf(to), position: newIndex };
	if (query.has("fetch")) {
		const body = new URLSearchParams([...new FormData(form), ...Object.entries(values)]);
		await fetch(form.action, { method: "POST", body, redirect: "manual" });
	} else await Lockstep.submit(form, { values });
	window.isAnswered = true;
}

Lockstep.watch("ul", (list) => {
	const sortable = new Sortable(list, { group: "plan", forceFallback: query.has("fallback"), onEnd });
	return () => sortable.destroy();
});
