package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/sender"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

var _ actors.Client = (*Runtime)(nil)

// check returns why a call cannot begin, or nil: the runtime is closed, or ctx has ended or belongs to a transaction or a turn. Calls that
// only read are allowed in turns. A ctx that has ended must not leave a message behind.
func (rt *Runtime) check(ctx context.Context, allowInTurn bool) error {
	switch {
	case rt.closed.Load():
		return actors.ErrClosed
	case untyped.InTransaction(ctx):
		return actors.ErrInsideTransaction
	case !allowInTurn && untyped.InTurn(ctx):
		return actors.ErrCallCycle
	}
	return ctx.Err()
}

// message checks a call and returns its message. It asks the policy before anything is read.
func (rt *Runtime) message(ctx context.Context, c actors.Call) (*store.Enqueue, error) {
	if err := rt.program.CheckJob(c); err != nil {
		rt.emit.JobMissing(ctx, c.Type)
		return nil, err
	}
	def := rt.program.Types[c.Type]
	if def == nil {
		return nil, rt.unknownType(ctx, c.Type)
	}
	operation := def.Operation(c.Operation)
	if operation == nil || untyped.IsInternal(c.Operation) && c.RowChange() == "" || operation.IsReport || def.Job != nil && !c.IsJob() {
		return nil, &actors.UnknownOperation{Type: c.Type, Operation: c.Operation}
	}
	if len(c.Arguments) > rt.cfg.PayloadBytes {
		return nil, &actors.TooLarge{What: "arguments", Bytes: len(c.Arguments), Limit: rt.cfg.PayloadBytes}
	}
	if !isOwnCall(ctx, c) && (operation.ReadOnly || c.Submit() == nil) {
		if err := rt.allowed(ctx, operation.ReadOnly, actors.Request{Type: c.Type, ID: c.ID, Operation: c.Operation, Input: c.Input}); err != nil {
			return nil, err
		}
	}
	e := &store.Enqueue{
		Message: store.Message{
			ID: ids.NewMessage(c.Type), Type: c.Type, ActorID: c.ID, Operation: c.Operation, Arguments: c.Arguments,
			Origin: store.FromClient, IdempotencyKey: c.IdempotencyKey, MaxAttempts: rt.cfg.Attempts, Priority: int(c.Priority),
		},
		When: c.When, Cap: rt.cfg.Mailbox,
	}
	if c.IsJob() {
		e.Message.ActorID = cmp.Or(c.ID, e.Message.ID)
		e.Cap = 0 // the calls for a key share a mailbox, and the last one must not be refused
	}
	if change := c.RowChange(); change != "" {
		e.Cap = 0 // a full mailbox must not refuse the write of a row
		e.IfExists = change == untyped.RowLeft || change == untyped.RowDeleted
	} else if writeclient.Hops(ctx) > maxHops && !c.IsJob() {
		return nil, actors.Permanent(fmt.Errorf("send %s.%s: functions of OnWrite and handlers have led to each other %d times; "+
			"send the message only if Before and After differ in what that is about", c.Type, c.Operation, maxHops))
	}
	if c.IdempotencyKey != "" {
		fingerprint, err := ids.Fingerprint(c.Operation, c.Arguments)
		if err != nil {
			return nil, err
		}
		e.Message.Fingerprint = fingerprint
	}
	return e, nil
}

// maxHops ends a function of OnWrite whose message changes the row again, without end.
const maxHops = 100

// isOwnCall reports whether a call needs no rule: that of a job, of a row, or of a commit action, which is its actor's own.
func isOwnCall(ctx context.Context, c actors.Call) bool {
	return c.IsJob() || c.RowChange() != "" || untyped.AttemptIn(ctx) != nil
}

// beginCall starts the span of a call, and completes the metadata of its message.
func (rt *Runtime) beginCall(ctx context.Context, verb string, c actors.Call, m *store.Message) (context.Context, telemetry.Span) {
	ctx, span := rt.emit.CallStarted(ctx, verb, m)
	if !c.IsJob() {
		m.Meta = sender.Sender{User: rt.visitorOf(ctx, c), IsTold: verb == "tell", Hops: writeclient.Hops(ctx)}.AddTo(m.Meta)
	}
	return ctx, span
}

// enqueueError returns the error of an enqueue that stored nothing, or nil.
func enqueueError(e *store.Enqueue) error {
	switch e.Outcome {
	case store.Conflict:
		return &actors.IdempotencyConflict{Message: callers.RefOf(&e.Message), Differs: e.Differs}
	case store.Full:
		return &actors.MailboxFull{Type: e.Message.Type, Depth: e.Depth, Limit: e.Cap}
	case store.Done, store.Duplicate:
		return nil
	}
	if e.IfExists && e.Outcome == store.Missing {
		return nil
	}
	if e.Err != nil {
		return fmt.Errorf("enqueue: %w", e.Err)
	}
	return fmt.Errorf("enqueue: the store answered %q", e.Outcome)
}

// AskCall implements actors.Client. It stores the message and waits for its result. If the message can run at once, the flush that stores
// it also claims it, and its turn starts in this process (turns.Claimer.StartClaimed).
func (rt engine) AskCall(ctx context.Context, c actors.Call) (result json.RawMessage, err error) {
	c.Submit().Report(untyped.NotStored)
	if err := rt.check(ctx, false); err != nil {
		return nil, err
	}
	e, err := rt.message(ctx, c)
	if err != nil {
		return nil, err
	}
	ctx, cancel := rt.withDeadline(ctx)
	defer cancel()
	ctx, span := rt.beginCall(ctx, "ask", c, &e.Message)
	defer func() { rt.emit.CallEnded(span, &e.Message, err) }()
	caller := rt.callers.Add(e.Message.ID) // before the message is stored, so that its result is not missed
	defer rt.callers.Remove(caller)
	began, id := time.Now(), e.Message.ID
	err = rt.enqueue(ctx, e, caller)
	c.Submit().Report(submitOutcome(id, e, err))
	if err != nil {
		if ctx.Err() != nil && errors.Is(err, actors.ErrOutcomeUnknown) && errors.Is(err, ctx.Err()) {
			return nil, &actors.AskTimeout{Message: callers.RefOf(&e.Message), Waited: time.Since(began), For: "unknown", Cause: err}
		}
		return nil, err
	}
	if done, ok := callers.ResultOf(&e.Message); ok && e.Outcome == store.Duplicate {
		return done.Value, done.Err
	}
	return rt.wait(ctx, caller, callers.RefOf(&e.Message), began)
}

// withDeadline returns ctx with the default deadline, if it has none.
func (rt *Runtime) withDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	if _, ok := ctx.Deadline(); ok {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, rt.cfg.AskTimeout)
}

// TellCall implements actors.Client.
func (rt engine) TellCall(ctx context.Context, c actors.Call) (actors.MessageRef, error) {
	if tx := untyped.TransactionIn(ctx); tx != nil {
		return rt.TellTxCall(ctx, tx, c)
	}
	if err := rt.check(ctx, false); err != nil {
		return actors.MessageRef{}, err
	}
	told := rt.tellAll(ctx, []actors.Call{c})
	return told[0].Message, told[0].Err
}

// TellManyCall implements actors.Client.
func (rt engine) TellManyCall(ctx context.Context, calls []actors.Call) ([]actors.Told, error) {
	if tx := untyped.TransactionIn(ctx); tx != nil {
		return rt.tellAllInTx(ctx, tx, calls)
	}
	if err := rt.check(ctx, false); err != nil {
		return nil, err
	}
	return rt.tellAll(ctx, calls), nil
}

// tellAll stores messages. They are submitted together, so they need as few flushes as possible.
func (rt *Runtime) tellAll(ctx context.Context, calls []actors.Call) []actors.Told {
	ctx, cancel := rt.withDeadline(ctx)
	defer cancel()
	told := make([]actors.Told, len(calls))
	pending := make([]*pendingEnqueue, len(calls))
	spans := make([]telemetry.Span, len(calls))
	var items []*groupcommit.Item
	for n, c := range calls {
		e, err := rt.message(ctx, c)
		if err != nil {
			told[n].Err = err
			continue
		}
		var spanned context.Context
		spanned, spans[n] = rt.beginCall(ctx, "tell", c, &e.Message)
		pending[n] = rt.newEnqueue(spanned, e, nil)
		items = append(items, pending[n].item)
	}
	rt.writer.Submit(groupByActor(items)...)
	for n, p := range pending {
		if p == nil {
			continue
		}
		err := rt.waitStored(ctx, p)
		rt.emit.CallEnded(spans[n], &p.enqueue.Message, err)
		if told[n].Err = err; err == nil {
			told[n].Message = callers.RefOf(&p.enqueue.Message)
		}
	}
	return told
}

// groupByActor moves the items of each actor behind its first one, in their order. So few flushes have to lock and write each actor.
func groupByActor(items []*groupcommit.Item) []*groupcommit.Item {
	if len(items) < 3 {
		return items
	}
	byActor := map[actors.Address][]*groupcommit.Item{}
	for _, i := range items {
		byActor[i.Actor] = append(byActor[i.Actor], i)
	}
	grouped := make([]*groupcommit.Item, 0, len(items))
	for _, i := range items {
		grouped = append(grouped, byActor[i.Actor]...)
		delete(byActor, i.Actor)
	}
	return grouped
}

// enqueue stores a message. If caller is not nil, it then waits for that message.
func (rt *Runtime) enqueue(ctx context.Context, e *store.Enqueue, caller *callers.Caller) error {
	p := rt.newEnqueue(ctx, e, caller)
	rt.writer.Submit(p.item)
	return rt.waitStored(ctx, p)
}

// pendingEnqueue is a message on its way to the database.
type pendingEnqueue struct {
	rt      *Runtime
	trace   context.Context // of the call, only for events
	caller  *callers.Caller // that waits for the result, or nil
	enqueue *store.Enqueue
	sent    *store.Enqueue // a copy for the flush, because the call may have ended when the store fills it in
	item    *groupcommit.Item
	stored  chan error
	began   time.Time
}

// newEnqueue prepares a message for the group commit.
func (rt *Runtime) newEnqueue(ctx context.Context, e *store.Enqueue, caller *callers.Caller) *pendingEnqueue {
	p := &pendingEnqueue{rt: rt, trace: ctx, caller: caller, enqueue: e, sent: new(*e), stored: make(chan error, 1), began: time.Now()}
	p.item = &groupcommit.Item{Enqueue: p.sent, Actor: actors.Address{Type: e.Message.Type, ID: e.Message.ActorID}, Receiver: p}
	return p
}

// Flushed starts the turn if the message was claimed, and wakes waitStored.
func (p *pendingEnqueue) Flushed(err error) {
	if err == nil {
		err = enqueueError(p.sent)
	} else if p.item.Resent() {
		err = fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	if err == nil && p.caller != nil {
		p.rt.callers.Stored(p.caller, p.sent.Message.ID, p.sent.Message.Instance)
	}
	p.rt.emit.MessageStored(p.trace, p.sent, err)
	p.rt.claimer.StartClaimed(p.sent, err)
	p.stored <- err
}

// waitStored waits until a message is stored. If ctx ends while the message waits for a flush, the message is withdrawn, and the error is an
// *actors.Withdrawn. If ctx ends during the flush, or the answer to a commit was lost, the error wraps ErrOutcomeUnknown.
func (rt *Runtime) waitStored(ctx context.Context, p *pendingEnqueue) error {
	e := p.enqueue
	select {
	case err := <-p.stored:
		*e = *p.sent
		if errors.Is(err, store.ErrUnclear) {
			return fmt.Errorf("message %s: %w", e.Message.ID, actors.ErrOutcomeUnknown)
		}
		return err
	case <-ctx.Done():
		err := fmt.Errorf("message %s: %w: %w", e.Message.ID, actors.ErrOutcomeUnknown, ctx.Err())
		if !rt.writer.Withdraw(p.item) {
			return err
		}
		if !p.item.Resent() {
			err = &actors.Withdrawn{Waited: time.Since(p.began), Cause: ctx.Err()}
		}
		rt.claimer.StartClaimed(p.sent, err) // an earlier flush may have reserved a worker, and found the actor locked
		rt.emit.MessageStored(ctx, e, err)
		return err
	}
}

// wait waits for the result of a stored message until ctx ends. If the turn runs in this process, the result comes from memory. Otherwise
// the message is read after a hint, and periodically.
func (rt *Runtime) wait(ctx context.Context, caller *callers.Caller, m actors.MessageRef, began time.Time) (json.RawMessage, error) {
	pause := max(rt.cfg.Poll/2, rt.callers.ReadInterval(rt.cfg.PollIdle))
	for tries := 0; ; tries++ {
		if !rt.tasks.Running() {
			pause = min(pause, 5*time.Millisecond<<min(tries, 8))
			rt.runWithoutWorkers(caller, m, tries)
		} else if instance := rt.callers.Instance(caller); instance != "" && rt.rowType(m.Type) != nil {
			rt.claimer.RunUntil(instance, m) // the start of its run may be the last of thousands that an import has left
		}
		timer := time.NewTimer(pause)
		select {
		case <-caller.Recheck:
			timer.Stop()
		case done := <-caller.Done:
			timer.Stop()
			return done.Value, done.Err
		case <-ctx.Done():
			timer.Stop()
			return nil, rt.timeout(ctx, m, began)
		case <-timer.C:
		}
		pause = min(2*pause, rt.cfg.PollIdle)
		stored, outcome, err := rt.readMessage(ctx, caller, m.ID)
		switch {
		case err != nil: // it may be temporary; the deadline ends the wait
		case outcome == store.Missing:
			return nil, rt.missing(ctx, caller, m)
		default:
			if done, ok := callers.ResultOf(&stored); ok {
				return done.Value, done.Err
			}
		}
	}
}

// readMessage reads the message of a caller. It returns the end of a message only if a failover cannot lose it (G35): the process that
// committed it has announced it, or the store has confirmed it.
func (rt *Runtime) readMessage(ctx context.Context, caller *callers.Caller, id string) (store.Message, store.Outcome, error) {
	m, _, outcome, err := rt.store.Message(ctx, id)
	if rt.standby == nil || err != nil || outcome == store.Missing || m.Status == store.Live || rt.callers.Announced(caller) == id {
		return m, outcome, err
	}
	return rt.standby.ConfirmMessage(ctx, id)
}

// runWithoutWorkers runs the actor up to the caller's message in a process where Run does not run.
func (rt *Runtime) runWithoutWorkers(caller *callers.Caller, m actors.MessageRef, tries int) {
	instance := rt.callers.Instance(caller)
	if instance == "" || rt.closed.Load() {
		return
	}
	if tries == 1 || tries == 8 {
		rt.registry.Recover() // another process has claimed the message, and may be dead
	}
	rt.registry.BeatIfDue(context.Background())
	rt.claimer.RunUntil(instance, m)
}

// missing returns why a stored message is gone: its actor was destroyed, or a database that took over after a failure never received it.
func (rt *Runtime) missing(ctx context.Context, caller *callers.Caller, m actors.MessageRef) error {
	snap, err := rt.Committed(ctx, actors.Address{Type: m.Type, ID: m.ActorID})
	if err == nil && snap.Instance != "" && snap.Instance == rt.callers.Instance(caller) {
		return fmt.Errorf("message %s is gone, although its actor exists: %w", m.ID, actors.ErrOutcomeUnknown)
	}
	return actors.ErrActorDestroyed
}

// timeout returns the error of a call whose ctx has ended, with what the message is waiting for.
func (rt *Runtime) timeout(ctx context.Context, m actors.MessageRef, began time.Time) error {
	e := &actors.AskTimeout{Message: m, Waited: time.Since(began), For: "unknown", Cause: ctx.Err()}
	look, cancel := context.WithTimeout(context.WithoutCancel(ctx), 100*time.Millisecond)
	defer cancel()
	if _, waiting, _, err := rt.store.Message(look, m.ID); err == nil && waiting != "" {
		e.For = waiting
	}
	return e
}

// WaitCall implements actors.Client. A reference that is not the actor's own is refused like one that is not allowed.
func (rt engine) WaitCall(ctx context.Context, ref actors.MessageRef) (json.RawMessage, error) {
	if err := rt.check(ctx, false); err != nil {
		return nil, err
	}
	def := rt.program.Types[ref.Type]
	if def == nil || def.Operation(ref.Operation) == nil || actors.CheckID(ref.ActorID) != nil {
		return nil, fmt.Errorf("%w: %w", actors.ErrUnauthorized, actors.ErrUnknownMessage)
	}
	operation := def.Operation(ref.Operation)
	request := actors.Request{Type: ref.Type, ID: ref.ActorID, Operation: ref.Operation}
	m, _, outcome, err := rt.store.Message(ctx, ref.ID)
	if err != nil {
		return nil, fmt.Errorf("read message: %w", err)
	}
	genuine := outcome != store.Missing && m.Type == ref.Type && m.ActorID == ref.ActorID && m.Operation == ref.Operation
	var unreadable error // returned only to callers that may know that the message exists
	if genuine {
		request.Input, unreadable = operation.Decode(m.Arguments)
	}
	switch err := rt.allowed(ctx, operation.ReadOnly, request); {
	case !genuine && (err == nil || errors.Is(err, rule.ErrNoInput)): // a typed rule cannot decide about a message that is gone
		return nil, fmt.Errorf("%w: %w", actors.ErrUnauthorized, actors.ErrUnknownMessage)
	case err != nil:
		return nil, err
	case unreadable != nil:
		return nil, unreadable
	}
	ctx, cancel := rt.withDeadline(ctx)
	defer cancel()
	caller := rt.callers.Add(m.ID)
	defer rt.callers.Remove(caller)
	rt.callers.Stored(caller, m.ID, m.Instance)
	// The message may have ended before the caller was added.
	if m, outcome, err := rt.readMessage(ctx, caller, ref.ID); err == nil {
		if outcome == store.Missing {
			return nil, actors.ErrActorDestroyed
		}
		if done, ok := callers.ResultOf(&m); ok {
			return done.Value, done.Err
		}
	}
	return rt.wait(ctx, caller, ref, time.Now())
}

// Announce notifies the workers about messages that TellTx stored. Call it after their transaction was committed. Otherwise the messages
// wait for the next poll. With Config.SingleOwner, polling ends a minute after the last TellTx.
func (rt *Runtime) Announce(messages ...actors.MessageRef) {
	announced := map[string]bool{}
	for _, m := range messages {
		if !announced[m.Type] {
			announced[m.Type] = true
			rt.notify.WorkForAll(tasks.Messages, m.Type, 0)
		}
	}
}

// ReadCall implements actors.Client.
func (rt engine) ReadCall(ctx context.Context, typ, id string) (actors.Snapshot, error) {
	if err := rt.check(ctx, true); err != nil {
		return actors.Snapshot{}, err
	}
	if rt.Definition(typ) == nil {
		return actors.Snapshot{}, rt.unknownType(ctx, typ)
	}
	request := actors.Request{Type: typ, ID: id, Operation: actors.SnapshotOp}
	if err := rt.allowed(ctx, true, request); err != nil {
		return actors.Snapshot{}, err
	}
	snap, err := rt.Committed(ctx, actors.Address{Type: typ, ID: id})
	if err != nil || snap.RightsChanged == 0 {
		return snap, err
	}
	// The rows may be newer than the loss of the right, and a component of an open page may be about to show them.
	if err := rt.allowed(ctx, true, request); err != nil {
		return actors.Snapshot{}, err
	}
	return snap, nil
}

// DestroyCall implements actors.Client.
func (rt engine) DestroyCall(ctx context.Context, typ, id string) (bool, error) {
	tx := untyped.TransactionIn(ctx)
	if err := rt.check(ctx, false); err != nil && !errors.Is(err, actors.ErrInsideTransaction) {
		return false, err
	}
	if rt.program.Types[typ] == nil {
		return false, rt.unknownType(ctx, typ)
	}
	if untyped.AttemptIn(ctx) == nil {
		if err := rt.ask(ctx, "Destroy", rt.cfg.Policy.Destroy, actors.Request{Type: typ, ID: id}); err != nil {
			return false, err
		}
	}
	if tx != nil {
		gone, err := rt.destroyInTx(ctx, tx, actors.Address{Type: typ, ID: id})
		return gone.Existed, err
	}
	return rt.destroy(ctx, actors.Address{Type: typ, ID: id})
}

// destroy removes an actor and reports whether it existed.
func (rt *Runtime) destroy(ctx context.Context, a actors.Address) (bool, error) {
	gone, err := rt.store.Destroy(ctx, a)
	if err != nil {
		return false, fmt.Errorf("destroy: %w", err)
	}
	if gone.Existed {
		rt.destroyed(ctx, a, gone)
	}
	return gone.Existed, nil
}

// destroyed notifies what still knows an actor after its removal was committed.
func (rt *Runtime) destroyed(ctx context.Context, a actors.Address, gone store.Destroyed) {
	rt.retention.Destroyed(a, gone.Instance)
	rt.emit.ActorEvent(ctx, telemetry.ActorDestroyed, a, nil)
}
