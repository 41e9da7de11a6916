package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"flag"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"example.com/myapp/internal/table"
)

// Each test has several connections, and PostgreSQL allows 100 by default. So fewer tests run at once there, unless you pass -parallel.
func init() {
	if os.Getenv("TEST_DATABASE_URL") != "" {
		testing.Init()
		_ = flag.Set("test.parallel", "3") // Init has defined the flag
	}
}

// original is the database that the tests copy. The first test that needs it migrates it.
var original struct {
	once sync.Once

	content []byte  // of the SQLite file
	name    string  // of the PostgreSQL database
	server  *sql.DB // with one connection, whose application_name is that name
}

// migratedDatabase returns the address of a new database with all tables and triggers. It is a copy, because that is faster than the
// migrations. If there can be no copy, it returns an empty database, which the application then migrates.
func migratedDatabase(t *testing.T) string {
	address := os.Getenv("TEST_DATABASE_URL")
	switch {
	case inBubble():
		return emptyDatabase(t)
	case address == "":
		return copyOfSQLite(t)
	}
	return copyOfPostgres(t, address)
}

func copyOfSQLite(t *testing.T) string {
	original.once.Do(func() {
		file := emptyDatabase(t)
		must(t, prepareOriginal(t, file))
		content, err := os.ReadFile(file)
		must(t, err)
		original.content = content
	})
	if original.content == nil {
		return emptyDatabase(t)
	}
	file := filepath.Join(t.TempDir(), "app.db")
	must(t, os.WriteFile(file, original.content, 0o600))
	return file
}

func copyOfPostgres(t *testing.T, address string) string {
	original.once.Do(func() {
		if err := createOriginalOnPostgres(t, address); err != nil {
			t.Log("each test migrates a schema of its own, because there is no database to copy:", err)
		}
	})
	if original.name == "" {
		return emptyDatabase(t)
	}
	name := original.name + "_" + strings.ToLower(rand.Text()[:10])
	_, err := original.server.Exec(`CREATE DATABASE ` + name + ` TEMPLATE ` + original.name)
	must(t, err)
	t.Cleanup(func() {
		_, err := original.server.Exec(`DROP DATABASE ` + name + ` WITH (FORCE)`)
		must(t, err)
	})
	return addressOfDatabase(t, address, name)
}

// createOriginalOnPostgres needs the right to create databases. The original stays after the tests, and the next run drops it.
func createOriginalOnPostgres(t *testing.T, address string) error {
	name := "lockstep_copy_" + strings.ToLower(rand.Text())
	server, err := sql.Open("pgx", address)
	if err != nil {
		return err
	}
	server.SetMaxOpenConns(1)
	if _, err := server.Exec(`SET application_name = ` + name); err != nil {
		return err
	}
	if err := dropDatabasesOfEndedRuns(t.Context(), server); err != nil {
		return err
	}
	if _, err := server.Exec(`CREATE DATABASE ` + name); err != nil {
		return err
	}
	if err := prepareOriginal(t, withExistingTables(t, addressOfDatabase(t, address, name))); err != nil {
		return err
	}
	original.name, original.server = name, server
	return nil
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

// prepareOriginal applies the migrations, and then opens the application once, which installs the triggers.
func prepareOriginal(t *testing.T, address string) error {
	logToTest(t)
	db, err := openDatabase(t.Context(), address)
	if err != nil {
		return err
	}
	a, _ := openAppForTest(t, address)
	return errors.Join(a.close(), db.close())
}

// addressOfDatabase returns the address of another database on the same server.
func addressOfDatabase(t *testing.T, address, name string) string {
	parsed, err := url.Parse(address)
	must(t, err)
	query := parsed.Query()
	for _, parameter := range []string{"dbname", "database", "search_path"} {
		query.Del(parameter)
	}
	parsed.Path, parsed.RawQuery = name, query.Encode()
	return parsed.String()
}
