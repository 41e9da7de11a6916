package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
)

// Agenda is an ordered list of points with the number of ticks of each.
type Agenda struct {
	Points []Point        `json:"points"`
	Ticks  map[string]int `json:"ticks"`
}

// Point is an entry of an Agenda.
type Point struct {
	Key  string `json:"key"`
	Text string `json:"text"`
}

// Tick adds one to the ticks of a point.
type Tick struct {
	Key string `json:"key"`
}

var (
	Agendas = actors.Define("agenda", func() Agenda { return Agenda{Ticks: map[string]int{}} })
	Arrange = actors.Message[[]Point, actors.None](Agendas, "arrange")
	TickOff = actors.Message[Tick, actors.None](Agendas, "tick_off")
	Points  = actors.Observable(Agendas, "points", func(a Agenda) []Point { return a.Points })
	Ticks   = actors.Observable(Agendas, "ticks", func(a Agenda) map[string]int { return a.Ticks })

	ForAll   = views.List("for_all", Points, Point.key, agendaList, pointItem)
	ForRoles = views.List("for_roles", Points, Point.key, agendaList, roleItem).By(fixture.Role)
	ForOne   = views.List("for_one", Points, Point.key, agendaBody, viewerRow).PerViewer()
	Ticked   = views.Keyed1("ticked", Ticks, tickedText)
	Tally    = views.Data("tally", Ticks, func(_ context.Context, ticks map[string]int) any { return ticks })
	MyTally  = views.Data("my_tally", Ticks, func(ctx context.Context, ticks map[string]int) any {
		return map[string]int{fixture.ViewerOf(ctx).Name: len(ticks)}
	}).PerViewer()
)

func init() {
	Arrange.Handle((*Agenda).Arrange)
	TickOff.Handle((*Agenda).Tick)
}

func (a *Agenda) Arrange(_ *actors.Turn[Agenda], in []Point) (actors.None, error) {
	a.Points = in
	return actors.None{}, nil
}

func (a *Agenda) Tick(_ *actors.Turn[Agenda], in Tick) (actors.None, error) {
	a.Ticks[in.Key]++
	return actors.None{}, nil
}

func (p Point) key() string { return p.Key }

// markup renders its parts one after the other. Only parts of type escaped are escaped.
func markup(parts ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		for _, part := range parts {
			var err error
			switch part := part.(type) {
			case templ.Component:
				err = part.Render(ctx, w)
			case escaped:
				_, err = io.WriteString(w, templ.EscapeString(string(part)))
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

type escaped string

func agendaList() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return markup("<ul>", templ.GetChildren(ctx), "</ul>").Render(templ.ClearChildren(ctx), w)
	})
}

func agendaBody() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return markup("<tbody>", templ.GetChildren(ctx), "</tbody>").Render(templ.ClearChildren(ctx), w)
	})
}

func pointItem(p Point) templ.Component {
	return markup("<li><b>", escaped(p.Text), `</b> <input aria-label="Note"> `, Ticked.Each(p.Key, Tick{p.Key}), "</li>")
}

func roleItem(p Point) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return markup("<li>", escaped(p.Text), " for ", escaped(views.Group(ctx)), "</li>").Render(ctx, w)
	})
}

func viewerRow(p Point) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return markup("<tr><td>", escaped(p.Text), "</td><td>", escaped(fixture.ViewerOf(ctx).Name), "</td></tr>").Render(ctx, w)
	})
}

func tickedText(p Tick, ticks map[string]int) templ.Component {
	return markup("<i>", ticks[p.Key], "</i>")
}

// agendaPage shows one agenda in two live objects, and one of its lists three times.
func agendaPage(*http.Request) (templ.Component, error) {
	ref := Agendas.Ref("a")
	within := func(parts ...any) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return views.Object(ref).Render(templ.WithChildren(ctx, markup(parts...)), w)
		})
	}
	return markup(`<!DOCTYPE html><html lang="en"><head><title>Agenda</title><script type="module" src="/widget.js"></script>`, views.Script(), `</head><body><main>`,
		within(`<div id="one">`, ForAll, "</div>", ForRoles, "<table>", ForOne, "</table>", Tally, MyTally, "<the-tally></the-tally>"),
		within(`<div id="two">`, ForAll, "</div><hr>", ForAll, "<table>", ForOne, "</table>"), "</main></body></html>"), nil
}

// widget is a custom element that records each value that it gets.
const widget = `customElements.define("the-tally", class extends HTMLElement {
	received = []
	connectedCallback() {
		this.parentElement.addEventListener("lockstep:data", ({ detail: { name, value } }) => {
			this.received.push(name + " " + JSON.stringify(value))
			this.textContent = this.received.at(-1)
		})
	}
})`

// openAgenda serves agendaPage with a strict Content-Security-Policy. A cookie contains the name of the visitor.
func openAgenda(t *testing.T) (*runtimetest.Runtime, *httptest.Server) {
	t.Helper()
	rt := runtimetest.Open(t, Agendas)
	live := newLive(t, rt.Runtime)
	r := chi.NewRouter()
	r.Use(func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Security-Policy", "default-src 'self'; require-trusted-types-for 'script'; trusted-types lockstep test")
			if c, err := r.Cookie("who"); err == nil {
				r.Header.Set("X-User", c.Value)
				r.Header.Set("X-Role", "role-of-"+c.Value)
			}
			next.ServeHTTP(w, r)
		})
	}, identify, live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(agendaPage))
	r.Get("/as/{name}", func(w http.ResponseWriter, r *http.Request) {
		http.SetCookie(w, &http.Cookie{Name: "who", Value: chi.URLParam(r, "name"), Path: "/"})
		http.Redirect(w, r, "/", http.StatusSeeOther)
	})
	r.Get("/favicon.ico", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	r.Get("/widget.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, widget)
	})
	return rt, serve(t, live, r)
}

// enter opens the page as the visitor name. The page records its sockets and what they receive, without compression.
func enter(t *testing.T, b *chromiumtest.Browser, srv *httptest.Server, name string) *chromiumtest.Page {
	t.Helper()
	p := b.Visitor(t)
	p.BeforeEveryPage(`window.trusted = trustedTypes.createPolicy("test", { createHTML: text => text }); window.received = []; window.sockets = []; window.WebSocket = class extends WebSocket {
		constructor(...args) {
			super(...args)
			sockets.push(this)
			this.addEventListener("message", e => received.push(e.data))
		}
		send(text) { super.send(text.replace(',"deflate":true', "")) }
	}`)
	p.Goto(srv.URL + "/as/" + name)
	p.WaitFor(allConnected)
	return p
}

const allConnected = `document.documentElement.dataset.lsStatus === "connected" &&
	[...document.querySelectorAll("[data-ls-scope]")].every(s => s.dataset.lsStatus === "connected")`

// waitFresh waits until every target shows the same as a fresh GET.
func waitFresh(p *chromiumtest.Page) {
	p.WaitFor(`fetch(location.href).then(r => r.text()).then(text => {
		const shows = root => [...root.querySelectorAll("[data-ls]")].map(e => e.outerHTML).join("\n")
		return shows(document) === shows(new DOMParser().parseFromString(trusted.createHTML(text), "text/html"))
	})`)
}

// frames returns the frames of the type "f" or "l" that the page has received, also those in the form of an array.
func frames(p *chromiumtest.Page, typ string) (texts []string) {
	const typeOf = `(frame => Array.isArray(frame) ? (typeof frame[2] === "string" ? "l" : "f") : frame.t)`
	p.Eval(`received.filter(text => `+typeOf+`(JSON.parse(text)) === `+quoted(typ)+`)`, &texts)
	return texts
}

// measurePatch returns how many items an "l" frame changes or removes, and its size without the token.
func measurePatch(t *testing.T, text string) (items, size int) {
	t.Helper()
	var short []any
	if json.Unmarshal([]byte(text), &short) == nil {
		return len(short[3:]), len(text) // after the target, the revision and the version
	}
	var f wire.Frame
	if err := json.Unmarshal([]byte(text), &f); err != nil {
		t.Fatal(err)
	}
	return len(f.Changes) + len(f.Gone), len(text) - len(f.Token)
}

func arrange(t *testing.T, rt *runtimetest.Runtime, points ...Point) {
	t.Helper()
	if _, err := Arrange.Ask(t.Context(), rt, Agendas.Ref("a"), points); err != nil {
		t.Fatal(err)
	}
}

func tick(t *testing.T, rt *runtimetest.Runtime, key string) {
	t.Helper()
	if _, err := TickOff.Ask(t.Context(), rt, Agendas.Ref("a"), Tick{key}); err != nil {
		t.Fatal(err)
	}
}

// The lists are shared, by role and per viewer, and contain live values. They grow from empty to many items and back, in
// several orders, with unusual keys, and while the connection breaks.
func TestC3_ListsInChromiumBecomeWhatAFreshGetShows(t *testing.T) {
	b := chromiumtest.Open(t)
	rt, srv := openAgenda(t)
	p := enter(t, b, srv, "ada")
	keys := []string{"plain", `"quoted" 'twice'`, "<b>&amp;", "with space\nand line", "é", "e\u0301", "🚀🛰️", "", strings.Repeat("long ", 100)}
	var points []Point
	for i, key := range keys {
		points = append(points, Point{key, fmt.Sprint(i, " ", key)})
	}
	arrange(t, rt, points[:2]...)
	waitFresh(p)
	arrange(t, rt, points...)
	waitFresh(p)
	p.Eval(`received.length = 0`, nil)
	for i, key := range keys { // values in items that were pushed
		tick(t, rt, key)
		p.WaitFor(fmt.Sprintf(`[...document.querySelectorAll("ul")].filter(u => u.querySelector("i")).every(u => u.children[%d].querySelector("i").textContent === "1")`, i))
	}
	if n := len(frames(p, "l")); n != len(keys) {
		t.Errorf("%d list patches for %d values that changed inside of items", n, len(keys))
	}
	slices.Reverse(points)
	arrange(t, rt, points...)
	waitFresh(p)
	p.Eval(`sockets.at(-1).close()`, nil)
	points = append(points[3:], Point{"new", "new"})
	points[1].Text = "changed while the connection was gone"
	arrange(t, rt, points...)
	tick(t, rt, "new")
	waitFresh(p)
	p.WaitFor(allConnected)
	arrange(t, rt)
	waitFresh(p)
	if n := p.String(`document.querySelectorAll("li, tr").length`); n != "0" {
		t.Errorf("%s items of an empty list", n)
	}
	arrange(t, rt, points...)
	waitFresh(p)
	p.Quiet()
}

func TestC1_ChangedItemIsSentWithoutTheRestOfItsList(t *testing.T) {
	b := chromiumtest.Open(t)
	rt, srv := openAgenda(t)
	points := make([]Point, 200)
	for i := range points {
		points[i] = Point{fmt.Sprint("p", i), strings.Repeat("text ", 20)}
	}
	arrange(t, rt, points...)
	p := enter(t, b, srv, "ada")
	for i := range 3 {
		points[100].Text = fmt.Sprint("changed ", i)
		arrange(t, rt, points...)
		waitFresh(p)
		patches, whole := frames(p, "l"), frames(p, "f")
		if len(patches) != 3*(i+1) || len(whole) != 0 {
			t.Fatalf("after commit %d: %d patches and %d whole lists, want three each time", i+1, len(patches), len(whole))
		}
		for _, text := range patches[3*i:] {
			if items, size := measurePatch(t, text); items != 1 || size > 600 {
				t.Errorf("after commit %d: a patch of %d items in %d bytes besides its token", i+1, items, size)
			}
		}
	}
	var answers int
	p.Eval(`received.filter(text => JSON.parse(text).t === "ok").length`, &answers)
	if answers != 2 {
		t.Errorf("%d answers, want one for each live object", answers)
	}
	p.Quiet()
}

// This holds while other items are added, changed and removed, and while the text of the item changes.
func TestR51_TypedTextFocusAndCaretMoveWithTheirListItem(t *testing.T) {
	b := chromiumtest.Open(t)
	rt, srv := openAgenda(t)
	at := map[string]Point{}
	for _, key := range []string{"a", "b", "c", "d"} {
		at[key] = Point{key, key}
	}
	arrange(t, rt, at["a"], at["b"], at["c"], at["d"])
	p := enter(t, b, srv, "ada")
	p.Type("#one li:nth-child(3) input", "draft")
	p.Eval(`window.field = document.activeElement; field.setSelectionRange(2, 4)`, nil)
	for _, order := range [][]Point{
		{at["c"], at["a"], at["b"], at["d"]},
		{at["d"], at["b"], at["a"], at["c"]},
		{{"c", "other text"}, {"e", "new"}, at["d"]},
		{{"e", "new"}, {"c", "once more"}},
	} {
		arrange(t, rt, order...)
		waitFresh(p)
		if got := p.String(`[field === document.activeElement, field.value, field.selectionStart, field.selectionEnd, field.closest("li").querySelector("b").textContent.length > 0]`); got != "true,draft,2,4,true" {
			t.Errorf("with %d items: %s", len(order), got)
		}
	}
	p.Quiet()
}

func TestC5_WidgetGetsEveryNewValueAndOnlyThoseOfItsViewer(t *testing.T) {
	b := chromiumtest.Open(t)
	rt, srv := openAgenda(t)
	tick(t, rt, "a")
	const ada, bob = "ada.king", "bob.lang" // the random ids and tokens of frames have no dot between such words
	pages := map[string]*chromiumtest.Page{ada: enter(t, b, srv, ada), bob: enter(t, b, srv, bob)}
	wants := func(name string, want ...string) {
		t.Helper()
		slices.Sort(want)
		doc, _ := json.Marshal(want)
		pages[name].WaitFor(`JSON.stringify([...document.querySelector("the-tally").received].sort()) === JSON.stringify(` + string(doc) + `)`)
	}
	first := func(name string) []string { return []string{`tally {"a":1}`, `my_tally {"` + name + `":1}`} }
	for name := range pages {
		wants(name, first(name)...)
	}
	tick(t, rt, "b")
	second := func(name string) []string {
		return append(first(name), `tally {"a":1,"b":1}`, `my_tally {"`+name+`":2}`)
	}
	for name := range pages {
		wants(name, second(name)...)
	}
	tick(t, rt, "b") // changes tally, but not my_tally
	for name := range pages {
		wants(name, append(second(name), `tally {"a":1,"b":2}`)...)
	}
	for _, p := range pages {
		p.Offline(true)
		p.Eval(`sockets.at(-1).close()`, nil)
	}
	tick(t, rt, "c")
	for name, p := range pages {
		p.Offline(false)
		wants(name, append(second(name), `tally {"a":1,"b":2}`, `tally {"a":1,"b":2,"c":1}`, `my_tally {"`+name+`":3}`)...)
		p.WaitFor(allConnected)
	}
	for name, other := range map[string]string{ada: bob, bob: ada} {
		p := pages[name]
		if p.Bool(`received.some(text => text.includes(` + quoted(other) + `))`) {
			t.Errorf("the browser of %s received data of %s: %s", name, other, p.String(`received.join("\n")`))
		}
		if !p.Bool(`received.some(text => text.includes(` + quoted(name) + `))`) {
			t.Errorf("the browser of %s received none of its own data", name)
		}
	}
	pages[ada].Quiet()
}
