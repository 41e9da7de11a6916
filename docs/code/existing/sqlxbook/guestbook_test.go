package sqlxbook

import (
	"cmp"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jmoiron/sqlx"
	"github.com/lib/pq"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/docs/code/existing/internal/sitetest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/web"
)

var must = sitetest.Must

// start returns the application's own pool, which is one of lib/pq, and its pages.
func start(t *testing.T) (*sqlx.DB, *web.Live) {
	t.Helper()
	address, err := url.Parse(sitetest.Database(t, "postgres"))
	must(t, err)
	parameters := address.Query()
	parameters.Set("sslmode", cmp.Or(parameters.Get("sslmode"), "disable"))
	parameters.Set("timezone", "Pacific/Chatham")
	address.RawQuery = parameters.Encode()
	dsn := address.String()
	pool, err := sqlx.Open("postgres", dsn)
	must(t, err)
	t.Cleanup(func() { must(t, pool.Close()) })
	pool.MustExec(Schema)
	db, err := postgres.Open(t.Context(), dsn)
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	rt, err := runtime.Open(t.Context(), db, runtime.Config{Policy: Policy, InstallTriggers: true})
	must(t, err)
	t.Cleanup(func() { must(t, rt.Close()) })
	live, err := web.New(rt, web.Config{Keys: [][]byte{make([]byte, 32)}})
	must(t, err)
	return pool, live
}

func TestNamedStatementsRunInTheTransactionOfAWrite(t *testing.T) {
	pool, live := start(t)
	refuse := func(r *http.Request, tx *sql.Tx, in Entry) error {
		insert, err := onTx(tx).PrepareNamed("INSERT INTO entries (guest_name) VALUES (:guest_name)")
		if err != nil {
			return err
		}
		insert.MustExec(in)
		onTx(tx).MustExec(onTx(tx).Rebind("UPDATE entries SET guest_name = guest_name || ?"), "overwritten")
		return actors.Reject("closed", "The guestbook is closed.")
	}
	mux := Routes(live)
	mux.Handle("POST /refused", web.WriteCommand(live, Sign, refuse, web.Answer{Next: "/"}))
	site := sitetest.Serve(t, live, mux)

	viewer := site.Visitor().Get("/")
	site.Visitor().Get("/").Form("form").Fill("name", "Ada ?").Submit()
	viewer.WaitText("ul", "Ada ?")

	status := sitetest.Post(t, site.Visitor(), site.URL("/refused"), nil)
	var names string
	must(t, pool.Get(&names, "SELECT string_agg(guest_name, ',') FROM entries"))
	if status != http.StatusUnprocessableEntity || names != "Ada ?" {
		t.Errorf("a refused write has status %d, and the names are %q", status, names)
	}
}

// inWrite calls f in the transaction of a form.
func inWrite(t *testing.T, live *web.Live, f func(*sqlx.Tx)) {
	t.Helper()
	write := func(_ *http.Request, tx *sql.Tx, _ Entry) error {
		f(onTx(tx))
		return actors.Reject("closed", "The guestbook is closed.")
	}
	site := sitetest.Serve(t, live, web.WriteCommand(live, Sign, write, web.Answer{Next: "/"}))
	if status := sitetest.Post(t, site.Visitor(), site.URL("/"), nil); status != http.StatusUnprocessableEntity {
		t.Errorf("the write has status %d", status)
	}
}

func TestSecondEntryOfAGuestIsRefusedAtItsField(t *testing.T) {
	pool, live := start(t)
	pool.MustExec("INSERT INTO entries (guest_name) VALUES ('Ada')")
	form := sitetest.Serve(t, live, Routes(live)).Visitor().Get("/").Form("form").Fill("name", "Ada")
	if answer := form.Submit(); answer.Status != http.StatusUnprocessableEntity || form.Errors()["name"] != "You have signed already." {
		t.Errorf("the form has status %d and the errors %v", answer.Status, form.Errors())
	}
}

func TestErrorsOfBothDriversHaveTheirCode(t *testing.T) {
	const twice = "INSERT INTO entries (guest_name) VALUES ('Ada'), ('Ada')"
	pool, live := start(t)
	_, err := pool.Exec(twice)
	if _, ok := errors.AsType[*pq.Error](err); !ok || sqlState(err) != "23505" {
		t.Errorf("the pool returns the %T %v", err, err)
	}
	inWrite(t, live, func(tx *sqlx.Tx) { _, err = tx.Exec(twice) })
	_, isOfPQ := errors.AsType[*pq.Error](err)
	if _, isOfPgx := errors.AsType[*pgconn.PgError](err); isOfPQ || !isOfPgx || sqlState(err) != "23505" {
		t.Errorf("a lent transaction returns the %T %v", err, err)
	}
}

func TestValuesDifferAsTheGuideSays(t *testing.T) {
	noon := time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)
	cases := []struct {
		query      string
		args       []any
		pool, lent string
	}{
		{"SELECT $1::timestamptz", []any{noon}, "time.Time 2026-01-03 01:45:00 +1345 +1345", fmt.Sprint("time.Time ", noon.Local())},
		{"SELECT '12:00'::time", nil, "time.Time 0000-01-01 12:00:00 +0000 UTC", "string 12:00:00"},
		{"SELECT $1::text", []any{time.May}, "string 5", "string May"},
		{"SELECT 1.5::numeric", nil, "[]uint8 1.5", "string 1.5"},
		{"SELECT $1::text", []any{5}, "string 5", "error"},
	}
	read := func(db sqlx.Queryer, query string, args []any) string {
		var value any
		if db.QueryRowx(query, args...).Scan(&value) != nil {
			return "error"
		}
		return fmt.Sprintf("%T %s", value, value)
	}
	pool, live := start(t)
	inWrite(t, live, func(tx *sqlx.Tx) {
		for _, c := range cases {
			if own, lent := read(pool, c.query, c.args), read(tx, c.query, c.args); own != c.pool || lent != c.lent {
				t.Errorf("%s with %v gives %q in the pool and %q in a lent transaction, want %q and %q", c.query, c.args, own, lent, c.pool, c.lent)
			}
		}
	})
}
