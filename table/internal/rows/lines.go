package rows

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"iter"
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// linesField is a slice of the parent's struct, with the table of its lines.
type linesField struct {
	Column
	table *Table
}

// findLines finds the slices that the Def names.
func (t *Table) findLines() error {
	fields := reflect.VisibleFields(t.def.Row)
	for _, name := range slices.Sorted(maps.Keys(t.def.Lines)) {
		def := t.def.Lines[name]
		slice := reflect.SliceOf(def.Row)
		i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return newColumn(f).Name == name && f.Type == slice })
		if i < 0 {
			return fmt.Errorf("the Def has the lines %q, but no field of the type %s has that name in JSON", name, slice)
		}
		if len(def.Lines) > 0 {
			return fmt.Errorf("its lines in %s have Lines of their own, which no form can edit", def.Name)
		}
		table, err := New(def, t.scopeColumn, t.locale)
		if err != nil {
			return fmt.Errorf("its lines in %s: %w", def.Name, err)
		}
		t.lines = append(t.lines, linesField{newColumn(fields[i]), table})
	}
	return nil
}

// ofLines returns the rows of a table of lines, for the same scope and viewer.
func (r *Rows) ofLines(field linesField) *Rows {
	lines := *r
	lines.Table, lines.reverted = field.table, nil
	return &lines
}

func (r *Rows) readLines(ctx context.Context, db statement.Querier, row any) error {
	for _, field := range r.lines {
		stored, err := r.ofLines(field).linesOf(ctx, db, r.IDOf(row))
		if err != nil {
			return err
		}
		field.In(row).Set(stored)
	}
	return nil
}

// linesOf returns a slice with the lines of the parent with an id. It is not nil.
func (r *Rows) linesOf(ctx context.Context, db statement.Querier, parentID string) (reflect.Value, error) {
	q := r.Select().Refers(r.def.Alias+"."+statement.Quote(r.def.ParentColumn), parentID)
	q.sql.Order = fmt.Sprintf(" ORDER BY %[1]s.position, %[1]s.id", r.def.Alias)
	into := reflect.New(reflect.SliceOf(r.def.Row))
	into.Elem().Set(reflect.MakeSlice(into.Type().Elem(), 0, 0))
	err := q.All(ctx, db, into.Interface())
	return into.Elem(), err
}

// changedLines returns the slices in which two rows differ by the order of their lines, or by what is written of one.
func (t *Table) changedLines(stored, row any) []linesField {
	return slices.DeleteFunc(slices.Clone(t.lines), func(field linesField) bool {
		before, after := slices.Collect(pointersTo(field.In(stored))), slices.Collect(pointersTo(field.In(row)))
		return slices.EqualFunc(before, after, func(a, b any) bool {
			return field.table.IDOf(a) == field.table.IDOf(b) && len(field.table.Changed(a, b)) == 0
		})
	})
}

// eachLine calls visit for each line of a row, with the stored line that it continues, or nil. A visitor can send any id, so a line is new
// unless it is the first with the id of one of the stored lines. A problem of a line gets the name of its field in the parent's form.
func (field linesField) eachLine(stored, row any, visit func(position int, old, line any) error) error {
	unmatched := field.table.byID(field.In(stored))
	for i, line := range slices.Collect(pointersTo(field.In(row))) {
		old := unmatched[field.table.IDOf(line)]
		delete(unmatched, field.table.IDOf(line))
		if err := visit(i, old, line); err != nil {
			return withFieldsBelow(fmt.Sprintf("%s.%d.", field.Name, i), err)
		}
	}
	return nil
}

// checkLineReferences is checkReferences for what is new in the lines of a row.
func (r *Rows) checkLineReferences(ctx context.Context, tx *sql.Tx, stored, row any) error {
	for _, field := range r.lines {
		lines := r.ofLines(field)
		err := field.eachLine(stored, row, func(_ int, old, line any) error {
			return lines.checkReferences(ctx, tx, line, lines.Changed(cmp.Or(old, lines.NewRow()), line))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// saveLines makes the stored lines of the row with an id equal to its slices. A stored line keeps its id, and the columns that the struct
// lacks.
func (r *Rows) saveLines(ctx context.Context, tx *sql.Tx, id string, stored, row any) error {
	for _, field := range r.changedLines(stored, row) {
		if err := r.checkSums(row); err != nil {
			return err
		}
		lines, removed := r.ofLines(field), field.table.byID(field.In(stored))
		for id := range lines.byID(field.In(row)) {
			delete(removed, id)
		}
		if len(removed) > 0 {
			if _, err := lines.remove(ctx, tx, slices.Sorted(maps.Keys(removed))); err != nil {
				return err
			}
		}
		err := field.eachLine(stored, row, func(position int, old, line any) error {
			if old != nil {
				return lines.update(ctx, tx, old, line, cell{"position", position})
			}
			_, err := lines.insert(ctx, tx, rand.Text(), line, cell{lines.def.ParentColumn, id}, cell{"position", position})
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// pointersTo yields a pointer to each element of a slice.
func pointersTo(lines reflect.Value) iter.Seq[any] {
	return func(yield func(any) bool) {
		for i := range lines.Len() {
			if !yield(lines.Index(i).Addr().Interface()) {
				return
			}
		}
	}
}

// byID returns pointers to the elements of a slice.
func (t *Table) byID(lines reflect.Value) map[string]any {
	byID := map[string]any{}
	for line := range pointersTo(lines) {
		byID[t.IDOf(line)] = line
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

// cleanLines cleans the columns of a new line, and those of a stored line that have changed.
func (t *Table) cleanLines(stored, row any) {
	for _, field := range t.lines {
		before, after := field.In(stored), field.In(row)
		if after.IsNil() && !before.IsNil() { // so the slice of an unchanged row without lines equals the stored one
			after.Set(reflect.MakeSlice(after.Type(), 0, 0))
		}
		known := field.table.byID(before)
		for line := range pointersTo(after) {
			old, isStored := known[field.table.IDOf(line)]
			if !isStored {
				old = field.table.NewRow()
			}
			clean(line, field.table.Changed(old, line))
		}
	}
}
