// Package sqldb opens the database that an application shares with Lockstep, and lets the application migrate it while other
// processes serve visitors.
//
// [Open] returns a [DB], and [Migrate] runs the application's migrations. [OpenExisting] is for the commands of operators.
// The address is a PostgreSQL URL or a SQLite file, so the package links both drivers.
//
//	db, err := sqldb.Open(ctx, address)
//	err = sqldb.Migrate(ctx, address, applyMigrations)
//	rt, err := runtime.Open(ctx, db.Store, cfg)
//
// An application that has its own pool, or needs a store's Config, opens the store with package postgres or sqlite. It can still
// call Migrate. The package logs to slog.Default().
package sqldb

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-go/lockstep/internal/pgaddress"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// DB has the application's connections, and Lockstep's connections to the same database.
type DB struct {
	// DB is the pool for the application's SQL. On PostgreSQL, pool_max_conns in the address sets its size, and of several hosts it
	// uses the one that accepts writes. On SQLite, it enforces foreign keys, and its transactions wait for each other. It has the driver's
	// options of the address, such as _time_format, except for _txlock, foreign keys, synchronous, auto_vacuum, and the modes of the
	// journal and the locks.
	*sql.DB
	// Store is for runtime.Open.
	Store store.Store
}

// IsPostgres reports whether an address is a URL that begins with postgres:// or postgresql://, in any spelling that postgres.Open
// accepts. Any other is an address of sqlite.Open.
func IsPostgres(address string) bool {
	return pgaddress.IsURL(address)
}

// Open opens a database. It creates Lockstep's tables, and a SQLite file with its folder, if they are missing. It refuses a database
// in memory. The caller closes the DB.
func Open(ctx context.Context, address string) (*DB, error) {
	if IsPostgres(address) {
		return openPostgres(ctx, address, postgres.Config{})
	}
	return openSQLite(ctx, address, sqlite.Config{})
}

// OpenExisting is Open for the commands of operators. It opens the store with NoUpgrade, so it creates and upgrades nothing. It fails if the
// SQLite file or Lockstep's tables are missing, or if those have another format.
//
// It does not wait for Migrate. On SQLite, it logs the migration of another process, because runtime.Open fails while that has or awaits
// the write lock. On PostgreSQL, "admin problems" and "admin doctor" report a migration that waits.
func OpenExisting(ctx context.Context, address string) (*DB, error) {
	if IsPostgres(address) {
		return openPostgres(ctx, address, postgres.Config{NoUpgrade: true})
	}
	return openSQLite(ctx, address, sqlite.Config{NoUpgrade: true})
}

// Close closes the pool and then the store, which leaves on SQLite what a start on a full disk needs. Close the runtime first.
func (db *DB) Close() error {
	return errors.Join(db.DB.Close(), db.Store.Close())
}
