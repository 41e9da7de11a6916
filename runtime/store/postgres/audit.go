package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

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
	err = s.transact(ctx, "add an audit entry", lockTimeout, func(w *work) error {
		w.exec(auditAdd, e.ID, e.Key, e.Operator, e.Via, e.Kind, e.Action, e.Resource, e.ResourceID, e.Reason, e.Detail,
			document(e.Arguments), e.Outcome, s.offset.Load())
		w.query(auditByKey, func(rows pgx.Rows) (err error) {
			stored, err = scanAuditEntry(rows)
			return err
		}, e.Key)
		return w.sync()
	})
	return stored, err
}

// FinishAudit stores the outcome of an entry.
func (s *Store) FinishAudit(ctx context.Context, e store.AuditEntry) error {
	return s.transact(ctx, "finish an audit entry", lockTimeout, func(w *work) error {
		w.exec(auditFinish, e.Outcome, e.Summary, document(e.Result), e.Key)
		return nil
	})
}

// AuditEntries lists entries, the newest first.
func (s *Store) AuditEntries(ctx context.Context, p store.AuditPage) (list []store.AuditEntry, err error) {
	err = s.read(ctx, "read the audit log", func(q *pipe) {
		list = nil
		q.query(auditLists[p.Index()], func(rows pgx.Rows) error {
			e, err := scanAuditEntry(rows)
			list = append(list, e)
			return err
		}, p.ResourceID, p.Operator, p.Action, p.Kind, mailbox.Micros(p.Since), p.Before.Upper(), p.Before.ID, p.Limit)
	})
	return list, err
}

// ForgetAudit deletes old entries.
func (s *Store) ForgetAudit(ctx context.Context, age time.Duration, limit int) (forgotten int, err error) {
	err = s.single(ctx, "forget audit entries", func(p *pipe) {
		p.counted(auditForget, &forgotten, s.offset.Load(), age.Microseconds(), limit)
	}, func() bool { return forgotten > 0 })
	return forgotten, err
}

func scanAuditEntry(rows pgx.Rows) (e store.AuditEntry, err error) {
	var at int64
	err = rows.Scan(&e.ID, &at, &e.Operator, &e.Via, &e.Kind, &e.Action, &e.Resource, &e.ResourceID, &e.Reason, &e.Detail,
		(*[]byte)(&e.Arguments), &e.Outcome, &e.Summary, (*[]byte)(&e.Result))
	e.At = mailbox.Time(at)
	return e, err
}
