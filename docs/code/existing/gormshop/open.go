package gormshop

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"io/fs"

	"github.com/pressly/goose/v3"
	gormmysql "gorm.io/driver/mysql"
	gormpostgres "gorm.io/driver/postgres"
	gormsqlite "gorm.io/driver/sqlite"
	"gorm.io/gorm"
	modernc "modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Migrations has the folder "migrations" with the files for goose.
//
//go:embed migrations/*.sql
var Migrations embed.FS

// Database is what differs between the three databases. An application needs only one of the functions that return it.
type Database struct {
	Store   store.Store
	Dialect goose.Dialect
}

// OpenPostgres sets DB and opens a store. The store has connections of its own.
func OpenPostgres(ctx context.Context, dsn string) (Database, error) {
	var err error
	DB, err = gorm.Open(gormpostgres.Open(dsn), &gorm.Config{TranslateError: true})
	if err != nil {
		return Database{}, err
	}
	db, err := postgres.Open(ctx, dsn)
	return Database{db, goose.DialectPostgres}, err
}

// OpenMySQL sets DB and opens a store on its pool.
func OpenMySQL(ctx context.Context, dsn string) (Database, error) {
	pool, err := sql.Open("mysql", dsn)
	if err != nil {
		return Database{}, err
	}
	DB, err = gorm.Open(gormmysql.New(gormmysql.Config{Conn: pool}), &gorm.Config{TranslateError: true})
	if err != nil {
		return Database{}, err
	}
	db, err := mysql.New(ctx, pool, mysql.Config{})
	return Database{db, goose.DialectMySQL}, err
}

// OpenSQLite sets DB and opens a store on its pool, which is one of modernc.org/sqlite.
func OpenSQLite(ctx context.Context, path string) (Database, error) {
	pool, err := sql.Open("sqlite", path+"?_pragma=busy_timeout(5000)&_time_format=sqlite&_txlock=immediate")
	if err != nil {
		return Database{}, err
	}
	DB, err = gorm.Open(dialector{gormsqlite.Dialector{Conn: pool}}, &gorm.Config{TranslateError: true})
	if err != nil {
		return Database{}, err
	}
	db, err := sqlite.New(ctx, pool, sqlite.Config{})
	return Database{db, goose.DialectSQLite3}, err
}

// dialector is GORM's own for SQLite, and also knows the errors of modernc.org/sqlite.
type dialector struct{ gormsqlite.Dialector }

func (dialector) Translate(err error) error {
	if e, ok := errors.AsType[*modernc.Error](err); ok {
		switch e.Code() {
		case sqlite3.SQLITE_CONSTRAINT_UNIQUE, sqlite3.SQLITE_CONSTRAINT_PRIMARYKEY:
			return gorm.ErrDuplicatedKey
		case sqlite3.SQLITE_CONSTRAINT_FOREIGNKEY:
			return gorm.ErrForeignKeyViolated
		}
	}
	return err
}

// Start migrates the application's tables with the files in migrations, and then opens the runtime.
func Start(ctx context.Context, db Database, migrations fs.FS) (*runtime.Runtime, error) {
	pool, err := DB.DB()
	if err != nil {
		return nil, err
	}
	migrator, err := goose.NewProvider(db.Dialect, pool, migrations)
	if err != nil {
		return nil, err
	}
	if _, err := migrator.Up(ctx); err != nil {
		return nil, fmt.Errorf("migrate: %w", err)
	}
	return runtime.Open(ctx, db.Store, runtime.Config{
		Types:           []actors.AnyType{Suppliers},
		Policy:          actors.Rules(ProductByCode.Public(), Buy.Public()),
		InstallTriggers: true, // also after a migration has replaced a table
	})
}
