package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

// Note is a row of the table notes, and the input of AddNote.
type Note struct {
	Text string `json:"text"`
}

// Notes is a live query. It is read again when any program changes rows of the owner.
var Notes = livequery.New("notes", listNotes, "notes").Key("notes", "owner")

var AddNote = views.DefineForm[Note]("add_note")

func (in Note) Validate(p *actors.Problems) {
	p.Check("text", strings.TrimSpace(in.Text) != "" && len([]rune(in.Text)) <= 500, "length", "Enter 1 to 500 characters.")
}

func listNotes(ctx context.Context, tx *sql.Tx, owner string) (notes []Note, err error) {
	rows, err := tx.QueryContext(ctx, `SELECT text FROM notes WHERE owner = $1 ORDER BY created DESC LIMIT 100`, owner)
	if err != nil {
		return nil, err
	}
	for err == nil && rows.Next() {
		var n Note
		err = rows.Scan(&n.Text)
		notes = append(notes, n)
	}
	return notes, errors.Join(err, rows.Err(), rows.Close())
}

// insertNote commits once for each submit, even if the browser sends it twice.
func insertNote(r *http.Request, tx *sql.Tx, in Note) (actors.None, error) {
	_, err := tx.ExecContext(r.Context(), `INSERT INTO notes (id, owner, created, text) VALUES ($1, $2, $3, $4)`,
		rand.Text(), userOf(r.Context()).Name, time.Now().UnixMicro(), in.Text)
	return actors.None{}, err
}
