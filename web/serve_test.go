package web_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// server is a running ServeListener.
type server struct {
	addr  string
	stop  context.CancelFunc
	ended chan error
}

func start(t *testing.T, live *web.Live, h http.Handler) *server {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	s := &server{ln.Addr().String(), stop, make(chan error, 1)}
	go func() { s.ended <- live.ServeListener(ctx, ln, h) }()
	return s
}

func (s *server) wait(t *testing.T) error {
	t.Helper()
	select {
	case err := <-s.ended:
		return err
	case <-time.After(20 * time.Second):
		t.Fatal("ServeListener does not return")
		return nil
	}
}

// New connections are refused first. Then requests finish while actors still handle messages and pages are connected. At the end,
// pages are asked to reconnect, and the runtime stops.
func TestServeStopsItsPartsInOrder(t *testing.T) {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	rt, err := runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{fixture.Carts, fixture.Stocks}, Policy: actors.InsecureAllowAll()})
	if err != nil {
		t.Fatal(err)
	}
	defer rt.Close()
	live := newLive(t, rt)
	r := shop(live)
	begun, release := make(chan struct{}), make(chan struct{})
	var page *webtest.Page
	r.Get("/slow", func(w http.ResponseWriter, r *http.Request) {
		close(begun)
		<-release
		n, err := fixture.Add.Ask(r.Context(), rt, fixture.Carts.Ref("cart-of-ada"), fixture.AddItem{SKU: "mug", Qty: 2})
		if err != nil || n != 2 || !rt.Ready() || page.Status() != "connected" {
			t.Errorf("a request while the server stops: %d, %v; the runtime is ready: %v, the page is %s", n, err, rt.Ready(), page.Status())
		}
		io.WriteString(w, "finished")
	})
	s := start(t, live, r)
	base := "http://" + s.addr
	page = visitor(webtest.At(t, base), ada).Get("/cart")
	slow := make(chan string, 1)
	go func() { slow <- fetch(t, base+"/slow", nil) }()
	<-begun
	s.stop()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(5 * time.Millisecond) {
		c, err := net.Dial("tcp", s.addr)
		if err != nil {
			break
		}
		c.Close()
		if time.Now().After(deadline) {
			t.Fatal("the server still accepts connections")
		}
	}
	close(release)
	if text := <-slow; text != "finished" {
		t.Errorf("the unfinished request got %q", text)
	}
	if err := s.wait(t); err != nil {
		t.Errorf("Serve: %v", err)
	}
	page.Wait("[data-ls-status=reconnecting]")
	if rt.Ready() {
		t.Error("the runtime still runs")
	}
	if c := cartOf(t, rt, "ada"); c.Lines["mug"] != 2 {
		t.Errorf("the last turn is lost: %+v", c)
	}
}

func TestServeCancelsRequestsAfterTheShutdownTime(t *testing.T) {
	rt := newFake(fixture.Carts)
	live := newLive(t, rt, func(c *web.Config) { c.Shutdown = 50 * time.Millisecond })
	r := shop(live)
	begun := make(chan struct{})
	cancelled := make(chan struct{})
	r.Get("/hangs", func(w http.ResponseWriter, r *http.Request) {
		close(begun)
		<-r.Context().Done()
		close(cancelled)
	})
	s := start(t, live, r)
	go http.Get("http://" + s.addr + "/hangs")
	<-begun
	s.stop()
	if err := s.wait(t); err == nil || !strings.Contains(err.Error(), "requests were cut off after 50ms") {
		t.Errorf("Serve: %v", err)
	}
	<-cancelled
	if !rt.drained {
		t.Error("the runtime was not stopped")
	}
}

// stoppedRuntime is a runtime whose Run returns at once.
type stoppedRuntime struct {
	*fakeRuntime
	err error
}

func (e stoppedRuntime) Run(context.Context) error { return e.err }

func TestServeReturnsIfAPartFails(t *testing.T) {
	broken := errors.New("no database")
	s := start(t, newLive(t, stoppedRuntime{newFake(fixture.Carts), broken}), http.NotFoundHandler())
	if err := s.wait(t); !errors.Is(err, broken) {
		t.Errorf("a runtime that fails: %v", err)
	}
	s = start(t, newLive(t, stoppedRuntime{newFake(fixture.Carts), nil}), http.NotFoundHandler())
	if err := s.wait(t); err == nil || !strings.Contains(err.Error(), "the runtime stopped unexpectedly") {
		t.Errorf("a runtime that stops: %v", err)
	}
	rt := newFake(fixture.Carts)
	live := newLive(t, rt)
	if err := live.Serve(t.Context(), "256.0.0.1:0", http.NotFoundHandler()); err == nil || rt.Ready() {
		t.Errorf("an invalid address: %v; the runtime was started: %v", err, rt.Ready())
	}
}
