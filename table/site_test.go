package table_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	acme = "/teams/acme"
	beta = "/teams/beta"
	bom  = "\uFEFF"
)

// site is a program that serves the tables of a shop. Each list has these routes below /teams/{team}:
//
//	/NAME                    a page of the list, with each row as JSON
//	/NAME/row/{id}           one row
//	/NAME/row/{id}/{field}   its file
//	/NAME.csv, /NAME/import
type site struct {
	shop
	ada, ben, cy *webtest.Visitor

	rt     *runtime.Runtime
	live   *web.Live
	engine *table.Engine
	pool   *sql.DB // of the engine
	folder string  // of the file store
}

// program is what a site is made of. A test can change it before the site opens.
type program struct {
	types   []actors.AnyType // besides those of the rules
	rules   []actors.Rule
	imports map[string]table.Import
	routes  []func(site, table.Router)

	may     func(context.Context, teamID) error // is the rule of all lists and imports
	asUser  func(context.Context, string) (context.Context, error)
	denied  string // "update" or "undo"
	folder  string
	workers int

	isIdle  bool // its runtime does not run, so only site.perform runs jobs
	usesChi bool // in place of http.ServeMux
}

func idle(p *program) { p.isIdle = true }

func withSite(t *testing.T, test func(*testing.T, site), options ...func(*program)) {
	withShop(t, func(t *testing.T, s shop) { test(t, s.serve(t, options...)) })
}

type userKey struct{}

func userOf(ctx context.Context) string {
	user, _ := ctx.Value(userKey{}).(string)
	return user
}

func asUser(ctx context.Context, user string) (context.Context, error) {
	return context.WithValue(ctx, userKey{}, user), nil
}

// isMember lets each user have the shared rows, whose scope is "".
func (s shop) isMember(ctx context.Context, team teamID) error {
	const find = `SELECT EXISTS (SELECT 1 FROM members WHERE $1 IN (team_id, '') AND user_id = $2)`
	var isFound bool
	if err := s.QueryRowContext(ctx, find, string(team), userOf(ctx)).Scan(&isFound); err != nil {
		return err
	}
	return actors.AllowIf(isFound)
}

// serve starts a program, which ends with t.
func (s shop) serve(t *testing.T, options ...func(*program)) site {
	s.t = t
	p := &program{imports: map[string]table.Import{}, may: s.isMember, asUser: asUser, folder: t.TempDir()}
	addList(p, "categories", s.categories)
	addList(p, "items", s.items)
	addList(p, "samples", s.samples)
	addList(p, "contacts", s.contacts)
	addList(p, "folders", s.folders)
	addList(p, "bills", s.bills)
	addList(p, "fees", s.fees)
	addList(p, "visits", s.visits)
	p.addChoices(s.choices)
	for _, change := range options {
		change(p)
	}

	opened := site{shop: s, folder: p.folder}
	opened.open(p)
	served := webtest.Serve(t, opened.live, opened.handler(p))
	visitor := func(user string) *webtest.Visitor {
		v := served.Visitor()
		v.Header = http.Header{"User": {user}}
		return v
	}
	opened.ada, opened.ben, opened.cy = visitor("ada"), visitor("ben"), visitor("cy")
	return opened
}

func (s *site) open(p *program) {
	t, ctx := s.t, s.t.Context()
	db, err := sqldb.Open(ctx, s.address)
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	s.pool = db.DB

	cfg := table.Config{DB: db.DB, Files: files.Dir(p.folder), Locale: s.locale, UserID: userOf, AsUser: p.asUser, Frame: frame}
	for _, imp := range p.imports {
		cfg.Imports = append(cfg.Imports, imp)
	}
	s.engine, err = table.NewEngine(ctx, cfg)
	must(t, err)
	logger := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))
	s.rt, err = runtime.Open(ctx, db.Store, runtime.Config{
		Types: p.types, Jobs: s.engine.Jobs(), Policy: actors.Rules(slices.Concat(p.rules, s.engine.Rules())...),
		InstallTriggers: !p.isIdle, Logger: logger, Workers: p.workers,
	})
	must(t, err)
	t.Cleanup(func() { must(t, s.rt.Close()) })
	s.engine.Attach(s.rt)
	if !p.isIdle {
		ended := make(chan error)
		go func() { ended <- s.rt.Run(ctx) }()
		t.Cleanup(func() { must(t, <-ended) })
	}

	pages := web.Config{
		Files: cfg.Files, Logger: logger, Build: "test", Recheck: -1,
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} },
	}
	if l := s.locale; l != nil {
		pages.Language, pages.Translate = func(*http.Request) string { return l.Language }, l.Translate
	}
	s.live, err = web.New(s.rt, pages)
	must(t, err)
}

func (s site) handler(p *program) http.Handler {
	var router interface {
		table.Router
		http.Handler
	}
	if p.usesChi {
		routes := chi.NewRouter()
		s.live.Mount(routes)
		router = routes
	} else {
		router = http.NewServeMux()
		router.Handle("/lockstep/", http.StripPrefix("/lockstep", s.live.Handler()))
	}
	for _, mount := range p.routes {
		mount(s, router)
	}
	return s.engine.Middleware(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		router.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userKey{}, r.Header.Get("User"))))
	}))
}

func (p *program) ask(ctx context.Context, team teamID) error { return p.may(ctx, team) }

// askFor returns the rule of a further right of an import.
func (p *program) askFor(right string) func(context.Context, teamID) error {
	return func(context.Context, teamID) error { return actors.AllowIf(p.denied != right) }
}

func addList[T any](p *program, name string, of *table.Table[T, teamID]) {
	list, one := table.NewList(name, of, of.List), table.NewOne("one_of_"+name, of)
	showPage := views.Component1("page", list, func(page table.Page[T]) templ.Component { return jsonOf(page.Rows) })
	showRow := views.Component1("row", one, func(row T) templ.Component { return jsonOf(row) })
	imp := table.NewImport(name, "Records", of, p.ask, table.MayUpdate(p.askFor("update")), table.MayUndo(p.askFor("undo")))
	p.rules, p.imports[name] = append(p.rules, list.Readers(p.ask), one.Readers(p.ask)), imp

	p.routes = append(p.routes, func(s site, router table.Router) {
		path := "/teams/{team}/" + name
		router.Handle("GET "+path, s.live.Page(func(r *http.Request) (templ.Component, error) {
			return nest(frame(name), nest(views.Object(list.With(of.StateOf(r))), showPage)), nil
		}))
		router.Handle("GET "+path+"/row/{id}/", s.live.Page(func(r *http.Request) (templ.Component, error) {
			return nest(frame(name), nest(views.Object(one.With(of.RefOf(r, r.PathValue("id")))), showRow)), nil
		}))
		router.Handle("GET "+path+"/row/{id}/{field}", s.live.File(func(r *http.Request) (actors.File, error) {
			return one.File(r.Context(), s.rt, of.RefOf(r, r.PathValue("id")), r.PathValue("field"))
		}))
		router.Handle("GET "+path+".csv", list.Export(s.live, s.engine, of.StateOf))
		s.engine.MountImport(router, s.live, path, imp)
	})
}

// addChoices serves /teams/{team}/choices/NAME, which has the labels for the search q, or the label of the row with an id.
func (p *program) addChoices(all map[string]*table.Choices[teamID]) {
	for _, choices := range all {
		p.rules = append(p.rules, choices.Readers(p.ask))
	}
	p.routes = append(p.routes, func(s site, router table.Router) {
		router.Handle("GET /teams/{team}/choices/{name}", s.live.Page(func(r *http.Request) (templ.Component, error) {
			return pageOfChoices(all[r.PathValue("name")].In(teamOf(r)), r), nil
		}))
	})
}

func pageOfChoices(offer views.Choices, r *http.Request) templ.Component {
	labelsFor := func(ctx context.Context) (string, error) {
		if id := r.FormValue("id"); id != "" {
			return offer.Label(ctx, id)
		}
		found, err := offer.Search(ctx, r.FormValue("q"), 5)
		return joined(found, labelOf), err
	}
	return nest(frame("choices"), templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		labels, err := labelsFor(ctx)
		return templ.Raw(`<p id="choices">`+html.EscapeString(labels)+`</p>`, err).Render(ctx, w)
	}))
}

func labelOf(c views.Choice) string { return c.Label }

func frame(title string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		children := templ.GetChildren(ctx)
		return templ.Join(
			templ.Raw("<!DOCTYPE html><html><head><title>"+html.EscapeString(title)+"</title>"), views.Script(),
			templ.Raw("</head><body>"), views.Flash(), templ.Raw("<main>"), children, templ.Raw("</main></body></html>"),
		).Render(templ.ClearChildren(ctx), w)
	})
}

func nest(parent, child templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return parent.Render(templ.WithChildren(ctx, child), w) })
}

func jsonOf(value any) templ.Component {
	document, err := json.Marshal(value)
	return templ.Raw("<output>"+html.EscapeString(string(document))+"</output>", err)
}

// waitForJSON waits until the page of a list or a row has a text.
func waitForJSON(page *webtest.Page, part string) {
	page.Wait(fmt.Sprintf("output:contains(%q)", part))
}

func (s site) request(v *webtest.Visitor, method, path, document string) (*http.Response, string) {
	s.t.Helper()
	r, err := http.NewRequestWithContext(s.t.Context(), method, "http://site.example"+path, strings.NewReader(document))
	must(s.t, err)
	if document != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	answer, err := v.Client().Do(r)
	must(s.t, err)
	body, err := io.ReadAll(answer.Body)
	must(s.t, errors.Join(err, answer.Body.Close()))
	return answer, string(body)
}

// isRefused reports whether a GET, or a POST of a JSON document, is answered with 403 or 404.
func (s site) isRefused(v *webtest.Visitor, path, document string) bool {
	s.t.Helper()
	method := http.MethodPost
	if document == "" {
		method = http.MethodGet
	}
	answer, _ := s.request(v, method, path, document)
	return answer.StatusCode == http.StatusForbidden || answer.StatusCode == http.StatusNotFound
}

func (s site) status(v *webtest.Visitor, path string) int {
	s.t.Helper()
	answer, _ := s.request(v, http.MethodGet, path, "")
	return answer.StatusCode
}

func (s site) download(v *webtest.Visitor, path string) string {
	s.t.Helper()
	answer, body := s.request(v, http.MethodGet, path, "")
	want(s.t, "status of "+path, answer.StatusCode, http.StatusOK)
	return body
}

// perform runs an attempt at one of the engine's jobs, which need not have been enqueued.
func (s site) perform(name string, in any, attempt int) error {
	jobs := s.engine.Jobs()
	i := slices.IndexFunc(jobs, func(job actors.JobExecutor) bool { return job.Definition().Job.Name == name })
	return performJob(s.t.Context(), jobs[i], in, attempt)
}

func performJob(ctx context.Context, job actors.JobExecutor, in any, attempt int) error {
	arguments, err := json.Marshal(in)
	if err != nil {
		return err
	}
	_, err = job.Effect().Perform(ctx, actors.EffectAttempt{ID: "test", Attempt: attempt, Arguments: arguments})
	return err
}

// sweep runs the hourly job.
func (s site) sweep() {
	s.t.Helper()
	must(s.t, s.perform("find_unused_files", actors.None{}, 1))
}
