package actor_test

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

type counter struct {
	N int `json:"n"`
}

var (
	counters = actors.Define("counter", func() counter { return counter{} })
	add      = actors.Message[int, int](counters, "add")
	total    = actors.Shared(counters, "total", func(c counter) int { return c.N })
)

var errNegative = errors.New("negative")

func init() {
	add.Handle(func(c *counter, _ *actors.Turn[counter], n int) (int, error) {
		c.N += n
		switch {
		case n < 0:
			return 0, errNegative
		case n == 0:
			return 0, actors.Reject("zero", "zero")
		}
		return c.N, nil
	})
}

// handle runs one message to its commit, as package turns does.
func handle(t *testing.T, a *actor.Actor, sequence int64, argument string) (*store.Commit, *actor.Change, error) {
	t.Helper()
	turn := &store.Turn{Message: store.Message{ID: "m", Type: "counter", Operation: "add", Sequence: sequence, Arguments: json.RawMessage(argument)}}
	call, err := a.Prepare(context.Background(), turn)
	if err != nil {
		t.Fatal(err)
	}
	return a.Handle(context.Background(), turn, call)
}

func newCounter(state string) *actor.Actor {
	cfg := &actor.Config{
		Program:      &program.Program{},
		PayloadBytes: 1000, ResultBytes: 1000, StateBytes: 1000,
		Emit: telemetry.New(slog.New(slog.DiscardHandler), nil, nil),
	}
	claimed := &store.ClaimedActor{Snapshot: actors.Snapshot{Stamp: actors.Stamp{Revision: 7}, Version: 1, State: json.RawMessage(state)}}
	claimed.Type, claimed.ActorID = "counter", "a"
	a := actor.New(cfg, counters.Definition(), claimed)
	return &a
}

func TestCommitHasTheStateAndWhatChanged(t *testing.T) {
	a := newCounter(`{"n":1}`)
	c, change, err := handle(t, a, 8, "2")
	if err != nil {
		t.Fatal(err)
	}
	if string(c.State) != `{"n":3}` || string(c.Result) != "3" || string(change.Result.Value) != "3" {
		t.Errorf("the commit has the state %s and the result %s", c.State, c.Result)
	}
	if c.Broadcast == nil || string(c.Broadcast.Values[total.Name()]) != "3" {
		t.Errorf("the broadcast is %+v", c.Broadcast)
	}
}

func TestFailedMessageLeavesTheCommittedState(t *testing.T) {
	a := newCounter(`{"n":1}`)
	c, change, err := handle(t, a, 8, "2")
	if err != nil {
		t.Fatal(err)
	}
	a.Committed(c, change)
	if _, _, err := handle(t, a, 9, "-5"); !errors.Is(err, errNegative) {
		t.Fatalf("the handler's error is %v", err)
	}
	a.Restore()
	if c, _, err = handle(t, a, 9, "1"); err != nil || string(c.State) != `{"n":4}` {
		t.Errorf("the next message has the state %s, %v", c.State, err)
	}
}

func TestRejectionStoresNoState(t *testing.T) {
	a := newCounter(`{"n":1}`)
	c, change, err := handle(t, a, 8, "0")
	if err != nil || c.Status != store.Rejected || c.State != nil || change.Result.Err == nil {
		t.Fatalf("the commit is %+v, %v", c, err)
	}
	a.Committed(c, change)
	if c, _, err = handle(t, a, 9, "1"); err != nil || string(c.State) != `{"n":2}` {
		t.Errorf("the next message has the state %s, %v", c.State, err)
	}
}
