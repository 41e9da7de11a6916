package livequery_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// office lets the users u0, u1 and so on see an order, while they are not blocked and have their session.
type office struct {
	*app
	path           string
	reads, lookups atomic.Int64 // calls of the Lookup's function, and their keys
}

func openOffice(db *database, users int) *office {
	db.exec("CREATE TABLE users (name varchar(50) PRIMARY KEY, blocked integer)")
	db.exec("CREATE TABLE sessions (token varchar(50) PRIMARY KEY, name varchar(50))")
	for i := range users {
		db.exec("INSERT INTO users VALUES ('u%d', 0)", i)
		db.exec("INSERT INTO sessions VALUES ('of u%d', 'u%[1]d')", i)
	}
	o := &office{}
	admitted := realtime.NewLookup(func(ctx context.Context, names []string) (map[string]bool, error) {
		o.reads.Add(1)
		o.lookups.Add(int64(len(names)))
		const read = "SELECT u.name FROM users u JOIN sessions s ON s.name = u.name WHERE blocked = 0 AND u.name IN ('%s')"
		rows, err := db.QueryContext(context.WithoutCancel(ctx), fmt.Sprintf(read, strings.Join(names, "', '")))
		if err != nil {
			return nil, err
		}
		defer func() { _ = rows.Close() }()
		found := map[string]bool{}
		for rows.Next() {
			var name string
			if err := rows.Scan(&name); err != nil {
				return nil, err
			}
			found[name] = true
		}
		return found, rows.Err()
	})
	db.identify = func(r *http.Request) web.Identity {
		return web.Identity{Principal: r.Header.Get("User"), Session: "of " + r.Header.Get("User")}
	}
	policy := func(ctx context.Context, _ actors.Request) error {
		isAdmitted, err := admitted.Get(ctx, ctx.Value(sessionKey{}).(string))
		if err != nil {
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		}
		return actors.AllowIf(isAdmitted)
	}
	o.app = db.startConfig(runtime.Config{
		Policy: actors.Policy{Query: policy, Subscribe: policy}, InstallTriggers: true,
		Principals: store.Table{Name: "users", Key: "name"}, Sessions: store.Table{Name: "sessions", Key: "token"},
	})
	o.path = o.route(card(1))
	return o
}

func (o *office) pageOf(user int, options ...webtest.Option) *webtest.Page {
	v := o.Visitor()
	v.Header = http.Header{"User": {fmt.Sprint("u", user)}}
	return v.Get(o.path, options...)
}

func TestQ21_ChangeOfAUserOrASessionEndsTheirPages(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		o := openOffice(db, 3)
		blocked := []*webtest.Page{o.pageOf(0), o.pageOf(0, webtest.LongPolling())}
		signedOut := []*webtest.Page{o.pageOf(1), o.pageOf(1, webtest.LongPolling())}
		other := o.pageOf(2)
		pass(time.Second)
		db.exec("UPDATE users SET blocked = 1 WHERE name = 'u0'")
		pass(2 * time.Second)
		wantDenied(t, blocked...)
		db.exec("DELETE FROM sessions WHERE name = 'u1'")
		db.exec("UPDATE users SET blocked = 0 WHERE name = 'u2'")
		pass(2 * time.Second)
		wantDenied(t, signedOut...)
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		pass(time.Second)
		wantText(t, other, "paid")
	})
}

func TestQ21_ChangeOfAUserChecksNoOtherPage(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		o := openOffice(db, 40)
		for user := range 40 {
			o.pageOf(user)
		}
		pass(time.Second)
		o.lookups.Store(0)
		db.exec("UPDATE users SET blocked = 0 WHERE name = 'u7'")
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		pass(2 * time.Second)
		if got := o.lookups.Load(); got != 1 {
			t.Errorf("%d users were read, want 1", got)
		}
	})
}

func TestQ22_RegularChecksShareTheirReadsAndNoticeWhatNoTriggerCounts(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		const users = 150
		db.renew = time.Hour // as in a program whose Subscribe reloads the user
		o := openOffice(db, users)
		var pages []*webtest.Page
		for user := range users {
			pages = append(pages, o.pageOf(user))
		}
		pass(40*time.Second + time.Millisecond)
		o.reads.Store(0)
		o.lookups.Store(0)
		pass(30 * time.Second)
		if reads, lookups := o.reads.Load(), o.lookups.Load(); reads > 30 || lookups != users {
			t.Errorf("%d reads of %d users in 30 s, want at most 30 reads of %d", reads, lookups, users)
		}
		must(t, o.store.DropTriggers(t.Context(), nil))
		db.exec("UPDATE users SET blocked = 1")
		pass(30 * time.Second)
		wantDenied(t, pages...)
	})
}

// The first poll of a counter reports a change, which the check finds harmless.
func TestQ21_PageWithASlowRuleGetsItsUpdates(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.subscribe = []realtime.Middleware{func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
			return func(ctx context.Context, r actors.Request) error {
				time.Sleep(1300 * time.Millisecond)
				return next(ctx, r)
			}
		}}
		o := openOffice(db, 2)
		pages := []*webtest.Page{o.pageOf(0), o.pageOf(1, webtest.LongPolling())}
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 1")
		pass(10 * time.Second)
		for _, p := range pages {
			wantText(t, p, "paid")
		}
	})
}

func TestTablesOfIdentitiesNeedANameAndAKey(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		s, err := db.openStore(t.Context())
		must(t, err)
		defer func() { must(t, s.Close()) }()
		_, err = runtime.Open(t.Context(), s, runtime.Config{Principals: store.Table{Name: "users"}, Sessions: store.Table{Name: "a'b", Key: "id"}})
		for _, want := range []string{`Principals needs the Name of a table and its Key, and has "users" and ""`, `Sessions: table "a'b"`} {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %s", err, want)
			}
		}
	})
}
