package generate

// With --table, a resource gets its fields from the catalog of a database, and has no migration. This file decides about the table,
// existingfield.go about each column, existingname.go about names and labels, and existingsample.go writes what the tests need.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/catalog"
)

// catalogTimeout limits the wait for a database that does not answer.
const catalogTimeout = time.Minute

// accountTables are those of the starter that say who may do what.
var accountTables = slices.Concat(
	[]string{"users", "sessions", "links", "email_change_links", "browsers", "attempts", "password_failures", "stored_files"}, membershipTables)

// importTables begins the names of the starter's tables that have the files which users import.
const importTables = "csv_import"

// starterFunctions are the functions and the collation that the starter creates on PostgreSQL.
var starterFunctions = []string{"fold", "has_words", "reader", "search_finds", "search_form", "search_is_ascii", "search_uses_hints"}

// ownSchemaAdvice frees all names for the application on PostgreSQL.
const ownSchemaAdvice = `give the application a schema of its own: run "CREATE SCHEMA myapp", ` +
	`and put it first in DATABASE_URL, as in postgres://…?search_path=myapp,public` + poolerAdvice

// poolerAdvice ends each advice about the search_path in DATABASE_URL.
const poolerAdvice = `; PgBouncer refuses a search_path in the address, so there give the application an account of its own, ` +
	`and use "ALTER ROLE … SET search_path"`

// existingTable is what a resource knows about a table that it has not created.
type existingTable struct {
	db    *catalog.Database
	table *catalog.Table
	key   *catalog.Column
	title *field
	named []string // the columns of the command; none means all

	makesKeys bool              // the application assigns the key of a new row
	filled    map[string]string // SQL, by the name of a column
	lacking   []string          // the columns that a new row needs, and that nothing gives it
	notes     []string
}

func planExisting(app *application, request request, migrations migrations) (addition, error) {
	db, err := app.readCatalog(request.table)
	if err != nil {
		return addition{}, fmt.Errorf("open DATABASE_URL: %w", err)
	}
	if err := app.checkMigrationsFit(db, migrations); err != nil {
		return addition{}, err
	}
	for table := range migrations.tables {
		db.Hide(table) // as the first start will
	}
	r := app.resourceFor(request, migrations.tables)
	if err := r.checkPlural(); err != nil {
		return addition{}, err
	}
	if err := r.defineExisting(app, request, db); err != nil {
		return addition{}, err
	}
	added, err := app.additionOf(r)
	if err != nil {
		return addition{}, err
	}
	added.notes = r.notesOnExisting()
	r.addDefinitions(&added, app.definitions)
	return added, nil
}

// defineExisting gives the resource the table, the columns and the tabs of a request.
func (r *resource) defineExisting(app *application, request request, db *catalog.Database) error {
	if err := r.adopt(db, request.table); err != nil {
		return err
	}
	if err := r.adoptColumns(request.fields); err != nil {
		return err
	}
	for _, reference := range request.under {
		if err := r.placeUnder(app, reference); err != nil {
			return fmt.Errorf("--under %s: %w", reference, err)
		}
	}
	return nil
}

// readCatalog opens the database that the application would open.
func (app *application) readCatalog(table string) (*catalog.Database, error) {
	ctx, cancel := context.WithTimeout(context.Background(), catalogTimeout)
	defer cancel()
	return catalog.Read(ctx, cmp.Or(strings.TrimSpace(os.Getenv("DATABASE_URL")), filepath.Join(app.folder, "data", "app.db")), table)
}

// checkMigrationsFit returns an error if the application has not started on a database yet, and could not do so.
func (app *application) checkMigrationsFit(db *catalog.Database, m migrations) error {
	hasOwnVersions := app.mentions("goose.WithTableName(")
	if hasStarted(db, m) && (hasOwnVersions || len(db.GooseVersions) > 0) {
		return nil
	}
	if schema := db.LaterSchemas["lockstep_row_changes"]; schema != "" && schema == db.LaterSchemas["attempts"] {
		return fmt.Errorf("the application has its tables in the schema %s, and would start again without any account in the first one: "+
			"put %[1]s first in the search_path of DATABASE_URL"+poolerAdvice, schema)
	}
	tables := slices.DeleteFunc(slices.Sorted(maps.Keys(m.tables)), func(table string) bool { return !db.InFirstSchema(table) })
	functions := slices.DeleteFunc(slices.Clone(starterFunctions), func(function string) bool { return !slices.Contains(db.Functions, function) })
	var cause, advice string
	switch {
	case len(tables) > 0:
		cause = "its migrations create tables whose names are taken there: " + strings.Join(tables, ", ")
		advice = "give the application's tables other names, in the folder migrations and in its SQL"
	case len(db.GooseVersions) > 0 && !hasOwnVersions:
		cause = "another program keeps its migrations in goose_db_version, so it would skip its own with the same numbers"
		advice = `in internal/site/migrate.go, give goose.NewProvider the option goose.WithTableName("app_migrations"), and change gooseTableName to that name`
	case len(functions) > 0:
		cause = "it would replace the functions or collations " + strings.Join(functions, ", ")
	default:
		return nil
	}
	if db.IsPostgres {
		advice = ownSchemaAdvice
	}
	return fmt.Errorf("the application cannot start on this database, because %s; %s", cause, advice)
}

// hasStarted reports whether the database has the tables of the application's first start. Lockstep's tables alone may be those of
// another program, so it also looks for attempts, a table of the accounts, unless the application has dropped that.
func hasStarted(db *catalog.Database, m migrations) bool {
	return db.InFirstSchema("lockstep_row_changes") && (db.InFirstSchema("attempts") || m.tables["attempts"] == nil)
}

// hiddenTables returns the tables of later schemas that have the name of one of the application's, each with its schema.
func (r *resource) hiddenTables(db *catalog.Database) []string {
	var hidden []string
	for _, table := range slices.Sorted(maps.Keys(r.tables)) {
		if schema := db.LaterSchemas[table]; schema != "" {
			hidden = append(hidden, schema+"."+table)
		}
	}
	return hidden
}

// adopt finds the table, and refuses it if no screen can serve it.
func (r *resource) adopt(db *catalog.Database, typed string) error {
	for _, hidden := range r.hiddenTables(db) {
		if _, table, _ := strings.Cut(hidden, "."); typed == table || typed == hidden {
			return fmt.Errorf("%s can have no screen, because the application's own table %s hides it, and a screen names no schema", hidden, table)
		}
	}
	t := db.Table(typed)
	if t == nil {
		return errNoTable(db, typed)
	}
	key, private := t.Key(), scopeColumnOf(t)
	switch {
	case r.isReserved(t):
		return fmt.Errorf("the table %s belongs to Lockstep, to goose or to the application's accounts and files, and a screen must not change it", t.Name)
	case t.Other != "":
		return fmt.Errorf("%s is %s: a screen needs a whole table, whose rows it can change and follow", t.Name, t.Other)
	case t.Flaw != "":
		return fmt.Errorf("%s %s: change its definition first", t.Name, t.Flaw)
	case !isUsableTable(t.Name):
		return fmt.Errorf("a live query cannot follow the table %q: its name must have at most 63 bytes, and none of %s", t.Name, unusableInTable)
	case private != "" && r.isMigrated(t):
		return fmt.Errorf("the application keeps the rows of %s apart by their column %s, and this screen would show them all", t.Name, private)
	case private != "" && r.IsShared:
		return fmt.Errorf("the column %s says whose each row of %s is, and --shared would show all rows to everyone: use --admin", private, t.Name)
	case key == nil && len(t.PrimaryKey) > 1:
		return fmt.Errorf("the key of %s has several columns (%s), and a screen needs one that identifies a row: "+
			"add a column that is UNIQUE and NOT NULL", t.Name, strings.Join(namesOf(t.PrimaryKey), ", "))
	case key == nil:
		return fmt.Errorf("%s has no primary key, so a screen could not tell its rows apart: add one, or a column that is UNIQUE and NOT NULL", t.Name)
	case !key.CanBeKey() || key.Declared == "" || key.IsComputed:
		return fmt.Errorf("the key %s of %s has the type %q, and a screen needs a stored integer, UUID or text", key.Name, t.Name, key.Declared)
	case !isUsableColumn(key.Name):
		return fmt.Errorf("the name of the key %q has one of %s, which the generated code cannot hold", key.Name, unusableInColumn)
	case isSecret(key):
		return fmt.Errorf("the key %s of %s looks like a secret, and the address of each row would show it", key.Name, t.Name)
	}
	r.Existing = &existingTable{db: db, table: t, key: key, filled: map[string]string{}}
	return nil
}

func errNoTable(db *catalog.Database, typed string) error {
	var names []string
	for _, t := range db.Tables {
		if !hasReservedPrefix(t.Name) {
			names = append(names, t.Name)
		}
	}
	switch meant := closestName(typed, names); {
	case meant != "":
		return fmt.Errorf("the database has no table %q: write --table %s", typed, forShell(meant))
	case strings.Contains(typed, ".") && db.IsPostgres:
		return fmt.Errorf("the database has no table %q: leave out the schema, and add it to the end of the search_path in DATABASE_URL, "+
			"as in search_path=public,sales; the first schema must stay first, because the application keeps its accounts there"+poolerAdvice, typed)
	case len(names) == 0:
		return fmt.Errorf("the database has no table %q, and no other: set DATABASE_URL to the one that has it", typed)
	}
	const limit = 30
	return fmt.Errorf("the database has no table %q; it has %s%s", typed, strings.Join(names[:min(len(names), limit)], ", "), textIf(len(names) > limit, ", …"))
}

func hasReservedPrefix(table string) bool {
	return slices.ContainsFunc(reservedPrefixes, func(prefix string) bool { return strings.HasPrefix(strings.ToLower(table), prefix) })
}

// isMigrated reports whether a migration of the application creates a table.
func (r *resource) isMigrated(t *catalog.Table) bool { return r.tables[strings.ToLower(t.Name)] != nil }

func (r *resource) isReserved(t *catalog.Table) bool {
	table := strings.ToLower(t.Name)
	return hasReservedPrefix(table) || r.isMigrated(t) && (slices.Contains(accountTables, table) || strings.HasPrefix(table, importTables))
}

// mayLabel reports whether all users of the resource may see the labels of a table's rows, and a live query can follow them.
func (r *resource) mayLabel(referred *catalog.Column) bool {
	t := referred.Table
	isPrivate := scopeColumnOf(t) != "" && (r.IsShared || r.isMigrated(t))
	return !isPrivate && !r.isReserved(t) && isUsableTable(t.Name) && isUsableColumn(referred.Name) && !isSecret(referred)
}

// scopeColumnOf returns the column that says to whom the rows of a table belong, or "".
func scopeColumnOf(t *catalog.Table) string {
	for _, c := range t.Columns {
		if n := nameOf(c.Name); n == name(ownerScope.Column) || n == name(teamScope.Column) {
			return c.Name
		}
	}
	return ""
}

// adoptColumns gives the resource a field for each column that is named, or for all that a screen can show.
func (r *resource) adoptColumns(named []string) error {
	e := r.Existing
	chosen, err := e.chooseColumns(named)
	if err != nil {
		return err
	}
	if len(named) > 0 {
		e.named = namesOf(chosen)
	}
	isKeyEntered := e.decideNewKey()
	if isKeyEntered && !slices.Contains(chosen, e.key) {
		chosen = slices.Insert(chosen, 0, e.key)
	}
	for _, c := range chosen {
		if reason := reasonToLeaveOut(c, len(named) > 0); reason != "" {
			e.notef("%s is left out, because %s.", c.Name, reason)
		} else if c != e.key || isKeyEntered || len(named) > 0 {
			r.adoptColumn(c, c == e.key && !isKeyEntered)
		}
	}
	r.chooseTitle()
	r.chooseListed()
	for _, c := range e.table.Columns {
		isEntered := slices.ContainsFunc(r.Fields, func(f *field) bool { return f.stored.column == c && !f.stored.isReadOnly })
		if c.IsNotNull && !c.HasDefault() && !isEntered && c != e.key {
			e.fill(c)
		}
	}
	return nil
}

func (e *existingTable) chooseColumns(named []string) ([]*catalog.Column, error) {
	if len(named) == 0 {
		return e.table.Columns, nil
	}
	var chosen []*catalog.Column
	for _, typed := range named {
		c, all := e.table.Column(typed), namesOf(e.table.Columns)
		if c == nil {
			c = e.table.Column(strings.TrimRight(typed, ", "))
		}
		bare, _, hasType := strings.Cut(typed, ":")
		switch meant := closestName(bare, all); {
		case c == nil && meant != "":
			return nil, fmt.Errorf("%s has no column %q: write %s%s", e.table.Name, typed, forShell(meant), textIf(hasType, ", whose type the database knows"))
		case c == nil:
			return nil, fmt.Errorf("%s has no column %q; it has %s", e.table.Name, typed, strings.Join(all, ", "))
		case !slices.Contains(chosen, c):
			chosen = append(chosen, c)
		}
	}
	return chosen, nil
}

// decideNewKey finds out where the key of a new row comes from. It reports whether users must enter it.
func (e *existingTable) decideNewKey() bool {
	const uuidLength = 36
	key := e.key
	holdsUUID := key.Type == catalog.UUID || key.Declared == "uuid" ||
		key.Type == catalog.Text && slices.Contains([]name{"id", "uuid", "guid"}, nameOf(key.Name)) && (key.Length == 0 || key.Length >= uuidLength)
	switch {
	case key.Refers != nil:
		return true
	case key.HasDefault():
	case key.Type == catalog.Integer:
		e.makesKeys = true
		e.notef("The database does not assign %s, so a new row gets the highest one plus 1. If another program assigns it, remove MakesKeys.", key.Name)
	case holdsUUID:
		e.makesKeys = true
		e.notef("The database does not assign %s, so a new row gets a random UUID.", key.Name)
	default:
		return true
	}
	return false
}

// fill gives a new row the value of a column that it must have, and that users do not enter. It makes up nothing but an empty value,
// and the current time.
func (e *existingTable) fill(c *catalog.Column) {
	switch {
	case !isUsableColumn(c.Name), c.HasOwnFormat:
	case isAutomaticTime(c):
		e.filled[c.Name] = "CURRENT_TIMESTAMP"
	case c.Declared == "tsvector":
		e.filled[c.Name] = "''"
	case strings.HasSuffix(c.Declared, "[]"), c.Declared == "json", c.Declared == "jsonb":
		e.filled[c.Name] = "'{}'"
	}
	if e.filled[c.Name] == "" {
		e.lacking = append(e.lacking, c.Name)
		return
	}
	e.notef("%s must have a value and has no default, so a new row gets %s, unless a trigger sets it.", c.Name, e.filled[c.Name])
}

func (e *existingTable) notef(format string, values ...any) {
	e.notes = append(e.notes, fmt.Sprintf(format, values...))
}

func (r *resource) notesOnExisting() []string {
	e := r.Existing
	notes := []string{fmt.Sprintf("One row of %s is called %q.", e.table.Name, r.One.Words()), r.note(r.Many.Words())}
	for _, f := range r.References() {
		notes = append(notes, fmt.Sprintf("The field %s shows them the %s of all rows of %s.", f.Name, f.Target.existing.words(), f.Target.Table))
	}
	notes = append(notes, e.notes...)
	if hidden := r.hiddenTables(e.db); hidden != nil {
		notes = append(notes, fmt.Sprintf("The application's own tables hide %s. A foreign key to one of these has no combobox.", strings.Join(hidden, ", ")),
			"  If a trigger uses one, its function must name the schema, or have its own search_path.")
	}
	if !r.CanAdd() {
		notes = append(notes, fmt.Sprintf("Users cannot add %s, because a new row needs what the form lacks: %s.", r.Many.Words(), strings.Join(e.lacking, ", ")),
			"  Give such a column a default in the database. If you have only left it out, name it in the command.")
	}
	return notes
}

// TableName returns the name of the resource's table in the database.
func (r *resource) TableName() name {
	if r.Existing != nil {
		return name(r.Existing.table.Name)
	}
	return r.Many
}

// CanAdd reports whether the form has all that a new row needs.
func (r *resource) CanAdd() bool { return r.Existing == nil || len(r.Existing.lacking) == 0 }

// IDTags returns the tags of the field ID that say where it is stored.
func (r *resource) IDTags() string {
	if r.Existing == nil {
		return `db:"id"`
	}
	return fmt.Sprintf("db:%q fieldtag:%q", dbTagOf(r.Existing.key), "key"+textIf(r.Existing.key.IsPadded, ",padded"))
}

// keyTypeOf returns the constant of package table for the type of a key.
func keyTypeOf(c *catalog.Column) string {
	return "table." + map[catalog.Type]string{catalog.Integer: "IntegerKey", catalog.UUID: "UUIDKey", catalog.Text: "TextKey"}[c.Type]
}

// constraints returns the field that each check and unique index concerns, by the name that PostgreSQL reports.
func (r *resource) constraints() map[string]name {
	fields := map[string][]name{}
	for _, f := range r.fieldsWhere(func(f *field) bool { return !f.stored.isReadOnly }) {
		for _, constraint := range f.stored.column.Constraints {
			fields[constraint] = append(fields[constraint], f.Column())
		}
	}
	constraints := map[string]name{}
	for constraint, names := range fields {
		if len(names) == 1 { // several columns can have one domain
			constraints[constraint] = names[0]
		}
	}
	return constraints
}

// pageOfExisting finds the page that --page has given to the rows of the table to which a field refers. It returns nil if there is none.
func (app *application) pageOfExisting(f *field) *parentPage {
	if referred := f.Target.existing.referred; referred != referred.Table.Key() {
		return nil
	}
	for _, c := range slices.Sorted(maps.Keys(app.claims)) {
		_, route, _ := strings.Cut(string(c), `"/`)
		list, _, _ := strings.Cut(route, "/")
		page := app.pageOf("/"+list, name(strings.ReplaceAll(list, "-", "_")))
		if page != nil && app.existing[page.One.Exported()] == string(f.Target.Table) {
			return page
		}
	}
	return nil
}

// checkNotExisting refuses a new resource whose table, or a table to which it refers, is known to exist without a migration.
func (app *application) checkNotExisting(r *resource, fields []*field) error {
	if table := app.existingTableFor(r.Many, false); table != "" {
		return fmt.Errorf("the database already has the table %s: write --shared --table %s %s, or choose another name", table, forShell(table), r.Many)
	}
	for _, f := range fields {
		if !f.IsReference() || r.tables[string(f.Target.Table)] != nil || f.Target.Table == r.Many {
			continue
		}
		if table := app.existingTableFor(f.Target.Table, true); table != "" {
			return fmt.Errorf("%s: a generated table cannot refer to %s, which no migration creates: "+
				"create the new table with its foreign key in SQL, and give it a screen with --table", f.Name, table)
		}
	}
	return nil
}

// existingTableFor returns the table with a name among those that --table has met, or "". If isLoose, a plural finds a singular, and the
// name of a resource finds its table.
func (app *application) existingTableFor(plural name, isLoose bool) string {
	for _, table := range definedTables(app.definitions) {
		if strings.EqualFold(table, string(plural)) || isLoose && nameOf(table).plural() == plural.plural() {
			return table
		}
	}
	return textIf(isLoose, app.existing[plural.singular().Exported()])
}
