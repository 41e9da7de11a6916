package table

import (
	"context"
	"net/http"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Scope says to whom the rows of a table belong, such as a user or a team, whose id is an S. A program defines each scope once, for all
// its tables. With the zero Scope, all users share all rows.
type Scope[S ~string] struct {
	// Column has the id in each table. No form can set it. The empty id has no rows, and cannot get any.
	Column string
	// Of returns the id for a request. A Scope with a Column needs it.
	Of func(*http.Request) S
	// RuleReads has the tables that the rules of this scope read, such as that of a team's members, in the form of Def.Reads. Open pages
	// lose a right together with its row: see livequery.Query.RuleReads.
	RuleReads map[string]string
	// Locale may be nil, for English.
	Locale *Locale

	// Users says who writes and who looks, and may be nil. A History needs all its fields, and a condition in Visible with a ? needs Of.
	Users *Users
	// Roles is nil if each user who may read a table sees all its rows in the scope.
	Roles *Roles[S]

	// Schema is nil in a program with one database.
	Schema *Schema
}

// Schema has the Defs of one database. Through it, a restore finds the tables whose rows were deleted together, and a second Def of a table
// cannot write past the history or the functions of the first. All scopes without a Schema share one. A test that defines a table again
// gives its scopes a new(Schema).
type Schema struct {
	tables rows.Registry
}

var defaultSchema Schema

// Users describes the users of a program.
type Users struct {
	Of    func(context.Context) string // returns the id of the signed-in user, or ""
	Table string                       // has the column id
	Name  string                       // SQL for what a history shows of a user, without an alias
	// Disabled is an SQL condition without an alias, or "". Such a user is not offered for a reference to Table, and is refused as its
	// new value. Rows that refer to them keep them, and filters find those rows.
	Disabled string
}

func (u *Users) forRows() rows.Users {
	if u == nil {
		return rows.Users{}
	}
	return rows.Users{Of: u.Of, Table: u.Table, Name: u.Name}
}

// Def describes a table. It has the columns id, which is a text, and created, which is a bigint, unless it is Existing. Its other columns
// are the fields of a struct:
//
//	Phone string `json:"phone" db:"phone" fieldtag:"line,search,sort,export"`
//
// The tag db has the name of the column, or an SQL expression such as c.name, which is only read, or "-" for a field that is not stored.
// A field that is only read needs the tag form:"server". The tag fieldtag has any of these words:
//
//	title   names the row in lists and messages; exactly one field has it
//	line    a string without line breaks; its spaces are joined, and invisible characters around it are removed
//	text    a string with line breaks; blank space around it is removed
//	null    the empty string is stored as NULL
//	read    Insert and Update leave the column to the database, and to Set
//	search  the list's search looks here
//	sort    the list can be sorted by the field's name in JSON; the tag order can give other SQL for that
//	filter  the address of the list can have a value for it: see [ListState]
//	export  the CSV has the column, under the tag label or else the name in JSON
//
// A number with the tag sum adds up a number of each of the [Lines], or the product of several. An integer rounds each line, and a line
// with an empty factor counts as 0. It can have 15 digits, and a write that exceeds those is refused. See [Table.EnteredSum] too.
//
//	Total Money `json:"total" db:"-" sum:"lines.quantity*price" fieldtag:"sort,export" form:"server"`
//
// The column of an actors.File is "text REFERENCES stored_files", and needs an index. See [FileEdit] too.
//
// If a unique index is named TABLE_unique_COLUMN and ends with that column, the message about a taken value stands at the column's field.
type Def struct {
	Name, Alias string
	Joins       []string   // LEFT JOINs for the expressions; one that another program can lead to another scope must compare the scopes
	Enums       Enums      // are sorted in the order of their values
	References  References // Insert and Update refuse an id that is not among the choices, because a visitor can send any
	Lines       Lines      // are read and stored with their row
	Tags        Tags       // the same

	// Reads has the further tables that joins, expressions and filters read. The live queries know those of Lines and Tags, and those of
	// References that a join or an expression names. The value is the table's column with the scope's id, or "" if rows of other scopes
	// are read too. If a table is missing, the live queries fail in tests.
	Reads map[string]string

	// Parent is the name in JSON of the reference that makes the table a tree. Update and Set refuse to put a row below itself.
	// The default is parent_id, if that refers to this table. "-" allows cycles.
	Parent string

	// Readers has the roles that see rows of this table, or is nil for all roles. For any other role the table is empty, also in the
	// joins, comboboxes and imports of other tables. This field and the next two need a Scope with Roles.
	Readers []string
	// Visible narrows the rows for some of those roles, in the same places. With either field, a user without a role sees no row.
	Visible Visible
	// Follows has the names in JSON of References. A row is visible only if the rows to which these refer are, or if they are empty.
	Follows []string

	// History records each write for [NewHistory], and keeps a deleted row for 30 days for [Rows.Restore]. It records no change that
	// other SQL makes, and no field with the tag json:"-".
	History bool

	// Existing is nil for a table with the columns id and created.
	Existing *Existing

	labels map[string]string // the SQL with which each Source fills a field, by the name of that field in JSON
}

// Visible has conditions by role. Each names the table by its Alias, and each ? in it is the id of the user:
//
//	table.Visible{"technician": "o.assignee_id = ?"}
//
// A condition sees all rows of the tables that it reads. One that has no Def in the scope must be in Def.Reads.
type Visible map[string]string

// Enums has the possible values of fields, by their names in JSON. Insert and Update refuse any other new value but "", so let Validate
// refuse that if the field is required. A stored value stays, and an undo brings it back. An import also accepts the labels of the values.
type Enums map[string][]string

// References has the rows to which fields can refer, by their names in JSON. Insert and Update accept the empty id. So let Validate
// refuse it if the reference is required, which also tells an import that it needs the column. The empty id is stored as NULL if the column has
// a foreign key, or if the field has the fieldtag null.
//
// A value is a [Source], or the result of [NewChoices]. A Source also fills the field that has the same name without _id, if that has the
// tag db:"-". It joins the other table under the alias NAME_row, here customer_row, which your own SQL can use:
//
//	CustomerID string `json:"customer_id" db:"customer_id"`
//	Customer   string `json:"customer" db:"-" form:"server"`
//
//	table.References{"customer_id": table.Source{Table: "customers", Label: "name"}}
type References map[string]AnyChoices

// Lines has the tables whose rows are edited in the form of their parent, by the name in JSON of the parent's slice:
//
//	Lines []InvoiceLine `json:"lines" db:"-"`
//
// Read, Lock and Update fill that slice, and Insert and Update store it. In a row of a [Query] it is nil.
type Lines map[string]*LineTable

// LineTable is a table of [Lines].
type LineTable struct {
	row          reflect.Type
	parentColumn string
	def          Def
}

// NewLines defines a table in which a column has the id of the parent. That column needs ON DELETE CASCADE, so that a parent with
// lines can be deleted. The table also has the integer column position, and the column of the parent's scope. The field for its id must
// not have form:"server", because the form sends it.
func NewLines[T any](parentColumn string, def Def) *LineTable {
	return &LineTable{reflect.TypeFor[T](), parentColumn, def}
}

// Tags has the fields that refer to any number of rows of another table, which is a many-to-many relation, by their names in JSON. Such a
// field has the ids, in no useful order. A second one gets the labels of those that the viewer sees:
//
//	TagIDs []string       `json:"tag_ids" db:"-" fieldtag:"filter" merge:"set" label:"Tags"`
//	Tags   []views.Choice `json:"tags" db:"-" fieldtag:"search,export" form:"server"`
//
// Each read fills both, and Insert and Update store the ids as they store a reference. With the tag merge, two users who edit them with
// a views.Picker have no conflict.
type Tags map[string]TagTable

// TagTable has a row for each tag of each row, with the column of their scope. It needs no id.
type TagTable struct {
	Name      string
	RowColumn string     // has the id of the row, and needs ON DELETE CASCADE
	TagColumn string     // has the id of the tag
	Labels    string     // the name in JSON of the field for the labels
	Choices   AnyChoices // a Source or Choices of another table, with labels of the type string
}

// Existing describes a table that other programs use too. It needs neither id nor created. Reading accepts whatever those programs have
// stored, and nothing is written that the user has not entered.
//
// If the name of a column is no identifier, the tag db has it in double quotes. The tag fieldtag can have these words too:
//
//	key      has the id of the row; exactly one string field has it
//	once     Update leaves the column as it is
//	default  Insert leaves the column to the database if the field is empty
//	utc      a time is in UTC, and its column has a zone
//	padded   the spaces at the end of a char(n) are not read
//	real     the column is a float of 32 bits
type Existing struct {
	Key KeyType
	// MakesKeys lets Insert take the highest integer plus 1, or a random UUID. Otherwise the database assigns the key, or a field has it.
	MakesKeys bool
	// Fill has SQL for the columns that a new row needs and that no field has, by the names of the columns.
	Fill map[string]string
	// Constraints has the field to which the message of a check or a unique index belongs, by the name that PostgreSQL reports.
	Constraints map[string]string
	// AllowsCascade lets Delete run the ON DELETE actions of other tables, which delete or change their rows.
	AllowsCascade bool
}

// KeyType is the type of the primary key of an [Existing] table. In Go, the id of each row is a string that fits into an address.
type KeyType int

// The types of keys.
const (
	IntegerKey = KeyType(statement.IntegerKey)
	UUIDKey    = KeyType(statement.UUIDKey)
	TextKey    = KeyType(statement.TextKey) // its id has ~2F in place of a slash, and so on
)

// FileEdit is what a form sends beside a file. Each field for a file needs one, whose name in JSON ends with _edit:
//
//	Scan     actors.File    `json:"scan" db:"scan"`
//	ScanEdit table.FileEdit `json:"scan_edit" db:"-"`
//
// A form replaces the file with the first of these inputs, and removes it with the second. [One.File] serves it.
//
//	<input type="file" { views.Field(ctx, "scan", row.Scan)... }/>
//	<input type="checkbox" value={ row.Scan.Digest } { views.Field(ctx, "scan_edit.remove", "")... }/>
type FileEdit struct {
	Remove string `json:"remove"` // the Digest of the stored file, if the user wants to remove it
}

// forRows returns the Def for the engine, with a struct.
func (d Def) forRows(row reflect.Type) rows.Def {
	def := rows.Def{
		Row: row, FileEdit: reflect.TypeFor[FileEdit](),
		Name: d.Name, Alias: d.Alias, Joins: strings.Join(d.Joins, "\n"), Enums: d.Enums, Parent: d.Parent, Labels: d.labels,
		References: map[string]*rows.Source{}, Lines: map[string]rows.Def{}, Tags: map[string]rows.TagTable{},
		Access: rows.Access{Readers: d.Readers, Visible: d.Visible, Follows: d.Follows, Reads: d.Reads, History: d.History},
	}
	for field, choices := range d.References {
		def.References[field] = choices.untyped().source
	}
	for field, tags := range d.Tags {
		def.Tags[field] = rows.TagTable{Name: tags.Name, RowColumn: tags.RowColumn, TagColumn: tags.TagColumn, Labels: tags.Labels}
		if tags.Choices != nil {
			def.References[field] = tags.Choices.untyped().source
		}
	}
	for field, lines := range d.Lines {
		line := lines.def.forRows(lines.row)
		line.ParentColumn = lines.parentColumn
		def.Lines[field] = line
	}
	if e := d.Existing; e != nil {
		def.Existing = &rows.Existing{
			Key: statement.KeyType(e.Key), MakesKeys: e.MakesKeys, Fill: e.Fill, Constraints: e.Constraints, AllowsCascade: e.AllowsCascade,
		}
	}
	return def
}
