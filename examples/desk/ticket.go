package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var (
	// Threads reads a ticket with its replies.
	Threads = livequery.New("thread", readThread, "tickets", "replies")

	AddReply     = views.DefineForm[ReplyInput]("add_reply")
	EditTicket   = views.DefineForm[actors.Edit[TicketInput]]("edit_ticket")
	ChangeTicket = views.DefineForm[actors.None]("change_ticket") // the address of its button names the change
)

const (
	selectTickets = `SELECT id, subject, customer, status, priority, assignee FROM tickets`
	ticketPlace   = "ticket %d" // where the agents who look at a ticket are present
)

// ticketRules give the same agents the right to read a ticket, to be present at it, and to change it.
func (d *desk) ticketRules() []actors.Rule {
	return []actors.Rule{
		Threads.Readers(d.mayWorkOn),
		views.PlaceReaders(d.mayBeAt),
		web.Senders(AddReply, func(r *http.Request, _ ReplyInput) error { return d.mayChange(r) }),
		web.Senders(EditTicket, func(r *http.Request, _ actors.Edit[TicketInput]) error { return d.mayChange(r) }),
		web.Senders(ChangeTicket, func(r *http.Request, _ actors.None) error { return d.mayChange(r) }),
	}
}

// mayWorkOn allows the assignee of a ticket, and the agents who see all tickets.
func (d *desk) mayWorkOn(ctx context.Context, id TicketID) error {
	return d.checkAgent(ctx, `name = (SELECT assignee FROM tickets WHERE id = $2)`, id)
}

func (d *desk) mayBeAt(ctx context.Context, place string) error {
	var id TicketID
	if _, err := fmt.Sscanf(place, ticketPlace, &id); err != nil {
		return errNoAccess
	}
	return d.mayWorkOn(ctx, id)
}

func (d *desk) mayChange(r *http.Request) error {
	id := ticketOf(r)
	if id == noTicket {
		return errNoAccess
	}
	return d.mayWorkOn(r.Context(), id)
}

// TicketID is the number of a ticket.
type TicketID int64

const noTicket TicketID = 0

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

// ticketOf returns the id in the path, or noTicket if that is not a number.
func ticketOf(r *http.Request) TicketID {
	id, err := strconv.ParseInt(r.PathValue("id"), 10, 64)
	if err != nil {
		return noTicket
	}
	return TicketID(id)
}

func (d *desk) showTicket(r *http.Request) (templ.Component, error) {
	return ticketPage(d.agent(r.Context()), ticketOf(r)), nil
}

// ReplyInput is what an agent enters to answer a ticket.
type ReplyInput struct {
	Body string `json:"body" label:"Your reply"`
}

// Validate runs before insertReply. Its messages appear at their fields.
func (in ReplyInput) Validate(p *actors.Problems) {
	body := strings.TrimSpace(in.Body)
	problem := textProblem("reply", body, maxReply)
	p.Check("body", body != "", "bad_reply", "Enter a reply.")
	p.Check("body", problem == "", "bad_reply", problem)
}

var errChanged = web.Fail(http.StatusConflict, "changed", "This ticket was just deleted or assigned to another agent.")

// insertReply only writes. Open pages find the change themselves, and a form that is sent twice is stored once.
func (d *desk) insertReply(r *http.Request, tx *sql.Tx, in ReplyInput) (replyID int64, err error) {
	const insert = `INSERT INTO replies (ticket_id, author, body) SELECT id, $2, $3 FROM tickets WHERE id = $1 RETURNING id`
	err = tx.QueryRowContext(r.Context(), insert, ticketOf(r), d.agent(r.Context()), strings.TrimSpace(in.Body)).Scan(&replyID)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, errChanged
	}
	return replyID, err
}

// TicketInput has the columns of a ticket that agents can edit.
type TicketInput struct {
	Subject  string `json:"subject"`
	Priority int    `json:"priority"`
}

// Validate runs in Apply, on the ticket with the agent's changes.
func (in TicketInput) Validate(p *actors.Problems) {
	problem := textProblem("subject", in.Subject, maxSubject)
	p.Check("subject", strings.TrimSpace(in.Subject) != "", "bad_subject", "Enter a subject.")
	p.Check("subject", problem == "", "bad_subject", problem)
	p.Check("priority", priorities[in.Priority] != "", "bad_priority", "Choose one of the three priorities.")
}

// saveTicket stores the fields that the agent has changed. If another agent has changed one of them too, it stores nothing.
func saveTicket(r *http.Request, tx *sql.Tx, edit actors.Edit[TicketInput]) error {
	const read = `SELECT subject, priority FROM tickets WHERE id = $1`
	var ticket TicketInput
	err := tx.QueryRowContext(r.Context(), read, ticketOf(r)).Scan(&ticket.Subject, &ticket.Priority)
	if errors.Is(err, sql.ErrNoRows) {
		return errChanged
	}
	if err != nil {
		return err
	}
	if err := edit.Apply(&ticket); err != nil {
		return err
	}
	const update = `UPDATE tickets SET subject = $2, priority = $3 WHERE id = $1`
	_, err = tx.ExecContext(r.Context(), update, ticketOf(r), strings.TrimSpace(ticket.Subject), ticket.Priority)
	return err
}

func setStatus(status string) func(*http.Request, *sql.Tx, actors.None) error {
	return func(r *http.Request, tx *sql.Tx, _ actors.None) error {
		_, err := tx.ExecContext(r.Context(), `UPDATE tickets SET status = $2 WHERE id = $1`, ticketOf(r), status)
		return err
	}
}

// take assigns a ticket to the agent. The previous assignee may lose the right to see it, so Revoke makes their pages ask the policy at once.
func (d *desk) take(r *http.Request, tx *sql.Tx, _ actors.None) (before string, err error) {
	ctx, id := r.Context(), ticketOf(r)
	err = tx.QueryRowContext(ctx, `SELECT assignee FROM tickets WHERE id = $1`, id).Scan(&before)
	if err == nil {
		const update = `UPDATE tickets SET assignee = $2 WHERE id = $1 AND assignee = $3 RETURNING id`
		err = tx.QueryRowContext(ctx, update, id, d.agent(ctx), before).Scan(&id)
	}
	if errors.Is(err, sql.ErrNoRows) {
		return "", errChanged
	}
	if before != "" && before != d.agent(ctx) {
		web.AfterCommit(r, func(ctx context.Context) { d.revoke(ctx, before) })
	}
	return before, err
}

// stayOnTicket keeps the ticket open after a submit, with a message or with what was wrong.
func (d *desk) stayOnTicket(message string) web.Answer {
	return web.Answer{Stay: true, Again: d.showTicket, Flash: message}
}
