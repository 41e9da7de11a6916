// Package actor runs the messages of one actor on its state in memory, and says what to store.
//
// It writes nothing. The caller claims a message, calls [Actor.Prepare] and [Actor.Handle], writes the commit, and then calls
// [Actor.Committed]. If anything fails, [Actor.Restore] makes the next message start from the last committed state.
package actor

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/journal"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Config has what all actors of a runtime share.
type Config struct {
	Program        *program.Program
	PayloadBytes   int // limits of runtime.Config
	ResultBytes    int
	StateBytes     int
	Attempts       int    // of the messages that turns send
	EffectAttempts int    // of effects whose definition does not say
	Build          string // of the program, as untyped.Execution needs it
	Host           Host
	Journals       map[string]journal.Limits // by actor type
	Store          Reader
	Emit           *telemetry.Emitter
}

// Reader reads what turns need besides the state. A store.Store does.
type Reader interface {
	RemindersOf(ctx context.Context, instance string) ([]actors.Reminder, error)
	Effects(ctx context.Context, ids []string) ([]store.EffectProgress, error)
	History(ctx context.Context, last string) ([]untyped.HistoryTurn, error)
	LatestRun(ctx context.Context, a actors.Address) (store.Run, store.Outcome, error)
}

// Actor is the state of an actor in memory. One goroutine at a time may use it.
type Actor struct {
	Address actors.Address

	cfg *Config
	def *actors.Definition

	state    any                        // *S, nil until it is loaded
	snapshot actors.Snapshot            // as it was claimed, until it is loaded
	base     json.RawMessage            // the state before its activation hook, from which it is restored
	encoded  json.RawMessage            // the state as it would be stored
	unknown  json.RawMessage            // fields of the stored state that this build does not have, or nil
	values   map[string]json.RawMessage // of the observables
	revision int64
	loadedAt int64 // the revision as loaded: later ones were committed from this memory
	stored   bool  // a commit has stored state
	dirty    bool  // a migration or the hook changed what is stored: the next commit stores it and broadcasts all observables

	history string            // id of the last message in the history of the unfinished run, or "" if there is none
	run     untyped.ActiveRun // that run. It uses the state, so both are dropped together

	journal *journal.Recorder // nil if the type has no journal
}

// New returns an actor that was just claimed.
func New(cfg *Config, def *actors.Definition, claimed *store.ClaimedActor) Actor {
	return Actor{
		Address: actors.Address{Type: claimed.Type, ID: claimed.ActorID}, cfg: cfg, def: def,
		snapshot: claimed.Snapshot, loadedAt: claimed.Snapshot.Revision, history: claimed.History,
	}
}

// Continue prepares an actor in memory that was claimed again. If its run was terminated meanwhile, the run and the state are dropped.
func (a *Actor) Continue(claimed *store.ClaimedActor) {
	if a.history != claimed.History {
		a.history = claimed.History
		a.Restore()
	}
}

// Call is a message whose arguments are decoded.
type Call struct {
	operation *untyped.Operation
	arguments any
	effects   []untyped.StoredEffect
}

// Prepare loads the state and the unfinished run, if they are not in memory, and decodes a message. If it fails, the message was not tried:
// another build of the program may be able to process it.
func (a *Actor) Prepare(ctx context.Context, t *store.Turn) (Call, error) {
	if err := a.Load(ctx); err != nil {
		return Call{}, err
	}
	operation := a.def.Operation(t.Operation)
	if operation == nil {
		return Call{}, &actors.UnknownOperation{Type: t.Type, Operation: t.Operation}
	}
	arguments, err := operation.Decode(t.Arguments)
	if err != nil {
		return Call{}, err
	}
	effects, err := a.effectsOfKey(ctx)
	return Call{operation, arguments, effects}, err
}

// Load loads the state and the unfinished run, if they are not in memory.
func (a *Actor) Load(ctx context.Context) error {
	if err := a.load(); err != nil {
		return err
	}
	if a.history == "" || a.run != nil {
		return nil
	}
	return a.replay(ctx)
}

// load migrates and decodes the state, and runs its activation hook. After Restore it skips the migration, which was done before.
func (a *Actor) load() error {
	if a.state != nil {
		return nil
	}
	doc, restored := a.base, a.base != nil
	if !restored {
		stored := a.snapshot
		var err error
		if doc, err = a.def.Upgrade(stored.Version, stored.State); err != nil {
			return err
		}
		a.stored, a.revision = stored.State != nil, stored.Revision
		a.dirty = a.stored && (stored.Version != a.def.StateVersion() || !bytes.Equal(doc, stored.State))
	}
	state, err := a.def.Load(a.def.StateVersion(), doc)
	if err != nil {
		return err
	}
	if a.base, err = a.encode(state); err != nil {
		return err
	}
	if !restored {
		a.unknown = a.def.Unknown(doc, a.base)
		if limits, ok := a.cfg.Journals[a.def.Name]; ok {
			a.journal = journal.NewRecorder(limits, a.def, a.snapshot, a.base)
		}
	}
	if err := a.def.Activate(state, a.Address.ID, a.revision); err != nil {
		return err
	}
	encoded, err := a.encode(state)
	if err != nil {
		return err
	}
	if !restored || !bytes.Equal(encoded, a.encoded) {
		if a.values, err = a.observe(state, encoded); err != nil {
			return err
		}
	}
	a.dirty = a.dirty || !bytes.Equal(a.base, encoded)
	a.state, a.encoded, a.snapshot.State = state, encoded, nil
	return nil
}

// replay brings the unfinished run back into memory.
func (a *Actor) replay(ctx context.Context) error {
	history, err := a.cfg.Store.History(ctx, a.history)
	if err != nil {
		return err
	}
	run, diverged, err := a.def.Replay(a.replayExecution(ctx), a.state, history)
	if err != nil {
		return err
	}
	if a.run = run; diverged {
		a.cfg.Emit.ActorEvent(ctx, telemetry.RunDiverged, a.Address, nil)
	}
	return nil
}

func (a *Actor) encode(state any) (json.RawMessage, error) {
	return document.Encode("state", state, a.stateLimit())
}

// observe computes the observables. They must not change the state.
func (a *Actor) observe(state any, encoded json.RawMessage) (map[string]json.RawMessage, error) {
	observables := a.def.Observables()
	if len(observables) == 0 {
		return nil, nil
	}
	values := make(map[string]json.RawMessage, len(observables))
	for _, o := range observables {
		v, err := o.Value(state)
		if err != nil {
			return nil, fmt.Errorf("observable %s: %w", o.Name, err)
		}
		if values[o.Name], err = document.Encode("observable "+o.Name, v, a.cfg.StateBytes); err != nil {
			return nil, err
		}
	}
	if a.def.Aliased() {
		again, err := a.encode(state)
		if err != nil {
			return nil, err
		}
		if !bytes.Equal(encoded, again) {
			return nil, actors.Permanent(&actors.QueryChangedState{Type: a.def.Name, Operation: "an observable"})
		}
	}
	return values, nil
}

// Change is what a commit changes about its actor in memory, and what the caller of the message gets.
type Change struct {
	Result  callers.Result
	Actions *Actions // the commit actions of the turn; nil if it has none

	RunTurns   int               // in the history of the run, if the commit has a Run
	RunFailure telemetry.Failure // that ended it
	Parent     actors.Address    // whose run has called this one, while it is unfinished; otherwise zero

	IsRunAbandoned  bool             // see untyped.RunTurn.IsAbandoned
	RowRunRejection *actors.Rejected // that has ended a run which the actor's row has started, or nil

	encoded  json.RawMessage
	values   map[string]json.RawMessage
	isReport bool // the handler has accepted a report of an effect
}

// Handle calls the handler of a message. It returns the commit that ends the turn, without its fence, or the error for which the attempt
// failed. ctx is what the handler gets.
func (a *Actor) Handle(ctx context.Context, t *store.Turn, call Call) (*store.Commit, *Change, error) {
	if call.operation.IsReport && t.Origin != store.FromEffect { // a dead letter that an operator has retried (N2)
		return a.Reject(t, &actors.Rejected{Code: "outdated", Message: "The attempt that has reported this has ended. Retry its effect."})
	}
	x := &untyped.Execution{
		Context: ctx, Now: t.ClaimedAt, ActorID: t.ActorID, MessageID: t.Message.ID,
		Sequence: t.Sequence, Attempt: t.Attempts, Caller: t.Caller, Priority: untyped.Priority(t.Priority), Payload: a.cfg.PayloadBytes,
		ReadReminders: func(ctx context.Context) ([]actors.Reminder, error) {
			return a.cfg.Store.RemindersOf(ctx, t.Fence.Instance)
		},
		StateBytes: a.cfg.StateBytes, Build: a.cfg.Build, Run: a.run, LatestRun: a.latestRun,
		Enqueued: t.EnqueuedAt, StoredEffects: call.effects,
	}
	out, err := a.perform(call, x)
	if err == nil {
		err = x.Err()
	}
	if err == nil {
		result, invalid := document.Encode("result", out, a.cfg.ResultBytes)
		if invalid != nil {
			return nil, nil, invalid // the handler's mistake, whatever the run did
		}
		var c *store.Commit
		var change *Change
		if c, change, err = a.success(t, call.operation, x, result); err == nil {
			return c, change, nil
		}
	}
	if x.ContinuesRun {
		return nil, nil, &RunError{err}
	}
	if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
		return a.Reject(t, rejected)
	}
	return nil, nil, err
}

// perform calls the handler. It keeps a run that the message has started, also if application code ends this goroutine.
func (a *Actor) perform(call Call, x *untyped.Execution) (any, error) {
	defer func() { a.run = x.Run }()
	return call.operation.Perform(a.state, x, call.arguments)
}

// stateAfter returns the encoded state after a turn. A run that went on has encoded it already.
func (a *Actor) stateAfter(x *untyped.Execution) (json.RawMessage, error) {
	if x.RunTurn != nil {
		return x.RunTurn.State, nil
	}
	return a.encode(a.state)
}

// success returns the commit of a turn whose handler succeeded.
func (a *Actor) success(t *store.Turn, o *untyped.Operation, x *untyped.Execution, result json.RawMessage) (*store.Commit, *Change, error) {
	encoded, err := a.stateAfter(x)
	if err != nil {
		return nil, nil, err
	}
	c := newCommit(t, store.Completed)
	c.Result = result
	change := &Change{encoded: a.encoded, values: a.values, Result: callers.Result{Value: result}, isReport: o.IsReport}
	changed := !bytes.Equal(encoded, a.encoded)
	if o.ReadOnly {
		if changed || x.Staged() {
			return nil, nil, actors.Permanent(&actors.QueryChangedState{Type: t.Type, Operation: t.Operation})
		}
		return c, change, nil
	}
	if x.RunTurn != nil {
		if c.Run, err = a.runChange(x.RunTurn); err != nil {
			return nil, nil, err
		}
		change.RunTurns, change.RunFailure = x.RunTurn.Turns, telemetry.FailureOf(x.RunTurn.Err)
		change.Parent, change.IsRunAbandoned = x.RunTurn.Parent(), x.RunTurn.IsAbandoned
		if a.def.Row != nil && a.def.Row.Workflow == c.Run.Workflow && c.Run.Status == actors.RunFailed {
			change.RowRunRejection, _ = errors.AsType[*actors.Rejected](x.RunTurn.Err)
		}
		for _, e := range x.CancelledEffects {
			m := store.Message{ID: ids.New(), Operation: e.Message.Operation, Arguments: e.Message.Arguments, MaxAttempts: a.cfg.Attempts}
			c.CancelledEffects = append(c.CancelledEffects, &store.EffectOutcome{
				ID: e.ID, Instance: t.Fence.Instance, Rejected: true, Message: &store.Enqueue{Message: m},
			})
		}
	}
	if err := a.addStaged(t, c, change, x); err != nil {
		return nil, nil, err
	}
	if err := a.addAnswers(t, c, x.RunTurn); err != nil {
		return nil, nil, err
	}
	if !changed && a.stored && !a.dirty && c.Run == nil { // other processes must see that the run went on, by the stamp of the state
		return c, change, nil
	}
	if changed {
		if change.values, err = a.observe(a.state, encoded); err != nil {
			return nil, nil, err
		}
	}
	if c.State, err = a.withUnknown(encoded); err != nil {
		return nil, nil, err
	}
	c.Version, change.encoded = a.def.StateVersion(), encoded
	c.Broadcast = a.broadcast(change.values, changed)
	if a.journal != nil {
		c.Journal = a.journal.Record(c, a.revision, encoded, o.IsReport && c.Run == nil)
	}
	return c, change, nil
}

// Reject returns the commit of a turn that rejects its message. The state is restored.
func (a *Actor) Reject(t *store.Turn, r *actors.Rejected) (*store.Commit, *Change, error) {
	doc, err := document.Encode("rejection", r, a.cfg.ResultBytes)
	if err != nil {
		return nil, nil, err
	}
	a.Restore()
	c := newCommit(t, store.Rejected)
	c.Rejection = doc
	if t.Caller != nil {
		if err := a.addAnswer(t, c, t.Caller, nil, r); err != nil {
			return nil, nil, err
		}
	}
	return c, &Change{encoded: a.encoded, values: a.values, Result: callers.Result{Err: r}}, nil
}

func newCommit(t *store.Turn, status store.Status) *store.Commit {
	return &store.Commit{Message: t.Message.ID, Sequence: t.Sequence, Status: status}
}

// withUnknown returns the document to store for an encoded state: with the fields that only other builds have.
func (a *Actor) withUnknown(encoded json.RawMessage) (json.RawMessage, error) {
	if a.unknown == nil {
		return encoded, nil
	}
	doc := document.AddMissing(encoded, a.unknown)
	if len(doc) > a.stateLimit() {
		return nil, &actors.TooLarge{What: "state with the fields that this build does not know", Bytes: len(doc), Limit: a.cfg.StateBytes}
	}
	return doc, nil
}

// broadcast returns the broadcast of a commit after which the observables have these values, or nil.
func (a *Actor) broadcast(values map[string]json.RawMessage, changed bool) *store.Broadcast {
	var names []string
	shared := map[string]json.RawMessage{}
	for _, o := range a.def.Observables() {
		if !a.dirty && bytes.Equal(values[o.Name], a.values[o.Name]) {
			continue
		}
		names = append(names, o.Name)
		if o.Shared {
			shared[o.Name] = values[o.Name]
		}
	}
	if len(names) == 0 && !(changed && a.def.PerViewer()) {
		return nil
	}
	return &store.Broadcast{ID: ids.New(), Actor: a.Address, Names: names, Values: shared}
}

// addStaged adds what the handler staged to the commit.
func (a *Actor) addStaged(t *store.Turn, c *store.Commit, change *Change, x *untyped.Execution) error {
	for _, s := range x.Sends {
		if err := a.cfg.Program.CheckJob(s); err != nil {
			a.cfg.Emit.JobMissing(x.Context, s.Type)
			return actors.Permanent(err)
		}
		if len(s.Arguments) > a.cfg.PayloadBytes {
			return &actors.TooLarge{What: "arguments", Bytes: len(s.Arguments), Limit: a.cfg.PayloadBytes}
		}
		m := store.Message{Operation: s.Operation, Arguments: s.Arguments, IdempotencyKey: s.IdempotencyKey, MaxAttempts: a.cfg.Attempts}
		if s.IdempotencyKey != "" {
			fingerprint, err := ids.Fingerprint(s.Operation, s.Arguments)
			if err != nil {
				return err
			}
			m.Fingerprint = fingerprint
		}
		id := ids.NewMessage(s.Type)
		m.Meta = a.cfg.Emit.SendStaged(x.Context, s, id)
		m.Caller, m.Priority = s.Caller, int(s.Priority)
		c.Sends = append(c.Sends, store.Send{ID: id, To: actors.Address{Type: s.Type, ID: s.ID}, Message: m, When: s.When})
	}
	for _, e := range x.Effects {
		partition := ""
		if e.Queue != "" {
			partition = store.PartitionKey(e.Partition)
		}
		c.Effects = append(c.Effects, store.Effect{
			Queue: cmp.Or(e.Queue, e.Name), Partition: partition, Priority: int(e.Priority), Weight: e.Weight, WaitingSince: e.WaitingSince,
			ID: cmp.Or(e.ID, ids.New()), Name: e.Name, Arguments: e.Arguments, Done: e.Done, Failed: e.Failed,
			MaxAttempts: cmp.Or(e.MaxAttempts, a.cfg.EffectAttempts), Meta: a.cfg.Emit.Meta(x.Context),
		})
	}
	c.DroppedEffects = x.DroppedEffects
	if len(x.Actions) > 0 {
		change.Actions = a.newActions(t, x)
		c.Action = change.Actions.run
	}
	for _, r := range x.Reminders {
		c.Reminders = append(c.Reminders, store.Reminder{
			Operation: r.Operation, Key: r.Key, Arguments: r.Arguments,
			When: r.When, Interval: r.Interval, CatchUp: r.CatchUp, Cancel: r.Cancel,
		})
	}
	return nil
}

// Committed notes that a commit was written.
func (a *Actor) Committed(c *store.Commit, change *Change) {
	a.encoded, a.values = change.encoded, change.values
	if c.State != nil {
		a.base, a.stored, a.dirty, a.revision = change.encoded, true, false, c.Sequence
	}
	if c.Journal != nil {
		a.journal.Committed()
	} else if a.journal != nil && change.isReport {
		a.journal.ReportChangedNothing(c)
	}
	if c.Broadcast != nil {
		c.Broadcast.Inherited = c.Broadcast.Previous < a.loadedAt
	}
	switch {
	case c.Run == nil:
	case c.Run.Status != "":
		a.history = ""
		a.StopRun()
	default:
		a.history = c.Message
	}
}

// Restore drops the state in memory, and the run with it. The next Prepare makes them again, as they were last committed.
func (a *Actor) Restore() {
	a.state = nil
	a.StopRun()
}

// StopRun drops the run in memory. Its goroutines end in the background, because that calls deferred functions of the application.
func (a *Actor) StopRun() {
	if a.run != nil {
		go a.run.Stop()
		a.run = nil
	}
}

// IsReport reports whether an operation of the actor's type carries the reports of an effect.
func (a *Actor) IsReport(operation string) bool { return a.def.Operation(operation).IsReport }

// Bytes returns the size of the state.
func (a *Actor) Bytes() int { return len(a.encoded) + len(a.unknown) }

// HasHook reports whether Deactivate calls application code.
func (a *Actor) HasHook() bool { return a.run != nil || a.state != nil && a.def.Deactivates() }

// Deactivate ends the run in memory and runs the deactivation hook.
func (a *Actor) Deactivate() error {
	if a.run != nil {
		a.run.Stop()
		a.run = nil
	}
	return a.def.Deactivate(a.state)
}
