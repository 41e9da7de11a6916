package actor

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// RunError is the failure of a turn in the code of a run that the turn has continued. The handler of its message has succeeded.
type RunError struct{ error }

func (e *RunError) Unwrap() error { return e.error }

// Check loads an actor and replays its unfinished run, and keeps neither. It returns why this build cannot continue the run, or else the steps that it
// requests with other arguments. It does not use the database.
func Check(ctx context.Context, cfg *Config, def *actors.Definition, id string, snapshot actors.Snapshot, history []untyped.HistoryTurn) ([]string, error) {
	a := Actor{Address: actors.Address{Type: def.Name, ID: id}, cfg: cfg, def: def, snapshot: snapshot}
	if err := a.load(); err != nil {
		return nil, err
	}
	run, _, err := def.Replay(a.replayExecution(ctx), a.state, history)
	if err != nil {
		return nil, err
	}
	a.run = run
	defer a.StopRun()
	return run.ChangedSteps(), nil
}

// replayExecution returns what is the same for all turns of a replay.
func (a *Actor) replayExecution(ctx context.Context) untyped.Execution {
	return untyped.Execution{Context: ctx, ActorID: a.Address.ID, Payload: a.cfg.PayloadBytes, Build: a.cfg.Build}
}

// latestRun returns the workflow and the status of the actor's latest run, or "" if it had none.
func (a *Actor) latestRun(ctx context.Context) (workflow string, status actors.RunStatus, err error) {
	if !a.stored {
		return "", "", nil
	}
	run, _, err := a.cfg.Store.LatestRun(ctx, a.Address)
	return run.Workflow, run.Status, err
}

// runChange returns what to store about a run.
func (a *Actor) runChange(t *untyped.RunTurn) (*store.RunChange, error) {
	c := &store.RunChange{ID: t.ID, Workflow: t.Workflow, Started: t.Started, Part: t.Part, Entry: t.Entry}
	if !t.Ended {
		return c, nil
	}
	var err error
	rejected, isRejection := errors.AsType[*actors.Rejected](t.Err)
	switch {
	case t.Err == nil:
		c.Status = actors.RunCompleted
		c.Result, err = document.Encode("result", t.Result, a.cfg.ResultBytes)
		return c, err
	case errors.Is(t.Err, actors.ErrCancelled):
		c.Status = actors.RunCancelled
	default:
		c.Status = actors.RunFailed
	}
	if isRejection {
		c.Rejection, err = document.Encode("rejection", rejected, a.cfg.ResultBytes)
	}
	why := telemetry.FailureOf(t.Err)
	c.ErrorKind, c.ErrorText = why.Kind, why.Text
	if errors.Is(t.Err, actors.ErrCompensationFailed) {
		c.ErrorKind = store.CompensationFailed
	} else if c.Status == actors.RunCancelled {
		c.ErrorKind = string(c.Status) // the Go type would say nothing
	}
	return c, err
}

// addAnswers adds the results of a turn for the runs that wait for them: that of its message, and that of the run that it has ended (F14).
func (a *Actor) addAnswers(t *store.Turn, c *store.Commit, run *untyped.RunTurn) error {
	if t.Caller != nil && (run == nil || !run.Started) { // the caller that starts a run gets its answer when the run ends
		if err := a.addAnswer(t, c, t.Caller, c.Result, nil); err != nil {
			return err
		}
	}
	if run == nil || !run.Ended || run.Caller == nil {
		return nil
	}
	return a.addAnswer(t, c, run.Caller, c.Run.Result, run.Err)
}

func (a *Actor) addAnswer(t *store.Turn, c *store.Commit, caller, result json.RawMessage, end error) error {
	answer, err := store.Answer(&t.Message, caller, result, end)
	if err != nil {
		return err
	}
	answer.ID = ids.New()
	c.Sends = append(c.Sends, answer)
	return nil
}
