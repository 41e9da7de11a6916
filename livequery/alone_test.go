package livequery_test

import (
	"context"
	"database/sql"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// These queries have no parameters, and no runtime lists them in Types.
var (
	unpaidOrders = livequery.New("unpaid_orders", func(ctx context.Context, tx *sql.Tx, _ struct{}) ([]order, error) {
		return selectOrders(ctx, tx, "o.status = 'open'")
	}, "orders", "customers")
	firstStatus = livequery.New("first_status", func(ctx context.Context, tx *sql.Tx, _ actors.None) (status string, err error) {
		err = tx.QueryRowContext(ctx, "SELECT status FROM orders WHERE id = 1").Scan(&status)
		return status, err
	}, "orders")

	unpaidRows  = rowsOf(unpaidOrders)
	statusValue = actors.Shared(firstStatus.Actor(), "status", func(status string) string { return status })
	statusLine  = views.Component1("line", firstStatus, paragraph)
	ownStatus   = views.Component1("own_line", firstStatus, paragraph).PerViewer()
	statusRow   = views.Component1("row", firstStatus, func(status string) templ.Component { return templ.Raw("<tr><td>" + status + "</td></tr>") })
	keyedStatus = views.Keyed1("keyed", firstStatus, func(label, status string) templ.Component { return paragraph(label + status) })

	statusInOwnCard    = views.Component1("own_with_status", oneOrder, withStatus).PerViewer()
	statusInSharedCard = views.Component1("shared_with_status", oneOrder, withStatus)
	valueInOwnQuery    = views.Component1("with_value", firstStatus, func(string) templ.Component { return views.Value(statusValue) })

	noteForm = views.DefineForm[struct{}]("add_note")
)

func withStatus(status string) templ.Component {
	return templ.Join(templ.Raw("<div>"+status+" and "), statusLine, templ.Raw("</div>"))
}

func (db *database) startWithRules(rules ...actors.Rule) *app {
	return db.startConfig(runtime.Config{Policy: actors.Rules(append(rules, oneOrder.Public())...), InstallTriggers: true})
}

func TestQueryWithoutParametersNeedsOnlyARuleAndAComponent(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startWithRules(unpaidOrders.Public(), firstStatus.Public())
		for name, c := range map[string]struct {
			content       templ.Component
			before, after string
		}{
			"component":           {statusLine, "open", "paid"},
			"twice":               {templ.Join(statusLine, statusLine), "open open", "paid paid"},
			"list":                {unpaidRows, "1 open Ada; 2 open Bob;", "2 open Bob;"},
			"value":               {views.Value(statusValue), "open", "paid"},
			"keyed":               {keyedStatus.Each("a", "is "), "is open", "is paid"},
			"per viewer":          {ownStatus, "open", "paid"},
			"row of a table":      {templ.Join(templ.Raw("<table><tbody>"), statusRow, templ.Raw("</tbody></table>")), "open", "paid"},
			"in another Object":   {object(oneOrder.With(2), templ.Join(orderCard, statusLine)), "open open", "open paid"},
			"in another's render": {object(oneOrder.With(2), statusInOwnCard), "open and open", "open and paid"},
			"in its own query":    {valueInOwnQuery, "open", "paid"},
		} {
			t.Log(name)
			db.exec("UPDATE orders SET status = 'open' WHERE id = 1")
			page := a.open(c.content)
			wantText(t, page, c.before)
			db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
			pass(2 * time.Second)
			wantText(t, page, c.after)
			page.Close()
		}
	})
}

func TestComponentsInTheObjectOfTheirQueryShareIt(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		page := db.startWithRules(firstStatus.Public()).open(object(firstStatus.With(actors.None{}), templ.Join(statusLine, ownStatus)))
		if n := len(page.Find("[data-ls-scope]")); n != 1 {
			t.Errorf("the page has %d Objects, want 1", n)
		}
	})
}

func TestComponentWithoutAnObjectAsksTheRules(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startWithRules(
			unpaidOrders.Readers(func(context.Context, struct{}) error { return actors.ErrUnauthorized }),
			firstStatus.Public(),
			ownStatus.Readers(func(context.Context, string) error { return actors.ErrUnauthorized }),
		)
		a.wantStatus(unpaidRows, http.StatusForbidden)
		wantText(t, a.open(statusLine, ownStatus), "open")

		a.wantStatus(object(oneOrder.With(2), statusInSharedCard), http.StatusInternalServerError)
		a.wantLog("component first_status.line inside component order.shared_with_status", "Make the outer component PerViewer")
	})
}

func TestComponentOfAQueryWithParametersNeedsItsObject(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startWithRules()
		a.wantStatus(orderCard, http.StatusInternalServerError)
		a.wantLog("outside of any views.Object")
	})
}

func TestComponentWithoutAnObjectDropsItsChildren(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startWithRules(firstStatus.Public())
		wantText(t, a.open(statusLine), "open")
		if log := a.log.String(); strings.Contains(log, "children") {
			t.Errorf("without children, the log has %s", log)
		}
		wantText(t, a.open(withChildren(statusLine, paragraph("child"))), "open")
		a.wantLog("a component was given children")
	})
}

func withChildren(parent, children templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, children), w)
	})
}

func TestPageOfARefusalHasAComponentWithoutAnObject(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.startWithRules(firstStatus.Public(), noteForm.Public())
		show := web.Show(func() templ.Component {
			return templ.Join(views.Script(), statusLine, withChildren(noteForm.Form("/notes"), templ.Raw("<button>Add</button>")))
		})
		refuse := func(http.ResponseWriter, *http.Request, struct{}) error {
			return actors.Reject("full", "The book is full.")
		}
		a.mux.Handle("GET /notes", a.live.Page(show))
		a.mux.Handle("POST /notes", web.HandleCommand(a.live, noteForm, refuse, web.Answer{Stay: true, Again: show}))

		page := a.Visitor().Load("/notes") // without the client, so that the answer replaces the page
		page.Form("form").Press("Add")
		wantText(t, page, "open The book is full. Add")
		page.Connect()
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		page.WaitText("p", "paid")
	})
}

func TestQueryWithoutARuleIsNotShownAndTheLogNamesTheRule(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		forgotten := livequery.New("top_orders", readNothing[struct{}])
		a := db.startWithRules(unpaidRows.Readers(func(context.Context, string) error { return nil }))
		a.wantStatus(views.Component1("top", forgotten, func(int) templ.Component { return paragraph("") }), http.StatusInternalServerError)
		a.wantLog("add a rule like TopOrders.Readers(allow) to actors.Rules")

		t.Log("the rule of a component registers the query, and does not open it")
		a.wantStatus(unpaidRows, http.StatusForbidden)
		a.wantLog("UnpaidOrders.Readers(func(")
	})
}

func TestQueryWhoseRuleIsInNoPolicyIsReportedAsThatRule(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		stray := livequery.New("stray", readNothing[int])
		stray.Public()
		a := db.startWithRules()
		a.wantStatus(object(stray.With(0), templ.NopComponent), http.StatusInternalServerError)
		a.wantLog("a rule is in no policy", "the readers of stray")
	})
}
