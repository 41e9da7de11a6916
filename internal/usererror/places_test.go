package usererror_test

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type (
	none = actors.None
	turn = actors.Turn[counter]
)

type counter struct{ N int }

// key is the parameter of a live query.
type key int64

func (k key) Value() (driver.Value, error) {
	if k == 0 {
		panic("no key")
	}
	return int64(k), errorAt("key")
}

// faulty is the place that returns an error in the running test. All other places succeed.
var faulty struct {
	place string
	err   error
}

func errorAt(place string) error {
	if place == faulty.place {
		return faulty.err
	}
	return nil
}

var (
	counters = actors.Define("counter", func() counter { return counter{} })
	count    = actors.Shared(counters, "count", func(c counter) int { return c.N })
	read     = actors.QueryWith(counters, "read", func(counter, none) (none, error) { return none{}, errorAt("query") })
	save     = actors.CommitAction(counters, "save", func(context.Context, *sql.Tx, actors.Committing[none]) (none, error) {
		return none{}, errorAt("commit action")
	})
	call     = actors.Effect[none, none](counters, "call")
	stream   = actors.Effect[none, none](counters, "stream")
	progress = actors.Reports(stream, "progress", func(*counter, *turn, actors.Reported[none, int]) error { return errorAt("handler of reports") })
	process  = actors.Workflow[none, none](counters, "process")
	mail     = actors.Job[none]("mail")
	rows     = livequery.New("rows", func(context.Context, *sql.Tx, key) (int, error) { return 0, errorAt("live query") }, "notes").Key("notes", "id")
	form     = views.DefineForm[struct{}]("form")

	add = actors.BareCommand(counters, "add", func(c *counter, t *turn) error {
		c.N++
		save.Stage(t, none{})
		call.Emit(t, none{})
		stream.Emit(t, none{})
		mail.Emit(t, none{})
		return errorAt("handler")
	})

	countView = views.Component1("count", count, func(n int) templ.Component {
		return templ.Raw("<p></p>", errorAt(fmt.Sprint("component at ", n)))
	})
	rowsView = views.Component1("rows", rows, func(int) templ.Component { return templ.Raw("<p></p>") })
)

func init() {
	counters.OnActivate(func(*counter, *actors.Activation) error { return errorAt("activation") })
	process.Handle(func(_ *counter, run *actors.Run[counter], _ none) (none, error) {
		run.OnFailure(func(error) error { return errorAt("compensation") })
		if err := errorAt("start of a workflow"); err != nil {
			return none{}, err
		}
		if err := run.Sleep("pause", time.Second); err != nil {
			return none{}, err
		}
		if faulty.place == "compensation" {
			return none{}, errors.New("undo it")
		}
		return none{}, errorAt("end of a workflow")
	})
}

// Each place fails with each broken error. The process goes on, and the log names the error's type and the fix.
func TestD23_BrokenErrorIsAFailureThatNamesItsFix(t *testing.T) {
	for place, use := range map[string]func(*app){
		"job": (*app).add, "effect": (*app).add, "effect with reports": (*app).add, "handler of reports": (*app).add,
		"handler": (*app).add, "commit action": (*app).add, "activation": (*app).add, "rule": (*app).add, "query": (*app).query,
		"start of a workflow": (*app).run, "end of a workflow": (*app).run, "compensation": (*app).run,
		"page": (*app).load, "live query": (*app).load, "key": (*app).load, "component at 0": (*app).load, "file": (*app).download,
		"component at 1": (*app).follow, "middleware": (*app).follow,
		"target": (*app).submit, "fill": (*app).submit, "Write": (*app).submit, "Handle": (*app).submit, "check": (*app).validate,
	} {
		for name, broken := range brokenErrors {
			t.Run(place+"/"+name, func(t *testing.T) {
				faulty.place, faulty.err = place, broken.err
				synctest.Test(t, func(t *testing.T) {
					a := newApp(t)
					use(a)
					time.Sleep(2 * time.Second)
					if log := a.log.String(); !strings.Contains(log, broken.want) {
						t.Errorf("the log lacks %q:\n%s", broken.want, log)
					}
				})
			})
		}
	}
}

// The hub reads the queries of open pages on its own goroutines.
func TestD23_PanicOfAKeyFailsItsLiveQuery(t *testing.T) {
	faulty.place = ""
	_, err := newApp(t).rt.ReadQuery(t.Context(), actors.Address{Type: rows.Name(), ID: rows.With(0).ID()})
	if p, ok := errors.AsType[*actors.Panicked](err); !ok || p.Value != "no key" {
		t.Errorf("got %v, want the panic", err)
	}
}

// app has every place in which an application returns an error.
type app struct {
	t      *testing.T
	rt     *runtimetest.Runtime
	live   *web.Live
	router *chi.Mux
	log    lockedText
}

func newApp(t *testing.T) *app {
	a := &app{t: t, router: chi.NewRouter()}
	logger := slog.New(slog.NewTextHandler(&a.log, nil))
	policy := actors.InsecureAllowAll()
	policy.Message = func(context.Context, actors.Request) error { return errorAt("rule") }
	a.rt = runtimetest.OpenConfig(t, runtime.Config{
		Types: []actors.AnyType{counters, rows}, Policy: policy, Logger: logger,
		Jobs: []actors.JobExecutor{mail.By(func(context.Context, actors.JobCall[none]) error { return errorAt("job") })},
		Effects: []actors.Executor{
			call.By(func(context.Context, actors.EffectCall[none]) (none, error) { return none{}, errorAt("effect") }),
			stream.By(func(ctx context.Context, _ actors.EffectCall[none]) (none, error) {
				_ = progress.Report(ctx, 1) // its error ends the attempt anyway
				return none{}, errorAt("effect with reports")
			}),
		},
	})
	err := a.rt.DB.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE notes (id INTEGER)")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	middleware := func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
		return func(ctx context.Context, r actors.Request) error {
			if err := errorAt("middleware"); err != nil {
				return err
			}
			return next(ctx, r)
		}
	}
	a.live, err = web.New(a.rt, web.Config{Logger: logger, Subscribe: []realtime.Middleware{middleware}, Files: files.Dir(t.TempDir())})
	if err != nil {
		t.Fatal(err)
	}
	a.addRoutes()
	return a
}

func (a *app) addRoutes() {
	within := func(object, content templ.Component) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return object.Render(templ.WithChildren(ctx, content), w)
		})
	}
	page := templ.Join(views.Script(), within(views.Object(counters.Ref("a")), countView), within(views.Object(rows.With(1)), rowsView))
	answer := web.Answer{Stay: true, Check: web.CheckWith(func(*http.Request, struct{}, *actors.Problems) error { return errorAt("check") })}
	target := func(*http.Request) (actors.Ref[counter], error) { return counters.Ref("a"), errorAt("target") }
	fill := func(*http.Request, *struct{}) error { return errorAt("fill") }
	write := func(*http.Request, *sql.Tx, struct{}) error { return errorAt("Write") }
	handle := func(http.ResponseWriter, *http.Request, struct{}) error { return errorAt("Handle") }

	a.live.Mount(a.router)
	a.router.Get("/", a.live.Page(func(*http.Request) (templ.Component, error) { return page, errorAt("page") }))
	a.router.Get("/file", a.live.File(func(*http.Request) (actors.File, error) { return actors.File{}, errorAt("file") }))
	a.router.Post("/action", web.Action(a.live, add, target, web.Answer{Stay: true}))
	a.router.Post("/write", web.WriteCommand(a.live, form, write, answer, fill))
	a.router.Post("/handle", web.HandleCommand(a.live, form, handle, answer))
}

func (a *app) add() { _, _ = add.Tell(a.t.Context(), a.rt, counters.Ref("a")) } // the log has the failure

func (a *app) run() { _, _ = process.Tell(a.t.Context(), a.rt, counters.Ref("a"), none{}) }

func (a *app) query() {
	_, err := read.Ask(a.t.Context(), a.rt, counters.Ref("a"), none{})
	_, _ = fmt.Fprint(&a.log, err) // only the caller gets it
}

func (a *app) load()     { a.request(http.MethodGet, "/", "") }
func (a *app) download() { a.request(http.MethodGet, "/file", "") }
func (a *app) validate() { a.request(http.MethodPost, "/handle", "application/x-lockstep-check") }

func (a *app) submit() {
	for _, path := range []string{"/action", "/write", "/handle"} {
		a.request(http.MethodPost, path, "application/x-www-form-urlencoded")
	}
}

func (a *app) follow() {
	webtest.Serve(a.t, a.live, a.router).Visitor().Get("/")
	a.add()
}

func (a *app) request(method, path, contentType string) {
	r := httptest.NewRequestWithContext(a.t.Context(), method, path, nil)
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Origin", "http://"+r.Host)
	a.router.ServeHTTP(httptest.NewRecorder(), r)
}

// lockedText is a strings.Builder for several goroutines.
type lockedText struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lockedText) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *lockedText) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}
