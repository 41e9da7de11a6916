// The dialogs of the list, and a widget that keeps its value in a hidden input.

document.addEventListener("click", ({ target }) => {
	if (target.matches(".open")) target.nextElementSibling.showModal();
	if (target.matches(".close")) target.closest("dialog").close();
	if (target.matches(".picker")) target.previousElementSibling.value = prompt("Color");
});
