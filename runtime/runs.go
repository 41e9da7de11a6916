package runtime

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
)

// justStarted is for how long after the start of a run a call for its result waits without reading it first.
const justStarted = 20 * time.Millisecond

// ResultCall implements actors.Client.
func (rt engine) ResultCall(ctx context.Context, typ, id, workflow string) (json.RawMessage, error) {
	if err := rt.check(ctx, false); err != nil {
		return nil, err
	}
	if rt.program.Types[typ] == nil {
		return nil, rt.unknownType(ctx, typ)
	}
	if err := rt.allowed(ctx, true, actors.Request{Type: typ, ID: id, Operation: workflow}); err != nil {
		return nil, err
	}
	ctx, cancel := rt.withDeadline(ctx)
	defer cancel()
	return rt.waitForRun(ctx, actors.Address{Type: typ, ID: id}, workflow)
}

// waitForRun returns the result of the actor's latest run once it has ended.
func (rt *Runtime) waitForRun(ctx context.Context, a actors.Address, workflow string) (json.RawMessage, error) {
	began := time.Now()
	pause := max(2*rt.cfg.Poll, rt.callers.ReadInterval(rt.cfg.PollIdle)) // only the ends of other processes are found by reading
	var known store.Run
	announced := "" // id of a run whose end another process has announced
	for {
		caller := rt.callers.AddForRun(a) // before the run is read, so that its end is not missed
		run, outcome, err := rt.latestRun(ctx, a, workflow, known.ID == "" && !endsWithin(ctx, 2*pause))
		if err == nil && run.Workflow == workflow && run.Status != actors.RunUnfinished && run.ID != announced {
			run, outcome = rt.confirmRun(ctx, a, run)
		}
		switch {
		case err != nil && known.ID == "":
			rt.callers.Remove(caller)
			return nil, fmt.Errorf("read the run: %w", err)
		case err == nil && (outcome == store.Missing || run.Workflow != workflow):
			rt.callers.Remove(caller)
			if known.ID != "" && run.Instance != known.Instance {
				return nil, actors.ErrActorDestroyed
			}
			return nil, actors.ErrNoRun
		case err == nil && run.Status != actors.RunUnfinished:
			rt.callers.Remove(caller)
			return resultOfRun(&run)
		case err == nil:
			known = run
		}
		rt.callers.RunRead(caller, known.Instance)
		ended := callers.Result{}
		select {
		case ended = <-caller.Done:
		case <-caller.Recheck:
		case <-time.After(pause):
			pause = min(2*pause, rt.cfg.PollIdle)
		case <-ctx.Done():
		}
		rt.callers.Remove(caller)
		announced = rt.callers.Announced(caller)
		switch {
		case ended.Run == known.ID:
			return ended.Value, ended.Err
		case ctx.Err() != nil:
			started := actors.MessageRef{ID: known.ID, Type: a.Type, ActorID: a.ID, Operation: workflow}
			return nil, &actors.AskTimeout{Message: started, Waited: time.Since(began), For: "running", Cause: ctx.Err()}
		}
	}
}

// latestRun returns the actor's latest run. With mayLag it does not read a run that this process has just started, and calls it unfinished.
// If another process has ended it, the caller learns that from its next read.
func (rt *Runtime) latestRun(ctx context.Context, a actors.Address, workflow string, mayLag bool) (store.Run, store.Outcome, error) {
	if run, ok := rt.activations.StartedRun(a); ok && mayLag && run.Workflow == workflow && time.Since(run.At) < justStarted {
		return store.Run{ID: run.ID, Instance: run.Instance, Workflow: run.Workflow, Status: actors.RunUnfinished}, store.Done, nil
	}
	return rt.store.LatestRun(ctx, a)
}

// confirmRun reads a run that has ended again, so that a failover cannot lose its end (G35). If the store does not confirm it, the run counts
// as unfinished, and the caller waits until its deadline.
func (rt *Runtime) confirmRun(ctx context.Context, a actors.Address, ended store.Run) (store.Run, store.Outcome) {
	if rt.standby == nil {
		return ended, store.Done
	}
	run, outcome, err := rt.standby.ConfirmRun(ctx, a)
	if err != nil {
		ended.Status = actors.RunUnfinished
		return ended, store.Done
	}
	return run, outcome
}

// endsWithin reports whether the deadline of ctx is less than d away.
func endsWithin(ctx context.Context, d time.Duration) bool {
	deadline, ok := ctx.Deadline()
	return ok && time.Until(deadline) < d
}

func resultOfRun(r *store.Run) (json.RawMessage, error) {
	result := callers.ResultOfRun(&store.RunChange{
		ID: r.ID, Workflow: r.Workflow, Status: r.Status, Result: r.Result, Rejection: r.Rejection, ErrorKind: r.ErrorKind,
	})
	return result.Value, result.Err
}
