package mistake

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
)

// Kind is a kind of definition. It is also the key of the definition's name in the log.
type Kind string

// The kinds. A message or a form is part of no configuration, and is recorded only for its line.
const (
	ActorType Kind = "type"
	LiveQuery Kind = "query"
	Job       Kind = "job"
	Rule      Kind = "rule"
	Message   Kind = "message"
)

// Definition identifies what an application has defined. It has a name and no pointer, because a function that makes rules or queries may
// be called many times, and the results of one call are configured.
type Definition struct {
	Kind Kind
	Name string
}

// Type returns the actor type with a name, or if the application has defined none, the live query.
func Type(name string) Definition {
	if d := (Definition{ActorType, name}); d.Stack() != nil {
		return d
	}
	return Definition{LiveQuery, name}
}

// maxDefinitions limits the memory of a program that makes up names. Further definitions are not recorded.
const maxDefinitions = 10_000

// defined has the definitions of the process, for all its runtimes and policies together.
var defined = struct {
	sync.RWMutex
	order       []Definition // the keys of stacks
	stacks      map[Definition]Stack
	unused      map[Definition]bool
	unusedRules atomic.Int64          // the number of rules in unused
	firstRules  map[string]Definition // by the name of their actor type or live query
}{stacks: map[Definition]Stack{}, unused: map[Definition]bool{}, firstRules: map[string]Definition{}}

// Define records that the caller is making a definition, unless it is a repetition or one of Lockstep's own types.
func Define(kind Kind, name string) {
	d := Definition{kind, name}
	if d.Stack() != nil {
		return
	}
	stack := Here()
	if (kind == ActorType || kind == LiveQuery) && stack.isFromLibrary() {
		return
	}
	defined.Lock()
	defer defined.Unlock()
	if defined.stacks[d] != nil || len(defined.order) == maxDefinitions {
		return
	}
	defined.order = append(defined.order, d)
	defined.stacks[d], defined.unused[d] = stack, kind != Message
	if kind == Rule {
		defined.unusedRules.Add(1)
	}
}

// DefineRuleOf is Define for a rule that registers the actor type or the live query with the name typ.
func DefineRuleOf(typ, name string) {
	Define(Rule, name)
	defined.Lock()
	defer defined.Unlock()
	if _, has := defined.firstRules[typ]; !has && len(defined.firstRules) < maxDefinitions {
		defined.firstRules[typ] = Definition{Rule, name}
	}
}

// Use records that a runtime or a policy has a definition.
func Use(kind Kind, name string) {
	d := Definition{kind, name}
	Withdraw(d.NotConfigured())
	defined.Lock()
	defer defined.Unlock()
	if kind == Rule && defined.unused[d] {
		defined.unusedRules.Add(-1)
	}
	delete(defined.unused, d)
}

// HasUnusedRules reports whether any rule is in no policy. It is cheap enough for each request.
func HasUnusedRules() bool { return defined.unusedRules.Load() > 0 }

// IsUnused reports whether the application has made the definition, and no runtime or policy has it.
func (d Definition) IsUnused() bool {
	defined.RLock()
	defer defined.RUnlock()
	return defined.unused[d]
}

// Stack returns where the application has first made the definition, or nil.
func (d Definition) Stack() Stack {
	defined.RLock()
	defer defined.RUnlock()
	return defined.stacks[d]
}

// NotConfigured returns the mistake that the configuration lacks the definition.
func (d Definition) NotConfigured() Mistake {
	return Mistake{Text: d.advice(), Subject: d.Name, Attrs: []any{string(d.Kind), d.Name}, Stack: d.Stack(), Literal: d.Name}
}

// advice returns the text for a definition that the configuration lacks.
func (d Definition) advice() string {
	const addRule = "add a rule like %s.Readers(allow) to actors.Rules. " +
		"If only your own code uses it, or if the runtime has another policy, add it to Types in runtime.Config"
	switch d.Kind {
	case ActorType:
		return fmt.Sprintf("an actor type is not registered: "+addRule, TypeVariable(d.Name))
	case LiveQuery:
		return fmt.Sprintf("a live query is not registered: "+addRule, Variable(d.Name))
	case Job:
		return "a job is not registered: add the job's executor to Config.Jobs, as in YourJob.By(function)"
	default:
		return "a rule is in no policy, so it is never asked: add it to the rules that actors.Rules gets"
	}
}

// cause returns what the application has to configure so that a runtime has the definition. For a type whose rule is in no policy, it is that rule.
func (d Definition) cause() Definition {
	defined.RLock()
	defer defined.RUnlock()
	if rule := defined.firstRules[d.Name]; (d.Kind == ActorType || d.Kind == LiveQuery) && defined.unused[rule] {
		return rule
	}
	return d
}

// ReportNeeded reports that a call has failed because its runtime lacks the definition. It ignores a name that the application has not
// defined, which can come from a visitor or an operator.
func (d Definition) ReportNeeded(ctx context.Context, log *slog.Logger) {
	if m := d.cause().NotConfigured(); m.Stack != nil {
		m.IsCertain = true
		Report(ctx, log, m)
	}
}

// ReportUnused reports all definitions that no runtime and no policy has. It does so only under "lockstep dev", because a deployed process
// may leave some to other processes. Call it when the program has finished its start.
func ReportUnused(ctx context.Context, log *slog.Logger) {
	if !UnderDev() {
		return
	}
	defined.RLock()
	all := defined.order
	defined.RUnlock()
	for _, d := range all {
		if d.IsUnused() {
			Report(ctx, log, d.cause().NotConfigured())
		}
	}
}
