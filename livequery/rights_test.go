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
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// club shows an order to the users whom the table members lists for it. At first these are ada, an owner, and ben, for order 1.
type club struct {
	*app
	db                          *database
	order                       *livequery.Query[int, string]
	shared, grouped, own, owned templ.Component

	asked              atomic.Int64
	afterRule          atomic.Pointer[func()] // runs once, between a lookup and its answer
	ruleTime, readTime atomic.Int64
	ruleDown, readDown atomic.Bool
}

type roleKey struct{}

func openClub(db *database) *club {
	db.createMembers()
	return startClub(db, true)
}

func (db *database) createMembers() {
	db.exec("CREATE TABLE members (order_id integer, name varchar(50), role varchar(50), PRIMARY KEY (order_id, name))")
	db.exec("INSERT INTO members VALUES (1, 'ada', 'owner'), (1, 'ben', 'member')")
}

func startClub(db *database, installsTriggers bool) *club {
	c := &club{db: db}
	c.order = livequery.New("club_order", c.read, "orders").RuleReads("members").Key("members", "order_id")
	owned := views.Component1("owned", c.order, func(text string) templ.Component { return paragraph("for owners " + text) })
	c.owned, c.shared = owned, views.Component1("shared", c.order, paragraph)
	c.grouped = views.Component1("grouped", c.order, paragraph).By(func(context.Context) string { return "" })
	c.own = views.Component1("own", c.order, c.showRole).PerViewer()
	policy := func(ctx context.Context, r actors.Request) error {
		if r.Type != c.order.Name() {
			return nil
		}
		return c.decide(ctx, r.Operation == "owned")
	}
	c.app = db.startConfig(runtime.Config{
		Types: []actors.AnyType{c.order}, Policy: actors.Policy{Query: policy, Subscribe: policy, Message: policy},
		InstallTriggers: installsTriggers,
	})
	return c
}

func (c *club) read(ctx context.Context, tx *sql.Tx, id int) (status string, err error) {
	if c.readDown.Load() {
		return "", errDown
	}
	err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT status FROM orders WHERE id = ", id)).Scan(&status)
	time.Sleep(time.Duration(c.readTime.Load()))
	return status, err
}

func (c *club) roleOf(ctx context.Context) (role string, err error) {
	err = c.db.QueryRow(fmt.Sprintf("SELECT role FROM members WHERE order_id = 1 AND name = '%s'", ctx.Value(sessionKey{}))).Scan(&role)
	return role, err
}

func (c *club) decide(ctx context.Context, needsOwner bool) error {
	c.asked.Add(1)
	if c.ruleDown.Load() {
		return actors.ErrUndecided
	}
	role, err := c.roleOf(ctx)
	if fromMiddleware, ok := ctx.Value(roleKey{}).(string); ok {
		role = fromMiddleware
	}
	if f := c.afterRule.Swap(nil); f != nil {
		(*f)()
	}
	time.Sleep(time.Duration(c.ruleTime.Load()))
	return errors.Join(err, actors.AllowIf(role == "owner" || !needsOwner))
}

func (c *club) showRole(text string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		role, _ := c.roleOf(ctx)
		return paragraph(role+" "+text).Render(ctx, w)
	})
}

func (c *club) visitor(name string) *webtest.Visitor {
	v := c.Visitor()
	v.Header = http.Header{"User": {name}}
	return v
}

func (c *club) page(content ...templ.Component) string {
	return c.route(object(c.order.With(1), templ.Join(content...)))
}

// removeBenAndWrite takes Ben's right away as another program, and then stores what he must not get.
func (c *club) removeBenAndWrite() {
	c.db.exec("DELETE FROM members WHERE name = 'ben'")
	c.db.exec("UPDATE orders SET status = 'classified' WHERE id = 1")
}

func wantNothingClassified(t *testing.T, v *webtest.Visitor) {
	t.Helper()
	if strings.Contains(v.Received(), "classified") {
		t.Error("a viewer has got a row that was committed after the loss of the right")
	}
}

func wantDenied(t *testing.T, pages ...*webtest.Page) {
	t.Helper()
	for i, p := range pages {
		if len(p.Find("[data-ls-scope][data-ls-status=denied]")) == 0 {
			t.Errorf("page %d is not denied", i+1)
		}
	}
}

func TestQ19_RemovedMemberGetsNoLaterRow(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		c := openClub(db)
		ada, ben := c.visitor("ada"), c.visitor("ben")
		var hers, his []*webtest.Page
		for _, path := range []string{c.page(c.shared), c.page(c.grouped), c.route(lazy(c.order.With(1), c.shared))} {
			hers = append(hers, ada.Get(path), ada.Get(path, webtest.LongPolling()))
			his = append(his, ben.Get(path), ben.Get(path, webtest.LongPolling()))
		}
		pass(time.Second)
		c.ruleTime.Store(int64(20 * time.Millisecond)) // so that the row is ready before the rule's answer
		c.removeBenAndWrite()
		pass(2 * time.Second)
		for _, p := range hers {
			wantText(t, p, "classified")
		}
		wantDenied(t, his...)
		wantNothingClassified(t, ben)
		c.ruleTime.Store(0)
	})
}

func TestQ19_PageIsDeniedWithinTwoSecondsWhateverItsQueryDoes(t *testing.T) {
	for name, prepare := range map[string]func(*club){
		"no row changes":  func(*club) {},
		"the row is gone": func(c *club) { c.db.exec("DELETE FROM orders") },
		"reads fail":      func(c *club) { c.readDown.Store(true) },
		"reads are slow":  func(c *club) { c.readTime.Store(int64(4 * time.Second)) },
	} {
		t.Run(name, func(t *testing.T) {
			onDatabase(t, "sqlite", func(t *testing.T, db *database) {
				c := openClub(db)
				his := c.visitor("ben").Get(c.page(c.shared))
				prepare(c)
				db.exec("UPDATE orders SET status = 'paid' WHERE id = 2")
				pass(time.Second)
				db.exec("DELETE FROM members WHERE name = 'ben'")
				pass(2 * time.Second)
				wantDenied(t, his)
				pass(5 * time.Second) // for the slow read
			})
		})
	}
}

func TestQ19_RemovalDuringAnyCallOfTheRuleLeaksNothing(t *testing.T) {
	// Each function opens a page, and returns what makes the hub ask its rule.
	occasions := map[string]func(*club, *webtest.Visitor) (*webtest.Page, func()){
		"subscribe": func(c *club, v *webtest.Visitor) (*webtest.Page, func()) {
			p := v.Load(c.page(c.shared))
			return p, p.Connect
		},
		"next poll": func(c *club, v *webtest.Visitor) (*webtest.Page, func()) {
			return v.Get(c.route(lazy(c.order.With(1), c.shared)), webtest.LongPolling()), func() { c.db.exec("UPDATE orders SET status = 'paid'") }
		},
		"change of rights": func(c *club, v *webtest.Visitor) (*webtest.Page, func()) {
			return v.Get(c.page(c.shared)), func() { c.db.exec("INSERT INTO members VALUES (1, 'cem', 'member')") }
		},
	}
	for name, open := range occasions {
		for call := range 3 {
			t.Run(fmt.Sprint(name, call), func(t *testing.T) {
				onDatabase(t, "sqlite", func(t *testing.T, db *database) {
					c := openClub(db)
					ben := c.visitor("ben")
					his, cause := open(c, ben)
					pass(2 * time.Second)
					c.afterCall(call, func() {
						c.removeBenAndWrite()
						time.Sleep(500 * time.Millisecond) // the new row is read meanwhile
					})
					cause()
					pass(2 * time.Second)
					wantDenied(t, his)
					wantNothingClassified(t, ben)
				})
			})
		}
	}
}

// afterCall runs f in a later call of the rule, after its lookup. The next call has the number 0.
func (c *club) afterCall(number int, f func()) {
	if number == 0 {
		c.afterRule.Store(&f)
	} else {
		c.afterRule.Store(new(func() { c.afterCall(number-1, f) }))
	}
}

func TestQ19_ReadInAComponentAsksTheRuleAfterwards(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		c.afterCall(0, c.removeBenAndWrite)
		_, err := c.rt.ReadCall(context.WithValue(t.Context(), sessionKey{}, "ben"), c.order.Name(), "1")
		if !errors.Is(err, actors.ErrUnauthorized) {
			t.Errorf("the read returned the error %v, want a refusal", err)
		}
	})
}

func TestQ19_OtherChangesDoNotAskTheRule(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		c := openClub(db)
		his := c.visitor("ben").Get(c.page(c.shared))
		c.asked.Store(0)
		db.exec("INSERT INTO members VALUES (2, 'ada', 'owner')")
		db.exec("UPDATE orders SET status = 'paid'")
		pass(2 * time.Second)
		wantText(t, his, "paid")
		if n := c.asked.Load(); n > 0 {
			t.Errorf("the rule was asked %d times", n)
		}
	})
}

func TestQ19_ComponentsFollowARole(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		ada, ben := c.visitor("ada"), c.visitor("ben")
		hers, his, late := ada.Get(c.page(c.owned)), ben.Get(c.page(c.own, c.owned)), ben.Load(c.page(c.own))
		db.exec("UPDATE members SET role = 'owner'")
		pass(2 * time.Second)
		late.Connect()
		wantText(t, his, "owner open for owners open")
		wantText(t, late, "owner open")

		db.exec("UPDATE members SET role = 'member' WHERE name = 'ada'")
		db.exec("UPDATE orders SET status = 'classified'")
		pass(2 * time.Second)
		wantText(t, hers, "")
		wantNothingClassified(t, ada)
	})
}

func TestQ19_RuleIsAlwaysAskedWithoutTriggers(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		db.createMembers()
		db.start() // installs the triggers of orders
		c := startClub(db, false)
		ben := c.visitor("ben")
		hers, his := c.visitor("ada").Get(c.page(c.shared)), ben.Get(c.page(c.shared))
		c.removeBenAndWrite()
		pass(2 * time.Second)
		wantText(t, hers, "classified")
		wantDenied(t, his)
		wantNothingClassified(t, ben)
	})
}

func TestQ19_EqualRowsAskNoRuleWithoutTriggers(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.createMembers()
		c := startClub(db, false)
		c.visitor("ben").Get(c.page(c.shared))
		c.asked.Store(0)
		_, err := c.rt.ReadQuery(t.Context(), actors.Address{Type: c.order.Name(), ID: "1"})
		must(t, err)
		pass(2 * time.Second)
		if n := c.asked.Load(); n > 0 { // a component that reads its own query would then never rest
			t.Errorf("the rule was asked %d times", n)
		}
	})
}

func TestQ19_TriggerThatWasDroppedWhileNoPageWasOpenIsNoticed(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		db.exec("DROP TABLE members")
		db.createMembers()
		pass(10*time.Minute + time.Second)
		ben := c.visitor("ben")
		his := ben.Get(c.page(c.shared))
		c.removeBenAndWrite()
		pass(2 * time.Second)
		wantDenied(t, his)
		wantNothingClassified(t, ben)
	})
}

func TestQ19_ScopeThatHasWaitedForItsReadAsksWithTheNewestContext(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		var c *club
		db.subscribe = []realtime.Middleware{func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
			return func(ctx context.Context, r actors.Request) error {
				role, _ := c.roleOf(ctx)
				return next(context.WithValue(ctx, roleKey{}, role), r)
			}
		}}
		c = openClub(db)
		slow := views.Component1("slow", c.order, func(string) templ.Component {
			time.Sleep(time.Second)
			return templ.Join(templ.Raw("<div>"), c.owned, templ.Raw("</div>"))
		})
		ada := c.visitor("ada")
		ada.Get(c.route(lazy(c.order.With(1), slow)))
		pass(300 * time.Millisecond)
		db.exec("UPDATE members SET role = 'member'")
		pass(5 * time.Second)
		db.exec("UPDATE orders SET status = 'classified'")
		pass(5 * time.Second)
		wantNothingClassified(t, ada)
	})
}

func TestQ19_PageWaitsWhileItsRuleCannotDecide(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		ben := c.visitor("ben")
		hers, his := c.visitor("ada").Get(c.page(c.shared)), ben.Get(c.page(c.shared))
		c.ruleDown.Store(true)
		c.removeBenAndWrite()
		pass(5 * time.Second)
		wantText(t, hers, "open")
		c.ruleDown.Store(false)
		pass(2 * time.Second)
		wantText(t, hers, "classified")
		wantDenied(t, his)
		wantNothingClassified(t, ben)
	})
}

func TestQ19_PageAdvancesWhileRightsChangeFasterThanItsRuleAnswers(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		his := c.visitor("ben").Get(c.page(c.shared))
		c.ruleTime.Store(int64(150 * time.Millisecond))
		db.exec("UPDATE orders SET status = 'paid'")
		for i := range 40 {
			db.exec("INSERT INTO members VALUES (1, 'user %d', 'member')", i)
			pass(50 * time.Millisecond)
		}
		wantText(t, his, "paid")
		pass(2 * time.Second) // for the last calls of the rule
	})
}

func TestQ19_SubmitDoesNotWaitForAMissingRowAfterAChangeOfRights(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		c := openClub(db)
		c.mux.Handle("/status", web.WriteCommand(c.live, setStatus, func(r *http.Request, tx *sql.Tx, _ statusChange) error {
			_, err := tx.ExecContext(r.Context(), "UPDATE members SET role = 'owner'")
			return err
		}, web.Answer{Stay: true}))
		his := c.visitor("ben").Get(c.route(object(c.order.With(1), c.shared), statusForm("form")))
		db.exec("DELETE FROM orders")
		pass(2 * time.Second)
		began := time.Now()
		his.Form("#form").Submit()
		if took := time.Since(began); took > 2*time.Second {
			t.Errorf("the submit took %v of the bubble's time", took)
		}
	})
}
