package turns

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// maxScan limits what one scan claims.
const maxScan = 128

// Claimer claims messages and starts their turns: new ones together with the flush that stores them, and others by scans. All exported
// fields must be set before it is used. It is safe for concurrent use.
type Claimer struct {
	Store     store.Store
	Program   *program.Program
	Runner    *Runner
	Mailboxes *outbox.Mailboxes
	Actors    *actor.Config

	Process string // id of this process
	Lease   time.Duration
	Workers int // turns at once

	rounds  tasks.Rounds // used by claimDue only
	ofCalls workers      // see RunUntil
}

// workers counts the turns that occupy one of Config.Workers.
type workers struct {
	busy   atomic.Int64
	scarce atomic.Bool // the last scan found more actors than free workers, so new messages wait for the next scan too
}

// take occupies a worker. It returns false if as many as limit are busy.
func (w *workers) take(limit int) bool {
	if w.busy.Add(1) > int64(limit) {
		w.busy.Add(-1)
		return false
	}
	return true
}

func (w *workers) free(n int64) { w.busy.Add(-n) }

// Busy returns how many turns are running or being committed.
func (c *Claimer) Busy() int {
	l := c.Runner.Activations
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.byActor) - l.idle.Len()
}

func (c *Claimer) newClaim() store.Claim {
	return store.Claim{Owner: c.Process, Token: ids.New(), Lease: c.Lease}
}

// RequestClaims asks the store to claim those new messages of a flush that this process can run at once. The claims themselves are made by
// mailbox.Batch, in the flush. It implements groupcommit.Actors.
func (c *Claimer) RequestClaims(f *store.Flush) {
	messages := f.Messages()
	r := c.Runner
	if !r.Tasks.Running() || r.workers.scarce.Load() || len(messages) == 0 {
		return
	}
	committing := make(map[string]*store.Commit, len(f.Commits)) // by instance; the store writes them before the messages
	for _, commit := range f.Commits {
		committing[commit.Fence.Instance] = commit
	}
	for _, e := range messages {
		address := actors.Address{Type: e.Message.Type, ID: e.Message.ActorID}
		if e.Claim != nil || e.When != (actors.When{}) || r.failedSetups.has(address) || !r.workers.take(c.Workers) {
			continue
		}
		claim := c.newClaim()
		e.Claim = &claim
		if stamp, fence, ok := r.Activations.committedState(address); ok {
			if commit := committing[stamp.Instance]; commit != nil && commit.State != nil {
				stamp = stampOf(commit)
			}
			e.Cached, e.CachedMark = &stamp, fence.Mark()
		}
	}
}

// Holds implements groupcommit.Actors.
func (c *Claimer) Holds(f store.Fence) bool { return c.Runner.Activations.held()[f] }

// Parent implements outbox.Turns.
func (c *Claimer) Parent(a actors.Address) actors.Address { return c.Runner.Activations.parent(a) }

// StartClaimed starts the turn of a message that was claimed by the flush that stored it. If the message was not claimed, it wakes the
// workers. err is that of the flush. It is also called, with an error, for a message that is withdrawn after a flush tried to store it.
func (c *Claimer) StartClaimed(e *store.Enqueue, err error) {
	if err != nil {
		e.Claimed = nil // it was not committed
	}
	if e.Claim != nil && e.Claimed == nil {
		c.Runner.workers.free(1)
	}
	switch {
	case e.Claimed != nil:
		c.start(e.Claimed, pass{worker: &c.Runner.workers})
	case e.Outcome == store.Done && e.Head:
		delay := e.Message.AvailableAt.Sub(e.Message.EnqueuedAt) // both are by the database's clock, which can differ from the host's
		c.Runner.Notify.WorkForAll(tasks.Messages, e.Message.Type, delay)
	}
}

// start starts the turn of a message that a flush has claimed.
func (c *Claimer) start(claimed *store.ClaimedActor, p pass) {
	r := c.Runner
	address := actors.Address{Type: claimed.Type, ID: claimed.ActorID}
	act := r.Activations.reuse(address, claimed)
	if act == nil && claimed.Cached { // the state was dropped since the flush was prepared: the next claim reads it
		r.release(claimed.Fence, "")
		r.freeWorker(&p)
		return
	}
	if act != nil {
		act.Continue(claimed)
	} else {
		ctx, cancel := context.WithCancelCause(untyped.WithTurn(context.Background()))
		act = &activation{
			Actor: actor.New(c.Actors, c.Program.Runnable[claimed.Type], claimed),
			fence: claimed.Fence, stamp: claimed.Snapshot.Stamp, ctx: ctx, cancel: cancel,
		}
		r.Activations.add(act)
	}
	act.pass = p
	act.turns, act.passBegan = 0, time.Now()
	r.Activations.running.Add()
	r.start(act, &claimed.Turn)
}

// ClaimDue claims actors whose next message is due until ctx ends.
func (c *Claimer) ClaimDue(ctx context.Context) error {
	loop := c.Runner.Tasks.Loop(tasks.Messages)
	for loop.Next(ctx) {
		more, err := c.claimDue(ctx)
		loop.Done(ctx, more, err)
	}
	return nil
}

// claimDue claims as many actors as there are free workers. Jobs that fill a scan take turns with the other types.
func (c *Claimer) claimDue(ctx context.Context) (more bool, err error) {
	r := c.Runner
	free := int64(c.Workers) - r.workers.busy.Load()
	if free <= 0 {
		r.workers.scarce.Store(true)
		return false, nil // the turn that ends wakes this task
	}
	limit := min(free, maxScan)
	timerFired := r.Tasks.TimerFired(tasks.Messages)
	r.workers.busy.Add(limit)
	leftOut := c.rounds.BeginBatch()
	types := slices.DeleteFunc(slices.Clone(c.Program.RunnableNames), func(typ string) bool { return slices.Contains(leftOut, typ) })
	s := &store.Scan{Claim: c.newClaim(), Types: types, Skip: r.failedSetups.instances(), Limit: int(limit), PastBacklog: len(leftOut) > 0}
	if err := <-c.scan(s, pass{worker: &r.workers}); err != nil {
		c.rounds.EndBatch(nil, s.Limit)
		r.workers.free(limit)
		r.workers.scarce.Store(false)
		return false, err
	}
	c.rounds.EndBatch(typesOf(s.Claimed), s.Limit)
	found := len(s.Claimed)
	r.workers.free(limit - int64(found))
	more = found == s.Limit || len(leftOut) > 0
	r.workers.scarce.Store(more)
	c.Mailboxes.Scanned(s)
	if timerFired && found == 0 {
		r.Tasks.SetTimerToDue(ctx, tasks.Messages) // the timer fired early by the database's clock, or another process was quicker
	}
	return more, nil
}

func typesOf(claimed []*store.ClaimedActor) []string {
	types := make([]string, len(claimed))
	for n, a := range claimed {
		types[n] = a.Type
	}
	return types
}

// scan claims messages with the next flush and starts their turns. The channel receives the error of the flush.
func (c *Claimer) scan(s *store.Scan, p pass) <-chan error {
	result := make(chan error, 1)
	c.Runner.Writer.Submit(&groupcommit.Item{Scan: s, Receiver: &pendingScan{c, s, p, result}})
	return result
}

// pendingScan is a scan that waits for its flush.
type pendingScan struct {
	claimer *Claimer
	scan    *store.Scan
	pass    pass // of each actor that it claims
	result  chan<- error
}

func (p *pendingScan) Flushed(err error) {
	c, s := p.claimer, p.scan
	if err == nil {
		c.Runner.Notify.DeadLetters(s.Dead)
		for _, claimed := range s.Claimed {
			c.start(claimed, p.pass)
		}
	}
	if s.Only != "" && (err != nil || len(s.Claimed) == 0) {
		c.Runner.freeWorker(&p.pass)
	}
	p.result <- err
}

// RunUntil runs an instance up to the message of a call. It does not wait for that. If the process has workers, the call passes the actors
// that wait for one. All workers can be busy with those, so such calls have as many workers of their own.
func (c *Claimer) RunUntil(instance string, m actors.MessageRef) {
	r := c.Runner
	if r.Activations.Running(actors.Address{Type: m.Type, ID: m.ActorID}) {
		return // another call of this process runs the actor
	}
	p := pass{until: max(m.Sequence, 1)} // a reference that an application has made may lack it
	if r.Tasks.Running() {
		if p.worker = &c.ofCalls; !p.worker.take(c.Workers) {
			return
		}
	}
	c.scan(&store.Scan{Claim: c.newClaim(), Types: []string{m.Type}, Only: instance, Limit: 1}, p)
}

// ReleaseLost gives back, until ctx ends, messages that the database lists as claimed by this process although it runs no turn of theirs:
// the answer to their claim was lost, or a failover lost their end. Otherwise their actors would wait until the lease expires.
func (c *Claimer) ReleaseLost(ctx context.Context) error {
	r := c.Runner
	loop := r.Tasks.Loop(tasks.LostClaims)
	for loop.Next(ctx) {
		claims, err := c.lostClaims(ctx)
		for _, f := range claims {
			r.Writer.Submit(&groupcommit.Item{Release: &store.Release{Fence: f}, UnlessHeld: true, Receiver: pendingRelease{r.Tasks}})
		}
		loop.Done(ctx, false, err)
	}
	return nil
}

// lostAfter is how long a claim must have no turn to count as lost. For a moment, that is true of every claim.
const lostAfter = 250 * time.Millisecond

// lostClaims returns the claims of this process that have no turn and are still there after lostAfter.
func (c *Claimer) lostClaims(ctx context.Context) ([]store.Fence, error) {
	suspects, err := c.Store.Claims(ctx, c.Process)
	held := c.Runner.Activations.held()
	suspects = slices.DeleteFunc(suspects, func(f store.Fence) bool { return held[f] })
	if err != nil || len(suspects) == 0 {
		return nil, err
	}
	tasks.Sleep(ctx, lostAfter)
	claims, err := c.Store.Claims(ctx, c.Process)
	return slices.DeleteFunc(claims, func(f store.Fence) bool {
		_, expiring := c.Runner.expiring.Load(f)
		return expiring || !slices.Contains(suspects, f)
	}), err
}
