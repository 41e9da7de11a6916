package views

import (
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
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
	target string      // name of the outermost component in the scope, or ""
	forms  *formCounter
	form   string // id of the innermost form
	depth  int

	preloaded *preloaded // of the innermost Preload, or nil
}

type frameKey struct{}

func frameOf(ctx context.Context) frame {
	if f, ok := ctx.Value(frameKey{}).(*frame); ok {
		return *f
	}
	return frame{}
}

func (f frame) in(ctx context.Context) context.Context { return &frameContext{ctx, f} }

// frameContext is a context with a frame. It takes one allocation, and context.WithValue would take two.
type frameContext struct {
	context.Context
	frame frame
}

func (c *frameContext) Value(key any) any {
	if key == (frameKey{}) {
		return &c.frame
	}
	return c.Context.Value(key)
}

// rendering is one render of a page, or of one target for a push.
type rendering struct {
	viewserver.Page
	pushed      bool
	issued      time.Time // of the tokens in a push; zero on a page
	hasScript   bool      // Script was rendered
	objects     int       // rendered so far
	singleReads int       // of actors that were not preloaded

	fields      []field           // of the calls of Field so far
	errorPlaces []string          // names in the calls of FieldError so far
	form        *openForm         // the Form whose content is being rendered, or nil
	sent        *sentForm         // what the form of the Outcome has sent; nil until it is needed
	posted      *url.URL          // the address of the request of the Outcome, or nil
	edit        *editform.Request // the request of the Outcome if its form is an edit form, otherwise nil
	rendered    *form.Page        // receives the forms of a refusal's page; may be nil

	fieldLines map[string]mistake.Stack // see noteLine
	answers    map[any]any              // see withLookups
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
	targets []wire.Target         // that stand directly in the Object, in the order in which they first appear
	nested  []wire.Target         // that stand inside components
	names   table[string, string] // the Component of each of them, by its name in the page
	uses    int                   // how often one was added, repetitions included
	allowed table[string, bool]   // answers of the Query policy, by operation

	mustExist bool // it is the content of an ExistingObject
}

// add records a component or value that is rendered in a frame, and returns its name in the page. Inside a component it is part of that
// component's HTML, and gets a name that no update is sent for.
func (f frame) add(t wire.Target) (name string) {
	s, list := f.scope, &f.scope.targets
	if name = t.Name(s.actor); f.target != "" {
		name, list = wire.Target{Component: f.target, Key: name}.Name(s.actor), &s.nested
	}
	if _, known := s.names.get(name); !known {
		s.names.add(name, t.Component)
		*list = append(*list, t)
	}
	s.uses++
	return name
}

// allows reports whether the viewer may see all of the operations. It asks the Query policy once about each, also after a refusal, because
// the scope's version names all that are refused.
func (s *scope) allows(ctx context.Context, page *rendering, names ...string) bool {
	if s.state == nil { // a LazyObject was not read, so its targets stay empty until the hub has asked the policy
		return false
	}
	all := true
	for _, name := range names {
		allowed, known := s.allowed.get(name)
		if !known {
			allowed = page.Reader.MayQuery(rule.AsVisitor(ctx), actors.Request{Type: s.actor.Type, ID: s.actor.ID, Operation: name}) == nil
			s.allowed.add(name, allowed)
		}
		all = all && allowed
	}
	return all
}

// version returns the version of a scope that was rendered.
func (s *scope) version(build string) string {
	refused := s.refused()
	if len(s.nested) > 0 {
		refused = append(refused, wire.Nesting)
		slices.Sort(refused)
	}
	return wire.Version(s.state.snap.Stamp, build, refused...)
}

// refused returns the operations that the Query policy refused, sorted.
func (s *scope) refused() (names []string) {
	for name, allowed := range s.allowed.all {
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
		return mistake.Errorf("%s on a page without the middleware: put live.Middleware of package web before its handler", what)
	case f.scope == nil:
		return mistake.Errorf("%s outside of any views.Object: it shows a %s, so put it inside the views.Object of one", what, def.Name)
	case f.scope.def == def:
		return nil
	case f.scope.def.Name == def.Name:
		return mistake.Errorf("%s inside a views.Object of another actor type named %s: the program defines two", what, def.Name)
	}
	return mistake.Errorf("%s inside the views.Object of a %s: it shows a %s", what, f.scope.def.Name, def.Name)
}
