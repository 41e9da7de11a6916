package dashboard

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	pageRows = 50              // rows of a list
	refresh  = 2 * time.Second // between two reads of an open page
)

// page is a live page with parameters P, which are encoded as JSON, and data T. Operators who have the same parameters and the same
// rights share its reads and its HTML.
type page[P, T any] struct {
	name   string // of its live query, after "dashboard_"
	path   string // like /actors/{type}/{id}
	public bool   // a Public dashboard has it: read must then leave out ids, hosts and names of people

	title   func(P) string                 // nil: that of its tab
	params  func(*http.Request) (P, error) // reads nothing but the request; nil: the zero P
	access  func(P) Access
	inspect func(P) Access // the right to see content, which sets Inspect; nil or a zero Access: the page shows none
	// also returns a second right for each of access and inspect, if the page shows two kinds of resources. It may be nil.
	also func(P) (access, inspect Access)

	// errorRights are the rights for error texts that the page has only while something fails. read asks source.mayShowError about them.
	errorRights []Access
	// duringOutage returns the data while the database does not answer. If it is nil, the read fails, and open pages keep what they show.
	duringOutage func(source, runtime.Problem) T

	// publicParams reduces the parameters in a Public dashboard to a few values, because each value has reads of its own. It may be nil.
	publicParams func(P, runtime.Admin) P

	// read returns the data, which is also the page's JSON. So it must leave out what Inspect and Public do not allow. Its ctx has no
	// values. It returns livequery.ErrNotFound for status 404.
	read func(context.Context, source, P) (T, error)
	show func(view, P, T) templ.Component
}

// mode is what the HTML of a page depends on besides its parameters and data.
type mode struct {
	Prefix   string `json:"prefix"`
	ReadOnly bool   `json:"read_only,omitzero"`
	Public   bool   `json:"public,omitzero"`
	Inspect  bool   `json:"inspect,omitzero"` // the operator may see arguments, results, states and error texts
}

// url returns the address of a path of the dashboard, with pairs of names and values as its query.
func (m mode) url(path string, query ...string) string { return m.Prefix + withQuery(path, query...) }

// view is what every template gets.
type view struct {
	mode
	Now time.Time // by the database's clock
}

// source is what pages read from and actions act on.
type source struct {
	view
	admin runtime.Admin // for a page it is Unchecked, for an action it asks the policy
	rt    *runtime.Runtime
	live  *web.Live

	// Of a read:
	query       string
	errorRights []Access // those of the page's that its operators have
	readers     *errorReaders
}

// at returns the source for one read or action.
func (s source) at(ctx context.Context, m mode) (source, error) {
	now, err := s.admin.Now(ctx)
	s.view = view{m, now}
	return s, err
}

// needs returns the access function of a route whose right does not depend on its parameters.
func needs[P any](action, resource string) func(P) Access {
	return func(P) Access { return Access{Action: action, Resource: resource} }
}

// request is the parameter of a page's live query. It is encrypted in the page's token, so a browser cannot change it.
type request[P any] struct {
	mode
	Params P    `json:"params"`
	Errors uint `json:"errors,omitzero"` // a bit for each of the page's errorRights that the operator has
}

// result is the value of a page's live query.
type result[P, T any] struct {
	view   view
	params P
	data   T
}

// rightsOf has a function for each live query, by its name, that returns the rights which its parameter needs. Only init functions change it.
var rightsOf = map[string]func(request any) (page, errorTexts []Access){}

// mayFollow is the policy of the live queries. It is asked when a page is rendered, when it subscribes, and at every recheck. So the audit
// log has an entry a minute while a page shows content, and one when a right is withdrawn.
func mayFollow(ctx context.Context, admin runtime.Admin, readers *errorReaders, r actors.Request) error {
	rights, errorRights := rightsOf[r.Type](r.Input)
	for _, access := range rights {
		if err := admin.Authorize(ctx, access); errors.Is(err, actors.ErrUnauthorized) {
			return err
		} else if err != nil { // the audit log could not be written
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		}
	}
	for _, right := range errorRights {
		if err := readers.admit(ctx, admin, r.Type, right); err != nil {
			return err
		}
	}
	return nil
}

// addPage registers a page. Call it in an init function.
func addPage[P, T any](p page[P, T]) {
	query, content := p.addQuery(refresh)
	addRoute(route{
		method: http.MethodGet, path: p.path, public: p.public, json: true, access: accessOf(p.params, p.access),
		serve: func(d *dashboard, w http.ResponseWriter, r *http.Request) error {
			req, err := p.request(d, r)
			if err != nil {
				return err
			}
			status := http.StatusOK
			if p.duringOutage != nil && databaseDown(r.Context(), d.rt.Admin().Unchecked()) != nil {
				status = http.StatusServiceUnavailable
			}
			if wantsJSON(r) {
				return serveJSON(d, w, r, status, query.With(req))
			}
			title := tabOf(p.path).title
			if p.title != nil {
				title = p.title(req.Params)
			}
			d.render(w, r, status, d.frame(w, r, title, p.path), content(req))
			return nil
		},
	})
}

// addQuery registers the live query of a page, and returns it with a function that shows it.
func (p page[P, T]) addQuery(every time.Duration) (*livequery.Query[request[P], result[P, T]], func(request[P]) templ.Component) {
	name := p.queryName()
	query := livequery.New(name, p.load).Every(every)
	component := views.Component1("content", query, func(r result[P, T]) templ.Component {
		return visible(liveRoot(p.show(r.view, r.params, r.data)))
	})
	registered.queries = append(registered.queries, query)
	rightsOf[name] = func(req any) (page, errorTexts []Access) {
		return p.rights(req.(request[P])), p.grantedErrors(req.(request[P]))
	}
	return query, func(req request[P]) templ.Component { return within(views.Object(query.With(req)), component) }
}

func (p page[P, T]) queryName() string { return "dashboard_" + p.name }

func (p page[P, T]) grantedErrors(req request[P]) (rights []Access) {
	for i, right := range p.errorRights {
		if req.Errors&(1<<i) != 0 {
			rights = append(rights, right)
		}
	}
	return rights
}

func (p page[P, T]) rights(req request[P]) []Access {
	if req.Public && p.public {
		return nil
	}
	rights := []Access{p.access(req.Params)}
	if p.also != nil {
		access, _ := p.also(req.Params)
		rights = append(rights, access)
	}
	if req.Inspect {
		rights = append(rights, p.inspectRights(req.Params)...)
	}
	return rights
}

func (p page[P, T]) inspectRights(params P) []Access {
	if p.also == nil {
		return []Access{p.inspect(params)}
	}
	_, inspect := p.also(params)
	return []Access{p.inspect(params), inspect}
}

// request returns the parameter of the live query for a request that was allowed. The audit log records it if the operator sees content.
func (p page[P, T]) request(d *dashboard, r *http.Request) (request[P], error) {
	params, err := parse(p.params, r)
	if d.Public && p.publicParams != nil {
		params = p.publicParams(params, d.rt.Admin())
	}
	req := request[P]{mode: d.mode, Params: params}
	for i, right := range p.errorRights {
		if !d.Public && d.rt.Admin().Allows(r.Context(), right) {
			req.Errors |= 1 << i
		}
	}
	if err != nil || p.inspect == nil || d.Public {
		return req, err
	}
	req.Inspect = !slices.ContainsFunc(p.inspectRights(params), func(a Access) bool { return a == Access{} || !d.rt.Admin().Allows(r.Context(), a) })
	for _, right := range p.rights(req)[1:] { // the router has asked about the first
		if err := d.rt.Admin().Authorize(r.Context(), right); err != nil {
			return req, err
		}
	}
	return req, nil
}

func (p page[P, T]) load(ctx context.Context, s source, req request[P]) (result[P, T], error) {
	s.query, s.errorRights = p.queryName(), p.grantedErrors(req)
	if p.duringOutage != nil {
		if down := databaseDown(ctx, s.admin); down != nil {
			s.view = view{req.mode, time.Now()}
			return result[P, T]{s.view, req.Params, p.duringOutage(s, *down)}, nil
		}
	}
	s, err := s.at(ctx, req.mode)
	if err != nil {
		return result[P, T]{}, err
	}
	data, err := p.read(ctx, s, req.Params)
	return result[P, T]{s.view, req.Params, data}, explain(err)
}

// serveJSON reads through the live query, so that concurrent requests share a read and count toward the limit of reads.
func serveJSON[P, T any](d *dashboard, w http.ResponseWriter, r *http.Request, status int, ref actors.Ref[result[P, T]]) error {
	loaded, err := ref.Snapshot(r.Context(), d.rt)
	if err != nil {
		return err
	}
	return writeJSONStatus(w, status, loaded.data)
}

func writeJSON(w http.ResponseWriter, data any) error { return writeJSONStatus(w, http.StatusOK, data) }

func writeJSONStatus(w http.ResponseWriter, status int, data any) error {
	body, err := json.Marshal(data)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	w.Write([]byte(human.Visible(string(human.IndentIfSmall(body))) + "\n"))
	return nil
}

// parse calls the params function of a page or action, which may be nil.
func parse[P any](params func(*http.Request) (P, error), r *http.Request) (p P, err error) {
	if params == nil {
		return p, nil
	}
	return params(r)
}

// accessOf returns the access function for the route of a page or action, or nil if that has none.
func accessOf[P any](params func(*http.Request) (P, error), access func(P) Access) func(*http.Request) (Access, error) {
	if access == nil {
		return nil
	}
	return func(r *http.Request) (Access, error) {
		p, err := parse(params, r)
		if err != nil {
			return Access{}, err
		}
		return access(p), nil
	}
}
