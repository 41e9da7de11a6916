package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// database has the application's connections, and Lockstep's connections to the same database.
type database struct {
	*sql.DB
	store store.Store
}

func isPostgres(address string) bool {
	return strings.HasPrefix(address, "postgres://") || strings.HasPrefix(address, "postgresql://")
}

// openDatabase opens a PostgreSQL database or a SQLite file, and applies the migrations. The caller closes it.
func openDatabase(ctx context.Context, address string) (*database, error) {
	open := openSQLite
	if isPostgres(address) {
		open = openPostgres
	}
	db, err := open(ctx, address)
	if err != nil {
		return nil, fmt.Errorf("open DATABASE_URL: %w", err)
	}
	if err := migrate(ctx, address, migrations); err != nil {
		return nil, errors.Join(fmt.Errorf("migrate: %w", err), db.close())
	}
	return db, nil
}

func (db *database) close() error {
	return errors.Join(db.store.Close(), db.Close())
}

// transact calls work in a transaction, which commits unless work returns an error. The isolation level is fixed, because stricter
// ones make concurrent transactions fail. The function of web.Write has a transaction already, and must not call transact.
func (db *database) transact(ctx context.Context, work func(*sql.Tx) error) error {
	tx, err := db.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	if err != nil {
		return err
	}
	defer rollBack(tx)
	if err := work(tx); err != nil {
		return err
	}
	return tx.Commit()
}

// transactWithJobs calls work in a transaction like that of web.Write. Jobs that work enqueues with its context commit with its rows.
// After a conflict with another transaction, work runs again.
func (a *app) transactWithJobs(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	_, err := a.rt.WriteRows(ctx, store.RowsWrite{
		SQL: true,
		Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			return json.RawMessage("null"), work(ctx, tx.(*sql.Tx))
		},
	})
	return err
}

// exec runs one statement with the isolation level of transact.
func (db *database) exec(ctx context.Context, statement string, args ...any) error {
	return db.transact(ctx, func(tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, statement, args...)
		return err
	})
}

// rollBack ends a transaction unless it has committed. If that fails, the database discards the transaction with its connection.
func rollBack(tx *sql.Tx) {
	_ = tx.Rollback()
}

func openPostgres(ctx context.Context, address string) (*database, error) {
	lockstepStore, err := postgres.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	pool, err := postgresPool(address)
	if err != nil {
		return nil, errors.Join(err, lockstepStore.Close())
	}
	return &database{DB: pool, store: lockstepStore}, nil
}

// postgresPool reads the address as Lockstep does: pool_max_conns sets the size, and of several hosts it uses the one that accepts writes.
func postgresPool(address string) (*sql.DB, error) {
	settings, err := pgxpool.ParseConfig(address)
	if err != nil {
		return nil, err
	}
	connection := settings.ConnConfig
	if connection.ValidateConnect == nil {
		connection.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	}
	if connection.ConnectTimeout == 0 {
		connection.ConnectTimeout = 5 * time.Second
	}
	pool := stdlib.OpenDB(*connection)
	pool.SetMaxOpenConns(int(settings.MaxConns))
	pool.SetMaxIdleConns(int(settings.MaxConns))
	pool.SetConnMaxLifetime(settings.MaxConnLifetime)
	return pool, nil
}

func openSQLite(ctx context.Context, address string) (*database, error) {
	file, err := sqlite.File(address)
	if err != nil {
		return nil, err
	}
	if file == ":memory:" {
		return nil, errors.New("the application and Lockstep cannot share a database in memory: name a file")
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return nil, err
	}
	lockstepStore, err := sqlite.Open(ctx, address, sqlite.Config{ForeignKeys: true})
	if err != nil {
		return nil, err
	}
	pool, err := sqlitePool(file, "foreign_keys(on)", "busy_timeout(5000)")
	if err != nil {
		return nil, errors.Join(err, lockstepStore.Close())
	}
	return &database{DB: pool, store: lockstepStore}, nil
}

// sqlitePool returns connections whose transactions take the write lock when they begin, so that they wait for each other and do not fail.
func sqlitePool(file string, pragmas ...string) (*sql.DB, error) {
	options := url.Values{"_pragma": pragmas, "_txlock": {"immediate"}}
	pool, err := sql.Open("sqlite", "file:"+url.PathEscape(file)+"?"+options.Encode())
	if err != nil {
		return nil, err
	}
	pool.SetMaxOpenConns(8)
	pool.SetMaxIdleConns(8)
	return pool, nil
}
