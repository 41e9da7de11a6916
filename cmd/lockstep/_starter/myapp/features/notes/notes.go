// Package notes is an example of a table with SQL of its own. To remove it, delete this folder and its lines in main.go.
package notes

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
)

const notesPerPage = 100

// Note is a row of the table notes, and the input of its forms.
type Note struct {
	ID   string `json:"id" form:"server"`
	Text string `json:"text"`
}

func (in Note) Validate(p *actors.Problems) {
	p.Check("text", site.IsText(in.Text, 500), "length", "Enter 1 to 500 characters.")
}

// NoteKey names a note. Each query has the owner in it, so the id of another user's note finds nothing.
type NoteKey struct {
	Owner string `json:"owner"`
	ID    string `json:"id"`
}

// NoteCursor names a page of a user's notes by its first note. Unlike a page's number, it stays right when notes are added or deleted.
type NoteCursor struct {
	Owner   string `json:"owner"`
	Created int64  `json:"created"`
	ID      string `json:"id"` // "" for the page with the newest notes
}

func (c NoteCursor) isFirst() bool {
	return c.ID == ""
}

// NotePage is the result of Notes.
type NotePage struct {
	Notes []Note // the newest first
	Older string // the address of the next page, or ""
}

var (
	// A live query is read again when any program changes rows of the owner.
	// Every also reads it again without a change. Shorten it if you make a query read the clock, as a filter "overdue" does.
	Notes   = livequery.New("notes", listNotes, "notes").Key("notes", "owner").Every(15 * time.Minute)
	OneNote = livequery.New("note", readNote, "notes").Key("notes", "owner").Every(15 * time.Minute)

	AddNote    = views.DefineForm[Note]("add_note")
	EditNote   = views.DefineForm[actors.Edit[Note]]("edit_note")
	DeleteNote = views.DefineForm[actors.None]("delete_note")
)

var Feature = site.Feature{
	Menu: site.MenuLink("Notes", "/notes", "note", nil),
	Rules: []actors.Rule{
		Notes.Readers(func(ctx context.Context, from NoteCursor) error {
			return site.IsOwner(ctx, from.Owner)
		}),
		OneNote.Readers(func(ctx context.Context, key NoteKey) error {
			return site.IsOwner(ctx, key.Owner)
		}),
		site.Senders(AddNote, mayUseNotes),
		site.Senders(EditNote, mayUseNotes),
		site.Senders(DeleteNote, mayUseNotes),
	},
	Routes: routes,
}

// mayUseNotes allows all users, because each statement changes only the rows of the user who sends the form.
func mayUseNotes(ctx context.Context) error {
	return actors.AllowIf(site.IsSignedIn(ctx))
}

func routes(a *site.App, r chi.Router) {
	const notePath = "/notes/{id:[A-Za-z0-9_-]+}"
	r.Get("/notes", a.Live().Page(showNotes))
	r.Post("/notes", web.WriteCommand(a.Live(), AddNote, insertNote, web.Answer{
		Stay:  true,
		Again: showNotes,
	}))
	r.Get(notePath, a.Live().Page(showNote))
	r.Post(notePath, web.WriteCommand(a.Live(), EditNote, updateNote, web.Answer{
		Next:  "/notes",
		Flash: "The note is saved.",
		Again: showNote,
	}))
	r.Post(notePath+"/delete", web.WriteCommand(a.Live(), DeleteNote, deleteNote, web.Answer{
		Next:  "/notes",
		Flash: "The note is deleted.",
	}))
}

func noteKeyOf(r *http.Request) NoteKey {
	return NoteKey{Owner: site.OwnerOf(r.Context()), ID: r.PathValue("id")}
}

func showNotes(r *http.Request) (templ.Component, error) {
	from := NoteCursor{Owner: site.OwnerOf(r.Context())}
	query := r.URL.Query()
	if query.Has("created") {
		created, err := strconv.ParseInt(query.Get("created"), 10, 64)
		if err != nil {
			return nil, actors.ErrNotFound
		}
		from.Created = created
		from.ID = query.Get("id")
	}
	return notesPage(from), nil
}

func showNote(r *http.Request) (templ.Component, error) {
	return notePage(noteKeyOf(r)), nil
}

// listNotes reads one note more than a page has, because the next page begins with it.
func listNotes(ctx context.Context, tx *sql.Tx, from NoteCursor) (NotePage, error) {
	const list = `
		SELECT created, id, text FROM notes
		WHERE owner = $1 AND (created, id) <= ($2, $3)
		ORDER BY created DESC, id DESC LIMIT $4`
	if from.isFirst() {
		from.Created = math.MaxInt64
	}
	rows, err := tx.QueryContext(ctx, list, from.Owner, from.Created, from.ID, notesPerPage+1)
	if err != nil {
		return NotePage{}, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors

	var page NotePage
	for rows.Next() {
		var created int64
		var note Note
		if err := rows.Scan(&created, &note.ID, &note.Text); err != nil {
			return NotePage{}, err
		}
		if len(page.Notes) < notesPerPage {
			page.Notes = append(page.Notes, note)
		} else {
			page.Older = fmt.Sprintf("/notes?created=%d&id=%s", created, url.QueryEscape(note.ID))
		}
	}
	return page, rows.Err()
}

// readNote returns sql.ErrNoRows for a missing note, which gives a page the status 404.
func readNote(ctx context.Context, tx *sql.Tx, key NoteKey) (Note, error) {
	const read = `SELECT id, text FROM notes WHERE owner = $1 AND id = $2`
	var note Note
	err := tx.QueryRowContext(ctx, read, key.Owner, key.ID).Scan(&note.ID, &note.Text)
	return note, err
}

// insertNote commits once for each submit, even if the browser sends it twice.
func insertNote(r *http.Request, tx *sql.Tx, in Note) error {
	const insert = `INSERT INTO notes (id, owner, created, text) VALUES ($1, $2, $3, $4)`
	ctx := r.Context()
	_, err := tx.ExecContext(ctx, insert, rand.Text(), site.OwnerOf(ctx), time.Now().UnixMicro(), in.Text)
	return err
}

// updateNote stores the fields that the user has changed. If one was changed in another window too, the form shows both values.
func updateNote(r *http.Request, tx *sql.Tx, edit actors.Edit[Note]) error {
	ctx := r.Context()
	note, err := readNote(ctx, tx, noteKeyOf(r))
	if errors.Is(err, sql.ErrNoRows) {
		return web.Fail(http.StatusNotFound, "no_note", "This note was deleted.")
	}
	if err != nil {
		return err
	}
	if err := edit.Apply(&note); err != nil {
		return err
	}
	_, err = tx.ExecContext(ctx, `UPDATE notes SET text = $2 WHERE id = $1`, note.ID, note.Text)
	return err
}

func deleteNote(r *http.Request, tx *sql.Tx, _ actors.None) error {
	key := noteKeyOf(r)
	_, err := tx.ExecContext(r.Context(), `DELETE FROM notes WHERE owner = $1 AND id = $2`, key.Owner, key.ID)
	return err
}
