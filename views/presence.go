package views

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
)

// Person is a user as others at the same place see them. web.Config.Person sets the first three fields.
type Person struct {
	ID      string // at most 191 bytes; a person without one is not listed
	Name    string // cut after 255 bytes
	Picture string // a URL; left out if it has more than 2,048 bytes

	Doing string // the data-ls-doing of a field in which the person writes, or "". It comes from their browser: compare it, do not show it.
	You   bool   // this is the viewer
}

// Place is where people are present, such as "order 7". The Query and Subscribe policies get it as the Input of a request.
type Place string

// People is a list of who is at a place. Presence creates one.
type People struct {
	list   *Keyed[string] // its parameter is the id of the viewer, so that the pages of one person share their HTML
	show   func([]Person) templ.Component
	shared bool
}

// Presence creates a component that shows who is at a place, ordered by name. The function show is usually a templ template. It is
// rendered once for each person who sees it, and gets no values of the request. The list includes the viewer once their page has connected:
// use Person.You to leave them out.
func Presence(name string, show func(people []Person) templ.Component) *People {
	return &People{show: show, list: Keyed1(name, places, func(viewer string, people []Person) templ.Component {
		people = slices.Clone(people)
		for i := range people {
			people[i].You = people[i].ID == viewer
		}
		return show(people)
	})}
}

// Shared renders the list once for all viewers, for places with hundreds of people. Person.You is always false. Call it where the
// component is defined.
func (p *People) Shared() *People {
	p.shared = true
	return p
}

// At shows who is at a place, and makes the viewer present there while the page is open. A place is any text that could be an actor's id. At
// can stand where an Object can, and writes a <lockstep-presence> without a box around the list.
//
// If a policy refuses the viewer, the page shows an empty list that does not change, and the viewer is not listed.
func (p *People) At(place string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if err := p.render(ctx, w, place); err != nil {
			return fmt.Errorf("views.Presence %q: %w", p.list.c.name, err)
		}
		return nil
	})
}

func (p *People) render(ctx context.Context, w io.Writer, place string) error {
	f := frameOf(ctx)
	switch {
	case f.page == nil:
		return errors.New("on a page without the middleware: put live.Middleware of package web before its handler")
	case f.shared != nil:
		return fmt.Errorf("inside %s, whose HTML viewers share: move it out of that component", f.within)
	case f.page.Visitors == nil:
		return errors.New("set web.Config.Person, which returns who a visitor is")
	}
	if err := actors.CheckKey("place", place); err != nil {
		return err
	}
	ref := places.With(Place(place))
	at := actors.Address{Type: places.Definition().Name, ID: ref.ID()}
	if !f.page.Visitors.MayFollow(ctx, at) || f.page.Reader.MayQuery(ctx, actors.Request{Type: at.Type, ID: at.ID, Operation: p.list.c.name}) != nil {
		return presenceElement(p.show(nil)).Render(ctx, w)
	}
	viewer := ""
	if !p.shared {
		viewer = f.page.Visitors.PersonID(ctx)
	}
	return Object(ref).Render(templ.WithChildren(ctx, presenceElement(p.list.Each("", viewer))), w)
}

// presenceElement puts the element around a list by which the client finds the place of a field.
func presenceElement(list templ.Component) templ.Component {
	if list == nil {
		list = templ.NopComponent
	}
	return templ.Join(templ.Raw("<lockstep-presence>"), list, templ.Raw("</lockstep-presence>"))
}

// Visitors is what Presence needs of the server. Package web implements it.
type Visitors interface {
	// PersonID returns the id under which the viewer in ctx is listed, or "".
	PersonID(ctx context.Context) string
	// MayFollow reports whether a page of the viewer in ctx could subscribe to a place.
	MayFollow(ctx context.Context, place actors.Address) bool
	// People returns who is at a place. It asks no policy.
	People(ctx context.Context, place Place) ([]Person, error)
}

// places is the live query behind all Presence components. The stores count its topic when they write. A lease of 15 seconds expires without
// a write, so the query is also read by the clock, early enough for the limit of 20 seconds (P3).
var places = livequery.New("lockstep_presence", readPeople, "topic:presence").Key("topic:presence", "place").Every(4 * time.Second)

func readPeople(ctx context.Context, v Visitors, place Place) ([]Person, error) {
	return v.People(ctx, place)
}

// PresenceQuery returns the live query that Presence components show. Package web adds it to the runtime, with its Visitors as the source.
func PresenceQuery() actors.AnyType { return places }
