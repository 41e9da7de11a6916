// Package clients is the list of clients that the guides quote for edit forms and widgets. Its table is in PostgreSQL.
package clients

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

// The column version is for other programs, which compare it before they write. The edit form does not need it.
const schema = `CREATE TABLE IF NOT EXISTS clients (
	id        text PRIMARY KEY,
	name      text NOT NULL,
	email     text NOT NULL,
	country   text NOT NULL,
	edited_by text NOT NULL DEFAULT '',
	version   bigint NOT NULL DEFAULT 1
)`

// Client is a row of the table clients.
type Client struct {
	ID       string `json:"id" form:"server"`
	Name     string `json:"name"`
	Email    string `json:"email"`
	Country  string `json:"country"`
	EditedBy string `json:"edited_by" form:"server"`
}

// Validate runs in Apply, on the stored client with the user's changes.
func (c Client) Validate(p *actors.Problems) {
	p.Check("name", strings.TrimSpace(c.Name) != "", "no_name", "Enter a name.")
	p.Check("email", strings.Contains(c.Email, "@"), "bad_email", "Enter an address like ada@example.com.")
}

// EditClient is a form that changes a stored client.
var EditClient = views.DefineForm[actors.Edit[Client]]("edit_client")

func saveClient(r *http.Request, tx *sql.Tx, edit actors.Edit[Client]) error {
	client, err := readClient(r.Context(), tx, r.PathValue("id"))
	if errors.Is(err, sql.ErrNoRows) {
		return actors.Reject("gone", "This client has been deleted.")
	}
	if err != nil {
		return err
	}
	if err := edit.Apply(&client); err != nil { // sets what the user has changed
		return err // errors at the fields that another person has changed too
	}
	return updateClient(r.Context(), tx, client)
}

func setEditor(r *http.Request, edit *actors.Edit[Client]) error {
	return edit.Set("edited_by", userOf(r.Context()))
}

func checkRights(r *http.Request, edit *actors.Edit[Client]) error {
	if edit.Changed("name") && !isManager(r.Context()) {
		return actors.RejectField("name", "no_right", "Only managers can rename a client.")
	}
	return nil
}

func updateClient(ctx context.Context, tx *sql.Tx, c Client) error {
	const update = `UPDATE clients SET name = $2, email = $3, country = $4, edited_by = $5, version = version + 1 WHERE id = $1`
	_, err := tx.ExecContext(ctx, update, c.ID, c.Name, c.Email, c.Country, c.EditedBy)
	return err
}

// Stored reads one client.
var Stored = livequery.New("client", readClient, "clients")

func readClient(ctx context.Context, tx *sql.Tx, id string) (Client, error) {
	const query = `SELECT id, name, email, country, edited_by FROM clients WHERE id = $1`
	var c Client
	err := tx.QueryRowContext(ctx, query, id).Scan(&c.ID, &c.Name, &c.Email, &c.Country, &c.EditedBy)
	return c, err
}
