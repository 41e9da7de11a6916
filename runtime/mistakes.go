package runtime

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/rule"
)

// recordTypes records that this runtime has its actor types and jobs. AddQueries records the live queries.
func (rt *Runtime) recordTypes() {
	for name, def := range rt.program.Types {
		if def.Job != nil {
			mistake.Use(mistake.Job, def.Job.Name)
		} else {
			mistake.Use(mistake.ActorType, name)
		}
	}
}

// unknownType reports that a call needs a type which this runtime lacks, and returns the call's error.
func (rt *Runtime) unknownType(ctx context.Context, name string) error {
	if rt.Definition(name) == nil { // otherwise the caller has used a live query as an actor
		mistake.Type(name).ReportNeeded(ctx, rt.cfg.Logger)
	}
	return &actors.UnknownType{Type: name}
}

// reportUnusedRule reports a rule that would have decided about a request if it were in a policy. It returns true if there is one.
// function names the field of actors.Policy that is asked.
func (rt *Runtime) reportUnusedRule(ctx context.Context, function string, r actors.Request) bool {
	if !mistake.HasUnusedRules() {
		return false
	}
	subject := rule.Subject{Right: rule.Read, Type: r.Type, Name: r.Operation}
	switch {
	case function == "Message":
		subject.Right = rule.Send
	case function == "Destroy":
		subject.Right = rule.Destroy
	case function == "Administer":
		subject = rule.Subject{Right: rule.Operate}
	case r.Operation == actors.SnapshotOp:
		subject.Name = ""
	}
	made := mistake.Definition{Kind: mistake.Rule, Name: subject.String()}
	if !made.IsUnused() {
		return false
	}
	mistake.Report(ctx, rt.cfg.Logger, made.NotConfigured())
	return true
}

// showDenial shows that a request was denied for lack of a rule, at the definition of its message, form or type. An event logs the denial.
func showDenial(r actors.Request, text string) {
	m := mistake.Mistake{Text: text, Literal: r.Operation}
	m.Stack = mistake.Definition{Kind: mistake.Message, Name: r.Type + "." + r.Operation}.Stack()
	if m.Stack == nil {
		m.Stack, m.Literal = mistake.Type(r.Type).Stack(), r.Type
	}
	mistake.Show(m)
}
