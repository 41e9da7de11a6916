package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	processRegister = declare("ProcessRegister")
	processBeat     = declare("ProcessBeat")
	processList     = declare("ProcessList")
	processSuspects = declare("ProcessSuspects")
	processLock     = declare("ProcessLock")
	processStop     = declare("ProcessStop")
	markInactive    = declare("MarkInactive")
	processPrune    = declare("ProcessPrune")
	claimsRead      = declare("Claims")
	ownedInstances  = declare("OwnedInstances")
	ownedLeft       = declare("OwnedLeft")
	ownedEffects    = declare("OwnedEffects")
	ownedBroadcasts = declare("OwnedBroadcasts")
	expiredClaims   = declare("ExpiredClaims")
	commitLocally   = declare("CommitLocally")
)

const (
	// recoveryBatch is how many instances are released in one transaction.
	recoveryBatch = 500
	// leaveRetry is when a process that shuts down tries actors again that other transactions have locked.
	leaveRetry = 20 * time.Millisecond
)

// Register writes the process's row. Only its heartbeat shows that it is alive, because no pooled session lasts as long as the process.
func (s *engine) Register(ctx context.Context, p store.Process) error {
	state := p.State
	if state == "" {
		state = "running"
	}
	var started *int64
	if !p.StartedAt.IsZero() {
		started = new(mailbox.Micros(p.StartedAt))
	}
	return s.single(ctx, "register process "+p.ID, func(q *pipe) {
		q.add(commitLocally, nil)
		q.exec(processRegister, p.ID, p.Kind, p.Host, p.PID, document(p.Metadata), started, state, s.offset.Load())
	}, func() bool { return true })
}

// Beat records a heartbeat of the process.
func (s *engine) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	n := 0
	err := s.single(ctx, "beat of process "+id, func(p *pipe) {
		p.add(commitLocally, nil)
		p.counted(processBeat, &n, id, state, s.offset.Load())
	}, func() bool { return n > 0 })
	if err != nil || n == 1 {
		return store.Done, err
	}
	return store.Missing, nil
}

// Processes reads the registry.
func (s *engine) Processes(ctx context.Context) (list []store.Process, err error) {
	err = s.read(ctx, "list processes", func(q *pipe) {
		q.query(processList, func(rows pgx.Rows) error {
			var p store.Process
			var started, beat, stopped int64
			err := rows.Scan(&p.ID, &p.Kind, &p.Host, &p.PID, (*[]byte)(&p.Metadata), &started, &beat, &p.State, &stopped)
			p.StartedAt, p.BeatAt, p.StoppedAt = mailbox.Time(started), mailbox.Time(beat), mailbox.Time(stopped)
			list = append(list, p)
			return err
		})
	})
	return list, err
}

// Claims returns the leases of a process.
func (s *engine) Claims(ctx context.Context, owner string) (list []store.Fence, err error) {
	err = s.read(ctx, "list the claims of process "+owner, func(p *pipe) {
		p.query(claimsRead, func(rows pgx.Rows) error {
			f := store.Fence{Owner: owner}
			err := rows.Scan(&f.Instance, &f.Token, &f.Generation)
			list = append(list, f)
			return err
		}, owner)
	})
	return list, err
}

// Leave releases everything that the process still owns, without counting an attempt, and marks it stopped.
func (s *engine) Leave(ctx context.Context, id string) (rec store.Recovered, err error) {
	left, err := s.releaseWork(ctx, id, nil, &rec)
	if err == nil && left > 0 {
		err = &store.LeftBehind{Actors: left}
	}
	return rec, err
}

// activeFor is how long a run or a busy actor has no turn at least before its instance leaves the index of active ones.
const activeFor = 2 * time.Second

// Recover releases what processes own whose beat is older than stale, and claims whose lease has expired.
func (s *engine) Recover(ctx context.Context, self string, stale, retain time.Duration) (rec store.Recovered, err error) {
	var suspects []string
	err = s.read(ctx, "list processes", func(p *pipe) {
		p.query(processSuspects, func(rows pgx.Rows) error {
			var id string
			var silent, watching bool
			err := rows.Scan(&id, &silent, &watching)
			if silent {
				suspects = append(suspects, id)
			}
			rec.Watched = rec.Watched || watching
			return err
		}, self, s.offset.Load(), stale.Microseconds())
	})
	if err != nil {
		return rec, err
	}
	for _, id := range suspects {
		if _, err := s.releaseWork(ctx, id, &stale, &rec); err != nil {
			return rec, err
		}
	}
	for more := true; more; {
		var part store.Recovered
		err := s.transactRows(ctx, "recover expired claims", func(w *work, oneByOne bool) (err error) {
			part = store.Recovered{}
			more, err = w.releaseClaims(false, oneByOne, &part, expiredClaims, s.offset.Load())
			return err
		})
		if err != nil {
			return rec, err
		}
		rec.Add(&part)
	}
	pruned, inactive := 0, 0
	err = s.single(ctx, "clean up after recovery", func(p *pipe) {
		p.add(commitLocally, nil)
		p.counted(processPrune, &pruned, s.offset.Load(), retain.Microseconds())
		p.counted(markInactive, &inactive, s.offset.Load(), activeFor.Microseconds())
	}, func() bool { return pruned+inactive > 0 })
	return rec, err
}

// releaseWork releases, in bounded transactions, what a process owns, and marks the process stopped. Each transaction locks the
// process's row and checks again that its beat is older than stale. If stale is nil, the process shuts down, and its beat does
// not matter. Actors that other transactions have locked are tried again for a moment. It returns how many were left. A process
// that shuts down is marked stopped nevertheless. For a dead one, the next recovery continues.
func (s *engine) releaseWork(ctx context.Context, id string, stale *time.Duration, rec *store.Recovered) (left int, err error) {
	const tries = 10
	for try := 1; try <= tries; {
		var part store.Recovered
		var more bool
		var locked int
		err := s.transactRows(ctx, "release the work of process "+id, func(w *work, oneByOne bool) (err error) {
			part = store.Recovered{}
			more, locked, err = w.releaseBatch(id, stale, oneByOne, &part)
			return err
		})
		if err != nil {
			return left, err
		}
		rec.Add(&part)
		if more {
			continue
		}
		if left = locked; left == 0 {
			break
		}
		try++
		sleep(ctx, leaveRetry)
		if ctx.Err() != nil {
			break
		}
	}
	return left, nil
}

// releaseBatch releases one batch of a process's work. It reports whether there is more to lock, and otherwise how many actors
// other transactions have locked.
func (w *work) releaseBatch(id string, stale *time.Duration, oneByOne bool, rec *store.Recovered) (more bool, left int, err error) {
	there, beat := false, int64(0)
	if stale == nil {
		w.add(commitLocally, nil) // if a failover loses this, recovery releases the work
	}
	w.query(processLock, func(rows pgx.Rows) error {
		there = true
		return rows.Scan(&beat)
	}, id)
	w.clock(&w.Now)
	if err := w.sync(); err != nil {
		return false, 0, err
	}
	shutdown := stale == nil
	if !shutdown && (!there || beat > w.Now-stale.Microseconds()) {
		return false, 0, nil
	}
	more, err = w.releaseClaims(shutdown, oneByOne, rec, ownedInstances, id)
	if err != nil || more {
		return more, 0, err
	}
	w.query(ownedLeft, func(rows pgx.Rows) error { return rows.Scan(&left) }, id)
	if err := w.sync(); err != nil || left > 0 && !shutdown {
		return false, left, err
	}
	uncount := 0
	if shutdown {
		uncount = 1
	}
	w.wrote = true
	stopped := 0
	w.counted(ownedEffects, &rec.Effects, id, w.Now, uncount)
	w.counted(ownedBroadcasts, &rec.Broadcasts, id)
	w.counted(processStop, &stopped, id, w.Now)
	if err := w.sync(); err != nil {
		return false, 0, err
	}
	if stopped == 1 && !shutdown {
		rec.Processes = append(rec.Processes, id)
	}
	return false, left, nil
}

// releaseClaims releases the claims of the instances that a statement locks, and reports whether there may be more. If the database
// refuses one, it keeps its claim for a while.
func (w *work) releaseClaims(shutdown, oneByOne bool, rec *store.Recovered, which statement, arg any) (more bool, err error) {
	var ids []string
	w.query(which, func(rows pgx.Rows) error {
		var id string
		err := rows.Scan(&id)
		ids = append(ids, id)
		return err
	}, arg, recoveryBatch)
	if err := w.sync(); err != nil || len(ids) == 0 {
		return false, err
	}
	release := func(w *work, ids ...string) error {
		w.lock(lockSkip, ids, nil) // this transaction has locked them already
		w.loadHeads(ids)
		if err := w.sync(); err != nil {
			return err
		}
		for _, id := range ids {
			if i := w.Instance(id); i != nil && (which != expiredClaims || i.LeaseUntil <= w.Now) { // otherwise it was renewed before it was locked
				if err := w.ReleaseOwned(i, shutdown, rec); err != nil {
					return err
				}
			}
		}
		w.save()
		return nil
	}
	if !oneByOne {
		return len(ids) == recoveryBatch, release(w, ids...)
	}
	w.lock(lockSkip, ids, nil)
	if err := w.sync(); err != nil {
		return false, err
	}
	err = mailbox.RowByRow(ids, func(id string) error {
		return w.part(func(w *work) error { return release(w, id) })
	}, refusesContent, func(id string, err error) error {
		w.SetAside(w.Instance(id), rec, err)
		return nil
	})
	w.save()
	return len(ids) == recoveryBatch, err
}
