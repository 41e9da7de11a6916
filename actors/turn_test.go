package actors_test

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

var turnStart = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// perform runs do as a turn of an actor with the given stored reminders.
func perform(t *testing.T, reminders []actors.Reminder, do func(*actors.Turn[box]) error) (*untyped.Execution, error) {
	t.Helper()
	typ := actors.Define("stage", func() box { return box{} })
	act := actors.Bare(typ, "act")
	// The handles under test are of the type box: a turn of another type of the same state stands in for one.
	act.Handle(func(_ *box, turn *actors.Turn[box]) error { return do(turn) })
	x := &untyped.Execution{
		Context: untyped.WithTurn(t.Context()), Now: turnStart, ActorID: "a", MessageID: "m", Sequence: 7, Attempt: 2, Payload: 100,
		ReadReminders: func(context.Context) ([]actors.Reminder, error) { return reminders, nil },
	}
	_, err := typ.Definition().Operation("act").Perform(&box{}, x, actors.None{})
	return x, err
}

func TestTurnReturnsTheValuesOfItsExecution(t *testing.T) {
	_, err := perform(t, nil, func(turn *actors.Turn[box]) error {
		if turn.ID() != "a" || turn.MessageID() != "m" || turn.Sequence() != 7 || turn.Attempt() != 2 || !turn.Now().Equal(turnStart) {
			t.Error("the turn does not return the values of its Execution")
		}
		if typ, id := turn.Self().Address(); typ != "stage" || id != "a" {
			t.Errorf("Self is %s %s", typ, id)
		}
		if !untyped.InTurn(turn.Context()) {
			t.Error("its context is not marked")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestTurnStagesIntents(t *testing.T) {
	x, err := perform(t, nil, func(turn *actors.Turn[box]) error {
		put.Send(turn, boxes.Ref("b"), 1, actors.IdempotencyKey("k"))
		empty.Send(turn, boxes.Ref("b"), actors.Available(actors.In(time.Hour)))
		ship.Emit(turn, parcel{To: "Ulm"})
		put.Schedule(turn, actors.At(turnStart.Add(time.Hour)), 5, actors.Key("hourly"), actors.Every(time.Hour), actors.CatchUp(actors.All))
		empty.Cancel(turn, actors.Key("old"))
		return nil
	})
	if err != nil || x.Err() != nil || !x.Staged() {
		t.Fatalf("%v, %v, staged %v", err, x.Err(), x.Staged())
	}
	if len(x.Sends) != 2 || x.Sends[0].Operation != "put" || string(x.Sends[0].Arguments) != "1" || x.Sends[0].IdempotencyKey != "k" || x.Sends[1].When.After != time.Hour {
		t.Errorf("sends are %+v", x.Sends)
	}
	if len(x.Effects) != 1 || x.Effects[0].Done != "sent" || x.Effects[0].Failed != "lost" || string(x.Effects[0].Arguments) != `{"to":"Ulm"}` {
		t.Errorf("effects are %+v", x.Effects)
	}
	if len(x.Reminders) != 2 {
		t.Fatalf("reminders are %+v", x.Reminders)
	}
	if r := x.Reminders[0]; r.Operation != "put" || r.Key != "hourly" || r.Interval != time.Hour || r.CatchUp != actors.All || string(r.Arguments) != "5" || r.Cancel {
		t.Errorf("the schedule is %+v", r)
	}
	if r := x.Reminders[1]; r.Operation != "empty" || r.Key != "old" || !r.Cancel {
		t.Errorf("the cancel is %+v", r)
	}
}

// Staging methods return no error, so a mistake fails the turn. The first mistake is reported.
func TestStagingMistakesFailTheTurn(t *testing.T) {
	for name, stage := range map[string]func(*actors.Turn[box]){
		"send to an invalid id":       func(turn *actors.Turn[box]) { put.Send(turn, boxes.Ref(""), 1) },
		"send with an invalid key":    func(turn *actors.Turn[box]) { put.Send(turn, boxes.Ref("b"), 1, actors.IdempotencyKey("\n")) },
		"effect arguments too large":  func(turn *actors.Turn[box]) { ship.Emit(turn, parcel{strings.Repeat("x", 100)}) },
		"effect arguments not UTF-8":  func(turn *actors.Turn[box]) { ship.Emit(turn, parcel{"\xff"}) },
		"schedule with a bad key":     func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.In(1), actors.Key("\x00")) },
		"schedule with a long key":    func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.In(1), actors.Key(strings.Repeat("k", 192))) },
		"schedule every microsecond":  func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.In(1), actors.Every(time.Microsecond)) },
		"schedule backwards":          func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.In(1), actors.Every(-time.Hour)) },
		"schedule of unknown catchup": func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.In(1), actors.CatchUp("some")) },
		"schedule in year 300,000":    func(turn *actors.Turn[box]) { empty.Schedule(turn, actors.At(farFuture)) },
		"send in year 300,000": func(turn *actors.Turn[box]) {
			put.Send(turn, boxes.Ref("b"), 1, actors.Available(actors.At(farFuture)))
		},
		"cancel with a bad key": func(turn *actors.Turn[box]) { empty.Cancel(turn, actors.Key("\xff")) },
	} {
		t.Run(name, func(t *testing.T) {
			x, err := perform(t, nil, func(turn *actors.Turn[box]) error {
				stage(turn)
				ship.Emit(turn, parcel{"\x00"})
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
			if x.Err() == nil || !actors.IsPermanent(x.Err()) || !x.Staged() {
				t.Errorf("the turn's error is %v, want a permanent one", x.Err())
			}
			if invalid, ok := errors.AsType[*actors.InvalidDocument](x.Err()); ok && strings.Contains(invalid.Reason, "U+0000") {
				t.Errorf("the second mistake hides the first: %v", x.Err())
			}
			if len(x.Sends)+len(x.Effects)+len(x.Reminders) > 0 {
				t.Error("the invalid work was staged")
			}
		})
	}
}

// G25: a turn reads its own staged schedule over the stored one.
func TestG25_StagedRemindersOverrideStoredOnes(t *testing.T) {
	stored := []actors.Reminder{
		{Operation: "empty", Next: turnStart.Add(time.Minute), CatchUp: actors.Latest},
		{Operation: "empty", Key: "daily", Next: turnStart.Add(time.Hour), Interval: 24 * time.Hour, CatchUp: actors.All},
		{Operation: "put", Key: "daily", Next: turnStart.Add(2 * time.Hour), CatchUp: actors.Latest},
	}
	_, err := perform(t, stored, func(turn *actors.Turn[box]) error {
		expectReminder(t, turn, "stored", nil, time.Minute, true)
		expectReminder(t, turn, "stored with a key", []actors.ScheduleOption{actors.Key("daily")}, time.Hour, true)
		expectReminder(t, turn, "unknown key", []actors.ScheduleOption{actors.Key("weekly")}, 0, false)
		empty.Schedule(turn, actors.In(5*time.Second), actors.Key("daily"))
		expectReminder(t, turn, "replaced", []actors.ScheduleOption{actors.Key("daily")}, 5*time.Second, true)
		expectReminder(t, turn, "another key than the replaced one", nil, time.Minute, true)
		empty.Cancel(turn, actors.Key("daily"))
		expectReminder(t, turn, "cancelled", []actors.ScheduleOption{actors.Key("daily")}, 0, false)
		empty.Schedule(turn, actors.At(turnStart.Add(time.Second)), actors.Key("daily"))
		expectReminder(t, turn, "scheduled after its cancel", []actors.ScheduleOption{actors.Key("daily")}, time.Second, true)
		if a, ok, _ := put.Scheduled(turn, actors.Key("daily")); !ok || !a.Next.Equal(turnStart.Add(2*time.Hour)) {
			t.Errorf("another message of the same key is %+v, %v", a, ok)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func expectReminder(t *testing.T, turn *actors.Turn[box], what string, opts []actors.ScheduleOption, in time.Duration, want bool) {
	t.Helper()
	a, ok, err := empty.Scheduled(turn, opts...)
	if err != nil || ok != want || ok && !a.Next.Equal(turnStart.Add(in)) {
		t.Errorf("%s: %+v, %v, %v; want one in %v: %v", what, a, ok, err, in, want)
	}
}

func TestScheduledReturnsDatabaseErrors(t *testing.T) {
	readErr := errors.New("no answer")
	typ := actors.Define("stage", func() box { return box{} })
	act := actors.Bare(typ, "act")
	act.Handle(func(_ *box, turn *actors.Turn[box]) error {
		_, _, err := act.Scheduled(turn)
		return err
	})
	x := &untyped.Execution{Context: t.Context(), ReadReminders: func(context.Context) ([]actors.Reminder, error) { return nil, readErr }}
	if _, err := typ.Definition().Operation("act").Perform(&box{}, x, actors.None{}); !errors.Is(err, readErr) {
		t.Errorf("got %v, want the database's error", err)
	}
}

func TestWhenResolvesAgainstNow(t *testing.T) {
	at := turnStart.Add(time.Hour)
	for name, c := range map[string]struct {
		when actors.When
		want time.Time
	}{
		"zero":          {actors.When{}, turnStart},
		"in a while":    {actors.In(time.Minute), turnStart.Add(time.Minute)},
		"in the past":   {actors.In(-time.Minute), turnStart},
		"at an instant": {actors.At(at), at},
	} {
		if got := c.when.From(turnStart); !got.Equal(c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// farFuture is beyond what 64 bits of microseconds can hold: it would be stored as a time that has passed.
var farFuture = time.Date(300_000, 1, 1, 0, 0, 0, 0, time.UTC)

func TestTimesThatCannotBeStoredAreRefused(t *testing.T) {
	last := time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)
	for name, c := range map[string]struct {
		when    actors.When
		refused bool
	}{
		"longest duration":               {actors.In(math.MaxInt64), false},
		"long ago":                       {actors.At(time.Unix(0, 0)), false},
		"last second of the year 9999":   {actors.At(last), false},
		"first second of the year 10000": {actors.At(last.Add(time.Second)), true},
		"that second in another zone":    {actors.At(last.Add(time.Second).In(time.FixedZone("west", -3600))), true},
		"year 300,000":                   {actors.At(farFuture), true},
		"before the year 0":              {actors.At(time.Date(-300_000, 1, 1, 0, 0, 0, 0, time.UTC)), true},
	} {
		client := &recorder{answer: json.RawMessage(`1`)}
		_, asked := put.Ask(t.Context(), client, boxes.Ref("a"), 1, actors.Available(c.when))
		_, told := put.Tell(t.Context(), client, boxes.Ref("a"), 1, actors.Available(c.when))
		for verb, err := range map[string]error{"Ask": asked, "Tell": told} {
			if invalid, ok := errors.AsType[*actors.InvalidTime](err); ok != c.refused || ok && !invalid.Time.Equal(c.when.At) || !ok && err != nil {
				t.Errorf("%s: %s returns %v, want an *InvalidTime: %v", name, verb, err, c.refused)
			}
		}
	}
}

func TestInvalidScheduleIsNotRetried(t *testing.T) {
	_, err := put.Tell(t.Context(), &recorder{}, boxes.Ref("a"), 1, actors.Available(actors.Cron("0 0 30 2 *", time.UTC)))
	if _, ok := errors.AsType[*actors.InvalidSchedule](err); !ok || !actors.IsPermanent(err) {
		t.Errorf("Tell returns %v, want an *InvalidSchedule that is permanent", err)
	}
}

func TestDerivedContextsStayInTurnAndTransaction(t *testing.T) {
	ctx := t.Context()
	if untyped.InTurn(ctx) || untyped.InTransaction(ctx) {
		t.Error("a plain context is marked")
	}
	derived, cancel := context.WithTimeout(context.WithoutCancel(untyped.WithTurn(untyped.WithTransaction(ctx, anyTx{}))), time.Hour)
	defer cancel()
	if !untyped.InTurn(derived) || !untyped.InTransaction(derived) {
		t.Error("a derived context has lost its marks")
	}
}

func TestRejectValidatesCodeAndDetails(t *testing.T) {
	rejected, ok := errors.AsType[*actors.Rejected](actors.RejectWith("sold_out", "nothing left", map[string]int{"left": 0}))
	if !ok || rejected.Code != "sold_out" || string(rejected.Details) != `{"left":0}` {
		t.Errorf("got %+v", rejected)
	}
	for name, err := range map[string]error{
		"code with a space":   actors.Reject("sold out", ""),
		"no code":             actors.Reject("", "nothing left"),
		"details not encoded": actors.RejectWith("sold_out", "", make(chan int)),
	} {
		if _, ok := errors.AsType[*actors.Rejected](err); ok || !actors.IsPermanent(err) {
			t.Errorf("%s: %v, want a permanent error that is no rejection", name, err)
		}
	}
	cause := errors.New("cause")
	if !actors.IsPermanent(actors.Permanent(cause)) || !errors.Is(actors.Permanent(cause), cause) || actors.Permanent(nil) != nil || actors.IsPermanent(cause) {
		t.Error("Permanent does not mark, or hides, its error")
	}
}

func TestInsecureAllowAllAllowsEveryRequest(t *testing.T) {
	all := actors.InsecureAllowAll()
	if all.Message(t.Context(), actors.Request{}) != nil || all.Query(t.Context(), actors.Request{}) != nil || all.Destroy(t.Context(), actors.Request{}) != nil ||
		all.Subscribe(t.Context(), actors.Request{}) != nil || all.Administer(t.Context(), actors.AdminRequest{}) != nil {
		t.Error("InsecureAllowAll refuses something")
	}
}

type anyTx struct{}

func (anyTx) Dialect() string { return "any" }
