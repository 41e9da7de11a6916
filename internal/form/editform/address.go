package editform

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// A token works only at the addresses to which its form can be sent, and only with the id that the form has in a hidden input. So it does
// not work for another record. An action such as "" or "edit" is the same for all records, and is therefore resolved against its page,
// and bound to the actor of its message.

// Place is where a form is rendered.
type Place struct {
	Page  string // its path and query, or "" in a component, whose HTML belongs to no page
	Actor string // the id of the actor to which the form sends its message, or ""
	Post  Post
}

// Post is the request that a page answers with its form. It is zero for other pages.
type Post struct {
	Address *url.URL // as it has arrived
	Edit    *Request // nil unless its input is an edit
}

// destination is the part of a token that says where it is valid.
type destination struct {
	// Actions has the actions as they are written, the form's own first.
	Actions form.Marks `json:"a"`
	// Addresses has those to which the actions lead. Their marks are keyed, so a visitor cannot search for two addresses with one mark.
	Addresses form.Marks `json:"t,omitempty"`
	// Actor is the id of the only actor for which the token is valid, or "". Only a form with a relative action has one.
	Actor string `json:"o,omitempty"`
}

// address is where a form is sent. A path without a leading slash is the end of an unknown one.
type address struct{ path, query string }

const (
	// maxRelativeSegments limits the segments of a relative action that count.
	maxRelativeSegments = 8
	// anyQuery stands for each query, such as the unknown one of an empty action. No encoded query equals it.
	anyQuery = "?"
)

var (
	ownPage = address{"", anyQuery}     // of an empty action
	nowhere = address{"\x00", anyQuery} // which no request has
)

func (a address) mark(id string) form.Mark { return form.MarkOf(a.path+"\x00"+a.query, id) }

func (a address) keyedMark(key []byte, id string) form.Mark {
	return form.MarkOf(string(mac(key, "address", a.path, a.query, id)), "")
}

func parseAddress(text string) *url.URL {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil { // browsers accept a % that begins no escape, and servers do not
		before, query, _ := strings.Cut(text, "?")
		return &url.URL{Path: before, RawQuery: query}
	}
	return u
}

func isRelative(action *url.URL) bool {
	return action.Host == "" && !strings.HasPrefix(action.Path, "/")
}

// addressOf returns what is known about an address without its page.
func addressOf(u *url.URL) address {
	switch {
	case !isRelative(u):
		return address{path.Clean("/" + u.Path), u.Query().Encode()}
	case u.Path == "" && u.RawQuery == "":
		return ownPage
	}
	segments := segmentsOf(u.Path)
	return address{strings.Join(segments[max(0, len(segments)-maxRelativeSegments):], "/"), u.Query().Encode()}
}

func segmentsOf(p string) []string {
	return strings.FieldsFunc(path.Clean("/"+p), func(r rune) bool { return r == '/' })
}

// hasDots reports whether a path has the segment "..", also in an encoded slash. Browsers send none. A router may take its record from the
// segment before, so such a path must not count as the one that it means.
func hasDots(u *url.URL) bool { return strings.Contains(u.Path+"/", "/../") }

// destinationOf returns the destination of a form with some actions and a hidden id. It reports whether all actions are resolved.
func (f Form) destinationOf(actions []string, id string, at Place) (d destination, isResolved bool) {
	isResolved = true
	for _, text := range actions {
		action := parseAddress(text)
		a := addressOf(action)
		d.Actions = with(d.Actions, a.mark(id))
		switch {
		case !isRelative(action):
		case at.Page == "":
			d.Actor, isResolved = at.Actor, false
		default:
			d.Actor, a = at.Actor, at.resolve(action)
		}
		d.Addresses = with(d.Addresses, a.keyedMark(f.Keys[0], id))
	}
	return d, isResolved
}

// with returns marks that include one.
func with(marks form.Marks, one form.Mark) form.Marks {
	for mark := range marks.All() {
		if mark == one {
			return marks
		}
	}
	return marks + form.Marks(one)
}

// resolve returns the address to which a relative action leads. An actor names the record better than a query, which links and filters change.
//
// A visitor can name any page as the one from which their POST has come. The answer to a POST is therefore the page at the POST's own
// address. Its template can read the query of the named page, so an empty action leads nowhere if that differs.
func (at Place) resolve(action *url.URL) address {
	named := parseAddress(at.Page)
	page := cmp.Or(at.Post.Address, named)
	a := addressOf(page.ResolveReference(action))
	if at.Post.Address != nil && slices.Contains(endsOf(page), addressOf(action)) { // it has led to the POST, also from a <base> element
		a = addressOf(page)
	}
	switch {
	case hasDots(page):
		return nowhere
	case at.Actor != "":
		a.query = anyQuery
	case addressOf(action) == ownPage && addressOf(named).query != a.query:
		return nowhere
	}
	return a
}

// endsOf returns the relative actions that can have led to an address.
func endsOf(u *url.URL) []address {
	ends, query, segments := []address{ownPage}, u.Query().Encode(), segmentsOf(u.Path)
	for n := range min(len(segments), maxRelativeSegments) + 1 {
		ends = append(ends, address{strings.Join(segments[len(segments)-n:], "/"), query})
	}
	return ends
}

// arrival has the marks of all actions and addresses that can have led to a request.
type arrival struct{ actions, addresses map[form.Mark]bool }

// arrivalAt returns the arrival of a request with one of some ids.
func (f Form) arrivalAt(u *url.URL, basePath string, ids ...string) arrival {
	found := arrival{map[form.Mark]bool{}, map[form.Mark]bool{}}
	for _, a := range addressesTo(u, basePath) {
		for _, id := range ids {
			found.actions[a.mark(id)] = true
			for _, key := range f.Keys {
				found.addresses[a.keyedMark(key, id)] = true
			}
		}
	}
	return found
}

// reaches reports whether the request has come to an address of a token.
func (a arrival) reaches(d destination) bool { return hasOneOf(d.Addresses, a.addresses) }

func hasOneOf(marks form.Marks, wanted map[form.Mark]bool) bool {
	for mark := range marks.All() {
		if wanted[mark] {
			return true
		}
	}
	return false
}

// accepts reports whether an authentic token is valid at the address of the request, and notes what the token says about its form.
func (q *Request) accepts(d destination) bool {
	q.IsFromOwnPage = q.IsFromOwnPage || slices.ContainsFunc(q.ids, func(id string) bool { return d.Actions == form.Marks(ownPage.mark(id)) })
	if !q.arrival.reaches(d) {
		q.HasMoved = q.HasMoved || hasOneOf(d.Actions, q.arrival.actions)
		return false
	}
	if d.Actor != "" {
		q.actors = append(q.actors, d.Actor)
	}
	return true
}

// IsForActor reports whether the tokens of the request are valid for the actor with an id. The receiver may be nil.
func (q *Request) IsForActor(id string) bool {
	return q == nil || !slices.ContainsFunc(q.actors, func(sealed string) bool { return sealed != id })
}
