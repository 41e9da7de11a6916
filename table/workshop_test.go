package table_test

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// These tables have roles and a history. In acme, ada is the boss. The technician ben has the order boiler, and the technician dee has roof.
// Only the boss sees categories. A photo follows its order, and a call does not.

type workOrder struct {
	ID         string         `json:"id" db:"id" form:"server"`
	Subject    string         `json:"subject" db:"subject" fieldtag:"title,line,search,sort,export"`
	Number     *int64         `json:"number" db:"number" form:"server"`
	Status     string         `json:"status" db:"status"`
	Price      cents          `json:"price" db:"price"`
	Secret     string         `json:"-" db:"secret"`
	AssigneeID string         `json:"assignee_id" db:"assignee_id" fieldtag:"null"`
	Assignee   string         `json:"assignee" db:"p.name" fieldtag:"export" form:"server"`
	AfterID    string         `json:"after_id" db:"after_id" fieldtag:"null" label:"After"`
	Scan       actors.File    `json:"scan" db:"scan"`
	ScanEdit   table.FileEdit `json:"scan_edit" db:"-"`
	Parts      []billLine     `json:"parts" db:"-"`
}

type photo struct {
	ID      string `json:"id" db:"id" form:"server"`
	Caption string `json:"caption" db:"caption" fieldtag:"title,line"`
	OrderID string `json:"order_id" db:"order_id" fieldtag:"null"`
}

type call struct {
	ID      string `json:"id" db:"id" form:"server"`
	Remark  string `json:"remark" db:"remark" fieldtag:"line,export"`
	OrderID string `json:"order_id" db:"order_id" fieldtag:"null"`
	Order   string `json:"order" db:"o.subject" fieldtag:"title,search,sort,export" form:"server"`
	Created int64  `json:"order_created" db:"o.created" form:"server"`
	Parts   int64  `json:"parts" db:"SELECT coalesce(sum(quantity), 0) FROM order_parts WHERE order_id = c.order_id" form:"server"`
}

// callNote has a label from two tables.
type callNote struct {
	ID     string `json:"id" db:"id" form:"server"`
	CallID string `json:"call_id" db:"call_id" fieldtag:"null"`
	Call   string `json:"call" db:"c.remark || coalesce(' at ' || o.subject, '')" fieldtag:"title" form:"server"`
}

type workshop struct {
	site
	scope       table.Scope[teamID]
	roleLookups *atomic.Int64

	orders *table.Table[workOrder, teamID]
	photos *table.Table[photo, teamID]
	calls  *table.Table[call, teamID]
	notes  *table.Table[callNote, teamID]

	orderLog, callLog, noteLog logs
}

// logs are the live queries of a table with a history.
type logs struct {
	history *table.History[teamID]
	deleted *table.Deleted[teamID]
}

func withWorkshop(t *testing.T, test func(*testing.T, *workshop), options ...func(*workshop, *table.Def)) {
	withShop(t, func(t *testing.T, s shop) {
		w := createWorkshop(s)
		w.site = s.serve(t, func(p *program) { w.define(p, options) })
		test(t, w)
	})
}

func createWorkshop(s shop) *workshop {
	schema, err := os.ReadFile("testdata/workshop.sql")
	must(s.t, err)
	s.addCategories()
	s.exec(string(schema))
	return &workshop{site: site{shop: s}, roleLookups: new(atomic.Int64)}
}

func (w *workshop) roleOf(ctx context.Context, team teamID) (role string, err error) {
	w.roleLookups.Add(1)
	err = w.QueryRowContext(ctx, `SELECT role FROM members WHERE team_id = $1 AND user_id = $2`, string(team), userOf(ctx)).Scan(&role)
	if errors.Is(err, sql.ErrNoRows) {
		return "", nil
	}
	return role, err
}

// define has the tables that obey a rule before those that state it, because the packages of a program start in any order.
func (w *workshop) define(p *program, options []func(*workshop, *table.Def)) {
	scope := w.perTeam
	scope.Roles, scope.Users = table.NewRoles(w.roleOf), &table.Users{Of: userOf, Table: "people", Name: "name"}
	scope.Schema = new(table.Schema)
	w.scope = scope
	p.may = func(ctx context.Context, team teamID) error {
		return scope.Roles.Allow(ctx, team, "boss", "technician")
	}

	toOrder := table.NewChoices[string]("order_choices", scope, table.Source{Table: "orders", Label: "subject"})
	toCategory := table.NewChoices[string]("part_choices", scope, table.Source{Table: "categories", Label: "name"})
	w.choices["order"] = toOrder
	p.rules = append(p.rules, toOrder.Readers(p.ask))
	w.photos = table.New[photo](scope, table.Def{
		Name: "photos", Alias: "o", References: table.References{"order_id": toOrder}, Follows: []string{"order_id"},
	})
	w.calls = table.New[call](scope, table.Def{
		Name: "calls", Alias: "c", Joins: []string{"LEFT JOIN orders o ON o.id = c.order_id"}, References: table.References{"order_id": toOrder},
		Reads: map[string]string{"order_parts": "team_id"}, History: true,
	})
	w.notes = table.New[callNote](scope, table.Def{
		Name: "notes", Alias: "n", Joins: []string{"LEFT JOIN calls c ON c.id = n.call_id", "LEFT JOIN orders o ON o.id = c.order_id"},
		References: table.References{"call_id": table.NewChoices[string]("call_choices", scope, table.Source{Table: "calls", Label: "remark"})},
		Reads:      map[string]string{"orders": "team_id"}, History: true,
	})
	addList(p, "photos", w.photos)
	addList(p, "calls", w.calls)

	def := table.Def{
		Name: "orders", Alias: "o", Joins: []string{"LEFT JOIN people p ON p.id = o.assignee_id"},
		Enums: table.Enums{"status": {"open", "on_hold"}}, References: table.References{"assignee_id": w.choices["seller"], "after_id": toOrder},
		Lines: table.Lines{"parts": table.NewLines[billLine]("order_id", table.Def{
			Name: "order_parts", Alias: "l", Joins: []string{"LEFT JOIN categories c ON c.id = l.category_id"},
			References: table.References{"category_id": toCategory},
		})},
		Readers: []string{"boss", "technician"}, Visible: table.Visible{"technician": "o.assignee_id = ? -- their own"}, History: true,
	}
	for _, change := range options {
		change(w, &def)
	}
	w.orders = table.New[workOrder](scope, def)
	table.New[category](scope, table.Def{Name: "categories", Alias: "c", Readers: []string{"boss"}})
	addList(p, "orders", w.orders)
	w.orderLog, w.callLog, w.noteLog = addLogs(p, "orders", w.orders), addLogs(p, "calls", w.calls), addLogs(p, "notes", w.notes)
}

// addLogs serves /teams/{team}/NAME/history/{id}.
func addLogs[T any](p *program, name string, of *table.Table[T, teamID]) logs {
	l := logs{table.NewHistory("history_of_"+name, of), table.NewDeleted("deleted_"+name, of)}
	p.rules = append(p.rules, l.history.Readers(p.ask), l.deleted.Readers(p.ask))
	show := views.Component1("history", l.history, func(page table.Page[table.Change]) templ.Component { return jsonOf(page.Rows) })
	p.routes = append(p.routes, func(s site, router table.Router) {
		router.Handle("GET /teams/{team}/"+name+"/history/{id}", s.live.Page(func(r *http.Request) (templ.Component, error) {
			return nest(frame(name), nest(views.Object(l.history.With(of.RefOf(r, r.PathValue("id")), 1)), show)), nil
		}))
	})
	return l
}

// requestBy returns a request of a user in acme.
func (w *workshop) requestBy(user, query string) *http.Request {
	return requestOf("acme", query).WithContext(context.WithValue(w.t.Context(), userKey{}, user))
}

// write runs a transaction of a user, with which jobs commit.
func write[T any](w *workshop, user string, of *table.Table[T, teamID], work func(context.Context, *sql.Tx, table.Rows[T]) error) error {
	r := w.requestBy(user, "")
	rows := of.For(r)
	return transactWithJobs(r.Context(), w.rt, func(ctx context.Context, tx *sql.Tx) error { return work(ctx, tx, rows) })
}

func insertAs[T any](w *workshop, user string, of *table.Table[T, teamID], row T) (id string, err error) {
	err = write(w, user, of, func(ctx context.Context, tx *sql.Tx, rows table.Rows[T]) (err error) {
		id, err = rows.Insert(ctx, tx, row)
		return err
	})
	return id, err
}

func updateAs[T any](w *workshop, user string, of *table.Table[T, teamID], id string, change func(*T)) error {
	return write(w, user, of, func(ctx context.Context, tx *sql.Tx, rows table.Rows[T]) error {
		return rows.Update(ctx, tx, id, func(row *T) error {
			change(row)
			return nil
		})
	})
}

func deleteAs[T any](w *workshop, user string, of *table.Table[T, teamID], ids ...string) (deletion table.Deletion, err error) {
	err = write(w, user, of, func(ctx context.Context, tx *sql.Tx, rows table.Rows[T]) (err error) {
		deletion, err = rows.DeleteWithUndo(ctx, tx, ids)
		return err
	})
	return deletion, err
}

func restoreAs[T any](w *workshop, user string, of *table.Table[T, teamID], ids ...string) (count int64, err error) {
	err = write(w, user, of, func(ctx context.Context, tx *sql.Tx, rows table.Rows[T]) (err error) {
		count, err = rows.Restore(ctx, tx, ids)
		return err
	})
	return count, err
}

func (w *workshop) setOrders(user, assignments string, ids ...string) (count int64, err error) {
	err = write(w, user, w.orders, func(ctx context.Context, tx *sql.Tx, rows table.Rows[workOrder]) (err error) {
		count, err = rows.Set(ctx, tx, ids, assignments)
		return err
	})
	return count, err
}

// listOf reads a list as a user sees it.
func listOf[T any](w *workshop, user string, of *table.Table[T, teamID], query string) (page table.Page[T]) {
	w.t.Helper()
	state := of.StateOf(w.requestBy(user, query))
	must(w.t, w.transact(func(tx *sql.Tx) (err error) {
		page, err = of.List(state).Page(w.t.Context(), tx, state.Page)
		return err
	}))
	return page
}

// joined returns a text for each element, separated by |.
func joined[T any](all []T, textOf func(T) string) string {
	var texts []string
	for _, one := range all {
		texts = append(texts, textOf(one))
	}
	return strings.Join(texts, "|")
}

// errorOf drops the first result of a call.
func errorOf[T any](_ T, err error) error { return err }
