package table

import (
	"cmp"
	"database/sql"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/ui"
)

// fieldtags are the words that Def explains.
var fieldtags = []string{"title", "line", "text", "null", "read", "search", "sort", "export", "key", "once", "default", "utc", "padded", "real"}

var columnName = regexp.MustCompile(`^[\pL_][\pL\d_]*$`)

// column is a field of a struct that is read from the database.
type column struct {
	field reflect.StructField
	name  string   // in JSON, in forms and in addresses
	db    string   // a name or an expression
	words []string // of the tag fieldtag

	isExpression, isText bool
	isManaged            bool // it is the id, or the time of creation

	// Only a table that the application has not created has these.
	isLoose bool // it may hold a value of another type
	key     Key  // of the id, or of the table to which the column refers
}

// columnsOf returns the columns of a struct, including those of the structs that it embeds.
func columnsOf[T any]() ([]column, error) {
	var columns []column
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if !field.IsExported() || field.Anonymous || field.Tag.Get("db") == "-" {
			continue
		}
		c := newColumn(field)
		if err := c.checkTags(columns); err != nil {
			return nil, fmt.Errorf("the field %s %w", field.Name, err)
		}
		columns = append(columns, c)
	}
	return columns, nil
}

func newColumn(field reflect.StructField) column {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	db := strings.TrimSpace(field.Tag.Get("db"))
	return column{
		field:        field,
		name:         cmp.Or(name, field.Name),
		db:           db,
		words:        strings.Fields(strings.ReplaceAll(field.Tag.Get("fieldtag"), ",", " ")),
		isExpression: !columnName.MatchString(db),
		isText:       isText(field.Type),
		isManaged:    db == "id" || db == "created",
	}
}

func (c column) checkTags(others []column) error {
	if c.db == "" {
		return fmt.Errorf(`needs the tag db:%q, or db:"-" if it is not stored`, strings.ToLower(c.name))
	}
	if _, ok := c.field.Tag.Lookup("fieldtag"); !ok && strings.Contains(strings.ToLower(string(c.field.Tag)), "fieldtag") {
		return fmt.Errorf(`has the tags %s; write it like fieldtag:"line,search"`, c.field.Tag)
	}
	for _, other := range others {
		if other.db == c.db && !other.is("key") || other.name == c.name && c.name != "-" {
			return fmt.Errorf("has the same tag db or json as %s", other.field.Name)
		}
	}
	for _, word := range c.words {
		if !slices.Contains(fieldtags, word) {
			return fmt.Errorf("has the unknown fieldtag %q; the words are %s", word, strings.Join(fieldtags, ", "))
		}
		if !c.isText && (word == "line" || word == "text" || word == "null") {
			return fmt.Errorf("has the fieldtag %s, which is for a string and not for a %s", word, c.field.Type)
		}
	}
	return nil
}

// checkInput finds the slips with which a form would lose or misread an entry, or reach the rows of another owner. lookups is the SQL
// of the joins and expressions.
func (c column) checkInput(def Def, lookups string) error {
	_, hasChoices := def.References[c.name]
	_, decimalMark := ui.NumberMarks()
	_, isFloat := c.zero().(float64)
	switch {
	case c.name == "-" || c.field.Tag.Get("form") == "server" || def.isOfLines && c.db == "id":
		return nil
	case !c.isWritten():
		return fmt.Errorf(`is never written, so it needs form:"server"; to store it, give db the bare name of a column, and not %q`, c.db)
	case !hasChoices && c.isText && !c.isLoose && c.isComparedWithID(lookups):
		return fmt.Errorf("finds a row by its id, and a visitor can send any id, so add %q to References", c.name)
	case isFloat && decimalMark != "." && c.field.Tag.Get("number") == "":
		return fmt.Errorf(`needs the tag number:"local", so that it reads 1.200 as users of %s mean it`, ui.Language)
	}
	return nil
}

// isComparedWithID reports whether SQL has a condition like c.id = p.category_id, in either order.
func (c column) isComparedWithID(lookups string) bool {
	const equals = `\s*=\s*(?:\w+\.)?`
	condition := regexp.MustCompile(`(?i)\b(?:id` + equals + c.db + `|` + c.db + equals + `id)\b`)
	return condition.MatchString(strings.ReplaceAll(lookups, `"`, ""))
}

// zero returns the zero value of the field's type, or of the type to which it points.
func (c column) zero() any {
	if c.field.Type.Kind() == reflect.Pointer {
		return reflect.Zero(c.field.Type.Elem()).Interface()
	}
	return reflect.Zero(c.field.Type).Interface()
}

// isText reports whether a type is stored as a text. A date is a string only in Go, and scans itself.
func isText(t reflect.Type) bool {
	return t.Kind() == reflect.String && !reflect.PointerTo(t).Implements(reflect.TypeFor[sql.Scanner]())
}

func (c column) is(word string) bool {
	return slices.Contains(c.words, word)
}

// isWritten reports whether Insert and Update take the column's value from the row.
func (c column) isWritten() bool {
	return !c.isExpression && !c.is("read") && !c.isManaged
}

// sql returns the column for a SELECT in which its table has an alias.
func (c column) sql(alias string) string {
	if c.isExpression {
		return "(" + c.db + ")"
	}
	return alias + "." + quote(c.db)
}

// quote lets a name be a keyword of SQL.
func quote(name string) string {
	return `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
}

// in returns the column's field in the struct to which row points.
func (c column) in(row any) reflect.Value {
	return reflect.ValueOf(row).Elem().FieldByIndex(c.field.Index)
}

// argument returns what the database gets for the field.
func (c column) argument(row any) any {
	field := c.in(row)
	switch {
	case c.is("null") && field.IsZero():
		return nil
	case c.key != 0:
		key, _ := c.key.stored(field.String()) // checkReferences has found its row
		return key
	case c.is("utc") && !field.IsZero():
		return field.String() + utcOffset
	case c.isText:
		return field.String()
	}
	return field.Interface()
}

// scanColumns reads the current row, which has these columns. It reads NULL into a string as "".
func scanColumns[T any](rows *sql.Rows, columns []column) (T, error) {
	var row T
	targets := make([]any, len(columns))
	texts := make([]sql.NullString, len(columns))
	for i, c := range columns {
		targets[i] = c.in(&row).Addr().Interface()
		if file, isFile := targets[i].(*actors.File); isFile {
			targets[i] = fileScanner{file}
		} else if c.isLoose {
			targets[i] = looseField{c, c.in(&row)}
		} else if c.isText {
			targets[i] = &texts[i]
		}
	}
	err := rows.Scan(targets...)
	for i, c := range columns {
		if c.isText && !c.isLoose {
			c.in(&row).SetString(texts[i].String)
		}
	}
	return row, err
}
