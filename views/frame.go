package views

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime/wire"
)

// maxDepth limits how deep components can be nested, so that a component which contains itself is an error.
const maxDepth = 64

// frame is the place in a page where something is rendered. Components find it in their context.
type frame struct {
	page   *rendering
	scope  *scope      // nil outside of any Object
	within *Component  // the innermost component, or nil
	shared *operations // set if viewers share the HTML that is rendered
	group  string      // of the innermost By component
	parent int         // 1 + the index of the innermost target in scope.targets, or 0
	forms  *formCounter
	form   string // id of the innermost form
	depth  int
}

type frameKey struct{}

func frameOf(ctx context.Context) frame {
	f, _ := ctx.Value(frameKey{}).(frame)
	return f
}

func (f frame) in(ctx context.Context) context.Context {
	return context.WithValue(ctx, frameKey{}, f)
}

// rendering is one render of a page, or of one target for a push.
type rendering struct {
	Page
	pushed  bool
	objects int // rendered so far
}

// operations are the names of the components and values inside HTML that viewers share.
type operations []string

func (o *operations) add(name string) {
	if !slices.Contains(*o, name) {
		*o = append(*o, name)
	}
}

// scope is the content of one Object.
type scope struct {
	actor   actors.Address
	def     *actors.Definition
	state   *decodedState
	targets []wire.Target   // in the order in which they first appear
	indexes map[string]int  // of targets, by name
	uses    int             // how often a target was added, repetitions included
	allowed map[string]bool // answers of the Query policy, by operation
	emptied []string        // names of shared components that were left out because of their content
}

// add records a target inside of another one (frame.parent), and returns its name and its own value for frame.parent.
func (s *scope) add(t wire.Target, parent int) (name string, self int) {
	name = t.Name(s.actor)
	i, known := s.indexes[name]
	if !known {
		if s.indexes == nil {
			s.indexes = map[string]int{}
		}
		i = len(s.targets)
		s.indexes[name] = i
		t.Parent = parent
		s.targets = append(s.targets, t)
	} else if s.targets[i].Parent != parent {
		s.targets[i].Parent = 0
	}
	s.uses++
	return name, i + 1
}

// forget removes all targets but the first n.
func (s *scope) forget(n int) {
	for _, t := range s.targets[n:] {
		delete(s.indexes, t.Name(s.actor))
	}
	s.targets = s.targets[:n]
}

// allows reports whether the viewer may see all of the operations. It asks the Query policy once about each.
func (s *scope) allows(ctx context.Context, page *rendering, names ...string) bool {
	for _, name := range names {
		allowed, known := s.allowed[name]
		if !known {
			allowed = page.Reader.MayQuery(ctx, actors.Request{Type: s.actor.Type, ID: s.actor.ID, Operation: name}) == nil
			if s.allowed == nil {
				s.allowed = map[string]bool{}
			}
			s.allowed[name] = allowed
		}
		if !allowed {
			return false
		}
	}
	return true
}

// refused returns the operations that the Query policy refused, sorted.
func (s *scope) refused() (names []string) {
	for name, allowed := range s.allowed {
		if !allowed {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// ID returns the id of the actor that the Object around ctx shows, or "" outside of any Object. It works in all templates, those of
// components included: action={ "/lots/" + views.ID(ctx) + "/bid" }. An id can contain any characters: if yours do, use url.PathEscape.
func ID(ctx context.Context) string {
	if s := frameOf(ctx).scope; s != nil {
		return s.actor.ID
	}
	return ""
}

// check returns an error that names the fix if what, which shows an actor of type def, cannot be rendered here.
func (f frame) check(what string, def *actors.Definition) error {
	switch {
	case f.page == nil:
		return fmt.Errorf("%s on a page without the middleware: put live.Middleware of package web before its handler", what)
	case f.scope == nil:
		return fmt.Errorf("%s outside of any views.Object: it shows a %s, so put it inside the views.Object of one", what, def.Name)
	case f.scope.def == def:
		return nil
	case f.scope.def.Name == def.Name:
		return fmt.Errorf("%s inside a views.Object of another actor type named %s: the program defines two", what, def.Name)
	}
	return fmt.Errorf("%s inside the views.Object of a %s: it shows a %s", what, f.scope.def.Name, def.Name)
}
