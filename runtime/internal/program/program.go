// Package program describes what an application runs: its actor types, its effects and its commit actions.
package program

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Program is what an application has registered. It does not change.
type Program struct {
	Types     map[string]*actors.Definition
	TypeNames []string // sorted

	// Runnable has the Types and those of the runtime itself, which only the runtime can call.
	Runnable      map[string]*actors.Definition
	RunnableNames []string

	Effects     map[string]actors.Executor
	EffectNames []string
	Queues      map[string]*actors.QueueDefinition // that limit effects

	// QueueEffects has the effects of each queue. An effect without limits is in a queue of its own name.
	QueueEffects map[string][]string
	QueueNames   []string // sorted

	Actions map[string]*untyped.CommitActionDefinition

	JobTypes  []string              // those of TypeNames that are jobs
	Schedules map[string][]Schedule // by the name of the job
}

// New indexes the parts of a program. The error joins all mistakes: what is defined twice, what does not fit, and what has no executor.
func New(types []actors.AnyType, effects []actors.Executor) (*Program, error) {
	p := &Program{
		Types: map[string]*actors.Definition{}, Effects: map[string]actors.Executor{}, Queues: map[string]*actors.QueueDefinition{}, Actions: map[string]*untyped.CommitActionDefinition{},
	}
	return p, errors.Join(p.addTypes(types), p.addJobs(), p.addEffects(effects), p.addActions())
}

func (p *Program) addTypes(types []actors.AnyType) error {
	var problems []error
	for _, t := range types {
		def := t.Definition()
		if p.Types[def.Name] != nil {
			problems = append(problems, fmt.Errorf("two actor types are named %q", def.Name))
			continue
		}
		p.Types[def.Name] = def
		p.TypeNames = append(p.TypeNames, def.Name)
		problems = append(problems, def.Check())
	}
	slices.Sort(p.TypeNames)
	p.Runnable, p.RunnableNames = maps.Clone(p.Types), slices.Clone(p.TypeNames)
	return errors.Join(problems...)
}

// AddOwnType adds an actor type of the runtime itself. Call it before the program is used.
func (p *Program) AddOwnType(def *actors.Definition) error {
	p.Runnable[def.Name], p.RunnableNames = def, append(p.RunnableNames, def.Name)
	return def.Check()
}

func (p *Program) addEffects(executors []actors.Executor) error {
	var problems []error
	emitted := map[string]*untyped.EffectDefinition{}
	for _, typ := range p.TypeNames {
		for name, effect := range p.Types[typ].Effects() {
			if other := emitted[name]; other != nil && !other.Same(effect) {
				problems = append(problems, fmt.Errorf("effect %q is emitted with different types, with different reports or into different queues (one of them by %s)", name, typ))
			}
			emitted[name] = effect
		}
	}
	problems = append(problems, p.addQueues(emitted))
	p.groupEffects(emitted)
	for _, x := range executors {
		if _, twice := p.Effects[x.Name]; twice {
			problems = append(problems, fmt.Errorf("effect %q has two executors", x.Name))
		}
		p.Effects[x.Name] = x
		p.EffectNames = append(p.EffectNames, x.Name)
		if def := emitted[x.Name]; def == nil {
			problems = append(problems, fmt.Errorf("effect %q has an executor, but no actor type emits it", x.Name))
		} else if err := x.Fits(def); err != nil {
			problems = append(problems, err)
		}
	}
	for name := range emitted {
		if _, ok := p.Effects[name]; !ok && p.IsJob(jobactor.Type(name)) {
			problems = append(problems, fmt.Errorf("job %q has no executor: add one to Config.Jobs", name))
		} else if !ok {
			problems = append(problems, fmt.Errorf("effect %q has no executor: add one to Config.Effects", name))
		}
	}
	return errors.Join(problems...)
}

func (p *Program) addQueues(effects map[string]*untyped.EffectDefinition) error {
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(effects)) {
		q := effects[name].Queue
		if q == nil || p.Queues[q.Name] == q {
			continue
		}
		if p.Queues[q.Name] != nil {
			problems = append(problems, fmt.Errorf("two queues are named %q", q.Name))
		}
		if effects[q.Name] != nil {
			problems = append(problems, fmt.Errorf("queue %q has the name of an effect", q.Name))
		}
		p.Queues[q.Name] = q
		problems = append(problems, q.Check())
	}
	return errors.Join(problems...)
}

func (p *Program) groupEffects(effects map[string]*untyped.EffectDefinition) {
	p.QueueEffects = map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(effects)) {
		queue := name
		if q := effects[name].Queue; q != nil {
			queue = q.Name
		}
		p.QueueEffects[queue] = append(p.QueueEffects[queue], name)
	}
	p.QueueNames = slices.Sorted(maps.Keys(p.QueueEffects))
}

func (p *Program) addActions() error {
	var problems []error
	by := map[string]string{}
	for _, typ := range p.TypeNames {
		for name, def := range p.Types[typ].CommitActions() {
			if p.Actions[name] != nil {
				problems = append(problems, fmt.Errorf("two commit actions are named %q, of %s and of %s", name, by[name], typ))
			}
			p.Actions[name], by[name] = def, typ
		}
	}
	return errors.Join(problems...)
}

// Build identifies a build of a program. Processes of one build have equal ones.
type Build struct {
	Version string `json:"build,omitempty"` // of the program's module, or of its version control; "" if neither is known
	Types   string `json:"types,omitempty"` // fingerprint of actor types, state versions, observables and effects
}

// Build returns the build of this program.
func (p *Program) Build() Build { return Build{version(), p.fingerprint()} }

func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	if v := info.Main.Version; v != "" && v != "(devel)" {
		return v
	}
	var revision, dirty string
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			revision = s.Value[:min(len(s.Value), 12)]
		case s.Key == "vcs.modified" && s.Value == "true":
			dirty = "+dirty"
		}
	}
	if revision == "" {
		return ""
	}
	return revision + dirty
}

func (p *Program) fingerprint() string {
	h := sha256.New()
	for _, name := range p.TypeNames {
		def := p.Types[name]
		fmt.Fprintf(h, "type %q %d\n", name, def.StateVersion())
		for _, o := range def.Observables() {
			fmt.Fprintf(h, "observable %q %t\n", o.Name, o.Shared)
		}
		for _, effect := range slices.Sorted(maps.Keys(def.Effects())) {
			fmt.Fprintf(h, "effect %q\n", effect)
		}
	}
	return hex.EncodeToString(h.Sum(nil))[:12]
}

// CodeOf returns an id that two processes share only if they have the same code. The version says that, unless it is unknown or the code was
// changed since.
func CodeOf(version, process string) string {
	if version == "" || strings.HasSuffix(version, "+dirty") {
		return process
	}
	return version
}
