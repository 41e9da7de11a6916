package form

// FieldShown is the hidden field in which a form records what it shows.
const FieldShown = "_ls_shown"
