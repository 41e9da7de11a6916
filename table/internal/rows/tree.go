package rows

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// defaultParent is the Parent of a Def that names none.
const defaultParent = "parent_id"

var textCycle = texts.New("A record cannot be below itself. Choose one that is neither this record nor below it.")

// tree is a table in which a column leads from each row to the row above it.
type tree struct {
	parent   Column
	referred string // the column whose value the parent has
}

// tree reports whether the Def's Parent refers to the table itself.
func (t *Table) tree() (tree, bool) {
	parent, _ := t.Column(cmp.Or(t.def.Parent, defaultParent))
	source := t.def.References[parent.Name]
	if source == nil || source.Table != t.def.Name {
		return tree{}, false
	}
	return tree{parent, cmp.Or(source.KeyColumn, t.id.DB)}, true
}

// isMovedBy reports whether the assignments of an UPDATE may change the parent.
func (t tree) isMovedBy(assignments string) bool {
	return strings.Contains(strings.ToLower(assignments), strings.ToLower(t.parent.DB))
}

// move runs a statement that gives the rows with the ids other parents. It undoes that if one of them is then below itself.
func (r *Rows) move(ctx context.Context, tx *sql.Tx, t tree, ids []string, update string, args []any) (int64, error) {
	// Two moves that are each right can make a cycle together.
	if err := statement.LockName(ctx, tx, "move in "+r.def.Name+" of "+r.scope); err != nil {
		return 0, err
	}
	var count int64
	err := statement.Try(ctx, tx, func() (err error) {
		if count, err = statement.Write(ctx, tx, update, args); err != nil {
			return r.explain(err)
		}
		hasCycle, err := r.isBelowItself(ctx, tx, t, ids)
		if hasCycle {
			return actors.RejectField(t.parent.Name, "cycle", r.locale.Say(textCycle))
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	return count, nil
}

// isBelowItself reports whether the parents of a row with one of the ids lead back to it. If the parent is required, a root refers to itself.
func (r *Rows) isBelowItself(ctx context.Context, tx *sql.Tx, t tree, ids []string) (bool, error) {
	// UNION drops a pair that it has found before, so the query also ends in a cycle of other rows.
	const query = `
		WITH RECURSIVE rows_above (origin, ancestor) AS (
			SELECT %[1]s, %[2]s FROM %[3]s WHERE %[4]s
			UNION
			SELECT rows_above.origin, %[2]s FROM rows_above JOIN %[3]s ON %[1]s = rows_above.ancestor)
		SELECT EXISTS (SELECT 1 FROM rows_above WHERE origin = ancestor)`
	q, referred := r.among(ids...), r.def.Alias+"."+statement.Quote(t.referred)
	if !t.parent.Is("null") {
		q.Where(referred + " <> " + t.parent.SQL(r.def.Alias))
	}
	var found bool
	err := tx.QueryRowContext(ctx, fmt.Sprintf(query, referred, t.parent.SQL(r.def.Alias), r.aliased(), q.Condition()), q.Args...).Scan(&found)
	return found, err
}
