package tasks

import (
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
)

const (
	// roundPause is the pause between two rounds, as a multiple of the duration of the batch that ended the first.
	roundPause = 4
	// maxRoundPause limits that pause, because the batch may have waited for a lock or for a database that was down.
	maxRoundPause = 2 * time.Second
)

// Rounds lets other work pass many jobs that are due together (J2). It is for a task that takes due rows in batches, the oldest first.
//
// If a batch is full and its most frequent actor type is a job, the next batch leaves that type out. This repeats, with more types left out,
// until a batch is not full or is led by an ordinary actor. That ends the round, and the next batch takes all types again.
//
// No index lists due rows by type, so a batch reads past the rows that it leaves out. If the last batch of a round was not full, no other
// work waits, and the next round begins after a pause.
//
// The zero value is ready to use. It is for one goroutine.
type Rounds struct {
	leftOut   []string
	began     time.Time // of the current batch
	nextRound time.Time
}

// BeginBatch returns the actor types that the next batch leaves out. If there are any, that batch does not show whether more work is due.
func (r *Rounds) BeginBatch() (leftOut []string) {
	r.began = time.Now()
	return r.leftOut
}

// EndBatch takes the actor type of each row of the batch, and the number of rows that would have filled it. A batch that has failed has no rows.
func (r *Rounds) EndBatch(types []string, limit int) {
	now := time.Now()
	if len(types) < limit {
		if len(r.leftOut) > 0 {
			r.nextRound = now.Add(min(roundPause*now.Sub(r.began), maxRoundPause))
		}
		r.leftOut = nil
		return
	}
	leader := mostFrequent(types)
	ignored := slices.Contains(r.leftOut, leader) // the store cannot leave out types
	if jobactor.IsType(leader) && !ignored && !now.Before(r.nextRound) {
		r.leftOut = append(r.leftOut, leader)
	} else {
		r.leftOut = nil
	}
}

func mostFrequent(types []string) (most string) {
	counts := map[string]int{}
	for _, typ := range types {
		counts[typ]++
		if counts[typ] > counts[most] {
			most = typ
		}
	}
	return most
}
