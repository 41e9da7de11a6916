package untyped

import (
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/internal/document"
)

// State returns the shape of the type's state.
func (d *Definition) State() document.Shape { return document.Shape{Type: d.stateType} }

// Operations returns the messages and queries that clients can call, sorted by name.
func (d *Definition) Operations() (list []*Operation) {
	for _, name := range slices.Sorted(maps.Keys(d.operations)) {
		if !IsInternal(name) && !d.operations[name].IsReport {
			list = append(list, d.operations[name])
		}
	}
	return list
}

// WorkflowResult returns the shape of what a workflow of the type returns.
func (d *Definition) WorkflowResult(name string) document.Shape {
	if w := d.workflows[name]; w != nil {
		return document.Shape{Type: w.Result()}
	}
	return document.Shape{}
}

// stepEnd is what operators see of a message that ends a step. The message does not name the types of its other values.
type stepEnd struct {
	EffectID string `json:"effect_id"`
	Attempts int    `json:"attempts"`
	Code     string `json:"code"`
	Message  string `json:"message"`
}

// Input returns the shape of the operation's arguments.
func (o *Operation) Input() document.Shape {
	switch {
	case o.Name == OpResults:
		return document.Shape{Type: reflect.TypeFor[[]stepEnd]()}
	case IsInternal(o.Name):
		return document.Shape{Type: reflect.TypeFor[stepEnd]()}
	}
	return document.Shape{Type: o.input}
}

// Output returns the shape of the operation's result.
func (o *Operation) Output() document.Shape { return document.Shape{Type: o.output} }

// Input returns the shape of the effect's arguments.
func (x Executor) Input() document.Shape { return document.Shape{Type: x.input} }

// Output returns the shape of the effect's result.
func (x Executor) Output() document.Shape { return document.Shape{Type: x.output} }
