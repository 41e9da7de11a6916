// Package viewserver has what a server and package views exchange, and what applications do not need. Package web describes each page
// with a [Page] and each refused form with an [Outcome]. It and the dashboard reach the renderer of views through [Views].
package viewserver

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Views is set while package views initializes, and never changes. A caller must import that package. The functions behind it read private
// fields of components, so they can be declared in no other package.
var Views Engine

// Engine has the functions of package views that only a server calls. They can be called concurrently.
type Engine interface {
	// Check returns all mistakes in the definitions of components, joined.
	Check() error
	// WithPage returns a context for one render of a page.
	WithPage(ctx context.Context, p Page) context.Context
	// NewRenderer returns the renderer of pushes. Of p, all but Viewer, Language, Outcome and Sealed is used. If components were defined
	// wrongly, the error is that of Check.
	NewRenderer(p Page) (wire.Renderer, error)
	// Reveal makes sure that a rendered page shows an outcome without JavaScript. It reports whether the page has the form, and returns the
	// wrong fields that the form has no element for.
	Reveal(o *Outcome, page []byte) (revealed []byte, hasForm bool, absent []string)
	// Offers returns what a browser can send from each form element of a rendered page. rendered has the forms that the render has added.
	Offers(page []byte, rendered form.Page) []form.Offer
	// PresenceQuery returns the live query that views.Presence shows. Its source needs the method
	// People(context.Context, views.Place) ([]views.Person, error).
	PresenceQuery() actors.AnyType
	// Preview renders the components of an actor from any state, sorted by name. It leaves out those that need a viewer or a key. It asks
	// no policy, and the HTML has no tokens, so it does not stay current. Its language is that of the page around ctx.
	Preview(ctx context.Context, def *actors.Definition, id string, snapshot actors.Snapshot) ([]Previewed, error)
}

// Previewed is a component that Preview has rendered.
type Previewed struct {
	Name string
	HTML string
	Err  error // if it failed or panicked
}
