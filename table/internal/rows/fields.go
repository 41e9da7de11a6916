package rows

import (
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// FieldKind is table.FieldKind.
type FieldKind string

// The kinds of fields.
const (
	PlainField     FieldKind = "plain"
	EnumField      FieldKind = "enum"
	BoolField      FieldKind = "bool"
	DateField      FieldKind = "date"
	ReferenceField FieldKind = "reference"
	TagsField      FieldKind = "tags"
	FileField      FieldKind = "file"
	LinesField     FieldKind = "lines"
)

// Field is table.Field.
type Field struct {
	Name, Label, SQL, Table, NarrowedBy string
	Kind                                FieldKind
	Index                               []int
	Values                              []string
	Lines                               []Field
	IsFilter, IsSorted, MayBeHidden     bool
}

// Fields describes the columns, and then the lines.
func (t *Table) Fields() (all []Field) {
	for _, c := range t.columns {
		f := Field{
			Name: c.Name, Label: t.LabelOf(c), Kind: t.kindOf(c), Index: slices.Clone(c.Field.Index), SQL: c.SQL(t.def.Alias),
			IsFilter: c.Is("filter"), IsSorted: c.Is("sort"), Values: slices.Clone(t.def.Enums[c.Name]),
		}
		if source := t.def.References[c.Name]; source != nil {
			f.Table, f.NarrowedBy, f.MayBeHidden = source.Table, source.NarrowedBy, source.Rules != nil && source.ScopeColumn != ""
		}
		all = append(all, f)
	}
	for _, lines := range t.lines {
		index := slices.Clone(lines.Field.Index)
		all = append(all, Field{Name: lines.Name, Label: t.LabelOf(lines.Column), Kind: LinesField, Index: index, Lines: lines.table.Fields()})
	}
	return all
}

func (t *Table) kindOf(c Column) FieldKind {
	switch {
	case c.HasTagIDs():
		return TagsField
	case t.def.References[c.Name] != nil:
		return ReferenceField
	case t.def.Enums[c.Name] != nil:
		return EnumField
	case c.IsFile():
		return FileField
	case c.ValueType().Kind() == reflect.Bool:
		return BoolField
	case locale.KindOf(c.ValueType()) == locale.Date:
		return DateField
	}
	return PlainField
}
