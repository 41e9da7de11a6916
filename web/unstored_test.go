package web_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path/filepath"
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

type till struct{ Sum int }

var (
	tills  = actors.Define("till", func() till { return till{} })
	ringUp = actors.Message[int, int](tills, "ring_up")
)

func init() {
	ringUp.Handle(func(s *till, _ *actors.Turn[till], amount int) (int, error) {
		s.Sum += amount
		return s.Sum, nil
	})
}

func theTill(*http.Request) (actors.Ref[till], error) { return tills.Ref("1"), nil }

// outage is how the flushes of a store fail.
type outage struct {
	after   time.Duration
	err     error
	written bool // the flush is committed nevertheless
}

// failingStore fails all flushes while it has an outage.
type failingStore struct {
	store.Store
	outage atomic.Pointer[outage]
}

func (s *failingStore) Flush(ctx context.Context, f *store.Flush) error {
	o := s.outage.Load()
	if o == nil {
		return s.Store.Flush(ctx, f)
	}
	time.Sleep(o.after)
	if o.written {
		return s.Store.Flush(ctx, f)
	}
	return o.err
}

// runTills runs a runtime on a store that can fail, until the test ends.
func runTills(t *testing.T) (*runtime.Runtime, *failingStore) {
	t.Helper()
	db, err := sqlite.Open(t.Context(), filepath.Join(t.TempDir(), "tills.db"))
	if err != nil {
		t.Fatal(err)
	}
	s := &failingStore{Store: db}
	rt, err := runtime.Open(t.Context(), s, runtime.Config{Types: []actors.AnyType{tills}, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- rt.Run(t.Context()) }()
	t.Cleanup(func() {
		if err := errors.Join(<-ended, rt.Close(), db.Close()); err != nil {
			t.Error(err)
		}
	})
	synctest.Wait()
	return rt, s
}

// formSenders are the headers of a browser without JavaScript, of the library's script, and of a program.
var formSenders = map[string]header{"browser": nil, "script": {"Lockstep-Action": "1"}, "program": {"Accept": "application/json"}}

func TestG21_FormThatMayNotBeStoredGets503AndCountsOnceWhenItIsSentAgain(t *testing.T) {
	for name, o := range map[string]*outage{
		"held lock":      {after: 8 * time.Second, err: store.ErrTransient},
		"slow commit":    {after: 8 * time.Second, written: true},
		"full disk":      {err: store.ErrNotWritable},
		"stopped server": {err: store.ErrTransient},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				rt, db := runTills(t)
				action := web.Action(newLive(t, rt), ringUp, theTill, web.Answer{Next: "/thanks"})
				for sender, headers := range formSenders {
					form := "value=5&_ls_key=" + sender
					db.outage.Store(o)
					if w := post(t, action, "/", form, headers); w.Code != http.StatusServiceUnavailable || w.Header().Get("Retry-After") == "" {
						t.Errorf("the %s got %d and %v during the outage, want 503 with Retry-After", sender, w.Code, w.Header())
					}
					db.outage.Store(nil)
					time.Sleep(time.Minute)
					if w := post(t, action, "/", form, headers); w.Code != http.StatusOK && w.Code != http.StatusSeeOther {
						t.Errorf("the %s got %d after the outage", sender, w.Code)
					}
				}
				if s, err := tills.Ref("1").Snapshot(t.Context(), rt); s.Sum != 15 || err != nil {
					t.Errorf("three forms of 5 add up to %d, %v", s.Sum, err)
				}
			})
		})
	}
}

// A target, a fill function or a policy can ask another actor. If that call times out, the message of the form was never sent.
func TestTimeoutOfAnotherCallDoesNotAcceptAForm(t *testing.T) {
	late := fmt.Errorf("look up the customer: %w", &actors.AskTimeout{For: "running", Cause: context.DeadlineExceeded})
	rt := newFake(tills)
	live, answer := newLive(t, rt), web.Answer{Next: "/thanks"}
	undecided := newFake(tills)
	undecided.refuse = func(context.Context, actors.Request) error {
		return errors.Join(actors.ErrUnauthorized, actors.ErrUndecided, late)
	}
	for name, action := range map[string]http.Handler{
		"target": web.Action(live, ringUp, func(*http.Request) (actors.Ref[till], error) { return actors.Ref[till]{}, late }, answer),
		"fill":   web.Action(live, ringUp, theTill, answer, func(*http.Request, *int) error { return late }),
		"policy": web.Action(newLive(t, undecided), ringUp, theTill, answer),
	} {
		for sender, headers := range formSenders {
			if w := post(t, action, "/", "value=5", headers); w.Code != http.StatusServiceUnavailable {
				t.Errorf("after a timeout in the %s, the %s got %d, want 503", name, sender, w.Code)
			}
		}
	}
}
