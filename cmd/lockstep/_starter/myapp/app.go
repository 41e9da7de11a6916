package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"database/sql"
	"embed"
	"errors"
	"io/fs"
	"log"
	"net/url"
	"os"
	"strings"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

// types are all actor types and live queries.
var types = []actors.AnyType{Rooms, Notes}

//go:embed migrations
var migrations embed.FS

// app holds what the handlers share.
type app struct {
	db    *sql.DB     // the application's connections
	store store.Store // Lockstep's connections to the same database
	rt    *runtime.Runtime
	live  *web.Live
}

// openApp opens a SQLite file or a PostgreSQL database, and applies the migrations.
func openApp(ctx context.Context, database string, keys [][]byte) *app {
	a, lock, err := &app{}, "", error(nil)
	if strings.HasPrefix(database, "postgres://") || strings.HasPrefix(database, "postgresql://") {
		lock = "SELECT pg_advisory_xact_lock(1);" // processes that start together migrate one after another
		a.store, err = postgres.Open(ctx, database)
		check("open DATABASE_URL", err)
		a.db, err = sql.Open("pgx", database)
	} else {
		a.store, err = sqlite.Open(ctx, database, sqlite.Config{ForeignKeys: true})
		check("open DATABASE_URL", err)
		file, _ := sqlite.File(database) // Open has checked the address
		a.db, err = sql.Open("sqlite", "file:"+url.PathEscape(file)+"?_pragma=busy_timeout(5000)&_pragma=foreign_keys(1)&_txlock=immediate")
	}
	check("open DATABASE_URL", err)
	a.db.SetMaxOpenConns(8)
	migrate(ctx, a.db, lock)
	a.rt, err = runtime.Open(ctx, a.store, runtime.Config{Types: types, Policy: policy, InstallTriggers: true})
	check("start", err)
	a.live, err = web.New(a.rt, web.Config{Keys: keys, Identify: identify, Origins: strings.Fields(os.Getenv("ORIGINS"))})
	check("start", err)
	return a
}

func (a *app) close() error { return errors.Join(a.rt.Close(), a.store.Close(), a.db.Close()) }

// migrate applies the files in migrations that the database has not seen, in the order of their names and in one transaction.
// An empty file does not count as applied, because "make dev" restarts the program as soon as an editor creates one.
func migrate(ctx context.Context, db *sql.DB, lock string) {
	tx, err := db.BeginTx(ctx, nil)
	check("migrate", err)
	_, err = tx.ExecContext(ctx, lock+`CREATE TABLE IF NOT EXISTS migrations (name text PRIMARY KEY)`)
	check("migrate", err)
	names, _ := fs.Glob(migrations, "migrations/*.sql")
	for _, name := range names {
		script, _ := migrations.ReadFile(name)
		const record = `INSERT INTO migrations SELECT $1 WHERE $2 ON CONFLICT DO NOTHING RETURNING name`
		if err := tx.QueryRowContext(ctx, record, name, len(bytes.TrimSpace(script)) > 0).Scan(&name); !errors.Is(err, sql.ErrNoRows) {
			_, failed := tx.ExecContext(ctx, string(script))
			check(name, errors.Join(err, failed))
		}
	}
	check("migrate", tx.Commit())
}

// loadKeys returns the keys that encrypt the tokens in pages: those in SECRET_KEYS, or else those of a file that it creates once.
func loadKeys() [][]byte {
	if keys := os.Getenv("SECRET_KEYS"); keys != "" {
		return bytes.Fields([]byte(keys))
	}
	keys, err := os.ReadFile("data/secret.key")
	if errors.Is(err, fs.ErrNotExist) {
		keys = []byte(rand.Text() + rand.Text())
		err = os.WriteFile("data/secret.key", keys, 0o600)
	}
	check("SECRET_KEYS is not set", err)
	return bytes.Fields(keys)
}

// check ends the program after an error. Handlers return their errors instead.
func check(step string, err error) {
	if err != nil {
		log.Fatal(step, ": ", err)
	}
}
