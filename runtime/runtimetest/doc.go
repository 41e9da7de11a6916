// Package runtimetest runs real actors in an application's tests: the runtime itself, on a database in memory that is new
// for each test, so that nothing needs resetting.
//
// [Open] and [OpenConfig] return a [Runtime]. [Runtime.Advance] moves time, [Runtime.Drain] waits for the work, and [Snapshot] reads a state.
// [Staged] and [StagedJobs] let the test answer effects and jobs.
//
// In a testing/synctest bubble the database's clock is the bubble's, and half an hour passes in no time:
//
//	func TestHoldLapsesAfterHalfAnHour(t *testing.T) {
//		synctest.Test(t, func(t *testing.T) {
//			rt := runtimetest.Open(t, Stocks)
//			if _, err := Hold.Ask(t.Context(), rt, Stocks.Ref("mug"), HoldItem{Cart: "alice", Qty: 2}); err != nil {
//				t.Fatal(err)
//			}
//			rt.Advance(t, 31*time.Minute)
//			if got := runtimetest.Snapshot(t, rt, Stocks.Ref("mug")).Held["alice"]; got != 0 {
//				t.Errorf("half an hour later Held = %d, want 0", got)
//			}
//		})
//	}
//
// A test sends messages with the application's handles, moves time (Advance), waits until the runtime is idle (Drain) and
// checks the database (Snapshot, Reminders, DeadLetters, MailboxEmpty). Effects without an executor in Config.Effects are
// staged: they wait for the test to answer them.
//
//	call := runtimetest.Staged(rt, Charge).One(t) // the order asked for this
//	if call.In.Amount != total { … }
//	call.FailOnce(errors.New("no route to the bank"))
//	rt.Advance(t, 2*time.Second)
//	runtimetest.Staged(rt, Charge).One(t).Succeed(Receipt{ID: "r1"}) // attempt 2, with the same ID
//
// The file example_test.go beside this one is a whole example: an application and its tests.
//
// The limits of queues do not apply in tests, so that all staged effects can be answered at once.
//
// Commit actions are not staged: they write to the test's own database, DB, with the turn that asked for them.
//
// Tests that need a real socket, browser or process cannot run in a bubble. There, too, Advance moves the database's
// clock, and Drain waits.
//
// An hour of a bubble takes a quarter of a second, since a runtime polls continuously. Tests in which days pass may set
// Config.SingleOwner, which asks the database nothing while nothing is due.
//
// # Concurrency
//
// Only one goroutine at a time may call Drain or a method that drains. In a bubble, it must belong to the bubble. All other
// methods are safe for concurrent use.
//
// # Errors
//
// Everything that takes a testing.TB ends the test if the database or the runtime fails.
//
// # Lifecycle
//
// Open registers a cleanup with the test. It stops the runtime, waits for running turns, releases staged effects and closes
// the database.
package runtimetest
