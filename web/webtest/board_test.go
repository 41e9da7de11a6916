package webtest_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/board"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/ledger"
)

// boardApp is the application of testdata/board and testdata/ledger, served by two processes on one database. It is also their load balancer.
type boardApp struct {
	t          testing.TB
	askTimeout time.Duration
	policy     actors.Policy
	db         *sqlite.Store
	bus        bus.InProcess
	site       *webtest.Site
	processes  [2]*boardProcess

	mu       sync.Mutex
	routes   map[string]int // the process that serves a visitor, by name
	requests map[string]int // number of requests, by method and last element of the path
}

func newBoardApp(t testing.TB, policy actors.Policy) *boardApp {
	t.Helper()
	return startApp(t, policy, time.Minute)
}

func startApp(t testing.TB, policy actors.Policy, askTimeout time.Duration) *boardApp {
	t.Helper()
	a := &boardApp{t: t, policy: policy, askTimeout: askTimeout, routes: map[string]int{}, requests: map[string]int{}}
	var err error
	if a.db, err = sqlite.Open(t.Context(), ":memory:"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := a.db.Close(); err != nil {
			t.Errorf("close database: %v", err)
		}
	})
	for i := range a.processes {
		a.processes[i] = &boardProcess{app: a}
		a.processes[i].start()
	}
	unused, _ := a.processes[0].web(a.processes[0].rt) // each process runs a Live of its own
	a.site = webtest.Serve(t, unused, a)
	return a
}

func (a *boardApp) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	a.requests[r.Method+" "+r.URL.Path[strings.LastIndexByte(r.URL.Path, '/'):]]++
	handler := a.processes[a.routes[r.Header.Get("X-User")]].handler
	a.mu.Unlock()
	handler.ServeHTTP(w, r)
}

// requested returns the number of requests with a method and a last element of the path.
func (a *boardApp) requested(what string) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.requests[what]
}

// route sends a visitor's requests to a process.
func (a *boardApp) route(user string, to int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.routes[user] = to
}

// cross sends the requests of a page to the other process.
func (a *boardApp) cross(page int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.routes[userOf(page)] = 1 - a.routes[userOf(page)]
}

// processOf returns the process that serves a page.
func (a *boardApp) processOf(page int) *boardProcess {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.processes[a.routes[userOf(page)]]
}

// userOf and teamOf describe the visitor who looks at a page of a schedule.
func userOf(page int) string { return "viewer " + pageIDs[page] }
func teamOf(page int) string { return []string{"red", "blue"}[page%2] }

// boardProcess is one process of the application.
type boardProcess struct {
	app     *boardApp
	rt      *runtime.Runtime
	live    *web.Live
	handler http.Handler // app.mu guards it and db
	db      *killable
	end     func(killed bool)

	mu           sync.Mutex
	disturbances disturbance
	delayed      []func()
}

// disturbance is the number of notifications that do not arrive as they should.
type disturbance struct{ lose, double, delay, mute int }

func (p *boardProcess) disturb(set func(*disturbance)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	set(&p.disturbances)
}

// start starts the process: a runtime and a hub.
func (p *boardProcess) start() {
	t := p.app.t
	t.Helper()
	db := &killable{Store: p.app.db}
	rt, err := runtime.Open(context.Background(), db, runtime.Config{
		Types: []actors.AnyType{board.Shelves, board.Boards, ledger.Ledgers}, Policy: p.app.policy, Bus: &lossyBus{Bus: &p.app.bus, process: p, db: db},
		Attempts: 100, AskTimeout: p.app.askTimeout, Lease: 5 * time.Second, Renew: time.Second, Heartbeat: 2 * time.Second, Stale: 5 * time.Second,
	})
	if err != nil {
		t.Fatal(err)
	}
	p.mu.Lock()
	p.disturbances, p.delayed = disturbance{}, nil
	p.mu.Unlock()
	live, handler := p.web(&lossyRuntime{rt, p})
	p.app.mu.Lock()
	p.rt, p.live, p.handler, p.db = rt, live, handler, db
	p.app.mu.Unlock()
	endRuntime, endHub := run(t, "runtime", rt.Run), run(t, "hub", live.Run)
	stop := sync.OnceFunc(func() {
		db.setKilled(false) // a killed process can end now, because the test is over
		endHub()
		endRuntime()
		if err := rt.Close(); err != nil {
			t.Errorf("close runtime: %v", err)
		}
	})
	t.Cleanup(stop)
	p.end = func(killed bool) {
		if killed {
			db.setKilled(true)
			endHub()
		} else {
			stop()
		}
	}
}

// restart replaces the process, by a deployment or after it was killed.
func (p *boardProcess) restart(killed bool) {
	p.end(killed)
	p.start()
}

// run runs f and returns what ends it.
func run(t testing.TB, name string, f func(context.Context) error) (end func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- f(ctx) }()
	return sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the %s returned %v", name, err)
		}
	})
}

// web returns the process's web side.
func (p *boardProcess) web(rt web.Runtime) (*web.Live, http.Handler) {
	live, err := web.New(rt, web.Config{
		Keys: [][]byte{[]byte("32 random bytes of your own, here")}, Build: "test",
		Identify: func(r *http.Request) web.Identity {
			return web.Identity{Principal: r.Header.Get("X-User"), Session: r.Header.Get("X-Session")}
		},
	})
	if err != nil {
		p.app.t.Fatal(err)
	}
	r := chi.NewRouter()
	r.Use(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			v := board.Viewer{Name: r.Header.Get("X-User"), Role: r.Header.Get("X-Role"), Secret: r.Header.Get("X-Secret")}
			next.ServeHTTP(w, r.WithContext(board.WithViewer(r.Context(), v)))
		})
	}, live.Middleware)
	live.Mount(r)
	ledger.Route(r, live, rt)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		return board.Page(board.Boards.Ref("board"), board.Shelves.Ref("a")), nil
	}))
	for path, page := range map[string]func(actors.Ref[board.Shelf]) templ.Component{"/shelf/{id}": board.ShelfPage, "/common/{id}": board.CommonPage} {
		r.Get(path, live.Page(func(r *http.Request) (templ.Component, error) {
			return page(board.Shelves.Ref(chi.URLParam(r, "id"))), nil
		}))
	}
	return live, r
}

func (p *boardProcess) change(id string, c board.Change) error {
	_, err := board.Set.Ask(context.Background(), p.rt, board.Shelves.Ref(id), c)
	return err
}

func (p *boardProcess) set(id, what string, to int) error {
	return p.change(id, board.Change{What: what, To: to})
}

func (p *boardProcess) show(ids []string) error {
	_, err := board.Show.Ask(context.Background(), p.rt, board.Boards.Ref("board"), ids)
	return err
}

func (p *boardProcess) destroy(id string) error {
	_, err := board.Shelves.Ref(id).Destroy(context.Background(), p.rt)
	return err
}

// lossyRuntime is a runtime whose notifications to the hub can be lost, repeated or late.
type lossyRuntime struct {
	*runtime.Runtime
	process *boardProcess
}

func (r *lossyRuntime) Follow(notify func(untyped.Broadcast)) (stop func()) {
	p := r.process
	return r.Runtime.Follow(func(b untyped.Broadcast) {
		p.mu.Lock()
		defer p.mu.Unlock()
		d := &p.disturbances
		switch {
		case d.lose > 0:
			d.lose--
			return
		case d.delay > 0:
			d.delay--
			p.delayed = append(p.delayed, func() { notify(b) })
			return
		case d.double > 0:
			d.double--
			notify(b)
		}
		notify(b)
		for _, late := range p.delayed {
			late()
		}
		p.delayed = nil
	})
}

// lossyBus carries the hints of a process to others while it is alive and not muted.
type lossyBus struct {
	bus.Bus
	process *boardProcess
	db      *killable
}

func (b *lossyBus) Publish(from string, hints ...bus.Hint) {
	b.process.mu.Lock()
	defer b.process.mu.Unlock()
	switch d := &b.process.disturbances; {
	case b.db.isKilled():
	case d.mute > 0:
		d.mute--
	default:
		b.Bus.Publish(from, hints...)
	}
}

// killable is the database as one process sees it. After the process was killed, it can write nothing, so it does not give back its
// leases.
type killable struct {
	*sqlite.Store
	mu     sync.Mutex
	killed bool
}

var errKilled = errors.New("the process was killed")

func (k *killable) setKilled(killed bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.killed = killed
}

func (k *killable) isKilled() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.killed
}

func (k *killable) Flush(ctx context.Context, f *store.Flush) error {
	if k.isKilled() {
		return errKilled
	}
	return k.Store.Flush(ctx, f)
}

// WriteRows rolls back if the process is killed before the function returns.
func (k *killable) WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error) {
	write := w.Write
	w.Write = func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error) {
		result, err := write(ctx, tx, forEnqueue)
		if k.isKilled() {
			return nil, errKilled
		}
		return result, err
	}
	return k.Store.WriteRows(ctx, w)
}

func (k *killable) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	if k.isKilled() {
		return "", errKilled
	}
	return k.Store.Beat(ctx, id, state)
}

func (k *killable) TakeBroadcasts(ctx context.Context, owner string, age time.Duration, limit int) ([]store.Broadcast, error) {
	if k.isKilled() {
		return nil, errKilled
	}
	return k.Store.TakeBroadcasts(ctx, owner, age, limit)
}

func (k *killable) Recover(ctx context.Context, self string, stale, retain time.Duration) (store.Recovered, error) {
	if k.isKilled() {
		return store.Recovered{}, errKilled
	}
	return k.Store.Recover(ctx, self, stale, retain)
}
