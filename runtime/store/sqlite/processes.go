package sqlite

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	processRegister = declare("ProcessRegister")
	processBeat     = declare("ProcessBeat")
	processStop     = declare("ProcessStop")
	processList     = declare("ProcessList")
	processSuspects = declare("ProcessSuspects")
	processRead     = declare("ProcessRead")
	processPrune    = declare("ProcessPrune")
	processOld      = declare("ProcessOld")
	reportsForget   = declare("ReportsForget")

	claimsRead            = declare("Claims")
	ownedInstances        = declare("OwnedInstances")
	ownedEffects          = declare("OwnedEffects")
	ownedEffectsUncounted = declare("OwnedEffectsUncounted")
	ownedBroadcasts       = declare("OwnedBroadcasts")
	expiredClaims         = declare("ExpiredClaims")
)

// recoveryBatch is how many instances are released in one transaction.
const recoveryBatch = 500

// Register takes the process's lock and then writes its row, so that any process that sees the row can probe the lock.
func (s *engine) Register(ctx context.Context, p store.Process) error {
	if err := checkProcess(p.ID); err != nil {
		return err
	}
	s.locksMu.Lock()
	defer s.locksMu.Unlock()
	l, locked := s.locks[p.ID]
	if !locked {
		var err error
		if l, err = s.lock(p.ID); err == nil {
			locked = true
		} else if !errors.Is(err, errors.ErrUnsupported) {
			return fmt.Errorf("lock process %s: %w", p.ID, err)
		}
	}
	err := s.write(ctx, "register process "+p.ID, func(w *work) error {
		state := p.State
		if state == "" {
			state = "running"
		}
		started := w.Now
		if !p.StartedAt.IsZero() {
			started = micros(p.StartedAt)
		}
		_, err := w.exec(processRegister, p.ID, p.Kind, p.Host, p.PID, p.Metadata, locked, started, w.Now, state)
		return err
	})
	switch {
	case !locked:
	case err == nil:
		s.locks[p.ID] = l
	case s.locks[p.ID] == nil && !errors.Is(err, store.ErrUnclear):
		l.release(true)
	}
	return err
}

// Beat records a heartbeat of the process.
func (s *engine) Beat(ctx context.Context, id, state string) (o store.Outcome, err error) {
	err = s.write(ctx, "beat of process "+id, func(w *work) error {
		n, err := w.exec(processBeat, w.Now, state, id)
		o = store.Missing
		if n == 1 {
			o = store.Done
		}
		return err
	})
	return o, err
}

// Leave releases everything that the process still owns, without counting an attempt, and marks it stopped.
func (s *engine) Leave(ctx context.Context, id string) (rec store.Recovered, err error) {
	if err := s.releaseWork(ctx, id, true, nil, &rec); err != nil {
		return rec, err
	}
	s.locksMu.Lock()
	defer s.locksMu.Unlock()
	if l := s.locks[id]; l != nil {
		delete(s.locks, id)
		l.release(true)
	}
	return rec, nil
}

// Processes reads the registry.
func (s *engine) Processes(ctx context.Context) (list []store.Process, err error) {
	err = s.read(ctx, "list processes", func(q session) error {
		return q.all(processList, func(r row) error {
			list = append(list, store.Process{
				ID: r.text(0), Kind: r.text(1), Host: r.text(2), PID: int(r.int(3)), Metadata: r.doc(4),
				StartedAt: r.time(5), BeatAt: r.time(6), State: r.text(7), StoppedAt: r.time(8),
			})
			return nil
		})
	})
	return list, err
}

// Claims returns the leases of a process.
func (s *engine) Claims(ctx context.Context, owner string) (list []store.Fence, err error) {
	err = s.read(ctx, "list the claims of process "+owner, func(q session) error {
		return q.all(claimsRead, func(r row) error {
			list = append(list, store.Fence{Instance: r.text(0), Owner: owner, Token: r.text(1), Generation: r.int(2)})
			return nil
		}, owner)
	})
	return list, err
}

type suspect struct {
	id     string
	locked bool
	beat   int64
}

// Recover releases what dead processes own, and claims whose lease has expired.
func (s *engine) Recover(ctx context.Context, self string, stale, retain time.Duration) (rec store.Recovered, err error) {
	var suspects []suspect
	err = s.read(ctx, "list processes", func(q session) error {
		return q.all(processSuspects, func(r row) error {
			suspects = append(suspects, suspect{r.text(0), r.int(1) != 0, r.int(2)})
			rec.Watched = rec.Watched || r.int(3) > s.now()
			return nil
		}, self)
	})
	if err != nil {
		return rec, err
	}
	for _, p := range suspects {
		if err := s.recoverProcess(ctx, p, stale, &rec); err != nil {
			return rec, err
		}
	}
	more, err := s.waiting(ctx, expiredClaims, s.now(), 1)
	if err != nil {
		return rec, err
	}
	for more {
		var part store.Recovered
		err := s.writeRows(ctx, "recover expired claims", func(w *work, oneByOne bool) (err error) {
			part = store.Recovered{}
			more, err = w.releaseClaims(false, oneByOne, &part, expiredClaims, w.Now)
			return err
		})
		if err != nil {
			return rec, err
		}
		rec.Add(&part)
	}
	if old, err := s.waiting(ctx, processOld, s.now()-retain.Microseconds()); err != nil || !old {
		return rec, err
	}
	return rec, s.write(ctx, "forget processes", func(w *work) error {
		if _, err := w.exec(reportsForget, w.Now-retain.Microseconds()); err != nil {
			return err
		}
		_, err := w.exec(processPrune, w.Now-retain.Microseconds())
		return err
	})
}

// recoverProcess releases what a process owned, if the process is dead. If it had a lock, this process holds that lock meanwhile, so that
// no other one recovers the same process. The lock's file is removed once the process is marked stopped.
func (s *engine) recoverProcess(ctx context.Context, p suspect, stale time.Duration, rec *store.Recovered) error {
	verdict := unknown
	var l processLock
	if p.locked {
		verdict, l = s.probe(p.id)
	}
	switch verdict {
	case alive:
		return nil
	case unknown:
		if p.beat > s.now()-stale.Microseconds() {
			return nil
		}
	}
	before := len(rec.Processes)
	err := s.releaseWork(ctx, p.id, false, func(locked bool, beat int64) bool {
		return verdict == dead && locked || verdict == unknown && beat <= s.now()-stale.Microseconds()
	}, rec)
	if l != nil {
		l.release(err == nil && len(rec.Processes) > before)
	}
	return err
}

// releaseWork releases, in bounded transactions, what a process owns, and marks the process stopped. shutdown reports whether the process
// shuts down; otherwise it is dead. If stillDead is not nil, it gets the process's row as each transaction finds it. If
// stillDead returns false, that transaction releases nothing.
func (s *engine) releaseWork(ctx context.Context, id string, shutdown bool, stillDead func(locked bool, beat int64) bool, rec *store.Recovered) error {
	for more := true; more; {
		var part store.Recovered
		err := s.writeRows(ctx, "release the work of process "+id, func(w *work, oneByOne bool) (err error) {
			part, more = store.Recovered{}, false
			if stillDead != nil {
				r, ok, err := w.first(processRead, id)
				if err != nil || !ok || !stillDead(r.int(0) != 0, r.int(1)) {
					return err
				}
			}
			more, err = w.releaseBatch(id, shutdown, oneByOne, &part)
			return err
		})
		if err != nil {
			return err
		}
		rec.Add(&part)
	}
	return nil
}

// releaseBatch releases one batch of a process's work and reports whether more is left.
func (w *work) releaseBatch(id string, shutdown, oneByOne bool, rec *store.Recovered) (more bool, err error) {
	if more, err = w.releaseClaims(shutdown, oneByOne, rec, ownedInstances, id); err != nil || more {
		return more, err
	}
	effects := ownedEffects
	if shutdown {
		effects = ownedEffectsUncounted
	}
	n, err := w.exec(effects, w.Now, id)
	if err != nil {
		return false, err
	}
	rec.Effects += int(n)
	if n, err = w.exec(ownedBroadcasts, id); err != nil {
		return false, err
	}
	rec.Broadcasts += int(n)
	n, err = w.exec(processStop, w.Now, id)
	if n == 1 && !shutdown {
		rec.Processes = append(rec.Processes, id)
	}
	return false, err
}

// releaseClaims releases the claims of the instances that a statement finds, and reports whether there may be more. If the database
// refuses one, it keeps its claim for a while.
func (w *work) releaseClaims(shutdown, oneByOne bool, rec *store.Recovered, which statement, arg any) (more bool, err error) {
	var ids []string
	err = w.all(which, func(r row) error {
		ids = append(ids, r.text(0))
		return nil
	}, arg, recoveryBatch)
	if err != nil {
		return false, err
	}
	if err := w.loadInstances(slices.Clone(ids), nil); err != nil {
		return false, err
	}
	if oneByOne {
		err = mailbox.RowByRow(ids, func(id string) error {
			return w.part(func(w *work) error {
				if err := w.loadInstances([]string{id}, nil); err != nil {
					return err
				}
				if err := w.ReleaseOwned(w.Instance(id), shutdown, rec); err != nil {
					return err
				}
				return w.save()
			})
		}, refusesContent, func(id string, err error) error {
			w.SetAside(w.Instance(id), rec, err)
			return nil
		})
	} else {
		for _, id := range ids {
			if err := w.ReleaseOwned(w.Instance(id), shutdown, rec); err != nil {
				return false, err
			}
		}
	}
	if err != nil {
		return false, err
	}
	return len(ids) == recoveryBatch, w.save()
}
