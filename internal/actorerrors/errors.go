// Package actors declares the errors that the public package actors shares with the packages below it. It has the same name, because the
// kind of a failure, which the database stores and operators search for, is the Go type of its error: "*actors.TooLarge".
package actors

import (
	"fmt"
	"time"
)

// InvalidDocument reports a value or a text that cannot be stored. A valid document is JSON without NaN, infinities, duplicate
// keys, U+0000, lone surrogates, invalid UTF-8 or more than 100 levels.
type InvalidDocument struct {
	What   string // "arguments", "state", "result", …
	Reason string
	Panic  *Panicked // if a MarshalJSON or UnmarshalJSON panicked
}

func (e *InvalidDocument) Error() string { return e.What + ": " + e.Reason }

func (e *InvalidDocument) Unwrap() error {
	if e.Panic == nil {
		return nil
	}
	return e.Panic
}

// TooLarge reports a value that exceeds a size limit.
type TooLarge struct {
	What  string
	Bytes int // its size
	Limit int
}

func (e *TooLarge) Error() string {
	return fmt.Sprintf("%s has %d bytes, the limit is %d", e.What, e.Bytes, e.Limit)
}

// Panicked is a panic in application code, turned into an error.
type Panicked struct {
	Value string // what it panicked with, as text without control characters, at most 8 KiB
	// Stack lists the calls that led to the panic, innermost first, at most 8 KiB: a line for each function, then its
	// file and line. Unlike debug.Stack it has no arguments, so that it can be logged.
	Stack string
}

func (e *Panicked) Error() string { return "panic: " + e.Value }

// StateTooNew reports a stored state whose version is newer than this build's.
type StateTooNew struct {
	Type          string
	Stored, Known int
}

func (e *StateTooNew) Error() string {
	return fmt.Sprintf("%s: stored state has version %d, this build knows %d", e.Type, e.Stored, e.Known)
}

// InvalidID reports an actor id or another caller's key that is not 1 to 191 bytes of valid UTF-8 without
// control characters. The error omits the text, which is untrusted.
type InvalidID struct {
	What  string // "actor id", "idempotency key", "reminder key", "job key"
	Rule  string // the rule that it broke
	Bytes int    // its size
}

func (e *InvalidID) Error() string {
	return fmt.Sprintf("%s of %d bytes: %s", e.What, e.Bytes, e.Rule)
}

// InvalidTime reports a time that cannot be stored: one outside the years 0 to 9999.
type InvalidTime struct{ Time time.Time }

func (e *InvalidTime) Error() string {
	return e.Time.UTC().Format("2006-01-02") + " cannot be stored: a time must be in the years 0 to 9999"
}

// InvalidSchedule reports a Daily or Cron that cannot be scheduled.
type InvalidSchedule struct{ Expression, Reason string }

func (e *InvalidSchedule) Error() string {
	return fmt.Sprintf("schedule %q: %s", e.Expression, e.Reason)
}
