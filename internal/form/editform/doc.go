// Package editform turns the request of an edit form, or the JSON of a program, into the changes of an actors.Edit.
//
// A form has a token for each field that it renders. The token says what a browser sends if the user leaves the field alone, and has the
// digest of the stored value. It is sealed with the form's name, its address and the field's name, so the tokens are also the list of the
// fields that a visitor may change.
//
//	Form.Render     makes the tokens for a rendering
//	Form.Decode     compares a request with its tokens
//	Request.Bases   makes the tokens for the values of an accepted request
//
// A list of rows has one token, which describes each field of each row. A row that the user has added has a token of its own.
// If the rows show fixed ids, the list is merged by row and by cell (byid.go), and a conflict concerns only some of them (disputes.go).
package editform
