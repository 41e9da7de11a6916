package editform

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// A token works only at the addresses to which its form can be sent, and only with the id that the form has in a hidden input. So it does
// not work for another record. An action such as "" or "edit" is the same for all records, and is therefore resolved against its page.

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
	// Actions has the actions as they are written, the form's own first. Release 0.4 writes and checks nothing else.
	Actions form.Marks `json:"a"`
	// Addresses has those to which the actions lead. Their marks are keyed, so a visitor cannot search for two addresses with one mark.
	Addresses form.Marks `json:"t,omitempty"`
	// Actor is the only one for which the token is valid, if an action could not be resolved. Otherwise it is "".
	Actor string `json:"o,omitempty"`
}

// address is where a form is sent. A path without a leading slash is the end of an unknown one.
type address struct{ path, query string }

const (
	// maxRelativeSegments limits the segments of a relative action that count.
	maxRelativeSegments = 8
	// anyQuery stands for the query of an empty action, which is that of the page. No encoded query equals it.
	anyQuery = "?"
)

// nowhere is an address that no request has.
var nowhere = address{"/", anyQuery}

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
		return address{"", anyQuery}
	}
	segments := segmentsOf(u.Path)
	return address{strings.Join(segments[max(0, len(segments)-maxRelativeSegments):], "/"), u.Query().Encode()}
}

func segmentsOf(p string) []string {
	return strings.FieldsFunc(path.Clean("/"+p), func(r rune) bool { return r == '/' })
}

// destinationOf returns the destination of a form with some actions and a hidden id. It reports whether all actions are resolved.
func (f Form) destinationOf(actions []string, id string, at Place) (d destination, isResolved bool) {
	isResolved = true
	for _, text := range actions {
		action := parseAddress(text)
		addresses := []address{addressOf(action)}
		d.Actions = with(d.Actions, addresses[0].mark(id))
		switch {
		case !isRelative(action):
		case at.Page == "":
			d.Actor, isResolved = at.Actor, false
		default:
			addresses = at.resolve(action, id)
		}
		for _, a := range addresses {
			d.Addresses = with(d.Addresses, a.keyedMark(f.Keys[0], id))
		}
	}
	if d.Addresses == "" { // it would count as a token of release 0.4
		d.Addresses = with("", nowhere.keyedMark(f.Keys[0], id))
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

// resolve returns the addresses to which a relative action leads.
//
// A visitor can name any page as the one from which their POST has come. So in the answer to a POST, an address counts only if the
// action also leads there from the POST's own address, or if the POST's tokens are valid there.
func (at Place) resolve(action *url.URL, id string) []address {
	addresses := resolve(parseAddress(at.Page), action)
	if at.Post.Address == nil {
		return addresses
	}
	fromPost := resolve(at.Post.Address, action)
	return slices.DeleteFunc(addresses, func(a address) bool { return !slices.Contains(fromPost, a) && !at.Post.Edit.leadsTo(a, id) })
}

// resolve returns the addresses to which a relative action can lead from a page. An action such as "clients/7" or "client?id=7" names
// its record itself, and also counts from each folder above the page, because a <base> element can name that.
func resolve(page, action *url.URL) []address {
	addresses := []address{addressOf(page.ResolveReference(action))}
	if parts := len(segmentsOf(action.Path)); parts > 1 || parts == 1 && action.RawQuery != "" {
		folders := segmentsOf(page.Path)
		for n := range min(len(folders), maxRelativeSegments) {
			base := url.URL{Path: path.Join("/", path.Join(folders[:n]...), "index")}
			addresses = append(addresses, addressOf(base.ResolveReference(action)))
		}
	}
	return addresses
}

// arrival has the marks of all actions and addresses that can have led to a request.
type arrival struct{ actions, addresses map[form.Mark]bool }

// arrivalAt returns the arrival of a request with one of some ids. A proxy can have stripped a part of basePath.
func (f Form) arrivalAt(u *url.URL, basePath string, ids ...string) arrival {
	found := arrival{map[form.Mark]bool{}, map[form.Mark]bool{}}
	if strings.Contains(u.Path+"/", "/../") { // browsers remove this, and a router may take the record from the segment before it
		return found
	}
	query, prefix, segments := u.Query().Encode(), segmentsOf(basePath), segmentsOf(u.Path)
	all := []address{{"", anyQuery}}
	for n := range len(prefix) + 1 {
		all = append(all, address{path.Join("/", path.Join(prefix[:n]...), u.Path), query})
	}
	for n := range min(len(segments), maxRelativeSegments) + 1 {
		all = append(all, address{strings.Join(segments[len(segments)-n:], "/"), query})
	}
	for _, a := range all {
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
func (a arrival) reaches(d destination) bool {
	marks, known := d.Addresses, a.addresses
	if marks == "" {
		marks, known = d.Actions, a.actions
	}
	for mark := range marks.All() {
		if known[mark] {
			return true
		}
	}
	return false
}

// leadsTo reports whether the request has come to an address, or has a token that is valid there. The receiver may be nil.
func (q *Request) leadsTo(a address, id string) bool {
	if q == nil {
		return false
	}
	return slices.ContainsFunc(q.form.Keys, func(key []byte) bool {
		mark := a.keyedMark(key, id)
		return q.arrival.addresses[mark] || q.sealedFor[mark]
	})
}

// IsForActor reports whether the tokens of the request are valid for the actor with an id. The receiver may be nil.
func (q *Request) IsForActor(id string) bool {
	return q == nil || !slices.ContainsFunc(q.actors, func(sealed string) bool { return sealed != id })
}

// accepts reports whether an authentic token is valid for the request, and notes where else it is.
func (q *Request) accepts(d destination) bool {
	if !q.arrival.reaches(d) {
		return false
	}
	for mark := range d.Addresses.All() {
		q.sealedFor[mark] = true
	}
	if d.Actor != "" {
		q.actors = append(q.actors, d.Actor)
	}
	return true
}
