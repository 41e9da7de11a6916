package actors

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors/internal/tasks"
)

// The messages that the runtime sends to an actor with a run. No client can call them.
const (
	opDone   = "$done"   // an effect or a call has a result
	opFailed = "$failed" // an effect was given up, or a call failed
	opTimer  = "$timer"  // a timeout has passed
	opCancel = "$cancel" // the run that called this one was cancelled, or an operator cancels it
)

// IsInternal reports whether an operation is for the runtime alone.
func IsInternal(operation string) bool { return strings.HasPrefix(operation, "$") }

// run is an unfinished run in memory. Its function waits between two turns of the actor.
//
// What cannot be computed again is in the history: an entry for each turn that continued the run. A replay executes the function with these entries. Steps are
// known by their paths, so most of the code may change while runs are in progress.
type run struct {
	id       string
	workflow *WorkflowDefinition
	version  int
	part     *part           // of the run, if it has continued as new, or nil
	caller   json.RawMessage // that waits for its end, or nil
	priority Priority        // of its start message and its effects
	state    any             // *S, the same as long as the run is in memory
	tasks    tasks.Group
	x        *Execution       // of the current turn
	bind     func(*Execution) // makes the function's Turn that of x

	steps      map[string]*step // by path
	ids        map[string]*step // by id
	inProgress int              // steps
	records    map[string]json.RawMessage
	waits      []string // paths of what the tasks wait for

	entry     entry
	noted     bool   // the entry is needed
	known     []byte // the state after the last entry, encoded
	replaying bool
	late      []*step // requested during the replay, and not in the history

	turns        int
	compensating bool
	cancelled    bool
	onFailure    []func(error) error
	mistake      error // of the function's code, which fails the turn

	ended  bool
	result any
	err    error
	next   *continuation // with which it continues as new
}

// part is a run after ContinueAsNew. It has a history of its own.
type part struct {
	Run      string          `json:"run"` // id
	Workflow string          `json:"workflow"`
	Input    json.RawMessage `json:"input"`
	Number   int             `json:"number"` // from 1
}

// stepID returns the id of a step. It is the same in every replay, and the idempotency key of an effect.
func (r *run) stepID(path string) string { return stepID(r.id, r.part, path) }

// step is an effect, a call or a timer of a run.
type step struct {
	path, id  string
	arguments string // a hash of them
	build     string // that has begun it
	requested bool   // by the code of this build
	begin     func()
	cancel    func() // of a call that ends with the run, or nil
	timer     bool
	effect    bool

	done   bool
	result json.RawMessage
	err    error
}

// entry is what a turn adds to the history of its run. The message of the turn is stored beside it.
type entry struct {
	Version   int                        `json:"version"`            // of the workflow
	Part      *part                      `json:"part,omitempty"`     // in the first entry after ContinueAsNew
	Caller    json.RawMessage            `json:"caller,omitempty"`   // that waits for the end of the run, in the first entry
	Priority  Priority                   `json:"priority,omitempty"` // of the run, in the first entry
	Build     string                     `json:"build,omitempty"`
	Now       int64                      `json:"now"` // microseconds since the epoch
	Attempt   int                        `json:"attempt"`
	State     json.RawMessage            `json:"state,omitempty"` // before the run continued, if it is not that after the last entry
	Steps     map[string]string          `json:"steps,omitempty"` // that began: path and hash of the arguments
	Records   map[string]json.RawMessage `json:"records,omitempty"`
	Reminders []Reminder                 `json:"reminders,omitempty"` // what the function read of the actor's schedule
	Cancel    bool                       `json:"cancel,omitempty"`
	Waits     []string                   `json:"waits,omitempty"` // what the run waits for now, at most maxWaits of it
	After     string                     `json:"after"`           // a hash of the state afterwards

	// For operators:
	Compensations int  `json:"compensations,omitempty"` // functions that OnFailure has registered
	Compensating  bool `json:"compensating,omitempty"`  // these functions have begun
}

// maxWaits limits what an entry names, so that a run with a thousand steps in progress does not store a thousand names in each of a thousand turns.
const maxWaits = 20

// ActiveRun is a run in memory, for an engine. It belongs to the activation of its actor.
type ActiveRun struct{ run *run }

// RunTurn is what a turn did with the run of its actor.
type RunTurn struct {
	ID       string // of the run: that of its start message
	Workflow string
	Started  bool
	Part     bool            // the run has continued as new, so the entry begins its history again
	Turns    int             // in the history
	Entry    json.RawMessage // for the history
	Waits    []string
	Ended    bool
	Result   any             // of the function
	Err      error           // that ended the run
	Caller   json.RawMessage // that waits for the end of the run, or nil
}

// Stop ends the goroutines of a run that leaves the memory. A replay continues it.
func (a *ActiveRun) Stop() { a.run.tasks.Stop() }

// overwrite copies the value of a state into another one, so that existing pointers to that one see the new value.
func overwrite(state, by any) { reflect.ValueOf(state).Elem().Set(reflect.ValueOf(by).Elem()) }

// overwriteStored is overwrite without the unexported fields, which are not stored: an activation hook may have set them.
func overwriteStored(state, by any) {
	to, from := reflect.ValueOf(state).Elem(), reflect.ValueOf(by).Elem()
	if to.Kind() != reflect.Struct || marshalsItself(to.Type()) {
		to.Set(from)
		return
	}
	for n := range to.NumField() {
		if to.Type().Field(n).IsExported() {
			to.Field(n).Set(from.Field(n))
		}
	}
}

func newRun(w *WorkflowDefinition, version int, id string, state any) *run {
	r := &run{
		id: id, workflow: w, version: version, state: state,
		steps: map[string]*step{}, ids: map[string]*step{}, records: map[string]json.RawMessage{},
	}
	r.tasks.Recovered = func(value any) error { return NewPanicked(value) }
	return r
}

// startRun begins a run in the turn of its start message.
func (x *Execution) startRun(w *WorkflowDefinition, state, in any) error {
	if x.Run != nil {
		return Reject("workflow_exists", "The actor has an unfinished run.")
	}
	if x.LatestRun != nil {
		latest, status, err := x.LatestRun(x.Context)
		if err != nil {
			return err
		}
		if latest == w.Name && !slices.Contains(w.reruns, status) {
			return Reject("workflow_exists", "The actor's last run has ended, and must not be repeated.")
		}
	}
	r := newRun(w, w.latest(), x.MessageID, state)
	r.caller, r.priority = x.Caller, x.Priority
	x.Run = &ActiveRun{r}
	r.beginTurn(x)
	r.entry.Caller, r.entry.Priority, r.noted = r.caller, r.priority, true
	r.start(in)
	return nil
}

// start adds the task that executes the workflow.
func (r *run) start(in any) {
	r.tasks.Go(func() {
		out, err := r.workflow.versions[r.version](r, r.state, in)
		if again, ok := errors.AsType[*continuation](err); ok && !r.compensating {
			r.next = again
		} else if err != nil && !r.isFirstTurn() {
			err = r.compensate(err)
		}
		r.ended, r.result, r.err = true, out, err
	})
}

// isFirstTurn reports whether an error of the function is the answer to the start.
func (r *run) isFirstTurn() bool { return r.turns == 1 && r.part == nil }

// beginTurn makes the run part of a turn, before its message is handled.
func (r *run) beginTurn(x *Execution) {
	r.x, r.noted = x, false
	r.turns++
	r.entry = entry{Version: r.version, Build: x.Build, Now: x.Now.UnixMicro(), Attempt: x.Attempt}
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
	if !r.replaying {
		for _, s := range r.late {
			r.beginStep(s)
		}
		r.late = nil
	}
}

// endTurn lets the function go on as far as it can, after the message was handled. The error fails the turn.
func (r *run) endTurn() error {
	var failed error
	note := sync.OnceFunc(func() { // the state that the function will see
		r.noted = true
		doc, err := r.encodeState()
		if failed = err; !bytes.Equal(doc, r.known) {
			r.entry.State = doc
		}
	})
	if r.noted {
		note()
	}
	err := r.tasks.Run(note)
	switch {
	case err != nil:
		return err
	case r.mistake != nil:
		return r.mistake
	case failed != nil || !r.noted:
		return failed
	case r.ended && r.next != nil:
		return r.continueAsNew()
	case r.ended && r.err != nil && r.isFirstTurn():
		return r.err // there was no run
	}
	if r.known, err = r.encodeState(); err != nil {
		return err
	}
	if r.ended {
		r.dropSteps()
	}
	r.entry.After, r.entry.Waits = hash(r.known), slices.Clone(r.waits[:min(len(r.waits), maxWaits)])
	r.entry.Compensations, r.entry.Compensating = len(r.onFailure), r.compensating
	doc, err := json.Marshal(r.entry)
	r.x.RunTurn = &RunTurn{
		ID: r.id, Workflow: r.workflow.Name, Started: r.isFirstTurn(), Part: r.turns == 1 && r.part != nil, Turns: r.turns, Entry: doc, Waits: r.entry.Waits,
		Ended: r.ended, Result: r.result, Err: r.err, Caller: r.caller,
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
	next.part = &part{r.id, r.workflow.Name, r.next.input, number}
	next.caller, next.priority = r.caller, r.priority
	r.x.Run = &ActiveRun{next}
	next.beginTurn(r.x)
	next.entry.Part, next.entry.Caller, next.entry.Priority, next.noted = next.part, next.caller, next.priority, true
	next.start(r.next.decoded)
	return next.endTurn()
}

func (r *run) encodeState() (json.RawMessage, error) { return EncodeDocument("state", r.state, 64<<20) }

func hash(doc []byte) string {
	sum := sha256.Sum256(doc)
	return hex.EncodeToString(sum[:8])
}

// request returns a step of the function. It begins the step, unless the history has it.
func (r *run) request(path string, arguments json.RawMessage, mistake error, begin func(*step)) *step {
	if mistake != nil {
		r.mistake = mistake
		return &step{path: path, done: true, err: mistake}
	}
	if r.isCancelled() {
		return &step{path: path, done: true, err: ErrCancelled}
	}
	print := hash(arguments)
	if s := r.steps[path]; s != nil {
		if s.arguments != print && s.build == r.x.Build {
			r.mistake = Permanent(fmt.Errorf("step %s has other arguments than before: the workflow must not depend on anything but its state and steps", path))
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
		r.late = append(r.late, s)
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
		s.done = true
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

// stepID returns a UUID that begins with the time in the run's id and goes on with a hash. The time keeps the steps of a run close together
// in the database's indexes, so that a commit writes fewer pages. Unfinished runs depend on this formula, so it must not change.
func stepID(run string, p *part, path string) string {
	id, _ := uuid.Parse(run) // any other text has no time, and the hash suffices
	if p != nil {
		run += fmt.Sprint("\n", p.Number)
	}
	sum := sha256.Sum256([]byte(run + "\n" + path))
	copy(id[6:], sum[:])
	id[6], id[8] = id[6]&0x0f|0x80, id[8]&0x3f|0x80 // version 8: made by a rule of our own
	return id.String()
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
	if r.isCancelled() {
		return ErrCancelled
	}
	return nil
}

func (r *run) isCancelled() bool { return r.cancelled && !r.compensating }

// cancel makes the waits of the run end. It cancels the runs that this one has called, and effects that no process performs yet. The functions of
// OnFailure cannot be cancelled.
func (r *run) cancel() {
	if r.cancelled || r.compensating {
		return
	}
	r.cancelled, r.entry.Cancel, r.noted = true, true, true
	for _, path := range slices.Sorted(maps.Keys(r.steps)) {
		switch s := r.steps[path]; {
		case s.done:
		case s.cancel != nil:
			s.cancel()
		case s.effect:
			doc, _ := json.Marshal(outcome{EffectID: s.id, Code: cancelled}) // a struct of strings can always be encoded
			r.x.CancelledEffects = append(r.x.CancelledEffects, CancelledEffect{s.id, Call{Operation: opFailed, Arguments: doc}})
		}
	}
}

func (r *run) setTimer(s *step, d time.Duration) {
	s.timer = true
	doc, _ := json.Marshal(outcome{EffectID: s.id}) // a struct of strings can always be encoded
	r.x.Reminders = append(r.x.Reminders, ReminderIntent{Operation: opTimer, Key: s.id, Arguments: doc, When: In(d), CatchUp: Latest})
}

func (r *run) stopTimer(s *step) {
	if !r.replaying && !s.done {
		r.x.Reminders = append(r.x.Reminders, ReminderIntent{Operation: opTimer, Key: s.id, CatchUp: Latest, Cancel: true})
	}
	r.end(s)
}

// dropSteps removes what the run has begun and needs no more.
func (r *run) dropSteps() {
	for _, path := range slices.Sorted(maps.Keys(r.steps)) {
		if s := r.steps[path]; s.timer {
			r.stopTimer(s)
		} else if !s.done {
			r.x.DroppedEffects = append(r.x.DroppedEffects, s.id)
		}
	}
}

func (r *run) record(path string, value json.RawMessage) {
	if r.entry.Records == nil {
		r.entry.Records = map[string]json.RawMessage{}
	}
	r.entry.Records[path], r.noted = value, true
}

// outcome is what the messages of the runtime carry: the end of a step.
type outcome struct {
	EffectID string          `json:"effect_id"`
	Result   json.RawMessage `json:"result,omitempty"`
	Code     string          `json:"code,omitempty"`
	Message  string          `json:"message,omitempty"`
	Details  json.RawMessage `json:"details,omitempty"`
}

// runOperations are the messages of the runtime.
func runOperations() []*Operation {
	list := []*Operation{newOperation[outcome, None](opDone), newOperation[outcome, None](opFailed), newOperation[outcome, None](opTimer)}
	for _, op := range list {
		op.perform = func(_ any, x *Execution, in any) (any, error) {
			if x.Run != nil { // otherwise the run has ended
				x.Run.run.finish(op.Name, in.(outcome))
			}
			return None{}, nil
		}
	}
	cancel := newOperation[outcome, None](opCancel)
	cancel.perform = func(_ any, x *Execution, in any) (any, error) {
		if step := in.(outcome).EffectID; x.Run != nil && (step == "" || x.Run.run.isCallOf(step)) {
			x.Run.run.cancel()
		}
		return None{}, nil
	}
	return append(list, cancel)
}

// finish ends a step.
func (r *run) finish(operation string, o outcome) {
	s := r.ids[o.EffectID]
	if s == nil || s.done {
		return
	}
	r.end(s)
	s.result, r.noted = o.Result, true
	if operation != opFailed {
		return
	}
	s.err = endings[o.Code]
	switch {
	case s.err != nil:
	case o.Code == failed:
		s.err = &StepFailed{s.path}
	default:
		s.err = &Rejected{Code: o.Code, Message: o.Message, Details: o.Details}
	}
}

// HistoryTurn is a stored turn of a run: its message, and the entry that it added to the history.
type HistoryTurn struct {
	MessageID string
	Sequence  int64
	Operation string
	Arguments json.RawMessage
	Entry     json.RawMessage
}

// RecordedTurn is what operators see of a turn in a history.
type RecordedTurn struct {
	At      time.Time
	Version int      // of the workflow
	Waits   []string // what the run waited for after the turn
	Build   string   // that ran the turn

	Compensations int  // functions that OnFailure has registered
	Compensating  bool // these functions have begun
}

// DescribeEntry reads what a turn has added to the history of its run.
func DescribeEntry(doc json.RawMessage) (RecordedTurn, error) {
	var e entry
	err := DecodeDocument("history of a run", doc, &e)
	return RecordedTurn{
		At: time.UnixMicro(e.Now).UTC(), Version: e.Version, Waits: e.Waits, Build: e.Build, Compensations: e.Compensations, Compensating: e.Compensating,
	}, err
}

// RecordedStep is what operators see of a step, or of a condition that the run has waited for.
type RecordedStep struct {
	ID          string // that of the effect, if it is one
	Path        string
	StartedAt   time.Time
	EndedAt     time.Time       // when the run continued with its result; zero if it did not
	Result      json.RawMessage // of an effect or a call that has succeeded
	Compensates bool            // a function of OnFailure began it

	// Of an effect that has ended:
	Arguments json.RawMessage
	Attempts  int

	// Of a step that has failed:
	Code    string // of a Reject, else "failed"
	Message string // of a Reject
}

// stepPath matches the path of an effect, such as parallel[3]/charge#2, and of a call, such as "hold stock/kettle".
var stepPath = regexp.MustCompile(`^(?:parallel(?:#\d+)?\[\d+\]/)*(\w*)(?: (\w+)/)?`)

// Target returns the name of the step's effect, or the operation that it calls and the type of that actor.
func (s *RecordedStep) Target() (name, actorType string) {
	match := stepPath.FindStringSubmatch(s.Path)
	return match[1], match[2]
}

// DescribeSteps reads the steps of a run from its history, in the order in which they began. It executes nothing. If the beginning of the history was deleted,
// the steps that have ended there are missing.
func DescribeSteps(run string, history []HistoryTurn) ([]*RecordedStep, error) {
	list := []*RecordedStep{}
	paths, ids := map[string]*RecordedStep{}, map[string]*RecordedStep{}
	var part *part
	var waits []string
	for n, h := range history {
		var e entry
		if err := DecodeDocument("history of a run", h.Entry, &e); err != nil {
			return nil, err
		}
		if n == 0 {
			part = e.Part
		}
		now := time.UnixMicro(e.Now).UTC()
		if IsInternal(h.Operation) {
			var o struct {
				outcome
				Args     json.RawMessage `json:"args"`
				Attempts int             `json:"attempts"`
			}
			if err := DecodeDocument("end of a step", h.Arguments, &o); err != nil {
				return nil, err
			}
			if s := ids[o.EffectID]; s != nil {
				s.EndedAt, s.Arguments, s.Attempts, s.Code, s.Message = now, o.Args, o.Attempts, o.Code, o.Message
				s.Result = o.Result
			}
		}
		if len(e.Waits) < maxWaits { // otherwise it does not name everything
			for _, path := range waits { // a timeout that is not needed any more has no message
				if s := paths[path]; s.EndedAt.IsZero() && !slices.Contains(e.Waits, path) {
					s.EndedAt = now
				}
			}
			waits = nil
		}
		waits = append(waits, e.Waits...)
		for _, path := range append(slices.Sorted(maps.Keys(e.Steps)), e.Waits...) {
			if paths[path] == nil {
				s := &RecordedStep{ID: stepID(run, part, path), Path: path, StartedAt: now, Compensates: e.Compensating}
				list, paths[path], ids[s.ID] = append(list, s), s, s
			}
		}
	}
	return list, nil
}

// IncompatibleRun reports a run that this build cannot continue: it lacks the workflow, the version with which the run started, or steps that the run has
// begun. Another build can.
type IncompatibleRun struct {
	Workflow string
	Version  int
	Missing  []string // steps
	Ends     bool     // the function of this build ends where the run still waits
}

func (e *IncompatibleRun) Error() string {
	if e.Ends {
		return fmt.Sprintf("this build cannot continue the run of workflow %q, version %d: its function ends where the run waits", e.Workflow, e.Version)
	}
	if len(e.Missing) > 0 {
		return fmt.Sprintf("this build cannot continue the run of workflow %q, version %d: it does not have the steps %s",
			e.Workflow, e.Version, strings.Join(e.Missing, ", "))
	}
	return fmt.Sprintf("this build does not have version %d of workflow %q", e.Version, e.Workflow)
}

// Replay brings a run back into memory. The state is the committed one of its actor, and stays as it is. x has what is the same for all turns. The error is an
// *IncompatibleRun if another build has to continue the run. diverged reports that the function did something else than before.
func (d *Definition) Replay(x Execution, state any, history []HistoryTurn) (a *ActiveRun, diverged bool, err error) {
	entries := make([]entry, len(history))
	for n, h := range history {
		if err := DecodeDocument("history of a run", h.Entry, &entries[n]); err != nil {
			return nil, false, err
		}
	}
	if len(history) == 0 || entries[0].Version == 0 {
		return nil, false, fmt.Errorf("%s: the history of a run lacks its start", d.Name)
	}
	id, workflow := history[0].MessageID, history[0].Operation
	if p := entries[0].Part; p != nil {
		id, workflow = p.Run, p.Workflow
	}
	w := d.workflows[workflow]
	if w == nil || w.versions[entries[0].Version] == nil {
		return nil, false, &IncompatibleRun{Workflow: workflow, Version: entries[0].Version}
	}
	committed := reflect.New(d.stateType).Interface()
	overwrite(committed, state)
	defer overwrite(state, committed)
	r := newRun(w, entries[0].Version, id, state)
	r.part = entries[0].Part
	r.replaying, r.caller, r.priority = true, entries[0].Caller, entries[0].Priority
	for _, e := range entries {
		for path, arguments := range e.Steps {
			r.addStep(&step{path: path, id: r.stepID(path), arguments: arguments, build: e.Build})
		}
		maps.Copy(r.records, e.Records)
	}
	for n, h := range history {
		same, err := r.replayTurn(d, x, h, &entries[n])
		if err != nil {
			r.tasks.Stop()
			return nil, false, err
		}
		diverged = diverged || !same
	}
	var missing []string
	for path, s := range r.steps {
		if !s.requested {
			missing = append(missing, path)
		}
	}
	if len(missing) > 0 || r.ended {
		r.tasks.Stop()
		slices.Sort(missing)
		return nil, false, &IncompatibleRun{w.Name, r.version, missing, r.ended}
	}
	r.replaying = false
	return &ActiveRun{r}, diverged, nil
}

// replayTurn executes what the function did in a turn. It reports whether the state is the same afterwards.
func (r *run) replayTurn(d *Definition, x Execution, h HistoryTurn, e *entry) (same bool, err error) {
	defer catch(&err)
	x.Now, x.MessageID, x.Sequence, x.Attempt = time.UnixMicro(e.Now).UTC(), h.MessageID, h.Sequence, e.Attempt
	x.ReadReminders = func(context.Context) ([]Reminder, error) { return e.Reminders, nil }
	if e.State != nil {
		before := reflect.New(d.stateType).Interface()
		if err := DecodeDocument("state", e.State, before); err != nil {
			return false, err
		}
		overwriteStored(r.state, before)
	}
	r.beginTurn(&x)
	if e.Cancel {
		r.cancelled = true
	}
	if r.turns == 1 && r.part != nil {
		h.Operation, h.Arguments = r.part.Workflow, r.part.Input
	}
	if r.turns == 1 || IsInternal(h.Operation) {
		in, err := d.operations[h.Operation].Decode(h.Arguments)
		if err != nil {
			return false, err
		}
		if r.turns == 1 {
			r.start(in)
		} else {
			r.finish(h.Operation, in.(outcome))
		}
	}
	if err := r.tasks.Run(nil); err != nil {
		return false, err
	}
	if r.mistake != nil {
		return false, r.mistake
	}
	r.known, err = r.encodeState()
	return hash(r.known) == e.After, err
}
