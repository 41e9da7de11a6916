package upgrade

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

// database is that of one test.
type database struct {
	dialect string
	dsn     string
	sql     *sql.DB // runs several statements in one call
}

// onEachDatabase runs a test on an empty database of each dialect.
func onEachDatabase(t *testing.T, test func(*testing.T, *database)) {
	for _, dialect := range []string{"sqlite", "postgres", "mysql"} {
		t.Run(dialect, func(t *testing.T) {
			t.Parallel()
			test(t, newDatabase(t, dialect))
		})
	}
}

func newDatabase(t *testing.T, dialect string) *database {
	db := &database{dialect: dialect}
	var err error
	switch dialect {
	case "sqlite":
		db.dsn = filepath.Join(t.TempDir(), "app.db")
		db.sql, err = sql.Open("sqlite", db.dsn+"?_pragma=busy_timeout(60000)&_pragma=synchronous(off)")
	case "postgres":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
		cfg, invalid := pgx.ParseConfig(server)
		check(t, invalid)
		db.dsn = fmt.Sprintf("host=%s port=%d user=%s dbname=%s", cfg.Host, cfg.Port, cfg.User, storetest.Empty(t, "pgx", server, "upgrade"))
		if cfg.Password != "" {
			db.dsn += " password='" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(cfg.Password) + "'"
		}
		db.sql, err = sql.Open("pgx", db.dsn+" default_query_exec_mode=simple_protocol")
	case "mysql":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
		cfg, invalid := mysql.ParseDSN(server)
		check(t, invalid)
		cfg.DBName = storetest.Empty(t, "mysql", server, "upgrade")
		db.dsn = cfg.FormatDSN()
		cfg.MultiStatements = true
		db.sql, err = sql.Open("mysql", cfg.FormatDSN())
	}
	check(t, err)
	t.Cleanup(func() { check(t, db.sql.Close()) })
	return db
}

// openAs makes stores connect to a database of MySQL as a new user with these rights.
func (db *database) openAs(t *testing.T, rights string) {
	// Tests of other packages make the whole server read-only for such users while they hold this lock.
	holder, err := db.sql.Conn(t.Context())
	check(t, err)
	_, err = holder.ExecContext(t.Context(), "DO GET_LOCK('lockstep_ordinary_users', 300)")
	check(t, err)
	cfg, err := mysql.ParseDSN(db.dsn)
	check(t, err)
	cfg.User, cfg.Passwd = storetest.Database("u"), "secret"
	db.exec(t, fmt.Sprintf("CREATE USER %s IDENTIFIED BY 'secret'; GRANT %s ON %s.* TO %[1]s", cfg.User, rights, cfg.DBName))
	db.dsn = cfg.FormatDSN()
	t.Cleanup(func() {
		_, err := holder.ExecContext(context.WithoutCancel(t.Context()), "DO RELEASE_LOCK('lockstep_ordinary_users'); DROP USER "+cfg.User)
		check(t, errors.Join(err, holder.Close()))
	})
}

func (db *database) exec(t *testing.T, statements string) {
	t.Helper()
	_, err := db.sql.ExecContext(t.Context(), statements)
	check(t, err)
}

// rows returns the result of a query. Its values are nil, numbers and strings.
func (db *database) rows(t *testing.T, query string) (all [][]any) {
	t.Helper()
	rows, err := db.sql.QueryContext(t.Context(), query)
	check(t, err)
	defer func() { check(t, rows.Close()) }()
	columns, err := rows.Columns()
	check(t, err)
	for rows.Next() {
		row, pointers := make([]any, len(columns)), make([]any, len(columns))
		for i := range row {
			pointers[i] = &row[i]
		}
		check(t, rows.Scan(pointers...))
		for i, value := range row {
			if bytes, ok := value.([]byte); ok {
				row[i] = string(bytes)
			}
		}
		all = append(all, row)
	}
	check(t, rows.Err())
	return all
}

// texts returns the first column of a query's result.
func (db *database) texts(t *testing.T, query string) (all []string) {
	t.Helper()
	for _, row := range db.rows(t, query) {
		all = append(all, fmt.Sprint(row[0]))
	}
	return all
}

func (db *database) tables(t *testing.T) []string {
	return db.texts(t, map[string]string{
		"sqlite":   "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%' ORDER BY 1",
		"postgres": "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1",
		"mysql":    "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() ORDER BY 1",
	}[db.dialect])
}

// columns returns those of a table that are not generated.
func (db *database) columns(t *testing.T, table string) []string {
	const standard = "SELECT column_name FROM information_schema.columns WHERE table_name = '%s' AND "
	return db.texts(t, fmt.Sprintf(map[string]string{
		"sqlite":   "SELECT name FROM pragma_table_info('%s') ORDER BY cid",
		"postgres": standard + "table_schema = 'public' AND is_generated = 'NEVER' ORDER BY ordinal_position",
		"mysql":    standard + "table_schema = DATABASE() AND coalesce(generation_expression, '') = '' ORDER BY ordinal_position",
	}[db.dialect], table))
}

const day = 24 * time.Hour

// pass lets time pass, by moving the stored times into the past. Those that are decades away stay as they are.
func (db *database) pass(t *testing.T, passed time.Duration) {
	t.Helper()
	limit := time.Now().Add(app.Century / 2).UnixMicro()
	var script strings.Builder
	for _, table := range db.tables(t) {
		for _, column := range db.columns(t, table) {
			if strings.HasSuffix(column, "_at") || strings.HasSuffix(column, "_until") {
				fmt.Fprintf(&script, "UPDATE %s SET %s = %[2]s - %d WHERE %[2]s BETWEEN %[3]d AND %d;\n", table, column, passed.Microseconds(), limit)
			}
		}
	}
	db.exec(t, "BEGIN;\n"+script.String()+"COMMIT")
}

// stopHeartbeats makes the heartbeats as old as they are ten minutes after the death of all processes. SQLite needs no heartbeats,
// because a dead process has lost its lock.
func (db *database) stopHeartbeats(t *testing.T) {
	if db.dialect != "sqlite" {
		db.exec(t, fmt.Sprint("UPDATE lockstep_processes SET beat_at = beat_at - ", (10*time.Minute).Microseconds()))
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
