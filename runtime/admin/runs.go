package admin

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func runs(f *flag.FlagSet) func(*call, []string) int {
	s := runtime.RunSelection{Replay: true}
	f.StringVar((*string)(&s.Status), "status", "running", "only with this `status`: running, blocked, stopped, completed, failed, cancelled or terminated")
	f.StringVar(&s.WaitsFor, "waits-for", "", "only those that wait for a step or condition with this in its `name`")
	f.IntVar(&s.Limit, "limit", 100, fmt.Sprintf("at most this `many`, up to %d", runtime.MaxAdminList))
	f.StringVar(&s.After, "after", "", "go on after this `place`, which the list before has named")
	f.BoolVar(&s.Details, "details", false, "with texts of errors and, of one run, arguments of effects, which may contain anything")
	id := f.String("id", "", "cancel or terminate only the run with this `id`, which show --json prints")
	all := f.Bool("all", false, "with retry: all blocked runs")
	return func(c *call, operands []string) int {
		retriesAll := len(operands) == 1 && operands[0] == "retry"
		switch {
		case *all && !retriesAll:
			return c.usageError("runs: --all goes only with retry, and without an actor")
		case retriesAll && !*all:
			return c.usageError("runs retry: name an actor, or say --all")
		case retriesAll && hasSelectingFlags(f):
			return c.usageError("runs retry --all: takes no flags that select runs")
		case retriesAll:
			return c.retryRuns()
		case len(operands) == 2 && operands[0] == "show":
			return c.showRun(operands[1], s.Details)
		case len(operands) == 2 && operands[0] == "cancel":
			return c.cancelRun(operands, *id)
		case len(operands) == 2 && operands[0] == "terminate":
			return c.actOnRun(operands, withRunID(c.admin.TerminateRun, *id), "unfinished", "was terminated")
		case len(operands) == 2 && operands[0] == "retry":
			return c.actOnRun(operands, c.admin.RetryRun, "blocked", "is tried again now")
		case len(operands) == 2 && operands[0] == "check":
			return withActor(f, (*call).checkRun)(c, operands[1:])
		case len(operands) == 1 && operands[0] == "check":
			return c.checkRuns()
		case len(operands) > 1:
			return c.usageError("runs: name one actor type, check, or show, check, retry, cancel or terminate and an actor, like show cart/alice")
		case s.Limit < 1:
			return c.usageError("--limit %d: must be 1 to %d", s.Limit, runtime.MaxAdminList)
		case len(operands) == 1:
			s.Type = operands[0]
		}
		list, err := c.admin.Runs(c.ctx, s)
		if err != nil {
			return c.fail(err)
		}
		return c.print(list, func(t *table) {
			t.runs(list.Runs, s.Details)
			if slices.ContainsFunc(list.Runs, func(r runtime.Run) bool { return r.Stopped != "" }) {
				t.line("this build cannot continue the stopped runs: runs show TYPE/ID says why")
			}
			if list.Next != "" {
				t.line("there are more: --after %s", list.Next)
			}
		}, done)
	}
}

func (c *call) showRun(operand string, details bool) int {
	actor, err := parseActor(operand)
	if err != nil {
		return c.usageError("runs show %v", err)
	}
	run, found, err := c.admin.Run(c.ctx, actor, details)
	if err != nil {
		return c.fail(err)
	}
	if !found {
		answer := map[string]any{"type": actor.Type, "actor_id": actor.ID, "found": false}
		return c.print(answer, func(t *table) { t.line("%s has no run", operand) }, failed)
	}
	return c.print(run, func(t *table) {
		t.runs([]runtime.Run{run.Run}, details)
		t.steps(run.Steps, details)
		if run.Stopped != "" {
			t.line("the run stays as it is: %s", run.Stopped)
		} else if run.FailedAttempts > 0 {
			t.line("the run is blocked: %d attempts have failed, the next is due at %s", run.FailedAttempts, stampOrDash(run.DueAt))
		}
	}, done)
}

// actOnRun cancels, terminates or retries the run of an actor. kind says what the run must be for that.
func (c *call) actOnRun(operands []string, act func(context.Context, actors.Address) (bool, error), kind, did string) int {
	actor, err := parseActor(operands[1])
	if err != nil {
		return c.usageError("runs %s %v", operands[0], err)
	}
	found, err := act(c.ctx, actor)
	if err != nil {
		return c.fail(err)
	}
	answer := map[string]any{"type": actor.Type, "actor_id": actor.ID, "found": found}
	if !found {
		return c.print(answer, func(t *table) { t.line("%s has no %s run", operands[1], kind) }, failed)
	}
	return c.print(answer, func(t *table) { t.line("the run of %s %s", operands[1], did) }, done)
}

// cancelRun cancels a run, and says if it has no compensation.
func (c *call) cancelRun(operands []string, id string) int {
	did := "is being cancelled"
	if actor, err := parseActor(operands[1]); err == nil { // actOnRun reports the error
		// A run that cannot be read can still be cancelled.
		if run, found, _ := c.admin.Unchecked().Run(c.ctx, actor, false); found && run.Compensations == 0 {
			did += "; it has no compensation, so nothing that it has done will be undone"
		}
	}
	return c.actOnRun(operands, withRunID(c.admin.CancelRun, id), "unfinished", did)
}

// retryRuns exits with 1 if the policy refused the retry of a blocked run.
func (c *call) retryRuns() int {
	count, err := c.admin.RetryRuns(c.ctx)
	if err != nil {
		if count.Retried > 0 {
			fmt.Fprintf(c.stderr, "admin: blocked runs retried before this error: %d\n", count.Retried)
		}
		return c.fail(err)
	}
	code := done
	if count.Denied > 0 {
		code = failed
	}
	return c.print(count, func(t *table) {
		t.line("blocked runs that are tried again now: %d", count.Retried)
		if count.Denied > 0 {
			t.line("denied by the policy: %d", count.Denied)
		}
	}, code)
}

func withRunID(act func(context.Context, actors.Address, string) (bool, error), id string) func(context.Context, actors.Address) (bool, error) {
	return func(ctx context.Context, actor actors.Address) (bool, error) { return act(ctx, actor, id) }
}

// checkRun exits with 1 unless the actor has an unfinished run that this build can continue.
func (c *call) checkRun(actor actors.Address) int {
	check, err := c.admin.CheckRun(c.ctx, actor)
	switch {
	case err != nil || !check.Found:
		return c.notFound(err, "the actor has no unfinished run")
	case check.Reason != "":
		return c.print(check, func(t *table) { t.line("%s", check.Reason) }, failed)
	}
	return c.print(check, func(t *table) {
		t.line("this build can continue the run")
		if check.Changed != "" {
			t.line("steps with other arguments: %s", check.Changed)
			t.line(changedSteps)
		}
	}, done)
}

// changedSteps explains the steps of a runtime.ChangedRun.
const changedSteps = "such a step keeps its stored arguments and result, so make sure that it is still the same call; a second call of its effect or message stops the run"

// checkRuns exits with 1 if this build cannot continue all unfinished runs.
func (c *call) checkRuns() int {
	review, err := c.admin.ReviewRuns(c.ctx)
	if err != nil {
		return c.fail(err)
	}
	code := done
	if len(review.Stuck) > 0 {
		code = failed
	}
	return c.print(review, func(t *table) {
		t.line("this build can continue %d of %d unfinished runs", review.Checked-len(review.Stuck), review.Checked)
		if len(review.Stuck) > 0 {
			t.line("")
			t.row("ACTOR", "STARTED (UTC)", "WHY NOT")
			for _, r := range review.Stuck {
				t.row(r.Type+"/"+r.ActorID, stamp(r.StartedAt), r.Reason)
			}
		}
		if len(review.Changed) > 0 {
			t.line("")
			t.row("ACTOR", "STARTED (UTC)", "STEPS WITH OTHER ARGUMENTS")
			for _, r := range review.Changed {
				t.row(r.Type+"/"+r.ActorID, stamp(r.StartedAt), strings.Join(r.Steps, ", "))
			}
			t.line(changedSteps)
		}
	}, code)
}

func (t *table) runs(list []runtime.Run, details bool) {
	if len(list) == 0 {
		t.line("no such runs")
		return
	}
	header := []any{"ACTOR", "WORKFLOW", "VERSION", "STATUS", "STARTED (UTC)", "ENDED (UTC)", "WAITS FOR", "SINCE (UTC)", "ERROR"}
	if details {
		header = append(header, "TEXT")
	}
	t.row(header...)
	for _, r := range list {
		status := r.Status
		if r.Stopped != "" {
			status = runtime.StoppedRuns
		} else if r.Blocked {
			status = runtime.BlockedRuns
		}
		cells := []any{
			r.Type + "/" + r.ActorID, r.Workflow, numberOrDash(r.Version), status, stamp(r.StartedAt), stampOrDash(r.EndedAt), waits(r.Waits), stampOrDash(r.WaitsSince),
			errorKind(r.ErrorKind),
		}
		if details {
			cells = append(cells, cmp.Or(clip(r.ErrorText), "-"))
		}
		t.row(cells...)
	}
}

// steps lists the steps of a run.
func (t *table) steps(list []runtime.RunStep, details bool) {
	if len(list) == 0 {
		return
	}
	t.line("")
	header := []any{"STEP", "STARTED (UTC)", "ENDED (UTC)", "ATTEMPTS", "NEXT ATTEMPT (UTC)", "ERROR"}
	if details {
		header = append(header, "TEXT", "ARGUMENTS")
	}
	t.row(header...)
	for _, s := range list {
		cells := []any{clip(s.Name), stamp(s.StartedAt), stampOrDash(s.EndedAt), numberOrDash(s.Attempts), stampOrDash(s.NextAttempt), errorKind(s.ErrorKind)}
		if details {
			cells = append(cells, cmp.Or(clip(s.ErrorText), "-"), cmp.Or(clip(string(s.Arguments)), "-"))
		}
		t.row(cells...)
	}
}

func waits(paths []string) string { return cmp.Or(clip(strings.Join(paths, ", ")), "-") }

func numberOrDash(n int) string {
	if n == 0 {
		return "-"
	}
	return strconv.Itoa(n)
}

func stampOrDash(at time.Time) string {
	if at.IsZero() {
		return "-"
	}
	return stamp(at)
}
