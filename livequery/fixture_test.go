package livequery_test

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// order has no JSON form.
type order struct {
	id               int
	status, customer string
}

type filter struct {
	Status string `json:"status"`
}

var (
	orders = livequery.New("orders", func(ctx context.Context, tx *sql.Tx, f filter) ([]order, error) {
		return selectOrders(ctx, tx, "o.status = '"+f.Status+"'")
	}, "orders", "customers")
	oneOrder = livequery.New("order", func(ctx context.Context, tx *sql.Tx, id int) (status string, err error) {
		err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT status FROM orders WHERE id = ", id)).Scan(&status)
		return status, err
	}, "orders")

	orderRows = rowsOf(orders)
	orderCard = views.Component1("card", oneOrder, paragraph)
	ownCard   = views.Component1("own_card", oneOrder, paragraph).PerViewer()
)

func selectOrders(ctx context.Context, tx *sql.Tx, where string) (list []order, err error) {
	rows, err := tx.QueryContext(ctx, "SELECT o.id, o.status, c.name FROM orders o JOIN customers c ON c.id = o.customer_id WHERE "+where+" ORDER BY o.id")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var o order
		if err := rows.Scan(&o.id, &o.status, &o.customer); err != nil {
			return nil, err
		}
		list = append(list, o)
	}
	return list, rows.Err()
}

func rowsOf(query actors.Observed[[]order, []order]) *views.Component {
	frame := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templ.Join(templ.Raw("<ul>"), templ.GetChildren(ctx), templ.Raw("</ul>")).Render(ctx, w)
	})
	return views.List("rows", query, func(o order) string { return strconv.Itoa(o.id) }, func() templ.Component { return frame },
		func(o order) templ.Component {
			return templ.Raw(fmt.Sprintf("<li>%d %s %s;</li>", o.id, o.status, o.customer))
		})
}

func paragraph(text string) templ.Component { return templ.Raw("<p>" + text + "</p>") }

// object is @views.Object(ref) { @content }.
func object[T any](ref actors.Ref[T], content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(ref).Render(templ.WithChildren(ctx, content), w)
	})
}

func list(status string) templ.Component { return object(orders.With(filter{status}), orderRows) }
func card(id int) templ.Component        { return object(oneOrder.With(id), orderCard) }

// database has the tables of the tests. Its connections are those of another program than the one under test.
type database struct {
	*sql.DB
	t            *testing.T
	dialect, dsn string

	queryConnections int // of the stores
	tokenAge         time.Duration
	renew            time.Duration // web.Config.Renew
	subscribe        []realtime.Middleware
	identify         func(*http.Request) web.Identity
}

// onAllDatabases runs a test in a synctest bubble for each database. Time stands still there while a server works.
// With -short, it uses only SQLite.
func onAllDatabases(t *testing.T, test func(*testing.T, *database)) {
	dialects := []string{"sqlite", "postgres", "mysql"}
	if testing.Short() {
		dialects = dialects[:1]
	}
	for _, dialect := range dialects {
		t.Run(dialect, func(t *testing.T) { onDatabase(t, dialect, test) })
	}
}

func onDatabase(t *testing.T, dialect string, test func(*testing.T, *database)) {
	pooled := dialect == "pgbouncer"
	if pooled {
		dialect = "postgres"
	}
	driver, dsn := createDatabase(t, dialect)
	if pooled {
		dsn = servertest.PgBouncer(t, dsn) + " default_query_exec_mode=exec"
	}
	synctest.Test(t, func(t *testing.T) {
		other := dsn
		if dialect == "sqlite" {
			other += "?_pragma=busy_timeout(60000)&_pragma=synchronous(off)"
		}
		pool, err := sql.Open(driver, other)
		must(t, err)
		t.Cleanup(func() { pool.Close() })
		db := &database{DB: pool, t: t, dialect: dialect, dsn: dsn}
		db.exec("CREATE TABLE customers (id integer PRIMARY KEY, name varchar(50) NOT NULL)")
		db.exec("CREATE TABLE orders (id integer PRIMARY KEY, status varchar(50) NOT NULL, customer_id integer NOT NULL)")
		db.exec("INSERT INTO customers VALUES (1, 'Ada'), (2, 'Bob')")
		db.exec("INSERT INTO orders VALUES (1, 'open', 1), (2, 'open', 2), (3, 'paid', 1)")
		test(t, db)
	})
}

func createDatabase(t *testing.T, dialect string) (driver, dsn string) {
	switch dialect {
	case "postgres":
		server, err := url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"))
		must(t, err)
		server.Path = storetest.Empty(t, "pgx", server.String(), "livequery")
		return "pgx", server.String()
	case "mysql":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
		return "mysql", server[:strings.LastIndex(server, "/")+1] + storetest.Empty(t, "mysql", server, "livequery")
	}
	return "sqlite", filepath.Join(t.TempDir(), "orders.db")
}

func (db *database) exec(format string, args ...any) {
	db.t.Helper()
	_, err := db.Exec(fmt.Sprintf(format, args...))
	must(db.t, err)
}

func (db *database) openStore(ctx context.Context) (store.Store, error) {
	switch db.dialect {
	case "postgres": // a listener would stop the bubble's time
		return postgres.Open(ctx, db.dsn, postgres.Config{NoNotify: true, QueryConnections: db.queryConnections})
	case "mysql":
		return mysql.Open(ctx, db.dsn, mysql.Config{QueryConnections: db.queryConnections})
	}
	return sqlite.Open(ctx, db.dsn, sqlite.Config{QueryConnections: db.queryConnections})
}

// watchedStore counts what live queries ask of a store, and can fail it.
type watchedStore struct {
	store.Store
	reads, polls atomic.Int64
	down         atomic.Bool
}

var errDown = errors.New("connection refused")

// Traits hides those of the server. A listener that waits for the network would stop the bubble's clock.
func (*watchedStore) Traits() store.Traits { return store.Traits{} }

func (s *watchedStore) ReadRows(ctx context.Context, r store.RowsRead) (store.RowsResult, error) {
	if s.reads.Add(1); s.down.Load() {
		return store.RowsResult{}, errDown
	}
	return s.Store.ReadRows(ctx, r)
}

func (s *watchedStore) Counters(ctx context.Context, names []string) (store.Counters, error) {
	if s.polls.Add(1); s.down.Load() {
		return store.Counters{}, errDown
	}
	return s.Store.Counters(ctx, names)
}

// app is one process of the program under test.
type app struct {
	*webtest.Site
	t     *testing.T
	rt    *runtime.Runtime
	store *watchedStore
	live  *web.Live
	mux   *http.ServeMux
	pages int
	log   logBuffer
}

type sessionKey struct{}

// start starts a process that installs triggers and allows everything.
func (db *database) start(more ...actors.AnyType) *app {
	return db.startConfig(runtime.Config{Types: more, Policy: actors.InsecureAllowAll(), InstallTriggers: true})
}

func (db *database) startConfig(cfg runtime.Config) *app {
	t := db.t
	s, err := db.openStore(t.Context())
	must(t, err)
	a := &app{t: t, store: &watchedStore{Store: s}, mux: http.NewServeMux()}
	cfg.Types, cfg.Logger = append(cfg.Types, orders, oneOrder), slog.New(slog.NewTextHandler(&a.log, nil))
	a.rt, err = runtime.Open(t.Context(), a.store, cfg)
	must(t, err)
	ended := make(chan error)
	go func() { ended <- a.rt.Run(t.Context()) }()
	t.Cleanup(func() {
		must(t, errors.Join(<-ended, a.rt.Close(), s.Close()))
		if t.Failed() {
			t.Log(&a.log)
		}
	})
	a.live, err = web.New(a.rt, web.Config{
		Keys: [][]byte{make([]byte, 32)}, Build: "test", Logger: cfg.Logger, Heartbeat: -1, MaxConnsEach: 1000, TokenAge: db.tokenAge,
		Subscribe: db.subscribe, Identify: db.identify, Renew: db.renew,
	})
	must(t, err)
	a.mux.Handle("/lockstep/", http.StripPrefix("/lockstep", a.live.Handler()))
	a.Site = webtest.Serve(t, a.live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a.mux.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), sessionKey{}, cmp.Or(r.Header.Get("User"), "secret"))))
	}))
	synctest.Wait()
	return a
}

// route serves a page with this content, and returns its path.
func (a *app) route(content ...templ.Component) string {
	a.pages++
	path := fmt.Sprint("/", a.pages)
	a.mux.Handle(path, a.live.Page(func(*http.Request) (templ.Component, error) {
		return templ.Join(templ.Raw("<html><head>"), views.Script(), templ.Raw("</head><body>"), templ.Join(content...)), nil
	}))
	return path
}

func (a *app) open(content ...templ.Component) *webtest.Page {
	a.t.Helper()
	return a.Visitor().Get(a.route(content...))
}

func (a *app) wantStatus(content templ.Component, want int) {
	a.t.Helper()
	response, err := a.Visitor().Client().Get(a.URL(a.route(content)))
	must(a.t, err)
	response.Body.Close()
	if response.StatusCode != want {
		a.t.Errorf("the page has status %d, want %d", response.StatusCode, want)
	}
}

func (a *app) wantLog(texts ...string) {
	a.t.Helper()
	for _, text := range texts {
		if !strings.Contains(a.log.String(), text) {
			a.t.Errorf("the log does not contain %q", text)
		}
	}
}

// wantReads checks the number of reads since the last call.
func (a *app) wantReads(want int64) {
	a.t.Helper()
	if got := a.store.reads.Swap(0); got != want {
		a.t.Errorf("%d reads, want %d", got, want)
	}
}

// wantText checks what a page shows now. It loads nothing, because a page that loads also updates the open ones.
func wantText(t *testing.T, p *webtest.Page, want string) {
	t.Helper()
	if got := p.Text("body"); strings.ReplaceAll(got, " ", "") != strings.ReplaceAll(want, " ", "") {
		t.Errorf("the page shows %q, want %q", got, want)
	}
}

// pass lets time pass in the bubble.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

type logBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *logBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *logBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}
