package postgres_test

import (
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// The methods that all drivers share send statements together, unless one needs the result of another.
func TestSharedMethodsSendTheirStatementsTogether(t *testing.T) {
	s, n := counted(t, "exec") // prepares nothing, so the first call costs as much as later ones
	ctx := t.Context()
	errorOf := func(_ any, err error) error { return err }
	causes := store.LetterPage{Causes: []store.Cause{{Type: "a"}, {Type: "b"}, {Type: "c"}}, Limit: 10}
	presence := store.PresenceWrite{Lease: "l", For: time.Hour, Set: []store.Present{{Place: "a", Person: "x"}}, Remove: []store.Present{{Place: "b", Person: "x"}}}
	begin := presence
	begin.Begin = true
	entry := store.AuditEntry{ID: "1", Key: "k"}
	lastUsed := time.Now()
	if _, err := s.Now(ctx); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name string
		want int64
		call func() error
	}{
		{"backlogs of three queues", 1, func() error { return errorOf(s.QueueBacklogs(ctx, []string{"a", "b", "c"}, time.Now(), 10)) }},
		{"backlogs of partitions", 1, func() error { return errorOf(s.PartitionBacklogs(ctx, store.PartitionPage{Queue: "a"})) }},
		{"count letters of three causes", 1, func() error { return errorOf(s.CountLetters(ctx, causes)) }},
		{"list letters of three causes", 1, func() error { return errorOf(s.ListLetters(ctx, causes)) }},
		{"count", 1, func() error { return errorOf(s.Count(ctx, 10)) }},
		{"write a report", 1, func() error { return s.WriteReport(ctx, "p", []byte("x")) }},
		{"forget effects", 1, func() error { return errorOf(s.ForgetEffects(ctx, time.Hour, 10)) }},
		{"add an audit entry", 2, func() error { return errorOf(s.AddAudit(ctx, entry)) }},
		{"finish an audit entry", 1, func() error { return s.FinishAudit(ctx, entry) }},
		{"begin presence", 1, func() error { return errorOf(s.WritePresence(ctx, begin)) }},
		{"renew presence", 2, func() error { return errorOf(s.WritePresence(ctx, presence)) }},
		{"sweep presence", 3, func() error { return errorOf(s.SweepPresence(ctx, -2*time.Hour, 10)) }},
	} {
		before, begun := n.Load(), time.Now()
		if err := c.call(); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		slow := time.Since(lastUsed) > time.Second // then the pool may have pinged its idle connection
		lastUsed = begun
		if got := n.Load() - before; got != c.want && !slow {
			t.Errorf("%s: %d round trips, want %d", c.name, got, c.want)
		}
	}
}
