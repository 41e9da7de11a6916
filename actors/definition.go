package actors

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Definition is an actor type without its type parameter: what an engine and the views need of it. Applications use
// Type. It is read-only once a runtime has opened with it. It is for the runtime.
type Definition struct {
	Name      string
	LiveQuery *LiveQuery     // nil for a type of actors
	Job       *JobDefinition // nil unless the actors are jobs

	stateType   reflect.Type
	aliased     bool // state holds maps, slices or pointers, so a reader could change it
	ownFormat   bool // state marshals itself, so its keys are neither added nor preserved
	fresh       func() any
	freshKeys   func() [][]byte // top-level keys of a fresh state's document, computed once
	operations  map[string]*Operation
	observables []*Projection
	effects     map[string]*EffectDefinition
	actions     map[string]*CommitActionDefinition
	workflows   map[string]*WorkflowDefinition
	steps       map[int]MigrationStep
	activate    func(any, *Activation) error
	deactivate  func(any)
	perViewer   bool
	problems    []error
}

// Operation is a message or a query without its type parameters. It is for the runtime.
type Operation struct {
	Name     string
	ReadOnly bool
	IsReport bool // only the attempt at an effect can send it: see Reports

	input   reflect.Type
	output  reflect.Type
	decode  func(json.RawMessage) (any, error)
	perform func(state any, x *Execution, in any) (any, error)
}

// Projection is an observable without its type parameters. It is for the runtime.
type Projection struct {
	Name   string
	Shared bool // its value may be stored and sent to every subscriber

	value func(state any) any
}

// MigrationStep turns a state of one version into one of the next.
type MigrationStep func(state json.RawMessage) (json.RawMessage, error)

// AnyType is a Type of any state.
type AnyType interface{ Definition() *Definition }

// errorf is fmt.Errorf with the type's name as a prefix. The name is not validated yet and may contain a percent sign.
func (d *Definition) errorf(format string, args ...any) error {
	return fmt.Errorf("%s: "+format, append([]any{d.Name}, args...)...)
}

func (d *Definition) problem(format string, args ...any) {
	d.problems = append(d.problems, d.errorf(format, args...))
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
		if op.perform == nil {
			report("message %q has no handler: call Handle in init", op.Name)
		}
	}
	for name, w := range d.workflows {
		if len(w.versions) == 0 {
			report("workflow %q has no function: call Handle in init", name)
		}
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
	if typ.Kind() != reflect.Struct || typ.NumField() == 0 || marshalsItself(typ) {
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
	doc, err := EncodeDocument("fresh state", fresh, freshBytes)
	if err != nil {
		return fmt.Errorf("%s: %w", d.Name, err)
	}
	again := reflect.New(d.stateType).Interface()
	if err := DecodeDocument("fresh state", doc, again); err != nil {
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
	defer catch(&err)
	doc, err := d.Upgrade(version, stored)
	if err != nil {
		return nil, err
	}
	if doc == nil {
		return d.fresh(), nil
	}
	state = reflect.New(d.stateType).Interface()
	if err := DecodeDocument("state", doc, state); err != nil {
		return nil, fmt.Errorf("%s: %w", d.Name, err)
	}
	return state, nil
}

// migrate runs the migration steps from a stored state's version to this build's.
func (d *Definition) migrate(version int, doc json.RawMessage) (json.RawMessage, error) {
	known := d.StateVersion()
	if version > known {
		return nil, &StateTooNew{d.Name, version, known}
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
		if err := CheckDocument("migrated state", doc, 64<<20); err != nil {
			return nil, fmt.Errorf("%s: migrate state from version %d: %w", d.Name, v, err)
		}
	}
	return doc, nil
}

// Activation describes the actor to an OnActivate hook.
type Activation struct {
	ID       string
	Revision int64
}

// Activate runs the activation hook, if any.
func (d *Definition) Activate(state any, a *Activation) (err error) {
	if d.activate == nil {
		return nil
	}
	defer catch(&err)
	return d.activate(state, a)
}

// Deactivates reports whether there is a deactivation hook.
func (d *Definition) Deactivates() bool { return d.deactivate != nil }

// Deactivate runs the deactivation hook, if any; its panics are returned.
func (d *Definition) Deactivate(state any) (err error) {
	if d.deactivate == nil {
		return nil
	}
	defer catch(&err)
	d.deactivate(state)
	return nil
}

// Decode reads an operation's stored arguments.
func (o *Operation) Decode(arguments json.RawMessage) (in any, err error) {
	defer catch(&err)
	return o.decode(arguments)
}

// Perform runs the operation's handler, and then the actor's run as far as it can go. A panic is returned as *Panicked. A runtime.Goexit in the
// handler ends the goroutine of the caller.
func (o *Operation) Perform(state any, x *Execution, in any) (out any, err error) {
	defer catch(&err)
	if o.ReadOnly {
		return o.perform(state, x, in)
	}
	if x.Run != nil {
		r := x.Run.run
		r.isKnown = r.isKnown && IsInternal(o.Name)
		r.beginTurn(x)
	}
	if out, err = o.perform(state, x, in); err != nil {
		return out, withSentNames(in, err)
	}
	if x.err != nil || x.Run == nil {
		return out, nil
	}
	x.HandlerActions = len(x.Actions)
	return out, x.Run.run.endTurn()
}

// runIsolated runs work on its own goroutine, so that a runtime.Goexit in application code cannot end the caller's.
func runIsolated(work func() (any, error)) (out any, err error) {
	done := make(chan struct{})
	finished := false
	go func() {
		defer close(done)
		defer func() {
			if p := recover(); p != nil {
				err = NewPanicked(p)
			} else if !finished {
				err = NewPanicked(nil)
			}
		}()
		out, err = work()
		err = usererror.Checked(err)
		finished = true
	}()
	<-done
	return out, err
}

// Value computes the observable for a state (*S).
func (p *Projection) Value(state any) (v any, err error) {
	defer catch(&err)
	return p.value(state), nil
}

// catch turns a panic into an error, and replaces an error that cannot be examined.
func catch(err *error) {
	if p := recover(); p != nil {
		*err = NewPanicked(p)
	}
	*err = usererror.Checked(*err)
}

// CleanText makes any text storable everywhere: valid UTF-8, no control characters but newline and tab, at most limit
// bytes. It is for the runtime.
func CleanText(s string, limit int) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	s = strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r == 0x7f {
			return '\uFFFD'
		}
		return r
	}, s)
	if len(s) > limit {
		s = strings.ToValidUTF8(s[:limit], "")
	}
	return s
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
