// Package upgrade tests that what a release has stored opens, whole, in the current code. It contains only tests.
//
// One application, testdata/app, is compiled against each release. It stores every kind of work, and is killed in the middle of
// turns and effects. The current code then completes that work, on SQLite, PostgreSQL and MySQL.
//
// From release 0.4 on, the application also leaves jobs in each state, and schedules. It records each attempt at a job, so a job that is
// lost or runs twice fails the tests. From 0.5 on, it also leaves jobs with the keys of actors.Replace. From 0.6 on, it leaves the
// triggers and counters of a live query's exact keys.
//
// A second program, testdata/schedules, checks the occurrences of schedules while 0.4 and the current code take turns.
//
// The files testdata/*.sql are databases that this application has left, one for each release and driver. Their test needs no git
// history. A file never changes, unless the application learns to store more. To write those of one release with its code,
// which needs pg_dump:
//
//	go test ./internal/systemtest/upgrade -run TestWriteDumps/release06 -write
//
// A new release needs an entry in the variable releases, and a file like testdata/app/jobs.go for what only it can store.
//
// A database without a server is skipped, unless LOCKSTEP_TEST_REQUIRE_POSTGRES or LOCKSTEP_TEST_REQUIRE_MYSQL is 1.
package upgrade
