package table

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

// Importer is what package csvimport needs of Rows, without the type of a row. A field has its name in JSON.
type Importer interface {
	// Fields returns the fields that a cell can fill.
	Fields() []ImportField
	// Exported returns the head of the list's CSV.
	Exported() []string
	// Omitted returns the labels of the files and lines, which no cell can fill.
	Omitted() []string
	// Decode cleans, decodes and validates texts, as the form that adds a row does. The text of a reference is an id.
	Decode(texts url.Values) (ImportedRow, error)
	// Choices returns the rows to which a field can refer: all of them, or the one with an id.
	Choices(ctx context.Context, tx *sql.Tx, field, id string) ([]views.Choice, error)
	// UniqueValues returns what the rows would add to the table's unique indexes.
	UniqueValues(ctx context.Context, db Querier, isPostgres bool, rows []ImportedRow) ([]UniqueValue, error)
	// Insert stores a row without problems. If the row is refused, Insert returns why, and the transaction can continue.
	Insert(ctx context.Context, tx *sql.Tx, row ImportedRow) (id string, refused []actors.Problem, err error)
	// Refer sets a reference of the stored row with an id. It reports a refusal as Insert does.
	Refer(ctx context.Context, tx *sql.Tx, id, field, target string) (refused []actors.Problem, err error)
}

// ImportedRow is a result of Importer.Decode.
type ImportedRow struct {
	Problems []actors.Problem
	row      any // a *T
}

// HasProblem reports whether a field is wrong.
func (r ImportedRow) HasProblem(field string) bool {
	return slices.ContainsFunc(r.Problems, func(p actors.Problem) bool { return p.Field == field })
}

// Importer returns these rows for an import.
func (r Rows[T]) Importer() Importer {
	return importer[T]{r}
}

type importer[T any] struct {
	rows Rows[T]
}

func (im importer[T]) Exported() []string {
	return im.rows.CSV("").Head
}

func (im importer[T]) Omitted() []string {
	var labels []string
	for _, c := range im.omitted() {
		labels = append(labels, importLabel(c))
	}
	return labels
}

func (im importer[T]) omitted() []column {
	columns := im.rows.fileColumns()
	for _, lines := range im.rows.lines {
		columns = append(columns, lines.column)
	}
	return columns
}

func (im importer[T]) Decode(texts url.Values) (ImportedRow, error) {
	cleaned := url.Values{}
	for _, c := range im.rows.columns {
		text := texts.Get(c.name)
		switch {
		case !texts.Has(c.name), text == "" && importKindOf(c) == ImportYesNo: // a form sends nothing for an empty checkbox
		case c.is("line"):
			cleaned.Set(c.name, value.Line(text))
		case c.is("text"):
			cleaned.Set(c.name, value.Lines(text))
		case c.is("utc"):
			cleaned.Set(c.name, timeInUTC(text))
		default:
			cleaned.Set(c.name, text)
		}
	}
	row, problems, err := web.Decode[T](cleaned, web.DecodeOptions{Language: ui.Language})
	problems = slices.DeleteFunc(problems, func(p actors.Problem) bool {
		return slices.ContainsFunc(im.omitted(), func(c column) bool { return c.name == p.Field })
	})
	return ImportedRow{Problems: problems, row: &row}, err
}

// timeInUTC converts a time that has an offset, such as 2027-03-04T09:05+02:00. It returns any other text as it is.
func timeInUTC(text string) string {
	for _, clock := range []string{"15:04:05", "15:04"} {
		for _, offset := range []string{"Z07:00", "Z0700", "Z07"} {
			if t, err := time.Parse("2006-01-02 "+clock+offset, strings.Replace(text, "T", " ", 1)); err == nil {
				return t.UTC().Format(time.DateTime)
			}
		}
	}
	return text
}

// offeringChoices are Choices and TeamChoices.
type offeringChoices interface {
	offered(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error)
	readsTable(name string) bool
}

func (c Choices) offered(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	return c.find(ctx, tx, lookup)
}

func (c Choices) readsTable(name string) bool {
	return c.source.Table == name
}

func (c TeamChoices[S]) offered(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	return c.findInTeam(ctx, tx, TeamLookup[S]{Team: S(lookup.Owner), Lookup: lookup})
}

func (c TeamChoices[S]) readsTable(name string) bool {
	return slices.Contains(c.Query.Definition().LiveQuery.Tables, name)
}

func (im importer[T]) Choices(ctx context.Context, tx *sql.Tx, field, id string) ([]views.Choice, error) {
	choices, ok := im.rows.def.References[field].(offeringChoices)
	if !ok {
		return nil, fmt.Errorf("import into %s: %q is not among its References", im.rows.def.Name, field)
	}
	return choices.offered(ctx, tx, Lookup{Owner: im.rows.scope, ID: id, Limit: math.MaxInt32})
}

func (im importer[T]) Insert(ctx context.Context, tx *sql.Tx, row ImportedRow) (id string, refused []actors.Problem, err error) {
	refused, err = tryImportedRow(ctx, tx, func() (err error) {
		id, err = im.rows.Insert(ctx, tx, *row.row.(*T))
		return err
	})
	return id, refused, err
}

func (im importer[T]) Refer(ctx context.Context, tx *sql.Tx, id, field, target string) ([]actors.Problem, error) {
	return tryImportedRow(ctx, tx, func() error {
		row, err := im.rows.Lock(ctx, tx, id)
		if err != nil {
			return err
		}
		c, _ := im.rows.column(field)
		c.in(&row).SetString(target)
		return im.rows.Update(ctx, tx, row)
	})
}

// tryImportedRow calls change in a savepoint, because PostgreSQL accepts no statement after an error until the transaction returns to one.
func tryImportedRow(ctx context.Context, tx *sql.Tx, change func() error) ([]actors.Problem, error) {
	if _, err := tx.ExecContext(ctx, `SAVEPOINT imported_row`); err != nil {
		return nil, err
	}
	var refused []actors.Problem
	if err := change(); err != nil {
		if refused = faultsOfImportedRow(err); refused == nil {
			return nil, err
		}
		if _, err := tx.ExecContext(ctx, `ROLLBACK TO imported_row`); err != nil {
			return nil, err
		}
	}
	_, err := tx.ExecContext(ctx, `RELEASE imported_row`)
	return refused, err
}

// faultsOfImportedRow returns nil for an error that is not the row's fault, such as a lost connection.
func faultsOfImportedRow(err error) []actors.Problem {
	if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
		if problems := rejected.Problems(); len(problems) > 0 {
			return problems
		}
		return []actors.Problem{{Code: rejected.Code, Message: rejected.Message}}
	}
	if failed, ok := errors.AsType[*web.Error](err); ok {
		return []actors.Problem{{Code: failed.Code, Message: failed.Text}}
	}
	// These classes are a wrong value, a value that is too large, and the refusal of a trigger. SQLite calls the last a constraint.
	e, isPostgres := errors.AsType[*pgconn.PgError](err)
	isWrongValue := isPostgres && slices.Contains([]string{"22", "54", "P0"}, e.Code[:2])
	if isWrongValue || violationOf(err).kind != "" || strings.Contains(err.Error(), "constraint failed") {
		return []actors.Problem{{Code: "refused", Message: "The database does not allow these values."}}
	}
	return nil
}
