package tasks

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestJ2_RoundsLeaveOutJobsThatFillBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		var rounds Rounds
		for _, batch := range []struct {
			what, rows string
			took       time.Duration
			leftOut    string // by the next batch
		}{
			{"a batch that is not full", "job:a job:a", ms, ""},
			{"a batch led by actors", "job:a cart cart", ms, ""},
			{"a batch led by a job", "job:b job:a job:a", ms, "job:a"},
			{"a second job", "job:b cart job:b", ms, "job:a job:b"},
			{"a full batch of actors", "cart cart cart", 10 * ms, ""},
			{"no pause while actors wait", "job:a job:a job:a", ms, "job:a"},
			{"the last actor", "cart", 10 * ms, ""},
			{"a part of the pause", "job:a job:a job:a", 39 * ms, ""},
			{"the pause", "job:a job:a job:a", ms, "job:a"},
			{"an outage", "", time.Hour, ""},
			{"the longest pause", "job:a job:a job:a", 2 * time.Second, "job:a"},
		} {
			rounds.BeginBatch()
			time.Sleep(batch.took)
			rounds.EndBatch(strings.Fields(batch.rows), 3)
			if got := strings.Join(rounds.BeginBatch(), " "); got != batch.leftOut {
				t.Fatalf("after %s, %q is left out, want %q", batch.what, got, batch.leftOut)
			}
		}
	})
}
