package field

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// retriesUntilKill is how many dead letters a doomed process retries. It is no multiple of a step.
const retriesUntilKill = 13

// doomed is a store that kills its process before it pauses an actor, or after retriesUntilKill retries.
type doomed struct {
	store.Store
	retried atomic.Int64
}

func killSelf() {
	fmt.Println("killed")
	_ = must(os.FindProcess(os.Getpid())).Kill()
	time.Sleep(time.Hour)
}

func (s *doomed) Pause(context.Context, store.Key, bool) (store.Outcome, error) {
	killSelf()
	return "", nil
}

func (s *doomed) Retry(ctx context.Context, id, newID string, mailboxCap int) (store.Message, store.Outcome, error) {
	m, outcome, err := s.Store.Retry(ctx, id, newID, mailboxCap)
	if outcome == store.Done && s.retried.Add(1) == retriesUntilKill {
		killSelf()
	}
	return m, outcome, err
}

// defineNotes returns the message of an actor that keeps lines, and a configuration in which kills use up no message's attempts.
func defineNotes(broken bool) (*actors.MessageType[order, string, int], runtime.Config) {
	typ := actors.Define("notes", func() order { return order{} })
	add := actors.Message[string, int](typ, "add")
	add.Handle(func(o *order, _ *actors.Turn[order], line string) (int, error) {
		if broken {
			return 0, actors.Permanent(errors.New("broken"))
		}
		o.Lines = append(o.Lines, line)
		return len(o.Lines), nil
	})
	cfg := shortLeaseConfig(typ)
	cfg.Attempts, cfg.Lease, cfg.Stale, cfg.Logger = 1000, time.Second, time.Second, slog.New(slog.DiscardHandler)
	return add, cfg
}

// onDoomed returns a role that calls f with a runtime on a doomed store.
func onDoomed(f func(context.Context, *runtime.Runtime) error) func(*database, string) error {
	return func(d *database, address string) error {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
		defer cancel()
		_, cfg := defineNotes(false)
		return f(ctx, must(runtime.Open(ctx, &doomed{Store: must(d.open(ctx, address))}, cfg)))
	}
}

func runActors(ctx context.Context, rt *runtime.Runtime) error { return rt.Run(ctx) }

func pauseAsMara(ctx context.Context, rt *runtime.Runtime) error {
	_, err := rt.Admin().Pause(runtime.WithOperator(ctx, runtime.Operator{Name: "mara"}), actors.Address{Type: "notes", ID: "a"})
	return err
}

func TestO6_KillBetweenEntryAndActionLeavesAnUnknownOutcome(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		if output := b.process(t, "pause").readLine(); output != "killed" {
			t.Fatal(output)
		}
		_, cfg := defineNotes(false)
		log := must(start(t, b, cfg).Admin().Audit(t.Context(), runtime.AuditSelection{}))
		if len(log) != 1 || log[0].Operator != "mara" || log[0].ResourceID != "notes/a" || log[0].Outcome != runtime.AuditUnknown {
			t.Errorf("audit log: %+v", log)
		}
	})
}

func TestO9_RetryOfManyKeepsOrderThroughKills(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		t.Parallel() // it mostly waits
		kills := size(t, "processes killed", 3, 30)
		letters, lines := (kills+1)*retriesUntilKill, map[string][]string{}
		add, cfg := defineNotes(true)
		broken := start(t, b, cfg)
		for i := range letters {
			id := fmt.Sprint(i % 3)
			lines[id] = append(lines[id], fmt.Sprint(i))
			must(add.Tell(t.Context(), broken, add.Type().Ref(id), fmt.Sprint(i)))
		}
		b.waitUntilDrained(t, time.Minute)
		broken.end(t)

		operator := must(runtime.Open(t.Context(), broken.db, cfg))
		retry := must(operator.Admin().StartRetry(t.Context(), runtime.RetryPlan{PerSecond: 25}))
		operator.Close()
		for range kills {
			if output := b.process(t, "work").readLine(); output != "killed" {
				t.Fatal(output)
			}
		}
		add, cfg = defineNotes(false)
		last := start(t, b, cfg)
		b.waitUntilDrained(t, time.Minute)
		if r, _, err := last.Admin().BulkRetry(t.Context(), retry.ID); err != nil || r.Status != runtime.BulkDone || r.Retried != letters {
			t.Errorf("%+v, %v, want %d retried", r, err, letters)
		}
		for id, want := range lines {
			if got := must(add.Type().Ref(id).Snapshot(t.Context(), last)).Lines; !slices.Equal(got, want) {
				t.Errorf("%s has %q, want %q", id, got, want)
			}
		}
	})
}
