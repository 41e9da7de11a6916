// Package servertest gives the tests of a package a database of their own on PostgreSQL and on MySQL.
package servertest

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"hash/fnv"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

// Server is a database server on which the tests create one database. Each store that a test opens has a numbered set of tables
// in it, which is installed once and emptied after each test.
type Server struct {
	// DSN is the address of the tests' database. Require sets it.
	DSN string

	product     string // "postgres" or "mysql"
	driver      string // of database/sql
	address     string // of the server
	addressOf   func(server, database string) (string, error)
	listTables  func(place string) string // a query for the qualified names of a place's tables
	dropOptions string

	once   sync.Once
	err    error
	name   string // of the tests' database
	root   *sql.DB
	in     *sql.DB             // the tests' database
	tables map[string][]string // by place
}

// Postgres is the server of LOCKSTEP_TEST_POSTGRES.
var Postgres = &Server{
	product: "postgres", driver: "pgx", dropOptions: " WITH (FORCE)",
	address:   cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"),
	addressOf: postgresAddress,
	listTables: func(place string) string {
		return "SELECT schemaname || '.' || tablename FROM pg_catalog.pg_tables WHERE schemaname = '" + place + "'"
	},
}

// MySQL is the server of LOCKSTEP_TEST_MYSQL.
var MySQL = &Server{
	product: "mysql", driver: "mysql",
	address:   cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/"),
	addressOf: mysqlAddress,
	listTables: func(place string) string {
		return "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND LOCATE('" + place + "_', table_name) = 1"
	},
}

func postgresAddress(server, database string) (string, error) {
	cfg, err := pgx.ParseConfig(server)
	if err != nil {
		return "", err
	}
	address := fmt.Sprintf("host=%s port=%d user=%s dbname=%s connect_timeout=30", cfg.Host, cfg.Port, cfg.User, database)
	if cfg.Password != "" {
		address += " password='" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(cfg.Password) + "'"
	}
	return address, nil
}

func mysqlAddress(server, database string) (string, error) {
	cfg, err := driver.ParseDSN(server)
	if err != nil {
		return "", err
	}
	cfg.DBName, cfg.Timeout = database, 30*time.Second
	return cfg.FormatDSN(), nil
}

// Place returns the name of a numbered set of tables: its schema on PostgreSQL, and with an added "_" its prefix on MySQL.
func Place(number int) string { return fmt.Sprintf("test%d", number) }

// Require creates the tests' database at its first call. If there is no server, it skips the test, or fails it if the environment
// requires the server.
func (s *Server) Require(t testing.TB) {
	t.Helper()
	s.once.Do(func() { s.err = s.create() })
	if s.err == nil {
		return
	}
	if os.Getenv("LOCKSTEP_TEST_REQUIRE_"+strings.ToUpper(s.product)) == "1" {
		t.Fatalf("%s is required: %v", s.product, s.err)
	}
	t.Skipf("no server, see LOCKSTEP_TEST_%s: %v", strings.ToUpper(s.product), s.err)
}

func (s *Server) create() (err error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if s.root, err = sql.Open(s.driver, s.address); err != nil {
		return err
	}
	storetest.DropStale(ctx, s.root, s.product)
	name := storetest.Database("runtime")
	if s.DSN, err = s.addressOf(s.address, name); err != nil {
		return err
	}
	if s.in, err = sql.Open(s.driver, s.DSN); err != nil {
		return err
	}
	if _, err := s.root.ExecContext(ctx, "CREATE DATABASE "+name); err != nil {
		return err
	}
	s.name, s.tables = name, map[string][]string{}
	return nil
}

// Drop deletes the tests' database, if it was created. Call it after all tests have run.
func (s *Server) Drop() {
	if s.name == "" {
		return
	}
	_ = s.in.Close()
	if _, err := s.root.Exec("DROP DATABASE " + s.name + s.dropOptions); err != nil {
		fmt.Fprintln(os.Stderr, "drop the tests' database:", err)
	}
	_ = s.root.Close()
}

// Empty deletes all rows from the sets of tables with the numbers 1 to n, except those of schema_migrations.
func (s *Server) Empty(n int) error {
	for i := range n {
		if err := s.empty(Place(i + 1)); err != nil {
			return fmt.Errorf("empty %s: %w", Place(i+1), err)
		}
	}
	return nil
}

func (s *Server) empty(place string) error {
	tables, err := s.tablesOf(place)
	if err != nil {
		return err
	}
	tx, err := s.in.Begin()
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	for _, name := range tables {
		if _, err := tx.Exec("DELETE FROM " + name); err != nil {
			return err
		}
	}
	return tx.Commit()
}

func (s *Server) tablesOf(place string) ([]string, error) {
	if tables, known := s.tables[place]; known {
		return tables, nil
	}
	rows, err := s.in.Query(s.listTables(place))
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	var tables []string
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, err
		}
		if !strings.HasSuffix(name, "schema_migrations") {
			tables = append(tables, name)
		}
	}
	if err := rows.Err(); err != nil {
		return nil, err
	}
	s.tables[place] = tables
	return tables, nil
}

// Each server runs one in sampleOf tests.
const sampleOf = 3

// SkipOutsideSample skips a subtest for this server unless its parent is in the server's sample. Each server runs a different third of
// the tests, selected by their names. With -short it runs a twelfth, and with LOCKSTEP_TEST_FULL=1 all.
func (s *Server) SkipOutsideSample(t testing.TB) {
	t.Helper()
	offset := 1
	if s == MySQL {
		offset = 2
	}
	every := sampleOf
	if testing.Short() {
		every *= 4
	}
	h := fnv.New32a()
	h.Write([]byte(t.Name()[:strings.LastIndex(t.Name(), "/")]))
	if (int(h.Sum32()>>8)+offset)%every != 0 && os.Getenv("LOCKSTEP_TEST_FULL") != "1" {
		t.Skip("not in the sample of tests that run on a server; LOCKSTEP_TEST_FULL=1 runs them all")
	}
}
