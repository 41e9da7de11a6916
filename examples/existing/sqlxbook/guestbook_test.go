package sqlxbook

import (
	"database/sql"
	"net/http"
	"testing"

	"github.com/jmoiron/sqlx"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/examples/existing/internal/sitetest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/web"
)

var must = sitetest.Must

func TestNamedStatementsRunInTheTransactionOfAWrite(t *testing.T) {
	dsn := sitetest.Database(t, "postgres")
	pool, err := sqlx.Open("pgx", dsn)
	must(t, err)
	t.Cleanup(func() { must(t, pool.Close()) })
	pool.MustExec(Schema)
	db, err := postgres.Open(t.Context(), dsn)
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	rt, err := runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{Entries}, Policy: Policy, InstallTriggers: true})
	must(t, err)
	t.Cleanup(func() { must(t, rt.Close()) })
	live, err := web.New(rt, web.Config{Keys: [][]byte{make([]byte, 32)}})
	must(t, err)

	refuse := func(r *http.Request, tx *sql.Tx, in Entry) error {
		insert, err := onTx(tx).PrepareNamed("INSERT INTO entries (guest_name) VALUES (:guest_name)")
		if err != nil {
			return err
		}
		insert.MustExec(in)
		onTx(tx).MustExec(onTx(tx).Rebind("UPDATE entries SET guest_name = ?"), "overwritten")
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
