// Starts the widgets as an application would. Alpine, Trix and Shoelace find their elements themselves.

import "/npm/@shoelace-style/shoelace/cdn/components/input/input.js";
import "/npm/@shoelace-style/shoelace/cdn/components/option/option.js";
import "/npm/@shoelace-style/shoelace/cdn/components/select/select.js";
import "/npm/@shoelace-style/shoelace/cdn/components/switch/switch.js";

// Alpine does not notice that an element around a component is removed, and would leave what x-teleport has made.
Lockstep.watch("[x-data]", (element) => () => Alpine.destroyTree(element));

Lockstep.watch("select[name]", (select) => {
	const widget = new TomSelect(select, { create: select.multiple, dropdownParent: select.dataset.dropdownParent });
	return () => widget.destroy();
});

Lockstep.watch("input[data-date]", (input) => {
	const picker = flatpickr(input, { now: "2030-05-01" });
	return () => picker.destroy();
});

Lockstep.watch("canvas[data-sales]", (canvas) => {
	const data = JSON.parse(canvas.dataset.sales);
	const chart = new Chart(canvas, {
		type: "bar",
		data: { labels: data.map((_, i) => i + 1), datasets: [{ label: "Sales", data }] },
		options: { animation: false },
	});
	return () => chart.destroy();
});

Lockstep.watch(".modal", (element) => {
	if (element.matches("[data-to-body]")) document.body.append(element);
	const modal = new bootstrap.Modal(element);
	let isOpen = false;
	element.addEventListener("show.bs.modal", () => (isOpen = true));
	element.addEventListener("hidden.bs.modal", () => (isOpen = false));
	const dispose = () => {
		modal.dispose();
		element.remove(); // a modal that was fading in has returned to the body
	};
	return () => {
		if (!isOpen) return modal.dispose();
		element.addEventListener("hidden.bs.modal", dispose);
		element.addEventListener("shown.bs.modal", () => modal.hide()); // hide does nothing while the modal fades in
		modal.hide();
	};
});
