package rows

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// linesField is a slice of the parent's struct, with the table of its lines.
type linesField struct {
	column
	table *Table
}

// findLines finds the slices that the Def names.
func (t *Table) findLines() error {
	fields := reflect.VisibleFields(t.def.Row)
	for _, name := range slices.Sorted(maps.Keys(t.def.Lines)) {
		def := t.def.Lines[name]
		slice := reflect.SliceOf(def.Row)
		i := slices.IndexFunc(fields, func(f reflect.StructField) bool { return newColumn(f).name == name && f.Type == slice })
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

func (r *Rows) readLines(ctx context.Context, db statement.Querier, row any) error {
	for _, field := range r.lines {
		stored, err := field.table.In(r.scope).linesOf(ctx, db, r.idOf(row))
		if err != nil {
			return err
		}
		field.in(row).Set(stored)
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

// saveLines stores the lines of the row with an id. A new row has none that would have to be deleted.
func (r *Rows) saveLines(ctx context.Context, tx *sql.Tx, id string, row any, isNew bool) error {
	for _, field := range r.lines {
		if lines := field.in(row); lines.Len() > 0 || !isNew {
			if err := field.table.In(r.scope).replaceLines(ctx, tx, id, field.name, lines); err != nil {
				return err
			}
		}
	}
	return nil
}

// replaceLines makes the stored lines of a parent equal to the slice in its field with a name. A stored line keeps its id, and the columns
// that the struct lacks. A visitor can send any id, so a line is new unless it is the first with the id of one of this parent's lines.
func (r *Rows) replaceLines(ctx context.Context, tx *sql.Tx, parentID, name string, lines reflect.Value) error {
	stored, err := r.linesOf(ctx, tx, parentID)
	if err != nil || reflect.DeepEqual(stored.Interface(), lines.Interface()) {
		return err
	}
	unmatched, removed := r.byID(stored), r.byID(stored)
	for id := range r.byID(lines) {
		delete(removed, id)
	}
	if len(removed) > 0 {
		if _, err := r.Delete(ctx, tx, slices.Sorted(maps.Keys(removed))); err != nil {
			return err
		}
	}
	for i := range lines.Len() {
		line := r.newRow() // cleaning must not change the caller's slice
		reflect.ValueOf(line).Elem().Set(lines.Index(i))
		position := cell{"position", i}
		if old, isStored := unmatched[r.idOf(line)]; isStored {
			delete(unmatched, r.idOf(line))
			err = r.update(ctx, tx, old, line, position)
		} else {
			_, err = r.insert(ctx, tx, line, cell{r.def.ParentColumn, parentID}, position)
		}
		if err != nil {
			return withFieldsBelow(fmt.Sprintf("%s.%d.", name, i), err)
		}
	}
	return nil
}

// byID returns pointers to the elements of a slice.
func (t *Table) byID(lines reflect.Value) map[string]any {
	byID := map[string]any{}
	for i := range lines.Len() {
		line := lines.Index(i).Addr().Interface()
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

// cleanLines cleans the columns of a new line, and those of a stored line that have changed.
func (t *Table) cleanLines(stored, row any) {
	for _, field := range t.lines {
		before, after := field.in(stored), field.in(row)
		if after.IsNil() && !before.IsNil() { // so the slice of an unchanged row without lines equals the stored one
			after.Set(reflect.MakeSlice(after.Type(), 0, 0))
		}
		known := field.table.byID(before)
		for i := range after.Len() {
			line := after.Index(i).Addr().Interface()
			old, isStored := known[field.table.idOf(line)]
			if !isStored {
				old = field.table.newRow()
			}
			clean(line, field.table.changed(old, line))
		}
	}
}
