package table

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// Lines has the tables whose rows are edited in the form of their parent, by the name in JSON of the parent's slice:
//
//	Lines []InvoiceLine `json:"lines" db:"-"`
//
// Read and Lock fill that slice, and Insert and Update store it. In a row of Select or List it is nil, and Update then leaves the lines alone.
type Lines map[string]AnyLines

// AnyLines is a result of NewLines.
type AnyLines interface {
	sliceType() reflect.Type
	read(ctx context.Context, db Querier, of parent, into reflect.Value) error
	save(ctx context.Context, tx *sql.Tx, of parent, lines reflect.Value) error
	clean(stored, lines reflect.Value)
}

// parent is the row to which lines belong.
type parent struct {
	id, field          string
	scopeColumn, scope string
}

// NewLines returns a table in which a column has the id of the parent. It also has the integer position, and the parent's column for
// the owner or the team.
func NewLines[T any](parentColumn string, def Def) AnyLines {
	def.isOfLines = true
	return lineTable[T]{newLayout[T](def), quote(parentColumn)}
}

type lineTable[T any] struct {
	*layout[T]
	parentColumn string
}

func (t lineTable[T]) sliceType() reflect.Type {
	return reflect.TypeFor[[]T]()
}

func (t lineTable[T]) rows(of parent) Rows[T] {
	return Rows[T]{layout: t.layout, scopeColumn: of.scopeColumn, scope: of.scope}
}

func (t lineTable[T]) read(ctx context.Context, db Querier, of parent, into reflect.Value) error {
	lines, err := t.readLines(ctx, db, of)
	into.Set(reflect.ValueOf(lines))
	return err
}

func (t lineTable[T]) readLines(ctx context.Context, db Querier, of parent) ([]T, error) {
	q := t.rows(of).Select()
	q.Refers(t.def.Alias+"."+t.parentColumn, of.id)
	q.order = fmt.Sprintf(" ORDER BY %[1]s.position, %[1]s.id", t.def.Alias)
	lines := []T{}
	err := forEach(ctx, db, q, "", t.Scan, func(line T) { lines = append(lines, line) })
	return lines, err
}

// save makes the stored lines equal to a slice. A stored line keeps its id, and the columns that T lacks. A visitor can send any id, so a
// line is new unless it is the first with the id of one of this parent's lines.
func (t lineTable[T]) save(ctx context.Context, tx *sql.Tx, of parent, slice reflect.Value) error {
	lines, rows := slice.Interface().([]T), t.rows(of)
	stored, err := t.readLines(ctx, tx, of)
	if err != nil || reflect.DeepEqual(stored, lines) {
		return err
	}
	unmatched, removed := t.byID(stored), t.byID(stored)
	for _, line := range lines {
		delete(removed, t.idOf(line))
	}
	if len(removed) > 0 {
		if _, err := rows.Delete(ctx, tx, slices.Sorted(maps.Keys(removed))); err != nil {
			return err
		}
	}
	for i, line := range lines {
		position := cell{"position", i}
		if old, isStored := unmatched[t.idOf(line)]; isStored {
			delete(unmatched, t.idOf(line))
			err = rows.update(ctx, tx, old, line, position)
		} else {
			_, err = rows.insert(ctx, tx, line, cell{t.parentColumn, of.id}, position)
		}
		if err != nil {
			return withFieldsBelow(fmt.Sprintf("%s.%d.", of.field, i), err)
		}
	}
	return nil
}

// clean cleans the columns of a new line, and those of a stored line that have changed.
func (t lineTable[T]) clean(stored, slice reflect.Value) {
	before, lines := t.byID(stored.Interface().([]T)), slice.Interface().([]T)
	for i := range lines {
		old := before[t.idOf(lines[i])]
		clean(&lines[i], t.changed(&old, &lines[i]))
	}
}

func (t lineTable[T]) byID(lines []T) map[string]T {
	byID := map[string]T{}
	for _, line := range lines {
		byID[t.idOf(line)] = line
	}
	return byID
}

// withFieldsBelow moves the problems of a line to its fields in the parent's form.
func withFieldsBelow(prefix string, err error) error {
	rejected, ok := errors.AsType[*actors.Rejected](err)
	if !ok || len(rejected.Problems()) == 0 {
		return err
	}
	var problems actors.Problems
	for _, p := range rejected.Problems() {
		problems.Add(prefix+p.Field, p.Code, p.Message)
	}
	return problems.Err()
}

// linesField is a slice of the parent's struct, with its table.
type linesField struct {
	column
	table AnyLines
}

// linesFieldsOf finds the slices that a Def names.
func linesFieldsOf[T any](def Def) ([]linesField, error) {
	var found []linesField
	for _, name := range slices.Sorted(maps.Keys(def.Lines)) {
		table, fields := def.Lines[name], reflect.VisibleFields(reflect.TypeFor[T]())
		i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return newColumn(f).name == name && f.Type == table.sliceType() })
		if i < 0 {
			return nil, fmt.Errorf("the Def has the lines %q, but no field of the type %s has that name in JSON", name, table.sliceType())
		}
		found = append(found, linesField{newColumn(fields[i]), table})
	}
	return found, nil
}

func (r Rows[T]) readLines(ctx context.Context, db Querier, row *T) error {
	for _, lines := range r.lines {
		if err := lines.table.read(ctx, db, r.asParent(r.idOf(*row), lines), lines.in(row)); err != nil {
			return err
		}
	}
	return nil
}

func (r Rows[T]) saveLines(ctx context.Context, tx *sql.Tx, id string, row *T) error {
	for _, lines := range r.lines {
		if lines.in(row).IsNil() {
			continue
		}
		if err := lines.table.save(ctx, tx, r.asParent(id, lines), lines.in(row)); err != nil {
			return err
		}
	}
	return nil
}

func (r Rows[T]) asParent(id string, lines linesField) parent {
	return parent{id: id, field: lines.name, scopeColumn: r.scopeColumn, scope: r.scope}
}

func (l *layout[T]) cleanLines(stored, row *T) {
	for _, lines := range l.lines {
		before, after := lines.in(stored), lines.in(row)
		if after.IsNil() && !before.IsNil() { // an edit has removed all lines
			after.Set(reflect.MakeSlice(after.Type(), 0, 0))
		}
		lines.table.clean(before, after)
	}
}
