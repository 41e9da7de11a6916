package outbox

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// hungAfter is how long an executor may go on after its time limit before it counts as hung.
const hungAfter = 10 * time.Second

// errJobGone is the cause with which the context of a job ends if its row was deleted.
var errJobGone = errors.New("an operator has cancelled the job, or another attempt has finished it")

// Attempt is a call of an executor that has not returned.
type Attempt struct {
	Effect *store.Effect
	Began  time.Time     // by the clock of this process
	Limit  time.Duration // after which its context ends
}

// Hung reports whether the executor ignores its time limit.
func (a Attempt) Hung(now time.Time) bool { return now.Sub(a.Began)-hungAfter >= a.Limit }

// Attempts returns the calls of executors that run now, in any order.
func (x *Effects) Attempts() []Attempt {
	var list []Attempt
	for _, c := range x.calls.list() {
		list = append(list, c.Attempt)
	}
	return list
}

// call is an Attempt with what watchAttempts needs.
type call struct {
	Attempt
	cancel  context.CancelCauseFunc
	logHung sync.Once
}

// calls is a set that is safe for concurrent use. The zero value is empty.
type calls struct {
	mu  sync.Mutex
	all map[*call]bool
}

func (s *calls) add(c *call) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.all == nil {
		s.all = map[*call]bool{}
	}
	s.all[c] = true
}

func (s *calls) remove(c *call) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.all, c)
}

func (s *calls) list() []*call {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Keys(s.all))
}

// watchAttempts looks after the running attempts at each Renew, until ended is closed. A hung attempt keeps its lease, so that no second one
// starts beside it.
func (x *Effects) watchAttempts(ended <-chan struct{}) {
	tick := time.NewTicker(x.Renew)
	defer tick.Stop()
	for {
		select {
		case <-ended:
			return
		case <-tick.C:
		}
		ctx, cancel := context.WithTimeout(context.Background(), x.Renew)
		if err := errors.Join(x.renewLeases(ctx), x.endGoneJobs(ctx)); err != nil {
			x.Emit.PartFailed(ctx, "renewing effects", err, x.Renew)
		}
		cancel()
		x.logHung()
	}
}

func (x *Effects) renewLeases(ctx context.Context) error {
	ids := x.running.ids()
	if len(ids) == 0 {
		return nil
	}
	return x.Store.RenewEffects(ctx, x.Process, ids, x.Lease)
}

// endGoneJobs ends the context of each job whose row was deleted. A renewal cannot report that, because it also skips rows that are only locked.
// An attempt that has only lost its lease goes on, because it may be the last one. So does the effect of an actor: applications destroy an
// actor right after its last message.
func (x *Effects) endGoneJobs(ctx context.Context) error {
	jobs := slices.DeleteFunc(x.calls.list(), func(c *call) bool { return !x.Program.IsJob(c.Effect.Type) })
	if len(jobs) == 0 {
		return nil
	}
	ids := make([]string, len(jobs))
	for n, c := range jobs {
		ids[n] = c.Effect.ID
	}
	rows, err := x.Store.Effects(ctx, ids)
	if err != nil {
		return fmt.Errorf("read the running jobs: %w", err)
	}
	exists := map[string]bool{}
	for _, row := range rows {
		exists[row.ID] = true
	}
	for _, c := range jobs {
		if !exists[c.Effect.ID] {
			c.cancel(errJobGone)
		}
	}
	return nil
}

func (x *Effects) logHung() {
	now := time.Now()
	for _, c := range x.calls.list() {
		if c.Hung(now) {
			c.logHung.Do(func() { x.Emit.EffectHung(c.Effect, now.Sub(c.Began), c.Limit) })
		}
	}
}
