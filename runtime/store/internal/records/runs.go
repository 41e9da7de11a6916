package records

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	historyRead = declare("History")
	runOf       = declare("RunOf")
	runsRead    = declare("Runs")
)

// History reads the turns of a run in order. The statement returns a part of them backwards, and each names the one before.
func (s *Store) History(ctx context.Context, last string) (turns []untyped.HistoryTurn, err error) {
	for next := last; next != ""; {
		results, err := s.db.Read(ctx, "read the history of a run", historyRead.with(Args{"last": next}))
		if err != nil {
			return nil, err
		}
		next = ""
		for _, r := range results[0] {
			turns = append(turns, untyped.HistoryTurn{MessageID: r.text(0), Sequence: r.int64(1), Operation: r.text(2), Arguments: r.doc(3), Entry: r.doc(4)})
			next = r.text(5)
		}
	}
	slices.Reverse(turns)
	return turns, nil
}

// LatestRun reads the latest run of an actor.
func (s *Store) LatestRun(ctx context.Context, k store.Key) (store.Run, store.Outcome, error) {
	run, found, err := readOne(ctx, s.db, "read a run", scanRun, runOf.with(Args{"actor_type": k.Type, "actor_id": k.ID}))
	if !found {
		return run, store.Missing, err
	}
	return run, store.Done, nil
}

// LatestRunIn is LatestRun within a transaction.
func LatestRunIn(tx Tx, k store.Key) (store.Run, store.Outcome, error) {
	rows, err := tx.Read(runOf.with(Args{"actor_type": k.Type, "actor_id": k.ID}))
	if err != nil || len(rows) == 0 {
		return store.Run{}, store.Missing, err
	}
	return scanRun(rows[0]), store.Done, nil
}

// Runs lists runs without their results.
func (s *Store) Runs(ctx context.Context, p store.RunPage) ([]store.Run, error) {
	return readAll(ctx, s.db, "list runs", scanRun, runsRead.with(Args{
		"status": string(p.Status), "actor_type": p.Type, "before": p.Before(), "before_id": p.ID, "limit": p.Limit,
	}))
}

func scanRun(r Row) store.Run {
	return store.Run{
		ID: r.text(0), Instance: r.text(1), Workflow: r.text(2), Status: actors.RunStatus(r.text(3)), Result: r.doc(4), Rejection: r.doc(5),
		ErrorKind: r.text(6), ErrorText: r.text(7), StartedAt: r.time(8), EndedAt: r.time(9), Actor: r.key(10), History: r.text(12), Entry: r.doc(13),
	}
}
