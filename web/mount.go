package web

import (
	"context"
	"fmt"
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/static"
)

// Mount adds the routes of Handler below Config.BasePath. Call it where the middleware applies that finds out who the visitor is: it sees
// the connections of open pages, too. Do not add middleware that limits the time of a request to these
// routes (chi's Timeout, http.TimeoutHandler): it would end or refuse the connections of open pages.
func (l *Live) Mount(r chi.Router) { l.routes(r.With(tempfiles.RemoveAfter), l.cfg.BasePath) }

// Handler serves the connections of open pages and the library's script. Its paths are relative. Use it instead
// of Mount if this server does not see Config.BasePath: in a router that is itself mounted below a path, or behind a proxy that
// strips a prefix. On an http.ServeMux, it is mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler())).
func (l *Live) Handler() http.Handler {
	r := chi.NewRouter()
	r.Use(tempfiles.RemoveAfter, followStripPrefix)
	l.routes(r, "")
	return r
}

// followStripPrefix is middleware that makes chi route by the path of the request if http.StripPrefix has made that the shorter one. A chi
// router further out keeps the rest of the path in its context, where an http.ServeMux in between does not change it.
func followStripPrefix(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if route := chi.RouteContext(r.Context()); len(r.URL.EscapedPath()) < len(route.RoutePath) {
			route.RoutePath = r.URL.EscapedPath()
		}
		next.ServeHTTP(w, r)
	})
}

// At returns a Live for a part of the site that has its own middleware, such as an area for staff. It shares the hub of l, so it needs no Run.
// Its pages connect below path, where its Handler must be mounted. Their tokens are refused at every other mount, and it refuses the
// tokens of other mounts. The function renderError replaces Config.RenderError.
func (l *Live) At(path string, renderError func(http.ResponseWriter, *http.Request, *Error)) (*Live, error) {
	path, err := basePath(path)
	if err != nil {
		return nil, fmt.Errorf("web: %w", err)
	}
	at := &Live{rt: l.rt, cfg: l.cfg, log: l.log, sealer: l.sealer, hub: l.hub, origins: l.origins, languages: l.languages, mount: path}
	at.cfg.BasePath, at.cfg.RenderError = path, renderError
	at.flashes, at.identities, at.limits, at.uploads = l.flashes, l.identities, l.limits, l.uploads
	at.static = path + "/static/" + static.Digest()
	return at, nil
}

// nameMount is middleware that notifies the hub of the mount at which a request arrived.
func (l *Live) nameMount(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(hub.WithMount(r.Context(), l.mount)))
	})
}

// routes adds the routes of Handler below the path base.
func (l *Live) routes(r chi.Router, base string) {
	if l.mount != "" {
		r = r.With(l.nameMount)
	}
	r.Get(base+"/socket", l.hub.ServeHTTP)
	r.Handle(base+"/poll", l.hub.PollHandler())
	files := static.Handler()
	serve := func(w http.ResponseWriter, r *http.Request) {
		inner := r.Clone(r.Context())
		inner.URL.Path, inner.URL.RawPath = "/"+chi.URLParam(r, "*"), ""
		files.ServeHTTP(w, inner)
	}
	r.Get(base+"/static/*", serve)
	r.Head(base+"/static/*", serve)
}

// detach returns a context with its own copy of chi's route parameters. After the handler has returned, chi uses the originals for the
// next request.
func detach(ctx context.Context) context.Context {
	if route := chi.RouteContext(ctx); route != nil {
		return context.WithValue(ctx, chi.RouteCtxKey, route.Clone())
	}
	return ctx
}
