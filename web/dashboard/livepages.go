package dashboard

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

func init() {
	addPage(page[livePagesParams, livePages]{
		name: "pages", path: "/pages", params: parseLivePages, read: readLivePages, show: livePagesPage,
		access: needs[livePagesParams]("list", "connection"), inspect: needs[livePagesParams]("inspect", "connection"),
	})
	back := func(p livePagesParams) string { return p.at("/pages") }
	addAction(action[livePagesParams]{
		path: "/pages/reconnect", label: "Reconnect the page", params: parseLivePages, back: back, run: reconnectPage,
		access: func(p livePagesParams) Access {
			return Access{Action: "reconnect", Resource: "connection", ResourceID: p.Page}
		},
	})
	addAction(action[livePagesParams]{
		path: "/pages/revoke", label: "Revoke session", params: parseLivePages, back: back, confirm: confirmRevoke, run: revokeSession,
		access: func(p livePagesParams) Access {
			return Access{Action: "revoke", Resource: "session", ResourceID: p.Page}
		},
	})
}

// livePagesParams select connections, and the page that is explained.
type livePagesParams struct {
	Route string `json:"route,omitempty"`
	User  string `json:"user,omitempty"`
	Actor string `json:"actor,omitempty"` // TYPE/ID
	Page  string `json:"page,omitempty"`
}

func parseLivePages(r *http.Request) (livePagesParams, error) {
	q := r.URL.Query()
	return livePagesParams{q.Get("route"), strings.TrimSpace(q.Get("user")), q.Get("actor"), q.Get("page")}, nil
}

// at returns a path with the parameters as its query.
func (p livePagesParams) at(path string) string {
	return withQuery(path, "route", p.Route, "user", p.User, "actor", p.Actor, "page", p.Page)
}

// explaining returns the path of the same list with the explanation of a page, or without one.
func (p livePagesParams) explaining(page string) string {
	p.Page = page
	return p.at("/pages")
}

// title names the selected connections.
func (p livePagesParams) title() string {
	return "Pages" + textIf(p.Route != "", " at "+p.Route) + textIf(p.User != "", " of "+p.User) + textIf(p.Actor != "", " that show "+p.Actor)
}

// slowComponents is how many components are shown.
const slowComponents = 8

// livePages is the data of the page of live pages.
type livePages struct {
	runtime.Pages
	Queries     []runtime.QueryRate      `json:"queries"`
	Explanation *runtime.PageExplanation `json:"explanation,omitempty"`
}

// readLivePages leaves out the dashboard's own components and queries.
func readLivePages(ctx context.Context, s source, p livePagesParams) (data livePages, err error) {
	typ, id, _ := strings.Cut(p.Actor, "/")
	data.Pages, err = s.admin.Pages(ctx, runtime.PageSelection{Route: p.Route, User: p.User, Actor: actors.Address{Type: typ, ID: id}, Limit: pageRows})
	if err != nil {
		return data, err
	}
	data.Components = slices.DeleteFunc(data.Components, func(c runtime.ComponentRate) bool { return isOwnQuery(c.Type) })
	data.Components = data.Components[:min(len(data.Components), slowComponents)]
	data.Routes = slices.DeleteFunc(data.Routes, func(r runtime.RouteStatus) bool { return r.Open == 0 && r.Route != p.Route })
	if data.Queries, err = s.admin.Queries(ctx, s.Inspect); err != nil {
		return data, err
	}
	data.Queries = slices.DeleteFunc(data.Queries, func(q runtime.QueryRate) bool { return isOwnQuery(q.Name) })
	if p.Page == "" {
		return data, nil
	}
	explanation, err := s.admin.ExplainPage(ctx, p.Page)
	data.Explanation = &explanation
	return data, err
}

func isOwnQuery(name string) bool { return rightsOf[name] != nil }

func (l livePages) facts() []fact {
	return []fact{
		{"", number(l.Open), "open"},
		{"", count(l.Behind), "behind"},
		{"", decimal(l.Updates.PerSecond), "updates/s"},
		{"95 % sent within", unlessZero(duration, l.Updates.P95), ""},
		{"waiting for", count(l.Missing), plural(l.Missing, "process", "processes")},
	}
}

// unlessZero formats a value for a cell of a table, where zero is blank.
func unlessZero[T comparable](format func(T) string, value T) string {
	var zero T
	if value == zero {
		return ""
	}
	return format(value)
}

var pageStates = map[runtime.PageState]struct {
	shape shapeKind
	text  string
}{
	runtime.PageCurrent:      {shapeDone, "current"},
	runtime.PageSuspended:    {shapeScheduled, "follows nothing"},
	runtime.PageDisconnected: {shapeRejected, "disconnected"},
	runtime.PageRefused:      {shapeWarning, "refused"},
	runtime.PageNotNotified:  {shapeWarning, "not notified"},
	runtime.PageUnreadable:   {shapeFailed, "read fails"},
	runtime.PageRenderFailed: {shapeFailed, "component fails"},
	runtime.PageRendering:    {shapeWarning, "slow update"},
	runtime.PageNotReading:   {shapeWarning, "does not read"},
	runtime.PageUnanswered:   {shapeWarning, "no answer"},
}

func stateOfConnection(c runtime.Connection) (shapeKind, string) {
	s := pageStates[c.State]
	return cmp.Or(s.shape, shapeWarning), cmp.Or(s.text, string(c.State))
}

func toneOfConnection(c runtime.Connection) toneKind {
	switch shape, _ := stateOfConnection(c); {
	case c.State == runtime.PageCurrent:
		return toneGood
	case c.Behind:
		return shape.tone()
	}
	return toneNormal
}

// pageSteps has the class and the word for each verdict of a step.
var pageSteps = map[runtime.Verdict]struct{ class, word string }{
	runtime.Pass: {"", "yes"}, runtime.Warn: {"is-warn", "stops here"}, runtime.Info: {"is-now", "not yet"}, runtime.Skip: {"is-off", ""},
}

func reconnectPage(ctx context.Context, s source, p livePagesParams) (outcome, error) {
	found, err := s.admin.ReconnectPage(ctx, p.Page)
	if !found {
		return outcome{text: "The page is not connected."}, explainNoReport(err)
	}
	return outcome{text: "The connection was closed, and the page reconnects."}, err
}

func confirmRevoke(ctx context.Context, s source, p livePagesParams) (confirmation, error) {
	e, err := s.admin.ExplainPage(ctx, p.Page)
	return confirmation{question: "Revoke the session of " + cmp.Or(e.Connection.User, "this visitor") + "?", body: revokeEffect()}, err
}

func revokeSession(ctx context.Context, s source, p livePagesParams) (outcome, error) {
	found, err := s.admin.RevokeSession(ctx, p.Page)
	if !found {
		return outcome{text: "Nothing was revoked: the page is gone, or has no session."}, explainNoReport(err)
	}
	return outcome{text: "All pages of the session reconnect, and their rights are checked again."}, err
}

func explainNoReport(err error) error {
	if errors.Is(err, runtime.ErrNoReport) {
		return web.Fail(http.StatusServiceUnavailable, web.CodeUnavailable, "The process that has this page has not answered. Check it under Processes.")
	}
	return err
}
