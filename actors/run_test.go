package actors

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// purchase buys goods from the cheapest of several suppliers.
type purchase struct {
	Status   string         `json:"status"`
	Answered int            `json:"answered"`
	Decision string         `json:"decision"`
	Notes    map[string]int `json:"notes"`
}

type quote struct {
	Supplier string `json:"supplier"`
	Total    int    `json:"total"`
}

var (
	purchases  = Define("purchase", func() purchase { return purchase{Notes: map[string]int{}} })
	buy        = Workflow[[]string, string](purchases, "buy")
	decide     = Message[string, None](purchases, "decide")
	note       = Message[string, None](purchases, "note")
	cancelBuy  = Bare(purchases, "cancel")
	fetchPrice = Effect[string, quote](purchases, "fetch_price")
	charge     = Effect[quote, string](purchases, "charge")
	refund     = Effect[quote, None](purchases, "refund")
)

func init() {
	buy.Handle((*purchase).buy)
	decide.Handle(func(p *purchase, _ *Turn[purchase], decision string) (None, error) {
		if decision == "maybe" {
			p.Status = "this must be undone"
			return None{}, Reject("invalid_decision", "Approve or decline the purchase.")
		}
		p.Decision = decision
		return None{}, nil
	})
	note.Handle(func(p *purchase, _ *Turn[purchase], text string) (None, error) {
		p.Notes[text]++
		return None{}, nil
	})
	cancelBuy.Handle(func(_ *purchase, t *Turn[purchase]) error {
		buy.CancelRun(t, "the customer asked for it")
		return nil
	})
}

func (p *purchase) buy(run *Run[purchase], suppliers []string) (string, error) {
	if len(suppliers) == 0 {
		return "", Reject("no_suppliers", "No supplier has this item.")
	}
	p.Status = "fetching prices"
	run.OnFailure(func(cause error) error {
		p.Status = "failed: " + cause.Error()
		return nil
	})
	quotes, err := Parallel(run, 2, suppliers, func(run *Run[purchase], supplier string) (quote, error) {
		q, err := fetchPrice.Call(run, supplier)
		p.Answered++
		return q, err
	})
	if len(quotes) == 0 {
		return "", err
	}
	best := slices.MinFunc(quotes, func(a, b quote) int { return cmp.Compare(a.Total, b.Total) })
	p.Notes["lucky"] = Record(run, "lucky number", func() int { return rand.IntN(1 << 30) })
	if best.Total > 100 {
		p.Status = "waiting for approval"
		decided, err := run.AwaitWithTimeout("approval", 72*time.Hour, func() bool { return p.Decision != "" })
		if err != nil {
			return "", err
		}
		if !decided || p.Decision != "approved" {
			return "", Reject("not_approved", "The purchase was not approved.")
		}
	}
	p.Status = "paying"
	run.OnFailure(func(error) error {
		_, err := refund.Call(run, best)
		return err
	})
	receipt, err := charge.Call(run, best)
	if err != nil {
		return "", err
	}
	if err := run.Sleep("grace", time.Hour); err != nil {
		return "", err
	}
	p.Status = "done"
	return receipt, nil
}

// simulation is an actor with the part of a runtime and a database that a run needs. After each turn it replays the run.
type simulation struct {
	t       *testing.T
	def     *Definition
	now     time.Time
	state   any
	doc     json.RawMessage // committed
	run     untyped.ActiveRun
	history []untyped.HistoryTurn
	effects map[string]untyped.EffectIntent
	timers  map[string]untyped.ReminderIntent
	turns   int
	ended   *untyped.RunTurn
	evict   func() bool
	build   string
	version int // of doc
}

func simulate[S any](t *testing.T, typ *Type[S]) *simulation {
	s := &simulation{t: t, def: typ.Definition(), now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), effects: map[string]untyped.EffectIntent{}, timers: map[string]untyped.ReminderIntent{}, evict: func() bool { return false }, build: "b", version: 1}
	if err := s.def.Check(); err != nil {
		t.Fatal(err)
	}
	s.state, _ = s.def.Load(0, nil)
	s.doc, _ = document.Encode("state", s.state, 1<<20)
	t.Cleanup(s.drop)
	return s
}

func (s *simulation) drop() {
	if s.run != nil {
		s.run.Stop()
		s.run = nil
	}
}

func (s *simulation) load(doc json.RawMessage) any {
	state, err := s.def.Load(s.version, doc)
	if err != nil {
		s.t.Fatal(err)
	}
	return state
}

// turn handles a message, and commits it unless it fails.
func (s *simulation) turn(operation string, in any) error {
	s.t.Helper()
	s.turns++
	s.now = s.now.Add(time.Second)
	arguments, err := document.Encode("arguments", in, 1<<20)
	if err != nil {
		s.t.Fatal(err)
	}
	op := s.def.Operation(operation)
	decoded, err := op.Decode(arguments)
	if err != nil {
		s.t.Fatal(err)
	}
	x := &untyped.Execution{Context: context.Background(), Now: s.now, MessageID: fmt.Sprint("m", s.turns), Sequence: int64(s.turns), Attempt: 1, Build: s.build, Run: s.run}
	_, err = op.Perform(s.state, x, decoded)
	if err == nil {
		err = x.Err()
	}
	if err != nil {
		if x.Run != nil {
			x.Run.Stop()
			s.run = nil
		}
		s.state = s.load(s.doc)
		s.checkReplay()
		return err
	}
	s.commit(x, operation, arguments)
	s.checkReplay()
	return nil
}

func (s *simulation) commit(x *untyped.Execution, operation string, arguments json.RawMessage) {
	s.run, s.version = x.Run, s.def.StateVersion()
	s.doc, _ = document.Encode("state", s.state, 1<<20)
	for _, e := range x.Effects {
		if s.effects[e.ID].ID != "" {
			s.t.Fatalf("effect %s begins twice", e.Name)
		}
		s.effects[e.ID] = e
	}
	for _, r := range x.Reminders {
		if r.Cancel {
			delete(s.timers, r.Key)
		} else {
			s.timers[r.Key] = r
		}
	}
	if x.RunTurn == nil {
		return
	}
	s.history = append(s.history, untyped.HistoryTurn{MessageID: x.MessageID, Sequence: x.Sequence, Operation: operation, Arguments: arguments, Entry: x.RunTurn.Entry})
	if x.RunTurn.Ended {
		s.drop()
		s.history, s.ended = nil, x.RunTurn
		for _, id := range x.DroppedEffects {
			delete(s.effects, id)
		}
	}
}

// checkReplay replays the run as another process would, and compares what it waits for. Sometimes the replayed run goes on instead of the other.
func (s *simulation) checkReplay() {
	s.t.Helper()
	if len(s.history) == 0 {
		return
	}
	state := s.load(s.doc)
	again, diverged, err := s.def.Replay(untyped.Execution{Context: context.Background(), Build: s.build}, state, s.history)
	if err != nil || diverged {
		s.t.Fatalf("replay after turn %d: diverged %t, %v", s.turns, diverged, err)
	}
	if doc, _ := document.Encode("state", state, 1<<20); string(doc) != string(s.doc) {
		s.t.Fatalf("the replay changes the state to %s from %s", doc, s.doc)
	}
	if s.run != nil && !slices.Equal(again.(*run).waits, s.run.(*run).waits) {
		s.t.Fatalf("the replayed run waits for %v, the other for %v", again.(*run).waits, s.run.(*run).waits)
	}
	if slices.ContainsFunc(again.(*run).lateSteps, func(late *step) bool { return !late.done }) {
		s.t.Fatal("the replay begins steps")
	}
	if s.run == nil || s.evict() {
		s.drop()
		s.run, s.state = again, state
		return
	}
	again.Stop()
}

// deploy makes another build continue the run. If that build cannot, the one before stays.
func (s *simulation) deploy(build string, typ AnyType) error {
	s.t.Helper()
	def := typ.Definition()
	state, err := def.Load(s.version, s.doc)
	if err != nil {
		s.t.Fatal(err)
	}
	run, diverged, err := def.Replay(untyped.Execution{Context: context.Background(), Build: build}, state, s.history)
	if err != nil {
		return err
	}
	if diverged {
		s.t.Errorf("build %s reports that the run has diverged", build)
	}
	s.drop()
	s.def, s.build, s.state, s.run = def, build, state, run
	return nil
}

// mustTurn is turn for a message that must succeed.
func (s *simulation) mustTurn(operation string, in any) {
	s.t.Helper()
	if err := s.turn(operation, in); err != nil {
		s.t.Fatal(err)
	}
}

// wantEffects compares the names of the effects in progress, in alphabetical order.
func (s *simulation) wantEffects(want ...string) {
	s.t.Helper()
	var names []string
	for _, e := range s.effects {
		names = append(names, e.Name)
	}
	if slices.Sort(names); !slices.Equal(names, want) {
		s.t.Fatalf("the effects %q are in progress, want %q", names, want)
	}
}

// finish ends the effect of a name that began first, with a result or an error.
func (s *simulation) finish(name string, result any, err error) {
	s.t.Helper()
	var ids []string
	for id, e := range s.effects {
		if e.Name == name {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 {
		s.t.Fatalf("no effect %s has begun", name)
	}
	s.end(slices.Min(ids), result, err)
}

func (s *simulation) end(id string, result any, failure error) {
	s.t.Helper()
	delete(s.effects, id)
	o, operation := untyped.Outcome{EffectID: id}, untyped.OpDone
	if rejected, ok := errors.AsType[*Rejected](failure); ok {
		o.Code, o.Message, operation = rejected.Code, rejected.Message, untyped.OpFailed
	} else if failure != nil {
		o.Code, operation = "failed", untyped.OpFailed
	} else {
		o.Result, _ = document.Encode("result", result, 1<<20)
	}
	if err := s.turn(operation, o); err != nil {
		s.t.Fatal(err)
	}
}

func (s *simulation) fire() {
	s.t.Helper()
	if len(s.timers) != 1 {
		s.t.Fatalf("%d timers are set", len(s.timers))
	}
	for key, r := range s.timers {
		delete(s.timers, key)
		if err := s.turn(r.Operation, r.Arguments); err != nil {
			s.t.Fatal(err)
		}
	}
}

func (s *simulation) want(status string) {
	s.t.Helper()
	if got := s.state.(*purchase).Status; got != status {
		s.t.Fatalf("the status is %q, want %q", got, status)
	}
}

func TestWorkflowGoesOnWithResultsMessagesAndTime(t *testing.T) {
	for _, evicted := range []bool{false, true} {
		t.Run(fmt.Sprint("evicted=", evicted), func(t *testing.T) {
			s := simulate(t, purchases)
			s.evict = func() bool { return evicted }
			if err := s.turn("buy", []string{"a", "b", "c"}); err != nil {
				t.Fatal(err)
			}
			if len(s.effects) != 2 {
				t.Errorf("%d prices are fetched at once, want 2", len(s.effects))
			}
			s.finish("fetch_price", quote{"a", 300}, nil)
			s.finish("fetch_price", nil, errors.New("no answer"))
			s.finish("fetch_price", quote{"c", 200}, nil)
			s.want("waiting for approval")
			if err := s.turn("decide", "maybe"); err == nil {
				t.Error("an invalid decision is taken")
			}
			s.want("waiting for approval")
			if err := s.turn("note", "hurry"); err != nil {
				t.Fatal(err)
			}
			if err := s.turn("decide", "approved"); err != nil {
				t.Fatal(err)
			}
			s.want("paying")
			if len(s.timers) != 0 {
				t.Error("the timeout of a wait that has ended is still set")
			}
			s.finish("charge", "r1", nil)
			s.fire()
			s.want("done")
			if s.ended == nil || s.ended.Err != nil || s.ended.Result != "r1" || s.state.(*purchase).Notes["hurry"] != 1 {
				t.Errorf("the run ended as %+v with the state %s", s.ended, s.doc)
			}
		})
	}
}

func TestF2_RejectBeforeTheFirstWaitStoresNoRun(t *testing.T) {
	s := simulate(t, purchases)
	if err := s.turn("buy", []string{}); err == nil || len(s.history) != 0 || s.run != nil {
		t.Errorf("%v, with a history of %d turns", err, len(s.history))
	}
	if err := s.turn("buy", []string{"a"}); err != nil {
		t.Fatal(err)
	}
	if rejected, ok := errors.AsType[*Rejected](s.turn("buy", []string{"b"})); !ok || rejected.Code != "workflow_exists" {
		t.Errorf("a second run: %v", rejected)
	}
	s.finish("fetch_price", quote{"a", 1}, nil) // the first run goes on
	s.want("paying")
}

func TestF19_TimeoutAndF22_Compensation(t *testing.T) {
	s := simulate(t, purchases)
	s.turn("buy", []string{"a"})
	s.finish("fetch_price", quote{"a", 300}, nil)
	s.fire()
	s.want("failed: not_approved: The purchase was not approved.")
	if s.ended == nil || s.ended.Err == nil {
		t.Error("the run has not failed")
	}

	s.turn("buy", []string{"a"})
	s.finish("fetch_price", quote{"a", 10}, nil)
	s.finish("charge", nil, Reject("declined", "No money."))
	s.want("paying") // the refund comes first
	s.finish("refund", None{}, nil)
	s.want("failed: declined: No money.")
}

// Cancelled at each of its waits, the run ends, and a charge that was begun has its refund.
func TestF21_CancelledRunEndsAndIsRefunded(t *testing.T) {
	for step, charged := range []bool{false, false, true, true} {
		s := simulate(t, purchases)
		s.evict = func() bool { return step%2 == 0 }
		s.turn("buy", []string{"a"})
		if step > 0 {
			s.finish("fetch_price", quote{"a", 300}, nil)
		}
		if step > 1 {
			s.turn("decide", "approved")
		}
		if step > 2 {
			s.finish("charge", "r1", nil)
		}
		for range 2 {
			if err := s.turn("cancel", None{}); err != nil {
				t.Fatal(err)
			}
		}
		switch step {
		case 0:
			s.finish("fetch_price", quote{"a", 300}, nil) // in progress when the run was cancelled
		case 2:
			s.finish("charge", "r1", nil)
		}
		if charged {
			s.finish("refund", None{}, nil)
		}
		s.want("failed: the run was cancelled: the customer asked for it")
		if s.ended == nil || !errors.Is(s.ended.Err, ErrCancelled) || len(s.effects)+len(s.timers) != 0 {
			t.Errorf("cancelled at wait %d: ended %+v, %d effects and %d timers are left", step, s.ended, len(s.effects), len(s.timers))
		}
	}
}

func TestF19_FirstOfTimeoutAndMessageWins(t *testing.T) {
	for _, timeoutFirst := range []bool{true, false} {
		s := simulate(t, purchases)
		s.evict = func() bool { return true }
		s.mustTurn("buy", []string{"a"})
		s.finish("fetch_price", quote{"a", 300}, nil)
		timeout := slices.Collect(maps.Values(s.timers))[0] // it is in the mailbox, so the decision cannot remove it
		if timeoutFirst {
			s.mustTurn(timeout.Operation, timeout.Arguments)
			s.mustTurn("decide", "approved")
			s.want("failed: not_approved: The purchase was not approved.")
		} else {
			s.mustTurn("decide", "approved")
			s.mustTurn(timeout.Operation, timeout.Arguments)
			s.want("paying")
		}
		if got := s.state.(*purchase).Decision; got != "approved" {
			t.Errorf("timeout first: %t, and the handler has stored the decision %q", timeoutFirst, got)
		}
	}
}

// booking is an actor whose workflow each test writes itself.
type booking struct {
	Approved bool `json:"approved"`
}

// bookings is one build of the type booking.
type bookings struct {
	*Type[booking]
	book    *WorkflowType[booking, None, None]
	effects map[string]*EffectType[booking, int, int]
}

func defineBookings(book func(b *bookings, state *booking, run *Run[booking]) error) *bookings {
	typ := Define("booking", func() booking { return booking{} })
	b := &bookings{Type: typ, book: Workflow[None, None](typ, "book"), effects: map[string]*EffectType[booking, int, int]{}}
	for _, name := range []string{"reserve", "check", "charge", "pay", "ship", "refund", "release"} {
		b.effects[name] = Effect[int, int](typ, name)
	}
	b.book.Handle(func(state *booking, run *Run[booking], _ None) (None, error) { return None{}, book(b, state, run) })
	Bare(typ, "approve").Handle(func(state *booking, _ *Turn[booking]) error {
		state.Approved = true
		return nil
	})
	Bare(typ, "touch").Handle(func(*booking, *Turn[booking]) error { return nil })
	Bare(typ, "cancel").Handle(func(_ *booking, t *Turn[booking]) error {
		b.book.CancelRun(t, "no longer needed")
		return nil
	})
	return b
}

func (b *bookings) call(run *Run[booking], effect string) error {
	_, err := b.effects[effect].Call(run, 0)
	return err
}

func TestF17_EffectThatIsNotNeededIsDroppedWithItsRun(t *testing.T) {
	s := simulate(t, defineBookings(func(b *bookings, _ *booking, run *Run[booking]) error {
		b.effects["check"].Start(run, 0)
		return b.call(run, "ship")
	}).Type)
	s.mustTurn("book", None{})
	s.finish("ship", 1, nil)
	s.wantEffects()
}

func TestF21_CompensationWaitsForAnEffectThatWasStarted(t *testing.T) {
	s := simulate(t, defineBookings(func(b *bookings, state *booking, run *Run[booking]) error {
		run.OnFailure(func(error) error { return b.call(run, "refund") })
		b.effects["charge"].Start(run, 0)
		return run.Await("approval", func() bool { return state.Approved })
	}).Type)
	s.mustTurn("book", None{})
	s.mustTurn("cancel", None{})
	s.wantEffects("charge") // a process performs it
	s.finish("charge", 1, nil)
	s.wantEffects("refund")
}

func TestF22_FailedCompensationStopsNoOtherAndIsPartOfTheError(t *testing.T) {
	s := simulate(t, defineBookings(func(b *bookings, _ *booking, run *Run[booking]) error {
		run.OnFailure(func(error) error { return b.call(run, "release") })
		run.OnFailure(func(error) error { return b.call(run, "refund") })
		return b.call(run, "ship")
	}).Type)
	s.mustTurn("book", None{})
	s.finish("ship", nil, errors.New("no answer"))
	s.wantEffects("refund")
	for _, e := range s.effects {
		if e.MaxAttempts != math.MaxInt32 {
			t.Errorf("the refund has %d attempts, want no limit", e.MaxAttempts)
		}
	}
	s.mustTurn("cancel", None{}) // a compensation cannot be cancelled
	s.finish("refund", nil, Reject("closed", "The account is closed."))
	s.finish("release", 1, nil)
	_, stepFailed := errors.AsType[*StepFailed](s.ended.Err)
	_, rejected := errors.AsType[*Rejected](s.ended.Err)
	if !stepFailed || rejected || !errors.Is(s.ended.Err, ErrCompensationFailed) {
		t.Errorf("the run ended with %v, want the failed step and ErrCompensationFailed", s.ended.Err)
	}
}

func TestRunCannotHaveMoreThanAThousandStepsInProgress(t *testing.T) {
	for steps, want := range map[int]bool{1000: false, 1001: true} {
		s := simulate(t, defineBookings(func(b *bookings, _ *booking, run *Run[booking]) error {
			for range steps - 1 {
				b.effects["check"].Start(run, 0)
			}
			return b.call(run, "ship")
		}).Type)
		if err := s.turn("book", None{}); (err != nil) != want || want && !strings.Contains(err.Error(), "1000 steps") {
			t.Errorf("%d steps: %v", steps, err)
		}
	}
}

// Runs with random results, messages and evictions are replayed after each turn (F6).
func TestF6_ReplayOfRandomRuns(t *testing.T) {
	for seed := range uint64(200) {
		r := rand.New(rand.NewPCG(seed, 1))
		s := simulate(t, purchases)
		s.evict = func() bool { return r.IntN(3) == 0 }
		suppliers := strings.Split(strings.Repeat("s ", 1+r.IntN(6)), " ")
		if err := s.turn("buy", suppliers); err != nil {
			t.Fatal(err)
		}
		for n := 0; s.ended == nil; n++ {
			if n > 300 {
				t.Fatalf("seed %d: the run does not end: %s, waits %v", seed, s.doc, s.run.(*run).waits)
			}
			switch k := r.IntN(8); {
			case k == 0:
				s.turn("note", fmt.Sprint(r.IntN(3)))
			case k == 1:
				s.turn("decide", []string{"maybe", "approved", "declined"}[r.IntN(3)])
			case k == 2 && r.IntN(5) == 0:
				s.turn("cancel", None{})
			case k == 3 && len(s.timers) == 1:
				s.fire()
			case len(s.effects) > 0:
				var ids []string
				for id := range s.effects {
					ids = append(ids, id)
				}
				slices.Sort(ids)
				id := ids[r.IntN(len(ids))]
				var result any = quote{"s", r.IntN(200)}
				if s.effects[id].Name == "charge" {
					result = "receipt"
				} else if s.effects[id].Name == "refund" {
					result = None{}
				}
				var failure error
				if r.IntN(4) == 0 {
					failure = errors.New("given up")
				}
				s.end(id, result, failure)
			}
		}
		if len(s.timers)+len(s.effects) != 0 {
			t.Fatalf("seed %d: %d timers and %d effects are left", seed, len(s.timers), len(s.effects))
		}
	}
}
