package rows

// A period is the time for which a row meets the condition of table.RunWhile. The table row_runs has the current one of each row, and
// changes only while that row is locked. Each period gets one run, and a step takes effect only in the period of its run.

import (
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
	q := statement.Query{Select: "row_id, period, has_left", From: "row_runs"}
	q.Where("actor_type = ? AND row_id IN "+q.BindIDs(0, ids...), a.Name)
	periods := map[string]Period{}
	err := q.Each(ctx, db, "", func(result *sql.Rows) error {
		var id string
		var p Period
		err := result.Scan(&id, &p.ID, &p.HasLeft)
		periods[id] = p
		return err
	})
	return periods, a.explain(err)
}

// Follow begins or ends the period of a locked row, unless that is as it should be. The options are for the notice.
func (a *ActorType) Follow(ctx context.Context, tx *sql.Tx, id string, meets bool, options ...actors.CallOption) error {
	if action := untyped.AttemptIn(ctx); action != nil && action.Step != nil && action.Actor == a.address(id) {
		const mark = `UPDATE row_runs SET has_left = $4 WHERE actor_type = $1 AND row_id = $2 AND period = $3`
		if isOwn, err := a.changePeriod(ctx, tx, mark, id, action.Step.Period, !meets); isOwn || err != nil {
			return err
		}
	}
	if !meets {
		hasEnded, err := a.changePeriod(ctx, tx, `DELETE FROM row_runs WHERE actor_type = $1 AND row_id = $2 AND NOT has_left`, id)
		if !hasEnded {
			return err
		}
		return a.notify(ctx, id, untyped.RowNotice{Change: untyped.RowLeft}, options...)
	}
	const begin = `
		INSERT INTO row_runs (actor_type, row_id, period, has_left) VALUES ($1, $2, $3, FALSE)
		ON CONFLICT (actor_type, row_id) DO UPDATE SET period = excluded.period, has_left = FALSE WHERE row_runs.has_left`
	period := rand.Text()
	if hasBegun, err := a.changePeriod(ctx, tx, begin, id, period); !hasBegun {
		return err
	}
	return a.notify(ctx, id, untyped.RowNotice{Change: untyped.RowMet, Period: period}, options...)
}

// EndPeriod removes the period of a row that is gone. It notifies no actor.
func (a *ActorType) EndPeriod(ctx context.Context, tx *sql.Tx, id string) error {
	if a.Condition == nil {
		return nil
	}
	_, err := a.changePeriod(ctx, tx, `DELETE FROM row_runs WHERE actor_type = $1 AND row_id = $2`, id)
	return err
}

// changePeriod runs a statement whose first parameters are the actor's type and id. It reports whether that has changed an entry.
func (a *ActorType) changePeriod(ctx context.Context, tx *sql.Tx, text, id string, more ...any) (bool, error) {
	count, err := statement.Write(ctx, tx, text, append([]any{a.Name, id}, more...))
	return count > 0 && err == nil, a.explain(err)
}

func (a *ActorType) explain(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("keep the runs of %s in the table row_runs, which table.CreateTables or a migration of the starter creates: %w", a.Name, err)
}
