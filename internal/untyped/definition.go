// Package untyped has actor types, calls and turns without their type parameters. Package actors builds these values for an application, and
// the runtime, the stores, the hub and the views work with them. Start with [Definition], [Call] and [Execution].
package untyped

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Definition is an actor type without its type parameter: what an engine and the views need of it. Applications use
// actors.Type. It is read-only once a runtime has opened with it.
type Definition struct {
	Name      string
	LiveQuery *LiveQuery     // nil for a type of actors
	Job       *JobDefinition // nil unless the actors are jobs
	Row       *Row           // nil unless the actors belong to rows
	RowActors []*Definition  // of the live query of one row: the actor types that belong to such rows

	// Replay brings a run back into memory. The state is the committed one of its actor, and stays as it is. x has what is the same for all turns.
	// The error is an *actors.IncompatibleRun if another build has to continue the run. diverged reports that the function did something else than
	// in a turn of the same build.
	Replay func(x Execution, state any, history []HistoryTurn) (run ActiveRun, diverged bool, err error)

	stateType   reflect.Type
	aliased     bool // state holds maps, slices or pointers, so a reader could change it
	ownFormat   bool // state marshals itself, so its keys are neither added nor preserved
	fresh       func() any
	freshKeys   func() [][]byte // top-level keys of a fresh state's document, computed once
	operations  map[string]*Operation
	observables []*Projection
	effects     map[string]*EffectDefinition
	actions     map[string]*CommitActionDefinition
	workflows   map[string]Workflow
	steps       map[int]migrationStep
	activate    func(state any, id string, revision int64) error
	deactivate  func(any)
	perViewer   bool
	problems    []error
}

// Operation is a message or a query without its type parameters.
type Operation struct {
	Name     string
	ReadOnly bool
	IsReport bool // only the attempt at an effect can send it: see Reports

	// Decode and Perform call these.
	Decoder func(json.RawMessage) (any, error)
	Handler func(state any, x *Execution, in any) (any, error)

	input, output reflect.Type
}

// NewOperation returns an operation without a handler.
//
//go:noinline
func NewOperation(name string, input, output reflect.Type) *Operation {
	return &Operation{Name: name, input: input, output: output, Decoder: func(doc json.RawMessage) (any, error) {
		return document.DecodeAs(input, "arguments", doc)
	}}
}

// Projection is an observable without its type parameters.
type Projection struct {
	Name   string
	Shared bool // its value may be stored and sent to every subscriber

	value func(state any) any
}

// migrationStep is actors.MigrationStep.
type migrationStep = func(state json.RawMessage) (json.RawMessage, error)

// errorf is fmt.Errorf with the type's name as a prefix. The name is not validated yet and may contain a percent sign.
func (d *Definition) errorf(format string, args ...any) error {
	return fmt.Errorf("%s: "+format, append([]any{d.Name}, args...)...)
}

// Check returns every mistake made while the type was defined, joined; an engine calls it when it opens.
func (d *Definition) Check() error {
	if d.LiveQuery != nil {
		return d.checkLiveQuery()
	}
	problems := append([]error(nil), d.problems...)
	report := func(format string, args ...any) { problems = append(problems, d.errorf(format, args...)) }
	if keepsNothing(d.stateType) {
		report("its state has no exported fields, so nothing of it would be stored")
	}
	for _, op := range d.operations {
		if op.Handler == nil {
			report("message %q has no handler: call Handle in init", op.Name)
		}
	}
	for name, w := range d.workflows {
		if !w.HasFunction() {
			report("workflow %q has no function: call Handle in init", name)
		}
	}
	if mistake := d.checkRow(); mistake != "" {
		report("%s", mistake)
	}
	for v := 1; v < d.StateVersion(); v++ {
		if d.steps[v] == nil {
			report("no migration from state version %d, though one from %d exists", v, d.StateVersion()-1)
		}
	}
	if err := d.checkFresh(); err != nil {
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}

// keepsNothing reports whether typ has fields, but none that JSON contains.
func keepsNothing(typ reflect.Type) bool {
	if typ.Kind() != reflect.Struct || typ.NumField() == 0 || document.MarshalsItself(typ) {
		return false
	}
	for field := range typ.Fields() {
		if field.IsExported() || field.Anonymous {
			return false
		}
	}
	return true
}

// checkFresh returns an error unless a fresh state is unchanged by encoding and decoding.
func (d *Definition) checkFresh() (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s: making or storing a fresh state panicked: %s", d.Name, usererror.PanicText(p))
		}
	}()
	fresh := d.fresh()
	doc, err := document.Encode("fresh state", fresh, freshBytes)
	if err != nil {
		return fmt.Errorf("%s: %w", d.Name, err)
	}
	again := reflect.New(d.stateType).Interface()
	if err := document.Decode("fresh state", doc, again); err != nil {
		return fmt.Errorf("%s: %w", d.Name, err)
	}
	if !reflect.DeepEqual(fresh, again) {
		return fmt.Errorf("%s: a fresh state is not preserved by JSON: %s comes back as another value (unexported fields, json:\"-\", omitempty on a non-nil empty map, or a nil slice or map that JSON cannot represent?)", d.Name, doc)
	}
	return d.checkFields()
}

// StateVersion is one more than the number of migration steps.
func (d *Definition) StateVersion() int {
	v := 1
	for from := range d.steps {
		v = max(v, from+1)
	}
	return v
}

// Operation finds a message or query by name, or nil.
func (d *Definition) Operation(name string) *Operation { return d.operations[name] }

// Observables are the type's observables in the order of their definition.
func (d *Definition) Observables() []*Projection { return d.observables }

// Effects are the effects that the type can emit.
func (d *Definition) Effects() map[string]*EffectDefinition { return d.effects }

// CommitActions are the commit actions that the type can stage.
func (d *Definition) CommitActions() map[string]*CommitActionDefinition { return d.actions }

// Workflow finds a workflow by name, or nil.
func (d *Definition) Workflow(name string) Workflow { return d.workflows[name] }

// HasWorkflows reports whether actors of the type can run workflows.
func (d *Definition) HasWorkflows() bool { return len(d.workflows) > 0 }

// MarkPerViewer records that a view of this type depends on the viewer. Every commit that changes the state is then
// broadcast. Package views calls it while the program initializes.
func (d *Definition) MarkPerViewer() { d.perViewer = true }

// PerViewer reports whether MarkPerViewer was called.
func (d *Definition) PerViewer() bool { return d.perViewer }

// Aliased reports whether state holds maps, slices or pointers, so that a reader could change what it was given.
func (d *Definition) Aliased() bool { return d.aliased }

// Load turns a stored state into a value (*S): what Upgrade makes of it, decoded into a zero value. A nil stored is the
// fresh state.
func (d *Definition) Load(version int, stored json.RawMessage) (state any, err error) {
	defer usererror.Catch(&err)
	doc, err := d.Upgrade(version, stored)
	if err != nil {
		return nil, err
	}
	if doc == nil {
		return d.fresh(), nil
	}
	state = reflect.New(d.stateType).Interface()
	if err := document.Decode("state", doc, state); err != nil {
		return nil, fmt.Errorf("%s: %w", d.Name, err)
	}
	return state, nil
}

// migrate runs the migration steps from a stored state's version to this build's.
func (d *Definition) migrate(version int, doc json.RawMessage) (json.RawMessage, error) {
	known := d.StateVersion()
	if version > known {
		return nil, &actorerrors.StateTooNew{Type: d.Name, Stored: version, Known: known}
	}
	for v := version; v < known; v++ {
		step := d.steps[v]
		if step == nil {
			return nil, fmt.Errorf("%s: no migration from state version %d", d.Name, v)
		}
		var err error
		if doc, err = step(doc); err != nil {
			return nil, fmt.Errorf("%s: migrate state from version %d: %w", d.Name, v, err)
		}
		if err := document.Check("migrated state", doc, 64<<20); err != nil {
			return nil, fmt.Errorf("%s: migrate state from version %d: %w", d.Name, v, err)
		}
	}
	return doc, nil
}

// Activate runs the activation hook, if any.
func (d *Definition) Activate(state any, id string, revision int64) (err error) {
	if d.activate == nil {
		return nil
	}
	defer usererror.Catch(&err)
	return d.activate(state, id, revision)
}

// Deactivates reports whether there is a deactivation hook.
func (d *Definition) Deactivates() bool { return d.deactivate != nil }

// Deactivate runs the deactivation hook, if any; its panics are returned.
func (d *Definition) Deactivate(state any) (err error) {
	if d.deactivate == nil {
		return nil
	}
	defer usererror.Catch(&err)
	d.deactivate(state)
	return nil
}

// Decode reads an operation's stored arguments.
func (o *Operation) Decode(arguments json.RawMessage) (in any, err error) {
	defer usererror.Catch(&err)
	return o.Decoder(arguments)
}

// Perform runs the operation's handler, and then the actor's run as far as it can go. A panic is returned as *Panicked. A runtime.Goexit in the
// handler ends the goroutine of the caller.
func (o *Operation) Perform(state any, x *Execution, in any) (out any, err error) {
	defer usererror.Catch(&err)
	if o.ReadOnly {
		return o.Handler(state, x, in)
	}
	if x.Run != nil {
		x.Run.BeginTurn(x, o.Name)
	}
	if out, err = o.Handler(state, x, in); err != nil {
		return out, err
	}
	if x.err != nil || x.Run == nil {
		return out, nil
	}
	x.HandlerActions = len(x.Actions)
	return out, x.Run.EndTurn()
}

// Value computes the observable for a state (*S).
func (p *Projection) Value(state any) (v any, err error) {
	defer usererror.Catch(&err)
	return p.value(state), nil
}

// aliases reports whether values of t can share memory with a copy of themselves.
func aliases(t reflect.Type, depth int) bool {
	switch t.Kind() {
	case reflect.Map, reflect.Slice, reflect.Pointer, reflect.Interface, reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return true
	case reflect.Array:
		return aliases(t.Elem(), depth+1)
	case reflect.Struct:
		for field := range t.Fields() {
			if aliases(field.Type, depth+1) {
				return true
			}
		}
	}
	return false
}
