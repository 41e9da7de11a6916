package livequery_test

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// The version of such a page has no revision. Neither has that of a browser which begins to poll after an "ok" frame.
func TestN6_PollingPageCatchesUpFromAVersionWithoutRevision(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var seconds atomic.Int64
		slow, text := sleeper(&seconds)
		a := db.start(slow, tallies)
		path := a.route(lazy(slow.With(1), text), object(tallies.Ref("t"), views.Value(tallied)))
		p := a.Visitor().Load(path+"?ls-eager=1", webtest.LongPolling())
		seconds.Store(2)
		pass(20 * time.Second)
		p.Connect()
		for range 120 { // each update ends a poll
			must(t, countOne.Ask(t.Context(), a.rt, tallies.Ref("t")))
			pass(time.Second)
		}
		wantText(t, p, "2 120")
	})
}

func TestQ15_LongWaitOfAnUpdateIsLogged(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.queryConnections = 12
		var seconds atomic.Int64
		slow, text := sleeper(&seconds, "orders")
		a := db.start(slow)
		var parts []templ.Component
		for tenant := range 60 {
			parts = append(parts, object(slow.With(tenant), text))
		}
		p := a.open(parts...)
		pass(time.Second)
		seconds.Store(2)
		db.exec("UPDATE orders SET status = 'paid'")
		pass(15 * time.Second)
		if late := strings.Count(p.Text("body"), "0"); late > 0 && !strings.Contains(a.log.String(), "QueryConnections") {
			t.Errorf("%d of 60 updates have waited for 15 s, and nothing is logged", late)
		}
	})
}

func TestN6_FailureOfASecondComponentIsShownInItsPlace(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		r := newReport()
		broken := views.Component1("broken", r.Query, func(string) templ.Component { return templ.Raw("", errors.New("division by zero")) })
		a := db.start(r.Query)
		p := a.Visitor().Get(a.route(lazy(r.With(1), r.text, broken)), transport...)
		pass(10 * time.Second)
		wantText(t, p, "report open This part could not be loaded.")
	})
}

func TestS2_LazyPartOfTheNextPageHasTheWrite(t *testing.T) {
	onBothTransports(t, func(t *testing.T, db *database, transport ...webtest.Option) {
		r := newReport()
		a := db.start(r.Query)
		v, next := a.Visitor(), a.route(lazy(r.With(1), r.text))
		p := v.Get(next, transport...)
		p.WaitText("body", "report open")
		p.Close()
		submitStatus(v.Get(a.routeWithForm(card(1), statusForm("outer")), transport...), "#outer", "paid")
		p = v.Get(next, transport...)
		p.WaitNone("lockstep-placeholder")
		wantText(t, p, "report paid")
		pass(time.Minute)
	})
}
