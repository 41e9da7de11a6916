package admin_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// The arguments of payments. No command and no log line may show them.
const (
	charge      = "charge to " + card
	otherCharge = "higher charge to " + card
	fee         = "fee to " + card
)

// bank is a database and a payment service, on which one build after the other continues the run of order/a.
type bank struct {
	t    *testing.T
	db   store.Store
	rt   *runtime.Runtime
	stop func()

	place   *actors.WorkflowType[till, actors.None, actors.None]
	approve *actors.BareType[till]
	order   actors.Ref[till]

	mu   sync.Mutex
	paid []string
	log  bytes.Buffer
}

// openBank starts the run with a build that has these steps.
func openBank(t *testing.T, steps ...string) *bank {
	db, err := sqlite.Open(t.Context(), ":memory:")
	b := &bank{t: t, db: db, stop: func() {}}
	b.check(err)
	t.Cleanup(func() {
		b.stop()
		b.check(db.Close())
		if strings.Contains(b.log.String(), card) {
			t.Errorf("the log shows arguments:\n%s", &b.log)
		}
	})
	b.deploy(steps...)
	_, err = b.place.Ask(t.Context(), b.rt, b.order, actors.None{})
	b.check(err)
	advance(time.Second)
	return b
}

func (b *bank) check(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// deploy replaces the process by one whose workflow has these steps. Each is "approval", "panic" or the arguments of a payment.
func (b *bank) deploy(steps ...string) {
	b.stop()
	orders := actors.Define("order", func() till { return till{} })
	pay := actors.Effect[string, actors.None](orders, "pay")
	b.place, b.approve, b.order = actors.Workflow[actors.None, actors.None](orders, "place"), actors.Bare(orders, "approve"), orders.Ref("a")
	b.approve.Handle(func(s *till, _ *actors.Turn[till]) error { s.Cents++; return nil })
	b.place.Handle(func(s *till, run *actors.Run[till], none actors.None) (_ actors.None, err error) {
		for _, step := range steps {
			switch step {
			case "approval":
				err = run.Await(step, func() bool { return s.Cents > 0 })
			case "panic":
				panic(card)
			default:
				_, err = pay.Call(run, step)
			}
			if err != nil {
				break
			}
		}
		return none, err
	})
	policy := actors.InsecureAllowAll()
	policy.Administer = func(context.Context, actors.AdminRequest) error { return nil }
	rt, err := runtime.Open(b.t.Context(), b.db, runtime.Config{
		Types: []actors.AnyType{orders}, Policy: policy, Poll: time.Second,
		Logger: slog.New(slog.NewTextHandler(&b.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
		Effects: []actors.Executor{pay.By(func(_ context.Context, c actors.EffectCall[string]) (actors.None, error) {
			b.mu.Lock()
			defer b.mu.Unlock()
			b.paid = append(b.paid, c.In)
			return actors.None{}, nil
		})},
	})
	b.check(err)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	b.rt, b.stop = rt, func() {
		cancel()
		b.check(errors.Join(<-ended, rt.Close()))
	}
	advance(time.Second)
}

func (b *bank) sendApproval() {
	_, err := b.approve.Tell(b.t.Context(), b.rt, b.order)
	b.check(err)
	advance(1500 * time.Millisecond)
}

// want runs a command, whose output must have these texts and no arguments. Only JSON may call a stopped run "running".
func (b *bank) want(command string, code int, texts ...string) {
	b.t.Helper()
	var buffer bytes.Buffer
	got := admin.Command(b.t.Context(), b.rt, strings.Fields(command), &buffer, &buffer)
	out := buffer.String()
	lacks := slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(out, text) })
	if got != code || lacks || strings.Contains(out, card) || strings.Contains(out, "  stopped  ") && strings.Contains(out, "running") {
		b.t.Errorf("%s: exit code %d, want %d and %q:\n%s", command, got, code, texts, out)
	}
}

func (b *bank) wantStopped(why string) {
	b.t.Helper()
	b.want("runs", 0, "  stopped  ")
	b.want("runs --status stopped", 0, "order/a")
	b.want("runs --json", 0, `"stopped": "this build cannot`)
	b.want("runs show order/a", 0, "  stopped  ", why)
	b.want("runs check", 1, "0 of 1", why)
	b.want("runs check order/a", 1, why)
}

// wantCompleted waits until the run has ended, and compares all payments.
func (b *bank) wantCompleted(paid ...string) {
	b.t.Helper()
	advance(10 * time.Second)
	b.want("runs show order/a", 0, "  completed  ")
	b.mu.Lock()
	defer b.mu.Unlock()
	if !slices.Equal(b.paid, paid) {
		b.t.Errorf("paid %q, want %q", b.paid, paid)
	}
}

func TestF10_RunWithAnInsertedCallIsShownAsStoppedAndPaysNothingTwice(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		b := openBank(t, charge, "approval")
		b.deploy(fee, charge, "approval")
		b.wantStopped("step pay has other arguments")
		b.sendApproval()
		b.wantStopped("step pay has other arguments")
		if list, err := b.rt.Admin().Runs(t.Context(), runtime.RunSelection{Status: runtime.StoppedRuns}); err != nil || len(list.Runs) != 1 {
			t.Errorf("stopped runs whose message waits: %v, %v", list, err)
		}
		b.deploy(charge, "approval")
		b.wantCompleted(charge)
	})
}

func TestF10_OnlyCallWithOtherArgumentsIsListedAndContinues(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		b := openBank(t, charge, "approval")
		b.deploy(otherCharge, "approval")
		b.want("runs", 0, "  running  ")
		b.want("runs --status stopped", 0, "no such runs")
		b.want("runs check", 0, "1 of 1", "STEPS WITH OTHER ARGUMENTS", "order/a", "  pay\n")
		b.want("runs check --json", 0, `"changed"`, `"pay"`)
		b.want("runs check order/a", 0, "can continue", "steps with other arguments: pay")
		b.sendApproval()
		b.wantCompleted(charge)
	})
}

func TestF10_SecondCallBehindTheWaitStopsTheRun(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		b := openBank(t, charge, "approval")
		b.deploy(fee, "approval", charge)
		b.want("runs check", 0, "STEPS WITH OTHER ARGUMENTS")
		b.sendApproval()
		b.wantStopped("step pay has other arguments")
		b.deploy(charge, "approval")
		b.wantCompleted(charge)
	})
}

func TestF34_RunsThatReplayStopsAreNotCalledRunning(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		b := openBank(t, charge, "approval")
		b.deploy("approval")
		b.wantStopped("does not reach pay")
		b.deploy(charge, "panic", "approval")
		b.wantStopped("cannot load or replay the run: panic")
	})
}
