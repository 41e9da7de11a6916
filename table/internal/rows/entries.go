package rows

import (
	"errors"
	"reflect"
	"slices"
	"strconv"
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

// Clean cleans the texts of a new row and of its lines, and sets its sums.
func (t *Table) Clean(row any) {
	clean(row, t.columns)
	t.cleanLines(t.NewRow(), row)
	t.addUp(row)
}

// Apply sets and cleans the fields that a user has changed, and validates the row. It accepts a problem that an unchanged column had before.
func (t *Table) Apply(edit Edit, row any) error {
	stored := CopyOf(row)
	if err := t.applyFileEdits(edit, row); err != nil {
		return err
	}
	if err := edit.Merge(); err != nil {
		return err
	}
	clean(row, t.Changed(stored, row))
	t.cleanLines(stored, row)
	t.addUp(row)

	var problems actors.Problems
	old := ProblemsOf(stored)
	for _, p := range ProblemsOf(row) {
		earlier, isKept := p, false
		if earlier.Field, isKept = t.storedNameOf(p.Field, stored, row); !isKept || !slices.Contains(old, earlier) {
			problems.Add(p.Field, p.Code, p.Message)
		}
	}
	return problems.Err()
}

// CopyOf returns a row that shares the slices and pointers of another.
func CopyOf(row any) any {
	copied := reflect.New(reflect.TypeOf(row).Elem())
	copied.Elem().Set(reflect.ValueOf(row).Elem())
	return copied.Interface()
}

// storedNameOf returns the name that a field of a form has in the stored row, and reports whether the field has kept its value. The cell
// lines.1.price is lines.2.price there if a line above it was removed. A name of the lines that is no cell has kept it only if all lines have.
func (t *Table) storedNameOf(field string, stored, row any) (name string, isKept bool) {
	slice, rest, _ := strings.Cut(field, ".")
	i := slices.IndexFunc(t.lines, func(lines linesField) bool { return lines.Name == slice })
	if i < 0 {
		c, isColumn := t.Column(field)
		return field, isColumn && !c.differs(stored, row)
	}
	lines := t.lines[i]
	before, after := slices.Collect(pointersTo(lines.In(stored))), slices.Collect(pointersTo(lines.In(row)))
	position, cell, _ := strings.Cut(rest, ".")
	at, err := strconv.Atoi(position)
	c, isCell := lines.table.Column(cell)
	if err != nil || at < 0 || at >= len(after) || !isCell {
		return field, !lines.differs(stored, row)
	}
	hasID := func(line any) bool { return lines.table.IDOf(line) == lines.table.IDOf(after[at]) }
	was := slices.IndexFunc(before, hasID)
	isFirst := slices.IndexFunc(after, hasID) == at // a second line with that id is a new one
	return slice + "." + strconv.Itoa(was) + "." + cell, was >= 0 && isFirst && !c.differs(before[was], after[at])
}

// ProblemsOf validates a copy, as a form does.
func ProblemsOf(row any) []actors.Problem {
	validator, ok := CopyOf(row).(actors.Validator)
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

// Changed returns the written columns in which two rows differ.
func (t *Table) Changed(a, b any) []Column {
	return Keep(t.written, func(c Column) bool { return !c.Is("once") && c.differs(a, b) })
}

func (c Column) differs(a, b any) bool {
	return !reflect.DeepEqual(c.In(a).Interface(), c.In(b).Interface())
}

func clean(row any, columns []Column) {
	for _, c := range columns {
		if c.Is("line") || c.Is("text") {
			c.In(row).SetString(c.Cleaned(c.In(row).String()))
		} else if c.HasTagIDs() {
			c.tags.setIDs(row, c.tags.idsIn(row))
		}
	}
}

// Cleaned removes what comes along when users type or paste a text for a column.
func (c Column) Cleaned(text string) string {
	switch {
	case c.Is("line"):
		return tidy.Words(text)
	case c.Is("text"):
		return tidy.Paragraphs(text)
	}
	return text
}
