package runtime

import (
	"context"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Admin lets operators inspect and repair a runtime. Its methods ask the rule of actors.Operators (the Administer policy) before they read
// anything, so a refusal does not reveal what exists. Without that rule, all requests are refused.
// The methods ask about these actions and resources:
//
//	Status        show     runtime
//	Problems      show     runtime, and for error texts what ProblemKind.ErrorRight returns; so do Overview and ReadErrors
//	Outage        show     runtime
//	Doctor        diagnose runtime
//	Checks        diagnose runtime
//	Rates         show     runtime
//	Processes     list     process; so does Loads
//	Pages         list     connection; so do OpenPages and ExplainPage
//	Queries       list     connection, or inspect for error texts
//	ReconnectPage reconnect connection, with the id of the page
//	RevokeSession revoke   session, with the id of the page
//	DeadLetters   list     dead_letter, or inspect for error texts and arguments
//	Retry         retry    dead_letter, with its id
//	RetryAll      retry    dead_letter, without an id and then with that of each
//	DeadLetter    list     dead_letter, or inspect with its id
//	Causes        list     dead_letter, as do BulkRetry and BulkRetries
//	StartRetry    retry_many dead_letter, as does PreviewRetry
//	StopRetry     stop     retry, with its id
//	Queues        list     queue, as do Partitions and StoppedQueues
//	StopQueue     stop     queue, with its name
//	StartQueue    start    queue, with its name
//	Jobs          list     queue
//	ListJobs      list     effect, or inspect for error texts and inputs
//	RunJobs       retry    effect, without an id and then with that of each
//	CancelJobs    destroy  instance, without an id and then with type/id of each
//	Reminders     list     reminder
//	FailedEffects list     effect, or inspect for error texts and arguments
//	EffectError   inspect  effect
//	RetryEffect   retry    effect, with its id
//	RetryEffects  retry    effect, without an id and then with that of each
//	Runs          list     run, or inspect for error texts
//	Run           show     run, with the id type/id, or inspect for error texts and arguments
//	CheckRuns     check    run, as does ReviewRuns
//	CancelRun     cancel   run, with the id type/id
//	TerminateRun  terminate run, with the id type/id
//	RetryRun      retry    run, with the id type/id
//	RetryRuns     retry    run, without an id and then with that of each
//	CheckRun      check    run, with the id type/id
//	ListActors    list     instance
//	ActorTypes    show     runtime
//	Actor         list     message, with the id type/id; so do History and Message
//	StateAt       inspect  instance, with the id type/id; so does Message for its content
//	Tell          tell     instance, with the id type/id
//	Destroy       destroy  instance, with the id type/id
//	Pause         pause    instance, with the id type/id
//	Resume        resume   instance, with the id type/id
//	Actors        list     instance; so do Active, WithoutPendingWork, Orphaned and Find
//	StatesFor     inspect  instance
//	Prune         preview  message, instance or process, or prune if it deletes
//	Cleanup       cleanup  process
//	Triggers      list     trigger; also MissingTriggers and UnusedTriggers
//	DropTriggers  drop     trigger; also DropUnusedTriggers
//	Shrink        shrink   runtime
//	Audit         list     audit, or inspect for the arguments of sent messages
//
// Actions, refusals and what needs "inspect" are recorded in the audit log: see WithOperator.
//
// # Hidden fields
//
// An Admin, the audit log and the journal leave out fields with the tag lockstep:"hidden", at any depth of a state, of arguments and of results.
// They also leave out what this build cannot judge: unknown keys and operations, the details of rejections, and values whose type has both
// hidden fields and its own JSON methods. Stored JSON does not name the type of a value in a field of type any or json.RawMessage, so tag that
// field itself. Error texts are not filtered.
//
// # Concurrency
//
// An Admin also works without Run, and from another process on the same database unless one has Config.SingleOwner. It is safe for concurrent use.
type Admin struct {
	rt        *Runtime
	unchecked bool // see Unchecked
}

// Admin returns the runtime's API for operators.
func (rt *Runtime) Admin() Admin { return Admin{rt: rt} }

// OutOfRange is the error for an argument of an Admin method that is invalid or exceeds a limit.
type OutOfRange struct{ What, Got, Bounds string }

func (e *OutOfRange) Error() string { return fmt.Sprintf("%s %s: must be %s", e.What, e.Got, e.Bounds) }

// Unchecked returns an Admin that reads without asking the policy, and without recording views in the audit log. It is for reads that
// several operators share: the caller must call Authorize for each of them before it shows the result. Actions still ask the policy.
func (a Admin) Unchecked() Admin { return Admin{rt: a.rt, unchecked: true} }

// Authorize asks the Administer policy, as the methods of Admin do. A refusal wraps actors.ErrUnauthorized. Refusals and requests to
// "inspect" are recorded in the audit log. If an inspection cannot be recorded, Authorize returns that error.
func (a Admin) Authorize(ctx context.Context, r actors.AdminRequest) error {
	if err := a.rt.check(ctx, false); err != nil {
		return err
	}
	var policy func(context.Context, actors.Request) error
	if administer := a.rt.cfg.Policy.Administer; administer != nil {
		policy = func(ctx context.Context, _ actors.Request) error { return administer(ctx, r) }
	}
	if err := a.rt.ask(ctx, "Administer", policy, actors.Request{Type: r.Resource, Operation: r.Action}); err != nil {
		a.recordRefusal(ctx, r)
		return err
	}
	if r.Action == "inspect" {
		return a.recordView(ctx, r)
	}
	return nil
}

// Allows reports whether the Administer policy allows a request, without recording or logging it. Use it to decide what to offer.
func (a Admin) Allows(ctx context.Context, r actors.AdminRequest) bool {
	defer func() { _ = recover() }() // a policy that panics refuses
	administer := a.rt.cfg.Policy.Administer
	return administer != nil && administer(ctx, r) == nil
}

// may authorizes a read. Actions use act.
func (a Admin) may(ctx context.Context, action, resource, id string) error {
	if a.unchecked {
		return a.rt.check(ctx, false)
	}
	return a.Authorize(ctx, actors.AdminRequest{Action: action, Resource: resource, ResourceID: id})
}

// mayList authorizes the reading of a list, with or without its error texts and arguments.
func (a Admin) mayList(ctx context.Context, resource string, details bool) error {
	if details {
		return a.may(ctx, "inspect", resource, "")
	}
	return a.may(ctx, "list", resource, "")
}

// actOnActor performs an action on an actor or its run. do reports whether that exists.
func (a Admin) actOnActor(ctx context.Context, name, resource string, actor actors.Address, do func() (bool, error)) (found bool, err error) {
	x := action[bool]{name: name, resource: resource, id: actor.Type + "/" + actor.ID, invalid: a.checkAddress(actor), summary: foundSummary}
	return act(ctx, a, x, do)
}

func foundSummary(found bool) string {
	if found {
		return ""
	}
	return "not found"
}

// Pause makes the messages of an actor wait until Resume. A turn in progress finishes. Pause reports whether the actor exists: one that
// was never used, or was destroyed, cannot be paused. Pausing a paused actor changes nothing.
//
// Pausing the actor of a job holds the job only if it is not due yet. StopQueue holds the jobs that wait for a worker or for a retry.
func (a Admin) Pause(ctx context.Context, actor actors.Address) (found bool, err error) {
	return a.actOnActor(ctx, "pause", "instance", actor, func() (bool, error) { return a.pause(ctx, "pause", actor, true) })
}

// Resume lets a paused actor process its messages again, in order. It reports whether the actor exists.
func (a Admin) Resume(ctx context.Context, actor actors.Address) (found bool, err error) {
	found, err = a.actOnActor(ctx, "resume", "instance", actor, func() (bool, error) { return a.pause(ctx, "resume", actor, false) })
	if found {
		a.rt.notify.WorkForAll(tasks.Messages, actor.Type, 0)
	}
	return found, err
}

func (a Admin) pause(ctx context.Context, action string, actor actors.Address, paused bool) (bool, error) {
	outcome, err := a.rt.store.Pause(ctx, actor, paused)
	if err != nil {
		return false, fmt.Errorf("%s: %w", action, err)
	}
	if outcome == store.Done {
		kind := telemetry.ActorPaused
		if !paused {
			kind = telemetry.ActorResumed
		}
		a.rt.emit.ActorEvent(ctx, kind, actor, nil)
	}
	return outcome == store.Done, nil
}

// bounded returns n, or fallback if n is zero. The error is an *OutOfRange unless the result is between 1 and limit.
func bounded(what string, n, fallback, limit int) (int, error) {
	if n == 0 {
		n = fallback
	}
	if n < 1 || n > limit {
		return 0, &OutOfRange{what, fmt.Sprint(n), fmt.Sprintf("1 to %d", limit)}
	}
	return n, nil
}
