package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	scanReady          = declare("Scan")
	broadcastDelivered = declare("BroadcastDelivered")
)

const (
	// lockTimeout bounds the wait for a row of a unique index that another transaction is about to write.
	lockTimeout = 5 * time.Second
	// busyWait is how long a flush waits for instances that other transactions have locked, if it has nothing else to write.
	busyWait = 200 * time.Millisecond
	// busyWaitBeside is how long a flush waits for locked instances while this store writes other flushes, which do not have to wait for it.
	busyWaitBeside = 5 * time.Second
	// busyPause is how long a busy flush pauses if it does not wait for locks, so that its caller does not try again at once.
	busyPause = 5 * time.Millisecond
	// noBusyWait is for how long flushes do not wait again after a wait that timed out.
	noBusyWait = 5 * time.Second
)

// Flush is the group commit: one transaction of two round trips whatever its size, one if all its instances are remembered and
// unchanged, three if it has scans beside other items. If the database refuses an item for its content, the flush is written in
// parts, within one transaction, so that only this item is refused.
func (s *engine) Flush(ctx context.Context, f *store.Flush) (err error) {
	if f.Empty() {
		return nil
	}
	action, err := f.ActionCommit()
	if err != nil {
		return err
	}
	s.flushes.Add(1)
	defer s.flushes.Add(-1)
	defer func() {
		if err == nil {
			s.memory.delivered(f.Delivered)
		}
	}()
	if done, err := s.flushRemembered(ctx, f); done {
		return err
	}
	err = s.flush(ctx, f, lockSkip, lockTimeout)
	if err == nil && mailbox.AllBusy(f) {
		err = s.flushBusy(ctx, f)
	}
	if action != nil {
		err = action.Acted(err, refusesContent(err))
	}
	return err
}

// flush writes all items, in parts if the database refuses one of them.
func (s *engine) flush(ctx context.Context, f *store.Flush, how statement, timeout time.Duration) error {
	err := s.transact(ctx, "flush", timeout, func(w *work) error { return w.flush(f, how) })
	if !refusesContent(err) || len(f.Commits) == 1 && f.Commits[0].Action != nil {
		return err
	}
	return s.transact(ctx, "flush in parts", lockTimeout, func(w *work) error {
		return mailbox.InParts(f, func(part *store.Flush) error {
			return w.part(func(w *work) error { return w.flush(part, lockSkip) })
		}, refusesContent)
	})
}

// flushBusy writes a flush of which other transactions have locked every instance: usually another process is about to commit.
func (s *engine) flushBusy(ctx context.Context, f *store.Flush) error {
	if time.Now().UnixNano() < s.waitAgain.Load() && s.flushes.Load() == 1 {
		sleep(ctx, busyPause)
		return nil
	}
	for end := time.Now().Add(busyWaitBeside); ; {
		err := s.flush(ctx, f, lockWait, busyWait)
		if code(err) != "55P03" { // lock_not_available
			return err
		}
		if s.flushes.Load() == 1 || time.Now().After(end) {
			break
		}
	}
	s.waitAgain.Store(time.Now().Add(noBusyWait).UnixNano())
	mailbox.SetAll(f, store.Busy)
	return nil
}

func sleep(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
}

// flush writes all items. how is lockSkip or lockWait.
func (w *work) flush(f *store.Flush, how statement) error {
	action := len(f.Commits) == 1 && f.Commits[0].Action != nil
	if action {
		if err := w.runAction(f.Commits[0], how); err != nil || f.Commits[0].Outcome != store.Done {
			return err
		}
		how = lockWait // the work of the action must not be lost to a transaction that has only sent a message
	}
	if len(f.Delivered) > 0 {
		w.exec(broadcastDelivered, f.Delivered)
	}
	if !f.OnlyScans() {
		w.load(f, how)
		if err := w.sync(); err != nil {
			return err
		}
		if err := w.Apply(f); err != nil {
			return err
		}
		if action && f.Commits[0].Outcome != store.Done {
			return store.ErrActionFenced
		}
		if mailbox.FoundEarlier(f) {
			w.confirmLocked()
		}
		w.save()
	}
	if action {
		w.add(roleReturn, nil)
	}
	return w.scanAll(f.Scans)
}

// scanAll claims heads, after everything that was queued before.
func (w *work) scanAll(scans []*store.Scan) error {
	if len(scans) == 0 {
		return nil
	}
	var only []string
	for _, s := range scans {
		s.Claimed, s.Dead = nil, nil
		if s.Only != "" {
			only = append(only, s.Only)
		}
	}
	if len(only) > 0 {
		w.lock(lockSkip, only, nil)
		w.loadHeads(only)
	}
	found := make([][]string, len(scans))
	for n, s := range scans {
		switch {
		case s.Only != "":
			found[n] = []string{s.Only}
		case len(s.Types) > 0 && s.Limit > 0:
			w.query(scanReady, func(rows pgx.Rows) error {
				id, err := w.loadReady(rows)
				found[n] = append(found[n], id)
				return err
			}, w.store.offset.Load(), s.Types, list(s.Skip), s.Limit)
		}
	}
	w.clock(&w.Now)
	if err := w.sync(); err != nil {
		return err
	}
	for n, s := range scans {
		for _, id := range found[n] {
			if i := w.Instance(id); i != nil {
				if err := w.Scan(s, i); err != nil {
					return err
				}
			}
		}
	}
	w.save()
	return nil
}
