package static_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// This file has an application with forms on the real server. Its middleware can hold, drop and answer requests.

type order struct {
	Title    string      `json:"title"`
	Password string      `json:"password"`
	Country  string      `json:"country"`
	City     string      `json:"city"`
	Lines    []orderLine `json:"lines"`
}

type orderLine struct {
	Item string `json:"item"`
}

func (o order) Validate(p *actors.Problems) {
	p.Check("title", len(o.Title) >= 3, "short", "Enter <3> letters.")
	for i, line := range o.Lines {
		p.Check(fmt.Sprintf("lines.%d.item", i), line.Item != "", "missing", "Name an item.")
	}
}

type note struct {
	Text string `json:"text"`
}

type attachment struct {
	Text string      `json:"text"`
	File actors.File `json:"file"`
}

type desk struct {
	Order order    `json:"order"`
	Notes []string `json:"notes"`
	Ticks int      `json:"ticks"`
	Paper paper    `json:"paper,omitzero"`
}

var (
	desks     = actors.Define("desk", func() desk { return desk{} })
	saveOrder = actors.Message[order, int](desks, "save")
	addNote   = actors.Message[note, int](desks, "note")
	attach    = actors.Message[attachment, int](desks, "attach")
	tickDesk  = actors.Message[int, int](desks, "tick")
	wholeDesk = actors.Shared(desks, "whole", func(d desk) desk { return d })

	orderView = views.Component1("order", wholeDesk, func(d desk) templ.Component {
		return parts(`<div><i id="ticks">`, d.Ticks, `</i><b id="stored">`, templ.EscapeString(d.Order.Title), `</b>`, orderForm(d.Order), `</div>`)
	})
	dialogView = views.Component1("dialog", wholeDesk, func(d desk) templ.Component {
		return parts(`<div><b id="notes">`, strings.Join(d.Notes, ","), `</b><button id="open">Open</button><dialog>`,
			within(views.Form(addNote, "/note/a", views.FormClosesDialog()), noteFields("d")), `</dialog></div>`)
	})
)

func init() {
	saveOrder.Handle(func(d *desk, _ *actors.Turn[desk], in order) (int, error) {
		if in.Title == "taken" {
			return 0, actors.RejectField("title", "taken", "This title is taken.")
		}
		in.Title = strings.ToUpper(in.Title)
		d.Order = in
		return 0, nil
	})
	addNote.Handle(func(d *desk, _ *actors.Turn[desk], in note) (int, error) {
		if strings.HasPrefix(in.Text, "bad") {
			return 0, actors.Reject("bad", "Not this note.")
		}
		d.Notes = append(d.Notes, in.Text)
		return 0, nil
	})
	attach.Handle(func(d *desk, _ *actors.Turn[desk], in attachment) (int, error) {
		if strings.HasPrefix(in.Text, "bad") {
			return 0, actors.Reject("bad", "Not this note.")
		}
		d.Notes = append(d.Notes, in.Text+":"+in.File.Name)
		return 0, nil
	})
	tickDesk.Handle(func(d *desk, _ *actors.Turn[desk], _ int) (int, error) { d.Ticks++; return d.Ticks, nil })
}

// parts renders components, and anything else as HTML.
func parts(all ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) (err error) {
		for _, part := range all {
			switch part := part.(type) {
			case func(context.Context) templ.Component:
				err = part(ctx).Render(ctx, w)
			case templ.Component:
				err = part.Render(ctx, w)
			case templ.Attributes:
				err = templruntime.RenderAttributes(ctx, w, io.Discard, "input", part)
			default:
				_, err = fmt.Fprint(w, part)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

func within(outer templ.Component, children ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, parts(children...)), w)
	})
}

func orderForm(o order) templ.Component {
	return within(views.Form(saveOrder, "/order", views.FormValidates()), func(ctx context.Context) templ.Component {
		all := []any{`<p><input id="title" aria-label="Title"`, views.Field(ctx, "title", o.Title), `>`, views.FieldError("title"),
			`</p><p><input id="password" aria-label="Password" type="password"`, views.Field(ctx, "password", ""), `></p>`,
			`<select id="country" aria-label="Country"`, views.Field(ctx, "country", o.Country), views.RerenderOnChange(), `><option>at</option><option>de</option></select>`,
			`<select id="city" aria-label="City"`, views.Field(ctx, "city", o.City), `>`}
		if country := views.Was(ctx, "country"); country == "de" || country == "" && o.Country == "de" {
			all = append(all, `<option>Berlin</option><option>Bonn</option></select>`)
		} else {
			all = append(all, `<option>Graz</option></select>`)
		}
		for row, line := range views.Rows(ctx, "lines", o.Lines) {
			all = append(all, `<p class="row"><input aria-label="Item"`, views.Field(ctx, row.Name("item"), line.Item), `>`, views.FieldError(row.Name("item")),
				`<button`, row.Remove(), `>Remove</button></p>`)
		}
		return parts(append(all, `<button id="add"`, views.AddRow("lines"), `>Add</button><button id="save">Save</button><button id="undo" type="reset">Undo</button>`)...)
	})
}

// noteFields has the field ID and the button ID-go.
func noteFields(id string) func(context.Context) templ.Component {
	return func(ctx context.Context) templ.Component {
		return parts(`<input id="`+id+`"`, views.Field(ctx, "text", ""), `><button id="`+id+`-go">Send</button>`)
	}
}

// noteForm adds a note to a desk. Its id is ID-form.
func noteForm(id, deskID, action string) templ.Component {
	form := views.Form(addNote, action, views.FormKey(id), views.FormAttrs(templ.Attributes{"id": id + "-form"}))
	return within(views.Object(desks.Ref(deskID)), within(form, noteFields(id)))
}

type interceptor func(w http.ResponseWriter, r *http.Request, next http.Handler)

type site struct {
	t    *testing.T
	url  string
	rt   *runtime.Runtime
	live *web.Live

	mu        sync.Mutex
	intercept interceptor // of all requests except the client's own files and socket
	user      string
	entry     string   // a file that replaces the client's entry, or ""
	posts     []string // the paths of submits so far
}

// newSite serves these parts at "/".
func newSite(t *testing.T, body ...any) *site {
	s := &site{t: t, rt: runtimetest.Open(t, desks).Runtime}
	identify := func(*http.Request) web.Identity {
		s.mu.Lock()
		defer s.mu.Unlock()
		return web.Identity{Principal: s.user, Session: "one"}
	}
	live, err := web.New(s.rt, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: identify, Files: files.Dir(t.TempDir())})
	if err != nil {
		t.Fatal(err)
	}
	page := func(*http.Request) (templ.Component, error) {
		return parts(`<!doctype html><html lang="en"><head><title>Desk</title><link rel="icon" href="/lockstep/none">`, views.Script(), `</head><body><main>`,
			views.Flash(), parts(body...), `</main></body></html>`), nil
	}
	target := func(r *http.Request) (actors.Ref[desk], error) {
		if id := chi.URLParam(r, "desk"); id != "" {
			return desks.Ref(id), nil
		}
		return desks.Ref("a"), nil
	}
	r := chi.NewRouter()
	r.Use(s.middleware, live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(page))
	r.Get("/thanks", live.Page(page))
	r.Post("/order", web.Action(live, saveOrder, target, web.Answer{Stay: true, Again: page, Flash: "Saved <now>."}))
	r.Post("/order/next", web.Action(live, saveOrder, target, web.Answer{
		NextFor: func(r *http.Request, _ any) string { return r.URL.Query().Get("to") }, Again: page,
	}))
	r.Get("/download", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }) // the page stays, as for a file
	r.Post("/note/{desk}", web.Action(live, addNote, target, web.Answer{Stay: true, Again: page}))
	r.Post("/attach/{desk}", web.Action(live, attach, target, web.Answer{Stay: true, Again: page}))
	r.Post("/paper", web.Action(live, editPaper, target, web.Answer{Stay: true, Again: page}))
	r.Post("/last/{desk}", web.Action(live, addNote, target, web.Answer{Next: "/thanks", Again: page, Flash: "Thanks."}))
	r.Post("/echo", web.Action(live, addNote, target, web.Answer{
		Next: "/thanks", NextFor: func(r *http.Request, _ any) string { return r.URL.Query().Get("to") },
		FlashFor: func(r *http.Request, _ any) string { return "Added " + r.PostFormValue("text") },
	}))
	r.Handle("/plain", templ.Handler(parts(`<!doctype html><title>Plain</title><link rel="icon" href="/lockstep/none">`, views.Flash())))

	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	srv := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		srv.CloseClientConnections()
		srv.Close()
	})
	s.url, s.live = srv.URL, live
	return s
}

func isCheck(r *http.Request) bool {
	return r.Header.Get("Content-Type") == "application/x-lockstep-check"
}

func isSubmit(r *http.Request) bool { return r.Method == http.MethodPost && !isCheck(r) }

func (s *site) middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", policy)
		if strings.HasPrefix(r.URL.Path, "/lockstep/") {
			var entry string
			if s.set(func() { entry = s.entry }); entry != "" && strings.HasSuffix(r.URL.Path, "/lockstep.js") {
				http.ServeFile(w, r, entry)
				return
			}
			next.ServeHTTP(w, r)
			return
		}
		s.mu.Lock()
		intercept := s.intercept
		if isSubmit(r) {
			s.posts = append(s.posts, r.URL.Path)
		}
		s.mu.Unlock()
		if intercept == nil {
			next.ServeHTTP(w, r)
		} else {
			intercept(w, r, next)
		}
	})
}

func (s *site) set(change func()) { s.mu.Lock(); change(); s.mu.Unlock() }

func (s *site) interceptWith(f interceptor) { s.set(func() { s.intercept = f }) }

// takePosts returns the paths of the submits since the last call.
func (s *site) takePosts() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	posts := s.posts
	s.posts = nil
	return strings.Join(posts, " ")
}

// holdFirst holds the next request that matches. The first result waits until it has arrived, and the second lets it go on.
func (s *site) holdFirst(matches func(*http.Request) bool) (arrived, release func()) {
	came, gate := make(chan struct{}), make(chan struct{})
	var once sync.Once
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		isFirst := false
		if matches(r) {
			once.Do(func() { isFirst = true })
		}
		if isFirst {
			close(came)
			select {
			case <-gate:
			case <-s.t.Context().Done():
			}
		}
		next.ServeHTTP(w, r)
	})
	arrived = func() {
		s.t.Helper()
		select {
		case <-came:
		case <-time.After(time.Minute):
			s.t.Fatal("the request never arrived")
		}
	}
	return arrived, func() { close(gate) }
}

// loseAnswers answers each submit as a proxy without a server does. If isStored, the server handles it first.
func (s *site) loseAnswers(isStored bool) { s.loseAnswersTo(isSubmit, isStored) }

// loseAnswersTo is loseAnswers for the requests that match.
func (s *site) loseAnswersTo(matches func(*http.Request) bool, isStored bool) {
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !matches(r) {
			next.ServeHTTP(w, r)
			return
		}
		if isStored {
			next.ServeHTTP(httptest.NewRecorder(), r)
		}
		w.WriteHeader(http.StatusBadGateway)
	})
}

func (s *site) desk(id string) desk {
	s.t.Helper()
	d, err := desks.Ref(id).Snapshot(s.t.Context(), s.rt)
	if err != nil {
		s.t.Fatal(err)
	}
	return d
}

func (s *site) wantNotes(id string, want ...string) {
	s.t.Helper()
	if got := s.desk(id).Notes; !slices.Equal(got, want) {
		s.t.Errorf("desk %s has the notes %q, want %q", id, got, want)
	}
}

// tick commits a change of a desk that no form shows.
func (s *site) tick(id string) int {
	s.t.Helper()
	n, err := tickDesk.Ask(s.t.Context(), s.rt, desks.Ref(id), 1)
	if err != nil {
		s.t.Fatal(err)
	}
	return n
}

// push makes the server send orderView again, and waits until the page shows it.
func (s *site) push(p window) {
	s.t.Helper()
	p.WaitText("#ticks", fmt.Sprint(s.tick("a")))
}

// open loads the page, which lists the outcomes of its submits in window.outcomes and retries without long waits. Its limits on time never end.
func (s *site) open(p window) {
	s.t.Helper()
	p.Goto(s.url)
	connected(p)
	p.Eval(impatient+`; window.outcomes = []
		const setRealTimeout = setTimeout
		window.setTimeout = (f, ms) => ms === 10000 ? 0 : setRealTimeout(f, ms)
		AbortSignal.timeout = () => new AbortController().signal
		for (const type of ["accepted", "refused", "unknown"]) addEventListener("lockstep:" + type, e => outcomes.push(e.detail.status === type && type))`, nil)
}

// inEachBrowserIfFull runs a test in Chromium, and with LOCKSTEP_TEST_FULL=1 in Firefox and WebKit too.
func inEachBrowserIfFull(t *testing.T, test func(t *testing.T, p window)) {
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		inEachBrowser(t, test)
	} else {
		test(t, inChromium(t))
	}
}

// wantOutcomes waits for as many outcomes as it names, and forgets them.
func wantOutcomes(t *testing.T, p window, want ...string) {
	t.Helper()
	p.WaitFor(fmt.Sprintf("outcomes.length >= %d", len(want)))
	wantJS(t, p, "outcomes.splice(0).join()", strings.Join(want, ","))
}

func wantJS(t *testing.T, p window, js, want string) {
	t.Helper()
	if got := p.String(js); got != want {
		t.Errorf("%s = %q, want %q", js, got, want)
	}
}

// enter replaces the text of a field by typing.
func enter(p window, selector, text string) {
	p.Eval(fmt.Sprintf(`document.querySelector(%q).value = ""`, selector), nil)
	p.Type(selector, text)
}

// asksBeforeLeaving is an expression that reports whether the browser would ask the user.
const asksBeforeLeaving = `!dispatchEvent(new Event("beforeunload", {cancelable: true}))`
