// Package invoicetest checks that two people can edit the lines and the file of one invoice, and that a save changes only what its user has
// touched. It has only tests.
//
//	site_test.go       the application, which records each commit
//	editor_test.go     what a user can do and see in a browser
//	imitation_test.go  the same in package webtest
//	examples_test.go   single cases, with what the page says
//	timing_test.go     the same with drafts, a file dialog and late answers
//	random_test.go     draws the steps of two users
//	ledger_test.go     what each user has entered and seen, and the checks of a commit
//
// LOCKSTEP_TEST_SEED is the seed of the first round, and LOCKSTEP_TEST_ROUNDS their number.
package invoicetest
