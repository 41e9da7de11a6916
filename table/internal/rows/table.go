// Package rows is the engine of package table. It reads and writes the rows of a table as structs, whose type it knows only by reflection,
// so that an application compiles nothing of it again for each table. A parameter named row is a pointer to such a struct.
//
// A [Table] is what a [Def] and the tags say, and uses no database. [Table.In] returns the [Rows] of one scope, which run the statements.
// [Rows.SeenBy] narrows them to what a viewer sees.
// The methods have the contracts of their namesakes in package table.
package rows

import (
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Def is table.Def with its struct.
type Def struct {
	Row      reflect.Type
	FileEdit reflect.Type // table.FileEdit

	Name, Alias, Joins string
	Enums              map[string][]string
	Labels             map[string]string // SQL for fields with the tag db:"-", by their names in JSON
	References         map[string]*Source
	Lines              map[string]Def
	Tags               map[string]TagTable
	Parent             string
	Existing           *Existing
	Access

	ParentColumn string // only a table of lines has it
}

// Table is safe for concurrent use.
type Table struct {
	def         Def
	scopeColumn string // "" if all users share the rows
	locale      *locale.Locale
	dialect     *csvfile.Dialect

	columns   []Column
	written   []Column // those of the columns that Insert and Update take from a row
	id, title Column
	lines     []linesField
	tags      []*tagsField
	sums      []sumField
	filters   []filter
	parent    *Table            // of a table of lines
	selected  string            // the SQL of all columns, in their order
	sorts     map[string]string // SQL, by the name in JSON

	referenceColumns sync.Map               // see emptyReference
	hooks            atomic.Pointer[[]Hook] // is nil or has at least one
	actorTypes       []*ActorType
	addingHook       sync.Mutex
	history, deleted *Table // are nil without Users
}

// New returns an error that names the fix for a mistake in the Def or in a tag.
func New(def Def, scopeColumn string, l *locale.Locale) (*Table, error) {
	t := &Table{def: def, scopeColumn: scopeColumn, locale: l, dialect: csvfile.DialectOf(l), sorts: map[string]string{}}
	steps := []func() error{
		t.readColumns, t.findIDAndTitle, t.findLines, t.findTags, t.findSums, t.findFilters,
		t.checkFileEdits, t.checkInputs, t.checkDef, t.checkNarrowing, t.checkAccess, t.defineLogs, t.addRule,
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return nil, err
		}
	}
	var selected []string
	for _, c := range t.columns {
		selected = append(selected, c.SQL(def.Alias))
		if c.Is("sort") {
			t.sorts[c.Name] = c.order(def)
		}
	}
	t.selected = strings.Join(selected, ", ")
	def.Registry.add(t)
	for _, field := range t.lines {
		field.table.parent = t
		def.Registry.add(field.table)
	}
	return t, nil
}

func (t *Table) readColumns() (err error) {
	if t.def.Name == "" || !columnName.MatchString(t.def.Alias) {
		return fmt.Errorf(`the Def needs a Name, and an Alias such as "p"; it has %q and %q`, t.def.Name, t.def.Alias)
	}
	if t.columns, err = columnsOf(t.def.Row, t.def.Labels); err != nil {
		return err
	}
	if t.IsExisting() {
		t.adaptToExisting()
	}
	for i, c := range t.columns {
		if source := t.def.References[c.Name]; source != nil {
			t.columns[i].KeyType = source.Key
		}
	}
	t.written = Keep(t.columns, Column.isWritten)
	return nil
}

// unstoredField finds a field with the tag db:"-" by its name in JSON and its type, and reports whether there is one.
func (t *Table) unstoredField(name string, typ reflect.Type) (Column, bool) {
	for _, field := range reflect.VisibleFields(t.def.Row) {
		if c := newColumn(field); c.Name == name && c.DB == "-" && field.Type == typ {
			return c, true
		}
	}
	return Column{}, false
}

// addColumn adds a field for which this package has written the SQL. The columns keep the order of the struct.
func (t *Table) addColumn(c Column) error {
	if err := c.checkTags(nil); err != nil {
		return fmt.Errorf("the field %s %w", c.Field.Name, err)
	}
	t.columns = append(t.columns, c)
	slices.SortFunc(t.columns, func(a, b Column) int { return slices.Compare(a.Field.Index, b.Field.Index) })
	t.written = Keep(t.columns, Column.isWritten)
	return nil
}

func (t *Table) findIDAndTitle() error {
	titles := t.ColumnsWith("title")
	if len(titles) != 1 {
		return fmt.Errorf("one field needs the fieldtag title, and %d have it", len(titles))
	}
	ids := Keep(t.columns, func(c Column) bool { return c.isManaged && (c.Is("key") || c.DB == "id") && c.isText })
	if len(ids) == 0 {
		return errors.New(`one string field needs the tag db:"id", or the fieldtag key if the table is Existing`)
	}
	t.id, t.title = ids[0], titles[0]
	return nil
}

func (t *Table) checkInputs() error {
	lookups := []string{t.def.Joins}
	for _, c := range t.columns {
		if c.IsExpression && c.Field.Tag.Get("db") != "-" {
			lookups = append(lookups, c.DB)
		}
	}
	for _, c := range t.columns {
		if err := t.checkInput(c, strings.Join(lookups, " ")); err != nil {
			return fmt.Errorf("the field %s %w", c.Field.Name, err)
		}
	}
	return nil
}

// checkInput finds the slips with which a form would lose or misread an entry, or reach the rows of another scope. lookups is the SQL
// of the joins and expressions.
func (t *Table) checkInput(c Column, lookups string) error {
	_, hasChoices := t.def.References[c.Name]
	switch {
	case c.isWritten() && strings.EqualFold(c.DB, t.scopeColumn):
		return fmt.Errorf("needs the fieldtag read, because only the scope sets %s", t.scopeColumn)
	case c.isWritten() && t.def.ParentColumn != "" && (strings.EqualFold(c.DB, t.def.ParentColumn) || strings.EqualFold(c.DB, "position")):
		return fmt.Errorf("needs the fieldtag read, because only the parent of a line sets %s", c.DB)
	case c.Name == "-" || c.Field.Tag.Get("form") == "server" || t.def.ParentColumn != "" && c.DB == "id":
		return nil
	case !c.isWritten() && c.Field.Tag.Get("db") == "-":
		return errors.New(`is computed, so it needs form:"server"`)
	case !c.isWritten():
		return fmt.Errorf(`is never written, so it needs form:"server"; to store it, give db the bare name of a column, and not %q`, c.DB)
	case !hasChoices && c.isText && (!c.isLoose || t.scopeColumn != "") && c.isComparedWithID(lookups):
		return fmt.Errorf("finds a row by its id, and a visitor can send any id, so add %q to References", c.Name)
	case hasIgnoredUnmarshalForm(c.ValueType()):
		return fmt.Errorf("is a %s, whose UnmarshalForm a form calls only if the type also has UnmarshalText or UnmarshalJSON", c.ValueType())
	case c.ValueType() == reflect.TypeFor[float64]() && t.locale.DecimalMark != "." && c.Field.Tag.Get("number") == "":
		return fmt.Errorf(`needs the tag number:"local", so that it reads 1.200 as users of %s mean it`, t.locale.Language)
	}
	return nil
}

// hasIgnoredUnmarshalForm reports whether a form would read a type as a plain number or text, such as 12 as 12 cents.
func hasIgnoredUnmarshalForm(t reflect.Type) bool {
	switch reflect.New(t).Interface().(type) {
	case encoding.TextUnmarshaler, json.Unmarshaler:
		return false
	case interface{ UnmarshalForm(_, _ string) error }:
		return true
	}
	return false
}

func (t *Table) checkDef() error {
	if parent := t.def.Parent; parent != "" && parent != "-" && t.def.References[parent] == nil {
		return fmt.Errorf("the Def has the Parent %q, which is not among its References", parent)
	}
	for _, name := range slices.Concat(slices.Sorted(maps.Keys(t.def.Enums)), slices.Sorted(maps.Keys(t.def.References))) {
		if c, ok := t.Column(name); !ok || !c.isText && !c.HasTagIDs() {
			return fmt.Errorf("the Def has %q, but no string field has that name in JSON", name)
		}
	}
	for name, source := range t.def.References {
		if source.NeedsScope && t.scopeColumn == "" {
			return fmt.Errorf("its rows have no scope, so the choices for %q must have none either", name)
		}
	}
	return t.checkExisting()
}

// Shape is what a table has read from its Def and its struct, with the scope of some rows. The caller must not change it.
type Shape struct {
	Def                Def
	ScopeColumn, Scope string
	Locale             *locale.Locale
	Dialect            *csvfile.Dialect
	Columns, Written   []Column
	ID, Title          Column
}

// Shape describes these rows.
func (r *Rows) Shape() Shape {
	return Shape{r.def, r.scopeColumn, r.scope, r.locale, r.dialect, r.columns, r.written, r.id, r.title}
}

// FilesAndLines returns the fields that no text can fill.
func (t *Table) FilesAndLines() []Column {
	columns := t.fileColumns()
	for _, lines := range t.lines {
		columns = append(columns, lines.Column)
	}
	return columns
}

// Name returns the name of the table in SQL.
func (t *Table) Name() string {
	return t.def.Name
}

// Column finds a column by its name in JSON.
func (t *Table) Column(name string) (Column, bool) {
	for _, c := range t.columns {
		if c.Name == name {
			return c, true
		}
	}
	return Column{}, false
}

// ColumnsWith returns the columns whose fieldtag has a word.
func (t *Table) ColumnsWith(word string) []Column {
	return Keep(t.columns, func(c Column) bool { return c.Is(word) })
}

// Keep returns a new slice with the columns for which a function is true.
func Keep(columns []Column, isWanted func(Column) bool) []Column {
	return slices.DeleteFunc(slices.Clone(columns), func(c Column) bool { return !isWanted(c) })
}

// NewRow returns a pointer to a new struct.
func (t *Table) NewRow() any {
	return reflect.New(t.def.Row).Interface()
}

// IDOf returns the id of a row.
func (t *Table) IDOf(row any) string {
	return t.id.In(row).String()
}

// keyType returns the type of the table's primary key.
func (t *Table) keyType() statement.KeyType {
	return t.id.KeyType
}

func (t *Table) aliased() string {
	return statement.Quote(t.def.Name) + " AS " + t.def.Alias
}

// LabelOf returns the name of a column for people.
func (t *Table) LabelOf(c Column) string {
	return t.locale.Own(t.EnglishLabelOf(c))
}

// EnglishLabelOf is LabelOf without its translation.
func (t *Table) EnglishLabelOf(c Column) string {
	return cmp.Or(c.Field.Tag.Get("label"), t.locale.Label(c.Name))
}

// Title returns the name of a row.
func (t *Table) Title(row any) string {
	field := t.title.In(row)
	switch {
	case t.def.Enums[t.title.Name] != nil:
		return t.locale.Title(t.locale.LabelOf(field.String()))
	case t.title.DB == t.id.DB: // the number of a row has no groups of digits
		number, _ := t.locale.Cell(field.Interface())
		return t.locale.Title(number)
	}
	return t.locale.Title(field.Interface())
}
