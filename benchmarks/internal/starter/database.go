package starter

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver "pgx"

	_ "github.com/lockstep-go/lockstep/runtime/store/sqlite" // the driver "sqlite"
)

const (
	// DefaultServer is the default of the flag -server.
	DefaultServer = "postgres://postgres@127.0.0.1:5432/postgres"

	ownSessions = "benchmark" // the application_name of Database.DB
)

// Database is the application's database, as another program uses it.
type Database struct {
	*sql.DB
	Address    string // for DATABASE_URL
	IsPostgres bool

	server, name string // on PostgreSQL
}

// ParseKinds splits the value of the flag -databases.
func ParseKinds(list string) ([]string, error) {
	kinds := strings.Split(list, ",")
	for _, kind := range kinds {
		if kind != "sqlite" && kind != "postgres" {
			return nil, fmt.Errorf("-databases has %q, and takes sqlite and postgres", kind)
		}
	}
	return kinds, nil
}

// CreateDatabase returns an empty database: on PostgreSQL the one with this name on the server, and on SQLite a file in the folder scratch.
// The caller drops it.
func CreateDatabase(ctx context.Context, kind, server, name, scratch string) (*Database, error) {
	if kind == "sqlite" {
		file := filepath.Join(scratch, rand.Text()+".db")
		pool, err := sql.Open("sqlite", file+"?_txlock=immediate&_pragma=busy_timeout(5000)&_pragma=cache_size(-65536)")
		return &Database{DB: pool, Address: file}, err
	}
	address, err := url.Parse(server)
	if err != nil {
		return nil, errors.New("-server is not a URL")
	}
	address.Path = name
	db := &Database{Address: address.String(), IsPostgres: true, server: server, name: name}
	// Parallel workers end with their statement, so their processor time could not be counted.
	noWorkers := `ALTER DATABASE ` + name + ` SET max_parallel_workers_per_gather = 0`
	if err := db.execOnServer(ctx, db.dropStatement(), `CREATE DATABASE `+name, noWorkers); err != nil {
		return nil, fmt.Errorf("create the database, see -server and -databases: %w", err)
	}
	settings := address.Query()
	settings.Set("application_name", ownSessions)
	address.RawQuery = settings.Encode()
	db.DB, err = sql.Open("pgx", address.String())
	return db, err
}

// Drop closes the database, and on PostgreSQL deletes it.
func (db *Database) Drop() error {
	if err := db.Close(); err != nil || !db.IsPostgres {
		return err
	}
	return db.execOnServer(context.Background(), db.dropStatement())
}

func (db *Database) dropStatement() string {
	return `DROP DATABASE IF EXISTS ` + db.name + ` WITH (FORCE)`
}

func (db *Database) execOnServer(ctx context.Context, statements ...string) (err error) {
	server, err := sql.Open("pgx", db.server)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, server.Close()) }()
	for _, statement := range statements {
		if _, err := server.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

// backends returns the processes that serve the database's connections, by id, and whether each serves the benchmark itself. SQLite has none.
func (db *Database) backends(ctx context.Context) (map[int]bool, error) {
	if !db.IsPostgres {
		return nil, nil
	}
	const list = `
		SELECT pid, application_name = $1 FROM pg_stat_activity
		WHERE datname = current_database() AND backend_type = 'client backend' AND application_name <> 'pg_dump'`
	rows, err := db.QueryContext(ctx, list, ownSessions)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors
	found := map[int]bool{}
	for rows.Next() {
		var pid int
		var isOwn bool
		if err := rows.Scan(&pid, &isOwn); err != nil {
			return nil, err
		}
		found[pid] = isOwn
	}
	return found, rows.Err()
}
