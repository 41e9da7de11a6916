package table

// The files alias_*.go keep the resources of Lockstep 0.6 running on the package table of the library. When no code has a Def of this
// package or uses their other names, delete them together with csvimport_aliases.go and team_csvimport_aliases.go.

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	library "github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

const teamColumn = "team_id"

// Def describes a table. "go doc github.com/lockstep-go/lockstep/table Def" explains its fields, and the tags of the struct.
type Def struct {
	Name, Alias string
	Joins       string
	Enums       Enums
	References  References
	Lines       Lines
	Parent      string

	// These describe a table that the application has not created, as the library's Existing does.
	Key           Key
	NewID         NewID
	Fill          Fill
	Constraints   Constraints
	AllowsCascade bool
}

// The parts of a Def, and of the struct of a row.
type (
	Enums       = library.Enums
	References  map[string]AnyChoices
	Lines       = library.Lines
	AnyLines    = *library.LineTable
	Fill        map[string]string
	Constraints map[string]string
	FileEdit    = library.FileEdit
)

var keyTypes = map[Key]library.KeyType{IntegerKey: library.IntegerKey, UUIDKey: library.UUIDKey, TextKey: library.TextKey}

func (d Def) forLibrary() library.Def {
	def := library.Def{
		Name: d.Name, Alias: d.Alias, Joins: []string{d.Joins}, Enums: d.Enums, References: library.References{}, Lines: d.Lines, Parent: d.Parent,
	}
	for field, choices := range d.References {
		def.References[field] = choices.forLibrary()
	}
	if d.Key == 0 {
		return def
	}
	if d.NewID != 0 && (d.NewID == NextNumber) != (d.Key == IntegerKey) {
		panic(fmt.Sprintf("table %s: NewID must be NextNumber for an IntegerKey, and RandomUUID for any other Key", d.Name))
	}
	def.Existing = &library.Existing{
		Key: keyTypes[d.Key], MakesKeys: d.NewID != 0, Fill: d.Fill, Constraints: d.Constraints, AllowsCascade: d.AllowsCascade,
	}
	return def
}

// NewLines returns a table in which a column has the id of the parent.
func NewLines[T any](parentColumn string, def Def) AnyLines {
	return library.NewLines[T](parentColumn, def.forLibrary())
}

// scopeOf returns a scope that finds no id in a request, because the code of 0.6 passes each id to In.
func scopeOf(column string) library.Scope[string] {
	return library.Scope[string]{Column: column, Of: func(*http.Request) string { return "" }, Locale: value.Locale}
}

// layout has what the rows of all owners share. None of its methods uses the database.
type layout[T any] struct {
	table       *library.Table[T, string]
	def         library.Def
	scopeColumn string // "" if rows have no owners
}

func newLayout[T any](scopeColumn string, def Def) *layout[T] {
	converted := def.forLibrary()
	return &layout[T]{library.New[T](scopeOf(scopeColumn), converted), converted, scopeColumn}
}

// StateOf reads the search, the order and the page from the query of an address.
func (l *layout[T]) StateOf(query url.Values) ListState {
	state := l.table.StateOf(&http.Request{Method: http.MethodGet, URL: &url.URL{RawQuery: query.Encode()}})
	return ListState{Search: state.Search, Sort: state.Sort, Page: state.Page}
}

// Title returns the name of a row. It is never blank.
func (l *layout[T]) Title(row T) string {
	return l.table.Title(row)
}

// Clean is the fill function of a form that adds a row.
func (l *layout[T]) Clean(r *http.Request, row *T) error {
	return l.table.Clean(r, row)
}

// Apply sets and cleans the fields that a user has changed, and validates the row.
func (l *layout[T]) Apply(edit actors.Edit[T], row *T) error {
	return l.table.Apply(edit, row)
}

// FileLimit returns the tag max of a field for people: "10 MB".
func (l *layout[T]) FileLimit(name string) string {
	return l.table.FileLimit(name)
}

// File returns the file in a row's field with a name in JSON. It is the zero File if there is no such field.
func (l *layout[T]) File(row T, name string) actors.File {
	for _, c := range columnsOf[T]() {
		if file, isFile := c.in(row).(actors.File); isFile && c.name() == name {
			return file
		}
	}
	return actors.File{}
}

// CSV describes a file with the columns that have the fieldtag export.
func (l *layout[T]) CSV(name string) CSV[T] {
	exported := slices.DeleteFunc(columnsOf[T](), func(c column) bool { return !c.is("export") })
	file := CSV[T]{Name: name}
	for _, c := range exported {
		file.Head = append(file.Head, translated(cmp.Or(c.Tag.Get("label"), ui.LabelOf(c.name()))))
	}
	file.Cells = func(row T) []any {
		cells := make([]any, len(exported))
		for i, c := range exported {
			cells[i] = c.in(row)
			if field := reflect.Indirect(reflect.ValueOf(cells[i])); field.Kind() == reflect.String && !isScanner(field.Type()) {
				cells[i] = value.Plain(cells[i]) // a string stays text in a spreadsheet
			}
		}
		return cells
	}
	return file
}

// translated returns a label as the library's import has it, which then recognizes the file as an export.
func translated(label string) string {
	if value.Locale.Translate == nil {
		return label
	}
	return cmp.Or(value.Locale.Translate(value.Locale.Language, label), label)
}

// isScanner reports whether a type scans itself, as a date does, which is a string only in Go.
func isScanner(t reflect.Type) bool {
	return reflect.PointerTo(t).Implements(reflect.TypeFor[sql.Scanner]())
}

// idOf returns the id of a row.
func (l *layout[T]) idOf(row T) string {
	for _, c := range columnsOf[T]() {
		if l.def.Existing == nil && strings.TrimSpace(c.Tag.Get("db")) == "id" || l.def.Existing != nil && c.is("key") {
			return reflect.ValueOf(c.in(row)).String()
		}
	}
	return "" // the library has refused a struct without an id
}

// newImport defines the table a second time, because an import finds its scope in the request.
func (l *layout[T]) newImport(name, label string, scope library.Scope[string], may func(context.Context, string) error) library.Import {
	scope.Column, scope.Locale = l.scopeColumn, value.Locale
	return library.NewImport(name, label, library.New[T](scope, l.def), may)
}

// column is a field of a struct that is read from the database.
type column struct {
	reflect.StructField
}

func columnsOf[T any]() []column {
	var columns []column
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if field.IsExported() && !field.Anonymous && field.Tag.Get("db") != "-" {
			columns = append(columns, column{field})
		}
	}
	return columns
}

// name returns the name in JSON.
func (c column) name() string {
	name, _, _ := strings.Cut(c.Tag.Get("json"), ",")
	return cmp.Or(name, c.Name)
}

func (c column) is(word string) bool {
	return slices.Contains(strings.Fields(strings.ReplaceAll(c.Tag.Get("fieldtag"), ",", " ")), word)
}

func (c column) in(row any) any {
	return reflect.ValueOf(row).FieldByIndex(c.Index).Interface()
}
