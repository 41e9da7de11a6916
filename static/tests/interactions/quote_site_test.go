package interactions_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file has an application on the real server with a form that renders while the user types, a combobox, and times.

type quote struct {
	Buyer    string      `json:"buyer"`
	Quantity int         `json:"quantity"`
	Remark   string      `json:"remark"`
	Extras   []quoteLine `json:"extras"`
	Guests   []string    `json:"guests" merge:"set"`
	Price    int         `json:"price" form:"server"`
}

type quoteLine struct {
	Cost int `json:"cost"`
}

func (q quote) Validate(p *actors.Problems) {
	p.Check("buyer", q.Buyer != "", "no_buyer", "Choose a buyer.")
	p.Check("quantity", q.Quantity != 13, "unlucky", "Not 13.")
}

type quoteBook struct {
	Quote quote       `json:"quote"`
	Times []time.Time `json:"times"`
}

var (
	quoteBooks  = actors.Define("quote", func() quoteBook { return quoteBook{Quote: quote{Buyer: "7", Quantity: 1, Price: 2}} })
	editQuote   = actors.Message[actors.Edit[quote], int](quoteBooks, "edit")
	replaceBook = actors.Message[quoteBook, int](quoteBooks, "replace")
	sharedQuote = actors.Shared(quoteBooks, "quote", func(b quoteBook) quote { return b.Quote })
	quoteTimes  = actors.Shared(quoteBooks, "times", func(b quoteBook) []time.Time { return b.Times })
	theBook     = quoteBooks.Ref("a")

	quoteView = views.Component1("quote", sharedQuote, func(q quote) templ.Component {
		return fixture.Parts(`<div><i id="price">`, q.Price, `</i>`, quoteForm(q, "/live"), `</div>`)
	})
	newestView = views.Component1("newest", sharedQuote, func(q quote) templ.Component {
		return fixture.Parts(`<div><i id="price">`, q.Price, `</i>`, quoteForm(q, "/newest"), `</div>`)
	})
	firstTimeView = views.Component1("first_time", quoteTimes, func(times []time.Time) templ.Component {
		if len(times) == 0 {
			return fixture.Parts(`<p></p>`)
		}
		return fixture.Parts(`<p id="first">`, len(times), ` `, views.Time(times[0]), views.Time(times[0], views.TimeAsDate()),
			views.Time(times[0], views.TimeAsClock()), views.Time(times[0], views.TimeRelative()), `</p>`)
	})
	timeList = views.List("time_list", quoteTimes, time.Time.String,
		func() templ.Component {
			return fixture.Parts(`<div id="log" role="log">`, func(ctx context.Context) templ.Component { return templ.GetChildren(ctx) }, `</div>`)
		},
		func(t time.Time) templ.Component {
			return fixture.Parts(`<p>`, views.Time(t, views.TimeRelative()), `</p>`)
		})
)

func init() {
	editQuote.Handle(func(b *quoteBook, _ *actors.Turn[quoteBook], edit actors.Edit[quote]) (int, error) {
		return 0, edit.Apply(&b.Quote)
	})
	replaceBook.Handle(func(b *quoteBook, _ *actors.Turn[quoteBook], in quoteBook) (int, error) {
		*b = in
		return 0, nil
	})
}

// buyers are "Buyer 1" to "Buyer 5000".
type buyers struct{}

func (buyers) Search(_ context.Context, text string, limit int) (found []views.Choice, _ error) {
	for i := 1; i <= 5000 && len(found) < limit; i++ {
		if label := fmt.Sprint("Buyer ", i); strings.Contains(strings.ToLower(label), strings.ToLower(text)) {
			found = append(found, views.Choice{ID: strconv.Itoa(i), Label: label})
		}
	}
	return found, nil
}

func (buyers) Label(_ context.Context, id string) (string, error) { return "Buyer " + id, nil }

// regularBuyers offers two buyers before the user types.
type regularBuyers struct{ buyers }

func (regularBuyers) First(context.Context, int) ([]views.Choice, error) {
	return []views.Choice{{ID: "1", Label: "Buyer 1"}, {ID: "2", Label: "Buyer 2"}}, nil
}

// manyBuyers offers as many as fit before the user types.
type manyBuyers struct{ buyers }

func (b manyBuyers) First(ctx context.Context, limit int) ([]views.Choice, error) {
	return b.Search(ctx, "", limit)
}

// newestBuyer offers one buyer before the user types.
type newestBuyer struct {
	buyers
	id string
}

func (b newestBuyer) First(context.Context, int) ([]views.Choice, error) {
	return []views.Choice{{ID: b.id, Label: "Buyer " + b.id}}, nil
}

func quoteForm(stored quote, action string) templ.Component {
	options := []views.FormOption{views.FormAttrs(templ.Attributes{"id": "quote"})}
	var choices views.Choices = buyers{}
	switch {
	case action == "/first" || action == "/guests":
		choices = regularBuyers{}
	case action == "/newest":
		choices = newestBuyer{id: strconv.Itoa(stored.Price)}
	case action != "/search":
		options = append(options, views.FormRendersWhileTyping())
	}
	if action == "/saving" {
		options = append(options, views.FormAutosaves())
	}
	return fixture.Within(views.Form(editQuote, action, options...), func(ctx context.Context) templ.Component {
		total := "?"
		if q, ok := views.Entered(ctx, "", stored); ok {
			sum := q.Quantity * q.Price
			for _, line := range q.Extras {
				sum += line.Cost
			}
			total = strconv.Itoa(sum)
		}
		remark, _ := views.Entered(ctx, "remark", stored.Remark)
		all := []any{views.Combobox("buyer", "Buyer", stored.Buyer, choices), views.FieldError("buyer")}
		if action == "/guests" {
			all = append(all, views.Picker("guests", "Guests", stored.Guests, manyBuyers{}))
		}
		if remark != "" {
			all = append(all, `<p id="preview">`, templ.EscapeString(remark), `</p><p id="due">`, views.Time(quoteNoon, views.TimeRelative()), `</p>`)
		}
		all = append(all, `<p><label>Quantity <input id="quantity"`, views.Field(ctx, "quantity", stored.Quantity), `></label>`, views.FieldError("quantity"),
			`</p><p><label>Remark <textarea id="remark"`, views.Field(ctx, "remark", stored.Remark), `></textarea></label></p>`)
		for row := range views.Rows(ctx, "extras", stored.Extras) {
			all = append(all, `<p><input aria-label="Cost"`, views.Field(ctx, row.Name("cost"), 5), `><button id="remove"`, row.Remove(), `>Remove</button></p>`)
		}
		return fixture.Parts(append(all, `<p>Total: <b id="total">`, total, `</b></p><button id="add"`, views.AddRow("extras"), `>Add</button> `,
			`<button id="save">Save</button> <button id="undo" type="reset">Undo</button>`)...)
	})
}

// quoteSite shows the form in a component at /live, and outside of one at /plain. At /search, only its combobox renders it again.
// At /saving, it also saves while the user types. /first is /search with first choices. At /newest, an update of the price changes those.
// /guests is /first with a picker.
type quoteSite struct{ *fixture.Site }

// quoteProbes lists the outcomes of submits in outcomes, and each text that the total has had in totals.
const quoteProbes = `{
	window.outcomes = []
	window.totals = []
	AbortSignal.timeout = () => new AbortController().signal
	for (const type of ["accepted", "refused", "unknown"]) addEventListener("lockstep:" + type, () => outcomes.push(type))
	new MutationObserver(() => {
		const text = document.querySelector("#total")?.textContent
		if (text && text !== totals.at(-1)) totals.push(text)
	}).observe(document, {subtree: true, childList: true, characterData: true})
}`

// withQuoteSite runs a test without data-ls-merge, and with LOCKSTEP_TEST_FULL=1 also with it.
func withQuoteSite(t *testing.T, test func(t *testing.T, s quoteSite, p fixture.Window)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(quoteProbes)
		test(t, newQuoteSite(t, ""), p)
		if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
			test(t, newQuoteSite(t, " data-ls-merge"), p)
		}
	})
}

func newQuoteSite(t *testing.T, bodyAttribute string) quoteSite {
	s := quoteSite{&fixture.Site{T: t, Runtime: runtimetest.Open(t, quoteBooks).Runtime}}
	live, err := web.New(s.Runtime, web.Config{
		Logger:   slog.New(slog.DiscardHandler),
		Identify: func(*http.Request) web.Identity { return web.Identity{} },
		Language: func(r *http.Request) string { return r.URL.Query().Get("language") },
	})
	if err != nil {
		t.Fatal(err)
	}
	page := func(r *http.Request) (templ.Component, error) {
		book, err := theBook.Snapshot(r.Context(), s.Runtime)
		if err != nil {
			return nil, err
		}
		var body templ.Component
		switch r.URL.Path {
		case "/live":
			body = quoteView
		case "/newest":
			body = newestView
		case "/times":
			body = fixture.Parts(firstTimeView, timeList)
		default:
			body = quoteForm(book.Quote, r.URL.Path)
		}
		return fixture.Parts(`<!doctype html><html lang="en-US" data-ls-merge="false"><head><title>Quote</title><meta name="viewport" content="width=device-width">`,
			`<meta name="color-scheme" content="light dark"><link rel="icon" href="/lockstep/none">`, views.Script(),
			`</head><body data-ls-visit="/"`, bodyAttribute, `>`, fixture.Within(views.Object(theBook), body), `<a id="away" href="/times">Times</a></body></html>`), nil
	}
	r := chi.NewRouter()
	r.Use(s.Middleware, live.Middleware)
	live.Mount(r)
	for _, path := range []string{"/live", "/plain", "/search", "/first", "/newest", "/guests", "/saving", "/times"} {
		r.Get(path, live.Page(page))
		r.Post(path, web.Action(live, editQuote, web.To(theBook), web.Answer{Stay: true, Again: page}))
	}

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
	s.URL, s.Live = srv.URL, live
	return s
}

// start stores the first quote and loads a page.
func (s quoteSite) start(p fixture.Window, path string) {
	s.T.Helper()
	s.InterceptWith(nil)
	s.change(func(b *quoteBook) { b.Quote = quote{Buyer: "7", Quantity: 1, Price: 2} })
	fixture.EditSite(s).Load(p, path)
}

func (s quoteSite) book() quoteBook {
	s.T.Helper()
	book, err := theBook.Snapshot(s.T.Context(), s.Runtime)
	if err != nil {
		s.T.Fatal(err)
	}
	return book
}

// change stores what another person has changed.
func (s quoteSite) change(change func(*quoteBook)) {
	s.T.Helper()
	book := s.book()
	change(&book)
	if _, err := replaceBook.Ask(s.T.Context(), s.Runtime, theBook, book); err != nil {
		s.T.Fatal(err)
	}
}

// holdRendering lets the server answer the next request to render the form again, and delays that answer. The first result waits for it,
// and the second sends it.
func (s quoteSite) holdRendering() (rendered, release func()) {
	came, gate := make(chan struct{}), make(chan struct{})
	var once sync.Once
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		recorded := httptest.NewRecorder()
		next.ServeHTTP(recorded, r)
		isHeld := false
		if strings.HasPrefix(recorded.Body.String(), `{"page":`) {
			once.Do(func() { isHeld = true })
		}
		if isHeld {
			close(came)
			select {
			case <-gate:
			case <-s.T.Context().Done():
			}
		}
		fixture.Replay(w, recorded)
	})
	rendered = func() {
		s.T.Helper()
		select {
		case <-came:
		case <-time.After(time.Minute):
			s.T.Fatal("the form never asked to be rendered again")
		}
	}
	return rendered, func() { close(gate) }
}

// pasteOver replaces the text of a field with one input event, so that no request has only a part of it.
func pasteOver(p fixture.Window, selector, text string) {
	p.Eval(fmt.Sprintf(`(e => { e.focus(); e.select(); document.execCommand("insertText", false, %q) })(document.querySelector(%q))`, text, selector), nil)
}
