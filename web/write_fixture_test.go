package web_test

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
)

type memoInput struct {
	Body string `json:"body"`
}

var (
	addMemo    = views.DefineForm[memoInput]("add_memo")
	changeMemo = views.DefineForm[memoInput]("change_memo")
	memoCount  = livequery.New("memo_count", func(ctx context.Context, tx *sql.Tx, _ struct{}) (n int, err error) {
		err = tx.QueryRowContext(ctx, "SELECT count(*) FROM memos").Scan(&n)
		return n, err
	}, "memos").Every(time.Hour)
)

// memoDatabase is a database with the table memos, and an application's pool for it.
type memoDatabase struct {
	commitsSingly bool // on SQLite

	*sql.DB
	dialect string
	pgx     *pgxpool.Pool // on PostgreSQL
	path    string        // on SQLite
	// loseCommit makes a proxy close the connection that has the answer to the next commit. It is nil without a proxy.
	loseCommit *atomic.Bool
}

var memoDialects = []string{"sqlite", "postgres", "mysql"}

// openMemoDatabase creates a database with a pool of 20 connections. With proxied, a server is reached through a proxy.
func openMemoDatabase(t testing.TB, dialect string, proxied bool) *memoDatabase {
	db := &memoDatabase{dialect: dialect}
	var err error
	switch dialect {
	case "sqlite":
		db.path = filepath.Join(t.TempDir(), "memos.db")
		db.DB, err = sql.Open("sqlite", "file:"+db.path+"?_pragma=busy_timeout(60000)&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)&_txlock=immediate")
		mustWork(t, err)
		db.SetMaxOpenConns(1)
	case "postgres":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
		cfg, err := pgxpool.ParseConfig(server)
		mustWork(t, err)
		cfg.ConnConfig.Database, cfg.MaxConns = storetest.Empty(t, "pgx", server, "write"), 20
		if proxied {
			dial := cfg.ConnConfig.DialFunc
			db.loseCommit, cfg.ConnConfig.TLSConfig, cfg.ConnConfig.Fallbacks = &atomic.Bool{}, nil, nil
			cfg.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
				return db.losing(dial(ctx, network, address))
			}
		}
		db.pgx, err = pgxpool.NewWithConfig(context.Background(), cfg)
		mustWork(t, err)
		t.Cleanup(db.pgx.Close)
		db.DB = stdlib.OpenDBFromPool(db.pgx)
	case "mysql":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
		cfg, err := driver.ParseDSN(server)
		mustWork(t, err)
		cfg.DBName, cfg.Logger = storetest.Empty(t, "mysql", server, "write"), &driver.NopLogger{}
		if proxied {
			db.loseCommit = &atomic.Bool{}
			cfg.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
				return db.losing(new(net.Dialer).DialContext(ctx, network, address))
			}
		}
		connector, err := driver.NewConnector(cfg)
		mustWork(t, err)
		db.DB = sql.OpenDB(connector)
		db.SetMaxIdleConns(20)
	}
	t.Cleanup(func() { _ = db.Close() })
	_, err = db.Exec("CREATE TABLE memos (body VARCHAR(200))")
	mustWork(t, err)
	return db
}

func mustWork(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (db *memoDatabase) losing(c net.Conn, err error) (net.Conn, error) {
	if err != nil {
		return nil, err
	}
	return &commitLoser{Conn: c, armed: db.loseCommit}, nil
}

// commitLoser is a connection that breaks when the answer to a commit arrives, if it is armed.
type commitLoser struct {
	net.Conn
	armed      *atomic.Bool
	sentCommit atomic.Bool
}

func (c *commitLoser) Write(p []byte) (int, error) {
	c.sentCommit.Store(bytes.Contains(p, []byte("/* COMMIT */")))
	return c.Conn.Write(p)
}

func (c *commitLoser) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if (c.sentCommit.Load() || bytes.Contains(p[:n], []byte("COMMIT\x00"))) && c.armed.Swap(false) {
		_ = c.Close()
		return 0, io.ErrUnexpectedEOF
	}
	return n, err
}

// statement returns a text with one parameter, $1, in the database's syntax.
func (db *memoDatabase) statement(text string) string {
	if db.dialect == "mysql" {
		return strings.Replace(text, "$1", "?", 1)
	}
	return text
}

// insert is a function for web.Write. Its result is the number of memos.
func (db *memoDatabase) insert(r *http.Request, tx *sql.Tx, in memoInput) (n int, err error) {
	if _, err := tx.ExecContext(r.Context(), db.statement("INSERT INTO memos VALUES ($1)"), in.Body); err != nil {
		return 0, err
	}
	err = tx.QueryRowContext(r.Context(), "SELECT count(*) FROM memos").Scan(&n)
	return n, err
}

func insertWithPgx(r *http.Request, tx pgx.Tx, in memoInput) (int64, error) {
	tag, err := tx.Exec(r.Context(), "INSERT INTO memos VALUES ($1)", in.Body)
	return tag.RowsAffected(), err
}

// wantRows checks the number of rows that a table has, or that match a condition behind its name.
func (db *memoDatabase) wantRows(t testing.TB, table string, want int) {
	t.Helper()
	var got int
	mustWork(t, db.QueryRow("SELECT count(*) FROM "+table).Scan(&got))
	if got != want {
		t.Errorf("%s: %d rows, want %d", table, got, want)
	}
}

// memoProcess is a runtime on a memoDatabase.
type memoProcess struct {
	*runtime.Runtime
	store store.Store
	log   lockedBuffer
}

// process opens a store and a runtime. The runtime does not run.
func (db *memoDatabase) process(t testing.TB, adjust ...func(*runtime.Config)) *memoProcess {
	const patient = time.Minute // tests hold transactions open on a busy machine
	p := &memoProcess{}
	logger := slog.New(slog.NewTextHandler(&p.log, nil))
	var err error
	switch db.dialect {
	case "sqlite":
		p.store, err = sqlite.Open(t.Context(), db.path, sqlite.Config{WriteLimit: patient, BusyTimeout: patient, ShareCommits: !db.commitsSingly})
	case "postgres":
		p.store, err = postgres.New(t.Context(), db.pgx, postgres.Config{WriteLimit: patient, Limit: 2 * patient, Logger: logger})
	case "mysql":
		p.store, err = mysql.New(t.Context(), db.DB, mysql.Config{WriteLimit: patient, Limit: 2 * patient, Logger: logger})
	}
	mustWork(t, err)
	t.Cleanup(func() { _ = p.store.Close() })
	cfg := runtime.Config{Types: []actors.AnyType{fixture.Carts, fixture.Stocks, memoCount}, Policy: actors.InsecureAllowAll(), Logger: logger}
	for _, f := range adjust {
		f(&cfg)
	}
	p.Runtime, err = runtime.Open(t.Context(), p.store, cfg)
	mustWork(t, err)
	t.Cleanup(func() { _ = p.Close() })
	return p
}

// live returns a Live whose visitors are named by the header X-User.
func (p *memoProcess) live(t testing.TB, keys ...[]byte) *web.Live {
	live, err := web.New(p.Runtime, web.Config{
		Keys: keys, Build: "test", Logger: slog.New(slog.NewTextHandler(&p.log, nil)),
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: r.Header.Get("X-User")} },
	})
	mustWork(t, err)
	return live
}

// memoRequest returns a program's request.
func memoRequest(path, key, body string) *http.Request {
	r := httptest.NewRequest("POST", path, strings.NewReader(`{"body":"`+body+`"}`))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Idempotency-Key", key)
	return r
}

// wantMemoAnswer sends a request and checks the status and a part of the answer.
func wantMemoAnswer(t testing.TB, h http.Handler, r *http.Request, status int, text string) {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	if w.Code != status || !strings.Contains(w.Body.String(), text) {
		t.Errorf("got %d %s, want %d with %s", w.Code, w.Body, status, text)
	}
}
