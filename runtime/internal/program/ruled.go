package program

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// WithRuled returns the listed types, followed by those that only the rules of a policy register. A listed type replaces those of its name.
// If the policy has two types with one name, both are returned, so that the runtime reports them.
func WithRuled(listed []actors.AnyType, policy actors.Policy) []actors.AnyType {
	all := slices.Clip(listed)
	for _, typ := range policy.Types {
		isSame := func(other actors.AnyType) bool { return other.Definition() == typ.Definition() }
		if !hasNameOf(listed, typ) && !slices.ContainsFunc(all, isSame) {
			all = append(all, typ)
		}
	}
	return all
}

// Unlisted returns the names of the actor types that only the rules of a policy register.
func Unlisted(listed []actors.AnyType, policy actors.Policy) (names []string) {
	for _, typ := range WithRuled(listed, policy)[len(listed):] {
		if def := typ.Definition(); def.LiveQuery == nil {
			names = append(names, def.Name)
		}
	}
	return names
}

func hasNameOf(types []actors.AnyType, typ actors.AnyType) bool {
	return slices.ContainsFunc(types, func(other actors.AnyType) bool { return other.Definition().Name == typ.Definition().Name })
}

// CheckUnlisted returns an error for each of the actor types of [Unlisted] that lacks an executor. New advises to add the executor, which
// is wrong for a type that belongs to other processes.
func (p *Program) CheckUnlisted(names []string) error {
	var problems []error
	for _, name := range names {
		if def := p.Types[name]; !hasKeysOf(p.Effects, def.Effects()) || !hasKeysOf(p.Actions, def.CommitActions()) {
			problems = append(problems, fmt.Errorf("a rule registers the actor type %q, which lacks an executor: "+
				"if only other processes should run that type, leave its rules out of this policy", name))
		}
	}
	return errors.Join(problems...)
}

func hasKeysOf[A, B any](has map[string]A, wanted map[string]B) bool {
	for name := range wanted {
		if _, ok := has[name]; !ok {
			return false
		}
	}
	return true
}
