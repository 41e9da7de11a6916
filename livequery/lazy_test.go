package livequery_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var (
	tallies  = actors.Define("tally", func() counter { return counter{} })
	countOne = actors.Bare(tallies, "count")
	tallied  = actors.Shared(tallies, "n", func(c counter) int { return c.N })

	slowTally = views.Component1("slow_tally", tallied, func(n int) templ.Component {
		time.Sleep(3 * time.Second)
		return paragraph(fmt.Sprint("slow ", n))
	})
)

func init() {
	countOne.Handle(func(c *counter, _ *actors.Turn[counter]) error { c.N++; return nil })
}

type statusChange struct {
	Status string `json:"status"`
}

var setStatus = views.DefineForm[statusChange]("set_status")

func inside(outer templ.Component, content ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, templ.Join(content...)), w)
	})
}

func lazy[T any](ref actors.Ref[T], content ...templ.Component) templ.Component {
	return inside(views.LazyObject(ref), content...)
}

func statusForm(id string) templ.Component {
	return inside(setStatus.Form("/status", views.FormAttrs(templ.Attributes{"id": id})), templ.Raw(`<input name="status">`))
}

// submitStatus returns when the form is ready again.
func submitStatus(p *webtest.Page, form, status string) {
	f := p.Form(form)
	f.Fill("status", status)
	f.Submit()
}

// report is a live query that takes 3 s to read the status of an order, with its components.
type report struct {
	*livequery.Query[int, string]
	text, form *views.Component
	isBroken   atomic.Bool
}

func newReport() *report {
	r := &report{}
	r.Query = livequery.New("report", func(ctx context.Context, tx *sql.Tx, id int) (status string, err error) {
		err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT status FROM orders WHERE id = ", id)).Scan(&status)
		if time.Sleep(3 * time.Second); r.isBroken.Load() {
			return "", errors.New("division by zero")
		}
		return status, err
	}, "orders")
	r.text = views.Component1("text", r.Query, func(status string) templ.Component { return paragraph("report " + status) })
	r.form = views.Component1("form", r.Query, func(status string) templ.Component {
		return templ.Join(paragraph("form "+status), statusForm("inner"))
	})
	return r
}

// routeWithForm is route for a page whose forms set the status of the first order.
func (a *app) routeWithForm(content ...templ.Component) string {
	again := func(*http.Request) (templ.Component, error) {
		return templ.Join(templ.Raw("<html><head>"), views.Script(), templ.Raw("</head><body>"), templ.Join(content...)), nil
	}
	a.mux.Handle("POST /status", web.Write(a.live, setStatus, func(r *http.Request, tx *sql.Tx, in statusChange) (int, error) {
		if in.Status == "bad" {
			return 0, actors.Reject("bad", "Not that.")
		}
		_, err := tx.ExecContext(r.Context(), "UPDATE orders SET status = ? WHERE id = 1", in.Status)
		return 0, err
	}, web.Answer{Stay: true, Again: again}))
	return a.route(content...)
}

func onBothTransports(t *testing.T, test func(*testing.T, *database, ...webtest.Option)) {
	t.Run("socket", func(t *testing.T) { onDatabase(t, "sqlite", func(t *testing.T, db *database) { test(t, db) }) })
	t.Run("polling", func(t *testing.T) {
		onDatabase(t, "sqlite", func(t *testing.T, db *database) { test(t, db, webtest.LongPolling()) })
	})
}

// quickly fails the test if f takes more than half a second of the bubble's time.
func quickly(t *testing.T, what string, f func()) {
	t.Helper()
	began := time.Now()
	if f(); time.Since(began) > time.Second/2 {
		t.Errorf("%s took %v", what, time.Since(began))
	}
}

func TestN6_SlowPartDelaysNeitherPageNorUpdatesNorSubmits(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		r := newReport()
		a := db.start(r.Query)
		path := a.routeWithForm(lazy(r.With(1), r.text), card(1), statusForm("outer"))
		var p *webtest.Page
		quickly(t, "the page", func() { p = a.Visitor().Get(path, transport...) })
		wantText(t, p, "Loading … open")
		quickly(t, "a submit", func() { submitStatus(p, "#outer", "paid") })
		wantText(t, p, "Loading … paid")
		quickly(t, "a refusal", func() { submitStatus(p, "#outer", "bad") })
		p.WaitText("[data-ls-lazy]", "report paid")

		quickly(t, "a submit that changes the report", func() { submitStatus(p, "#outer", "sent") })
		wantText(t, p, "report paid sent")
		p.WaitText("[data-ls-lazy]", "report sent")

		p.Cut()
		db.exec("UPDATE orders SET status = 'done'")
		pass(time.Second)
		wantText(t, p, "report sent done")
		p.WaitText("[data-ls-lazy]", "report done")
		p.Equal()
	})
}

func TestN6_ContentArrivesWhileOtherUpdatesEndEachPoll(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		r := newReport()
		a := db.start(r.Query, tallies)
		p := a.Visitor().Get(a.route(lazy(r.With(1), r.text), object(tallies.Ref("t"), views.Value(tallied))), webtest.LongPolling())
		n := 0
		countFor := func(d time.Duration, want string) {
			t.Helper()
			for range d / (250 * time.Millisecond) {
				must(t, countOne.Ask(t.Context(), a.rt, tallies.Ref("t")))
				pass(250 * time.Millisecond)
				if n++; p.Text("span") != fmt.Sprint(n) {
					t.Fatalf("update %d is late", n)
				}
			}
			wantText(t, p, fmt.Sprint(want, n))
		}
		countFor(4*time.Second, "report open")
		db.exec("UPDATE orders SET status = 'paid'")
		countFor(16*time.Second, "report paid")
	})
}

func TestN6_SlowComponentOfAnActorDelaysNothingElse(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		a := db.start(tallies)
		var p *webtest.Page
		quickly(t, "the page and a submit", func() {
			p = a.Visitor().Get(a.routeWithForm(lazy(tallies.Ref("t"), slowTally), card(1), statusForm("outer")))
			submitStatus(p, "#outer", "paid")
		})
		wantText(t, p, "Loading … paid")
		p.WaitText("[data-ls-lazy]", "slow 0")
		must(t, countOne.Ask(t.Context(), a.rt, tallies.Ref("t")))
		p.WaitText("[data-ls-lazy]", "slow 1")
	})
}

func TestN6_FormInALazyPartShowsItsRefusalAndItsCommit(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		r := newReport()
		a := db.start(r.Query)
		p := a.Visitor().Get(a.routeWithForm(lazy(r.With(1), r.form), lazy(r.With(2), r.text)), transport...)
		p.Wait("#inner")
		pass(5 * time.Second)
		a.store.reads.Store(0)
		submitStatus(p, "#inner", "bad")
		a.wantReads(1) // not the Object after the form
		if got := p.Text("#inner [role=alert]"); got != "Not that." || strings.Contains(a.log.String(), "lacks the form") {
			t.Errorf("the form shows %q", got)
		}
		submitStatus(p, "#inner", "paid")
		if got := p.Text("p"); got != "form paid" {
			t.Errorf("after its submit, the part shows %q", got)
		}
	})
}

func TestN6_FailureIsShownInItsPlace(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		r := newReport()
		r.isBroken.Store(true)
		a := db.start(r.Query)
		path := a.route(lazy(r.With(1), r.text), lazy(oneOrder.With(9), orderCard), card(1))
		const failed = "This part could not be loaded. This part was not found. open"
		wantText(t, a.Visitor().Load(path+"?ls-eager=1"), failed)
		a.wantLog("a lazy object could not be read")
		p := a.Visitor().Get(path, transport...)
		pass(5 * time.Second)
		wantText(t, p, failed)

		r.isBroken.Store(false)
		db.exec("INSERT INTO orders VALUES (9, 'new', 1)")
		pass(time.Minute)
		wantText(t, p, "report open new open")
	})
}

func TestN6_NothingIsShownThatAPolicyDenies(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		db.exec("UPDATE orders SET status = 'secret'")
		deny := func(id int, operation string) func(context.Context, actors.Request) error {
			return func(_ context.Context, r actors.Request) error {
				return actors.AllowIf(r.Operation != "own_card" && (r.Input != id || r.Operation != operation))
			}
		}
		a := db.startConfig(runtime.Config{Policy: actors.Policy{Query: deny(1, actors.SnapshotOp), Subscribe: deny(2, "")}, InstallTriggers: true})
		a.wantStatus(lazy(oneOrder.With(1), paragraph("static"), orderCard), http.StatusForbidden)
		v := a.Visitor()
		p := v.Get(a.route(lazy(oneOrder.With(2), orderCard), lazy(oneOrder.With(3), paragraph("static"), ownCard)), transport...)
		pass(time.Second)
		wantText(t, p, "You may not see this part. static")
		if strings.Contains(v.Received(), "secret") {
			t.Error("the visitor has received what a policy denies")
		}
	})
}

func TestN6_PageWithManyLazyPartsDoesNotStarveOthers(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.queryConnections = 12
		var seconds atomic.Int64
		seconds.Store(2)
		slow, text := sleeper(&seconds)
		a := db.start(slow)
		var many []templ.Component
		for i := range 80 {
			many = append(many, lazy(slow.With(i), text))
		}
		greedy := a.open(many...)
		pass(time.Second)
		other := a.open(lazy(slow.With(-1), text))
		pass(2100 * time.Millisecond)
		wantText(t, other, "2")
		pass(18 * time.Second)
		wantText(t, greedy, strings.Repeat("2", 80))
	})
}
