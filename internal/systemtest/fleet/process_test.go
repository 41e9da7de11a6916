package fleet

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/bus/nats"
	"github.com/lockstep-go/lockstep/runtime/bus/redis"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/board"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/room"
)

// variable is the environment variable that makes this binary a process of a site. It has a wiring as JSON.
const variable = "LOCKSTEP_FLEET"

// wiring is what a process connects to.
type wiring struct {
	Database  string // sqlite, postgres or mysql
	Address   string // of the database
	Bus       string // nats, redis, or "" for that of the database
	Channel   string // of the bus
	Proxy     string // address of a proxy before the bus, or ""
	Hints     string // "dropped", "shuffled", or "" if all arrive
	Seed      uint64 // of the delays of shuffled hints
	Older     bool   // the process runs a build without pages that knows fewer observables
	Origin    string // the public origin of the site, if it is not that of the process
	SignedOut string // folder with a file for each user who has signed out
}

func TestMain(m *testing.M) {
	if text := os.Getenv(variable); text != "" {
		if err := serve(text); err != nil {
			log.Fatal(err)
		}
		return
	}
	os.Exit(chromiumtest.Main(m))
}

// serve is the main function of a process.
func serve(text string) error {
	var w wiring
	if err := json.Unmarshal([]byte(text), &w); err != nil {
		return err
	}
	ctx := context.Background()
	db, err := w.open(ctx)
	if err != nil {
		return err
	}
	hints, err := w.openBus(db)
	if err != nil {
		return err
	}
	cfg := runtime.Config{Types: []actors.AnyType{board.Shelves, board.Boards}, Policy: w.policy()}
	change := board.Set
	if w.Older {
		older := actors.Define("shelf", func() board.Shelf { return board.Shelf{} })
		actors.Shared(older, "n", func(s board.Shelf) int { return s.N })
		change = actors.Message[board.Change, actors.None](older, "set")
		change.Handle((*board.Shelf).Apply)
		cfg.Types = []actors.AnyType{older}
	}
	if hints.Bus != nil {
		cfg.Bus = hints
	}
	rt, err := runtime.Open(ctx, db, cfg)
	if err != nil {
		return err
	}
	live, err := web.New(rt, web.Config{
		Keys: [][]byte{[]byte("32 random bytes of the site's own")}, Build: "fleet",
		Origins: strings.Fields(w.Origin),
		Person: func(ctx context.Context) views.Person {
			name := board.ViewerOf(ctx).Name
			return views.Person{ID: name, Name: name}
		},
		Identify: func(r *http.Request) web.Identity {
			c, err := r.Cookie("user")
			if err != nil {
				return web.Identity{Principal: r.Header.Get("X-User"), Session: r.Header.Get("X-Session")}
			}
			return web.Identity{Principal: c.Value}
		},
	})
	if err != nil {
		return err
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println(l.Addr())
	go rt.Run(ctx)
	go live.Run(ctx)
	return (&http.Server{Handler: w.routes(rt, live, hints, change)}).Serve(l)
}

// policy allows everything to users who have not signed out.
func (w *wiring) policy() actors.Policy {
	p := actors.InsecureAllowAll()
	check := func(ctx context.Context, _ actors.Request) error {
		if _, err := os.Stat(filepath.Join(w.SignedOut, "user-"+board.ViewerOf(ctx).Name)); err == nil {
			return actors.ErrUnauthorized
		}
		return nil
	}
	p.Query, p.Subscribe = check, check
	return p
}

func (w *wiring) routes(rt *runtime.Runtime, live *web.Live, hints *lossyBus, change *actors.MessageType[board.Shelf, board.Change, actors.None]) http.Handler {
	r := chi.NewRouter()
	r.Use(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			viewer := board.Viewer{Name: r.Header.Get("X-User"), Role: "all"}
			next.ServeHTTP(w, r.WithContext(board.WithViewer(r.Context(), viewer)))
		})
	}, live.Middleware)
	live.Mount(r)
	r.Get("/shelf/{id}", live.Page(func(r *http.Request) (templ.Component, error) {
		return board.ShelfPage(board.Shelves.Ref(chi.URLParam(r, "id"))), nil
	}))
	r.Get("/room/{id}", live.Page(func(r *http.Request) (templ.Component, error) { return room.Page(chi.URLParam(r, "id"), false), nil }))
	answer := func(do func(*http.Request) error) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			if err := do(r); err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
			}
		}
	}
	r.Post("/set", answer(func(r *http.Request) error {
		to, err := strconv.Atoi(r.FormValue("to"))
		if err != nil {
			return err
		}
		_, err = change.Ask(r.Context(), rt, change.Type().Ref(r.FormValue("id")), board.Change{What: r.FormValue("what"), To: to})
		return err
	}))
	r.Post("/sign-out", answer(func(r *http.Request) error {
		if err := os.WriteFile(filepath.Join(w.SignedOut, "user-"+r.FormValue("user")), nil, 0o600); err != nil {
			return err
		}
		return live.Revoke(r.Context(), actors.Revocation{Principal: r.FormValue("principal"), Session: r.FormValue("session")})
	}))
	r.Get("/hints", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, hints.received.Load()) })
	return r
}

func (w *wiring) open(ctx context.Context) (store.Store, error) {
	switch w.Database {
	case "sqlite":
		return sqlite.Open(ctx, w.Address, sqlite.Config{Synchronous: sqlite.UnsafeNormal})
	case "postgres":
		return postgres.Open(ctx, w.Address)
	}
	return mysql.Open(ctx, w.Address)
}

// openBus returns the process's bus. Its Bus is nil if there is none.
func (w *wiring) openBus(db store.Store) (b *lossyBus, err error) {
	b = &lossyBus{fault: w.Hints, seed: w.Seed}
	switch w.Bus {
	case "nats":
		b.Bus, err = nats.Open(w.viaProxy(natsURL()), nats.Config{Subject: w.Channel})
	case "redis":
		b.Bus, err = redis.Open(w.viaProxy(redisURL()), redis.Config{Channel: w.Channel})
	default:
		b.Bus = db.Traits().Bus
	}
	return b, err
}

func (w *wiring) viaProxy(address string) string {
	u, err := url.Parse(address)
	if err != nil || w.Proxy == "" {
		return address
	}
	u.Host = w.Proxy
	return u.String()
}

// process is a running process of a site.
type process struct {
	t    testing.TB
	cmd  *exec.Cmd
	addr string
	once sync.Once
}

// start starts a process. It returns when the process accepts connections.
func start(t testing.TB, w wiring) *process {
	t.Helper()
	if w.Hints == "shuffled" {
		w.Seed = seedtest.Seed(t)
	}
	text, err := json.Marshal(w)
	if err != nil {
		t.Fatal(err)
	}
	p := &process{t: t, cmd: exec.Command(os.Args[0])}
	p.cmd.Env = append(os.Environ(), variable+"="+string(text))
	p.cmd.Stderr = os.Stderr
	out, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.kill)
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("the process did not start: %v", err)
	}
	p.addr = strings.TrimSpace(line)
	return p
}

// kill ends the process without a chance to clean up.
func (p *process) kill() {
	p.once.Do(func() {
		p.cmd.Process.Kill()
		p.cmd.Wait()
	})
}

// hints returns how many hints about commits of other processes the process has received.
func (p *process) hints() int64 {
	p.t.Helper()
	resp, err := http.Get(p.url() + "/hints")
	if err != nil {
		p.t.Fatal(err)
	}
	defer resp.Body.Close()
	var n int64
	if _, err := fmt.Fscan(resp.Body, &n); err != nil {
		p.t.Fatal(err)
	}
	return n
}

func (p *process) url() string { return "http://" + p.addr }

// post sends a form. It tries again if the process that got it was killed.
func post(t testing.TB, site, path string, form url.Values) {
	t.Helper()
	failure := ""
	for range 50 {
		resp, err := http.PostForm(site+path, form)
		if err != nil {
			failure = err.Error()
			continue
		}
		text, _ := io.ReadAll(resp.Body)
		resp.Body.Close()
		if resp.StatusCode == http.StatusOK {
			return
		}
		failure = string(text)
	}
	t.Errorf("POST %s%s %v: %s", site, path, form, failure)
}

// set changes a shelf.
func set(t testing.TB, site, id, what string, to int) {
	t.Helper()
	post(t, site, "/set", url.Values{"id": {id}, "what": {what}, "to": {strconv.Itoa(to)}})
}
