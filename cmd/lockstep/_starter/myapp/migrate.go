package main

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"regexp"
	"time"

	"github.com/pressly/goose/v3"
	goosedb "github.com/pressly/goose/v3/database"

	"github.com/lockstep-go/lockstep/runtime/store/sqlite"

	"example.com/myapp/internal/table"
)

//go:embed migrations
var migrations embed.FS

// migrationLock is the id of the advisory lock on PostgreSQL. Any number works that no other lock in the database has.
const migrationLock = 7_461_820_395

// statementLine matches a line that is neither blank nor a comment.
var statementLine = regexp.MustCompile(`(?m)^\s*[^\s-]`)

// migrate applies the files in the folder migrations that the database has not seen. Processes that start together do so one after another.
func migrate(ctx context.Context, address string, files fs.FS) error {
	if isPostgres(address) {
		return migratePostgres(ctx, address, files)
	}
	return migrateSQLite(ctx, address, files)
}

func migratePostgres(ctx context.Context, address string, files fs.FS) (err error) {
	pool, err := postgresPool(address)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, pool.Close()) }()
	pool.SetMaxOpenConns(3) // for the lock, for goose, and for a migration in Go

	lock, err := lockPostgres(ctx, pool)
	if err != nil {
		return fmt.Errorf("wait for other processes: %w", err)
	}
	defer rollBack(lock)

	if _, err := pool.ExecContext(ctx, table.CreateFold); err != nil {
		return fmt.Errorf("create the function fold, which needs a database in UTF-8 and a server with ICU: %w", err)
	}
	versions, err := goosedb.NewStore(goosedb.DialectPostgres, goose.DefaultTablename)
	if err != nil {
		return err
	}
	return applyPending(ctx, pool, versions, files)
}

// lockPostgres returns a transaction that holds the migration lock. Unlike the lock of a session, this works behind PgBouncer. It polls,
// because CREATE INDEX CONCURRENTLY in another process would wait for a statement that waits for the lock.
func lockPostgres(ctx context.Context, pool *sql.DB) (*sql.Tx, error) {
	for {
		tx, err := pool.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
		if err != nil {
			return nil, err
		}
		locked, err := tryLock(ctx, tx)
		if err == nil && locked {
			return tx, nil
		}
		rollBack(tx)
		if err != nil {
			return nil, err
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func tryLock(ctx context.Context, tx *sql.Tx) (bool, error) {
	var locked bool
	err := tx.QueryRowContext(ctx, `SELECT pg_try_advisory_xact_lock($1)`, migrationLock).Scan(&locked)
	if err != nil {
		return false, err
	}
	// The transaction is idle for as long as the migrations take.
	_, err = tx.ExecContext(ctx, `SET LOCAL idle_in_transaction_session_timeout = 0`)
	return locked, err
}

func migrateSQLite(ctx context.Context, address string, files fs.FS) (err error) {
	file, err := sqlite.File(address)
	if err != nil {
		return err
	}

	// The lock is a transaction on an empty database beside the real one.
	lockPool, err := sqlitePool(file+".migrating", "busy_timeout(600000)")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lockPool.Close()) }()
	lock, err := lockPool.BeginTx(ctx, nil)
	if err != nil {
		return fmt.Errorf("wait for other processes: %w", err)
	}
	defer rollBack(lock)

	// SQLite changes a column by replacing its table. With foreign keys on, DROP TABLE would delete all rows that refer to the table.
	pool, err := sqlitePool(file, "foreign_keys(off)", "busy_timeout(5000)")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, pool.Close()) }()
	pool.SetMaxIdleConns(0) // each migration gets a new connection, because the previous one may have turned foreign keys on

	versions, err := goosedb.NewStore(goosedb.DialectSQLite3, goose.DefaultTablename)
	if err != nil {
		return err
	}
	return applyPending(ctx, pool, foreignKeyChecker{versions}, files)
}

// foreignKeyChecker makes a migration on SQLite fail if it leaves a row that refers to a missing one.
type foreignKeyChecker struct {
	goosedb.Store
}

// Insert records a migration as applied. goose calls it in the migration's transaction, which an error rolls back.
func (c foreignKeyChecker) Insert(ctx context.Context, tx goosedb.DBTxConn, request goosedb.InsertRequest) error {
	var table, parent string
	err := tx.QueryRowContext(ctx, `SELECT "table", parent FROM pragma_foreign_key_check`).Scan(&table, &parent)
	if errors.Is(err, sql.ErrNoRows) {
		return c.Store.Insert(ctx, tx, request)
	}
	if err != nil {
		return fmt.Errorf("check the foreign keys: %w", err)
	}
	return fmt.Errorf("a row of %s refers to a missing row of %s; ON DELETE CASCADE has no effect in a migration", table, parent)
}

func applyPending(ctx context.Context, pool *sql.DB, versions goosedb.Store, files fs.FS) error {
	folder, err := fs.Sub(files, "migrations")
	if err != nil {
		return err
	}
	unwritten, err := findUnwritten(folder)
	if err != nil {
		return err
	}
	provider, err := goose.NewProvider(goose.DialectCustom, pool, folder, goose.WithStore(versions), goose.WithExcludeNames(unwritten))
	if err != nil {
		return err
	}
	for {
		result, err := provider.UpByOne(ctx)
		if errors.Is(err, goose.ErrNoNextVersion) {
			return nil
		}
		if partial, ok := errors.AsType[*goose.PartialError](err); ok {
			return fmt.Errorf("%s: %w", partial.Failed.Source.Path, partial.Err)
		}
		if err != nil {
			return err
		}
		slog.Info("applied a migration", "file", result.Source.Path)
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
		if !statementLine.Match(script) {
			unwritten = append(unwritten, name)
		}
	}
	return unwritten, nil
}
