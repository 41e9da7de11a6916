// Package limittest has the time limits of the drivers' tests. A slow machine reaches none of them.
package limittest

import (
	"regexp"
	"testing"
	"time"
)

const (
	// Patience is how long a test waits for something that takes a moment.
	Patience = 30 * time.Second
	// Store is for the limits in a store's Config. It is longer than Patience, so a test notices a call that has waited for such a limit.
	Store = 2 * Patience
)

// reachesWriteLimit matches the cases of storetest that wait until the store ends a write.
var reachesWriteLimit = regexp.MustCompile(`/(G11|S1)/\w*_limit`)

// Write returns the WriteLimit for the stores of a test. It is short only if the test waits for it.
func Write(t testing.TB) time.Duration {
	if reachesWriteLimit.MatchString(t.Name()) {
		return time.Second
	}
	return Patience
}
