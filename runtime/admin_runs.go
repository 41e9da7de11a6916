package runtime

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// BlockedRuns is the RunSelection.Status that selects the unfinished runs with Run.Blocked. No run has it as its Status.
const BlockedRuns actors.RunStatus = "blocked"

// StoppedRuns is the RunSelection.Status that selects the unfinished runs with Run.Stopped. No run has it as its Status.
const StoppedRuns actors.RunStatus = "stopped"

// RunSelection selects runs of workflows.
type RunSelection struct {
	Type     string           // only of this actor type; "" is any
	Status   actors.RunStatus // actors.RunUnfinished if "", which includes those that BlockedRuns and StoppedRuns select
	WaitsFor string           // only runs that wait for a step or condition with this in its name; "" is any
	Limit    int              // 100 if zero, at most MaxAdminList
	After    string           // "" at the beginning, then Runs.Next
	Details  bool             // lists error texts too, for which the policy is asked about "inspect"
	Replay   bool             // finds Run.Stopped for all runs, not only for those whose actor has a message waiting
}

// Runs is one page of a list of runs.
type Runs struct {
	Runs []Run  `json:"runs"`
	Next string `json:"next,omitempty"` // RunSelection.After for the next page, or "" if this is the last one
}

// Run is the latest run of an actor.
type Run struct {
	Type       string           `json:"type"`
	ActorID    string           `json:"actor_id"`
	Workflow   string           `json:"workflow"`
	Version    int              `json:"version,omitempty"` // of the workflow's function, while the run is unfinished
	Status     actors.RunStatus `json:"status"`
	Blocked    bool             `json:"blocked,omitzero"`     // see ActorStatus.Blocked; the error is that of the last attempt
	Stopped    string           `json:"stopped,omitempty"`    // why this build cannot continue the unfinished run, as in RunCheck.Reason
	Waits      []string         `json:"waits,omitempty"`      // steps and conditions that an unfinished run waits for
	WaitsSince time.Time        `json:"waits_since,omitzero"` // when it last continued
	StartedAt  time.Time        `json:"started_at"`
	EndedAt    time.Time        `json:"ended_at,omitzero"`
	ErrorKind  string           `json:"error_kind,omitempty"`
	ErrorText  string           `json:"error_text,omitempty"` // with Details
}

// RunHistory is a run with its steps, in the order in which they began. After the run has ended, retention deletes the oldest ones first. If the run has
// continued as new, they begin there.
type RunHistory struct {
	Run
	ID            string          `json:"id"`               // that of its start message
	Result        json.RawMessage `json:"result,omitempty"` // of a completed run, with details
	Steps         []RunStep       `json:"steps"`
	Builds        []RunBuild      `json:"builds,omitempty"`
	Compensations int             `json:"compensations,omitzero"` // functions that OnFailure has registered
	Compensating  bool            `json:"compensating,omitzero"`  // these functions have begun

	// Of an unfinished run:
	PausedAt time.Time `json:"paused_at,omitzero"` // when its actor was paused
	DueAt    time.Time `json:"due_at,omitzero"`    // when the actor's next message is due
	// FailedAttempts is above zero if the run is blocked: its code has failed so often. ErrorKind and ErrorText say why.
	FailedAttempts int `json:"failed_attempts,omitzero"`
}

// RunBuild is a build that has continued a run.
type RunBuild struct {
	Build  string    `json:"build"` // its version, or the id of the process if it has no version or uncommitted changes
	Turns  int       `json:"turns"`
	LastAt time.Time `json:"last_at"`
}

// RunStep is an effect, a call to another actor, or a wait.
type RunStep struct {
	Name        string          `json:"name"` // such as charge#2 or parallel[3]/fetch_price
	StartedAt   time.Time       `json:"started_at"`
	EndedAt     time.Time       `json:"ended_at,omitzero"`     // when the run continued with the result
	Attempts    int             `json:"attempts,omitempty"`    // of an effect, with the one in progress
	NextAttempt time.Time       `json:"next_attempt,omitzero"` // when that of an effect is due; zero while a process makes one
	ErrorKind   string          `json:"error_kind,omitempty"`  // of the last attempt that failed, or the code of a rejection
	ErrorText   string          `json:"error_text,omitempty"`  // with details
	Arguments   json.RawMessage `json:"arguments,omitempty"`   // of an effect, with details
	Result      json.RawMessage `json:"result,omitempty"`      // of an effect or a call, with details
	Queue       string          `json:"queue,omitempty"`       // whose limits apply to an effect that has not ended
	Compensates bool            `json:"compensates,omitzero"`  // a function of OnFailure began it
}

// Runs lists runs with one status, the latest first. An actor has one run: the latest. It replays the unfinished runs whose actor has a message waiting.
// To fill a page for BlockedRuns, StoppedRuns or WaitsFor, it may read all unfinished runs.
func (a Admin) Runs(ctx context.Context, s RunSelection) (Runs, error) {
	action := "list"
	if s.Details {
		action = "inspect"
	}
	if err := a.may(ctx, action, "run", ""); err != nil {
		return Runs{}, err
	}
	limit, err := bounded("limit", s.Limit, 100, MaxAdminList)
	if err != nil {
		return Runs{}, err
	}
	if s.Type != "" && a.rt.program.Types[s.Type] == nil {
		return Runs{}, &actors.UnknownType{Type: s.Type}
	}
	if s.Status == "" {
		s.Status = actors.RunUnfinished
	}
	statuses := []actors.RunStatus{actors.RunUnfinished, BlockedRuns, StoppedRuns, actors.RunCompleted, actors.RunFailed, actors.RunCancelled, actors.RunTerminated}
	if !slices.Contains(statuses, s.Status) {
		return Runs{}, &OutOfRange{"status", fmt.Sprintf("%.60q", s.Status), "running, blocked, stopped, completed, failed, cancelled or terminated"}
	}
	page := store.RunPage{Status: s.Status, Type: s.Type}
	if s.Status == BlockedRuns || s.Status == StoppedRuns {
		page.Status = actors.RunUnfinished
	}
	if s.After != "" {
		if page.Started, page.ID, err = parseRunCursor(s.After); err != nil {
			return Runs{}, err
		}
	}
	list := Runs{Runs: []Run{}}
	last := ""
	err = a.eachRun(ctx, page, func(r *store.Run, actor ActorStatus) (more bool, err error) {
		if s.Status == BlockedRuns && !actor.Blocked {
			return true, nil
		}
		run := describeRun(r, s.Details)
		if r.Entry != nil {
			if err := run.addEntry(r.Entry); err != nil {
				return false, err
			}
		}
		if s.WaitsFor != "" && !slices.ContainsFunc(run.Waits, func(path string) bool { return strings.Contains(path, s.WaitsFor) }) {
			return true, nil
		}
		if err := a.addBlocked(ctx, &run, actor, s.Details); err != nil {
			return false, err
		}
		if err := a.addStopped(ctx, &run, r, actor, s.Replay, s.Details); err != nil {
			return false, err
		}
		if s.Status == StoppedRuns && run.Stopped == "" {
			return true, nil
		}
		if len(list.Runs) == limit {
			list.Next = last
			return false, nil
		}
		list.Runs, last = append(list.Runs, run), runCursor(r)
		return true, nil
	})
	return list, err
}

// runCursor returns the place of a run in a list: its start in microseconds since the epoch, and its id.
func runCursor(r *store.Run) string { return fmt.Sprint(r.StartedAt.UnixMicro(), "-", r.ID) }

func parseRunCursor(cursor string) (started time.Time, id string, err error) {
	at, id, _ := strings.Cut(cursor, "-")
	micros, err := strconv.ParseInt(at, 10, 64)
	if err != nil || id == "" {
		return started, "", &OutOfRange{"after", fmt.Sprintf("%.60q", cursor), "a cursor that an earlier call has returned"}
	}
	return time.UnixMicro(micros), id, nil
}

// eachRun calls f for the runs of a page and all pages behind it, until f returns false or an error. With an unfinished run, f gets the
// status of its actor.
func (a Admin) eachRun(ctx context.Context, page store.RunPage, f func(*store.Run, ActorStatus) (more bool, err error)) error {
	page.Limit = 100 // each run comes with an entry of its history
	for {
		stored, err := a.rt.store.Runs(ctx, page)
		if err != nil {
			return fmt.Errorf("list runs: %w", err)
		}
		statuses, err := a.actorsOfUnfinished(ctx, stored)
		if err != nil {
			return fmt.Errorf("read the actors of runs: %w", err)
		}
		for i := range stored {
			if more, err := f(&stored[i], statuses[stored[i].Instance]); err != nil || !more {
				return err
			}
			page.Started, page.ID = stored[i].StartedAt, stored[i].ID
		}
		if len(stored) < page.Limit {
			return nil
		}
	}
}

// actorsOfUnfinished returns the statuses of the actors whose runs are unfinished, by instance.
func (a Admin) actorsOfUnfinished(ctx context.Context, runs []store.Run) (map[string]ActorStatus, error) {
	var instances []string
	for _, r := range runs {
		if r.Status == actors.RunUnfinished {
			instances = append(instances, r.Instance)
		}
	}
	if len(instances) == 0 {
		return nil, nil
	}
	stored, err := a.rt.store.ActorStatuses(ctx, instances)
	statuses := map[string]ActorStatus{}
	for _, s := range stored {
		statuses[s.Instance] = describeActor(s)
	}
	return statuses, err
}

// RetryRun makes the next attempt of a blocked run due now, and reports whether the run was waiting for one. A run is blocked if its code
// panics or kills its process. It is tried again without limit, so this only ends the backoff, for example after a fix was deployed.
//
// After a panic, the delay grows to a minute. If a process is lost with a message that has used Config.Attempts, the delay begins at a minute and
// doubles with each further attempt, up to a day. The message is kept, so no result or decision is lost.
func (a Admin) RetryRun(ctx context.Context, actor actors.Address) (found bool, err error) {
	return a.actOnActor(ctx, "retry", "run", actor, func() (bool, error) {
		if a.rt.program.IsJob(actor.Type) { // the store would make the job due, for which RunJobs asks another right
			return false, nil
		}
		return a.retryRun(ctx, actor)
	})
}

func (a Admin) retryRun(ctx context.Context, actor actors.Address) (found bool, err error) {
	outcome, err := a.rt.store.RetryRun(ctx, actor)
	if err != nil || outcome != store.Done {
		return false, err
	}
	a.rt.notify.WorkForAll(tasks.Messages, actor.Type, 0)
	return true, nil
}

// RunRetries is the answer of RetryRuns.
type RunRetries struct {
	Retried int `json:"retried"` // blocked runs whose next attempt was made due
	Denied  int `json:"denied"`  // blocked runs for which the policy refused that
}

func (r RunRetries) summary() string {
	return fmt.Sprintf("%d retried, %d denied", r.Retried, r.Denied)
}

// RetryRuns is RetryRun for every blocked run. It reads all unfinished runs, and retries each at most once. With an error, it also returns
// what it did before.
func (a Admin) RetryRuns(ctx context.Context) (RunRetries, error) {
	x := action[RunRetries]{name: "retry", resource: "run", summary: RunRetries.summary}
	return act(ctx, a, x, func() (RunRetries, error) { return a.retryRuns(ctx) })
}

func (a Admin) retryRuns(ctx context.Context) (count RunRetries, err error) {
	err = a.eachRun(ctx, store.RunPage{Status: actors.RunUnfinished}, func(r *store.Run, actor ActorStatus) (more bool, err error) {
		if !actor.Blocked {
			return true, nil
		}
		if !a.mayRetry(ctx, "run", actor.Type+"/"+actor.ID) {
			count.Denied++
			return true, nil
		}
		found, err := a.retryRun(ctx, r.Actor)
		if found {
			count.Retried++
		}
		return true, err
	})
	return count, err
}

// CancelRun cancels the unfinished run of an actor, as WorkflowType.CancelRun does, and reports whether there is one. The run may take its time to end.
// If id is not empty, it must be the RunHistory.ID of the run that is unfinished at the time of the call. Another run counts as not found.
// If the run ends as cancelled without a function of OnFailure, operators get the event RunAbandoned and a problem.
func (a Admin) CancelRun(ctx context.Context, actor actors.Address, id string) (found bool, err error) {
	return a.endRun(ctx, "cancel", actor, id, a.cancelRun)
}

// endRun performs an action that calls end if the actor has an unfinished run with this id, or with any if id is empty.
func (a Admin) endRun(ctx context.Context, name string, actor actors.Address, id string, end func(context.Context, actors.Address) (bool, error)) (bool, error) {
	x := action[bool]{name: name, resource: "run", id: actor.Type + "/" + actor.ID, input: id, invalid: a.checkAddress(actor), summary: foundSummary}
	return act(ctx, a, x, func() (bool, error) {
		run, _, err := a.rt.store.LatestRun(ctx, actor)
		if err != nil || run.Status != actors.RunUnfinished || id != "" && run.ID != id {
			return false, err
		}
		return end(ctx, actor)
	})
}

func (a Admin) cancelRun(ctx context.Context, actor actors.Address) (found bool, err error) {
	c := untyped.CancelRun(actor)
	err = a.rt.enqueue(ctx, &store.Enqueue{Message: store.Message{
		ID: ids.New(), Type: c.Type, ActorID: c.ID, Operation: c.Operation, Arguments: c.Arguments, Origin: store.FromOperator, MaxAttempts: a.rt.cfg.Attempts,
	}}, nil)
	return err == nil, err
}

// TerminateRun ends the unfinished run of an actor without its code, and reports whether there was one. Use it for a run that cannot end by itself: the
// functions of OnFailure do not run. The actor keeps its state, and runs that wait for the result get actors.ErrTerminated.
// The id selects the run as for CancelRun.
// The actor accepts another run only if AllowRerunAfter names RunTerminated.
func (a Admin) TerminateRun(ctx context.Context, actor actors.Address, id string) (found bool, err error) {
	return a.endRun(ctx, "terminate", actor, id, a.terminateRun)
}

func (a Admin) terminateRun(ctx context.Context, actor actors.Address) (found bool, err error) {
	run, outcome, err := a.rt.store.Terminate(ctx, actor)
	if err != nil || outcome != store.Done {
		return false, err
	}
	a.rt.activations.RunTerminated(actor)
	end := &store.RunChange{ID: run, Status: actors.RunTerminated}
	a.rt.emit.RunContinued(ctx, actor, end, 0, telemetry.Failure{})
	a.rt.notify.RunEnded(actor, end)
	a.rt.notify.WorkForAll(tasks.Messages, actor.Type, 0)
	a.rt.notify.Work(tasks.Sends, "", 0)
	return true, nil
}

// Run reads the latest run of an actor and reports whether there is one. With details it has error texts and arguments of
// effects, for which the policy is asked about "inspect". To find Run.Stopped, it replays an unfinished run that another build has continued last, or
// whose actor has a message waiting.
func (a Admin) Run(ctx context.Context, actor actors.Address, details bool) (run RunHistory, found bool, err error) {
	action := "show"
	if details {
		action = "inspect"
	}
	if err := a.mayRead(ctx, action, "run", actor); err != nil {
		return run, false, err
	}
	stored, outcome, err := a.rt.store.LatestRun(ctx, actor)
	if err != nil || outcome != store.Done {
		return run, false, err
	}
	history, err := a.rt.store.History(ctx, stored.History)
	if err != nil {
		return run, false, err
	}
	run = RunHistory{Run: describeRun(&stored, details), ID: stored.ID}
	if details {
		run.Result = a.rt.program.Types[actor.Type].WorkflowResult(stored.Workflow).Visible(stored.Result)
	}
	if err = run.addTurns(history); err == nil {
		run.Steps, err = a.steps(ctx, stored.ID, history, details)
	}
	if err == nil && run.Status == actors.RunUnfinished {
		err = a.addObstacles(ctx, &run, &stored, history, details)
	}
	if err != nil {
		return run, false, fmt.Errorf("run of %s/%s: %w", actor.Type, actor.ID, err)
	}
	return run, true, nil
}

// addTurns adds what the entries of the run's history say.
func (r *RunHistory) addTurns(history []untyped.HistoryTurn) error {
	for _, h := range history {
		turn, err := untyped.DescribeEntry(h.Entry)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(r.Builds, func(b RunBuild) bool { return b.Build == turn.Build })
		if i < 0 {
			i, r.Builds = len(r.Builds), append(r.Builds, RunBuild{})
		}
		r.Builds[i] = RunBuild{turn.Build, r.Builds[i].Turns + 1, turn.At}
		r.Compensations, r.Compensating = turn.Compensations, turn.Compensating
		if r.Status == actors.RunUnfinished {
			r.Version, r.Waits, r.WaitsSince = turn.Version, turn.Waits, turn.At
		}
	}
	return nil
}

// addObstacles adds what keeps the actor of an unfinished run from processing its messages.
func (a Admin) addObstacles(ctx context.Context, run *RunHistory, stored *store.Run, history []untyped.HistoryTurn, details bool) error {
	statuses, err := a.rt.store.ActorStatuses(ctx, []string{stored.Instance})
	if err != nil || len(statuses) == 0 || len(history) == 0 {
		return err
	}
	s := describeActor(statuses[0])
	if run.PausedAt, run.DueAt = s.PausedAt, s.DueAt; s.Blocked {
		run.FailedAttempts = s.Attempts
	}
	if err := a.addBlocked(ctx, &run.Run, s, details); err != nil {
		return err
	}
	last, err := untyped.DescribeEntry(history[len(history)-1].Entry)
	if err != nil {
		return err
	}
	return a.addStopped(ctx, &run.Run, stored, s, last.Build != a.rt.claimer.Actors.Build, details)
}

// addBlocked marks a run as blocked and adds its last error, if the status of its actor says that it is blocked.
func (a Admin) addBlocked(ctx context.Context, run *Run, actor ActorStatus, details bool) (err error) {
	if !actor.Blocked {
		return nil
	}
	run.Blocked, run.ErrorKind = true, actor.ErrorKind
	if details {
		run.ErrorText, err = a.rt.store.MessageError(ctx, actor.Message)
	}
	return err
}

// steps returns the steps of a run. The history has those that have ended, and the outbox has the attempts of the others.
func (a Admin) steps(ctx context.Context, run string, history []untyped.HistoryTurn, details bool) ([]RunStep, error) {
	recorded, err := untyped.DescribeSteps(run, history)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, s := range recorded {
		if s.EndedAt.IsZero() || s.Code != "" {
			ids = append(ids, s.ID)
		}
	}
	effects, err := a.rt.store.Effects(ctx, ids)
	if err != nil {
		return nil, err
	}
	progress := map[string]*store.EffectProgress{}
	for i := range effects {
		progress[effects[i].ID] = &effects[i]
	}
	steps := []RunStep{}
	for _, s := range recorded {
		step := RunStep{
			Name: s.Path, StartedAt: s.StartedAt, EndedAt: s.EndedAt, Attempts: s.Attempts, ErrorKind: s.Code, ErrorText: s.Message, Arguments: s.Arguments,
			Compensates: s.Compensates,
		}
		effect, _ := s.Target()
		if e := progress[s.ID]; e != nil {
			step.ErrorKind, step.ErrorText = e.ErrorKind, e.ErrorText
			if s.EndedAt.IsZero() {
				step.Attempts, step.NextAttempt, step.Arguments = e.Attempts, e.DueAt, e.Arguments
				step.Queue = a.queueOfEffect(effect)
			}
		}
		if details {
			step.Arguments, step.Result = a.rt.program.VisibleEffectArguments(effect, step.Arguments), a.rt.program.VisibleStepResult(s)
		} else {
			step.ErrorText, step.Arguments = "", nil
		}
		steps = append(steps, step)
	}
	return steps, nil
}

// queueOfEffect returns the name of the queue whose limits apply to an effect, or "".
func (a Admin) queueOfEffect(name string) string {
	for _, def := range a.rt.program.Types {
		if effect := def.Effects()[name]; effect != nil && effect.Queue != nil {
			return effect.Queue.Name
		}
	}
	return ""
}

func describeRun(r *store.Run, details bool) Run {
	run := Run{
		Type: r.Actor.Type, ActorID: r.Actor.ID, Workflow: r.Workflow, Status: r.Status, StartedAt: r.StartedAt, EndedAt: r.EndedAt, ErrorKind: r.ErrorKind,
	}
	if details {
		run.ErrorText = r.ErrorText
	}
	return run
}

// addEntry adds what the last entry in the history of an unfinished run says.
func (r *Run) addEntry(entry json.RawMessage) error {
	turn, err := untyped.DescribeEntry(entry)
	if err != nil {
		return fmt.Errorf("run of %s/%s: %w", r.Type, r.ActorID, err)
	}
	r.Version, r.Waits, r.WaitsSince = turn.Version, turn.Waits, turn.At
	return nil
}
