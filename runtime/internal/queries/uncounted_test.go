package queries

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Package livequery has the tests with pages. They cannot show what a deployed program does, because an unlisted table fails a read in
// a test.

const (
	readStatus   = "SELECT status FROM orders"
	readCustomer = "SELECT c.name FROM orders o JOIN customers c ON c.id = o.customer_id"
)

// program is an engine that is not strict, with a database that has one order of one customer.
type program struct {
	*Engine
	t     *testing.T
	other *sql.DB // of another program
	store *countingStore
	log   strings.Builder
}

// countingStore counts reads and their checks, and can refuse what an account without rights may not do.
type countingStore struct {
	store.Store
	reads, checks                      atomic.Int64
	refusesChecks, refusesTriggerLists atomic.Bool
}

var errNoRight = errors.New("permission denied")

func (s *countingStore) ReadRows(ctx context.Context, r store.RowsRead) (store.RowsResult, error) {
	s.reads.Add(1)
	found, err := s.Store.ReadRows(ctx, r)
	if len(found.Tables) > 0 {
		if s.checks.Add(1); s.refusesChecks.Load() {
			return store.RowsResult{Counters: found.Counters}, errNoRight
		}
	}
	return found, err
}

func (s *countingStore) MissingTriggers(ctx context.Context, tables []store.Table) ([]store.Trigger, error) {
	if s.refusesTriggerLists.Load() {
		return nil, errNoRight
	}
	return s.Store.MissingTriggers(ctx, tables)
}

func onAllDatabases(t *testing.T, test func(*program)) {
	for _, dialect := range []string{"sqlite", "postgres", "mysql"} {
		t.Run(dialect, func(t *testing.T) { onDatabase(t, dialect, test) })
	}
}

func onDatabase(t *testing.T, dialect string, test func(*program)) {
	if testing.Short() && dialect != "sqlite" {
		t.Skip("needs a database server")
	}
	driver, dsn := createDatabase(t, dialect)
	synctest.Test(t, func(t *testing.T) {
		p := &program{t: t, store: &countingStore{}}
		var err error
		switch dialect {
		case "postgres": // a listener would stop the bubble's time
			p.store.Store, err = postgres.Open(t.Context(), dsn, postgres.Config{NoNotify: true})
		case "mysql":
			p.store.Store, err = mysql.Open(t.Context(), dsn, mysql.Config{})
		default:
			p.store.Store, err = sqlite.Open(t.Context(), dsn, sqlite.Config{})
			dsn += "?_pragma=busy_timeout(60000)&_pragma=synchronous(off)"
		}
		p.must(err)
		defer func() { p.must(p.store.Close()) }()
		p.other, err = sql.Open(driver, dsn)
		p.must(err)
		defer func() { p.must(p.other.Close()) }()
		p.exec("CREATE TABLE customers (id integer PRIMARY KEY, name varchar(50))")
		p.exec("CREATE TABLE orders (id integer PRIMARY KEY, status varchar(50), customer_id integer)")
		p.exec("INSERT INTO customers VALUES (1, 'Ada')")
		p.exec("INSERT INTO orders VALUES (1, 'open', 1)")
		p.Engine = New(Config{Store: p.store, Logger: slog.New(slog.NewTextHandler(&p.log, nil)), InstallTriggers: true})
		defer p.Close(t.Context())
		test(p)
	})
}

func createDatabase(t *testing.T, dialect string) (driver, dsn string) {
	switch dialect {
	case "postgres":
		server, err := url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"))
		if err != nil {
			t.Fatal(err)
		}
		server.Path = storetest.Empty(t, "pgx", server.String(), "queries")
		return "pgx", server.String()
	case "mysql":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
		return "mysql", server[:strings.LastIndex(server, "/")+1] + storetest.Empty(t, "mysql", server, "queries")
	}
	return "sqlite", filepath.Join(t.TempDir(), "orders.db")
}

func (p *program) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *program) exec(statement string) {
	p.t.Helper()
	_, err := p.other.Exec(statement)
	p.must(err)
}

// start adds queries, as runtime.Open does.
func (p *program) start(queries ...actors.AnyType) {
	p.t.Helper()
	var g Group
	for _, q := range queries {
		g.Queries = append(g.Queries, q.Definition())
	}
	p.must(p.Add(g))
	p.PrepareTriggers(p.t.Context())
}

// viewer follows the result of a query whose parameter is a statement.
type viewer struct {
	t       *testing.T
	address actors.Address
	shown   atomic.Value
}

func addressOf(query, statement string) actors.Address {
	return actors.Address{Type: query, ID: fmt.Sprintf("%q", statement)}
}

func (p *program) load(query, statement string) {
	p.t.Helper()
	_, err := p.Read(p.t.Context(), addressOf(query, statement))
	p.must(err)
}

func (p *program) open(query, statement string) *viewer {
	p.t.Helper()
	v := &viewer{t: p.t, address: addressOf(query, statement)}
	p.Follow(v.address, func(s actors.Snapshot) {
		if s.Rows == nil {
			v.shown.Store("gone")
		} else {
			v.shown.Store(*s.Rows.Value.(*string))
		}
	}, func(bool) {})
	p.load(query, statement)
	return v
}

func (v *viewer) want(text string) {
	v.t.Helper()
	if got := v.shown.Load(); got != text {
		v.t.Errorf("%v shows %q, want %q", v.address, got, text)
	}
}

// wantFollowed renames the customer twice, and expects that the viewers have each new name after two seconds.
func (p *program) wantFollowed(viewers ...*viewer) {
	p.t.Helper()
	for _, name := range []string{"Bob", "Eve"} {
		p.exec("UPDATE customers SET name = '" + name + "'")
		pass(2 * time.Second)
		for _, v := range viewers {
			v.want(name)
		}
	}
}

// wantReads lets time pass, and checks the number of reads in it.
func (p *program) wantReads(want int64, in time.Duration) {
	p.t.Helper()
	p.store.reads.Store(0)
	pass(in)
	if got := p.store.reads.Load(); got != want {
		p.t.Errorf("%d reads in %v, want %d", got, in, want)
	}
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func queryRow(ctx context.Context, tx *sql.Tx, statement string) (text string, err error) {
	err = tx.QueryRowContext(ctx, statement).Scan(&text)
	return text, err
}

func queryPrepared(ctx context.Context, tx *sql.Tx, statement string) (text string, err error) {
	prepared, err := tx.PrepareContext(ctx, statement)
	if err != nil {
		return "", err
	}
	defer func() { _ = prepared.Close() }()
	err = prepared.QueryRowContext(ctx).Scan(&text)
	return text, err
}

// openRare opens a query for a statement after many reads of another one.
func (p *program) openRare(query, statement string) *viewer {
	p.t.Helper()
	for range 25 {
		p.load(query, readStatus)
	}
	return p.open(query, statement)
}

func TestQ13_QueryThatReadsAnUnlistedTableIsCurrentAndLoggedOnce(t *testing.T) {
	onAllDatabases(t, func(p *program) {
		p.exec("CREATE VIEW names AS " + readCustomer)
		p.start(
			livequery.New("joined", queryRow, "orders").Every(15*time.Minute), livequery.New("unlisted", queryRow),
			livequery.New("keyed", queryRow, "orders").Key("orders", "status"), livequery.New("viewed", queryRow, "orders"),
			livequery.New("rare", queryRow, "orders"), livequery.New("prepared", queryPrepared, "orders"),
			livequery.New("missing", queryRow, "orders"),
		)
		missing := p.open("missing", readCustomer+" WHERE c.name = 'Eve'")
		p.wantFollowed(
			p.open("joined", readCustomer), p.open("unlisted", readCustomer), p.open("keyed", readCustomer),
			p.open("viewed", "SELECT name FROM names"), p.openRare("rare", readCustomer), p.openRare("prepared", readCustomer),
		)
		missing.want("Eve")
		pass(2 * checkInterval)
		if strings.Count(p.log.String(), "query=rare tables=[customers]") != 1 {
			p.t.Errorf("the log is %q", &p.log)
		}
		if missing, err := p.store.MissingTriggers(p.t.Context(), []store.Table{{Name: "customers"}}); err != nil || len(missing) == 0 {
			p.t.Errorf("a table that no query names has triggers, or: %v", err)
		}
	})
}

func TestQ13_EachWayToRunANewStatementIsCheckedOnPostgres(t *testing.T) {
	type read = func(ctx context.Context, tx pgx.Tx, statement string, into *string) error
	ways := map[string]read{
		"row": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			return tx.QueryRow(ctx, s).Scan(into)
		},
		"rows": func(ctx context.Context, tx pgx.Tx, s string, into *string) (err error) {
			rows, _ := tx.Query(ctx, s)
			*into, err = pgx.CollectOneRow(rows, pgx.RowTo[string])
			return err
		},
		"batch": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			var b pgx.Batch
			b.Queue("SELECT 1")
			b.Queue(s).QueryRow(func(row pgx.Row) error { return row.Scan(into) })
			return tx.SendBatch(ctx, &b).Close()
		},
		"prepared": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			_, err := tx.Prepare(ctx, "name", s)
			return errors.Join(err, tx.QueryRow(ctx, "name").Scan(into), tx.Conn().Deallocate(ctx, "name"))
		},
		"cursor": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			_, err := tx.Exec(ctx, "DECLARE c CURSOR FOR "+s)
			return errors.Join(err, tx.QueryRow(ctx, "FETCH c").Scan(into))
		},
		"savepoint": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error { return tx.QueryRow(ctx, s).Scan(into) })
		},
		"connection": func(ctx context.Context, tx pgx.Tx, s string, into *string) error {
			if s == readStatus {
				return tx.QueryRow(ctx, s).Scan(into)
			}
			return tx.Conn().QueryRow(ctx, s).Scan(into)
		},
	}
	onDatabase(t, "postgres", func(p *program) {
		p.exec("CREATE FUNCTION customer() RETURNS text LANGUAGE plpgsql AS 'BEGIN RETURN (" + readCustomer + "); END'")
		sqlCursor := func(ctx context.Context, tx *sql.Tx, s string) (string, error) {
			if _, err := tx.ExecContext(ctx, "DECLARE c CURSOR FOR "+s); err != nil {
				return "", err
			}
			return queryRow(ctx, tx, "FETCH c")
		}
		p.start(livequery.New("function", queryRow, "orders"), livequery.New("sql_cursor", sqlCursor, "orders"))
		viewers := []*viewer{p.openRare("function", "SELECT customer()"), p.openRare("sql_cursor", readCustomer)}
		for name, way := range ways {
			p.start(livequery.New(name, func(ctx context.Context, tx pgx.Tx, s string) (text string, err error) {
				err = way(ctx, tx, s, &text)
				return text, err
			}, "orders"))
			viewers = append(viewers, p.openRare(name, readCustomer))
		}
		p.wantFollowed(viewers...)
	})
}

func TestQ13_SampleFindsATableBehindAKnownStatementForAllOpenResults(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.exec("CREATE VIEW names AS SELECT status AS name FROM orders")
		p.start(livequery.New("names", queryRow, "orders"))
		earlier := p.open("names", "SELECT name FROM names")
		p.exec("DROP VIEW names; CREATE VIEW names AS " + readCustomer)
		pass(checkInterval)
		p.load("names", "SELECT name  FROM names")
		p.wantFollowed(earlier)
	})
}

func TestQ13_ListedQueryIsNotPolledAndCheckedOnceForEachText(t *testing.T) {
	onAllDatabases(t, func(p *program) {
		p.start(
			livequery.New("listed", queryRow, "orders", "customers"),
			livequery.New("slow", queryRow).Every(time.Minute), livequery.New("marked", queryRow, "topic:names"),
		)
		p.open("slow", readCustomer)
		p.open("marked", readCustomer)
		p.open("listed", readStatus)
		for n := range 30 {
			p.load("listed", fmt.Sprintf("%s WHERE c.id IN (1%s) LIMIT %d", readCustomer, strings.Repeat(", 7", n), n+1))
		}
		if checks := p.store.checks.Load(); checks != 2 {
			p.t.Errorf("%d checks, want 2", checks)
		}
		p.wantReads(0, 10*time.Second)
	})
}

func TestQ13_OnlyTheSampleIsCheckedAfterAThousandTexts(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.start(livequery.New("many", queryRow, "orders"))
		for n := range 1100 {
			p.load("many", fmt.Sprintf("%s AS orders_%d", readStatus, n))
		}
		if checks := p.store.checks.Load(); checks != 1000 {
			p.t.Errorf("%d checks, want 1000", checks)
		}
		pass(checkInterval)
		p.wantFollowed(p.open("many", readCustomer))
	})
}

func TestQ13_ResultIsPolledUntilItsCheckSucceeds(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.store.refusesChecks.Store(true)
		p.start(livequery.New("joined", queryRow, "orders"), livequery.New("listed", queryRow, "orders"))
		joined := p.open("joined", readCustomer)
		p.open("listed", readStatus+" WHERE id = 9")
		p.wantFollowed(joined)
		p.store.refusesChecks.Store(false)
		pass(2 * time.Second)
		p.wantReads(4, 6*time.Second) // of the query that is not listed
	})
}

func TestQ14_QueryIsPolledUntilItsTriggersAreKnown(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.cfg.InstallTriggers = false
		p.store.refusesTriggerLists.Store(true)
		p.start(livequery.New("listed", queryRow, "orders", "customers"))
		p.wantFollowed(p.open("listed", readCustomer))
		p.must(p.store.InstallTriggers(p.t.Context(), p.Tables()))
		p.store.refusesTriggerLists.Store(false)
		p.RefreshTriggers(p.t.Context(), 0)
		pass(2 * time.Second)
		p.wantReads(0, 10*time.Second)

		p.store.refusesTriggerLists.Store(true) // an outage is no reason to read more
		p.RefreshTriggers(p.t.Context(), 0)
		p.wantReads(0, 10*time.Second)
	})
}

func TestQ14_ChangeBeforeTheTriggersIsReadIfTheyArriveDuringARead(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.cfg.InstallTriggers = false
		p.start(livequery.New("slow", func(ctx context.Context, tx *sql.Tx, statement string) (string, error) {
			defer time.Sleep(100 * time.Millisecond)
			return queryRow(ctx, tx, statement)
		}, "orders"))
		v := p.open("slow", readStatus)
		pass(1450 * time.Millisecond)
		p.exec("UPDATE orders SET status = 'paid'")
		triggers, err := p.store.Triggers(p.t.Context(), p.Tables())
		p.must(err)
		p.exec(strings.Join(triggers[0].Statements, ";"))
		p.RefreshTriggers(p.t.Context(), 0)
		pass(2 * time.Second)
		v.want("paid")
	})
}

func TestQ14_MissingTriggersOfAKeyPollOnlyTheQueriesWithThatKey(t *testing.T) {
	onDatabase(t, "sqlite", func(p *program) {
		p.start(livequery.New("plain", queryRow, "orders"))
		p.cfg.InstallTriggers = false
		p.start(livequery.New("keyed", queryRow, "orders").Key("orders", "status"))
		p.open("plain", readStatus)
		p.wantReads(0, 6*time.Second)
		keyed := p.open("keyed", readStatus)
		p.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		keyed.want("paid")
	})
}
