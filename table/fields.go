package table

import "github.com/lockstep-go/lockstep/table/internal/rows"

// FieldKind says how a page can treat a field.
type FieldKind string

// The kinds of fields. A later release can add more.
const (
	PlainField     = FieldKind(rows.PlainField)
	EnumField      = FieldKind(rows.EnumField)
	BoolField      = FieldKind(rows.BoolField)
	DateField      = FieldKind(rows.DateField) // also a time
	ReferenceField = FieldKind(rows.ReferenceField)
	TagsField      = FieldKind(rows.TagsField) // has their ids
	FileField      = FieldKind(rows.FileField)
	LinesField     = FieldKind(rows.LinesField)
)

// Field is what the tags and the Def say about a field, for code that serves any table. It can get more fields.
type Field struct {
	Name, Label string // in JSON, and for people
	Kind        FieldKind
	Index       []int  // for reflect.Value.FieldByIndex
	SQL         string // with the Alias of its table, or "" for lines

	IsFilter, IsSorted bool

	Values []string // of an enum
	Lines  []Field  // the fields of a line

	// A reference and tags have these.
	Table       string // to which they lead
	NarrowedBy  string // as in their Source
	MayBeHidden bool   // a role can be unable to see a row of that table
}

// Fields returns the fields that are read from the database in the order of the struct, and then the lines.
func (t *Table[T, S]) Fields() []Field {
	return fieldsOf(t.table.Fields())
}

//go:noinline
func fieldsOf(fields []rows.Field) []Field {
	return convertAll(fields, func(f rows.Field) Field {
		return Field{f.Name, f.Label, FieldKind(f.Kind), f.Index, f.SQL, f.IsFilter, f.IsSorted, f.Values, fieldsOf(f.Lines), f.Table, f.NarrowedBy, f.MayBeHidden}
	})
}
