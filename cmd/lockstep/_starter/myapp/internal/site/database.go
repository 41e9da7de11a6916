package site

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"math/bits"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/sqldb"
)

// database has the application's connections, and Lockstep's connections to the same database.
type database struct {
	*sql.DB
	store store.Store
}

func isPostgres(address string) bool {
	return sqldb.IsPostgres(address)
}

// openDatabase opens a PostgreSQL database or a SQLite file, and applies the migrations. The caller closes it.
func openDatabase(ctx context.Context, address string) (*database, error) {
	if err := checkFirstStart(ctx, address); err != nil {
		return nil, fmt.Errorf("open DATABASE_URL: %w", err)
	}
	opened, err := sqldb.Open(ctx, address)
	if err != nil {
		return nil, fmt.Errorf("open DATABASE_URL: %w", err)
	}
	db := &database{DB: opened.DB, store: opened.Store}
	if err := migrate(ctx, address, migrations); err != nil {
		return nil, errors.Join(fmt.Errorf("migrate: %w", err), db.close())
	}
	return db, nil
}

// openExistingDatabase opens the database as it is. It creates nothing, and applies no migration. The caller closes it.
func openExistingDatabase(ctx context.Context, address string) (*database, error) {
	opened, err := sqldb.OpenExisting(ctx, address)
	if err != nil {
		return nil, fmt.Errorf("open DATABASE_URL: %w", err)
	}
	warnOfPendingMigrations(ctx, opened.DB)
	return &database{DB: opened.DB, store: opened.Store}, nil
}

func (db *database) close() error {
	return errors.Join(db.Close(), db.store.Close()) // in this order, SQLite keeps what a start on a full disk needs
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

// TransactWithJobs calls work in a transaction like that of web.Write. Jobs that work enqueues with its context commit with its rows.
// After a conflict with another transaction, work runs again.
func (a *App) TransactWithJobs(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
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

// eachRow calls scan for each row of a statement.
func (db *database) eachRow(ctx context.Context, statement string, args []any, scan func(*sql.Rows) error) error {
	rows, err := db.QueryContext(ctx, statement, args...)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	for rows.Next() {
		if err := scan(rows); err != nil {
			return err
		}
	}
	return rows.Err()
}

// parametersFor returns a list like "($1, $2), ($3, $4)" with the columns of each key, and its arguments. The list suits IN and VALUES.
// It repeats the last key up to a power of two, so that the database has few different statements to prepare.
func parametersFor[K any](keys []K, columns func(K) []any) (list string, args []any) {
	entries := make([]string, 1<<bits.Len(uint(len(keys)-1)))
	for i := range entries {
		var marks []string
		for _, value := range columns(keys[min(i, len(keys)-1)]) {
			args = append(args, value)
			marks = append(marks, "$"+strconv.Itoa(len(args)))
		}
		entries[i] = "(" + strings.Join(marks, ", ") + ")"
	}
	return strings.Join(entries, ", "), args
}

// rollBack ends a transaction unless it has committed. If that fails, the database discards the transaction with its connection.
func rollBack(tx *sql.Tx) {
	_ = tx.Rollback()
}
