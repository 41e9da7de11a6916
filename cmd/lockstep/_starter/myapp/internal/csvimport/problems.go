package csvimport

import (
	"context"
	"database/sql"
	"io"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/csvfile"
	"example.com/myapp/internal/table"
)

const (
	problemsPerRead = 1000
	selectProblems  = `SELECT line, number, head, cell, message FROM csv_import_problems WHERE import_id = $1 `
)

// Problem says what is wrong with a cell, or with a whole row if it has no head.
type Problem struct {
	Line    int    `db:"line"`
	Number  int    `db:"number"` // among those of its line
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
		problems[i] = Problem{Line: row.Line, Number: i, Message: p.Message}
		if column := columnOf(p); column >= 0 {
			problems[i].Head, problems[i].Cell = r.imp.ColumnName(column), shown(unwrap(r.imp.cellOf(row, p.Field)))
		} else if f, ok := findField(r.fields, p.Field); ok {
			problems[i].Head = f.Label
		}
	}
	return problems
}

func (r run) saveProblems(ctx context.Context, tx *sql.Tx, problems []Problem) error {
	var values [][]any
	for _, p := range problems {
		values = append(values, []any{r.imp.ID, p.Line, p.Number, p.Head, p.Cell, p.Message})
	}
	return insertAll(ctx, tx, "csv_import_problems (import_id, line, number, head, cell, message)", values)
}

// readWrongLines returns the lines from first to last that have a problem.
func (r run) readWrongLines(ctx context.Context, first, last int) (map[int]bool, error) {
	problems, err := table.ReadAll[Problem](ctx, r.db, selectProblems+`AND line BETWEEN $2 AND $3`, r.imp.ID, first, last)
	isWrong := map[int]bool{}
	for _, p := range problems {
		isWrong[p.Line] = true
	}
	return isWrong, err
}

// WriteProblems writes all problems of an import as a CSV file like an export. It keeps no connection to the database while it writes.
func (e *Engine) WriteProblems(ctx context.Context, w io.Writer, imp Import) error {
	var text strings.Builder
	text.WriteString("\uFEFF" + table.ExportLine("Line", "Column", "Value", "Error"))
	for last := (Problem{}); ; text.Reset() {
		const after = selectProblems + `AND (line, number) > ($2, $3) ORDER BY line, number LIMIT $4`
		problems, err := table.ReadAll[Problem](ctx, e.db, after, imp.ID, last.Line, last.Number, problemsPerRead)
		if err != nil {
			return err
		}
		for _, last = range problems {
			text.WriteString(table.ExportLine(last.Line, last.Head, last.Cell, last.Message))
		}
		if _, err := io.WriteString(w, text.String()); err != nil || len(problems) < problemsPerRead {
			return err
		}
	}
}
