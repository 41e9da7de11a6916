package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log"
	"net/http"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/web"
)

// Threads reads a ticket with its replies.
var Threads = livequery.New("thread", readThread, "tickets", "replies")

const (
	selectTickets = `SELECT id, subject, customer, status, priority, assignee FROM tickets`
	ticketPlace   = "ticket %d" // where the agents who look at a ticket are present
	maxReply      = 5000        // characters
)

// TicketID is a type of its own, so that the policy can tell it from other parameters.
type TicketID int64

// URL returns the address of the ticket's page.
func (id TicketID) URL() string { return fmt.Sprintf("/tickets/%d", id) }

// Ticket is a row of the table tickets.
type Ticket struct {
	ID       TicketID
	Subject  string
	Customer string
	Status   string
	Priority int
	Assignee string
}

func (t *Ticket) columns() []any {
	return []any{&t.ID, &t.Subject, &t.Customer, &t.Status, &t.Priority, &t.Assignee}
}

// Thread is a ticket with its replies, oldest first.
type Thread struct {
	Ticket
	Replies []Reply
}

// Reply is a message of the customer or of an agent.
type Reply struct{ Author, Body string }

// readThread returns sql.ErrNoRows if the ticket does not exist. That is a 404, or the status "gone" on a page that is open.
func readThread(ctx context.Context, tx *sql.Tx, id TicketID) (t Thread, err error) {
	if err := tx.QueryRowContext(ctx, selectTickets+` WHERE id = $1`, id).Scan(t.columns()...); err != nil {
		return t, err
	}
	rows, err := tx.QueryContext(ctx, `SELECT author, body FROM replies WHERE ticket_id = $1 ORDER BY id`, id)
	if err != nil {
		return t, err
	}
	defer rows.Close()
	for rows.Next() {
		var r Reply
		if err := rows.Scan(&r.Author, &r.Body); err != nil {
			return t, err
		}
		t.Replies = append(t.Replies, r)
	}
	return t, rows.Err()
}

// ticketOf returns the id in the path. If that is not a number, it returns one that no ticket has.
func ticketOf(r *http.Request) TicketID {
	id, _ := strconv.ParseInt(r.PathValue("id"), 10, 64)
	return TicketID(id)
}

func (d *desk) showTicket(r *http.Request) (templ.Component, error) {
	return ticketPage(d.agent(r.Context()), ticketOf(r)), nil
}

// changeTicket is an ordinary handler: it writes and redirects. It does not notify open pages.
func (d *desk) changeTicket(w http.ResponseWriter, r *http.Request) {
	err := d.write(r.Context(), ticketOf(r), r.PathValue("action"), r.PostFormValue("body"))
	if refusal, ok := errors.AsType[*web.Error](err); ok {
		d.renderError(w, r, refusal)
	} else if err != nil {
		log.Print("change ticket: ", err)
		d.renderError(w, r, web.Fail(http.StatusInternalServerError, "not_saved", "Your change was not saved. Please try again."))
	} else {
		http.Redirect(w, r, ticketOf(r).URL(), http.StatusSeeOther)
	}
}

func (d *desk) write(ctx context.Context, id TicketID, action, body string) (err error) {
	if err := d.mayWorkOn(ctx, id); err != nil {
		return err
	}
	switch action {
	case "close":
		_, err = d.db.ExecContext(ctx, `UPDATE tickets SET status = 'closed' WHERE id = $1`, id)
	case "reopen":
		_, err = d.db.ExecContext(ctx, `UPDATE tickets SET status = 'open' WHERE id = $1`, id)
	case "take":
		_, err = d.db.ExecContext(ctx, `UPDATE tickets SET assignee = $2 WHERE id = $1`, id, d.agent(ctx))
	case "reply":
		body = strings.TrimSpace(strings.ReplaceAll(body, "\r\n", "\n"))
		if body == "" || !isText(body, maxReply) {
			return web.Fail(http.StatusUnprocessableEntity, "bad_reply", fmt.Sprintf("A reply has 1 to %d characters.", maxReply))
		}
		_, err = d.db.ExecContext(ctx, `INSERT INTO replies (ticket_id, author, body) SELECT id, $2, $3 FROM tickets WHERE id = $1`, id, d.agent(ctx), body)
	default:
		return web.Fail(http.StatusNotFound, "unknown_action", "Tickets have no such action.")
	}
	return err
}

// isText reports whether s has at most limit characters, all of which PostgreSQL can store.
func isText(s string, limit int) bool {
	return utf8.ValidString(s) && !strings.Contains(s, "\x00") && utf8.RuneCountInString(s) <= limit
}
