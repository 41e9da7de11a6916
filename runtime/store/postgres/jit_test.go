package postgres_test

import (
	"context"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// JIT is off for the store's statements. With enable_seqscan off, a plan that must scan a table looks expensive enough to
// compile. An idle round of recovery would then take half a second instead of milliseconds.
func TestRecoveryIsNotCompiled(t *testing.T) {
	o := openNew(t, asyncCommit)
	c := session(t)
	mustExec(t, c, "SET jit = on")
	mustExec(t, c, "BEGIN")
	mustExec(t, c, postgres.Settings(), "1000")
	var jit string
	if err := c.QueryRow(context.Background(), "SELECT current_setting('jit')").Scan(&jit); err != nil || jit != "off" {
		t.Errorf("in a transaction of the store jit is %q, %v", jit, err)
	}
	eventually(t, "a round of recovery is faster than a compilation", func() bool {
		begun := time.Now()
		if _, err := o.Recover(t.Context(), "p", time.Minute, time.Hour); err != nil {
			t.Fatal(err)
		}
		return time.Since(begun) < 150*time.Millisecond
	})
}
