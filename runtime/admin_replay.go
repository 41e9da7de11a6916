package runtime

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/actor"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// StuckRun is a run that this build cannot continue.
type StuckRun struct {
	Run
	Reason string `json:"reason"` // such as the steps that the code lacks
}

// ChangedRun is a run that this build continues, although it requests steps with other arguments than they began with. Each of these steps is the only
// call of its effect or message so far, and keeps its stored arguments and result. The run stops if it makes a second call (F10).
type ChangedRun struct {
	Run
	Steps []string `json:"steps"`
}

// RunReview is the answer of ReviewRuns.
type RunReview struct {
	Changed []ChangedRun `json:"changed,omitempty"`
	Checked int          `json:"checked"` // all unfinished runs
	Stuck   []StuckRun   `json:"stuck"`
}

// ReviewRuns executes the functions of all unfinished runs again, as this build would do to continue them. It returns the runs that this build cannot
// continue, and those with changed arguments (F34). It writes nothing and performs no effects. Call it with a new build before you deploy that.
func (a Admin) ReviewRuns(ctx context.Context) (review RunReview, err error) {
	if err := a.may(ctx, "check", "run", ""); err != nil {
		return review, err
	}
	review.Stuck = []StuckRun{}
	err = a.eachRun(ctx, store.RunPage{Status: actors.RunUnfinished}, func(r *store.Run, status ActorStatus) (more bool, err error) {
		review.Checked++
		replay, err := a.replayRun(ctx, r, status)
		switch {
		case replay.failure != nil:
			review.Stuck = append(review.Stuck, StuckRun{describeRun(r, false), replay.reason})
		case len(replay.changed) > 0:
			review.Changed = append(review.Changed, ChangedRun{describeRun(r, false), replay.changed})
		}
		return true, err
	})
	return review, err
}

// CheckRuns is ReviewRuns without the runs whose arguments have changed. The number is that of all unfinished runs.
func (a Admin) CheckRuns(ctx context.Context) (stuck []StuckRun, checked int, err error) {
	review, err := a.ReviewRuns(ctx)
	return review.Stuck, review.Checked, err
}

// RunCheck is the answer of CheckRun.
type RunCheck struct {
	Found   bool   `json:"found"`             // the actor has an unfinished run
	Reason  string `json:"reason,omitempty"`  // why this build cannot continue it: the steps that differ, or the kind of an error
	Changed string `json:"changed,omitempty"` // the ChangedRun.Steps of a run that it continues, separated by commas
}

// CheckRun is ReviewRuns for the run of one actor.
func (a Admin) CheckRun(ctx context.Context, actor actors.Address) (RunCheck, error) {
	x := action[RunCheck]{name: "check", resource: "run", id: actor.Type + "/" + actor.ID, invalid: a.checkAddress(actor)}
	return act(ctx, a, x, func() (RunCheck, error) { return a.checkRun(ctx, actor) })
}

// checkRun is CheckRun without the policy and the audit log.
func (a Admin) checkRun(ctx context.Context, actor actors.Address) (RunCheck, error) {
	run, _, err := a.rt.store.LatestRun(ctx, actor)
	if err != nil || run.Status != actors.RunUnfinished {
		return RunCheck{}, err
	}
	statuses, err := a.actorsOfUnfinished(ctx, []store.Run{run})
	if err != nil {
		return RunCheck{}, err
	}
	replay, err := a.replayRun(ctx, &run, statuses[run.Instance])
	return RunCheck{Found: true, Reason: replay.reason, Changed: strings.Join(replay.changed, ", ")}, err
}

// addStopped adds to an unfinished run why this build cannot continue it. It replays the run if a message waits for its actor, or if always is set.
func (a Admin) addStopped(ctx context.Context, run *Run, stored *store.Run, status ActorStatus, always, details bool) error {
	waits := status.Pending > 0 && status.Process == ""
	if run.Status != actors.RunUnfinished || !waits && !always || a.rt.program.Types[run.Type] == nil { // another program may have the type
		return nil
	}
	replay, err := a.replayRun(ctx, stored, status)
	if run.Stopped = replay.reason; details && replay.failure != nil {
		run.ErrorText = telemetry.FailureOf(replay.failure).Text
	}
	return err
}

// replayed is what this build makes of an unfinished run. It has either a failure with its reason, or the changed steps.
type replayed struct {
	failure error    // why this build cannot continue the run; its text may contain anything
	reason  string   // the same without arguments or state
	changed []string // see ChangedRun
}

// replayRun executes the function of an unfinished run again, and changes nothing. status is that of its actor. The error is one of the database.
func (a Admin) replayRun(ctx context.Context, run *store.Run, status ActorStatus) (replayed, error) {
	def := a.rt.program.Types[run.Actor.Type]
	if def == nil {
		unknown := &actors.UnknownType{Type: run.Actor.Type}
		return replayed{failure: unknown, reason: unknown.Error()}, nil
	}
	snapshot, err := store.ReadSnapshot(ctx, a.rt.store, run.Actor)
	if err != nil {
		return replayed{}, fmt.Errorf("read the state of %s/%s: %w", run.Actor.Type, run.Actor.ID, err)
	}
	history, err := a.rt.store.History(ctx, run.History)
	if err != nil {
		return replayed{}, fmt.Errorf("read the history of %s/%s: %w", run.Actor.Type, run.Actor.ID, err)
	}
	changed, failure := actor.Check(untyped.WithTurn(ctx), a.rt.claimer.Actors, def, run.Actor.ID, snapshot, history)
	if incompatible, ok := errors.AsType[*actors.IncompatibleRun](failure); ok {
		return replayed{failure: failure, reason: incompatible.Error()}, nil
	}
	if failure != nil {
		return replayed{failure: failure, reason: "this build cannot load or replay the run: " + human.ErrorKind(telemetry.FailureOf(failure).Kind)}, ctx.Err()
	}
	if len(changed) > 0 && status.ErrorKind == telemetry.FailureOf(&actors.IncompatibleRun{}).Kind {
		// The second call is past the end of the history, so only the turn that has failed knows about it.
		reason, err := a.rt.store.MessageError(ctx, status.Message)
		return replayed{failure: errors.New(reason), reason: reason}, err
	}
	return replayed{changed: changed}, nil
}
