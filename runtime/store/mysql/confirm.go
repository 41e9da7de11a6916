package mysql

import (
	"context"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// With semi-synchronous replication, a commit can be visible although no replica has it: after a restart, after its session was killed, and
// with the wait point AFTER_COMMIT during the whole wait. This file keeps the store from acknowledging such a commit.

// semiSyncSwitches lists the settings that enable semi-synchronous replication. They exist only if the server has that plugin, and their
// names depend on its version.
const semiSyncSwitches = "SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync_%_enabled'"

// ConfirmMessage implements store.Standby.
func (s *engine) ConfirmMessage(ctx context.Context, id string) (store.Message, store.Outcome, error) {
	found, err := read(ctx, s, "confirm message "+id, func(q *session) (foundMessage, error) {
		found, err := q.message(id)
		if err != nil || !q.waitsForReplica() {
			return found, err
		}
		return found, s.transact(newWork(q), (*work).writeExpiredKey)
	})
	return found.message, found.outcome, err
}

// ConfirmRun implements store.Standby.
func (s *engine) ConfirmRun(ctx context.Context, k store.Key) (store.Run, store.Outcome, error) {
	type foundRun struct {
		run     store.Run
		outcome store.Outcome
	}
	found, err := read(ctx, s, "confirm a run", func(q *session) (found foundRun, err error) {
		found.run, found.outcome, err = records.LatestRunIn(&recordsTx{session: q}, k)
		if err != nil || !q.waitsForReplica() {
			return found, err
		}
		return found, s.transact(newWork(q), (*work).writeExpiredKey)
	})
	return found.run, found.outcome, err
}

// confirm makes the commit of this transaction wait until the replica has all that the transaction has read.
func (w *work) confirm() error {
	if !w.waitsForReplica() {
		return nil
	}
	return w.writeExpiredKey()
}

// waitsForReplica reports whether the server is a semi-synchronous source. If it cannot tell, it reports true.
func (s *session) waitsForReplica() bool {
	switches, err := s.rows(semiSyncSwitches)
	return err != nil || slices.ContainsFunc(switches, func(r row) bool {
		return r.text(1) == "ON" && (strings.Contains(r.text(0), "_source_") || strings.Contains(r.text(0), "_master_"))
	})
}

// writeExpiredKey puts the transaction into the binary log, without which its commit does not wait. Retention deletes the row.
func (w *work) writeExpiredKey() error {
	id, err := mailbox.NewID()
	if err == nil {
		_, err = w.execInline(writeClaim, id, "confirmation", w.store.offset.Load())
	}
	return err
}
