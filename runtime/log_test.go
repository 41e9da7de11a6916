package runtime_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// entry is one entry of a log.
type entry map[string]any

// logged configures a logger and returns a function that reads its entries at Info and above, once nothing is running.
func logged(cfg *runtime.Config) (read func(t *testing.T) []entry) {
	var text bytes.Buffer
	cfg.Logger = slog.New(slog.NewJSONHandler(&text, nil))
	return func(t *testing.T) (entries []entry) {
		t.Helper()
		settle()
		for dec := json.NewDecoder(&text); dec.More(); {
			var e entry
			if err := dec.Decode(&e); err != nil {
				t.Fatal(err)
			}
			entries = append(entries, e)
		}
		return entries
	}
}

// expect compares the fields of an entry.
func (e entry) expect(t *testing.T, want entry) {
	t.Helper()
	for key, value := range want {
		if e[key] != value {
			t.Errorf("the log has %s=%v, want %v, in %v", key, e[key], value, e)
		}
	}
}

// secret is in what must not be logged: arguments, state and ids.
const secret = "3133731337" // long enough not to occur in a time or an id by chance

// vault is a state that holds a secret. Fails names the place where the actor's code fails.
type vault struct {
	Secret string `json:"secret"`
	Fails  string `json:"fails"`
}

type deposit struct {
	Secret string `json:"secret"`
	Fails  string `json:"fails"` // where
	How    string `json:"how"`   // "error" or "panic"
}

func failHere(how string) error {
	if how == "panic" {
		panic("out of ink")
	}
	return errors.New("out of ink")
}

func TestFailedAttemptsAreLoggedWithTextAndStack(t *testing.T) {
	for _, c := range []struct{ fails, how, event string }{
		{"handler", "error", "turn"},
		{"handler", "panic", "turn"},
		{"query", "panic", "turn"},
		{"observable", "panic", "turn"},
		{"action", "error", "turn"},
		{"action", "panic", "turn"},
		{"effect", "error", "effect"},
		{"effect", "panic", "effect"},
	} {
		t.Run(c.fails+" "+c.how, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				vaults := actors.Define("vault", func() vault { return vault{} })
				put := actors.Message[deposit, actors.None](vaults, "put")
				ledger := action(t, vaults, "ledger", func(_ context.Context, _ appTx, a actors.Committing[deposit]) error { return failHere(a.In.How) })
				courier := actors.Effect[deposit, string](vaults, "courier")
				courier.MaxAttempts(2)
				put.Handle(func(v *vault, t *actors.Turn[vault], in deposit) (actors.None, error) {
					v.Secret, v.Fails = in.Secret, in.Fails
					switch in.Fails {
					case "handler":
						return actors.None{}, failHere(in.How)
					case "action":
						ledger.Stage(t, in)
					case "effect":
						courier.Emit(t, in)
					}
					return actors.None{}, nil
				})
				look := actors.QueryWith(vaults, "look", func(_ vault, in deposit) (int, error) { return 0, failHere(in.How) })
				actors.Observable(vaults, "sight", func(v vault) int {
					if v.Fails == "observable" {
						failHere("panic")
					}
					return 0
				})
				cfg := config(vaults)
				cfg.Attempts = 2
				cfg.Effects = []actors.Executor{courier.By(func(_ context.Context, e actors.EffectCall[deposit]) (string, error) {
					return "", failHere(e.In.How)
				})}
				read := logged(&cfg)
				rt := start(t, openStore(t), cfg)

				in := deposit{Secret: secret, Fails: c.fails, How: c.how}
				operation := "put"
				if c.fails == "query" {
					operation = "look"
					_, _ = look.Ask(t.Context(), rt, vaults.Ref(secret), in)
				} else {
					_, _ = put.Ask(t.Context(), rt, vaults.Ref(secret), in)
				}
				pass(10 * time.Second)

				entries := read(t)
				if len(entries) != 2 {
					t.Fatalf("the log has %d entries for two attempts: %v", len(entries), entries)
				}
				for i, e := range entries {
					want := entry{"event": c.event + ".retried", "type": "vault", "attempt": float64(i + 1), "error": "out of ink"}
					if i == 1 {
						want["event"] = c.event + ".failed"
					}
					if c.event == "turn" {
						want["operation"] = operation
					} else {
						want["effect"] = "courier"
					}
					if c.fails == "action" {
						want["action"] = "ledger"
					}
					if c.how == "panic" {
						want["error"] = "panic: out of ink"
						if c.fails == "observable" {
							want["error"] = "observable sight: panic: out of ink"
						}
						if stack, _ := e["stack"].(string); !strings.Contains(strings.SplitN(stack, "\n", 2)[0], "failHere") {
							t.Errorf("the stack does not start where it panicked:\n%s", stack)
						}
					}
					e.expect(t, want)
					if _, retried := e["in"]; retried != (i == 0) {
						t.Errorf("attempt %d is retried in %v", i+1, e["in"])
					}
					if text, _ := json.Marshal(e); bytes.Contains(text, []byte(secret)) {
						t.Errorf("the log has an id, arguments or state: %s", text)
					}
				}
			})
		})
	}
}

func TestPanicsOutsideOfTurnsAreLogged(t *testing.T) {
	for event, arrange := range map[string]func(cfg *runtime.Config, p *pads){
		"activation.failed": func(_ *runtime.Config, p *pads) {
			p.OnActivate(func(*pad, *actors.Activation) error { return failHere("panic") })
		},
		"activation.hook_failed": func(cfg *runtime.Config, p *pads) {
			cfg.Idle = -1
			p.OnDeactivate(func(*pad) { failHere("panic") })
		},
		"policy.panicked": func(cfg *runtime.Config, _ *pads) {
			cfg.Policy.Message = func(context.Context, actors.Request) error { return failHere("panic") }
		},
	} {
		t.Run(event, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				p := definePads(nil)
				cfg := config(p)
				arrange(&cfg, p)
				read := logged(&cfg)
				rt := start(t, openStore(t), cfg)
				_, _ = p.write.Ask(t.Context(), rt, p.Ref("a"), "x")
				entries := read(t)
				if len(entries) == 0 {
					t.Fatal("the log is empty")
				}
				entries[0].expect(t, entry{"event": event, "type": "pad", "error": "panic: out of ink"})
				if stack, _ := entries[0]["stack"].(string); !strings.Contains(stack, "failHere") {
					t.Errorf("no stack in %v", entries[0])
				}
			})
		})
	}
}

func TestPanicsOfConfigFunctionsAreLoggedOnce(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		p := definePads(func(t *actors.Turn[pad], _ *pad, _ string) error {
			if t.Attempt() < 3 {
				return errors.New("not yet")
			}
			return nil
		})
		cfg := config(p)
		cfg.Events = func(context.Context, runtime.Event) { failHere("panic") }
		cfg.Backoff = func(int) time.Duration { failHere("panic"); return 0 }
		cfg.AskTimeout = time.Hour
		read := logged(&cfg)
		rt := start(t, openStore(t), cfg)
		p.ask(t, rt.Runtime, "a", "x")
		count := map[any]int{}
		for _, e := range read(t) {
			if e["event"] == nil {
				count[e["msg"]]++
				e.expect(t, entry{"level": "ERROR", "error": "panic: out of ink"})
			}
		}
		if count["Config.Events panicked; this is logged once"] != 1 || count["Config.Backoff panicked; this is logged once"] != 1 {
			t.Errorf("logged %v", count)
		}
	})
}

func TestRejectedMessagesAreNotLogged(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		p := definePads(func(*actors.Turn[pad], *pad, string) error { return actors.Reject("sold_out", "Sold out.") })
		cfg := config(p)
		read := logged(&cfg)
		rt := start(t, openStore(t), cfg)
		_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "x")
		as[*actors.Rejected](t, err)
		if entries := read(t); len(entries) > 0 {
			t.Errorf("the log has %v", entries)
		}
	})
}

func TestDeniedAccessIsLogged(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		p := definePads(nil)
		cfg := rarePolling(config(p))
		cfg.Policy = actors.Policy{Query: func(context.Context, actors.Request) error { return errors.New(secret + " may not") }}
		read := logged(&cfg)
		rt := start(t, openStore(t), cfg)
		try := func(times int) {
			for range times {
				_, err := p.write.Ask(t.Context(), rt, p.Ref(secret), "x")
				expectIs(t, "a missing policy", err, actors.ErrUnauthorized)
				_, err = p.count.Ask(t.Context(), rt, p.Ref(secret))
				expectIs(t, "a policy that refuses", err, actors.ErrUnauthorized)
			}
		}
		expect := func(when string, count float64) {
			t.Helper()
			entries := read(t)
			if len(entries) != 2 {
				t.Fatalf("%s the log has %d entries, want one for each kind: %v", when, len(entries), entries)
			}
			entries[0].expect(t, entry{"level": "WARN", "event": "policy.missing", "policy": "Message", "type": "pad", "operation": "write", "count": count})
			entries[1].expect(t, entry{"level": "INFO", "event": "policy.refused", "policy": "Query", "type": "pad", "operation": "count", "count": count})
			if text, _ := json.Marshal(entries); bytes.Contains(text, []byte(secret)) {
				t.Errorf("the log has an id or the policy's error: %s", text)
			}
		}
		try(100)
		expect("at first", 1)
		pass(10 * time.Minute)
		try(100)
		expect("ten minutes later", 100)
	})
}

func TestNilLoggerIsTheDefault(t *testing.T) {
	var text bytes.Buffer
	before, out, flags := slog.Default(), log.Writer(), log.Flags()
	slog.SetDefault(slog.New(slog.NewTextHandler(&text, nil)))
	t.Cleanup(func() {
		slog.SetDefault(before)
		log.SetOutput(out) // which SetDefault changed
		log.SetFlags(flags)
	})
	inTimeOn(t, inSQLite, func(t *testing.T) {
		p := definePads(func(*actors.Turn[pad], *pad, string) error { return actors.Permanent(errors.New("out of ink")) })
		cfg := config(p)
		cfg.Logger = nil
		rt := start(t, openStore(t), cfg)
		_, err := p.write.Ask(t.Context(), rt, p.Ref("a"), "x")
		as[*actors.MessageFailed](t, err)
		settle()
		if !strings.Contains(text.String(), "out of ink") {
			t.Errorf("the default logger got %q", text.String())
		}
	})
}
