package runtimetest

// A low limit shortens the tests of actors that keep each other busy.
func init() { maxTurns = 200 }
