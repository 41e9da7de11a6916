package mysql

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	processRegister = declare("ProcessRegister")
	processLock     = declare("ProcessLock")
	processBeat     = declare("ProcessBeat")
	processStop     = declare("ProcessStop")
	processList     = declare("ProcessList")
	processOld      = declare("ProcessOld")
	reportsForget   = declare("ReportsForget")
	processForget   = declare("ProcessForget")

	claimsRead      = declare("Claims")
	ownedInstances  = declare("OwnedInstances")
	expiredClaims   = declare("ExpiredClaims")
	ownedEffects    = declare("OwnedEffects")
	effectsFree     = declare("EffectsFree")
	ownedBroadcasts = declare("OwnedBroadcasts")
	broadcastsFree  = declare("BroadcastsFree")
)

// recoveryBatch is how many instances are released in one transaction.
const recoveryBatch = 500

// Register writes the row of a process. Its heartbeat shows that it is alive.
func (s *engine) Register(ctx context.Context, p store.Process) error {
	return s.write(ctx, "register process "+p.ID, func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		state := p.State
		if state == "" {
			state = "running"
		}
		started := w.Now
		if !p.StartedAt.IsZero() {
			started = mailbox.Micros(p.StartedAt)
		}
		_, err := w.exec(processRegister, p.ID, p.Kind, p.Host, p.PID, p.Metadata, started, w.Now, state)
		return err
	})
}

// Beat renews the row.
func (s *engine) Beat(ctx context.Context, id, state string) (o store.Outcome, err error) {
	err = s.write(ctx, "beat of process "+id, func(w *work) error {
		o = store.Missing
		r, ok, err := w.first(processLock, id)
		if err != nil || !ok || r.text(1) == "stopped" {
			return err
		}
		if err := w.readClock(nil); err != nil {
			return err
		}
		o = store.Done
		_, err = w.exec(processBeat, w.Now, state, id)
		return err
	})
	return o, err
}

// Claims returns the leases of a process.
func (s *engine) Claims(ctx context.Context, owner string) ([]store.Fence, error) {
	return read(ctx, s, "list the claims of process "+owner, func(q *session) (list []store.Fence, err error) {
		err = q.all(claimsRead, func(r row) error {
			list = append(list, store.Fence{Instance: r.text(0), Owner: owner, Token: r.text(1), Generation: r.int(2)})
			return nil
		}, owner)
		return list, err
	})
}

// Leave releases everything that the process still owns, without counting an attempt, and marks it stopped. Actors that other
// transactions have locked are tried again for a moment.
func (s *engine) Leave(ctx context.Context, id string) (rec store.Recovered, err error) {
	const tries, pause = 10, 20 * time.Millisecond
	for try := 1; ; try++ {
		left, err := s.releaseWork(ctx, id, true, 0, &rec)
		if err != nil || left == 0 {
			return rec, err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
		if try == tries || ctx.Err() != nil {
			return rec, &store.LeftBehind{Actors: left}
		}
	}
}

// Processes reads the registry.
func (s *engine) Processes(ctx context.Context) ([]store.Process, error) {
	return read(ctx, s, "list processes", func(q *session) (list []store.Process, err error) {
		err = q.all(processList, func(r row) error {
			list = append(list, store.Process{
				ID: r.text(0), Kind: r.text(1), Host: r.text(2), PID: int(r.int(3)), Metadata: r.doc(4),
				StartedAt: r.time(5), BeatAt: r.time(6), State: r.text(7), StoppedAt: r.time(8),
			})
			return nil
		})
		return list, err
	})
}

// claimed returns the ids of claimed instances that a statement finds.
func (s *engine) claimed(ctx context.Context, st statement, args ...any) ([]string, error) {
	return read(ctx, s, "look for claims", func(q *session) (ids []string, err error) {
		err = q.all(st, func(r row) error {
			ids = append(ids, r.text(0))
			return nil
		}, args...)
		return ids, err
	})
}

// Recover releases what dead processes own, and claims whose lease has expired.
func (s *engine) Recover(ctx context.Context, self string, stale, retain time.Duration) (rec store.Recovered, err error) {
	var silent, stopped []string
	_, err = read(ctx, s, "look for old processes", func(q *session) (_ struct{}, err error) {
		silent, stopped = nil, nil
		return struct{}{}, q.all(processOld, func(r row) error {
			if r.int(1) != 0 {
				stopped = append(stopped, r.text(0))
				return nil
			}
			if r.int(2) != 0 {
				silent = append(silent, r.text(0))
			}
			rec.Watched = rec.Watched || r.int(3) != 0
			return nil
		}, s.offset.Load()-stale.Microseconds(), s.offset.Load(), self, s.offset.Load()-retain.Microseconds())
	})
	if err != nil {
		return rec, err
	}
	for _, id := range silent {
		if _, err := s.releaseWork(ctx, id, false, stale, &rec); err != nil {
			return rec, err
		}
	}
	for more := true; more; {
		if more, err = s.recoverExpired(ctx, &rec); err != nil {
			return rec, err
		}
	}
	if len(stopped) == 0 {
		return rec, nil
	}
	return rec, s.write(ctx, "forget processes", func(w *work) error {
		for _, id := range stopped {
			if _, err := w.exec(reportsForget, id); err != nil {
				return err
			}
			if _, err := w.exec(processForget, id); err != nil {
				return err
			}
		}
		return nil
	})
}

// recoverExpired releases a batch of claims whose lease has expired, and reports whether there may be more. The lease is checked again
// under the lock, because the claim may have been renewed or ended since.
func (s *engine) recoverExpired(ctx context.Context, rec *store.Recovered) (more bool, err error) {
	ids, err := s.claimed(ctx, expiredClaims, s.offset.Load(), recoveryBatch)
	if err != nil || len(ids) == 0 {
		return false, err
	}
	var part store.Recovered
	err = s.writeRows(ctx, "recover expired claims", nil, func(w *work, oneByOne bool) error {
		part = store.Recovered{}
		claimed, err := w.lockClaimed(ids)
		if err != nil {
			return err
		}
		claimed = slices.DeleteFunc(claimed, func(i *mailbox.Instance) bool { return i.LeaseUntil > w.Now })
		return w.releaseClaims(claimed, false, oneByOne, &part)
	})
	if err != nil {
		return false, err
	}
	rec.Add(&part)
	return len(ids) == recoveryBatch && part.Messages > 0, nil
}

// releaseWork releases, in bounded transactions, what a process owns, and marks the process stopped. shutdown reports whether the process
// shuts down. Otherwise, every transaction checks again that its heartbeat is old. It returns how many actors it skipped,
// because other transactions had locked them.
func (s *engine) releaseWork(ctx context.Context, id string, shutdown bool, stale time.Duration, rec *store.Recovered) (skipped int, err error) {
	last := ""
	for more := true; more; {
		ids, err := s.claimed(ctx, ownedInstances, id, last, recoveryBatch)
		if err != nil {
			return skipped, err
		}
		var part store.Recovered
		busy := 0
		err = s.writeRows(ctx, "release the work of process "+id, nil, func(w *work, oneByOne bool) error {
			part, more, busy = store.Recovered{}, false, 0
			r, known, err := w.first(processLock, id)
			if err != nil {
				return err
			}
			claimed, err := w.lockClaimed(ids)
			if err != nil {
				return err
			}
			if !shutdown && (!known || r.text(1) == "stopped" || r.int(0) > w.Now-stale.Microseconds()) {
				return nil
			}
			for _, id := range ids {
				if w.IsBusy(id) {
					busy++
				}
			}
			claimed = slices.DeleteFunc(claimed, func(i *mailbox.Instance) bool { return i.Owner != id })
			err = w.releaseClaims(claimed, shutdown, oneByOne, &part)
			if more = len(ids) == recoveryBatch; more || err != nil {
				return err
			}
			return w.stop(id, shutdown, skipped+busy > 0, &part)
		})
		if err != nil {
			return skipped, err
		}
		skipped += busy
		if more {
			last = ids[len(ids)-1]
		}
		rec.Add(&part)
	}
	return skipped, nil
}

// lockClaimed locks instances, reads the clock and the claimed messages, and returns those instances that are claimed.
func (w *work) lockClaimed(ids []string) (claimed []*mailbox.Instance, err error) {
	if err := w.lockInstances(ids); err != nil {
		return nil, err
	}
	for _, id := range ids {
		if i := w.Instance(id); i != nil && i.Owner != "" {
			claimed = append(claimed, i)
		}
	}
	return claimed, w.readClock(headsOf(claimed))
}

// releaseClaims releases the claims of locked instances. If the server refuses one, it keeps its claim for a while.
func (w *work) releaseClaims(claimed []*mailbox.Instance, shutdown, oneByOne bool, rec *store.Recovered) error {
	if oneByOne {
		err := mailbox.RowByRow(claimed, func(i *mailbox.Instance) error {
			return w.part(func(w *work) error {
				if err := w.lockInstances([]string{i.ID}); err != nil {
					return err
				}
				if err := w.ReleaseOwned(w.Instance(i.ID), shutdown, rec); err != nil {
					return err
				}
				return w.save()
			})
		}, refusesContent, func(i *mailbox.Instance, err error) error {
			w.SetAside(i, rec, err)
			return nil
		})
		if err != nil {
			return err
		}
		return w.save()
	}
	for _, i := range claimed {
		if err := w.ReleaseOwned(i, shutdown, rec); err != nil {
			return err
		}
	}
	return w.save()
}

// stop releases the effects and broadcasts of a process and marks it stopped. A dead process that still owns actors is left for the next
// recovery.
func (w *work) stop(id string, shutdown, owns bool, rec *store.Recovered) error {
	effects, err := w.column(ownedEffects, id)
	if err != nil {
		return err
	}
	if err := w.change(effectsFree, []any{w.Now, shutdown}, effects); err != nil {
		return err
	}
	broadcasts, err := w.column(ownedBroadcasts, id)
	if err != nil {
		return err
	}
	if err := w.change(broadcastsFree, nil, broadcasts); err != nil {
		return err
	}
	rec.Effects += len(effects)
	rec.Broadcasts += len(broadcasts)
	if owns && !shutdown {
		return nil
	}
	n, err := w.exec(processStop, w.Now, id)
	if n == 1 && !shutdown {
		rec.Processes = append(rec.Processes, id)
	}
	return err
}

// column returns the first column of what a statement finds.
func (s *session) column(st statement, args ...any) (values []any, err error) {
	err = s.all(st, func(r row) error {
		values = append(values, r.text(0))
		return nil
	}, args...)
	return values, err
}
