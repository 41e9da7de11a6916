package views

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/untyped"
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

// Place is where people are present, such as "order 7". [PlaceReaders] decides who may be there. A Policy gets it as the Input of a request.
type Place string

// People is a list of who is at a place. Presence creates one.
type People struct {
	list   *Keyed[string] // its parameter is the id of the viewer, so that the pages of one person share their HTML
	show   func([]Person) templ.Component
	shared bool
	hinted atomic.Bool // it has logged that it should be shared
}

// manyPeople is the length beyond which a list should be shared: each change renders it once for each of these people.
const manyPeople = 100

// Presence creates a component that shows who is at a place, ordered by name. The function show is usually a templ template. It is
// rendered once for each person who sees it, and gets no values of the request. The list includes the viewer once their page has connected:
// use Person.You to leave them out. A changed name appears when the person next loads or reconnects a page.
//
// A tab in the background counts as present, unless it uses long polling over HTTP/1.1. If thousands of pages poll one process, leaving
// takes longer by the pause between their polls. A person has one activity at a place. It ends if their process stops in order, and can
// stay for 20 seconds if the process is killed. If an open page loses the right to a place, its list is hidden.
//
// While no page is at a place, presence reads and writes nothing. A process collects arrivals, departures and changed activities for
// 100 ms, and writes up to 1,000 of them in one transaction. Another tab, a reload and continued typing write nothing. Without changes, the
// process renews one row every 5 seconds. It reads each place that its pages show after each change, and every 4 seconds.
//
// A list has at most 10,000 people, and one who is connected to two processes counts twice. If a list that is not [People.Shared] exceeds
// 100 people, the log has a hint.
//
// Ids, names and pictures are stored in the table lockstep_presence while their people are present. Rows of a process that has ended are
// deleted a minute or two later by any process that has people present.
func Presence(name string, show func(people []Person) templ.Component) *People {
	p := &People{show: show}
	p.list = Keyed1(name, places, p.content)
	return p
}

// content returns the list as the person with the id viewer sees it.
func (p *People) content(viewer string, people []Person) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if !p.shared && len(people) > manyPeople && p.hinted.CompareAndSwap(false, true) {
			frameOf(ctx).page.logger().Warn("a long list of people is rendered for each of them after every change: "+
				"define it with Shared(), and use views.PersonKey in place of Person.You", "component", p.list.c.name, "people", len(people))
		}
		people := slices.Clone(people)
		for i := range people {
			people[i].You = people[i].ID == viewer
		}
		if list := p.show(people); list != nil {
			return list.Render(ctx, w)
		}
		return nil
	})
}

// Shared renders the list once for all viewers, for places with hundreds of people. Person.You is always false: use PersonKey to
// mark or hide the viewer. Call it where the component is defined.
func (p *People) Shared() *People {
	p.shared = true
	return p
}

// PersonKey returns the value of the attribute data-ls-person for an entry of a Shared list. The browser gives the viewer's own entries the
// attribute data-ls-you, by which a style sheet marks or hides them:
//
//	<li data-ls-person={ views.PersonKey(ctx, p) }>{ p.Name }</li>
//
// The key is a keyed hash that does not reveal the person's ID and differs between places. Outside of a list it is "". The attribute
// appears when the page has connected, so a viewer can see their own entry unmarked for a moment. Pages of package webtest do not get it.
func PersonKey(ctx context.Context, p Person) string {
	f := frameOf(ctx)
	if f.scope == nil || f.scope.def != places.Definition() {
		return ""
	}
	return f.page.personKey(f.scope.actor, p.ID)
}

// personKey returns the key of a person at a place. The NUL separates it from the hashes of viewers.
func (p *rendering) personKey(place actors.Address, id string) string {
	return p.Sealer.Viewer("\x00person at "+place.ID, id)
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
	if err := untyped.CheckKey("place", place); err != nil {
		return err
	}
	ref := places.With(Place(place))
	at := actors.Address{Type: places.Definition().Name, ID: ref.ID()}
	ctx = rule.AsVisitor(ctx)
	if !f.page.Visitors.MayFollow(ctx, at) || f.page.Reader.MayQuery(ctx, actors.Request{Type: at.Type, ID: at.ID, Operation: p.list.c.name}) != nil {
		return presenceElement("", p.show(nil)).Render(ctx, w)
	}
	viewer, attributes := f.page.Visitors.PersonID(ctx), ""
	if p.shared && viewer != "" {
		viewer, attributes = "", ` data-ls-viewer="`+f.page.personKey(at, viewer)+`"`
	}
	return Object(ref).Render(templ.WithChildren(ctx, presenceElement(attributes, p.list.Each("", viewer))), w)
}

// presenceElement puts the element around a list by which the client finds the place of a field.
func presenceElement(attributes string, list templ.Component) templ.Component {
	if list == nil {
		list = templ.NopComponent
	}
	return templ.Join(templ.Raw("<lockstep-presence"+attributes+">"), list, templ.Raw("</lockstep-presence>"))
}

// peopleSource is the source of the live query places. Package web implements it.
type peopleSource interface {
	// People returns who is at a place. It asks no policy.
	People(ctx context.Context, place Place) ([]Person, error)
}

// places is the live query behind all Presence components. The stores count its topic when they write. A lease of 15 seconds expires without
// a write, so the query is also read by the clock, early enough for the limit of 20 seconds (P3).
var places = livequery.New(rule.PlacesType, readPeople, "topic:presence").Key("topic:presence", "place").Every(4 * time.Second)

func readPeople(ctx context.Context, v peopleSource, place Place) ([]Person, error) {
	return v.People(ctx, place)
}

// PresenceQuery returns the live query that Presence components show. Package web adds it to the runtime.
func (engine) PresenceQuery() actors.AnyType { return places }
