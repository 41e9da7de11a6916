package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	goruntime "runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// trap is the state of an actor that panics as How specifies: "<place> <way>".
type trap struct {
	How string `json:"how"`
}

// panicAt panics or calls runtime.Goexit if how names this place.
func panicAt(how, place string) {
	switch way, _ := strings.CutPrefix(how, place+" "); way {
	case "panic":
		panic("caught\x00")
	case "nil":
		panic(nil)
	case "Goexit":
		goruntime.Goexit()
	}
}

func (s trap) MarshalJSON() ([]byte, error) {
	panicAt(s.How, "marshal")
	type plain trap
	return json.Marshal(plain(s))
}

type unreadable struct{ error }

func (u unreadable) Error() string { panicAt(u.error.Error(), "error text"); return "unreadable" }
func (u unreadable) As(any) bool   { panicAt(u.error.Error(), "error identity"); return false }

type traps struct {
	*actors.Type[trap]
	set      *actors.MessageType[trap, string, int]
	query    *actors.QueryType[trap, string, int]
	effect   *actors.EffectType[trap, string, string]
	received chan actors.Failed[string]
	failed   *actors.MessageType[trap, actors.Failed[string], actors.None]
}

// defineTraps defines a type whose code panics in the place that a message's input names.
func defineTraps() *traps {
	typ := actors.Define("trap", func() trap { return trap{} })
	x := &traps{Type: typ, received: make(chan actors.Failed[string], 10)}
	x.set = actors.Message[string, int](typ, "set")
	x.set.Handle(func(s *trap, t *actors.Turn[trap], how string) (int, error) {
		panicAt(how, "handler")
		if strings.HasPrefix(how, "error ") {
			return 0, unreadable{errors.New(how)}
		}
		if strings.HasPrefix(how, "effect ") {
			x.effect.Emit(t, how)
			return 1, nil
		}
		s.How = how
		return 1, nil
	})
	x.query = actors.QueryWith(typ, "query", func(_ trap, how string) (int, error) { panicAt(how, "query"); return 1, nil })
	actors.Observable(typ, "sight", func(s trap) int { panicAt(s.How, "observable"); return len(s.How) })
	x.effect = actors.Effect[string, string](typ, "work")
	x.failed = actors.Message[actors.Failed[string], actors.None](typ, "failed")
	x.failed.Handle(func(_ *trap, _ *actors.Turn[trap], f actors.Failed[string]) (actors.None, error) {
		x.received <- f
		return actors.None{}, nil
	})
	x.effect.Failed(x.failed)
	return x
}

// G18, D23: a panic or Goexit in actor code is one failed attempt. The caller gets an error, the actor's next message runs, and
// the only worker slot is freed.
func TestG18_PanicsAreFailedAttempts(t *testing.T) {
	for _, place := range []string{"handler", "query", "observable", "marshal", "error text", "error identity"} {
		for _, way := range []string{"panic", "nil", "Goexit"} {
			t.Run(place+" "+way, func(t *testing.T) {
				inTime(t, func(t *testing.T) {
					x := defineTraps()
					cfg := config(x)
					cfg.Workers, cfg.Attempts = 1, 1
					cfg.Effects = []actors.Executor{x.effect.By(func(context.Context, actors.EffectCall[string]) (string, error) { return "", nil })}
					db := openStore(t)
					rt := start(t, db, cfg)
					ask := func(how string) (err error) {
						if strings.HasPrefix(how, "query") {
							_, err = x.query.Ask(t.Context(), rt, x.Ref("a"), how)
						} else {
							_, err = x.set.Ask(t.Context(), rt, x.Ref("a"), how)
						}
						return err
					}
					for range 3 {
						as[*actors.MessageFailed](t, ask(place+" "+way))
						if err := ask("fine"); err != nil {
							t.Fatalf("the next message: %v", err)
						}
					}
					letters, err := db.DeadLetters(t.Context(), 10)
					if err != nil || len(letters) != 3 {
						t.Errorf("%d dead letters, %v; want 3", len(letters), err)
					}
				})
			})
		}
	}
}

func TestD23_PanicInAnEffectIsAFailedAttempt(t *testing.T) {
	for _, way := range []string{"panic", "nil", "Goexit"} {
		t.Run(way, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				x := defineTraps()
				cfg := config(x)
				cfg.EffectWorkers = 1
				x.effect.MaxAttempts(2)
				attempts := 0
				cfg.Effects = []actors.Executor{x.effect.By(func(_ context.Context, c actors.EffectCall[string]) (string, error) {
					attempts++
					panicAt(c.In, "effect")
					return "", nil
				})}
				rt := start(t, openStore(t), cfg)
				for i := range 2 {
					if _, err := x.set.Ask(t.Context(), rt, x.Ref("a"), "effect "+way); err != nil {
						t.Fatal(err)
					}
					pass(10 * time.Second)
					select {
					case f := <-x.received:
						if f.Attempts != 2 || f.Args != "effect "+way || f.Code != "failed" || f.Message != "" {
							t.Errorf("the actor received %+v", f)
						}
					default:
						t.Fatal("the actor received nothing")
					}
					if attempts != 2*(i+1) {
						t.Errorf("%d attempts, want %d", attempts, 2*(i+1))
					}
				}
			})
		})
	}
}

// D23, G10: a panic in a migration or hook counts no attempt. The caller gets an error, and the message waits.
func TestD23_PanicInSetupCostsNoAttempt(t *testing.T) {
	for _, place := range []string{"hook", "migration"} {
		for _, way := range []string{"panic", "nil", "Goexit"} {
			t.Run(place+" "+way, func(t *testing.T) {
				inTime(t, func(t *testing.T) {
					var wrong atomic.Bool
					wrong.Store(true)
					db := openStore(t)
					if place == "migration" {
						old := definePads(nil)
						rt := idle(t, db, config(old))
						old.ask(t, rt, "a", "old")
					}
					attempt := 0
					p := definePads(func(turn *actors.Turn[pad], _ *pad, _ string) error { attempt = turn.Attempt(); return nil })
					p.OnActivate(func(*pad, *actors.Activation) error {
						if wrong.Load() {
							panicAt("hook "+way, place)
						}
						return nil
					})
					if place == "migration" {
						p.Migrate(1, func(s json.RawMessage) (json.RawMessage, error) {
							if wrong.Load() {
								panicAt("migration "+way, place)
							}
							return s, nil
						})
					}
					cfg := config(p)
					cfg.Workers = 1
					rt := start(t, db, cfg)
					_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "new")
					failed := as[*actors.SetupFailed](t, err)
					as[*actors.Panicked](t, failed)
					wrong.Store(false)
					if n, err := p.write.Wait(t.Context(), rt, failed.Message); n == 0 || err != nil || attempt != 1 {
						t.Errorf("after the repair: %d, %v, at attempt %d; want the first", n, err, attempt)
					}
				})
			})
		}
	}
}

// D23: a policy that panics denies access. The panic appears only in the log.
func TestD23_PanicInAPolicyDeniesAccess(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		cfg := config(p)
		cfg.Policy.Message = func(context.Context, actors.Request) error { panic("no rules") }
		rt := start(t, openStore(t), cfg)
		_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "x")
		if !errors.Is(err, actors.ErrUnauthorized) || strings.Contains(err.Error(), "rules") {
			t.Errorf("got %v", err)
		}
	})
}

// D23: a deactivation hook that panics or is slow delays no other actor.
func TestD23_DeactivationHookDelaysNoOtherActor(t *testing.T) {
	for _, way := range []string{"panic", "Goexit", "slow"} {
		t.Run(way, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				p := definePads(nil)
				hooks := 0
				p.OnDeactivate(func(s *pad) {
					if !s.has("first") {
						return
					}
					hooks++
					if way == "slow" {
						time.Sleep(time.Minute)
					}
					panicAt("hook "+way, "hook")
				})
				cfg := config(p)
				cfg.Activations, cfg.Shutdown = 1, 2*time.Minute
				rt := start(t, openStore(t), cfg)
				p.ask(t, rt.Runtime, "a", "first")
				begun := time.Now()
				for i := range 3 {
					p.ask(t, rt.Runtime, fmt.Sprint(i), "second")
				}
				if took := time.Since(begun); took > 0 {
					t.Errorf("other actors waited %v for a hook", took)
				}
				pass(2 * time.Minute)
				if hooks != 1 {
					t.Errorf("the hook ran %d times, want once", hooks)
				}
			})
		})
	}
}
