package table

import (
	"errors"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/value"
)

// Clean is the fill function of a form that adds a row. With it, Validate sees the texts as Insert stores them.
func (l *layout[T]) Clean(_ *http.Request, row *T) error {
	clean(row, l.columns)
	l.cleanLines(new(T), row)
	return nil
}

// Apply sets and cleans the fields that a user has changed, and validates the row. A stored row can break today's rules, because it is
// older than they are, or because another program has written it. So Apply accepts a problem that an unchanged column had before.
func (l *layout[T]) Apply(edit actors.Edit[T], row *T) error {
	stored := *row
	if err := l.applyFileEdits(edit, row); err != nil {
		return err
	}
	if err := edit.Merge(row); err != nil {
		return err
	}
	clean(row, l.changed(&stored, row))
	l.cleanLines(&stored, row)

	var problems actors.Problems
	old := problemsOf(stored)
	for _, p := range problemsOf(*row) {
		c, isColumn := l.holderOf(p.Field)
		if !isColumn || c.differs(&stored, row) || !slices.Contains(old, p) {
			problems.Add(p.Field, p.Code, p.Message)
		}
	}
	return problems.Err()
}

// holderOf returns the column with the name of a form's field, or the slice for a name like lines.0.price.
func (l *layout[T]) holderOf(field string) (column, bool) {
	name, _, _ := strings.Cut(field, ".")
	for _, lines := range l.lines {
		if lines.name == name {
			return lines.column, true
		}
	}
	return l.column(field)
}

func problemsOf[T any](row T) []actors.Problem {
	if rejected, ok := errors.AsType[*actors.Rejected](actors.Validate(row)); ok {
		return rejected.Problems()
	}
	return nil
}

func (l *layout[T]) written() []column {
	return slices.DeleteFunc(slices.Clone(l.columns), func(c column) bool { return !c.isWritten() })
}

// changed returns the written columns in which two rows differ.
func (l *layout[T]) changed(a, b *T) []column {
	return slices.DeleteFunc(l.written(), func(c column) bool { return c.is("once") || !c.differs(a, b) })
}

func (c column) differs(a, b any) bool {
	return !reflect.DeepEqual(c.in(a).Interface(), c.in(b).Interface())
}

// clean removes what comes along when users type or paste a text.
func clean[T any](row *T, columns []column) {
	for _, c := range columns {
		switch field := c.in(row); {
		case c.is("line"):
			field.SetString(value.Line(field.String()))
		case c.is("text"):
			field.SetString(value.Lines(field.String()))
		}
	}
}
