package dashboard

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

// Access is what the rule of actors.Operators is asked about.
type Access = actors.AdminRequest

// dashboard is one mounted dashboard.
type dashboard struct {
	mode
	name          string
	requireReason bool
	routes        []route
	ownTabs       []ownTab

	componentStyles []string

	rt          *runtime.Runtime
	live        *web.Live
	connections http.Handler // of live
}

// Option configures a dashboard.
type Option func(*dashboard)

// ReadOnly removes all buttons, and answers every action with status 405.
func ReadOnly() Option { return func(d *dashboard) { d.ReadOnly = true } }

// Public shows the overview, the queues and the processes to every visitor, without asking the policy. They contain the names of actor types,
// messages and queues, but no ids, hosts, operators or content. Other pages do not exist, and actions are answered with status 405.
func Public() Option { return func(d *dashboard) { d.Public, d.ReadOnly = true, true } }

// RequireReason makes operators give a reason for every action. The audit log records it.
func RequireReason() Option { return func(d *dashboard) { d.requireReason = true } }

// Name sets the name of the application in the header and in titles. The default is "Lockstep".
func Name(name string) Option { return func(d *dashboard) { d.name = name } }

// Page adds a tab with a page of the application, at a path like "payments". The rule of actors.Operators is asked about access
// before show is called, also in a Public dashboard. The component appears below a heading with the title. The
// Readers rules decide about Objects in it, as on other pages.
//
// If there is a count function, it returns the number beside the title of the tab. It is called whenever an operator who has access
// loads any page.
//
// To keep the page current, show its data in a component of a live query. Its forms post to handlers of the application, where
// web.Live.CheckOrigin checks the origin, and runtime.Admin.Do asks the policy and writes the audit log.
func Page(title, path string, access Access, show web.PageFunc, count ...func(context.Context) int) Option {
	path = "/" + strings.Trim(path, "/")
	return func(d *dashboard) {
		switch {
		case access.Action == "" || access.Resource == "" || show == nil:
			panic(fmt.Sprintf("dashboard: page %q needs an action and a resource for the policy, and a function", title))
		case len(count) > 1:
			panic(fmt.Sprintf("dashboard: page %q has %d count functions, the limit is 1", title, len(count)))
		case d.isTaken(path):
			panic(fmt.Sprintf("dashboard: page %q needs another path, because %s is in use", title, path))
		}
		own := ownTab{tab: tab{title: title, path: path}, access: access}
		if len(count) == 1 {
			own.count = count[0]
		}
		d.ownTabs = append(d.ownTabs, own)
		d.routes = append(d.routes, route{
			method: http.MethodGet, path: path, own: true,
			access: func(*http.Request) (Access, error) { return access, nil },
			serve: func(d *dashboard, w http.ResponseWriter, r *http.Request) error {
				d.live.Page(func(r *http.Request) (templ.Component, error) {
					content, err := show(r)
					return layout(d.frame(w, r, title, path), ownPage(title, content)), err
				})(w, r)
				return nil
			},
		})
	}
}

// isTaken reports whether the dashboard already serves a path. A page of the application may lie below /jobs, where it hides a job of its name.
func (d *dashboard) isTaken(path string) bool {
	return strings.HasPrefix(path+"/", livePath+"/") || strings.HasPrefix(path+"/", assetsPath+"/") ||
		slices.ContainsFunc(d.routes, func(rt route) bool { return rt.matches(path) && !strings.HasPrefix(rt.path, jobRoute) })
}

// Mount serves a dashboard below a prefix like "/ops". Call it where the application's sign-in middleware applies, and no middleware that
// limits the time of a request. In a router that is itself mounted below a path, use Handler.
func Mount(r chi.Router, prefix string, rt *runtime.Runtime, live *web.Live, options ...Option) {
	r.Mount("/"+strings.Trim(prefix, "/"), Handler(prefix, rt, live, options...))
}

// Handler returns a dashboard that browsers reach below prefix. It accepts requests with the prefix, and those from which a proxy or
// http.StripPrefix has removed it. It starts nothing: updates need live.Run or live.Serve. It panics if the prefix or an option is invalid.
func Handler(prefix string, rt *runtime.Runtime, live *web.Live, options ...Option) http.Handler {
	d := &dashboard{mode: mode{Prefix: strings.TrimRight(prefix, "/")}, name: "Lockstep", rt: rt, routes: slices.Clone(registered.routes)}
	for _, option := range options {
		option(d)
	}
	var err error
	if d.live, err = live.At(d.Prefix+livePath, d.renderError); err != nil {
		panic(fmt.Sprintf("dashboard: the prefix %q must be a path like /ops", prefix))
	}
	d.connections = d.live.Handler()
	readers := &errorReaders{latest: map[reader]policyCheck{}}
	err = rt.AddQueries(runtime.QueryGroup{
		Queries: registered.queries,
		Source:  source{admin: rt.Admin().Unchecked(), rt: rt, live: live, readers: readers},
		Policy:  func(ctx context.Context, r actors.Request) error { return mayFollow(ctx, rt.Admin(), readers, r) },
	})
	if err != nil {
		panic("dashboard: " + err.Error())
	}
	return d
}

// ActorPath returns the path of an actor's page below the dashboard's prefix, for log lines and alerts: "/actors/order/10482".
func ActorPath[S any](ref actors.Ref[S]) string { return actorPath(ref.Address()) }
