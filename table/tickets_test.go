package table_test

import (
	"context"
	"os"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// A ticket of the workshop has tags, sums and a filter of each kind. The technician ben has the ticket leak, and dee has smell. Only the
// boss sees the topic debt.

type ticket struct {
	ID         string         `json:"id" db:"id" form:"server"`
	Subject    string         `json:"subject" db:"subject" fieldtag:"title,line,search,sort,export"`
	Status     string         `json:"status" db:"status" fieldtag:"filter"`
	IsPaid     bool           `json:"is_paid" db:"is_paid" fieldtag:"filter"`
	Due        moment         `json:"due" db:"due" fieldtag:"filter"`
	AssigneeID string         `json:"assignee_id" db:"assignee_id" fieldtag:"null,filter"`
	OrderID    string         `json:"order_id" db:"order_id" fieldtag:"filter"`
	TopicIDs   []string       `json:"topic_ids" db:"-" fieldtag:"filter" merge:"set" label:"Topics"`
	Topics     []views.Choice `json:"topics" db:"-" fieldtag:"search,export" form:"server"`
	Lines      []ticketLine   `json:"lines" db:"-"`
	Hours      float64        `json:"hours" db:"-" sum:"lines.hours" form:"server"`
	Total      cents          `json:"total" db:"-" sum:"lines.hours*price" fieldtag:"sort" form:"server"`
}

type ticketLine struct {
	ID      string   `json:"id" db:"id"`
	TopicID string   `json:"topic_id" db:"topic_id" fieldtag:"null"`
	Hours   *float64 `json:"hours" db:"hours" number:"local"`
	Price   cents    `json:"price" db:"price" fieldtag:"title"`
}

const ticketList = acme + "/tickets"

type helpdesk struct {
	*workshop
	topics  *table.Table[category, teamID]
	tickets *table.Table[ticket, teamID]
	toTopic *table.Choices[teamID]
	filters *table.FilterChoices[teamID]
	log     logs

	choiceReads atomic.Int64 // of toTopic, whose rule is asked for each
}

func withHelpdesk(t *testing.T, test func(*testing.T, *helpdesk), options ...func(*helpdesk, *program)) {
	withShop(t, func(t *testing.T, s shop) { test(t, createHelpdesk(t, s, options...)) })
}

func createHelpdesk(t *testing.T, s shop, options ...func(*helpdesk, *program)) *helpdesk {
	h := &helpdesk{workshop: createWorkshop(s)}
	schema, err := os.ReadFile("testdata/tickets.sql")
	must(t, err)
	s.exec(string(schema))
	h.site = s.serve(t, func(p *program) {
		h.define(p, nil)
		h.defineTickets(p)
		for _, change := range options {
			change(h, p)
		}
	})
	return h
}

func (h *helpdesk) defineTickets(p *program) {
	everyone := []string{"boss", "technician"}
	h.toTopic = table.NewChoices[string]("topic_choices", h.scope, table.Source{Table: "topics", Label: "name"})
	h.topics = table.New[category](h.scope, table.Def{
		Name: "topics", Alias: "t", Readers: everyone, Visible: table.Visible{"technician": "NOT t.is_internal"}, History: true,
	})
	h.tickets = table.New[ticket](h.scope, table.Def{
		Name: "tickets", Alias: "t", Enums: table.Enums{"status": {"open", "done"}},
		References: table.References{"assignee_id": h.choices["seller"], "order_id": h.choices["order"]},
		Tags: table.Tags{
			"topic_ids": {Name: "ticket_topics", RowColumn: "ticket_id", TagColumn: "topic_id", Labels: "topics", Choices: h.toTopic},
		},
		Lines: table.Lines{"lines": table.NewLines[ticketLine]("ticket_id", table.Def{
			Name: "ticket_lines", Alias: "l", References: table.References{"topic_id": h.toTopic},
		})},
		Readers: everyone, Visible: table.Visible{"technician": "t.assignee_id = ?"}, History: true,
	})
	h.filters = table.NewFilterChoices("ticket_filters", h.tickets)
	countAndAsk := func(ctx context.Context, team teamID) error {
		h.choiceReads.Add(1)
		return p.ask(ctx, team)
	}
	p.rules = append(p.rules, h.toTopic.Readers(countAndAsk), h.filters.Readers(p.ask))
	addList(p, "tickets", h.tickets)
	h.log = addLogs(p, "tickets", h.tickets)
}

// subjects returns those of a list as a user sees it.
func (h *helpdesk) subjects(user, query string) string {
	h.t.Helper()
	return joined(listOf(h.workshop, user, h.tickets, query).Rows, h.tickets.Title)
}
