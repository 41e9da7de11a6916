package mysql

import (
	"database/sql"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Texts returns the statements of a store by name, with each repeated part expanded n times.
func Texts(s *Store, n int) map[string]string {
	texts := map[string]string{}
	for name, text := range sources {
		var counts []int
		for range strings.Count(text, "/*end*/") {
			counts = append(counts, n)
		}
		texts[name] = s.engine.texts.adapt(expand(text, counts...))
	}
	return texts
}

// Unwrap returns the *sql.Tx of an action's transaction.
func Unwrap(tx actors.Tx) *sql.Tx { return tx.(transaction).tx }

// SuspectAfter sets how long an answer may take before the store asks the server about it.
func (s *Store) SuspectAfter(d time.Duration) { s.engine.silence = d }

// UseOldReadings makes a store accept a clock that it has read long ago, so that its number of statements is the same on a slow machine.
func UseOldReadings(s *Store) { s.engine.readingAge = time.Hour }

// WaitForBusyActors sets how long flushes wait for locked actors, and returns a function that undoes that.
func WaitForBusyActors(d time.Duration) (undo func()) {
	before := busyWait
	busyWait = d
	return func() { busyWait = before }
}
