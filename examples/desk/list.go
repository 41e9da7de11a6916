package main

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/web"
)

var (
	AllTickets = livequery.New("all_tickets", listTickets, "tickets")
	AllCount   = livequery.New("all_count", countTickets, "tickets")

	// With a key, a change of Ada's ticket causes no read for the pages of Ben.
	MyTickets = livequery.New("my_tickets", listTickets, "tickets").Key("tickets", "assignee")
	MyCount   = livequery.New("my_count", countTickets, "tickets").Key("tickets", "assignee")
)

func (d *desk) listRules() []actors.Rule {
	return []actors.Rule{
		AllTickets.Readers(d.mayList),
		AllCount.Readers(d.mayList),
		MyTickets.Readers(d.mayList),
		MyCount.Readers(d.mayList),
	}
}

// mayList lets agents list their own tickets. Some agents see all tickets.
func (d *desk) mayList(ctx context.Context, f Filter) error {
	return d.checkAgent(ctx, `name = $2`, f.Assignee)
}

const pageSize = 100

// Filter selects one page of a list of tickets. Fields that are zero do not restrict it.
type Filter struct {
	Assignee string
	Status   string
	Search   string
	Sort     string // a key of orders
	After    Cursor // the page begins behind this position
	Upto     Cursor // and ends with this one
}

// Cursor is a position in a sorted list: the value of the sorted column, and an id to tell equal values apart.
type Cursor struct{ Value, ID int64 }

// orders has the SQL of each way to sort, so that no text of a request becomes part of a statement.
var orders = map[string]struct{ by, cursor, after, upto string }{
	"":         {"id DESC", "id, id", "<", ">="},
	"oldest":   {"id", "id, id", ">", "<="},
	"priority": {"priority DESC, id DESC", "priority, id", "<", ">="},
}

func (d *desk) showList(r *http.Request) (templ.Component, error) {
	f, err := parseFilter(r.URL.Query())
	if err != nil {
		return nil, err
	}
	f.Upto, err = endOfPage(r.Context(), d.db, f)
	return listPage(d.agent(r.Context()), f), err
}

// endOfPage returns the position of the page's last ticket, or zero if the page is not full.
func endOfPage(ctx context.Context, db *sql.DB, f Filter) (end Cursor, err error) {
	where, args := f.where()
	order := orders[f.Sort]
	query := fmt.Sprintf(`SELECT %s FROM tickets WHERE %s ORDER BY %s LIMIT 1 OFFSET %d`, order.cursor, where, order.by, pageSize-1)
	err = db.QueryRowContext(ctx, query, args...).Scan(&end.Value, &end.ID)
	if errors.Is(err, sql.ErrNoRows) {
		return Cursor{}, nil
	}
	return end, err
}

// listTickets reads all tickets between the ends of a page. With a LIMIT, a new ticket would push another one into a gap between two pages.
func listTickets(ctx context.Context, tx *sql.Tx, f Filter) (tickets []Ticket, err error) {
	where, args := f.where()
	rows, err := tx.QueryContext(ctx, selectTickets+` WHERE `+where+` ORDER BY `+orders[f.Sort].by, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var t Ticket
		if err := rows.Scan(t.columns()...); err != nil {
			return nil, err
		}
		tickets = append(tickets, t)
	}
	return tickets, rows.Err()
}

func countTickets(ctx context.Context, tx *sql.Tx, f Filter) (n int, err error) {
	where, args := f.where()
	err = tx.QueryRowContext(ctx, `SELECT count(*) FROM tickets WHERE `+where, args...).Scan(&n)
	return n, err
}

func (f Filter) where() (condition string, args []any) {
	arg := func(value any) string {
		args = append(args, value)
		return fmt.Sprintf("$%d", len(args))
	}
	condition = `true`
	if f.Assignee != "" {
		condition += ` AND assignee = ` + arg(f.Assignee)
	}
	if f.Status != "" {
		condition += ` AND status = ` + arg(f.Status)
	}
	for word := range strings.FieldsSeq(f.Search) {
		condition += ` AND ` + foldCase(`subject || ' ' || customer`) + ` LIKE ` + foldCase(arg("%"+escapeLike(word)+"%")) + ` ESCAPE '!'`
	}
	order := orders[f.Sort]
	if f.After.ID != 0 {
		condition += fmt.Sprintf(` AND (%s) %s (%s, %s)`, order.cursor, order.after, arg(f.After.Value), arg(f.After.ID))
	}
	if f.Upto.ID != 0 {
		condition += fmt.Sprintf(` AND (%s) %s (%s, %s)`, order.cursor, order.upto, arg(f.Upto.Value), arg(f.Upto.ID))
	}
	return condition, args
}

func parseFilter(query url.Values) (f Filter, err error) {
	f = Filter{Assignee: query.Get("assignee"), Status: query.Get("status"), Search: query.Get("q"), Sort: query.Get("sort")}
	if query.Has("after") {
		_, err = fmt.Sscanf(query.Get("after"), "%d.%d", &f.After.Value, &f.After.ID)
	}
	_, isSorted := orders[f.Sort]
	if err != nil || !isSorted {
		return f, web.Fail(http.StatusBadRequest, "bad_filter", "This is not the address of a list of tickets.")
	}
	problem := cmp.Or(textProblem("search", f.Search, maxSearch), textProblem("name", f.Assignee, maxName), textProblem("status", f.Status, maxName))
	if problem != "" {
		return f, web.Fail(http.StatusBadRequest, "bad_filter", problem)
	}
	return f, nil
}

// URL returns the address that parseFilter reads.
func (f Filter) URL() string {
	query := url.Values{"assignee": {f.Assignee}, "status": {f.Status}, "q": {f.Search}, "sort": {f.Sort}}
	maps.DeleteFunc(query, func(_ string, values []string) bool { return values[0] == "" })
	if f.After.ID != 0 {
		query.Set("after", fmt.Sprintf("%d.%d", f.After.Value, f.After.ID))
	}
	return (&url.URL{Path: "/", RawQuery: query.Encode()}).String()
}

func (f Filter) nextPage() Filter {
	f.After, f.Upto = f.Upto, Cursor{}
	return f
}

func (f Filter) allPages() Filter {
	return Filter{Assignee: f.Assignee, Status: f.Status, Search: f.Search}
}
