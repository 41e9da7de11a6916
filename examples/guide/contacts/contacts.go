package main

import (
	"context"
	"crypto/rand"
	"database/sql"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Contact is a row of the table contacts, and the input of the form.
type Contact struct {
	ID    string `json:"id" form:"server"`
	Name  string `json:"name"`
	Email string `json:"email"`
}

func (c Contact) Validate(p *actors.Problems) {
	p.Check("name", strings.TrimSpace(c.Name) != "", "no_name", "Enter a name.")
	p.Check("email", strings.Contains(c.Email, "@"), "not_email", "Enter an e-mail address.")
}

var (
	Contacts   = livequery.New("contacts", listContacts, "contacts") // name, function, tables that it reads
	AddContact = views.DefineForm[Contact]("add_contact")
)

var policy = actors.Rules(
	Contacts.Public(),
	AddContact.Public(),
	OneContact.Public(),
	EditContact.Public(),
)

func contactRoutes(r chi.Router, live *web.Live) {
	showContacts := web.Show(contactsPage)
	r.Get("/", live.Page(showContacts))
	r.Post("/contacts", web.WriteCommand(live, AddContact, insertContact, web.Answer{
		Stay:  true,
		Flash: "The contact was added.",
		Again: showContacts,
	}))
}

func refuseTakenEmail(ctx context.Context, tx *sql.Tx, c Contact) error {
	const query = `SELECT EXISTS (SELECT 1 FROM contacts WHERE email = ? AND id <> ?)`
	var taken bool
	if err := tx.QueryRowContext(ctx, query, c.Email, c.ID).Scan(&taken); err != nil {
		return err
	}
	if taken {
		return actors.RejectField("email", "taken", "Another contact has this e-mail address.")
	}
	return nil
}

func insertContact(r *http.Request, tx *sql.Tx, in Contact) error {
	if err := refuseTakenEmail(r.Context(), tx, in); err != nil {
		return err
	}
	const insert = `INSERT INTO contacts (id, name, email) VALUES (?, ?, ?)`
	_, err := tx.ExecContext(r.Context(), insert, rand.Text(), in.Name, in.Email)
	return err
}

func listContacts(ctx context.Context, tx *sql.Tx, _ struct{}) ([]Contact, error) {
	rows, err := tx.QueryContext(ctx, `SELECT id, name, email FROM contacts ORDER BY name, id`)
	if err != nil {
		return nil, err
	}
	defer rows.Close()

	var contacts []Contact
	for rows.Next() {
		var c Contact
		if err := rows.Scan(&c.ID, &c.Name, &c.Email); err != nil {
			return nil, err
		}
		contacts = append(contacts, c)
	}
	return contacts, rows.Err()
}
