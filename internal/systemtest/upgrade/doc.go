// Package upgrade tests that what a release has stored opens, whole, in the current code. It contains only tests.
//
// One application, testdata/app, is compiled against each release, together with testdata/writer. It stores every kind of work, and is killed
// in the middle of turns and effects. The current code then completes that work, on SQLite, PostgreSQL and MySQL. A process of the last
// release also works beside the current code, and after a rollback.
//
// From release 0.4 on, the application also leaves jobs in each state, and schedules. It records each attempt at a job, so a job that is
// lost or runs twice fails the tests. From 0.5 on, it also leaves jobs with the keys of actors.Replace. From 0.6 on, it leaves the
// triggers and counters of a live query's exact keys.
//
// A second program, testdata/schedules, checks the occurrences of schedules while a release and the current code take turns.
// A third, testdata/garden, has left the history, deleted rows, files and imports of package table in testdata/tables07.
//
// The files testdata/*.sql are databases that the first application has left, one for each release and driver. Their test needs no git
// history. A file never changes, unless the application learns to store more. To write those of one release with its code,
// which needs pg_dump:
//
//	go test ./internal/systemtest/upgrade -run 'TestWriteDumps$/release07' -write
//
// A new release needs an entry in the variable releases, and files like jobs.go in testdata/app and testdata/writer for what only it can
// store. If it changes what package table stores, it also needs dumps like those of TestWriteDumpsOfTables.
//
// A database without a server is skipped, unless LOCKSTEP_TEST_REQUIRE_POSTGRES or LOCKSTEP_TEST_REQUIRE_MYSQL is 1.
package upgrade
