package rows

import (
	"cmp"
	"fmt"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestMain(m *testing.M) {
	code := processtest.Main(work, m.Run)
	servertest.Postgres.Drop()
	os.Exit(code)
}

var databases = []string{"SQLite", "PostgreSQL"}

// site is a new database, and the program in the process of the test.
type site struct {
	*program
	t               testing.TB
	address, folder string
	isPostgres      bool
	user            *webtest.Visitor
}

var places atomic.Int64

func openSite(t testing.TB, database string, has features, cfg runtime.Config) *site {
	s := &site{t: t, folder: t.TempDir(), address: filepath.Join(t.TempDir(), "test.db"), isPostgres: database == "PostgreSQL"}
	if s.isPostgres {
		s.address = newSchema(t)
	}
	db, err := sqldb.Open(t.Context(), s.address)
	must(t, err)
	must(t, table.CreateTables(t.Context(), db.DB))
	_, err = db.ExecContext(t.Context(), schema)
	must(t, err)
	must(t, db.Close())

	s.program, err = openProgram(t.Context(), s.address, s.folder, has, cfg)
	must(t, err)
	t.Cleanup(func() { must(t, s.close()) })
	live, handler, err := s.handler()
	must(t, err)
	s.user = webtest.Serve(t, live, handler).Visitor()
	return s
}

func newSchema(t testing.TB) string {
	servertest.Postgres.Require(t)
	conn, err := pgx.Connect(t.Context(), servertest.Postgres.DSN)
	must(t, err)
	name := servertest.Place(int(places.Add(1)))
	_, err = conn.Exec(t.Context(), `CREATE SCHEMA `+name)
	must(t, err)
	must(t, conn.Close(t.Context()))
	address, err := url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"))
	must(t, err)
	options := address.Query()
	options.Set("search_path", name)
	address.Path, address.RawQuery = conn.Config().Database, options.Encode()
	return address.String()
}

// upload sends a file with unpaid invoices, and returns the address of its import.
func (s *site) upload(team string, rows int) string {
	var file strings.Builder
	file.WriteString("Title,Status\n")
	for n := range rows {
		fmt.Fprintf(&file, "Invoice %d of %d,unpaid\n", n, time.Now().UnixNano())
	}
	page := s.user.Load("/teams/" + team + "/invoices/import")
	page.Form(".import form").Attach("file", webtest.File{Name: "1.csv", Content: []byte(file.String())}).Submit()
	return page.URL()
}

// isAt reports whether the import with an address has a state.
func (s *site) isAt(address, state string) bool {
	return s.count(`csv_imports WHERE id = $1 AND state = $2`, path.Base(address), state) == 1
}

func (s *site) press(address, button string) {
	s.user.Load(address).Form("#import form").Press(button)
}

// count takes what follows FROM.
func (s *site) count(rows string, args ...any) (count int) {
	s.t.Helper()
	must(s.t, s.db.QueryRowContext(s.t.Context(), `SELECT count(*) FROM `+rows, args...).Scan(&count))
	return count
}

func (s *site) waitUntil(what string, isTrue func() bool) {
	s.t.Helper()
	for deadline := time.Now().Add(5 * time.Minute); !isTrue(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.t.Fatalf("it is still not true that %s", what)
		}
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
