package rows

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// Edit is an actors.Edit without the type of its row.
type Edit struct {
	Sent    any // a row with the fields that the user has changed
	Changed func(field string) bool
	Merge   func() error // changes the row of Apply
}

// Clean cleans the texts of a new row and of its lines.
func (t *Table) Clean(row any) {
	clean(row, t.columns)
	t.cleanLines(t.newRow(), row)
}

// Apply sets and cleans the fields that a user has changed, and validates the row. It accepts a problem that an unchanged column had before.
func (t *Table) Apply(edit Edit, row any) error {
	stored := copyOf(row)
	if err := t.applyFileEdits(edit, row); err != nil {
		return err
	}
	if err := edit.Merge(); err != nil {
		return err
	}
	clean(row, t.changed(stored, row))
	t.cleanLines(stored, row)

	var problems actors.Problems
	old := problemsOf(stored)
	for _, p := range problemsOf(row) {
		c, isColumn := t.holderOf(p.Field)
		if !isColumn || c.differs(stored, row) || !slices.Contains(old, p) {
			problems.Add(p.Field, p.Code, p.Message)
		}
	}
	return problems.Err()
}

// copyOf returns a row that shares the slices and pointers of another.
func copyOf(row any) any {
	copied := reflect.New(reflect.TypeOf(row).Elem())
	copied.Elem().Set(reflect.ValueOf(row).Elem())
	return copied.Interface()
}

// holderOf returns the column with the name of a form's field, or the slice for a name like lines.0.price.
func (t *Table) holderOf(field string) (column, bool) {
	name, _, _ := strings.Cut(field, ".")
	for _, lines := range t.lines {
		if lines.name == name {
			return lines.column, true
		}
	}
	return t.column(field)
}

// problemsOf validates a copy, as a form does.
func problemsOf(row any) []actors.Problem {
	validator, ok := copyOf(row).(actors.Validator)
	if !ok {
		return nil
	}
	var problems actors.Problems
	validator.Validate(&problems)
	if rejected, ok := errors.AsType[*actors.Rejected](problems.Err()); ok {
		return rejected.Problems()
	}
	return nil
}

// changed returns the written columns in which two rows differ.
func (t *Table) changed(a, b any) []column {
	return keep(t.written, func(c column) bool { return !c.is("once") && c.differs(a, b) })
}

func (c column) differs(a, b any) bool {
	return !reflect.DeepEqual(c.in(a).Interface(), c.in(b).Interface())
}

func clean(row any, columns []column) {
	for _, c := range columns {
		if c.is("line") || c.is("text") {
			c.in(row).SetString(c.cleaned(c.in(row).String()))
		}
	}
}

// cleaned removes what comes along when users type or paste a text for a column.
func (c column) cleaned(text string) string {
	switch {
	case c.is("line"):
		return tidy.Words(text)
	case c.is("text"):
		return tidy.Paragraphs(text)
	}
	return text
}
