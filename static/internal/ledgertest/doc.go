// Package ledgertest checks with random rounds that an entry reaches its own record or none, and never vanishes silently. It has only
// tests, and knows only what the user sees, what the database has, and whether a word is somewhere in sessionStorage.
//
// In a round, a user works in the application of testdata/office, beside a colleague and on a bad network. Each entry is a unique word,
// and a ledger follows it. The scripts in testdata/probe give the test the page's clock and network, so a seed always makes the same round.
// Some rounds use an application that "lockstep new" and "lockstep generate" have made, with the same ledger and the same checks.
//
//	random_test.go     the tests, and the report of a failure
//	site_test.go       what a round needs of a server
//	office_test.go     the office's server, and the colleague's work in it
//	generated_test.go  the same for the generated application
//	view_test.go       what the user sees
//	steps_test.go      the steps, and how they are drawn
//	round_test.go      carries out the steps
//	presses_test.go    draws and carries out the steps with several presses
//	ledger_test.go     what has become of each word
//	checks_test.go     the checks
//
// LOCKSTEP_TEST_SEED is the seed of the first round, and LOCKSTEP_TEST_ROUNDS their number in each browser. If a single round fails, the
// test also searches for fewer steps that break the same check.
package ledgertest
