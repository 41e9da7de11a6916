package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

const (
	// shownSteps is how many steps the page of a run shows. Its JSON has all.
	shownSteps = 200
	// stalledAfter is how long the next message of a run can be due before its page warns.
	stalledAfter = 30 * time.Second
)

func init() {
	addPage(page[runsParams, runsData]{
		name: "runs", path: "/runs", params: parseRunsParams, access: needs[runsParams]("list", "run"), read: readRuns, show: runsPage,
	})
	addPage(page[actorKey, runData]{
		name: "run", path: "/runs/{type}/{id}", title: actorKey.title, params: parseActorKey, read: readRun, show: runPage,
		access: needsFor[actorKey]("show", "run"), inspect: needsFor[actorKey]("inspect", "run"),
	})
	addRunAction("cancel", action[runKey]{
		label:   "Cancel the run",
		confirm: askToCancelRun,
		run:     endRun(runtime.Admin.CancelRun, "The run of %s is being cancelled."),
	})
	addRunAction("terminate", action[runKey]{
		label: "Terminate", typed: runKey.id,
		confirm: askAboutRun("Terminate the run of %s?", "It ends at once, and its compensations do not run. The actor keeps its state."),
		run:     endRun(runtime.Admin.TerminateRun, "The run of %s was terminated."),
	})
	addRunAction("retry", action[runKey]{label: "Retry", run: retryRun})
	addRunAction("check", action[runKey]{label: "Check this build", run: checkRun})
}

// addRunAction registers an action on the run of an actor. The policy is asked about its name.
func addRunAction(name string, a action[runKey]) {
	a.path, a.params, a.access, a.back = "/runs/{type}/{id}/"+name, parseRunKey, needsFor[runKey](name, "run"), runKey.runPath
	addAction(a)
}

// runKey names the run that an operator has seen. Its actor may have started another one since.
type runKey struct {
	actorKey
	runID string
}

func parseRunKey(r *http.Request) (runKey, error) {
	k, err := parseActorKey(r)
	return runKey{k, r.FormValue("run")}, err
}

// askAboutRun is askAboutActor with the id of the run in the form: the one in the address, or else the latest.
func askAboutRun(question, effect string) func(context.Context, source, runKey) (confirmation, error) {
	return func(ctx context.Context, s source, k runKey) (confirmation, error) {
		if k.runID == "" {
			run, found, err := s.admin.Unchecked().Run(ctx, k.address(), false)
			if !found {
				return confirmation{}, cmp.Or[error](err, errNotFound)
			}
			k.runID = run.ID
		}
		return confirmation{question: fmt.Sprintf(question, k.title()), body: runFields(effect, k.runID)}, nil
	}
}

// askToCancelRun is askAboutRun with a warning if the run has no compensation.
func askToCancelRun(ctx context.Context, s source, k runKey) (confirmation, error) {
	run, found, err := s.admin.Unchecked().Run(ctx, k.address(), false)
	if !found {
		return confirmation{}, cmp.Or[error](err, errNotFound)
	}
	k.runID = cmp.Or(k.runID, run.ID)
	const stops = "Its waits end, and it begins no new steps. Steps in progress end first."
	effect := stops + " Then its compensations run."
	if run.Compensations == 0 {
		effect = "This run has no compensation, so nothing that it has done will be undone. " + stops
	}
	return askAboutRun("Cancel the run of %s?", effect)(ctx, s, k)
}

// runMethod is an actorMethod that also takes the id of a run.
type runMethod func(runtime.Admin, context.Context, actors.Address, string) (bool, error)

// endRun returns the run function of an action that ends the confirmed run. The text done has a %s for the actor.
func endRun(method runMethod, done string) func(context.Context, source, runKey) (outcome, error) {
	return func(ctx context.Context, s source, k runKey) (outcome, error) {
		if k.runID == "" {
			return outcome{}, badRequest("The form did not name a run. Confirm it again for the latest one.")
		}
		found, err := method(s.admin, ctx, k.address(), k.runID)
		if !found {
			return outcome{text: "Nothing was done. That run has already ended."}, err
		}
		return outcome{text: fmt.Sprintf(done, k.title())}, err
	}
}

func retryRun(ctx context.Context, s source, k runKey) (outcome, error) {
	return actOnActor(runtime.Admin.RetryRun, "The run of %s is tried again now.", "The run does not wait for another attempt.")(ctx, s, k.actorKey)
}

func checkRun(ctx context.Context, s source, k runKey) (outcome, error) {
	check, err := s.admin.CheckRun(ctx, k.address())
	switch {
	case !check.Found:
		return outcome{text: "This actor has no unfinished run."}, err
	case check.Reason != "":
		return outcome{text: "The check failed: " + cutText(check.Reason, 500) + "."}, err
	case check.Changed != "":
		return outcome{text: "This build can continue the run, but has other arguments for " + cutText(check.Changed, 500) + ". The stored ones stay."}, err
	}
	return outcome{text: "This build can continue the run."}, err
}

type runsParams struct {
	Status actors.RunStatus
	After  string
}

func parseRunsParams(r *http.Request) (runsParams, error) {
	q := r.URL.Query()
	return runsParams{cmp.Or(actors.RunStatus(q.Get("status")), actors.RunUnfinished), q.Get("after")}, nil
}

func (p runsParams) url(v view, after string) string {
	return v.url("/runs", "status", string(p.Status), "after", after)
}

func (p runsParams) choices(v view) (list []choice) {
	for _, label := range []string{"Running", "Completed", "Failed", "Cancelled", "Terminated"} {
		other := runsParams{Status: actors.RunStatus(strings.ToLower(label))}
		list = append(list, choice{label: label, url: other.url(v, ""), current: other.Status == p.Status})
	}
	return list
}

type runsData struct {
	runtime.Runs
	Blocked []runtime.ActorStatus `json:"blocked,omitempty"`
}

func readRuns(ctx context.Context, s source, p runsParams) (d runsData, err error) {
	d.Runs, err = s.admin.Runs(ctx, runtime.RunSelection{Status: p.Status, After: p.After, Limit: pageRows})
	if err != nil {
		return d, err
	}
	blocked, err := s.admin.ListActors(ctx, runtime.ActorSelection{State: runtime.ActorsBlocked, Limit: pageRows})
	d.Blocked = blocked.Actors
	return d, err
}

func (d runsData) progressOf(r runtime.Run) templ.Component {
	switch {
	case r.Stopped != "":
		return stateLabel(shapeFailed, "stopped")
	case slices.ContainsFunc(d.Blocked, func(a runtime.ActorStatus) bool { return a.Type == r.Type && a.ID == r.ActorID }):
		return stateLabel(shapeFailed, "blocked")
	case r.Status == actors.RunUnfinished:
		return stateLabel(shapeWaiting, "waits for "+describeWaits(r.Waits))
	case r.Status == actors.RunCompleted:
		return stateLabel(shapeDone, "completed")
	case r.Status == actors.RunFailed:
		return stateLabel(shapeFailed, errorKind(r.ErrorKind))
	}
	return stateLabel(shapeRejected, string(r.Status))
}

func describeWaits(waits []string) string {
	return strings.Join(waits[:min(len(waits), 3)], ", ") + textIf(len(waits) > 3, " and more")
}

type runData struct {
	runtime.RunHistory
	Processes map[string]int `json:"processes"` // how many are running, for each of the run's builds
}

func readRun(ctx context.Context, s source, k actorKey) (d runData, err error) {
	var found bool
	if d.RunHistory, found, err = s.admin.Run(ctx, k.address(), s.Inspect); !found {
		return d, cmp.Or(err, livequery.ErrNotFound)
	}
	processes, err := s.admin.Processes(ctx)
	d.Processes = map[string]int{}
	for _, b := range d.Builds {
		for _, p := range processes {
			if p.State == "running" && !p.Stale && (p.Build == b.Build || p.ID == b.Build) {
				d.Processes[b.Build]++
			}
		}
	}
	return d, err
}

func (d runData) isUnfinished() bool { return d.Status == actors.RunUnfinished }

// verdict returns the most important thing about a run, and a sentence that explains it.
func (d runData) verdict(v view) (tone toneKind, sentence, explanation string) {
	after := " after " + duration(d.EndedAt.Sub(d.StartedAt)) + "."
	failure := cmp.Or(d.ErrorText, errorKind(d.ErrorKind))
	switch {
	case d.Status == actors.RunCompleted:
		return toneGood, "Completed" + after, ""
	case d.Status == actors.RunFailed:
		return toneBad, "Failed" + after, failure
	case !d.isUnfinished():
		return toneNormal, "Was " + string(d.Status) + after, ""
	case d.Stopped != "":
		return toneBad, "Stopped: " + cutText(d.Stopped, 500) + ".", "The run stays as it is, and its messages are kept. A build with the function that began it can continue it."
	case !d.PausedAt.IsZero():
		return toneWarn, "Its actor has been paused since " + v.clock(d.PausedAt) + ".", "The run continues when the actor is resumed."
	case d.FailedAttempts > 0:
		return toneBad, fmt.Sprintf("Blocked: its code fails. Attempt %d %s.", d.FailedAttempts+1, v.dueIn(d.DueAt)), failure
	case !d.DueAt.IsZero() && v.Now.Sub(d.DueAt) > stalledAfter:
		return toneWarn, "Its next message has waited for " + v.since(d.DueAt) + ".", "No worker has taken it."
	}
	sentence = "Waits for " + describeWaits(d.Waits) + "."
	for _, s := range d.Steps {
		if s.EndedAt.IsZero() && s.ErrorKind != "" {
			return toneWarn, sentence, "The last attempt at " + s.Name + " failed: " + cmp.Or(s.ErrorText, errorKind(s.ErrorKind))
		}
	}
	return toneNormal, sentence, "It last continued at " + v.clock(d.WaitsSince) + "."
}

// stepLook is how a step is shown.
type stepLook struct {
	shape shapeKind
	text  string
	bar   string // class of its bar
}

func (d runData) lookOf(v view, s runtime.RunStep) stepLook {
	switch ended := !s.EndedAt.IsZero(); {
	case ended && s.ErrorKind != "":
		return stepLook{shapeFailed, errorKind(strings.TrimPrefix(s.ErrorKind, "$")), "fail"}
	case ended && s.Attempts == 0:
		return stepLook{shapeDone, "ended", "old"}
	case ended:
		return stepLook{shapeDone, "succeeded" + textIf(s.Attempts > 1, fmt.Sprint(" at attempt ", s.Attempts)), ""}
	case !d.isUnfinished():
		return stepLook{shapeRejected, "not finished", "old"}
	case s.NextAttempt.IsZero() && s.Attempts > 0:
		return stepLook{shapeRunning, fmt.Sprint("attempt ", s.Attempts), "open"}
	case s.ErrorKind != "":
		return stepLook{shapeRetrying, fmt.Sprintf("attempt %d %s", s.Attempts+1, v.dueIn(s.NextAttempt)), "wait"}
	case d.Stopped != "":
		return stepLook{shapeWarning, "the run is stopped", "wait"}
	case d.FailedAttempts > 0:
		return stepLook{shapeWarning, "the run is blocked", "wait"}
	}
	return stepLook{shapeWaiting, "waiting", "open"}
}

// compensations says what happens, or has happened, if the run fails.
func (d runData) compensations() string {
	functions := number(d.Compensations) + plural(d.Compensations, " compensation", " compensations")
	switch {
	case d.Compensations == 0:
		return "The code has registered none with OnFailure."
	case d.Compensating && d.Status == actors.RunTerminated:
		return "The run was terminated while it ran its " + functions + "."
	case d.Compensating && d.isUnfinished():
		return "The run has failed or was cancelled, and now runs its " + functions + "."
	case d.Compensating:
		return functions + " ran."
	case d.isUnfinished():
		return functions + " will run if the run fails or is cancelled."
	}
	return functions + " did not run."
}
