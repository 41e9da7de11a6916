package site

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/pressly/goose/v3"

	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/value"
)

// gooseTableName is where goose notes the migrations that it has applied.
const gooseTableName = goose.DefaultTablename

// statementLine matches a line that is neither blank nor a comment.
var statementLine = regexp.MustCompile(`(?m)^\s*[^\s-]`)

// postgresLine matches a statement that only PostgreSQL runs, such as "-- postgres: CREATE INDEX …;". The keyword in capitals and the
// semicolon distinguish it from a remark.
var postgresLine = regexp.MustCompile(`(?m)^[ \t]*-- postgres: +((?:CREATE|ALTER|DROP|ANALYZE)\b.*;[ \t]*(?:--.*)?\r?)$`)

// postgresAttempt also matches a line that is probably meant as a postgresLine.
var postgresAttempt = regexp.MustCompile(`(?im)^[ \t]*-- *postgres(?:ql)?: *(?:create|alter|drop|analyze|insert|update|delete)\b`)

// dropChecksLine matches a line such as "-- drop checks: memberships.role". No statement does that on both databases.
var dropChecksLine = regexp.MustCompile(`(?m)^-- drop checks: (\w+)\.(\w+)[ \t\r]*$`)

// meantAsMigration matches the name of a file with SQL, and not that of an editor's backup.
var meantAsMigration = regexp.MustCompile(`(?i)\.(p|pg)?sql(\.txt)?$|^\d[\w -]*(\.txt|\.[sql]+)?$`)

// nameIsTaken matches the errors of both databases for a table that exists.
var nameIsTaken = regexp.MustCompile(`(?:table|relation) \S+ already exists`)

// migrate applies the files in the folder migrations that the database has not seen. Processes that start together do so one after another.
// On PostgreSQL, a migration that waits for a lock gives way to the running site, and sqldb.Migrate calls the function again.
func migrate(ctx context.Context, address string, files fs.FS) error {
	if err := checkMigrationNames(files); err != nil {
		return err
	}
	return sqldb.Migrate(ctx, address, func(ctx context.Context, pool *sql.DB) error {
		if err := table.Prepare(ctx, pool, value.Locale); err != nil {
			return err
		}
		if !isPostgres(address) {
			return applyPending(ctx, pool, goose.DialectSQLite3, files)
		}
		return applyPending(ctx, pool, goose.DialectPostgres, postgresFiles{files})
	})
}

// checkMigrationNames returns an error that names the files which goose would skip without a word.
func checkMigrationNames(files fs.FS) error {
	var skipped []string
	err := fs.WalkDir(files, "migrations", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !meantAsMigration.MatchString(entry.Name()) {
			return err
		}
		if _, err := goose.NumericComponent(name); err != nil || path.Dir(name) != "migrations" {
			skipped = append(skipped, name)
		}
		return nil
	})
	if err != nil || len(skipped) == 0 {
		return err
	}
	return fmt.Errorf("these files would never be applied: %s. To apply one, rename it like migrations/%s_add_link.sql. "+
		"If it is no migration, or the database has its changes already, move it out of that folder",
		strings.Join(skipped, ", "), time.Now().UTC().Format("20060102150405"))
}

func applyPending(ctx context.Context, pool *sql.DB, dialect goose.Dialect, files fs.FS) error {
	folder, err := fs.Sub(files, "migrations")
	if err != nil {
		return err
	}
	unwritten, err := findUnwritten(folder)
	if err != nil {
		return err
	}
	// A migration from another branch may arrive after one with a higher number.
	provider, err := goose.NewProvider(dialect, pool, folder, goose.WithAllowOutofOrder(true), goose.WithExcludeNames(unwritten))
	if err != nil {
		return err
	}
	all, err := provider.Status(ctx)
	if err != nil {
		return err
	}
	slices.SortFunc(all, func(a, b *goose.MigrationStatus) int { return cmp.Compare(a.Source.Version, b.Source.Version) })
	for _, migration := range all {
		if migration.State != goose.StatePending {
			continue
		}
		warnOfSkippedLines(folder, migration.Source.Path)
		if err := dropChecks(ctx, pool, folder, migration.Source.Path); err != nil {
			return fmt.Errorf("%s: %w", migration.Source.Path, err)
		}
		// This comment gives sqldb.Migrate the name for the log and for "admin problems".
		if _, err := pool.ExecContext(ctx, "-- migration: "+migration.Source.Path); err != nil {
			return err
		}
		result, err := provider.ApplyVersion(ctx, migration.Source.Version, true)
		if partial, ok := errors.AsType[*goose.PartialError](err); ok {
			return fmt.Errorf("%s: %w%s", partial.Failed.Source.Path, partial.Err, adviceFor(partial.Err))
		}
		if err != nil {
			return err
		}
		slog.Info("applied a migration", "file", result.Source.Path)
	}
	return nil
}

// dropChecks follows each dropChecksLine of a migration, before its statements and in a transaction of its own. It can be repeated.
func dropChecks(ctx context.Context, pool *sql.DB, folder fs.FS, name string) error {
	script, _ := fs.ReadFile(folder, name) // a migration in Go has no such file
	for _, line := range dropChecksLine.FindAllStringSubmatch(string(script), -1) {
		if _, err := pool.ExecContext(ctx, "-- migration: "+name); err != nil {
			return err
		}
		if err := sqldb.DropChecks(ctx, pool, line[1], line[2]); err != nil {
			return err
		}
	}
	return nil
}

// adviceFor explains the error of a migration that meets a table of another program, or drops a team's reference on SQLite.
func adviceFor(err error) string {
	if strings.Contains(err.Error(), "in foreign key definition") {
		return "; SQLite cannot drop a column whose foreign key has two columns, so keep it, and empty it: " +
			"ALTER TABLE … ALTER COLUMN … DROP NOT NULL; UPDATE … SET … = NULL;"
	}
	if !nameIsTaken.MatchString(err.Error()) {
		return ""
	}
	return "; the database keeps what it has under that name, so choose another name in the migration and in the code, " +
		"or, if this is the first start on PostgreSQL, " + ownSchemaAdvice
}

// warnOfPendingMigrations explains why a command may miss tables and triggers. It does not ask goose, which would create its table.
func warnOfPendingMigrations(ctx context.Context, pool *sql.DB) {
	entries, _ := migrations.ReadDir("migrations") // the folder is in the program
	var pending []string
	for _, entry := range entries {
		version, err := goose.NumericComponent(entry.Name())
		if err != nil {
			continue
		}
		err = pool.QueryRowContext(ctx, `SELECT version_id FROM `+gooseTableName+` WHERE version_id = $1`, version).Scan(&version)
		if errors.Is(err, sql.ErrNoRows) {
			pending = append(pending, entry.Name())
		}
	}
	if len(pending) > 0 {
		slog.Warn("this build has pending migrations, so its new tables and triggers are missing until its server starts", "files", pending)
	}
}

// findUnwritten returns the migrations that have no statement yet. They must not count as applied, because "make dev" restarts the
// program as soon as an editor creates a file.
func findUnwritten(folder fs.FS) ([]string, error) {
	names, err := fs.Glob(folder, "*.sql")
	if err != nil {
		return nil, err
	}
	var unwritten []string
	for _, name := range names {
		script, err := fs.ReadFile(folder, name)
		if err != nil {
			return nil, err
		}
		if !statementLine.Match(script) && !postgresLine.Match(script) && !dropChecksLine.Match(script) {
			unwritten = append(unwritten, name)
		}
	}
	return unwritten, nil
}

func warnOfSkippedLines(folder fs.FS, name string) {
	script, _ := fs.ReadFile(folder, name) // a migration in Go has no such file
	if postgresAttempt.Match(postgresLine.ReplaceAll(script, nil)) {
		slog.Warn(`a line for PostgreSQL stays a comment: it needs "-- postgres: ", then CREATE, ALTER, DROP or ANALYZE, and ";" on that line`, "file", name)
	}
}

// postgresFiles are migrations in which each postgresLine is no longer a comment.
type postgresFiles struct{ fs.FS }

func (p postgresFiles) Open(name string) (fs.File, error) {
	file, err := p.FS.Open(name)
	if err != nil || path.Ext(name) != ".sql" {
		return file, err
	}
	script, err := io.ReadAll(file)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return changedFile{file, bytes.NewReader(postgresLine.ReplaceAll(script, []byte("$1")))}, nil
}

// changedFile is a file with another content.
type changedFile struct {
	fs.File
	content io.Reader
}

func (f changedFile) Read(buffer []byte) (int, error) { return f.content.Read(buffer) }
