// Package ledgertest checks with random rounds that an entry reaches its own record or none, and never vanishes silently. It has only
// tests, and knows only what the user sees, what the database has, and whether a word is somewhere in sessionStorage.
//
// In a round, a user works in the application of testdata/office, beside a colleague and on a bad network. Each entry is a unique word,
// and a ledger follows it. The scripts in testdata/probe give the test the page's clock and network, so a seed always makes the same round.
//
//	random_test.go  the tests, and the report of a failure
//	site_test.go    the server, and the colleague's work
//	view_test.go    what the user sees
//	steps_test.go   the steps, and how they are drawn
//	round_test.go   carries out the steps
//	ledger_test.go  what has become of each word
//	checks_test.go  the five checks
//
// LOCKSTEP_TEST_SEED is the seed of the first round, and LOCKSTEP_TEST_ROUNDS their number in each browser. If a single round fails, the
// test also searches for fewer steps that break the same check.
package ledgertest
