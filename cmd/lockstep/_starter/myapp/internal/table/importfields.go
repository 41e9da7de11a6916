package table

import (
	"cmp"
	"encoding/json"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

// ImportKind says which notations the cells of a field can have.
type ImportKind int

// The kinds of fields. A type that is none of the others reads its texts itself.
const (
	ImportText ImportKind = iota
	ImportNumber
	ImportDate
	ImportYesNo
)

// ImportField is a field that a cell can fill. The cell of a reference has the label of the other row.
type ImportField struct {
	Name, Label, Column string     // in JSON, for people, and in SQL
	Kind                ImportKind // of a reference, that of its label
	Values              []string   // of an enum

	TitlePart int // orders the fields of which the row's title consists, and is 0 for the others

	IsExported, IsRequired        bool
	IsReference, RefersToOwnTable bool
	HasKeys                       bool // see WithKeys
	IsFloat                       bool // it holds no exact digits

	shown column // the field itself, or the one with the label of its reference
	key   Key    // of the table to which it refers
}

// WithKeys returns a reference whose cells have the keys of stored rows in place of labels.
func (f ImportField) WithKeys() ImportField {
	f.HasKeys, f.Kind, f.IsFloat, f.RefersToOwnTable = true, ImportText, false, false
	return f
}

func (im importer[T]) Fields() []ImportField {
	var fields []ImportField
	empty := url.Values{}
	for _, c := range im.rows.written() {
		if c.isFile() || c.name == "-" || c.field.Tag.Get("form") == "server" {
			continue
		}
		f := ImportField{Name: c.name, Label: importLabel(c), Column: c.db, Values: im.rows.def.Enums[c.name], shown: c, key: c.key}
		if choices, ok := im.rows.def.References[c.name].(offeringChoices); ok {
			f.IsReference, f.RefersToOwnTable, f.shown = true, choices.readsTable(im.rows.def.Name), im.labelColumn(c)
			f.Label = importLabel(f.shown)
		}
		f.Kind, f.IsExported, f.TitlePart = importKindOf(f.shown), f.shown.is("export"), im.titlePart(c)
		f.IsFloat = reflect.ValueOf(f.shown.zero()).CanFloat()
		if f.IsExported {
			empty.Set(f.Name, "")
		}
		fields = append(fields, f)
	}
	row, _ := im.Decode(empty) // the check of the first row reports a type that panics
	for i, f := range fields {
		fields[i].IsRequired = row.HasProblem(f.Name)
	}
	return fields
}

// titlePart returns a number that orders the columns of the title, or 0 for another column. Of the expressions, it knows only the one
// with which "lockstep generate --table" joins a first and a last name.
func (im importer[T]) titlePart(c column) int {
	switch title := im.rows.title.db; {
	case c.is("title"):
		return 1
	case strings.HasPrefix(title, "concat_ws(' ', "):
		return strings.Index(title, c.sql(im.rows.def.Alias)) + 1
	}
	return 0
}

// labelColumn returns the column that shows a reference, such as category for category_id. Without one, it returns the reference.
func (im importer[T]) labelColumn(reference column) column {
	i := slices.IndexFunc(im.rows.columns, func(c column) bool {
		return c.isExpression && (c.name+"_id" == reference.name || importLabel(c) == importLabel(reference))
	})
	if i < 0 {
		return reference
	}
	return im.rows.columns[i]
}

func importLabel(c column) string {
	return cmp.Or(c.field.Tag.Get("label"), ui.LabelOf(c.name))
}

func importKindOf(c column) ImportKind {
	switch zero := c.zero().(type) {
	case value.Date, value.DateTime, time.Time:
		return ImportDate
	case json.Number:
		return ImportNumber
	case interface{ MarshalForm() any }:
		if _, isNumber := zero.MarshalForm().(json.Number); isNumber {
			return ImportNumber
		}
	}
	switch zero := reflect.ValueOf(c.zero()); {
	case zero.CanInt(), zero.CanUint(), zero.CanFloat():
		return ImportNumber
	case zero.Kind() == reflect.Bool:
		return ImportYesNo
	}
	return ImportText
}

// Title returns the label that a combobox shows for the value of a text: $1,234.50 for 1234.5. It returns a text that it cannot read as it is.
// If the field has keys, it returns the id.
func (f ImportField) Title(text string) string {
	if f.HasKeys {
		return f.key.idOf(strings.TrimSpace(text))
	}
	if f.Kind == ImportText {
		return value.Title(value.Line(text))
	}
	label := reflect.New(reflect.TypeOf(f.shown.zero()))
	if reader, ok := label.Interface().(interface {
		UnmarshalForm(text, language string) error
	}); ok {
		if reader.UnmarshalForm(text, ui.Language) != nil {
			return text
		}
		return value.Title(label.Interface())
	}
	if label.Elem().CanFloat() {
		return titleOfImported[float64](text)
	}
	return titleOfImported[int64](text)
}

func titleOfImported[N int64 | float64](text string) string {
	number, problems, err := web.Decode[N](url.Values{"value": {text}}, web.DecodeOptions{Language: ui.Language})
	if err != nil || len(problems) > 0 {
		return text
	}
	return value.Title(number)
}

// Unguard removes the apostrophe that an export puts before a text which a spreadsheet would run or convert. Any other one stays.
func Unguard(cell string) string {
	if text, ok := strings.CutPrefix(cell, "'"); ok && (formula.MatchString(text) || converted.MatchString(text)) {
		return text
	}
	return cell
}

// ExportSeparator returns what separates the cells of an export.
func ExportSeparator() rune {
	return separator()
}

// ExportLine returns a line as an export has it, so that no cell can run as a formula.
func ExportLine(cells ...any) string {
	texts := make([]string, len(cells))
	for i, cell := range cells {
		texts[i] = cellText(cell)
	}
	return strings.Join(texts, string(separator())) + "\r\n"
}
