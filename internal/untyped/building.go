package untyped

import (
	"reflect"
	"sync"

	"github.com/lockstep-go/lockstep/internal/document"
)

// NewDefinition returns an actor type. The function fresh returns a pointer to a new state.
func NewDefinition(name string, state reflect.Type, fresh func() any) *Definition {
	d := &Definition{
		Name: name, stateType: state, aliased: aliases(state, 0), ownFormat: document.MarshalsItself(state),
		fresh:      fresh,
		operations: map[string]*Operation{},
		effects:    map[string]*EffectDefinition{},
		actions:    map[string]*CommitActionDefinition{},
		workflows:  map[string]Workflow{},
		steps:      map[int]migrationStep{},
	}
	d.freshKeys = sync.OnceValue(d.encodedKeys)
	if err := CheckName("actor type", name); err != nil {
		d.problems = append(d.problems, err)
	}
	if state.Kind() != reflect.Struct {
		d.Problem("state is a %v, must be a struct", state)
	}
	return d
}

// AddOperation adds a message or a query.
func (d *Definition) AddOperation(op *Operation) {
	if err := CheckName("operation", op.Name); err != nil {
		d.Problem("%w", err)
	}
	if d.operations[op.Name] != nil {
		d.Problem("two operations are named %q", op.Name)
		return
	}
	d.operations[op.Name] = op
}

// AddMigration adds the step from state version from to from+1.
func (d *Definition) AddMigration(from int, step migrationStep) {
	switch {
	case from < 1:
		d.Problem("migration from state version %d: versions begin at 1", from)
	case d.steps[from] != nil:
		d.Problem("two migrations from state version %d", from)
	default:
		d.steps[from] = step
	}
}

// AddObservable adds an observable. The function value gets a pointer to the state.
func (d *Definition) AddObservable(name string, shared bool, value func(state any) any) *Projection {
	p := &Projection{Name: name, Shared: shared, value: value}
	if err := CheckName("observable", name); err != nil {
		d.Problem("%w", err)
	}
	for _, other := range d.observables {
		if other.Name == name {
			d.Problem("two observables are named %q", name)
		}
	}
	d.observables = append(d.observables, p)
	return p
}

// AddEffect adds an effect.
func (d *Definition) AddEffect(name string, input, output reflect.Type) *EffectDefinition {
	if err := CheckName("effect", name); err != nil {
		d.Problem("%w", err)
	}
	if d.effects[name] != nil {
		d.Problem("two effects are named %q", name)
	}
	d.effects[name] = &EffectDefinition{Name: name, Input: input, Output: output}
	return d.effects[name]
}

// AddCommitAction adds a commit action whose function takes a transaction of this type. The caller sets its Function.
func (d *Definition) AddCommitAction(name string, tx reflect.Type, lacksFunction bool) *CommitActionDefinition {
	if lacksFunction {
		d.Problem("commit action %q has a nil function", name)
	}
	if err := CheckName("commit action", name); err != nil {
		d.Problem("%w", err)
	}
	if d.actions[name] != nil {
		d.Problem("two commit actions are named %q", name)
	}
	d.actions[name] = &CommitActionDefinition{Name: name, TxType: tx}
	return d.actions[name]
}

// AddWorkflow adds a workflow, and the messages that the runtime sends to an actor with a run.
func (d *Definition) AddWorkflow(name string, w Workflow, messages []*Operation) {
	d.workflows[name] = w
	for _, op := range messages {
		d.operations[op.Name] = op
	}
}

// OnActivate sets the activation hook.
func (d *Definition) OnActivate(hook func(state any, id string, revision int64) error) {
	if d.activate != nil {
		d.Problem("two OnActivate hooks")
	}
	d.activate = hook
}

// OnDeactivate sets the deactivation hook.
func (d *Definition) OnDeactivate(hook func(state any)) {
	if d.deactivate != nil {
		d.Problem("two OnDeactivate hooks")
	}
	d.deactivate = hook
}

// Problem records a mistake, which Check returns.
func (d *Definition) Problem(format string, args ...any) {
	d.problems = append(d.problems, d.errorf(format, args...))
}
