package livequery_test

import (
	"context"
	"database/sql"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
)

func TestParametersThatAVisitorChoosesNeverCause500(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		placeholder := map[string]string{"sqlite": "?", "mysql": "?", "postgres": "$1"}[db.dialect]
		count := livequery.New("count", func(ctx context.Context, tx *sql.Tx, status string) (n string, err error) {
			err = tx.QueryRowContext(ctx, "SELECT count(*) FROM orders WHERE status = "+placeholder, status).Scan(&n)
			return n, err
		}, "orders")
		number := views.Component1("number", count, paragraph)
		marked := views.Keyed1("marked", count, func(_ string, n string) templ.Component { return paragraph(n) })
		scaled := views.Keyed1("scaled", count, func(_ float64, n string) templ.Component { return paragraph(n) })
		a := db.start(count)
		pages := map[string]func(text string) templ.Component{
			"/query":      func(text string) templ.Component { return object(count.With(text), number) },
			"/parameters": func(text string) templ.Component { return object(count.With("open"), marked.Each("", text)) },
			"/key":        func(text string) templ.Component { return object(count.With("open"), marked.Each(text, "")) },
			"/number": func(text string) templ.Component {
				factor, _ := strconv.ParseFloat(text, 64)
				return object(count.With("open"), scaled.Each("", factor))
			},
		}
		for path, page := range pages {
			a.mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
				a.live.Render(w, r, http.StatusOK, page(r.FormValue("q")))
			})
		}
		for address, want := range map[string]int{
			"/query?q=open": 200, "/query?q=": 200, "/query?q=%EF%BF%BD%01%F0%9F%98%80": 200,
			"/query?q=%00": 400, "/query?q=%FF": 400, "/query?q=a%ED%A0%80": 400, "/query?q=" + strings.Repeat("x", 2000): 413,
			"/parameters?q=%00": 400, "/parameters?q=%FF": 400, "/key?q=%00": 200, "/key?q=%FF": 400, "/number?q=NaN": 400,
		} {
			response, err := a.Visitor().Client().Get(a.URL(address))
			must(t, err)
			must(t, response.Body.Close())
			if response.StatusCode != want {
				t.Errorf("%.40s has status %d, want %d", address, response.StatusCode, want)
			}
		}
		if log := a.log.String(); strings.Contains(log, "level=ERROR") {
			t.Errorf("the log has errors:\n%s", log)
		}
	})
}

func TestRuleAndFunctionMayChangeTheSliceInTheirParameters(t *testing.T) {
	type selection struct {
		Of struct{ Statuses []string }
	}
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		count := livequery.New("count", func(ctx context.Context, tx *sql.Tx, s selection) (n string, err error) {
			err = tx.QueryRowContext(ctx, "SELECT count(*) FROM orders WHERE status = ?", s.Of.Statuses[0]).Scan(&n)
			clear(s.Of.Statuses)
			return n, err
		}, "orders")
		onlyOpen := count.Readers(func(_ context.Context, s selection) error {
			defer clear(s.Of.Statuses)
			return actors.AllowIf(s.Of.Statuses[0] == "open")
		})
		a := db.startConfig(runtime.Config{Types: []actors.AnyType{count}, Policy: actors.Rules(onlyOpen), InstallTriggers: true})
		var open selection
		open.Of.Statuses = []string{"open"}
		p := a.open(object(count.With(open), views.Component1("number", count, paragraph)))
		wantText(t, p, "2")
		pass(time.Minute)
		db.exec("UPDATE orders SET status = 'open'")
		pass(time.Second)
		wantText(t, p, "3")
	})
}
