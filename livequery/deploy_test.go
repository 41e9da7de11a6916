package livequery_test

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// build is a version of a program whose page shows the orders of Bob. Customer 0 stands for all customers.
type build struct {
	query actors.AnyType
	page  templ.Component
}

// queryBuild has the customer in the parameters of its live query.
func queryBuild[P any](bob P, customer func(P) int) build {
	q := livequery.New("own_orders", func(ctx context.Context, tx *sql.Tx, p P) ([]order, error) {
		return selectOrders(ctx, tx, fmt.Sprint(customer(p), " IN (0, c.id)"))
	}, "orders", "customers")
	return build{q, object(q.With(bob), rowsOf(q))}
}

// keyedBuild has the customer in the parameters of a keyed component. If that is nested, its parent provides the parameters, and
// the page's token does not have them.
func keyedBuild[P any](bob P, customer func(P) int, nested bool) build {
	q := livequery.New("own_orders", func(ctx context.Context, tx *sql.Tx, _ struct{}) ([]order, error) {
		return selectOrders(ctx, tx, "1 = 1")
	}, "orders", "customers")
	rows := views.Keyed1("rows", q, func(p P, all []order) templ.Component {
		var text strings.Builder
		for _, o := range all {
			if name := []string{o.customer, "Ada", "Bob"}[customer(p)]; name == o.customer {
				fmt.Fprintf(&text, "%d %s %s;", o.id, o.status, o.customer)
			}
		}
		return paragraph(text.String())
	})
	if !nested {
		return build{q, object(q.With(struct{}{}), rows.Each("", bob))}
	}
	parent := views.Component1("parent", q, func(all []order) templ.Component {
		if all[1].status == "open" {
			return paragraph("2 open Bob;")
		}
		return templ.Join(templ.Raw("<div>"), rows.Each("", bob), templ.Raw("</div>"))
	})
	return build{q, object(q.With(struct{}{}), parent)}
}

type (
	byCustomer struct {
		Customer int `json:"customer"`
	}
	renamedTag struct {
		Customer int `json:"customer_id"`
	}
	addedField struct {
		Customer int  `json:"customer"`
		Only     bool `json:"only,omitempty"`
	}
	nestedIn[T any] struct{ Filters []*T }
	orderID         int
)

func ifOnly(p addedField) int {
	if p.Only {
		return p.Customer
	}
	return 0
}

// orderOfAda is how each row of Ada ends. A token can contain the name alone by chance.
const orderOfAda = " Ada;"

var pageKeys = [][]byte{make([]byte, 32)}

// deployedSite serves the page of one build after the other at "/".
type deployedSite struct {
	*webtest.Site
	db     *database
	builds int
	keys   [][]byte // nil: pageKeys
	loads  atomic.Int64
}

func (s *deployedSite) deploy(b build) {
	t := s.db.t
	s.builds++
	if s.keys == nil {
		s.keys = pageKeys
	}
	live, err := web.New(s.db.start(b.query).rt, web.Config{Keys: s.keys, Build: fmt.Sprint(s.builds)})
	must(t, err)
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("/{$}", live.Page(func(*http.Request) (templ.Component, error) {
		s.loads.Add(1)
		return templ.Join(templ.Raw("<html><head>"), views.Script(), templ.Raw("</head><body>"), b.page), nil
	}))
	if s.Site == nil {
		s.Site = webtest.Serve(t, live, mux)
	} else {
		s.Restart(live, mux)
	}
}

func TestU6_PageWithOtherParametersLoadsAgainAndNeverGetsOtherRows(t *testing.T) {
	first := func(p byCustomer) int { return p.Customer }
	renamed := func(p renamedTag) int { return p.Customer }
	for name, c := range map[string]struct {
		before, after build
		loads         int
	}{
		"query, no change":   {queryBuild(byCustomer{2}, first), queryBuild(byCustomer{2}, first), 1},
		"query, renamed tag": {queryBuild(byCustomer{2}, first), queryBuild(renamedTag{2}, renamed), 2},
		"query, added field": {queryBuild(byCustomer{2}, first), queryBuild(addedField{2, true}, ifOnly), 2},
		"query, nested tag": {
			queryBuild(nestedIn[byCustomer]{[]*byCustomer{{2}}}, func(p nestedIn[byCustomer]) int { return p.Filters[0].Customer }),
			queryBuild(nestedIn[renamedTag]{[]*renamedTag{{2}}}, func(p nestedIn[renamedTag]) int { return p.Filters[0].Customer }), 2,
		},
		"query, another kind of id": {
			queryBuild(2, func(id int) int { return id }), queryBuild(orderID(20), func(id orderID) int { return int(id) / 10 }), 2,
		},
		"keyed, no change":    {keyedBuild(byCustomer{2}, first, false), keyedBuild(byCustomer{2}, first, false), 1},
		"keyed, renamed tag":  {keyedBuild(byCustomer{2}, first, false), keyedBuild(renamedTag{2}, renamed, false), 2},
		"keyed, added field":  {keyedBuild(byCustomer{2}, first, false), keyedBuild(addedField{2, true}, ifOnly, false), 2},
		"nested, added field": {keyedBuild(byCustomer{2}, first, true), keyedBuild(addedField{2, true}, ifOnly, true), 1},
	} {
		for transport, options := range map[string][]webtest.Option{"socket": nil, "poll": {webtest.LongPolling()}} {
			t.Run(name+"/"+transport, func(t *testing.T) {
				onDatabase(t, "sqlite", func(t *testing.T, db *database) {
					site := &deployedSite{db: db}
					site.deploy(c.before)
					bob := site.Visitor()
					p := bob.Get("/", options...)
					db.exec("UPDATE orders SET status = 'paid' WHERE id = 2")
					p.WaitText("body", "2 paid Bob;")
					site.deploy(c.before) // a restart of the same build causes no load
					pass(5 * time.Second)

					site.deploy(c.after)
					pass(5 * time.Second)
					db.exec("UPDATE orders SET status = 'sent'")
					p.WaitText("body", "2 sent Bob;")
					if strings.Contains(bob.Received(), orderOfAda) {
						t.Error("Bob received orders of Ada")
					}
					if loads := int(site.loads.Load()); loads != c.loads || p.Status() != "connected" {
						t.Errorf("the page is %s after %d loads, want connected after %d", p.Status(), loads, c.loads)
					}
				})
			})
		}
	}
}

// namedBuild shows the orders of Bob in a live query and a component with these names.
func namedBuild(query, component string) build {
	q := livequery.New(query, func(ctx context.Context, tx *sql.Tx, customer int) ([]order, error) {
		return selectOrders(ctx, tx, fmt.Sprint("c.id = ", customer))
	}, "orders", "customers")
	return build{q, object(q.With(2), views.Component1(component, q, func(all []order) templ.Component {
		return paragraph(fmt.Sprintf("%d %s %s;", all[0].id, all[0].status, all[0].customer))
	}))}
}

type tally struct{ N int }

// actorBuild has an actor type of the name that other builds give their live query. The function show returns its Object's content.
func actorBuild(show func(*actors.Type[tally]) templ.Component) build {
	typ := actors.Define("own_orders", func() tally { return tally{} })
	return build{typ, object(typ.Ref("bob"), show(typ))}
}

func TestU6_PageReloadsOnceIfADeployChangesWhatItShows(t *testing.T) {
	count := func(s tally) int { return s.N }
	value := func(typ *actors.Type[tally]) templ.Component { return views.Value(actors.Shared(typ, "count", count)) }
	rows := func(typ *actors.Type[tally]) templ.Component {
		return views.Component1("rows", actors.Observable(typ, "count", count), func(int) templ.Component { return paragraph("none") })
	}
	after := namedBuild("own_orders", "rows")
	for name, before := range map[string]build{
		"renamed component":       namedBuild("own_orders", "lines"),
		"renamed query":           namedBuild("my_orders", "rows"),
		"component was keyed":     keyedBuild(byCustomer{2}, func(p byCustomer) int { return p.Customer }, false),
		"other parameters":        queryBuild(byCustomer{2}, func(p byCustomer) int { return p.Customer }),
		"removed value":           actorBuild(value),
		"query was an actor type": actorBuild(rows),
	} {
		for way, c := range map[string]struct {
			keys    [][]byte
			options []webtest.Option
			loads   int64
		}{
			"socket":      {keys: pageKeys, loads: 2},
			"poll":        {keys: pageKeys, options: []webtest.Option{webtest.LongPolling()}, loads: 2},
			"another key": {keys: [][]byte{[]byte(strings.Repeat("k", 32))}, loads: 3}, // one is the fresh copy
		} {
			t.Run(name+"/"+way, func(t *testing.T) {
				onDatabase(t, "sqlite", func(t *testing.T, db *database) {
					site := &deployedSite{db: db}
					site.deploy(before)
					p := site.Visitor().Get("/", c.options...)
					site.keys = c.keys
					site.deploy(after)
					pass(5 * time.Second)
					db.exec("UPDATE orders SET status = 'paid'")
					p.WaitText("body", "2 paid Bob;")
					db.exec("UPDATE orders SET status = 'sent'")
					p.WaitText("body", "2 sent Bob;")
					if loads := site.loads.Load(); loads != c.loads {
						t.Errorf("%d loads, want %d", loads, c.loads)
					}
				})
			})
		}
	}
}
