package site

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/jackc/pgx/v5/pgproto3"

	"example.com/myapp/internal/sitetest"
)

// serializableDatabase returns an empty database whose default isolation level is SERIALIZABLE, as SQLite's always is.
func serializableDatabase(t *testing.T) string {
	address := sitetest.EmptyDatabase(t)
	if isPostgres(address) {
		address += "&default_transaction_isolation=serializable"
	}
	return address
}

// withMigrations returns the application's migrations, followed by scripts.
func withMigrations(t *testing.T, scripts ...string) fs.FS {
	files := fstest.MapFS{}
	names, err := fs.Glob(migrations, "migrations/*.sql")
	sitetest.Must(t, err)
	for _, name := range names {
		content, err := migrations.ReadFile(name)
		sitetest.Must(t, err)
		files[name] = &fstest.MapFile{Data: content}
	}
	for i, script := range scripts {
		files[fmt.Sprintf("migrations/%d_test.sql", 900+i)] = &fstest.MapFile{Data: []byte(script)}
	}
	return files
}

// rebuildUsers follows the procedure of https://www.sqlite.org/lang_altertable.html#otheralter.
const rebuildUsers = `
CREATE TABLE new_users (
	id text PRIMARY KEY, email text NOT NULL UNIQUE, name text NOT NULL DEFAULT '' CHECK (length(name) < 99),
	password_hash text NOT NULL DEFAULT '', password_version integer NOT NULL DEFAULT 0, admin boolean NOT NULL DEFAULT false, created bigint NOT NULL,
	disabled boolean NOT NULL DEFAULT false, invited_until bigint NOT NULL DEFAULT 0
);
INSERT INTO new_users SELECT * FROM users;
DROP TABLE users;
ALTER TABLE new_users RENAME TO users;
`

const rebuildNotes = `
CREATE TABLE new_notes (id text PRIMARY KEY, owner text NOT NULL REFERENCES users ON DELETE CASCADE, created bigint NOT NULL, text text NOT NULL);
INSERT INTO new_notes SELECT * FROM notes;
DROP TABLE notes;
ALTER TABLE new_notes RENAME TO notes;
`

func TestSQLiteRebuildKeepsNotesAndSessions(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	s := openSiteOn(t, file)
	ada := s.User("ada")
	addNote(ada, "Buy milk")

	sitetest.Must(t, migrate(t.Context(), file, withMigrations(t,
		"-- +goose NO TRANSACTION\n-- +goose Up\nPRAGMA foreign_keys=OFF;\nBEGIN;"+rebuildUsers+"PRAGMA foreign_key_check;\nCOMMIT;\nPRAGMA foreign_keys=ON;",
		"-- +goose Up"+rebuildUsers,
		"-- +goose Up\nPRAGMA foreign_keys=OFF;"+rebuildUsers+rebuildNotes+"PRAGMA foreign_keys=ON;",
	)))
	sitetest.Want(t, "rebuilt", s.Count(`sqlite_schema WHERE name = 'users' AND sql LIKE '%CHECK%'`), 1)
	sitetest.Want(t, "notes", s.Count("notes"), 1)
	sitetest.Want(t, "the note in ada's session", ada.Get("/notes").Text("li span"), "Buy milk")

	openSiteOn(t, file)
	sitetest.Want(t, "the next start installs the triggers", s.Count(`sqlite_schema WHERE type = 'trigger' AND tbl_name = 'notes'`) > 0, true)
	s.Exec(`DELETE FROM users`)
	sitetest.Want(t, "notes of a deleted user", s.Count("notes"), 0)
}

func TestSQLiteMigrationThatBreaksAForeignKeyIsRolledBack(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	s := openSiteOn(t, file)
	addNote(s.User("ada"), "Buy milk")
	err := migrate(t.Context(), file, withMigrations(t, "-- +goose Up\nDELETE FROM users;"))
	wantError(t, err, "900_test.sql")
	wantError(t, err, "refers to a missing row of users")
	sitetest.Want(t, "users", s.Count("users"), 1)
}

func TestMigrationWithoutAStatementWaits(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := openSiteOn(t, address)
	for _, script := range []string{"", "-- +goose Up\n\n-- later\n", "-- +goose Up\nCREATE TABLE tags (name text);"} {
		sitetest.Must(t, migrate(t.Context(), address, withMigrations(t, script)))
	}
	sitetest.Want(t, "tags", s.Count("tags"), 0)
	sitetest.Must(t, migrate(t.Context(), address, migrations)) // an earlier build starts after a rollback
}

func TestFileThatGooseWouldSkipStopsTheStart(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	with := func(name string) fs.FS {
		files := withMigrations(t).(fstest.MapFS)
		files["migrations/"+name] = &fstest.MapFile{Data: []byte("-- +goose Up\nCREATE TABLE tags (name text);")}
		return files
	}
	for name := range strings.FieldsSeq("add_link.sql 20270104000000-add-color.sql 000_a.sql 901_a.SQL 901_a.slq 901_a.txt 901-a 901.sql old/901_a.sql") {
		err := migrate(t.Context(), address, with(name))
		for _, text := range []string{"migrations/" + name, "rename", "move"} {
			wantError(t, err, text)
		}
	}
	for name := range strings.FieldsSeq("README.md 901_a.sql~ 901_a.sql.orig helper.go 901_a.sql") {
		sitetest.Must(t, migrate(t.Context(), address, with(name)))
	}
	sitetest.Want(t, "tags", openSiteOn(t, address).Count("tags"), 0)
}

func TestRowWithoutItsParentStopsNoMigration(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	s := openSiteOn(t, file)
	addNote(s.User("ada"), "Buy milk")
	other, err := sql.Open("sqlite", file+"?_pragma=busy_timeout(20000)") // with foreign keys off
	sitetest.Must(t, err)
	_, err = other.Exec(`DELETE FROM users`)
	sitetest.Must(t, errors.Join(err, other.Close()))
	sitetest.Must(t, migrate(t.Context(), file, withMigrations(t, "-- +goose Up"+rebuildNotes)))
	sitetest.Want(t, "notes", s.Count("notes"), 1)
}

func TestSettingOfAMigrationDoesNotReachTheNext(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	if !isPostgres(address) {
		t.Skip("TEST_DATABASE_URL is not set")
	}
	sitetest.Must(t, migrate(t.Context(), address, withMigrations(t,
		"-- +goose Up\nSET statement_timeout = 54321;",
		"-- +goose Up\nCREATE TABLE limits AS SELECT current_setting('statement_timeout') AS value;",
	)))
	sitetest.Want(t, "files with the limit", openSiteOn(t, address).Count("limits WHERE value = '54321ms'"), 0)
}

func TestProcessesThatStartTogetherMigrateOnce(t *testing.T) {
	address := serializableDatabase(t)
	sitetest.Must(t, migrate(t.Context(), address, migrations)) // on an empty database, goose's own retries keep the processes apart
	scripts := []string{"-- +goose Up\nCREATE TABLE runs (n integer);", "-- +goose Up\nINSERT INTO runs VALUES (1);"}
	if isPostgres(address) {
		scripts[0] += "\nSELECT pg_sleep(0.3);"
		scripts = append(scripts, "-- +goose NO TRANSACTION\n-- +goose Up\nCREATE INDEX CONCURRENTLY runs_by_n ON runs (n);")
	}
	files := withMigrations(t, scripts...)
	var starting sync.WaitGroup
	for range 4 {
		starting.Go(func() { sitetest.Want(t, "migrate", migrate(t.Context(), address, files), nil) })
	}
	starting.Wait()
	sitetest.Want(t, "runs", openSiteOn(t, address).Count("runs"), 1)
}

func TestApplicationsStartTogether(t *testing.T) {
	address := serializableDatabase(t)
	var starting sync.WaitGroup
	for range 4 {
		starting.Go(func() {
			a, err := openApp(t.Context(), config{databaseURL: address})
			sitetest.Want(t, "open", err, nil)
			if err == nil {
				sitetest.Want(t, "close", a.close(), nil)
			}
		})
	}
	starting.Wait()
	addNote(openSiteOn(t, address).User("ada"), "Buy milk")
}

func TestPostgreSQLAddressMayHaveAPoolSizeAndAStandbyFirst(t *testing.T) {
	if os.Getenv("TEST_DATABASE_URL") == "" {
		t.Skip("TEST_DATABASE_URL is not set")
	}
	address, err := url.Parse(sitetest.EmptyDatabase(t))
	sitetest.Must(t, err)
	address.Host = startStandby(t, address.Host) + "," + address.Host
	address.RawQuery += "&pool_max_conns=2&sslmode=disable"
	s := openSiteOn(t, address.String())
	addNote(s.User("ada"), "Buy milk")
	sitetest.Want(t, "connections", s.db.Stats().MaxOpenConnections, 2)
}

// startStandby returns the address of a proxy whose sessions on the primary are read-only, as those of a standby are.
func startStandby(t *testing.T, primary string) string {
	if !strings.Contains(primary, ":") {
		primary += ":5432"
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	sitetest.Must(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go forwardReadOnly(client, primary)
		}
	}()
	return listener.Addr().String()
}

func forwardReadOnly(client net.Conn, primary string) {
	defer func() { _ = client.Close() }()
	first, _ := pgproto3.NewBackend(client, client).ReceiveStartupMessage()
	startup, ok := first.(*pgproto3.StartupMessage)
	if !ok {
		return
	}
	startup.Parameters["default_transaction_read_only"] = "on"
	encoded, err := startup.Encode(nil)
	if err != nil {
		return
	}
	server, err := net.Dial("tcp", primary)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, io.MultiReader(bytes.NewReader(encoded), client))
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}
