package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"net/http"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Note is a row of the table notes, and the input of its forms.
type Note struct {
	ID   string `json:"id" form:"server"`
	Text string `json:"text"`
}

func (in Note) Validate(p *actors.Problems) {
	p.Check("text", isText(in.Text, 500), "length", "Enter 1 to 500 characters.")
}

// NoteKey names a note. Each query has the owner in it, so the id of another user's note finds nothing.
type NoteKey struct {
	Owner string `json:"owner"`
	ID    string `json:"id"`
}

var (
	// A live query is read again when any program changes rows of the owner.
	Notes   = livequery.New("notes", listNotes, "notes").Key("notes", "owner")
	OneNote = livequery.New("note", readNote, "notes").Key("notes", "owner")

	AddNote    = views.DefineForm[Note]("add_note")
	EditNote   = views.DefineForm[actors.Edit[Note]]("edit_note")
	DeleteNote = views.DefineForm[actors.None]("delete_note")
)

var noteRules = []actors.Rule{
	Notes.Readers(isOwner),
	OneNote.Readers(func(ctx context.Context, key NoteKey) error {
		return isOwner(ctx, key.Owner)
	}),
	web.Senders(AddNote, anyUser[Note]),
	web.Senders(EditNote, anyUser[actors.Edit[Note]]),
	web.Senders(DeleteNote, anyUser[actors.None]),
}

func isOwner(ctx context.Context, owner string) error {
	return actors.AllowIf(isSignedIn(ctx) && owner == userOf(ctx).ID)
}

// anyUser is the rule of a form whose handler changes only the rows of the user who sends it.
func anyUser[In any](r *http.Request, _ In) error {
	return actors.AllowIf(isSignedIn(r.Context()))
}

func (a *app) noteRoutes(r chi.Router) {
	const notePath = "/notes/{id:[A-Za-z0-9_-]+}"
	r.Get("/notes", a.live.Page(web.Show(notesPage)))
	r.Post("/notes", web.WriteCommand(a.live, AddNote, insertNote, web.Answer{
		Stay:  true,
		Again: web.Show(notesPage),
	}))
	r.Get(notePath, a.live.Page(showNote))
	r.Post(notePath, web.WriteCommand(a.live, EditNote, updateNote, web.Answer{
		Next:  "/notes",
		Flash: "The note is saved.",
		Again: showNote,
	}))
	r.Post(notePath+"/delete", web.WriteCommand(a.live, DeleteNote, deleteNote, web.Answer{
		Next:  "/notes",
		Flash: "The note is deleted.",
	}))
}

func noteKeyOf(r *http.Request) NoteKey {
	return NoteKey{Owner: userOf(r.Context()).ID, ID: r.PathValue("id")}
}

func showNote(r *http.Request) (templ.Component, error) {
	return notePage(noteKeyOf(r)), nil
}

func listNotes(ctx context.Context, tx *sql.Tx, owner string) ([]Note, error) {
	const list = `SELECT id, text FROM notes WHERE owner = $1 ORDER BY created DESC LIMIT 100`
	rows, err := tx.QueryContext(ctx, list, owner)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }() // rows.Err reports the errors

	var notes []Note
	for rows.Next() {
		var note Note
		if err := rows.Scan(&note.ID, &note.Text); err != nil {
			return nil, err
		}
		notes = append(notes, note)
	}
	return notes, rows.Err()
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
	_, err := tx.ExecContext(ctx, insert, rand.Text(), userOf(ctx).ID, time.Now().UnixMicro(), in.Text)
	return err
}

// updateNote stores the fields that the user has changed. If one was changed in another window too, the form shows both values.
func updateNote(r *http.Request, tx *sql.Tx, edit actors.Edit[Note]) error {
	ctx := r.Context()
	key := noteKeyOf(r)

	// This locks the row until the commit. SQLite has no SELECT ... FOR UPDATE.
	if _, err := tx.ExecContext(ctx, `UPDATE notes SET created = created WHERE owner = $1 AND id = $2`, key.Owner, key.ID); err != nil {
		return err
	}
	note, err := readNote(ctx, tx, key)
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
