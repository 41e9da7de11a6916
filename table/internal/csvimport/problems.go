package csvimport

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
)

const selectProblems = `SELECT line, number, head, cell, message FROM csv_import_problems WHERE import_id = $1 `

// Problem says what is wrong with a cell, or with a whole row if it has no head.
type Problem struct {
	Row     int    `db:"line"`   // its number in the file
	Order   int    `db:"number"` // among those of its row
	Head    string `db:"head"`
	Cell    string `db:"cell"`
	Message string `db:"message"`
}

// problemsOf returns the problems of a row in the order of the file's columns.
func (r run) problemsOf(row csvfile.Row, found []actors.Problem) []Problem {
	columnOf := func(p actors.Problem) int {
		if p.Field == "" {
			return -1
		}
		return slices.Index(r.imp.Fields, p.Field)
	}
	found = slices.SortedStableFunc(slices.Values(found), func(a, b actors.Problem) int { return columnOf(a) - columnOf(b) })
	problems := make([]Problem, len(found))
	for i, p := range found {
		problems[i] = Problem{Row: row.Number, Order: i, Message: p.Message}
		if column := columnOf(p); column >= 0 {
			problems[i].Head, problems[i].Cell = r.imp.ColumnName(r.into.Locale, column), shown(unwrap(r.into.Dialect, r.imp.cellOf(row, p.Field)))
		} else if f, ok := findField(r.fields, p.Field); ok {
			problems[i].Head = f.Label
		}
	}
	return problems
}

func (r run) saveProblems(ctx context.Context, tx *sql.Tx, problems []Problem) error {
	var values [][]any
	for _, p := range problems {
		values = append(values, []any{r.imp.ID, p.Row, p.Order, p.Head, p.Cell, p.Message})
	}
	return r.insertAll(ctx, tx, "csv_import_problems (import_id, line, number, head, cell, message)", values)
}
