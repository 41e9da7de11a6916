package tenants

import (
	"context"
	"net/http"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Note is the input of the form AddNote.
type Note struct {
	Body string `json:"body"`
}

// The live query, the form, and who may use them.
var (
	Notes   = livequery.New("notes", listNotes, "notes").Key("notes", "tenant_id")
	AddNote = views.DefineForm[Note]("add_note")
	Policy  = actors.Rules(Notes.Readers(isMember), web.Senders(AddNote, hasTenant))
)

func isMember(ctx context.Context, tenant int64) error {
	return actors.AllowIf(tenant != 0 && tenant == tenantOf(ctx))
}

func hasTenant(r *http.Request, _ Note) error {
	return actors.AllowIf(tenantOf(r.Context()) != 0)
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
	if err := becomeTenant(r.Context(), tx, tenantOf(r.Context())); err != nil {
		return err
	}
	_, err := tx.Exec(r.Context(), "INSERT INTO notes (body) VALUES ($1)", in.Body)
	return err
}

// Routes returns the handler of the application, without its middleware.
func Routes(live *web.Live) *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /{$}", live.Page(web.Show(notesPage)))
	mux.Handle("POST /notes", web.WriteCommand(live, AddNote, insertNote, web.Answer{Stay: true, Again: web.Show(notesPage)}))
	return mux
}
