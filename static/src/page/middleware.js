// Recognizes the hidden inputs of other middleware by their names. internal/form/middleware.go does so on the server.
//
// An application can call its own input "token" or "annonce_id". Each function below matches more than the one before
// it, so a caller takes an earlier one if a wrong match would lose an entry or confuse two records.

/** Reports whether a name is that of a CSRF token, which is never an entry and names no record. @param {string} name */
export const isCSRFName = (name) => /[cx]srf/i.test(name);

/** Reports whether a name can be that of a token, which a script may renew for each submit. @param {string} name */
export const isTokenName = (name) => isCSRFName(name) || /token/i.test(name);

/** Reports whether the library or middleware may give an input a new value for each request. @param {string} name */
export const isPerRequestName = (name) => /^_ls_|[cx]srf|token|nonce|captcha/i.test(name);
