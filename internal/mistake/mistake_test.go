package mistake_test

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// These tests are about a deployed program. Those of "lockstep dev" are in its package.

type room struct{ Topic string }

var (
	rooms  = actors.Define("room", func() room { return room{} })
	weeks  = actors.Define("week", func() room { return room{} }) // in no runtime
	mail   = actors.Job[string]("mail")                           // in no runtime
	invite = actors.Bare(rooms, "invite")
	topic  = actors.Observable(rooms, "topic", func(r room) string { return r.Topic })
	secret = views.Component1("secret", topic, func(string) templ.Component { return templ.Raw("<p>secret</p>") })
	_      = secret.Readers(func(context.Context, string) error { return actors.ErrUnauthorized })
)

func init() {
	invite.Handle(func(_ *room, t *actors.Turn[room]) error {
		mail.Emit(t, "")
		return nil
	})
}

type program struct {
	rt      *runtime.Runtime
	live    *web.Live
	logFile string
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func open(t *testing.T) program {
	file := must(os.Create(filepath.Join(t.TempDir(), "log")))
	log := slog.New(slog.NewTextHandler(file, &slog.HandlerOptions{Level: slog.LevelWarn}))
	db := must(sqlite.Open(t.Context(), ":memory:"))
	rt := must(runtime.Open(t.Context(), db, runtime.Config{Policy: actors.Rules(rooms.Public(), invite.Public()), Logger: log}))
	t.Cleanup(func() { _, _, _ = rt.Close(), db.Close(), file.Close() })
	return program{rt, must(web.New(rt, web.Config{Logger: log, Build: "test"})), file.Name()}
}

// serve runs the program, and returns its URL.
func (p program) serve(t *testing.T, router http.Handler) string {
	ln, done := must(net.Listen("tcp", "127.0.0.1:0")), make(chan error)
	go func() { done <- p.live.ServeListener(t.Context(), ln, router) }()
	t.Cleanup(func() { <-done })
	return "http://" + ln.Addr().String()
}

func (p program) render(ref actors.Ref[room], content templ.Component) string {
	w := httptest.NewRecorder()
	p.live.Render(w, httptest.NewRequest(http.MethodGet, "/", nil), http.StatusOK, templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(ref).Render(templ.WithChildren(ctx, content), w)
	}))
	return w.Body.String()
}

func (p program) log() string { return string(must(os.ReadFile(p.logFile))) }

func (p program) expectOnce(t *testing.T, text string) {
	t.Helper()
	_, after, _ := strings.Cut(p.log(), text)
	if line, _, _ := strings.Cut(after, "\n"); !strings.Contains(line, "mistake_test.go:") || strings.Contains(after, text) {
		t.Errorf("want %q once, with a line of this file, in:\n%s", text, p.log())
	}
}

func TestProgramLogsEachMistakeOnceAndShowsVisitorsNothing(t *testing.T) {
	p := open(t)
	url := p.serve(t, http.NotFoundHandler())
	for range 2 {
		if pages := p.render(weeks.Ref("a"), templ.NopComponent) + p.render(rooms.Ref("a"), secret); strings.Contains(pages, "add it to") {
			t.Errorf("the visitor sees %s", pages)
		}
		if err := invite.Ask(t.Context(), p.rt, rooms.Ref("a")); err == nil {
			t.Error("the turn has emitted a job that is not registered")
		}
		_ = must(http.Get(url + "/lockstep/static/" + static.Digest() + "/lockstep.js")).Body.Close()
	}
	for _, text := range []string{"an actor type is not registered: add a rule like Weeks.Readers", "a rule is in no policy", "a job is not registered", "call live.Mount"} {
		p.expectOnce(t, text)
	}
}

func TestProgramMayLeaveTypesJobsAndTheHubToOtherProcesses(t *testing.T) {
	p := open(t)
	p.serve(t, http.NotFoundHandler())
	rooms.Public() // an equal rule is in the policy
	p.render(rooms.Ref("a"), views.Script())
	p.render(rooms.Ref("a"), templ.Raw("<header>A fragment needs no script.</header>"))
	if p.log() != "" {
		t.Errorf("the log has:\n%s", p.log())
	}
}

func TestProgramLogsAMissingRunOnlyIfPagesKeepTrying(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := open(t)
		for second := range 5 {
			p.live.Handler().ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodHead, "/poll", nil))
			if second == 1 && p.log() != "" {
				t.Errorf("during the start, the log has:\n%s", p.log())
			}
			time.Sleep(time.Second)
		}
		p.expectOnce(t, "live.Run is not running")
	})
}
