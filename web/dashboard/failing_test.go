package dashboard

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

func TestOpenOverviewShowsTheErrorOfAProviderThatIsDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg := depotConfig()
		cfg.Effects[1] = depotLabel.By(func(context.Context, actors.EffectCall[depotNote]) (depotNote, error) {
			return depotNote{}, errors.New("no route to the printer of agnes")
		})
		f := newFixture(t, cfg)
		inspections := func() (list []string) {
			entries, err := f.rt.Admin().Unchecked().Audit(t.Context(), runtime.AuditSelection{Action: "inspect"})
			failOn(t, err)
			for _, e := range entries {
				list = append(list, e.Operator+" "+e.Resource)
			}
			return list
		}
		p := f.open("/")
		_, err := depotStore.Tell(t.Context(), f.rt, depots.Ref("dock-1"), depotNote{})
		failOn(t, err)
		time.Sleep(25 * time.Second)
		if got := inspections(); len(got) > 0 {
			t.Errorf("a page without content was recorded: %q", got)
		}
		time.Sleep(15 * time.Second)
		p.Wait(".notes .is-bad code:contains('no route to the printer of agnes')")
		wantProblems(t, p, "1 print_label effect is failing.")
		if got := strings.Join(inspections(), ","); got != "mara effect" {
			t.Errorf("the audit log has the inspections %q", got)
		}

		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		wantProblems(t, f.mara.Get("/status"), "1 print_label effect is failing.")
		wantAbsent(t, f.send(http.MethodGet, "/status/", nil).body+f.send(http.MethodGet, "/status/.json", nil).body, "agnes", "dock-1")
		f.refuse("inspect")
		for _, path := range []string{"/", "/.json", "/actors/depot/dock-1", "/actors/depot/dock-1.json"} {
			wantAbsent(t, f.get(path).body, "agnes")
		}
	})
}

// unreliableStore fails like a database that is full, or that was stopped.
type unreliableStore struct {
	*sqlite.Store
	full, stopped atomic.Bool
}

var errDiskFull = errors.Join(store.ErrNotWritable, errors.New("/srv/shop.db: database or disk is full"))

func (s *unreliableStore) Now(ctx context.Context) (time.Time, error) {
	if s.stopped.Load() {
		return time.Time{}, errors.New("dial tcp db-7:5432: connection refused")
	}
	return s.Store.Now(ctx)
}

func (s *unreliableStore) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	if s.full.Load() {
		return "", errDiskFull
	}
	return s.Store.Beat(ctx, id, state)
}

func (s *unreliableStore) AddAudit(ctx context.Context, e store.AuditEntry) (store.AuditEntry, error) {
	if s.full.Load() || s.stopped.Load() {
		return e, errDiskFull
	}
	return s.Store.AddAudit(ctx, e)
}

func TestPagesNameWhyTheDatabaseFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opened, err := sqlite.Open(t.Context(), ":memory:")
		failOn(t, err)
		db := &unreliableStore{Store: opened}
		cfg := depotConfig()
		cfg.SingleOwner = false
		rt, live := runOn(t, db, cfg)
		ops, public := Handler("/ops", rt, live), Handler("/ops", rt, live, Public())
		want := func(h http.Handler, path string, status int, texts ...string) string {
			t.Helper()
			w := httptest.NewRecorder()
			h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ops"+path, nil))
			for _, text := range texts {
				if w.Code != status || !strings.Contains(w.Body.String(), text) {
					t.Errorf("%s has status %d, want %d and %q", path, w.Code, status, text)
				}
			}
			return w.Body.String()
		}
		db.full.Store(true)
		time.Sleep(2 * time.Minute)
		body := want(ops, "/", http.StatusOK, "The database takes no writes.", "Its disk is full.", "/srv/shop.db", "<b>1</b> process")
		wantAbsent(t, body+want(ops, "/processes", http.StatusOK, "Its disk is full."), "Nothing needs attention", "take over")
		wantAbsent(t, want(public, "/", http.StatusOK, "Its disk is full."), "/srv")
		want(ops, givenUpPath, http.StatusServiceUnavailable, "Its disk is full.") // it needs an entry in the audit log

		db.stopped.Store(true)
		for _, path := range []string{"/", "/.json", "/actors", "/actors.json", "/processes", "/actors/depot/a/pause"} {
			want(ops, path, http.StatusServiceUnavailable, "The database does not answer.", "It refuses connections.")
		}
		want(ops, "/", http.StatusServiceUnavailable, "db-7")
		for _, path := range []string{"/", "/.json", "/queues"} {
			wantAbsent(t, want(public, path, http.StatusServiceUnavailable, "It refuses connections."), "db-7")
		}
		db.stopped.Store(false)
		db.full.Store(false)
		time.Sleep(10 * time.Second)
		wantAbsent(t, want(ops, "/", http.StatusOK, "Path of a message"), "The database takes", "The database does")
	})
}

// runOn runs an application on a store until the test ends, and then closes the store.
func runOn(t *testing.T, db store.Store, cfg runtime.Config) (*runtime.Runtime, *web.Live) {
	cfg.Policy, cfg.Logger = actors.InsecureAllowAll(), slog.New(slog.DiscardHandler)
	rt, err := runtime.Open(t.Context(), db, cfg)
	failOn(t, err)
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(t.Context()) }()
	t.Cleanup(func() { failOn(t, errors.Join(<-ended, rt.Close(), db.Close())) })
	live, err := web.New(rt, web.Config{Identify: identifyByHeader, Build: "test", Logger: cfg.Logger})
	failOn(t, err)
	return rt, live
}
