package runtimetest

// A low limit shortens the tests of actors that keep each other busy.
func init() { maxTurns = 200 }

// RunningDuring returns how many running effects Drain counts if its read of the database is read.
func (rt *Runtime) RunningDuring(read func()) int { return rt.work.runningDuring(read) }
