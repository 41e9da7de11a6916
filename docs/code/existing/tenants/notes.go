package tenants

import (
	"context"
	"fmt"
	"net/http"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Note is the input of the form AddNote.
type Note struct {
	Body string `json:"body"`
}

// Notes has the notes of one tenant.
var Notes = livequery.New("notes", listNotes, "notes").Key("notes", "tenant_id").
	RuleReads("memberships").Key("memberships", "tenant_id")

// AddNote is the form that adds a note.
var AddNote = views.DefineForm[Note]("add_note")

// Policy lets the members of a tenant read and add its notes.
func Policy(pool *pgxpool.Pool) actors.Policy {
	return actors.Rules(
		Notes.Readers(func(ctx context.Context, tenant int64) error { return isMember(ctx, pool, tenant) }),
		web.Senders(AddNote, func(r *http.Request, _ Note) error { return isMember(r.Context(), pool, tenantOf(r)) }),
	)
}

func listNotes(ctx context.Context, tx pgx.Tx, tenant int64) ([]string, error) {
	if err := becomeTenant(ctx, tx, tenant); err != nil {
		return nil, err
	}
	rows, err := tx.Query(ctx, "SELECT body FROM notes ORDER BY id")
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowTo[string])
}

func insertNote(r *http.Request, tx pgx.Tx, in Note) error {
	if err := becomeTenant(r.Context(), tx, tenantOf(r)); err != nil {
		return err
	}
	_, err := tx.Exec(r.Context(), "INSERT INTO notes (body) VALUES ($1)", in.Body)
	return err
}

// Routes returns the handler of the application, without its middleware.
func Routes(live *web.Live) *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /tenants/{tenant}/notes", live.Page(showNotes))
	mux.Handle("POST /tenants/{tenant}/notes", web.WriteCommand(live, AddNote, insertNote, web.Answer{Stay: true, Again: showNotes}))
	return mux
}

func showNotes(r *http.Request) (templ.Component, error) {
	return notesPage(tenantOf(r)), nil
}

func notesPath(tenant int64) string {
	return fmt.Sprintf("/tenants/%d/notes", tenant)
}
