package invoicetest_test

import (
	"context"
	"fmt"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

func TestMain(m *testing.M) { os.Exit(fixture.Main(m)) }

type invoice struct {
	Note  string      `json:"note"`
	Lines []line      `json:"lines"`
	Scan  actors.File `json:"scan"`
}

type line struct {
	ID   string `json:"id"`
	Item string `json:"item"`
	Qty  string `json:"qty" label:"Quantity"`
}

// String returns the lines and the name of the file, as in "Bolt:2 Nut:5 [scan.txt]".
func (v invoice) String() string {
	var text strings.Builder
	for _, l := range v.Lines {
		text.WriteString(l.Item + ":" + l.Qty + " ")
	}
	return text.String() + "[" + v.Scan.Name + "]"
}

type folder struct {
	Invoice invoice `json:"invoice"`
	Commits int     `json:"commits"`
	LastID  int     `json:"last_id"`
}

func (f *folder) edit(t *actors.Turn[folder], edit actors.Edit[invoice]) error {
	if err := edit.Apply(&f.Invoice); err != nil {
		return err
	}
	return f.replace(t, f.Invoice)
}

// replace gives new lines their ids.
func (f *folder) replace(_ *actors.Turn[folder], v invoice) error {
	f.Invoice = v
	f.Commits++
	f.Invoice.Lines = slices.Clone(f.Invoice.Lines)
	for i, l := range f.Invoice.Lines {
		if l.ID == "" {
			f.LastID++
			f.Invoice.Lines[i].ID = fmt.Sprint("r", f.LastID)
		}
	}
	return nil
}

var (
	folders        = actors.Define("folder", func() folder { return folder{} })
	editInvoice    = actors.Command(folders, "edit", (*folder).edit)
	replaceInvoice = actors.Command(folders, "replace", (*folder).replace)
	wholeFolder    = actors.Shared(folders, "whole", func(f folder) folder { return f })
	theFolder      = folders.Ref("a")

	liveView = views.Component1("live", wholeFolder, func(f folder) templ.Component { return invoiceForm(f, "/live") })
	autoView = views.Component1("auto", wholeFolder, func(f folder) templ.Component { return invoiceForm(f, "/auto", views.FormAutosaves()) })
)

// invoiceForm writes the id of a line itself, as the starter does.
func invoiceForm(f folder, action string, options ...views.FormOption) templ.Component {
	form := views.Form(editInvoice, action, append(options, views.FormAttrs(templ.Attributes{"id": "edit"}))...)
	return fixture.Parts(`<div><i id="commits">`, f.Commits, `</i>`, fixture.Within(form, func(ctx context.Context) templ.Component {
		all := []any{`<p><input aria-label="Note"`, views.Field(ctx, "note", f.Invoice.Note), `></p><fieldset><legend>Lines</legend>`}
		for row, l := range views.Rows(ctx, "lines", f.Invoice.Lines) {
			all = append(all, `<p class="line"><input type="hidden" name="`, row.Name("id"), `" value="`, html.EscapeString(l.ID), `">`,
				`<input aria-label="Item"`, views.Field(ctx, row.Name("item"), l.Item), `>`,
				`<input aria-label="Quantity"`, views.Field(ctx, row.Name("qty"), l.Qty), `><button`, row.Remove(), `>Remove</button></p>`)
		}
		all = append(all, views.FieldError("lines"), `<button`, views.AddRow("lines"), `>Add line</button></fieldset>`)
		if action != "/auto" { // a form that saves itself takes no files
			all = append(all, `<p><input type="file" aria-label="Scan"`, views.Field(ctx, "scan", f.Invoice.Scan), `>`, views.FieldError("scan"), `</p>`)
		}
		return fixture.Parts(append(all, `<p id="stored">`, html.EscapeString(f.Invoice.Scan.Name), `</p><button id="save">Save</button>`)...)
	}), `</div>`)
}

// site has the form in a component at /live, with an autosave at /auto, and outside of a component at /plain.
type site struct {
	t       *testing.T
	runtime *runtime.Runtime
	live    *web.Live
	handler http.Handler
	url     string

	mu       sync.Mutex
	onCommit func(user string, before, after invoice) // may be nil
	loses    map[string]bool                          // the users whose submits get no answer
	gates    map[string]chan struct{}                 // by user: the answers to their submits wait until it is closed
	waiting  map[string]int                           // how many do
}

func newSite(t *testing.T, bodyAttribute string) *site {
	s := &site{t: t, runtime: runtimetest.Open(t, folders).Runtime, loses: map[string]bool{}, gates: map[string]chan struct{}{}, waiting: map[string]int{}}
	var err error
	s.live, err = web.New(s.runtime, web.Config{
		Logger: slog.New(slog.DiscardHandler), Files: files.Dir(t.TempDir()), Identify: func(*http.Request) web.Identity { return web.Identity{} },
	})
	if err != nil {
		t.Fatal(err)
	}
	page := func(r *http.Request) (templ.Component, error) {
		f, err := theFolder.Snapshot(r.Context(), s.runtime)
		body := fixture.Parts(`<h1 id="other">Other</h1>`)
		if view, ok := map[string]templ.Component{"/live": liveView, "/auto": autoView, "/plain": invoiceForm(f, "/plain")}[r.URL.Path]; ok {
			body = fixture.Within(views.Object(theFolder), view)
		}
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Invoice</title><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/" `, bodyAttribute, `>`, body, `<a id="away" href="/other">Away</a></body></html>`), err
	}
	r := chi.NewRouter()
	r.Use(s.watchSubmits, s.live.Middleware)
	s.live.Mount(r)
	r.Get("/{page}", s.live.Page(page))
	r.Post("/{page}", web.Action(s.live, editInvoice, func(*http.Request) (actors.Ref[folder], error) { return theFolder, nil }, web.Answer{Stay: true, Again: page}))
	r.Get("/be/{user}", func(w http.ResponseWriter, r *http.Request) {
		http.SetCookie(w, &http.Cookie{Name: "user", Value: r.PathValue("user"), Path: "/"})
		s.live.Page(page)(w, r)
	})
	s.handler = r
	return s
}

// listen serves the site for browsers.
func (s *site) listen() *site {
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = s.live.Run(ctx) }) // the pages show whether it runs
	server := httptest.NewServer(s.handler)
	s.t.Cleanup(func() {
		stop()
		running.Wait()
		server.CloseClientConnections()
		server.Close()
	})
	s.url = server.URL
	return s
}

// watchSubmits handles one POST at a time and reports its commit. It then holds or loses the answer if the request has reached the actor.
func (s *site) watchSubmits(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, err := r.Cookie("user")
		if err != nil || r.Method != http.MethodPost || strings.HasPrefix(r.URL.Path, "/lockstep/") {
			next.ServeHTTP(w, r)
			return
		}
		s.mu.Lock()
		before, recorded := s.folder(), httptest.NewRecorder()
		next.ServeHTTP(recorded, r)
		if after := s.folder(); after.Commits != before.Commits && s.onCommit != nil {
			s.onCommit(user.Value, before.Invoice, after.Invoice)
		}
		var gate chan struct{}
		if isSubmit := recorded.Code != http.StatusOK || strings.Contains(recorded.Body.String(), `"next":`); isSubmit {
			if gate = s.gates[user.Value]; gate != nil {
				s.waiting[user.Value]++
			}
			if s.loses[user.Value] {
				recorded = httptest.NewRecorder()
				recorded.Code = http.StatusBadGateway
			}
		}
		s.mu.Unlock()
		if gate != nil {
			select {
			case <-gate:
			case <-s.t.Context().Done():
			}
		}
		fixture.Replay(w, recorded)
	})
}

func (s *site) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

// holdAnswers makes the answers to a user's submits wait until release is called.
func (s *site) holdAnswers(user string) (release func()) {
	gate := make(chan struct{})
	s.locked(func() { s.gates[user], s.waiting[user] = gate, 0 })
	return func() {
		s.locked(func() { delete(s.gates, user) })
		close(gate)
	}
}

func (s *site) folder() folder {
	f, err := theFolder.Snapshot(context.Background(), s.runtime)
	if err != nil {
		s.t.Error(err)
	}
	return f
}

// change stores what another person has changed.
func (s *site) change(change func(*invoice)) {
	s.t.Helper()
	v := s.folder().Invoice
	v.Lines = slices.Clone(v.Lines)
	change(&v)
	if err := replaceInvoice.Ask(s.t.Context(), s.runtime, theFolder, v); err != nil {
		s.t.Fatal(err)
	}
}
