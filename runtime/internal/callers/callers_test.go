package callers_test

import (
	"errors"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
)

func TestResultReachesEveryCallerOfTheMessage(t *testing.T) {
	l := callers.NewList()
	first, second, other := l.Add("m1"), l.Add("m2"), l.Add("m3")
	l.Stored(second, "m1", "actor") // its idempotency key belongs to m1
	if !l.Finish("m1", callers.Result{Value: []byte("7")}) {
		t.Error("Finish reports that no call waited")
	}
	for _, c := range []*callers.Caller{first, second} {
		if r := <-c.Done; string(r.Value) != "7" || r.Err != nil {
			t.Errorf("a caller got %s, %v", r.Value, r.Err)
		}
	}
	if len(other.Done) != 0 {
		t.Error("a caller got the result of another message")
	}
	if l.Finish("m1", callers.Result{}) {
		t.Error("Finish reports a caller that already has its result")
	}
}

func TestRemovedCallerIsNotAddedAgainByALateAnswer(t *testing.T) {
	l := callers.NewList()
	c := l.Add("m1")
	l.Remove(c)
	l.Stored(c, "m2", "actor") // the answer to the enqueue arrives after the call gave up
	if l.Finish("m1", callers.Result{}) || l.Finish("m2", callers.Result{}) {
		t.Error("a call that gave up still waits")
	}
}

func TestCallersOfADestroyedActorGetAnError(t *testing.T) {
	l := callers.NewList()
	gone, other := l.Add("m1"), l.Add("m2")
	l.Stored(gone, "m1", "old")
	l.Stored(other, "m2", "new")
	l.Destroyed("old")
	if r := <-gone.Done; !errors.Is(r.Err, actors.ErrActorDestroyed) {
		t.Errorf("the caller got %v", r.Err)
	}
	if len(other.Done) != 0 {
		t.Error("the caller of another instance got a result")
	}
}

func TestCallersOfARunGetItsResult(t *testing.T) {
	l, a := callers.NewList(), actors.Address{Type: "order", ID: "7"}
	run, start := l.AddForRun(a), l.Add("run") // the id of a run is that of the message which has started it
	l.RunEnded(a, &store.RunChange{ID: "run", Status: actors.RunCompleted, Result: []byte("7")})
	if r := <-run.Done; string(r.Value) != "7" || r.Err != nil || r.Run != "run" {
		t.Errorf("the caller got %s, %v of run %q", r.Value, r.Err, r.Run)
	}
	if len(start.Done) != 0 {
		t.Error("the caller of the message got the result of the run")
	}
}
