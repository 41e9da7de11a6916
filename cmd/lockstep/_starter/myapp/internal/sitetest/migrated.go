package sitetest

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"
)

// Each test has several connections, and PostgreSQL allows 100 by default. So fewer tests run at once there, unless you pass -parallel.
func init() {
	if os.Getenv("TEST_DATABASE_URL") != "" {
		testing.Init()
		_ = flag.Set("test.parallel", "3") // Init has defined the flag
	}
}

// migratedOriginal is the database that the tests copy. The first test that needs it migrates it.
var migratedOriginal struct {
	once sync.Once

	content []byte  // of the SQLite file
	name    string  // of the PostgreSQL database
	server  *sql.DB // with one connection, whose application_name is that name
}

// MigratedDatabase returns the address of a new database with all tables and triggers. It is a copy, because that is faster than the
// migrations. If there can be no copy, it returns an empty database, which the application then migrates.
func MigratedDatabase(t *testing.T, app App) string {
	address := os.Getenv("TEST_DATABASE_URL")
	switch {
	case InBubble():
		return EmptyDatabase(t)
	case address == "":
		return copyOfSQLite(t, app)
	case !sqldb.IsPostgres(address):
		t.Fatal("TEST_DATABASE_URL must be empty, or a URL that begins with postgres://")
	}
	return copyOfPostgres(t, app, address)
}

func copyOfSQLite(t *testing.T, app App) string {
	migratedOriginal.once.Do(func() {
		file := EmptyDatabase(t)
		Must(t, prepareOriginal(t, app, file))
		content, err := os.ReadFile(file)
		Must(t, err)
		migratedOriginal.content = content
	})
	if migratedOriginal.content == nil {
		return EmptyDatabase(t)
	}
	file := filepath.Join(t.TempDir(), "app.db")
	Must(t, os.WriteFile(file, migratedOriginal.content, 0o600))
	return file
}

func copyOfPostgres(t *testing.T, app App, address string) string {
	migratedOriginal.once.Do(func() {
		if err := createOriginalOnPostgres(t, app, address); err != nil {
			t.Log("each test migrates a schema of its own, because there is no database to copy:", err)
		}
	})
	if migratedOriginal.name == "" {
		return EmptyDatabase(t)
	}
	name := migratedOriginal.name + "_" + strings.ToLower(rand.Text()[:10])
	_, err := migratedOriginal.server.Exec(`CREATE DATABASE ` + name + ` TEMPLATE ` + migratedOriginal.name)
	Must(t, err)
	t.Cleanup(func() {
		_, err := migratedOriginal.server.Exec(`DROP DATABASE ` + name + ` WITH (FORCE)`)
		Must(t, err)
	})
	return addressOfDatabase(t, address, name)
}

// createOriginalOnPostgres needs the right to create databases. The original stays after the tests, and the next run drops it.
func createOriginalOnPostgres(t *testing.T, app App, address string) error {
	name := "lockstep_copy_" + strings.ToLower(rand.Text())
	server, err := sql.Open("pgx", address)
	if err != nil {
		return err
	}
	server.SetMaxOpenConns(1)
	if _, err := server.Exec(`SET application_name = ` + name); err != nil {
		return err
	}
	if err := errors.Join(dropDatabasesOfEndedRuns(t.Context(), server), checkIsLikeANewDatabase(server)); err != nil {
		return err
	}
	if _, err := server.Exec(`CREATE DATABASE ` + name); err != nil {
		return err
	}
	address = addressOfDatabase(t, address, name)
	if err := checkLeadsTo(address, name); err != nil {
		return err
	}
	if err := createExistingTables(t.Context(), address); err != nil {
		return err
	}
	if err := prepareOriginal(t, app, address); err != nil {
		return err
	}
	migratedOriginal.name, migratedOriginal.server = name, server
	return nil
}

// checkIsLikeANewDatabase returns an error if tests could have other results in a new database than in this one.
func checkIsLikeANewDatabase(db *sql.DB) error {
	var differs bool
	err := db.QueryRow(`
		SELECT count(DISTINCT (encoding, datcollate, datctype, to_jsonb(d)->'daticulocale', to_jsonb(d)->'datlocale')) > 1
			OR EXISTS (SELECT FROM pg_extension WHERE extname <> 'plpgsql')
			OR EXISTS (SELECT FROM pg_settings WHERE source IN ('database', 'database user'))
		FROM pg_database d WHERE datname IN (current_database(), 'template1')`).Scan(&differs)
	if differs {
		return errors.New("the database in TEST_DATABASE_URL has extensions, settings or a locale of its own")
	}
	return err
}

// checkLeadsTo returns an error unless an address reaches the database with this name. A pooler may lead each name to the same database.
func checkLeadsTo(address, name string) error {
	db, err := sql.Open("pgx", address)
	if err != nil {
		return err
	}
	var reached string
	if err = db.QueryRow(`SELECT current_database()`).Scan(&reached); err == nil && reached != name {
		err = fmt.Errorf("the address of the database %s leads to %s", name, reached)
	}
	return errors.Join(err, db.Close())
}

func dropDatabasesOfEndedRuns(ctx context.Context, server *sql.DB) error {
	type row struct {
		Name string `db:"datname"`
	}
	ended, err := table.ReadAll[row](ctx, server, `
		SELECT datname FROM pg_database d
		WHERE datname ~ '^lockstep_copy_[a-z2-7]{26}(_[a-z2-7]{10})?$' AND pg_get_userbyid(datdba) = current_user
			AND NOT EXISTS (SELECT 1 FROM pg_stat_activity WHERE application_name = left(d.datname, 40))`)
	for _, database := range ended {
		_, dropErr := server.ExecContext(ctx, `DROP DATABASE IF EXISTS `+database.Name)
		err = errors.Join(err, dropErr)
	}
	return err
}

// prepareOriginal opens the application once, which applies the migrations and installs the triggers.
func prepareOriginal(t *testing.T, app App, address string) error {
	if _, err := app.Open(t.Context(), Folder(), address, t.TempDir(), false, func(_, _, _ string) {}); err != nil {
		return err
	}
	return app.Close()
}

// addressOfDatabase returns the address of another database on the same server.
func addressOfDatabase(t *testing.T, address, name string) string {
	parsed, err := url.Parse(address)
	Must(t, err)
	query := parsed.Query()
	for _, parameter := range []string{"dbname", "database", "search_path"} {
		query.Del(parameter)
	}
	parsed.Path, parsed.RawQuery = "/"+name, query.Encode()
	return parsed.String()
}
