// Package crash tests recovery from crashes. Several processes work on one database while they are killed, stopped and continued,
// at random and at every named point of the transaction map. Then a checker compares the database with the results that callers
// received. The processes are of two builds, whose workflows differ by a step. The package contains only tests:
//
//	go test ./internal/systemtest/crash -run TestCrash -v    # ten seconds on each available database
//	make crash                                   # every point in turn, and then two minutes, on each
//	make crash CRASH_ON=postgres CRASH=3h        # a night on one
//	LOCKSTEP_TEST_SEED=7 make crash              # repeat the round with seed 7
//
// Each round has a fresh database and a seed, which is printed. The first comes from internal/testing/seedtest, and the others count up.
// The seed determines what happens to which process and when, but not how the work of the processes interleaves. With -artifacts
// the database and the histories are kept.
//
// Other tests cover a single process and its connections: a connection that is cut during a COMMIT, an unreachable server, and a
// pool that callers and handlers exhaust.
package crash
