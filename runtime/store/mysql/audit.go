package mysql

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	auditAdd    = declare("AuditAdd")
	auditByKey  = declare("AuditByKey")
	auditFinish = declare("AuditFinish")
	auditForget = declare("AuditForget")
	auditLists  = map[store.AuditIndex]statement{
		store.AuditByTime:     declare("AuditByTime"),
		store.AuditByObject:   declare("AuditByObject"),
		store.AuditByOperator: declare("AuditByOperator"),
		store.AuditByAction:   declare("AuditByAction"),
		store.AuditByKind:     declare("AuditByKind"),
	}
)

// AddAudit stores an entry unless its key exists, and returns the entry with that key.
func (s *Store) AddAudit(ctx context.Context, e store.AuditEntry) (stored store.AuditEntry, err error) {
	err = s.write(ctx, "add an audit entry", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		_, err := w.exec(auditAdd, e.ID, e.Key, e.Operator, e.Via, e.Kind, e.Action, e.Resource, e.ResourceID, e.Reason, e.Detail,
			e.Arguments, e.Outcome, w.Now)
		if err != nil {
			return err
		}
		return w.all(auditByKey, func(r row) error {
			stored = readAuditEntry(r)
			return nil
		}, e.Key)
	})
	return stored, err
}

// FinishAudit stores the outcome of an entry.
func (s *Store) FinishAudit(ctx context.Context, e store.AuditEntry) error {
	return s.write(ctx, "finish an audit entry", func(w *work) error {
		_, err := w.exec(auditFinish, e.Outcome, e.Summary, e.Result, e.Key)
		return err
	})
}

// AuditEntries lists entries, the newest first.
func (s *Store) AuditEntries(ctx context.Context, p store.AuditPage) ([]store.AuditEntry, error) {
	return read(ctx, s, "read the audit log", func(q *session) (list []store.AuditEntry, err error) {
		err = q.all(auditLists[p.Index()], func(r row) error {
			list = append(list, readAuditEntry(r))
			return nil
		}, p.ResourceID, p.Operator, p.Action, p.Kind, mailbox.Micros(p.Since), p.Before.Upper(), p.Before.Upper(), p.Before.ID, p.Limit)
		return list, err
	})
}

// ForgetAudit deletes old entries.
func (s *Store) ForgetAudit(ctx context.Context, age time.Duration, limit int) (forgotten int, err error) {
	err = s.write(ctx, "forget audit entries", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		n, err := w.exec(auditForget, w.Now-age.Microseconds(), limit)
		forgotten = int(n)
		return err
	})
	return forgotten, err
}

func readAuditEntry(r row) store.AuditEntry {
	return store.AuditEntry{
		ID: r.text(0), At: r.time(1), Operator: r.text(2), Via: r.text(3), Kind: r.text(4), Action: r.text(5), Resource: r.text(6),
		ResourceID: r.text(7), Reason: r.text(8), Detail: r.text(9), Arguments: r.doc(10), Outcome: r.text(11), Summary: r.text(12), Result: r.doc(13),
	}
}
