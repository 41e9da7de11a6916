// Package sqlxbook is a guestbook that uses sqlx beside Lockstep, on PostgreSQL.
package sqlxbook

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"strings"

	"github.com/jmoiron/sqlx"
	"github.com/jmoiron/sqlx/reflectx"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Schema creates the table of the guestbook.
const Schema = `CREATE TABLE entries (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, guest_name text NOT NULL UNIQUE)`

// A sqlx.Tx that sqlx has not begun has no driver name, so sqlx would write "?" for its parameters.
func init() { sqlx.BindDriver("", sqlx.DOLLAR) }

var mapper = reflectx.NewMapperFunc("db", strings.ToLower) // the default of sqlx

func onTx(tx *sql.Tx) *sqlx.Tx { return &sqlx.Tx{Tx: tx, Mapper: mapper} }

// Entry is a row of the table entries, and the input of the form Sign.
type Entry struct {
	Name string `db:"guest_name" json:"name"`
}

// The live query, the form, and who may use them.
var (
	Entries = livequery.New("entries", listEntries, "entries")
	Sign    = views.DefineForm[Entry]("sign")
	Policy  = actors.Rules(Entries.Public(), Sign.Public())
)

func listEntries(ctx context.Context, tx *sql.Tx, _ struct{}) ([]Entry, error) {
	var entries []Entry
	err := onTx(tx).SelectContext(ctx, &entries, "SELECT guest_name FROM entries ORDER BY id")
	return entries, err
}

func insertEntry(r *http.Request, tx *sql.Tx, in Entry) error {
	_, err := onTx(tx).NamedExecContext(r.Context(), "INSERT INTO entries (guest_name) VALUES (:guest_name)", in)
	if sqlState(err) == "23505" { // unique_violation
		return actors.RejectField("name", "signed", "You have signed already.")
	}
	return err
}

// sqlState returns the code of an error of PostgreSQL, or "". It knows the errors of both lib/pq and pgx.
func sqlState(err error) string {
	var failure interface{ SQLState() string }
	if errors.As(err, &failure) {
		return failure.SQLState()
	}
	return ""
}

// Routes returns the handler of the guestbook.
func Routes(live *web.Live) *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /{$}", live.Page(web.Show(guestbookPage)))
	mux.Handle("POST /entries", web.WriteCommand(live, Sign, insertEntry, web.Answer{Stay: true, Again: web.Show(guestbookPage)}))
	return mux
}
