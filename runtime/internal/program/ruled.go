package program

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// WithRuled returns the listed types, followed by those that only the rules of a policy register, and those of rows. A listed type replaces those of its name.
// If the policy has two types with one name, both are returned, so that the runtime reports them.
func WithRuled(listed []actors.AnyType, policy actors.Policy) []actors.AnyType {
	all := slices.Clip(listed)
	for _, typ := range policy.Types {
		isSame := func(other actors.AnyType) bool { return other.Definition() == typ.Definition() }
		if !hasNameOf(listed, typ) && !slices.ContainsFunc(all, isSame) {
			all = append(all, typ)
		}
	}
	for _, query := range all {
		for _, def := range query.Definition().RowActors { // each write of such a row can notify its actor
			if !slices.ContainsFunc(all, func(other actors.AnyType) bool { return other.Definition() == def }) {
				all = append(all, rowType{def})
			}
		}
	}
	return all
}

// rowType is an actor type that the live query of its row registers.
type rowType struct{ def *actors.Definition }

func (t rowType) Definition() *actors.Definition { return t.def }

// Unlisted returns the names of the actor types that only the rules of a policy register.
func Unlisted(listed []actors.AnyType, policy actors.Policy) (names []string) {
	for _, typ := range WithRuled(listed, policy)[len(listed):] {
		if def := typ.Definition(); def.LiveQuery == nil && def.Row == nil {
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
		if !hasKeysOf(p.Effects, p.Types[name].Effects()) {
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
