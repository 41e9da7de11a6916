// Package schema brings a database to the schema of this build, or refuses it. It decides for all drivers.
//
//	installation, err := schema.Ensure(ctx, connection, dialect)
//
// A driver embeds three kinds of files:
//
//   - migrations/0001 and 0002 create format 2. They are recorded in the table schema_migrations, where a release refuses every
//     version that it does not know.
//   - Later migrations may only add what earlier releases can ignore. They are recorded in additive_schema_migrations, where
//     unknown versions are accepted, so that a deploy can be rolled back.
//   - upgrade/format1.txt lists the tables of format 1, and upgrade/format1.sql turns them into those of format 2.
//
// A file that has been released never changes. On MySQL each statement of a migration commits by itself and installers take
// no lock, so each statement must be harmless if it runs again.
package schema

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"path"

	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// Conn is one connection to a database. Its methods put the store's prefix into the statements.
type Conn interface {
	// Exec runs a statement. If the dialect is Transactional, it also takes a whole script.
	Exec(ctx context.Context, text string) error
	// Query returns all rows of a statement as texts.
	Query(ctx context.Context, text string) ([][]string, error)
	// Catalog returns a row for each column and index of the tables that begin with the prefix: the table, the name, and the
	// kind. The kind is "index", "column", or "required" for a column that an INSERT cannot leave out.
	Catalog(ctx context.Context) ([][]string, error)
	// Change calls f, which changes the schema. If the dialect is Transactional, f runs in a transaction that excludes other
	// changes. An upgrade excludes other upgrades in every dialect, and has no time limit.
	Change(ctx context.Context, upgrade bool, f func(ctx context.Context) error) error
	// Now returns an SQL expression for the database's time in microseconds.
	Now() string
}

// RoutineCreator is a Conn whose schema has routines that are in no migration.
type RoutineCreator interface {
	// CreateRoutines creates those that are missing.
	CreateRoutines() error
}

// RoutineUpdater is a Conn that replaces routines of the migrations, which the store itself does not call.
type RoutineUpdater interface {
	// UpdateRoutines is called when the tables are complete. If the account may not replace a routine, it logs a warning.
	UpdateRoutines(ctx context.Context) error
}

// StepRunner is a Conn that has to prepare some statements of the upgrade, whose file cannot change.
type StepRunner interface {
	// RunStep is called instead of Exec for each statement of the upgrade. The dialect must be Transactional.
	RunStep(ctx context.Context, statement string) error
}

// Dialect describes a driver and one of its stores.
type Dialect struct {
	Files    fs.FS
	Identity string // distinguishes the store's tables from another program's tables with the same names
	Tables   string // what the name of a table begins with in a statement
	Prefix   string // what the name of a table or an index begins with in the catalog
	Logger   *slog.Logger

	NoUpgrade bool // Ensure changes nothing

	Qualifier string // stands before Prefix in a statement that an error suggests to an operator

	CreateVersions     string // creates the table schema_migrations if it is missing
	InstallationColumn string // of that table
	IgnoreDuplicate    string // ends an INSERT into a table of versions, if other installers may have written the same row
	TableOptions       string // end the statement that creates the table of additive versions
	Format1Version     int    // the highest version in a database of format 1

	Transactional bool // a rollback undoes changes to the schema
	NamesIndexes  bool // statements name indexes, and fail without them
}

// formatVersion is the last migration that schema_migrations records.
const formatVersion = 2

// The tables that record migrations, without the prefix.
const (
	versionsTable  = "schema_migrations"
	additionsTable = "additive_schema_migrations"
)

// migration is one file of the folder migrations. Its version is its position, counted from 1.
type migration struct{ name, script string }

// migrator is one call of Ensure.
type migrator struct {
	Dialect
	conn       Conn
	migrations []migration
	format1    layout
	heartbeats map[string]int64 // of the processes of format 1, when they were first seen
}

// Ensure installs, upgrades or completes the schema, and returns the random id that it got when it was installed. If nothing is
// missing, it needs no right to change tables. Any number of processes may call it at once.
//
// The error is a *Foreign if another program has created the table of versions. It wraps store.ErrSchemaTooNew for a later format.
func Ensure(ctx context.Context, conn Conn, d Dialect) (installation string, err error) {
	m := &migrator{Dialect: d, conn: conn, heartbeats: map[string]int64{}}
	if m.migrations, err = readMigrations(d.Files); err != nil {
		return "", err
	}
	listed, err := fs.ReadFile(d.Files, "upgrade/format1.txt")
	if err != nil {
		return "", err
	}
	m.format1 = listedLayout(string(listed))
	for {
		found, err := m.inspectUnlocked(ctx)
		switch {
		case err != nil:
			return "", err
		case d.NoUpgrade:
			return found.installation, m.checkUsable(ctx, found)
		case found.needsUpgrade():
			err = m.upgrade(ctx)
		case len(m.missing(found)) > 0:
			err = m.conn.Change(ctx, false, m.install)
		default:
			return found.installation, m.updateRoutines(ctx)
		}
		if err != nil {
			return "", err
		}
	}
}

// Operation names what Ensure does, for its errors.
func Operation(noUpgrade bool) string {
	if noUpgrade {
		return "check the schema"
	}
	return "install the schema"
}

// checkUsable refuses a database that does not have the current format. It accepts one that lacks only additive migrations, so that the
// commands of a new build work before its deploy.
func (m *migrator) checkUsable(ctx context.Context, found *state) error {
	switch {
	case found.version == 0 && !found.needsUpgrade():
		return fmt.Errorf("the database has no tables of Lockstep with prefix %s: check the address, or start the application once", m.Prefix)
	case found.version < formatVersion || found.needsUpgrade():
		return fmt.Errorf("the tables with prefix %s need an upgrade, and NoUpgrade is set: start this build of the application once", m.Prefix)
	}
	for _, version := range m.missing(found) {
		m.Logger.WarnContext(ctx, "the database lacks a migration of Lockstep: what needs it fails until this build of the application has started",
			"migration", m.migrations[version-1].name)
	}
	return nil
}

func readMigrations(files fs.FS) (list []migration, err error) {
	names, err := fs.Glob(files, "migrations/*.sql")
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		script, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		list = append(list, migration{path.Base(name), string(script)})
	}
	return list, nil
}

// missing returns the versions of the migrations that a database lacks, in their order.
func (m *migrator) missing(found *state) (versions []int) {
	for version := 1; version <= len(m.migrations); version++ {
		if !found.has(version) {
			versions = append(versions, version)
		}
	}
	return versions
}

// install runs and records the missing migrations.
func (m *migrator) install(ctx context.Context) error {
	found, err := m.inspectUnlocked(ctx) // another process may have been faster
	if err != nil || found.needsUpgrade() {
		return err
	}
	if err := m.createRoutines(); err != nil {
		return err
	}
	for _, version := range m.missing(found) {
		if err := m.apply(ctx, version); err != nil {
			return fmt.Errorf("%s: %w", m.migrations[version-1].name, err)
		}
	}
	return nil
}

func (m *migrator) createRoutines() error {
	if creator, ok := m.conn.(RoutineCreator); ok {
		return creator.CreateRoutines()
	}
	return nil
}

func (m *migrator) updateRoutines(ctx context.Context) error {
	if updater, ok := m.conn.(RoutineUpdater); ok {
		return updater.UpdateRoutines(ctx)
	}
	return nil
}

// apply runs and records one migration.
func (m *migrator) apply(ctx context.Context, version int) error {
	installation, err := mailbox.NewID()
	if err != nil {
		return err
	}
	createTable, record := m.CreateVersions, m.recordVersion(version, installation)
	if version > formatVersion {
		table := m.Tables + additionsTable
		createTable = "CREATE TABLE IF NOT EXISTS " + table + " (version BIGINT NOT NULL PRIMARY KEY, installed_at BIGINT NOT NULL) " + m.TableOptions
		record = fmt.Sprintf("INSERT INTO %s (version, installed_at) VALUES (%d, %s) %s", table, version, m.conn.Now(), m.IgnoreDuplicate)
	}
	texts := []string{createTable}
	if script := m.migrations[version-1].script; m.Transactional {
		texts = append(texts, script)
	} else {
		texts = append(texts, statements(script)...)
	}
	return m.exec(ctx, append(texts, record)...)
}

// recordVersion returns the statement that adds a row to schema_migrations. Only the installation of version 1 is ever read.
func (m *migrator) recordVersion(version int, installation string) string {
	return fmt.Sprintf("INSERT INTO %s (version, identity, %s, installed_at) VALUES (%d, '%s', '%s', %s) %s",
		m.Tables+versionsTable, m.InstallationColumn, version, m.Identity, installation, m.conn.Now(), m.IgnoreDuplicate)
}

// exec runs statements until one fails.
func (m *migrator) exec(ctx context.Context, texts ...string) error {
	for _, text := range texts {
		if err := m.conn.Exec(ctx, text); err != nil {
			return err
		}
	}
	return nil
}
