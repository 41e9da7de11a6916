package rows

// A period is the time for which a row meets the condition of table.RunWhile. The table row_runs has the current one of each row, and
// changes only while that row is locked. Each period gets one run, and a step takes effect only in the period of its run.

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Period is an entry of row_runs. It is zero for a row that has none.
type Period struct {
	ID string
	// HasLeft reports that the run's own step has made the row leave the condition. An order that runs while it is placed must not cancel
	// itself when it sets "paid", so the period lasts until another write makes the row meet the condition again, or deletes it.
	HasLeft bool
}

// IsMet reports whether the row has met the condition at its last write.
func (p Period) IsMet() bool { return p.ID != "" && !p.HasLeft }

// PeriodsOf returns the periods of those rows that have one.
func (a *ActorType) PeriodsOf(ctx context.Context, db statement.Querier, ids ...string) (map[string]Period, error) {
	periods := map[string]Period{}
	err := a.periodsAmong(ids).Each(ctx, db, "", func(result *sql.Rows) error {
		var id string
		var p Period
		err := result.Scan(&id, &p.ID, &p.HasLeft)
		periods[id] = p
		return err
	})
	return periods, a.explain(err)
}

// Follow begins and ends the periods of locked rows, unless those are as they should be. The options are for the notices.
func (a *ActorType) Follow(ctx context.Context, tx *sql.Tx, locked []any, options ...actors.CallOption) error {
	ids := make([]string, len(locked))
	for i, row := range locked {
		ids[i] = a.Table.IDOf(row)
	}
	periods, err := a.PeriodsOf(ctx, tx, ids...)
	if err != nil {
		return err
	}
	var stored [][]any
	var ended []string
	var notices []actors.Call
	for i, id := range ids {
		switch p, meets := periods[id], a.Meets(locked[i]); {
		case meets == p.IsMet():
		case a.isOwnStep(ctx, id, p):
			stored = append(stored, []any{a.Name, id, p.ID, !meets})
		case meets:
			period := rand.Text()
			stored = append(stored, []any{a.Name, id, period, false})
			notices = append(notices, untyped.RowNotice{Change: untyped.RowMet, Period: period}.Call(a.address(id)))
		default:
			ended = append(ended, id)
			notices = append(notices, untyped.RowNotice{Change: untyped.RowLeft}.Call(a.address(id)))
		}
	}
	const replace = ` ON CONFLICT (actor_type, row_id) DO UPDATE SET period = excluded.period, has_left = excluded.has_left`
	if err := statement.WriteLists(ctx, tx, `INSERT INTO row_runs (actor_type, row_id, period, has_left) VALUES `, replace, stored); err != nil {
		return a.explain(err)
	}
	if err := a.EndPeriods(ctx, tx, ended...); err != nil {
		return err
	}
	return a.notify(ctx, notices, options...)
}

// isOwnStep reports whether ctx is that of a step of the run which has the period of a row.
func (a *ActorType) isOwnStep(ctx context.Context, id string, p Period) bool {
	action := untyped.AttemptIn(ctx)
	return action != nil && action.Actor == a.address(id) && action.Step != nil && p.ID != "" && action.Step.Period == p.ID
}

// CheckStep returns untyped.ErrPeriodEnded if a step is ahead of the notice that cancels its run, or if other SQL has changed or deleted
// its row. In that case it ends the period, so that the row can get another run. The row is locked, or nil if it is gone.
func (a *ActorType) CheckStep(ctx context.Context, tx *sql.Tx, id, period string, row any) error {
	if a.Condition == nil {
		if row == nil {
			return untyped.ErrPeriodEnded
		}
		return nil
	}
	periods, err := a.PeriodsOf(ctx, tx, id)
	if p := periods[id]; err != nil || row != nil && p.ID == period && (p.HasLeft || a.Meets(row)) {
		return err
	}
	_, err = statement.Write(ctx, tx, `DELETE FROM row_runs WHERE actor_type = $1 AND row_id = $2 AND period = $3`, []any{a.Name, id, period})
	return cmp.Or(a.explain(err), untyped.ErrPeriodEnded)
}

// RowsWithPeriods returns up to limit ids, behind one.
func (a *ActorType) RowsWithPeriods(ctx context.Context, db statement.Querier, after string, limit int) ([]string, error) {
	q := statement.Query{Select: "row_id", From: "row_runs", Order: " ORDER BY row_id"}
	q.Where("actor_type = ? AND row_id > ?", a.Name, after)
	ids, err := statement.Values[string](ctx, db, q, statement.Limit(limit, 0))
	return ids, a.explain(err)
}

// EndPeriods removes the periods of rows. It notifies no actor.
func (a *ActorType) EndPeriods(ctx context.Context, tx *sql.Tx, ids ...string) error {
	if a.Condition == nil || len(ids) == 0 {
		return nil
	}
	q := a.periodsAmong(ids)
	_, err := statement.Write(ctx, tx, "DELETE FROM row_runs WHERE "+q.Condition(), q.Args)
	return a.explain(err)
}

func (a *ActorType) periodsAmong(ids []string) statement.Query {
	q := statement.Query{Select: "row_id, period, has_left", From: "row_runs"}
	q.Where("row_id IN " + q.BindIDs(0, ids...))
	q.Where("actor_type = ?", a.Name)
	return q
}

func (a *ActorType) explain(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("keep the runs of %s in the table row_runs, which table.CreateTables or a migration of the starter creates: %w", a.Name, err)
}
