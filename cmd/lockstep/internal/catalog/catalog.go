// Package catalog reads the definitions of tables from a SQLite or PostgreSQL database, for "lockstep generate --table". It changes
// nothing in the database, and its errors do not quote the address.
package catalog

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/pgaddress"
)

// sampledRows is the number of rows in which Read looks at the values.
const sampledRows = 1000

// Database has the tables and views that a statement finds without the name of a schema.
type Database struct {
	IsPostgres bool
	Tables     []*Table // in the order of their names
	// GooseVersions are the numbers of the migrations that goose has applied in the first schema, for whichever program.
	GooseVersions []uint64

	// On PostgreSQL, a program creates its tables and functions in the first schema of the search path.
	Functions    []string          // the names of the functions and collations in the first schema
	LaterSchemas map[string]string // for each table in a later schema, also a hidden one, the name of that schema
}

// Table is a table, or a thing that can be read like one.
type Table struct {
	Name       string
	Other      string    // what it is if it is no ordinary table, such as "a view"; it then has no columns
	Columns    []*Column // in the order of the definition
	PrimaryKey []*Column `json:"-"`

	IsInLaterSchema bool
	Flaw            string // why writing to it would fail or lose data, as the rest of a sentence that begins with its name
}

// Read returns the definitions in the database at an address of package sqldb. Only in the table named sampled, it looks for a
// Flaw, and at the stored values.
func Read(ctx context.Context, address, sampled string) (*Database, error) {
	d := &Database{IsPostgres: pgaddress.IsURL(address)}
	open, readTables := openSQLite, d.readSQLite
	if d.IsPostgres {
		open, readTables = openPostgres, d.readPostgres
	}
	db, err := open(ctx, address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = db.Close() }() // nothing was written
	if err := readTables(ctx, db); err != nil {
		return nil, fmt.Errorf("read the catalog: %w", err)
	}
	if err := d.readGooseVersions(ctx, db); err != nil {
		return nil, fmt.Errorf("read goose_db_version: %w", err)
	}
	if table := d.Table(sampled); table != nil {
		if err := d.inspect(ctx, db, table); err != nil {
			return nil, fmt.Errorf("read %s: %w", table.Name, err)
		}
	}
	return d, nil
}

// Table returns the table with a name, or else one whose name differs only in case, or nil.
func (d *Database) Table(name string) *Table {
	return find(d.Tables, name, func(t *Table) string { return t.Name })
}

// InFirstSchema reports whether a statement that creates a table with this name, in lower case, would meet one that exists.
func (d *Database) InFirstSchema(name string) bool {
	t := d.Table(name)
	return t != nil && !t.IsInLaterSchema && (!d.IsPostgres || t.Name == name)
}

// Hide removes a table of a later schema, and the references to it, as a table with its name in the first schema would.
func (d *Database) Hide(name string) {
	isHidden := func(t *Table) bool { return t.IsInLaterSchema && t.Name == name }
	d.Tables = slices.DeleteFunc(d.Tables, isHidden)
	for _, t := range d.Tables {
		for _, c := range t.Columns {
			if c.Refers != nil && isHidden(c.Refers.Table) {
				c.Refers = nil
			}
		}
	}
}

// Column is Database.Table for a column.
func (t *Table) Column(name string) *Column {
	return find(t.Columns, name, func(c *Column) string { return c.Name })
}

func find[T any](all []*T, name string, nameOf func(*T) string) *T {
	var similar *T
	for _, one := range all {
		if nameOf(one) == name {
			return one
		}
		if similar == nil && strings.EqualFold(nameOf(one), name) {
			similar = one
		}
	}
	return similar
}

// Key returns the one column that identifies a row, or nil. Without a primary key of one column, it takes a unique one that is never NULL.
func (t *Table) Key() *Column {
	if len(t.PrimaryKey) == 1 {
		return t.PrimaryKey[0]
	}
	if i := slices.IndexFunc(t.Columns, func(c *Column) bool { return c.IsUnique && c.IsNotNull && c.CanBeKey() }); i >= 0 {
		return t.Columns[i]
	}
	return nil
}

// Quote returns a name for SQL.
func Quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// addReference notes a foreign key of one column. It ignores one that no combobox could serve. "" stands for the other primary key.
func (d *Database) addReference(table, column, otherTable, otherColumn string) {
	from, to := d.Table(table), d.Table(otherTable)
	if from == nil || to == nil {
		return
	}
	c, referred := from.Column(column), to.Column(otherColumn)
	if otherColumn == "" && len(to.PrimaryKey) == 1 {
		referred = to.PrimaryKey[0]
	}
	if c == nil || referred == nil || !referred.IsUnique || !referred.CanBeKey() {
		return
	}
	if c.Declared == "" { // SQLite needs no type
		c.Type, c.Bits = referred.Type, referred.Bits
	}
	if c.Type == referred.Type {
		c.Refers = referred
	}
}

func (d *Database) readGooseVersions(ctx context.Context, db *sql.DB) error {
	if !d.InFirstSchema("goose_db_version") {
		return nil
	}
	var version uint64
	return forEach(ctx, db, `SELECT version_id FROM goose_db_version WHERE version_id > 0`, []any{&version}, func() {
		d.GooseVersions = append(d.GooseVersions, version)
	})
}

func (d *Database) inspect(ctx context.Context, db *sql.DB, t *Table) error {
	for _, c := range t.Columns {
		var err error
		switch {
		case c.Type == Text:
			c.HasLineBreaks, err = c.hasSample(ctx, db, "value LIKE '%\n%'")
		case !d.IsPostgres && (c.Type == Date || c.Type == DateTime):
			err = c.findTimeFormat(ctx, db)
		}
		if err != nil {
			return err
		}
	}
	if d.IsPostgres || t.Other != "" {
		return nil
	}
	return t.findSQLiteFlaw(ctx, db)
}

// hasSample reports whether one of the column's first values meets a condition, in which it has the name value.
func (c *Column) hasSample(ctx context.Context, db *sql.DB, condition string) (bool, error) {
	sample := fmt.Sprintf("SELECT %s AS value FROM %s LIMIT %d", Quote(c.Name), Quote(c.Table.Name), sampledRows)
	var found bool
	err := db.QueryRowContext(ctx, "SELECT EXISTS (SELECT 1 FROM ("+sample+") AS sample WHERE "+condition+")").Scan(&found)
	return found, err
}

// forEach scans each row of a statement into the targets, and then calls use.
func forEach(ctx context.Context, db *sql.DB, statement string, targets []any, use func()) error {
	rows, err := db.QueryContext(ctx, statement)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	for rows.Next() {
		if err := rows.Scan(targets...); err != nil {
			return err
		}
		use()
	}
	return rows.Err()
}
