package program

import (
	"encoding/json"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// The functions of this file return what operators may see of a stored document: see document.Shape.Visible. They return nil if this build
// does not know the document's type.

// VisibleState returns a state without its hidden fields. A state of an older version is migrated first.
func (p *Program) VisibleState(typ string, version int, doc json.RawMessage) json.RawMessage {
	def := p.Types[typ]
	if def == nil {
		return nil
	}
	if version != def.StateVersion() {
		var err error
		if doc, err = def.Upgrade(version, doc); err != nil {
			return nil
		}
	}
	return def.State().Visible(doc)
}

// VisibleArguments returns the arguments of a message without their hidden fields.
func (p *Program) VisibleArguments(typ, operation string, doc json.RawMessage) json.RawMessage {
	return p.operation(typ, operation).Input().Visible(doc)
}

// VisibleResult returns the result of a message without its hidden fields.
func (p *Program) VisibleResult(typ, operation string, doc json.RawMessage) json.RawMessage {
	return p.operation(typ, operation).Output().Visible(doc)
}

// VisibleEffectArguments returns the arguments of an effect without their hidden fields.
func (p *Program) VisibleEffectArguments(effect string, doc json.RawMessage) json.RawMessage {
	return p.Effects[effect].Input().Visible(doc)
}

// VisibleStepResult returns the result of an effect or a call of a run without its hidden fields.
func (p *Program) VisibleStepResult(s *untyped.RecordedStep) json.RawMessage {
	name, typ := s.Target()
	if typ == "" {
		return p.Effects[name].Output().Visible(s.Result)
	}
	if def := p.Types[typ]; def != nil && def.WorkflowResult(name).Type != nil {
		return def.WorkflowResult(name).Visible(s.Result)
	}
	return p.VisibleResult(typ, name, s.Result)
}

// operation returns an operation of a type. One that is unknown has no shapes.
func (p *Program) operation(typ, name string) *untyped.Operation {
	if def := p.Types[typ]; def != nil && def.Operation(name) != nil {
		return def.Operation(name)
	}
	return &untyped.Operation{}
}
