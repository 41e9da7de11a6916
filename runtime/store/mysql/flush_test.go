package mysql_test

import (
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// The statement that locks instances also reads the clock, as it was when the statement began. A backup can keep that statement waiting.
func TestD09_WaitForATableDoesNotShortenALease(t *testing.T) {
	s := fresh(t, here.utf8)
	a := claimActor(t, s, "a")
	backup := begin(t, "")
	execute(t, backup, "LOCK TABLES "+s.cfg.Prefix+"instances WRITE")
	x := &store.Renewal{Fence: a.Fence, Lease: time.Hour}
	done := make(chan error, 1)
	go func() { done <- s.Flush(t.Context(), &store.Flush{Renewals: []*store.Renewal{x}}) }()
	execute(t, backup, "SELECT SLEEP(2)")
	locked, err := s.Now(t.Context())
	execute(t, backup, "UNLOCK TABLES")
	if flushed := <-done; flushed != nil || err != nil {
		t.Fatal(flushed, err)
	}
	// On a very slow machine the lease of the claim has expired.
	if x.Outcome != store.Fenced && x.Until.Before(locked.Add(x.Lease-time.Second)) {
		t.Errorf("%s until %v, although the table was locked at %v", x.Outcome, x.Until, locked)
	}
}
