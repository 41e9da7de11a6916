// Finds the dialog that belongs to the page's address: <dialog open data-ls-modal="/products">. visits/modal.js opens and
// closes it.

/** Selects such a dialog if the server has rendered it open. The user can have closed it since. */
const MODAL = "dialog[data-ls-modal]:is([open],[data-ls-toggled=true])";

/** @returns {HTMLDialogElement | null} */
export const findModal = (page = document) => page.querySelector(MODAL);

/** Reports whether the page has such a dialog, and an element is outside of it. @param {Element} element */
export const isBehindModal = (element) => findModal()?.contains(element) === false;
