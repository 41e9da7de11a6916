package actors

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors/internal/tasks"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// run is an unfinished run in memory. Its function waits between two turns of the actor.
//
// What cannot be computed again is in the history: an entry for each turn that continued the run. A replay executes the function with these entries. Steps are
// known by their paths, so most of the code may change while runs are in progress.
type run struct {
	id       string
	workflow *untypedWorkflow
	version  int
	part     *untyped.Part     // of the run, if it has continued as new, or nil
	row      *untyped.RowStart // nil unless the actor's row has started it
	caller   json.RawMessage   // that waits for its end, or nil
	priority untyped.Priority  // of its start message and its effects
	state    any               // *S, the same as long as the run is in memory
	tasks    tasks.Group
	x        *untyped.Execution       // of the current turn
	bind     func(*untyped.Execution) // makes the function's Turn that of x

	steps      map[string]*step // by path
	ids        map[string]*step // by id
	inProgress int              // steps
	records    map[string]json.RawMessage
	waits      []string // paths of what the tasks wait for
	matching

	entry     untyped.Entry
	noted     bool   // the entry is needed
	known     []byte // the state after the last entry, encoded
	isKnown   bool   // the state is still that one, because no handler has run since
	replaying bool

	// What the code of a newer build has asked for during the replay, and the history lacks. The next turn adds it.
	lateSteps   []*step
	lateRecords map[string]json.RawMessage

	turns        int
	compensating bool
	cancelled    error // wraps ErrCancelled, or is nil
	byOperator   bool  // an operator has cancelled it
	onFailure    []func(error) error
	mistake      error // of the function's code, which fails the turn

	ended  bool
	result any
	err    error
	next   *continuation // with which it continues as new
}

// stepID returns the id of a step. It is the same in every replay, and the idempotency key of an effect.
func (r *run) stepID(path string) string { return untyped.StepID(r.id, r.part, path) }

// step is an effect, a call or a timer of a run.
type step struct {
	path, id  string
	arguments string // a hash of them, or "" for a timer
	build     string // that has begun it
	requested bool   // by the code of this build
	begin     func()
	cancel    func() // of a call that ends with the run, or nil
	effect    bool
	action    bool // a commit action
	withdrawn bool // the run waits for its end only
	future    bool // the function has it from Start
	beganIn   int  // number of the turn, if the step is from the history
	endedIn   int  // number of the turn

	done   bool
	result json.RawMessage
	err    error
}

func (s *step) isTimer() bool { return s.arguments == "" }

// Stop implements untyped.ActiveRun.
func (r *run) Stop() { r.tasks.Stop() }

// Cancel implements untyped.ActiveRun.
func (r *run) Cancel(reason string) { r.cancel(reason) }

// runOf returns the unfinished run of a turn's actor, which must have one.
func runOf(x *untyped.Execution) *run { return x.Run.(*run) }

func newRun(w *untypedWorkflow, version int, id string, state any) *run {
	r := &run{
		id: id, workflow: w, version: version, state: state,
		steps: map[string]*step{}, ids: map[string]*step{}, records: map[string]json.RawMessage{},
	}
	r.tasks.Recovered = func(value any) error { return usererror.NewPanicked(value) }
	return r
}

// startRun begins a run in the turn of its start message.
func startRun(x *untyped.Execution, w *untypedWorkflow, state, in any) error {
	if w.actor.Row != nil && w.actor.Row.Workflow == w.Name {
		return Reject("follows_row", "Only its row starts this workflow.")
	}
	if x.Run != nil {
		return Reject("workflow_exists", "The actor has an unfinished run.")
	}
	if x.LatestRun != nil {
		latest, status, err := x.LatestRun(x.Context)
		if err != nil {
			return err
		}
		if latest != "" && !allowsRunAfter(w.actor, latest, status) {
			return Reject("workflow_exists", "The actor's last run has ended, and no other may follow it.")
		}
	}
	r := newRun(w, w.latest(), x.MessageID, state)
	r.caller, r.priority = x.Caller, x.Priority
	r.begin(x, in)
	return nil
}

// StartForRow implements untyped.Workflow. The run does not take the notice's priority, which is low for the rows from before a deploy.
func (w *untypedWorkflow) StartForRow(x *untyped.Execution, state any, period string) {
	r := newRun(w, w.latest(), x.MessageID, state)
	r.row = &untyped.RowStart{Workflow: w.Name, Period: period}
	r.begin(x, None{})
}

// begin makes the run that of the actor, with the first entry of a history.
func (r *run) begin(x *untyped.Execution, in any) {
	x.Run = r
	r.beginTurn(x)
	r.entry.Part, r.entry.Row, r.entry.Caller, r.entry.Priority, r.noted = r.part, r.row, r.caller, r.priority, true
	r.start(in)
}

// start adds the task that executes the workflow.
func (r *run) start(in any) {
	r.tasks.Go(func() {
		out, err := r.workflow.versions[r.version](r, r.state, in)
		err = usererror.Checked(err)
		if again, ok := errors.AsType[*continuation](err); ok && !r.compensating {
			r.next = again
		} else if err != nil && !r.answersStart() {
			err = r.compensate(err)
		}
		r.ended, r.result, r.err = true, out, err
	})
}

func (r *run) isFirstTurn() bool { return r.turns == 1 && r.part == nil }

// answersStart reports whether an error of the function is the answer to the start. A row gets no answer, so there it ends the run.
func (r *run) answersStart() bool { return r.isFirstTurn() && r.row == nil }

// BeginTurn implements untyped.ActiveRun.
func (r *run) BeginTurn(x *untyped.Execution, operation string) {
	r.isKnown = r.isKnown && untyped.IsInternal(operation)
	r.beginTurn(x)
}

// beginTurn makes the run part of a turn.
func (r *run) beginTurn(x *untyped.Execution) {
	r.x, r.noted = x, false
	r.turns++
	r.entry = untyped.Entry{Version: r.version, Build: x.Build, Now: x.Now.UnixMicro(), Attempt: x.Attempt}
	if r.bind != nil {
		r.bind(x)
	}
	if read := x.ReadReminders; read != nil && !r.replaying {
		x.ReadReminders = func(ctx context.Context) ([]Reminder, error) {
			list, err := read(ctx)
			r.entry.Reminders = list
			return list, err
		}
	}
}

// addLate adds the steps and records to the turn that the replay has found missing.
func (r *run) addLate() {
	for _, s := range r.lateSteps {
		if !s.done {
			r.beginStep(s)
		}
	}
	for path, value := range r.lateRecords {
		r.record(path, value)
	}
	r.lateSteps, r.lateRecords = nil, nil
}

// EndTurn lets the function go on as far as it can, after the message was handled. The error fails the turn.
func (r *run) EndTurn() error {
	r.addLate()
	r.x.ContinuesRun = !r.answersStart() // a condition may panic
	var handlerErr error
	note := func() {
		r.noted = true
		handlerErr = cmp.Or(handlerErr, r.noteState())
		r.x.ContinuesRun = handlerErr == nil && !r.answersStart()
	}
	if r.noted {
		note()
	}
	err := r.tasks.Run(note)
	switch {
	case handlerErr != nil:
		return handlerErr
	case err != nil:
		return err
	case r.mistake != nil:
		return r.mistake
	case !r.noted:
		r.x.ContinuesRun = false
		return nil
	case r.ended && r.next != nil:
		return r.continueAsNew()
	case r.ended && r.err != nil && r.answersStart():
		return r.err // there was no run
	}
	if r.known, err = r.encodeState(); err != nil {
		return err
	}
	if r.ended {
		r.dropSteps()
	}
	r.entry.After, r.entry.Waits = hash(r.known), slices.Clone(r.firstWaits())
	r.entry.Compensations, r.entry.Compensating = len(r.onFailure), r.compensating
	doc, err := json.Marshal(r.entry)
	r.x.RunTurn = &untyped.RunTurn{
		ID: r.id, Workflow: r.workflow.Name, Started: r.isFirstTurn(), Part: r.turns == 1 && r.part != nil, Turns: r.turns, Entry: doc, State: r.known,
		Ended: r.ended, Result: r.result, Err: r.err, Caller: r.caller, IsAbandoned: r.byOperator && len(r.onFailure) == 0,
	}
	return err
}

// noteState adds the state that the function will see to the entry, if handlers have changed it. It fails if they left one that cannot be stored.
func (r *run) noteState() error {
	if r.isKnown {
		return nil
	}
	r.isKnown = true
	doc, err := r.encodeState()
	if !bytes.Equal(doc, r.known) {
		r.entry.State, r.entry.StateVersion = doc, r.workflow.actor.StateVersion()
	}
	return err
}

// continueAsNew begins the next part of the run, in the same turn.
func (r *run) continueAsNew() error {
	if r.turns == 1 {
		return Permanent(fmt.Errorf("workflow %s continues as new before it has waited", r.workflow.Name))
	}
	r.dropSteps()
	number := 1
	if r.part != nil {
		number += r.part.Number
	}
	next := newRun(r.workflow, r.workflow.latest(), r.id, r.state)
	next.part = &untyped.Part{Run: r.id, Workflow: r.workflow.Name, Input: r.next.input, Number: number}
	next.row, next.caller, next.priority = r.row, r.caller, r.priority
	next.begin(r.x, r.next.decoded)
	return next.EndTurn()
}

// firstWaits returns as many of the current waits as an entry names.
func (r *run) firstWaits() []string { return r.waits[:min(len(r.waits), untyped.MaxWaits)] }

func (r *run) encodeState() (json.RawMessage, error) {
	return document.Encode("state", r.state, cmp.Or(r.x.StateBytes, 64<<20))
}

func hash(doc []byte) string {
	sum := sha256.Sum256(doc)
	return hex.EncodeToString(sum[:8])
}

// request returns a step of the function. It begins the step, unless the history has it. path is that of the name in its scope. A timer has no arguments.
func (r *run) request(name, path string, arguments json.RawMessage, mistake error, begin func(*step)) *step {
	if mistake != nil {
		r.mistake = mistake
		return &step{path: path, done: true, err: mistake}
	}
	print := ""
	if arguments != nil {
		print = hash(arguments)
		if first := r.changedCallOf(path); first != nil {
			return r.refuse(first)
		}
	}
	if r.isCancelled() {
		return &step{path: path, done: true, err: r.cancelled}
	}
	if at := r.steps[path]; at != nil {
		s := r.match(at, name, print)
		if s == nil {
			return r.refuse(at)
		}
		s.requested = true
		return s
	}
	if r.inProgress >= maxSteps {
		r.mistake = Permanent(fmt.Errorf("step %s: a run can have %d steps in progress", path, maxSteps))
		return &step{path: path, done: true, err: r.mistake}
	}
	s := &step{path: path, id: r.stepID(path), arguments: print, build: r.x.Build, requested: true}
	s.begin = func() { begin(s) }
	r.addStep(s)
	if r.replaying {
		r.lateSteps = append(r.lateSteps, s)
	} else {
		r.beginStep(s)
	}
	return s
}

// maxSteps is how many steps of a run can be in progress.
const maxSteps = 1000

func (r *run) addStep(s *step) {
	r.steps[s.path], r.ids[s.id] = s, s
	r.inProgress++
}

// end notes that a step is not in progress any more.
func (r *run) end(s *step) {
	if !s.done {
		s.done, s.endedIn = true, r.turns
		r.inProgress--
	}
}

func (r *run) beginStep(s *step) {
	if r.entry.Steps == nil {
		r.entry.Steps = map[string]string{}
	}
	r.entry.Steps[s.path], r.noted = s.arguments, true
	s.begin()
}

// wait waits until ready reports true. Operators see the path.
func (r *run) wait(path string, ready func() bool) {
	r.waits = append(r.waits, path)
	defer func() {
		n := slices.Index(r.waits, path)
		r.waits = slices.Delete(r.waits, n, n+1)
	}()
	r.tasks.Wait(ready)
}

func (r *run) await(path string, condition func() bool) error {
	r.wait(path, func() bool { return r.isCancelled() || condition() })
	r.pass(path)
	if r.isCancelled() {
		return r.cancelled
	}
	return nil
}

// pass notes that a wait has ended.
func (r *run) pass(path string) { r.entry.Passed = append(r.entry.Passed, path) }

func (r *run) isCancelled() bool { return r.cancelled != nil && !r.compensating }

// cancel makes the waits of the run end. It cancels the runs that this one has called, and effects that no process performs yet. The functions of
// OnFailure cannot be cancelled.
func (r *run) cancel(reason string) {
	if r.cancelled != nil || r.compensating {
		return
	}
	r.setCancelled(reason)
	r.entry.Cancel, r.noted = &reason, true
	for _, s := range r.unfinishedSteps() {
		switch {
		case s.cancel != nil:
			s.cancel()
		case s.effect:
			r.cancelEffect(s)
		}
	}
}

// operatorReason is the reason with which an operator cancels a run. Histories store it, so it must not change.
const operatorReason = "an operator has cancelled it"

// setCancelled is the part of cancel that a replay repeats.
func (r *run) setCancelled(reason string) {
	r.cancelled = fmt.Errorf("%w: %s", ErrCancelled, reason)
	r.byOperator = reason == operatorReason
	for _, s := range r.steps { // a replay already has the steps of later turns, which are compensations
		s.withdrawn = s.withdrawn || s.beganIn < r.turns
	}
	for _, s := range r.lateSteps { // they have not begun, and must not begin any more
		if !s.done {
			r.end(s)
			s.err = r.cancelled
		}
	}
}

// cancelEffect makes an effect end without another attempt. An attempt in progress can still succeed.
func (r *run) cancelEffect(s *step) {
	s.withdrawn = true
	if slices.ContainsFunc(r.x.CancelledEffects, func(e untyped.CancelledEffect) bool { return e.ID == s.id }) {
		return
	}
	r.x.CancelledEffects = append(r.x.CancelledEffects, untyped.CancelledEffect{ID: s.id, Message: Call{Operation: untyped.OpFailed, Arguments: untyped.EffectCancelled(s.id)}})
}

// wants reports whether the step with an id is in progress, and was not cancelled.
func (r *run) wants(id string) bool {
	s := r.ids[id]
	return s != nil && !s.done && !s.withdrawn
}

// unfinishedSteps returns the steps in progress, in the order of their paths.
func (r *run) unfinishedSteps() (steps []*step) {
	for _, s := range r.steps {
		if !s.done {
			steps = append(steps, s)
		}
	}
	slices.SortFunc(steps, func(a, b *step) int { return strings.Compare(a.path, b.path) })
	return steps
}

func (r *run) setTimer(s *step, d time.Duration) {
	doc, _ := json.Marshal(untyped.Outcome{EffectID: s.id}) // a struct of strings can always be encoded
	r.x.Reminders = append(r.x.Reminders, untyped.ReminderIntent{Operation: untyped.OpTimer, Key: s.id, Arguments: doc, When: In(d), CatchUp: Latest})
}

func (r *run) stopTimer(s *step) {
	if !s.done {
		r.x.Reminders = append(r.x.Reminders, untyped.ReminderIntent{Operation: untyped.OpTimer, Key: s.id, CatchUp: Latest, Cancel: true})
	}
	r.end(s)
}

// dropSteps removes what the run has begun and needs no more.
func (r *run) dropSteps() {
	for _, s := range r.unfinishedSteps() {
		if s.isTimer() {
			r.stopTimer(s)
		} else {
			r.x.DroppedEffects = append(r.x.DroppedEffects, s.id)
		}
	}
}

// record stores a value of Record with this turn, or with the next one during a replay.
func (r *run) record(path string, value json.RawMessage) {
	values := &r.entry.Records
	if r.replaying {
		values = &r.lateRecords
	}
	if *values == nil {
		*values = map[string]json.RawMessage{}
	}
	(*values)[path], r.noted = value, true
}

// runOperations are the messages of the runtime.
func runOperations() []*untyped.Operation {
	list := []*untyped.Operation{
		newOperation[untyped.Outcome, None](untyped.OpDone), newOperation[untyped.Outcome, None](untyped.OpDoneAlone), newOperation[[]untyped.Outcome, None](untyped.OpResults),
		newOperation[untyped.Outcome, None](untyped.OpFailed), newOperation[untyped.Outcome, None](untyped.OpTimer),
	}
	for _, op := range list {
		op.Handler = func(_ any, x *untyped.Execution, in any) (any, error) {
			if x.Run != nil { // otherwise the run has ended
				runOf(x).receive(op.Name, in)
			}
			return None{}, nil
		}
	}
	cancel := newOperation[untyped.Outcome, None](untyped.OpCancel)
	cancel.Handler = func(_ any, x *untyped.Execution, in any) (any, error) {
		switch step := in.(untyped.Outcome).EffectID; {
		case x.Run == nil:
		case step == "":
			runOf(x).cancel(operatorReason)
		case runOf(x).isCallOf(step):
			runOf(x).cancel("the run that called it was cancelled")
		}
		return None{}, nil
	}
	return append(list, cancel)
}

// receive ends the steps that a message of the runtime names. in is its decoded arguments.
func (r *run) receive(operation string, in any) {
	switch in := in.(type) {
	case untyped.Outcome:
		r.finish(operation, in)
	case []untyped.Outcome:
		for _, o := range in {
			r.finish(untyped.OpDone, o)
		}
	}
}

// finish ends a step.
func (r *run) finish(operation string, o untyped.Outcome) {
	s := r.ids[o.EffectID]
	if s == nil || s.done {
		return
	}
	r.end(s)
	s.result, r.noted = o.Result, true
	if operation != untyped.OpFailed {
		return
	}
	if s.action && o.Code == untyped.CodeCancelled { // the notice of the row may be further back in the mailbox
		r.cancel("its row is gone, or does not meet the condition any more")
	}
	s.err = untyped.Endings[o.Code]
	switch {
	case o.Code == untyped.CodeCancelled && r.cancelled != nil:
		s.err = r.cancelled
	case s.err != nil:
	case o.Code == untyped.CodeFailed:
		s.err = &StepFailed{s.path}
	default:
		s.err = &Rejected{Code: o.Code, Message: o.Message, Details: o.Details}
	}
}
