// Which record a form of views.Form is for (S46). The server says that in two attributes, and this module alone reads them.

import { dom } from "./dom.js";

export const RECORD = "data-ls-record";

/** Returns the record of a form. In HTML of release 0.4 or older, that is its id. @param {Element} form @returns {string} */
export const recordOf = (form) => dom(form).getAttribute(RECORD) ?? dom(form).getAttribute("data-ls-form") ?? "";
