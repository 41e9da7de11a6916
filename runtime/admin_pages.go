package runtime

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// PageSelection selects open pages. Zero fields select all.
type PageSelection struct {
	Route string         // pattern, such as /orders/{id}
	User  string         // principal; without Actor, it also selects pages that were disconnected in the last five minutes
	Actor actors.Address // that the page shows
	Limit int            // 50 if zero, at most 200
}

// maxPageFilter limits the texts that other processes are asked about.
const maxPageFilter = 1000

// Pages describes the live pages of all processes.
type Pages struct {
	Open       int             `json:"open"`
	Behind     int             `json:"behind"`
	Updates    Rate            `json:"updates"`    // as in Rates
	Routes     []RouteStatus   `json:"routes"`     // with open pages or recent updates, in the order of their patterns
	Components []ComponentRate `json:"components"` // the slowest first

	Matches     int          `json:"matches"`     // of the selection
	Connections []Connection `json:"connections"` // the first matches: those that have been behind for longest, then the others by id
	Missing     int          `json:"missing"`     // live processes whose answer has not arrived
}

// RouteStatus describes the pages of one route.
type RouteStatus struct {
	Route   string `json:"route"`
	Open    int    `json:"open"`
	Behind  int    `json:"behind"`
	Updates Rate   `json:"updates"` // without durations
}

// ComponentRate describes how a component was rendered for open pages during the last hour.
type ComponentRate struct {
	Type      string `json:"type"` // of the actor, or the name of the live query
	Component string `json:"component"`
	Renders   Rate   `json:"renders"`
	Bytes     int64  `json:"bytes"` // of its HTML, on average
}

// Connection describes the connection of a page.
type Connection struct {
	ID        string        `json:"id"` // of the page; it stays the same when the page reconnects
	Process   string        `json:"process"`
	Host      string        `json:"host"`
	Route     string        `json:"route"`          // "" if the page has not subscribed, or its router has no patterns
	User      string        `json:"user,omitempty"` // principal
	Transport string        `json:"transport"`      // "socket" or "poll"
	Age       time.Duration `json:"age_ns"`
	Unsent    int           `json:"unsent"` // bytes
	State     PageState     `json:"state"`
	For       time.Duration `json:"for_ns"` // how long it has been in that state; 0 if that is not known
	Behind    bool          `json:"behind"` // a step has failed, or has taken more than a second
}

// PageState is the first step that a commit has not passed on its way to a page.
type PageState string

// The states of a page.
const (
	PageDisconnected PageState = "disconnected"
	PageRefused      PageState = "refused"       // a subscription was refused or ended
	PageSuspended    PageState = "suspended"     // the page follows nothing
	PageNotNotified  PageState = "not_notified"  // a hint was lost, or the polls of a live query are overdue
	PageUnreadable   PageState = "unreadable"    // a state or a live query could not be read
	PageRenderFailed PageState = "render_failed" // a component returned an error or panicked
	PageRendering    PageState = "rendering"     // a read, a policy or a component is running
	PageNotReading   PageState = "not_reading"   // the browser does not read from its socket
	PageUnanswered   PageState = "unanswered"    // the browser has not answered a ping
	PageCurrent      PageState = "current"
)

func connectionOf(c pagereport.Connection) Connection {
	return Connection{
		ID: c.ID, Process: c.Process, Host: c.Host, Route: c.Route, User: c.User, Transport: c.Transport, Age: c.Age, Unsent: c.Unsent,
		State: PageState(c.Cause), For: c.For, Behind: c.Behind(),
	}
}

// Pages describes the live pages of the processes whose answer has arrived (see Rates). It asks the policy about "list connection". It does not
// compare pages with the database, so only ExplainPage finds a lost hint.
//
// A page keeps its id when it reconnects. A process remembers its last 1,000 ended connections for five minutes.
//
// While an operator looks at pages of other processes, their reports in the database contain names of users, but no session ids. The names that were
// last searched for, and the last report of a killed process, can stay there for Config.ProcessRetention.
func (a Admin) Pages(ctx context.Context, s PageSelection) (Pages, error) {
	if err := a.may(ctx, "list", "connection", ""); err != nil {
		return Pages{}, err
	}
	limit, err := bounded("limit", s.Limit, 50, pagereport.MaxConnections)
	if err := cmp.Or(err, checkPageFilter("selection", s.Route+s.User+s.Actor.Type+s.Actor.ID)); err != nil {
		return Pages{}, err
	}
	q := pagereport.Question{List: &pagereport.Filter{Route: s.Route, User: s.User, Actor: s.Actor}}
	all, missing, err := a.collect(ctx, q)
	if err != nil {
		return Pages{}, err
	}
	h, sum := lastHourOf(all), sumOfLists(all, reports.KeyOf(q))
	p := Pages{
		Updates: h.updates(), Routes: h.routes(sum.Routes), Components: h.components(),
		Matches: sum.Matches, Connections: []Connection{}, Missing: len(missing),
	}
	for _, r := range p.Routes {
		p.Open, p.Behind = p.Open+r.Open, p.Behind+r.Behind
	}
	for _, c := range sum.Connections[:min(limit, len(sum.Connections))] {
		p.Connections = append(p.Connections, connectionOf(c))
	}
	return p, nil
}

func checkPageFilter(what, text string) error {
	if len(text) > maxPageFilter || !utf8.ValidString(text) {
		return &OutOfRange{what, fmt.Sprintf("of %d bytes", len(text)), fmt.Sprintf("UTF-8 of at most %d bytes", maxPageFilter)}
	}
	return nil
}

// sumOfLists joins the answers of all hubs. Of a page that has reconnected, it keeps the newest connection.
func sumOfLists(all []reports.Report, key string) pagereport.Answer {
	sum, byID := pagereport.Answer{Routes: map[string]pagereport.Route{}}, map[string]pagereport.Connection{}
	for _, r := range all {
		for _, answer := range r.Answers[key] {
			sum.Matches += answer.Matches - len(answer.Connections)
			for name, more := range answer.Routes {
				sum.Routes[name] = pagereport.Route{Open: sum.Routes[name].Open + more.Open, Behind: sum.Routes[name].Behind + more.Behind}
			}
			for _, c := range answer.Connections {
				if other, twice := byID[c.ID]; !twice || c.Age < other.Age {
					c.Process, c.Host = r.Process, r.Host
					byID[c.ID] = c
				}
			}
		}
	}
	sum.Matches += len(byID)
	sum.Connections = slices.SortedFunc(maps.Values(byID), pagereport.Compare)
	return sum
}

func (h lastHour) routes(open map[string]pagereport.Route) []RouteStatus {
	updates, list := h.byName(rates.Updates), []RouteStatus{}
	names := slices.AppendSeq(slices.Collect(maps.Keys(open)), maps.Keys(updates))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		list = append(list, RouteStatus{name, open[name].Open, open[name].Behind, updates[name]})
	}
	return list
}

func (h lastHour) components() []ComponentRate {
	list := []ComponentRate{}
	for key, sum := range h.byKey(rates.Renders) {
		list = append(list, ComponentRate{key.Name, key.Component, h.rate(sum), sum.MeanBytes()})
	}
	slices.SortFunc(list, func(a, b ComponentRate) int {
		return cmp.Or(cmp.Compare(b.Renders.P99, a.Renders.P99), cmp.Compare(a.Type, b.Type), cmp.Compare(a.Component, b.Component))
	})
	return list
}

// QueryRate describes a live query in all processes.
type QueryRate struct {
	Name            string    `json:"name"`
	Tables          []string  `json:"tables"`
	WithoutTriggers []string  `json:"without_triggers,omitempty"`
	Unlisted        []string  `json:"unlisted,omitempty"` // tables that it reads and does not list
	Open            int       `json:"open"`               // values of its parameters that pages follow, counted in each process
	Reads           Rate      `json:"reads"`
	ErrorKind       string    `json:"error_kind,omitempty"` // of the last read that failed
	ErrorText       string    `json:"error_text,omitempty"` // only with details
	ErrorAt         time.Time `json:"error_at,omitzero"`
}

// Queries describes the live queries of the processes whose report has arrived (see Rates), in the order of their names. It asks the policy about
// "list connection", or with details about "inspect connection".
func (a Admin) Queries(ctx context.Context, details bool) ([]QueryRate, error) {
	if err := a.mayList(ctx, "connection", details); err != nil {
		return nil, err
	}
	all, _, err := a.collect(ctx)
	if err != nil {
		return nil, err
	}
	reads, byName := lastHourOf(all).byName(rates.Reads), map[string]QueryRate{}
	for _, r := range all {
		for _, q := range r.Queries {
			sum := byName[q.Name]
			sum.Name, sum.Tables, sum.Reads, sum.Open = q.Name, slices.Clone(q.Tables), reads[q.Name], sum.Open+q.Open
			if len(q.WithoutTriggers) > 0 {
				sum.WithoutTriggers = slices.Clone(q.WithoutTriggers)
			}
			if len(q.Unlisted) > 0 {
				sum.Unlisted = slices.Clone(q.Unlisted)
			}
			if q.ErrorAt.After(sum.ErrorAt) {
				if sum.ErrorKind, sum.ErrorAt = q.ErrorKind, q.ErrorAt; details {
					sum.ErrorText = q.ErrorText
				}
			}
			byName[q.Name] = sum
		}
	}
	return slices.SortedFunc(maps.Values(byName), func(a, b QueryRate) int { return cmp.Compare(a.Name, b.Name) }), nil
}

// ErrNoReport is the error of an action on a page if a process that may have the page does not report in time.
var ErrNoReport = errors.New("a process that may have the page has not reported in time")

// ReconnectPage closes the connection of a page, in any process. The page reconnects at once and becomes current. ReconnectPage reports whether
// the page was connected. It asks the policy about "reconnect connection", and can take some seconds.
func (a Admin) ReconnectPage(ctx context.Context, id string) (found bool, err error) {
	return a.actOnPage(ctx, "reconnect", "connection", id, func(d *pagereport.Detail) (bool, error) {
		if d.Serial == 0 {
			return false, nil
		}
		q, done := pagereport.Question{Reconnect: &pagereport.Reconnect{Page: id, Serial: d.Serial}}, false
		err := awaitReports(WaitForReports(ctx), func() (bool, error) {
			_, missing, err := a.rt.watcher.Collect(ctx, q)
			done = err == nil && !slices.Contains(missing, d.Process)
			return done, err
		})
		if !done {
			return false, cmp.Or(err, ErrNoReport)
		}
		return true, nil
	})
}

// RevokeSession is Runtime.Revoke for the principal and session of a page: all their pages reconnect, and the application's middleware and
// policies decide about them again. It does not end the session in the application. It reports whether the page is known and has a principal or a
// session. It asks the policy about "revoke session" with the id of the page, and can take some seconds.
func (a Admin) RevokeSession(ctx context.Context, page string) (found bool, err error) {
	return a.actOnPage(ctx, "revoke", "session", page, func(d *pagereport.Detail) (bool, error) {
		return d.Session != (untyped.Revoked{}), a.rt.revoke(ctx, d.Session)
	})
}

// actOnPage finds a page and acts on it. The audit log gets its route and user, because the id means nothing once the page is closed.
func (a Admin) actOnPage(ctx context.Context, name, resource, id string, do func(*pagereport.Detail) (bool, error)) (bool, error) {
	var page *pagereport.Detail
	x := action[bool]{name: name, resource: resource, id: id, invalid: checkPageFilter("id", id), summary: func(found bool) string {
		if !found {
			return "not found"
		}
		return cmp.Or(page.Route, "a page") + " of " + cmp.Or(page.User, "a visitor")
	}}
	return act(ctx, a, x, func() (_ bool, err error) {
		complete := false
		err = awaitReports(WaitForReports(ctx), func() (bool, error) {
			page, complete, err = a.findPage(ctx, id)
			return complete, err
		})
		switch {
		case err != nil || page == nil && complete:
			return false, err
		case page == nil:
			return false, ErrNoReport
		}
		return do(page)
	})
}

// findPage returns the newest connection of a page, or nil. The result is complete if the page is connected, or all processes have answered.
func (a Admin) findPage(ctx context.Context, id string) (found *pagereport.Detail, complete bool, err error) {
	q := pagereport.Question{Explain: id}
	all, missing, err := a.rt.watcher.Collect(ctx, q)
	for _, r := range all {
		for _, answer := range r.Answers[reports.KeyOf(q)] {
			if d := answer.Detail; d != nil && (found == nil || d.Age < found.Age) {
				found = new(*d)
				found.Process, found.Host = r.Process, r.Host
			}
		}
	}
	return found, len(missing) == 0 || found != nil && found.Serial != 0, err
}
