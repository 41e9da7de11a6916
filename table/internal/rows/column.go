package rows

import (
	"cmp"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/storedfile"
)

// fieldtags are the words that table.Def and table.Existing explain.
var fieldtags = []string{"title", "line", "text", "null", "read", "search", "sort", "filter", "export", "key", "once", "default", "utc", "padded", "real"}

var columnName = regexp.MustCompile(`^[\pL_][\pL\d_]*$`)

// Column is a field of a struct that is read from the database.
type Column struct {
	Field reflect.StructField
	Name  string   // in JSON, in forms and in addresses
	DB    string   // a name or an expression
	words []string // of the tag fieldtag

	IsExpression, isText bool
	isManaged            bool // it is the id, or the time of creation

	tags *tagsField // nil unless it has their ids or their labels

	isLoose bool              // it is in an existing table, and may hold a value of another type
	KeyType statement.KeyType // of the id of an existing table, or of the existing table to which the column refers
}

// columnsOf returns the columns of a struct, including those of the structs that it embeds. labels is Def.Labels.
func columnsOf(row reflect.Type, labels map[string]string) ([]Column, error) {
	if row.Kind() != reflect.Struct {
		return nil, fmt.Errorf("a row must be a struct, and not a %s", row)
	}
	var columns []Column
	for _, field := range reflect.VisibleFields(row) {
		if field.Anonymous && field.Type.Kind() == reflect.Pointer && field.Tag.Get("db") != "-" {
			return nil, fmt.Errorf("the struct embeds the pointer %s, which is nil in a new row: embed the struct itself", field.Type)
		}
		c := newColumn(field)
		if c.DB == "-" {
			c.DB = cmp.Or(labels[c.Name], c.DB)
		}
		if !field.IsExported() || field.Anonymous || c.DB == "-" {
			continue
		}
		if err := c.checkTags(columns); err != nil {
			return nil, fmt.Errorf("the field %s %w", field.Name, err)
		}
		columns = append(columns, c)
	}
	return columns, nil
}

func newColumn(field reflect.StructField) Column {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	db := strings.TrimSpace(field.Tag.Get("db"))
	return Column{
		Field:        field,
		Name:         cmp.Or(name, field.Name),
		DB:           db,
		words:        strings.Fields(strings.ReplaceAll(field.Tag.Get("fieldtag"), ",", " ")),
		IsExpression: !columnName.MatchString(db),
		isText:       isText(field.Type),
		isManaged:    db == "id" || db == "created",
	}
}

func (c Column) checkTags(others []Column) error {
	if c.DB == "" {
		return fmt.Errorf(`needs the tag db:%q, or db:"-" if it is not stored`, strings.ToLower(c.Name))
	}
	if _, ok := c.Field.Tag.Lookup("fieldtag"); !ok && strings.Contains(strings.ToLower(string(c.Field.Tag)), "fieldtag") {
		return fmt.Errorf(`has the tags %s; write it like fieldtag:"line,search"`, c.Field.Tag)
	}
	for _, other := range others {
		if other.DB == c.DB && !other.Is("key") || other.Name == c.Name && c.Name != "-" {
			return fmt.Errorf("has the same tag db or json as %s", other.Field.Name)
		}
	}
	for _, word := range c.words {
		if !slices.Contains(fieldtags, word) {
			return fmt.Errorf("has the unknown fieldtag %q; the words are %s", word, strings.Join(fieldtags, ", "))
		}
		if !c.isText && (word == "line" || word == "text" || word == "null") {
			return fmt.Errorf("has the fieldtag %s, which is for a string and not for a %s", word, c.Field.Type)
		}
	}
	return nil
}

// isComparedWithID reports whether SQL has a condition like c.id = p.category_id, in either order.
func (c Column) isComparedWithID(lookups string) bool {
	const equals = `\s*=\s*(?:\w+\.)?`
	name := regexp.QuoteMeta(c.DB)
	condition := regexp.MustCompile(`(?i)\b(?:id` + equals + name + `|` + name + equals + `id)\b`)
	return condition.MatchString(strings.ReplaceAll(lookups, `"`, ""))
}

// ValueType returns the field's type, or the type to which it points.
func (c Column) ValueType() reflect.Type {
	if c.Field.Type.Kind() == reflect.Pointer {
		return c.Field.Type.Elem()
	}
	return c.Field.Type
}

// isText reports whether a type is stored as a text. A date is a string only in Go, and scans itself.
func isText(t reflect.Type) bool {
	return t.Kind() == reflect.String && !reflect.PointerTo(t).Implements(reflect.TypeFor[sql.Scanner]())
}

// Is reports whether the fieldtag has a word.
func (c Column) Is(word string) bool {
	return slices.Contains(c.words, word)
}

// isWritten reports whether Insert and Update take the column's value from the row.
func (c Column) isWritten() bool {
	return !c.IsExpression && !c.Is("read") && !c.isManaged
}

// SQL returns the column for a SELECT in which its table has an alias.
func (c Column) SQL(alias string) string {
	if c.IsExpression {
		return "(" + c.DB + ")"
	}
	if c.tags != nil {
		return c.tags.idsSQL
	}
	return alias + "." + statement.Quote(c.DB)
}

// In returns the column's field in the struct to which row points.
func (c Column) In(row any) reflect.Value {
	return reflect.ValueOf(row).Elem().FieldByIndex(c.Field.Index)
}

// Argument returns what the database gets for the field.
func (c Column) Argument(row any) any {
	field := c.In(row)
	switch {
	case (c.Is("null") || c.KeyType != 0) && field.IsZero():
		return nil
	case c.KeyType != 0:
		key, _ := c.KeyType.Stored(field.String()) // checkReferences has found its row
		return key
	case c.Is("utc") && !field.IsZero():
		return field.String() + utcOffset
	}
	if valuer, ok := field.Addr().Interface().(driver.Valuer); ok {
		return valuer
	}
	if c.isText {
		return field.String()
	}
	return field.Interface()
}

// scanBuffer is the memory for one call of scan, which is more than that of its row.
type scanBuffer struct {
	targets  []any
	texts    []sql.NullString
	optional []reflect.Value
}

var scanBuffers = sync.Pool{New: func() any { return new(scanBuffer) }}

// zeroed returns n zero values in the memory of a buffer.
func zeroed[T any](buffer *[]T, n int) []T {
	*buffer = append((*buffer)[:0], make([]T, n)...)
	return *buffer
}

// scan reads the current row of a result, which has these columns. It reads NULL into a string as "". An expression is NULL if it
// reads a row that the viewer does not see, so a field of any type keeps its zero value then.
func scan(result *sql.Rows, columns []Column, row any) error {
	s := scanBuffers.Get().(*scanBuffer)
	defer scanBuffers.Put(s)
	targets, texts, optional := zeroed(&s.targets, len(columns)), zeroed(&s.texts, len(columns)), zeroed(&s.optional, len(columns))
	for i, c := range columns {
		targets[i] = c.In(row).Addr().Interface()
		if file, isFile := targets[i].(*actors.File); isFile {
			targets[i] = storedfile.Scanner{File: file}
		} else if c.isLoose {
			targets[i] = looseField{c, c.In(row)}
		} else if c.isText || c.tags != nil {
			targets[i] = &texts[i]
		} else if c.IsExpression {
			optional[i] = reflect.New(reflect.PointerTo(c.Field.Type))
			targets[i] = optional[i].Interface()
		}
	}
	err := result.Scan(targets...)
	for i, c := range columns {
		if texts[i].Valid && c.tags != nil {
			c.tags.set(c, row, texts[i].String)
		} else if texts[i].Valid {
			c.In(row).SetString(c.KeyType.IDOf(texts[i].String))
		} else if optional[i].IsValid() && !optional[i].Elem().IsNil() {
			c.In(row).Set(optional[i].Elem().Elem())
		}
	}
	return err
}

// scanAppend is scan for a new element of the slice to which into points.
func scanAppend(result *sql.Rows, columns []Column, into any) error {
	slice := reflect.ValueOf(into).Elem()
	slice.Grow(1)
	slice.SetLen(slice.Len() + 1)
	return scan(result, columns, slice.Index(slice.Len()-1).Addr().Interface())
}
