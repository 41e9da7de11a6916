package site

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"example.com/myapp/internal/sitetest"
)

// runCommand runs "myapp admin" with a DATABASE_URL, and returns its output with its log and its error, and its exit code.
func runCommand(t *testing.T, address, line string) (string, int) {
	t.Setenv("DATABASE_URL", address)
	out, err := os.Create(filepath.Join(t.TempDir(), "output"))
	sitetest.Must(t, err)
	stdout, stderr, logged := os.Stdout, os.Stderr, log.Writer()
	os.Stdout, os.Stderr = out, out
	log.SetOutput(out)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	failure := run(ctx, strings.Fields("admin "+line))
	os.Stdout, os.Stderr = stdout, stderr
	log.SetOutput(logged)

	sitetest.Must(t, out.Close())
	printed, err := os.ReadFile(out.Name())
	sitetest.Must(t, err)
	if code, ok := errors.AsType[exitCode](failure); ok || failure == nil {
		return string(printed), int(code)
	}
	return string(printed) + failure.Error(), 1
}

func wantCommand(t *testing.T, address, line string, code int, text string) {
	t.Helper()
	if out, got := runCommand(t, address, line); got != code || !strings.Contains(out, text) {
		t.Errorf("admin %s ends with %d, want %d and %q:\n%s", line, got, code, text, out)
	}
}

// stoppedApp has run once, and only its database is open. Commands then wait for no report of a process.
type stoppedApp struct {
	*App
	t *testing.T
}

func stoppedSite(t *testing.T, address string) stoppedApp {
	a, err := openApp(t.Context(), config{databaseURL: address})
	sitetest.Must(t, err)
	sitetest.Must(t, a.rt.Close())
	t.Cleanup(func() { sitetest.Must(t, a.close()) })
	return stoppedApp{App: a, t: t}
}

func (s stoppedApp) exec(statement string) {
	s.t.Helper()
	sitetest.Must(s.t, s.db.exec(s.t.Context(), statement))
}

func (s stoppedApp) count(table string) (count int) {
	s.t.Helper()
	sitetest.Must(s.t, s.db.QueryRow(`SELECT count(*) FROM `+table).Scan(&count))
	return count
}

func TestCommandWithoutADatabaseCreatesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	wantCommand(t, "", "problems", 1, "open DATABASE_URL")
	wantCommand(t, "", "grant ada@example.com", 1, "open DATABASE_URL")
	wantCommand(t, sitetest.EmptyDatabase(t), "problems", 1, "start the application once")
	wantCommand(t, "", "help", 0, "dead-letters")
	wantCommand(t, "", "--help", 0, "grant EMAIL")
	entries, err := os.ReadDir(".")
	sitetest.Must(t, err)
	sitetest.Want(t, "files", len(entries), 0)
}

func TestCommandsOfANewBuildWorkWithoutItsMigration(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := stoppedSite(t, address)
	s.exec(`DROP TABLE notes`) // which a live query reads
	s.exec(`DELETE FROM goose_db_version WHERE version_id = 2`)
	wantCommand(t, address, "status", 0, "until its server starts files=[002_notes.sql]")
	wantCommand(t, address, "grant -h", 1, "usage: admin grant")
	s.exec(`INSERT INTO users (id, email, created) VALUES ('1', 'ada@example.com', 0)`)
	for _, line := range []string{"runs check", "status", "doctor", "grant ada@example.com"} {
		wantCommand(t, address, line, 0, "")
	}
	sitetest.Want(t, "applied", s.count(`goose_db_version WHERE version_id = 2`), 0)
}

func TestCommandsInviteDisableAndEnableAUser(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := stoppedSite(t, address)
	wantCommand(t, address, "disable", 1, "usage: admin disable EMAIL")
	wantCommand(t, address, "disable ada@example.com", 1, "no user has registered")
	wantCommand(t, address, "invite ada", 1, "is no e-mail address")
	wantCommand(t, address, "invite ada@example.com", 0, "")
	wantCommand(t, address, "disable ada@example.com", 0, "")
	sitetest.Want(t, "disabled users", s.count(`users WHERE disabled`), 1)
	wantCommand(t, address, "invite ada@example.com", 1, `use "admin enable"`)
	wantCommand(t, address, "enable ada@example.com", 0, "")
	sitetest.Want(t, "invited users", s.count(`users WHERE invited_until > 0 AND NOT disabled`), 1)
}

func TestDoctorReportsDroppedTriggers(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	stoppedSite(t, address)
	wantCommand(t, address, "triggers --drop", 0, "dropped triggers on notes")
	wantCommand(t, address, "doctor", 0, "these tables have no triggers: notes")
	stoppedSite(t, address)
	wantCommand(t, address, "doctor", 0, "every table of a live query has its triggers")
}

func TestProblemsNamesAMigrationThatWaits(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := stoppedSite(t, address)
	const addUser = `INSERT INTO users (id, email, created) VALUES ($1, $1, 0)`
	long, err := s.db.BeginTx(t.Context(), nil)
	sitetest.Must(t, err)
	_, err = long.Exec(addUser, "ada")
	sitetest.Must(t, err)
	answer := "the migration 900_test.sql waits for the write lock"
	if isPostgres(address) {
		var pid int
		sitetest.Must(t, long.QueryRow(`SELECT pg_backend_pid()`).Scan(&pid))
		answer = fmt.Sprintf("900_test.sql waits for a lock on users of the session with pid %d,", pid)
	}
	files := withMigrations(t, "-- +goose Up\nCREATE TABLE invoices (owner text REFERENCES users);")
	migrated := make(chan error, 1)
	go func() { migrated <- migrate(t.Context(), address, files) }()

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for out := ""; !strings.Contains(out, answer); out, _ = runCommand(t, address, "problems") {
		if ctx.Err() != nil {
			t.Fatalf("admin problems prints:\n%s", out)
		}
		time.Sleep(time.Second)
	}
	if isPostgres(address) {
		sitetest.Must(t, s.db.exec(ctx, addUser, "ben"))
	}
	sitetest.Must(t, long.Commit())
	sitetest.Must(t, <-migrated)
	sitetest.Want(t, "invoices", s.count("invoices"), 0)
}

func TestMigrationThatArrivesLateIsApplied(t *testing.T) {
	address := sitetest.EmptyDatabase(t)
	s := stoppedSite(t, address)
	const later = "-- +goose Up\nCREATE TABLE colors (name text);"
	sitetest.Must(t, migrate(t.Context(), address, withMigrations(t, "", later)))
	sitetest.Must(t, migrate(t.Context(), address, withMigrations(t, "-- +goose Up\nCREATE TABLE tags (name text);", later)))
	sitetest.Want(t, "both tables", s.count("tags, colors"), 0)
}

func TestMigrationsRunInTheOrderOfTheirNumbersAndNotOfTheirNames(t *testing.T) {
	files := withMigrations(t, "-- +goose Up\nCREATE TABLE tags (name text);").(fstest.MapFS)
	files["migrations/20270102150405_color.sql"] = &fstest.MapFile{Data: []byte("-- +goose Up\nALTER TABLE tags ADD COLUMN color text;")}
	address := sitetest.EmptyDatabase(t)
	s := stoppedSite(t, address)
	sitetest.Must(t, migrate(t.Context(), address, files))
	sitetest.Want(t, "the new column", s.count("tags WHERE color = ''"), 0)
}

func TestSQLiteMigrationWithoutATransactionThatBreaksAForeignKeyFailsAtEachStart(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	addNote(openSiteOn(t, file).User("ada"), "Buy milk")
	for range 2 {
		err := migrate(t.Context(), file, withMigrations(t, "-- +goose NO TRANSACTION\n-- +goose Up\nDELETE FROM users;"))
		wantError(t, err, "900_test.sql")
		wantError(t, err, "refers to a missing row of users")
	}
	sitetest.Must(t, migrate(t.Context(), file, migrations)) // the earlier build still starts
}

func TestCommandTriesTheMailServerWithoutADatabase(t *testing.T) {
	t.Chdir(t.TempDir())
	server := startSMTP(t, nil)
	t.Setenv("MAIL_FROM", "hello@site.example")
	wantCommand(t, "", "help", 0, "test-mail EMAIL")
	wantCommand(t, "", "test-mail ada@example.com", 1, "SMTP_URL is not set")

	t.Setenv("SMTP_URL", "smtp://me:wrong-password@"+server.address)
	out, code := runCommand(t, "", "test-mail ada@example.com")
	if code != 1 || !strings.Contains(out, "535") || strings.Contains(out, "wrong-password") {
		t.Errorf("with a wrong password, the command ends with %d:\n%s", code, out)
	}

	t.Setenv("SMTP_URL", "smtp://me:secret@"+server.address)
	for _, line := range []string{"test-mail", "test-mail -h", "test-mail ada", "test-mail ada@example.com ben@example.com"} {
		wantCommand(t, "", line, 1, "usage: admin test-mail EMAIL")
	}
	wantCommand(t, "", "test-mail gone@example.com", 1, "no such user")
	wantCommand(t, "", "test-mail ada@example.com", 0, "has accepted")
	if len(server.received) != 1 {
		t.Fatalf("the server has %d e-mails, want 1", len(server.received))
	}
	sitetest.Want(t, "recipient", (<-server.received).recipient, "TO:<ada@example.com>")
}
