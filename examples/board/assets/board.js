// Moves cards by pointer and by keyboard. Without this script, the field "column" in a card's dialog moves it.

/** Where the pointer was pressed, in the coordinates of the page. */
let dragStart = { x: 0, y: 0 };

listen("keydown", ".card", moveByKey);
listen("pointerdown", ".card", startDrag);
listen("pointermove", ".card", followPointer);
listen("pointerup", ".card", dropCard);
listen("lostpointercapture", ".card", endDrag);
listen("click", "[command=show-modal]", openDialog);
listen("click", "[formmethod=dialog]", discardEntries);

/**
 * Handles the events of all elements that match a selector, including those that updates add later.
 * @template {keyof WindowEventMap} Type
 * @param {Type} type
 * @param {string} selector
 * @param {(event: WindowEventMap[Type], element: HTMLElement) => void} handle
 */
function listen(type, selector, handle) {
	addEventListener(type, (event) => {
		if (!(event.target instanceof Element)) return;
		const element = event.target.closest(selector);
		if (element instanceof HTMLElement) handle(event, element);
	});
}

/**
 * Shows a card in its next place at once, and submits the move. Lockstep takes it back if the server refuses.
 * @param {HTMLElement} card
 * @param {Element | null | undefined} column is missing beyond the first and the last one
 * @param {number} position
 */
function moveCard(card, column, position) {
	if (!(column instanceof HTMLElement) || position < 0) return;
	const list = column.querySelector("ul");
	if (!list || list.children[position] === card) return;

	const values = { id: card.id, column: column.dataset.column, position };
	const meanwhile = () => {
		const nextCard = otherCards(list, card)[position] ?? null;
		list.insertBefore(card, nextCard);
		card.classList.add("unsaved");
	};
	const { Lockstep } = /** @type {any} */ (window);
	Lockstep.submit(document.getElementById("move"), { values, meanwhile });
}

/**
 * Returns the cards of a list without one of them.
 * @param {Element} list
 * @param {Element} card
 */
function otherCards(list, card) {
	const cards = /** @type {HTMLElement[]} */ ([...list.children]);
	return cards.filter((other) => other !== card);
}

/**
 * Moves a card by one place if an arrow key is pressed on its handle.
 * @param {KeyboardEvent} event
 * @param {HTMLElement} card
 */
function moveByKey(event, card) {
	if (!isOn(event, ".handle") || !event.key.startsWith("Arrow") || event.altKey) return;
	event.preventDefault();

	const column = card.closest(".column");
	const cards = [...(card.parentElement?.children ?? [])];
	const position = cards.indexOf(card);
	switch (event.key) {
		case "ArrowUp":
			moveCard(card, column, position - 1);
			break;
		case "ArrowDown":
			moveCard(card, column, position + 1);
			break;
		case "ArrowLeft":
			moveCard(card, column?.previousElementSibling, position);
			break;
		case "ArrowRight":
			moveCard(card, column?.nextElementSibling, position);
			break;
	}
}

/**
 * Starts a drag with the main button, except on the title, which opens the card's dialog.
 * @param {PointerEvent} event
 * @param {HTMLElement} card
 */
function startDrag(event, card) {
	dragStart = { x: event.pageX, y: event.pageY };
	if (event.button !== 0 || isOn(event, ".title")) return;
	card.setPointerCapture(event.pointerId);
}

/**
 * @param {PointerEvent} event
 * @param {HTMLElement} card
 */
function followPointer(event, card) {
	if (!card.hasPointerCapture(event.pointerId)) return;
	const right = event.pageX - dragStart.x;
	const down = event.pageY - dragStart.y;
	card.style.translate = `${right}px ${down}px`;
}

/**
 * Moves a dragged card into the column under the pointer, after the cards whose middle is above the pointer.
 * @param {PointerEvent} event
 * @param {HTMLElement} card
 */
function dropCard(event, card) {
	const wasDragged = card.style.translate !== "";
	if (!wasDragged) return;
	const underPointer = document.elementsFromPoint(event.clientX, event.clientY);
	const column = underPointer.find((element) => element.matches(".column"));
	const list = column?.querySelector("ul");
	if (!list) return;
	const cardsAbove = otherCards(list, card).filter((other) => middleOf(other) < event.clientY);
	moveCard(card, column, cardsAbove.length);
}

/**
 * Returns the distance from the top of the window to the middle of a card.
 * @param {HTMLElement} card
 */
function middleOf(card) {
	return card.getBoundingClientRect().top + card.offsetHeight / 2;
}

/**
 * Stops showing a card under the pointer, after a drop or a cancelled drag.
 * @param {PointerEvent} _event
 * @param {HTMLElement} card
 */
function endDrag(_event, card) {
	card.removeAttribute("style");
}

/**
 * Opens the dialog of a button, for browsers that do not know the attribute "command".
 * @param {MouseEvent} _event
 * @param {HTMLElement} button
 */
function openDialog(_event, button) {
	const dialog = document.getElementById(button.getAttribute("commandfor") ?? "");
	if (dialog instanceof HTMLDialogElement) dialog.showModal();
}

/**
 * Resets the form of a dialog's Cancel button.
 * @param {MouseEvent} _event
 * @param {HTMLElement} button
 */
function discardEntries(_event, button) {
	if (button instanceof HTMLButtonElement) button.form?.reset();
}

/**
 * Reports whether the target of an event matches a selector.
 * @param {Event} event
 * @param {string} selector
 */
function isOn(event, selector) {
	return event.target instanceof Element && event.target.matches(selector);
}
