package generate

import (
	"fmt"
	"slices"
	"strings"
)

// A field such as lines.price:money belongs to a second table, whose rows are edited in the form of their parent. That table is a resource
// too, but has no list, no routes and no files of its own.

// lineColumns are those that a line has besides standardColumns and the id of its parent.
var lineColumns = []string{"position"}

// takenByResources are the names that a line cannot have in Go, because each resource has such a type or variable.
var takenByResources = []string{"Row", "Rows", "Resource", "Feature"}

// cutLines separates lines.price:money into lines and price:money. It reports whether the field's name has a dot.
func cutLines(typed string) (slice, field string, found bool) {
	typedName, _, _ := strings.Cut(typed, ":")
	if !strings.Contains(typedName, ".") {
		return "", typed, false
	}
	return strings.Cut(typed, ".")
}

// linesNamed returns the lines in a slice of the resource, which it adds if it is new.
func (r *resource) linesNamed(typed string) (*resource, error) {
	slice, err := parseName(typed)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(r.Lines, func(l *resource) bool { return l.Slice == slice }); i >= 0 {
		return r.Lines[i], nil
	}
	lines := &resource{access: r.access, tables: r.tables, parent: r, Slice: slice, One: r.One + "_" + slice.singular(), Many: r.One + "_" + slice}
	switch {
	case slice.singular() == slice:
		return nil, fmt.Errorf("the part before the dot names several rows: write a plural, as in lines.price:money, and not %q", slice)
	case len(lines.Many) > maxName:
		return nil, fmt.Errorf("the table %s would have %d characters, and the limit is %d", lines.Many, len(lines.Many), maxName)
	case slices.Contains(standardColumns, string(slice)) || slices.Contains(r.members(), slice.Exported()):
		return nil, fmt.Errorf("the struct %s would have %s twice: choose another name", r.RowType(), slice.Exported())
	}
	r.Lines = append(r.Lines, lines)
	return lines, lines.checkNames()
}

// checkLineField refuses what only the field of a resource can be.
func (r *resource) checkLineField(f *field) error {
	instead := fmt.Sprintf("generate %s as a resource with --under %s", r.Many, r.parent.One)
	switch {
	case f.IsFile():
		return fmt.Errorf("a line cannot have a file: %s", instead)
	case f.IsTags():
		return fmt.Errorf("a line cannot have tags: %s", instead)
	case f.IsSum():
		return fmt.Errorf("a sum belongs to the row that has the lines: write '%s:sum:%s'", f.Name, f.formula.argument())
	case f.IsUnique:
		return fmt.Errorf("a field of a line cannot be unique: leave out :unique, or %s", instead)
	case f.Target.Table == r.Many:
		return fmt.Errorf("a line cannot refer to another one: %s", instead)
	case slices.Contains(lineColumns, string(f.Column())) || f.Column() == r.ParentColumn():
		return fmt.Errorf("the command manages the columns position and %s of a line itself: leave the field out, or choose another name", r.ParentColumn())
	}
	return nil
}

// ParentColumn returns the column in which a line has the id of its parent.
func (r *resource) ParentColumn() name { return r.parent.One + "_id" }

// LineWords returns what users call one line: "line".
func (r *resource) LineWords() string { return r.Slice.singular().Words() }

// RowType returns the name of the struct: Row, or Line for the slice lines.
func (r *resource) RowType() string {
	if r.parent == nil {
		return "Row"
	}
	return r.lineName().Exported()
}

// OfLine returns the name of something that belongs to these lines: lineCells.
func (r *resource) OfLine(thing string) string { return r.lineName().Local() + thing }

func (r *resource) lineName() name {
	one := r.Slice.singular()
	if slices.Contains(takenByResources, one.Exported()) {
		return one + "_line"
	}
	return one
}

// withLines returns the resource and its lines.
func (r *resource) withLines() []*resource { return append([]*resource{r}, r.Lines...) }

// Root returns the resource that has the list.
func (r *resource) Root() *resource {
	if r.parent != nil {
		return r.parent
	}
	return r
}

// allFields returns the fields of the resource and of its lines.
func (r *resource) allFields() []*field {
	return slices.Concat(each(r.withLines(), func(table *resource) []*field { return table.Fields })...)
}

// allReferences returns the references and the tags of the resource and of its lines.
func (r *resource) allReferences() []*field {
	return slices.DeleteFunc(r.allFields(), func(f *field) bool { return !f.HasChoices() })
}
