package importer

import (
	"net/url"
	"reflect"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// Field is a field that a cell can fill. The cell of a reference has the label of the other row.
type Field struct {
	Name, Label, Column string      // in JSON, for people, and in SQL
	EnglishLabel        string      // is in the files that were exported before the program was translated
	Kind                locale.Kind // of a reference, that of its label
	Values              []string    // of an enum
	NarrowedBy          string      // of a reference, as in its Source

	TitlePart int // orders the fields of which the row's title consists, and is 0 for the others

	IsExported, IsRequired        bool
	IsReference, RefersToOwnTable bool
	IsTags, HasParent             bool // of a reference: its cell is a list, and its labels have a Source.Parent
	HasKeys                       bool // see WithKeys
	ExportsKeys                   bool // of a reference: no field has its label
	ReadsPoint                    bool // a point begins its decimals in each language
	IsFloat                       bool // it holds no exact digits
	IsDay, NeedsTime, ReadsZone   bool // of a date: it holds no time, it must have one, and it converts one with an offset

	shown   reflect.Type      // of the field itself, or of the one with the label of its reference
	keyType statement.KeyType // of the table to which it refers
}

// WithKeys returns a reference whose cells have the primary keys of stored rows in place of labels.
func (f Field) WithKeys() Field {
	f.HasKeys, f.Kind, f.IsFloat, f.RefersToOwnTable = true, locale.Text, false, false
	return f
}

// Fields returns the fields that a cell can fill.
func (im *Importer) Fields() []Field {
	var fields []Field
	empty := url.Values{}
	for _, c := range im.shape.Written {
		if c.IsFile() || c.Name == "-" || c.Field.Tag.Get("form") == "server" {
			continue
		}
		f, shown := Field{Name: c.Name, Column: c.DB, Values: im.shape.Def.Enums[c.Name], keyType: c.KeyType}, c
		if source := im.shape.Def.References[c.Name]; source != nil {
			f.IsReference, f.RefersToOwnTable, shown = true, source.Table == im.shape.Def.Name, im.rows.LabelColumn(c)
			f.IsTags, f.HasParent, f.ExportsKeys = c.HasTagIDs(), source.Parent != "", shown.Name == c.Name
			f.NarrowedBy = source.NarrowedBy
		}
		f.Label, f.shown, f.IsExported, f.TitlePart = im.rows.LabelOf(shown), shown.ValueType(), shown.Is("export"), im.titlePart(c)
		if f.IsTags {
			f.shown, f.Column, f.keyType = reflect.TypeFor[string](), c.Name, im.shape.Def.References[c.Name].Key
		}
		f.EnglishLabel, f.ReadsPoint = im.rows.EnglishLabelOf(shown), c.Field.Tag.Get("number") == "point"
		f.Kind, f.IsFloat = locale.KindOf(f.shown), reflect.Zero(f.shown).CanFloat()
		if f.Kind == locale.Date {
			readsDay, readsTime := im.canRead(f, "2027-03-04"), im.canRead(f, "2027-03-04 09:05")
			f.IsDay, f.NeedsTime, f.ReadsZone = readsDay && !readsTime, readsTime && !readsDay, im.canRead(f, "2027-03-04 09:05:00+02:00")
		}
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

// canRead is CanRead that asks the label's type for a reference.
func (im *Importer) canRead(f Field, entry string) bool {
	if f.IsReference {
		return im.readLabel(reflect.New(f.shown), entry)
	}
	return im.CanRead(f.Name, entry)
}

// titlePart returns a number that orders the columns of the title, or 0 for another column. Of the expressions, it knows only the one
// with which "lockstep generate --table" joins a first and a last name.
func (im *Importer) titlePart(c rows.Column) int {
	switch title := im.shape.Title.DB; {
	case c.Is("title"):
		return 1
	case strings.HasPrefix(title, "concat_ws(' ', "):
		return strings.Index(title, c.SQL(im.shape.Def.Alias)) + 1
	}
	return 0
}

// Title returns the label that a combobox shows for an entry of a field: $1,234.50 for 1234.5. It returns an entry that it cannot read as
// it is. If the field has keys, it returns the id.
func (im *Importer) Title(f Field, entry string) string {
	if f.HasKeys {
		return f.keyType.IDOf(strings.TrimSpace(entry))
	}
	if f.Kind == locale.Text && !locale.IsValue(f.shown) {
		return im.Locale.Title(tidy.Words(entry))
	}
	label := reflect.New(f.shown)
	if !im.readLabel(label, entry) {
		return entry
	}
	return im.Locale.Title(label.Interface())
}

// readLabel sets the value to which label points, and reports whether the entry is such a value.
func (im *Importer) readLabel(label reflect.Value, entry string) bool {
	switch reader := label.Interface().(type) {
	case interface {
		UnmarshalForm(text, language string) error
	}:
		return reader.UnmarshalForm(entry, im.Locale.Language) == nil
	case interface{ UnmarshalText([]byte) error }:
		return reader.UnmarshalText([]byte(entry)) == nil
	}
	number := string(im.Locale.ReadNumber(entry))
	if label.Elem().CanFloat() {
		float, err := strconv.ParseFloat(number, 64)
		label.Elem().SetFloat(float)
		return err == nil
	}
	digits, fraction, _ := strings.Cut(number, ".")
	whole, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || strings.Trim(fraction, "0") != "" || !label.Elem().CanInt() {
		return false
	}
	label.Elem().SetInt(whole)
	return true
}
