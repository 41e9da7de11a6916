package records

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	auditAdd    = declare("AuditAdd")
	auditByKey  = declare("AuditByKey")
	auditFinish = declare("AuditFinish")
	auditForget = declare("AuditForget")
	auditLists  = map[store.AuditIndex]Statement{
		store.AuditByTime:     declare("AuditByTime"),
		store.AuditByObject:   declare("AuditByObject"),
		store.AuditByOperator: declare("AuditByOperator"),
		store.AuditByAction:   declare("AuditByAction"),
		store.AuditByKind:     declare("AuditByKind"),
	}
)

// AddAudit stores an entry unless its key exists, and returns the entry with that key.
func (s *Store) AddAudit(ctx context.Context, e store.AuditEntry) (stored store.AuditEntry, err error) {
	err = s.db.Transact(ctx, "add an audit entry", func(tx Tx) error {
		add := auditAdd.with(Args{
			"id": e.ID, "request_key": e.Key, "operator": e.Operator, "via": e.Via, "kind": e.Kind, "action": e.Action, "resource": e.Resource,
			"resource_id": e.ResourceID, "reason": e.Reason, "detail": e.Detail, "arguments": e.Arguments, "outcome": e.Outcome,
		})
		add.Local = e.Kind == "view" // of an error's text, which may be that commits hang
		if err := tx.Queue(add); err != nil {
			return err
		}
		rows, err := tx.Read(auditByKey.with(Args{"request_key": e.Key}))
		if len(rows) > 0 {
			stored = scanAuditEntry(rows[0])
		}
		return err
	})
	if err != nil {
		return store.AuditEntry{}, err
	}
	return stored, nil
}

// FinishAudit stores the outcome of an entry.
func (s *Store) FinishAudit(ctx context.Context, e store.AuditEntry) error {
	return s.db.Transact(ctx, "finish an audit entry", func(tx Tx) error {
		return tx.Queue(auditFinish.with(Args{"request_key": e.Key, "outcome": e.Outcome, "summary": e.Summary, "result": e.Result}))
	})
}

// AuditEntries lists entries, the newest first.
func (s *Store) AuditEntries(ctx context.Context, p store.AuditPage) ([]store.AuditEntry, error) {
	return readAll(ctx, s.db, "read the audit log", scanAuditEntry, auditLists[p.Index()].with(Args{
		"resource_id": p.ResourceID, "operator": p.Operator, "action": p.Action, "kind": p.Kind,
		"since": p.Since, "before": p.Before.Upper(), "before_id": p.Before.ID, "limit": p.Limit,
	}))
}

// ForgetAudit deletes old entries.
func (s *Store) ForgetAudit(ctx context.Context, age time.Duration, limit int) (int, error) {
	return s.db.Write(ctx, "forget audit entries", auditForget.with(Args{"age": age, "limit": limit}))
}

func scanAuditEntry(r Row) store.AuditEntry {
	return store.AuditEntry{
		ID: r.text(0), At: r.time(1), Operator: r.text(2), Via: r.text(3), Kind: r.text(4), Action: r.text(5), Resource: r.text(6),
		ResourceID: r.text(7), Reason: r.text(8), Detail: r.text(9), Arguments: r.doc(10), Outcome: r.text(11), Summary: r.text(12), Result: r.doc(13),
	}
}
