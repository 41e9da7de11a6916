package dashboard

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

const (
	livePath   = "/live"   // connections of open pages, and the library's client
	assetsPath = "/assets" // the dashboard's stylesheet and script
	maxBody    = 128 << 10 // has room for the ids of runtime.MaxAdminList jobs

	contentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; frame-src 'self'; " +
		"form-action 'self'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lockstep"
)

// route is one address of the dashboard. Most are made by addPage and addAction.
type route struct {
	method string // GET, which includes HEAD, or POST
	path   string // like /actors/{type}/{id}
	public bool   // a Public dashboard serves it, without asking the policy
	own    bool   // it is a page of the application
	acts   bool   // it is an action or its confirmation
	json   bool   // it is also served with .json after its path

	// access returns what the policy is asked before serve is called. It reads nothing but the request.
	access func(*http.Request) (Access, error)
	serve  func(*dashboard, http.ResponseWriter, *http.Request) error
}

// registered has the routes and live queries that all dashboards share. Only init functions change it.
var registered struct {
	routes  []route
	queries []actors.AnyType
}

func addRoute(rt route) {
	if rt.access == nil {
		panic("dashboard: route " + rt.path + " has no policy")
	}
	registered.routes = append(registered.routes, rt)
}

var (
	errNotFound = web.Fail(http.StatusNotFound, web.CodeNotFound, "This page does not exist.")
	errMethod   = web.Fail(http.StatusMethodNotAllowed, web.CodeMethod, "This address does not accept such a request.")
	errReadOnly = web.Fail(http.StatusMethodNotAllowed, web.CodeMethod, "This dashboard is read-only.")
)

// badRequest returns an error whose text the operator sees. An action shows it in its confirmation.
func badRequest(text string) error { return web.Fail(http.StatusBadRequest, web.CodeInvalid, text) }

func (d *dashboard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", contentSecurityPolicy)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")

	ctx := runtime.WithOperator(rule.AsVisitor(r.Context()), d.operator(r))
	r = r.Clone(context.WithValue(ctx, chi.RouteCtxKey, nil)) // the application's routing ends here
	defer tempfiles.Remove(r)
	switch path := d.pathOf(r); {
	case strings.HasPrefix(path, livePath+"/"):
		r.URL.Path, r.URL.RawPath = strings.TrimPrefix(path, livePath), ""
		d.connections.ServeHTTP(w, r)
	case strings.HasPrefix(path, assetsPath+"/"):
		r.URL.Path, r.URL.RawPath = path, ""
		assetHandler.ServeHTTP(w, r)
	case path == "/" && r.Method == http.MethodHead: // a health check
		w.WriteHeader(http.StatusOK)
	default:
		if err := d.serve(w, r, path); err != nil {
			d.live.Page(func(*http.Request) (templ.Component, error) { return nil, d.blameOutage(r.Context(), explain(err)) })(w, r)
		}
	}
}

func (d *dashboard) operator(r *http.Request) runtime.Operator {
	return runtime.Operator{Name: d.live.Identify(r).Principal, Via: "dashboard"}
}

// pathOf returns the escaped path of a request without the prefix and without a final slash.
func (d *dashboard) pathOf(r *http.Request) string {
	prefix := url.URL{Path: d.Prefix + "/"}
	return "/" + strings.Trim(strings.TrimPrefix(r.URL.EscapedPath()+"/", prefix.EscapedPath()), "/")
}

// serve finds the route of a request, asks the policy, and calls the route.
func (d *dashboard) serve(w http.ResponseWriter, r *http.Request, path string) error {
	if wantsJSON(r) {
		r.Header.Set("Accept", "application/json") // errors are JSON, too
		path = strings.TrimSuffix(path, ".json")
	}
	rt, err := d.findRoute(r, path)
	if err != nil {
		return err
	}
	r.Pattern = d.Prefix + rt.path
	rt.setPathValues(r, path)
	if r.Method == http.MethodPost {
		if err := d.readForm(w, r); err != nil {
			return err
		}
	} else {
		r.Body = http.NoBody // FormValue would read a multipart form from it
	}
	if !rt.own { // the application decides what its pages accept
		if err := checkParameters(r); err != nil {
			return err
		}
	}
	access, err := rt.access(r)
	if err != nil {
		return err
	}
	if !d.Public || !rt.public {
		if err := d.rt.Admin().Authorize(r.Context(), access); err != nil {
			return err
		}
	}
	return rt.serve(d, w, r)
}

func wantsJSON(r *http.Request) bool { return strings.HasSuffix(r.URL.EscapedPath(), ".json") }

// findRoute returns the route for a request. If several match, it is the one with the fewest wildcards.
func (d *dashboard) findRoute(r *http.Request, path string) (route, error) {
	method := r.Method
	if method == http.MethodHead {
		method = http.MethodGet
	}
	if d.ReadOnly && method != http.MethodGet {
		return route{}, errReadOnly
	}
	var found []route
	missing := errNotFound
	for _, rt := range d.routes {
		switch {
		case !rt.matches(path), !d.offers(rt), wantsJSON(r) && !rt.json:
		case rt.method != method:
			missing = errMethod
		default:
			found = append(found, rt)
		}
	}
	if len(found) == 0 {
		return route{}, missing
	}
	return slices.MinFunc(found, func(a, b route) int { return strings.Count(a.path, "{") - strings.Count(b.path, "{") }), nil
}

// offers reports whether a route exists in this mode.
func (m mode) offers(rt route) bool {
	if m.Public {
		return rt.public || rt.own
	}
	return !m.ReadOnly || !rt.acts
}

func (rt route) matches(path string) bool {
	return slices.EqualFunc(strings.Split(rt.path, "/"), strings.Split(path, "/"), func(want, got string) bool {
		return want == got || strings.HasPrefix(want, "{") && got != ""
	})
}

// setPathValues gives r the values of the wildcards in a path that matches. It is the reverse of segment.
func (rt route) setPathValues(r *http.Request, path string) {
	got := strings.Split(path, "/")
	for i, want := range strings.Split(rt.path, "/") {
		if strings.HasPrefix(want, "{") {
			value, _ := url.PathUnescape(got[i]) // EscapedPath is always valid
			r.SetPathValue(strings.Trim(want, "{}"), strings.TrimSuffix(value, "~"))
		}
	}
}

// segment escapes a value for a wildcard of a path. Values that browsers or the router would interpret get a final "~".
func segment(value string) string {
	if strings.Trim(value, ".") == "" || strings.HasSuffix(value, ".json") || strings.HasSuffix(value, "~") {
		value += "~"
	}
	return url.PathEscape(value)
}

func actorPath(typ, id string) string { return "/actors/" + segment(typ) + "/" + segment(id) }
func runPath(typ, id string) string   { return "/runs/" + segment(typ) + "/" + segment(id) }

// withQuery appends pairs of names and values to a path. It leaves out empty values.
func withQuery(path string, pairs ...string) string {
	query := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			query.Add(pair[0], pair[1])
		}
	}
	if len(query) == 0 {
		return path
	}
	return path + "?" + query.Encode()
}

// readForm checks the origin and the size of a POST, and parses it.
func (d *dashboard) readForm(w http.ResponseWriter, r *http.Request) error {
	if err := d.live.CheckOrigin(r); err != nil {
		return err
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	err := r.ParseForm()
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); err != nil && !tooLarge {
		return badRequest("This form could not be read.")
	}
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "application/x-www-form-urlencoded") {
		return web.Fail(http.StatusUnsupportedMediaType, web.CodeUnsupportedType, "This address only accepts forms.")
	}
	return err
}

// explain gives a status and a text to the errors that an operator's input causes.
func explain(err error) error {
	if e, ok := errors.AsType[*runtime.OutOfRange](err); ok {
		return badRequest(e.Error())
	}
	if e, ok := errors.AsType[*filterError](err); ok {
		return &web.Error{Status: http.StatusBadRequest, Code: web.CodeInvalid, Text: e.Error(), Cause: e}
	}
	if e, ok := errors.AsType[*runtime.RepeatedAction](err); ok {
		if e.Outcome == runtime.AuditDone {
			return web.Fail(http.StatusConflict, web.CodeKeyUsed, "This form was already sent with other values, so nothing was done now. Open it again.")
		}
		return web.Fail(http.StatusConflict, web.CodeKeyUsed, "This form was already sent, and was not carried out again. Its outcome: "+string(e.Outcome)+".")
	}
	if _, ok := errors.AsType[*actors.UnknownType](err); ok {
		return web.Fail(http.StatusNotFound, web.CodeNotFound, "This build does not have that actor type.")
	}
	return err
}

// renderError writes an error page. A refusal reads nothing, and contains nothing of the request's address.
func (d *dashboard) renderError(w http.ResponseWriter, r *http.Request, e *web.Error) {
	if e.Status == http.StatusMethodNotAllowed {
		w.Header().Set("Allow", "GET, HEAD")
	}
	f := frame{mode: d.mode, name: d.name, title: http.StatusText(e.Status), operator: d.operator(r).Name, static: true}
	content := errorPage(f, e.Text)
	if invalid, ok := errors.AsType[*filterError](e.Cause); ok {
		content = filterErrorPage(invalid)
	}
	if e.Status >= http.StatusInternalServerError {
		if outage := d.outage(r.Context()); outage != nil {
			e = outageError(outage, e.Cause)
			f.title = http.StatusText(e.Status)
			content = outagePage(f, *outage)
		}
	}
	w.WriteHeader(e.Status)
	visible(layout(f, content)).Render(r.Context(), w) // fails only if the client has left
}
