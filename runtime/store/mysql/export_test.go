package mysql

import (
	"database/sql"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// InstallLease sets how long a dead installer blocks the others. It returns a function that restores the old value.
func InstallLease(d time.Duration) (restore func()) {
	before := installLease
	installLease = d
	return func() { installLease = before }
}

// AfterStep sets the function that is called after each step of an installation. It returns a function that restores the old one.
func AfterStep(f func() error) (restore func()) {
	before := afterStep
	afterStep = f
	return func() { afterStep = before }
}

// Texts returns the statements of a store by name, with each repeated part expanded n times.
func Texts(s *Store, n int) map[string]string {
	texts := map[string]string{}
	for name, text := range sources {
		var counts []int
		for range strings.Count(text, "/*end*/") {
			counts = append(counts, n)
		}
		texts[name] = prefixed(expand(text, counts...), s.cfg.Prefix)
	}
	return texts
}

// Unwrap returns the *sql.Tx of an action's transaction.
func Unwrap(tx actors.Tx) *sql.Tx { return tx.(transaction).tx }

// SuspectAfter sets how long an answer may take before the store asks the server about it.
func (s *Store) SuspectAfter(d time.Duration) { s.silence = d }
