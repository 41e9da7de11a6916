package mysql

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	scanWaiting         = declare("ScanWaiting")
	scanReady           = declare("Scan")
	scanPastBacklog     = declare("ScanPastBacklog")
	broadcastsDelivered = declare("BroadcastsDelivered")
)

const (
	// busyRetry is for how long a flush is tried again that found only locked actors. Those of another process's flush are free in a moment.
	busyRetry = 50 * time.Millisecond
	// busyRetryShort is the same after a flush's wait has timed out. An application's open transaction has locked the actors, and must not
	// delay other flushes. This holds for noWaitFor.
	busyRetryShort = 10 * time.Millisecond
	noWaitFor      = 5 * time.Second
)

// busyWait is how long a flush waits for locked actors after busyRetry. All other actors of the process wait with it. Only tests change it.
var busyWait = 100 * time.Millisecond

// Flush is the group commit: one transaction of a fixed number of statements. If the server refuses an item for its content, the
// transaction is rolled back and written again in parts, so that only this item is refused.
func (s *engine) Flush(ctx context.Context, f *store.Flush) error {
	if f.Empty() {
		return nil
	}
	idle, err := s.idle(ctx, f)
	if idle || err != nil {
		return err
	}
	alone, err := f.ActionCommit()
	if err != nil {
		return err
	}
	err = s.flushBusy(ctx, f)
	if alone != nil {
		err = alone.Acted(err, refusesContent(err))
	}
	return err
}

// idle reports whether f is only scans that find nothing.
func (s *engine) idle(ctx context.Context, f *store.Flush) (bool, error) {
	if len(f.Delivered) > 0 || !f.OnlyScans() {
		return false, nil
	}
	for _, scan := range f.Scans {
		if scan.Only != "" {
			return false, nil
		}
	}
	return read(ctx, s, "look for work", func(q *session) (bool, error) {
		for _, scan := range f.Scans {
			scan.Claimed, scan.Dead = nil, nil
			if len(scan.Types) == 0 || scan.Limit <= 0 {
				continue
			}
			types := list(scan.Types)
			found := false
			err := q.allText(s.texts.text(scanWaiting, len(types)), func(row) error {
				found = true
				return nil
			}, append(append([]any{s.offset.Load()}, types...), array(scan.Skip)))
			if found || err != nil {
				return false, err
			}
		}
		return true, nil
	})
}

// flushBusy writes a flush again while other transactions have locked everything that it is about. If the actors are still locked after
// a wait, an application's transaction is open, and the next flushes do not wait for it.
func (s *engine) flushBusy(ctx context.Context, f *store.Flush) error {
	noWait := time.Now().UnixNano() < s.noWaitUntil.Load()
	limit := busyRetry
	if noWait {
		limit = busyRetryShort
	}
	err := retryBusy(ctx, limit, func() (busy bool, err error) {
		err = s.flush(ctx, f, false)
		return err == nil && mailbox.AllBusy(f), err
	})
	if err != nil || noWait || !mailbox.AllBusy(f) || ctx.Err() != nil {
		return err
	}
	if err = s.flush(ctx, f, true); err == nil && mailbox.AllBusy(f) {
		s.noWaitUntil.Store(time.Now().Add(noWaitFor).UnixNano())
	}
	return err
}

// awaitInstances locks the existing instances of a flush, unless that takes longer than busyWait. The server grants locks in the order in
// which they are requested, so that no process can keep another one from an actor. The limit is that of the statement, because InnoDB's
// own is at least a second.
func (w *work) awaitInstances(f *store.Flush) error {
	needs := mailbox.NeedsOf(f)
	if err := w.find(needs.Actors); err != nil {
		return err
	}
	ids := needs.Instances
	for _, k := range needs.Actors {
		ids = append(ids, w.found[k])
	}
	if ids = w.unlocked(ids); len(ids) == 0 {
		return nil
	}
	ids = ids[:min(len(ids), maxRows)]
	limited := fmt.Sprintf("SELECT /*+ MAX_EXECUTION_TIME(%d) */ ", busyWait.Milliseconds())
	if w.store.mariaDB {
		limited = fmt.Sprintf("SET STATEMENT max_statement_time = %g FOR SELECT ", busyWait.Seconds())
	}
	_, err := w.rows(strings.Replace(w.store.texts.text(instancesLockWaiting, len(ids)), "SELECT ", limited, 1), values(ids)...)
	if code(err) == 3024 || code(err) == 1969 { // the limit on MySQL and on MariaDB; the transaction continues
		return nil
	}
	return err
}

// flush writes a flush once, if wait is set after awaitInstances. A store writes one flush at a time, because two could only wait for each
// other's actors.
func (s *engine) flush(ctx context.Context, f *store.Flush, wait bool) error {
	select {
	case s.flushing <- struct{}{}:
		defer func() { <-s.flushing }()
	case <-ctx.Done():
		return fmt.Errorf("flush: wait for the one before: %w", ctx.Err())
	}
	err := s.writeTo(ctx, "flush", uncached(f), func(w *work) error {
		w.assumesNewIDs = true
		if wait {
			if err := w.awaitInstances(f); err != nil {
				return err
			}
		}
		return w.flushOrAct(f)
	})
	if alone, _ := f.ActionCommit(); alone != nil || !refusesContent(err) {
		return err
	}
	return s.writeTo(ctx, "flush in parts", uncached(f), func(w *work) error {
		return mailbox.InParts(f, func(part *store.Flush) error {
			return w.part(func(w *work) error { return w.flush(part) })
		}, refusesContent)
	})
}

// flush writes all items.
func (w *work) flush(f *store.Flush) error {
	delivered := &rows{statement: broadcastsDelivered}
	for _, id := range f.Delivered {
		delivered.add(id)
	}
	if f.OnlyScans() && len(f.Scans) == 0 {
		return w.writeAll(delivered)
	}
	if err := w.load(f, delivered); err != nil {
		return err
	}
	if err := w.Apply(f); err != nil {
		return err
	}
	if err := w.save(); err != nil {
		return err
	}
	if mailbox.FoundEarlier(f) {
		if err := w.confirm(); err != nil {
			return err
		}
	}
	for _, s := range f.Scans {
		if err := w.scan(s); err != nil {
			return fmt.Errorf("scan: %w", err)
		}
	}
	return nil
}

// scan claims heads.
func (w *work) scan(s *store.Scan) error {
	s.Claimed, s.Dead = nil, nil
	found, err := w.candidates(s)
	if err != nil {
		return err
	}
	if err := w.readMessages(messagesByID, 1, values(headsOf(found))); err != nil {
		return err
	}
	for _, i := range found {
		if err := w.Scan(s, i); err != nil {
			return fmt.Errorf("claim instance %s: %w", i.ID, err)
		}
	}
	return w.save()
}

// candidates locks mailboxes whose head is due, the longest wait first. It skips those that another transaction has locked.
func (w *work) candidates(s *store.Scan) (found []*mailbox.Instance, err error) {
	if s.Only != "" {
		if i := w.Instance(s.Only); i != nil {
			found = append(found, i)
		}
		return found, nil
	}
	if len(s.Types) == 0 || s.Limit <= 0 {
		return nil, nil
	}
	st := scanReady
	if s.PastBacklog {
		st = scanPastBacklog
	}
	types := list(s.Types)
	err = w.allText(w.store.texts.text(st, len(types)), func(r row) error {
		found = append(found, w.AddInstance(readInstance(r)))
		return nil
	}, append(append([]any{w.Now}, types...), array(s.Skip), s.Limit))
	return found, err
}
