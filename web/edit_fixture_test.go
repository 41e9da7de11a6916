package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type patron struct {
	ID       int          `json:"id"`
	Name     string       `json:"name"`
	Email    string       `json:"email" label:"E-mail"`
	Notes    string       `json:"notes"`
	Color    string       `json:"color"`
	Level    int          `json:"level"`
	Rate     float64      `json:"rate"`
	Age      *int         `json:"age"`
	Due      time.Time    `json:"due"`
	Active   bool         `json:"active"`
	Labels   []string     `json:"labels"`
	Home     *patronHome  `json:"home"`
	Loans    []patronLoan `json:"loans"`
	Password string       `json:"password"`
	Photo    actors.File  `json:"photo"`
	Editor   string       `json:"editor" form:"server"`
	Hash     string       `json:"-"`
}

type patronHome struct {
	City   string `json:"city"`
	Street string `json:"street"`
}

type patronLoan struct {
	ID    int          `json:"id"`
	Title string       `json:"title"`
	Fee   float64      `json:"fee"`
	Shelf string       `json:"shelf"`
	Cost  int          `json:"cost" form:"server"`
	Parts []patronLoan `json:"parts"`
	note  string
}

func (p patron) Validate(problems *actors.Problems) {
	problems.Check("name", p.Name != "", "missing", "Please enter a name.")
	problems.Check("email", p.Email != "wrong", "invalid", "This is no address.")
}

type patronEdit = actors.Edit[patron]

var (
	editPatron      = views.DefineForm[patronEdit]("edit_patron")
	editOtherPatron = views.DefineForm[patronEdit]("edit_other_patron")
	patrons         = actors.Define("patron", func() patron { return patron{Name: "Ada", Email: "ada@old"} })
	changePatron    = actors.Message[patronEdit, actors.None](patrons, "change")
)

func init() {
	changePatron.Handle(func(p *patron, _ *actors.Turn[patron], e patronEdit) (actors.None, error) {
		return actors.None{}, e.Apply(p)
	})
}

// editTemplate writes the content of a form.
type editTemplate struct {
	ctx context.Context
	strings.Builder
}

// field writes HTML in which @ stands for the attributes of views.Field, and then the field's error.
func (w *editTemplate) field(text, name string, value any) {
	w.with(text, views.Field(w.ctx, name, value))
	if err := views.FieldError(name).Render(w.ctx, w); err != nil {
		panic(err)
	}
}

func (w *editTemplate) with(text string, attributes templ.Attributes) {
	var b strings.Builder
	if err := templruntime.RenderAttributes(w.ctx, &b, io.Discard, "input", attributes); err != nil {
		panic(err)
	}
	w.WriteString(strings.ReplaceAll(text, "@", b.String()))
}

func nameAndEmail(w *editTemplate, p patron) {
	w.field(`<input @>`, "name", p.Name)
	w.field(`<input @>`, "email", p.Email)
}

func formAround(form templ.Component, p patron, content func(*editTemplate, patron)) templ.Component {
	children := templ.ComponentFunc(func(ctx context.Context, out io.Writer) error {
		w := &editTemplate{ctx: ctx}
		content(w, p)
		_, err := io.WriteString(out, w.String())
		return err
	})
	return templ.ComponentFunc(func(ctx context.Context, out io.Writer) error {
		return form.Render(templ.WithChildren(ctx, children), out)
	})
}

// editSite has one record, and a page with its form.
type editSite struct {
	t       *testing.T
	rt      *runtimetest.Runtime
	live    *web.Live
	content func(*editTemplate, patron)
	form    *views.FormType[patronEdit]
	action  string
	answer  web.Answer
	fill    []func(*http.Request, *patronEdit) error
	get     web.PageFunc
	post    http.Handler // nil is a web.Handle

	mu     sync.Mutex
	record patron
}

func newEditSite(t *testing.T, record patron, content func(*editTemplate, patron)) *editSite {
	s := &editSite{t: t, rt: runtimetest.Open(t, patrons), record: record, content: content, form: editPatron, action: "/patrons/1"}
	s.get, s.answer = s.page, web.Answer{Stay: true, Again: s.page}
	s.restart(web.Config{})
	return s
}

func (s *editSite) restart(cfg web.Config) {
	var err error
	cfg.Build, cfg.Logger = "test", slog.New(slog.DiscardHandler)
	s.live, err = web.New(s.rt.Runtime, cfg)
	mustWork(s.t, err)
}

func (s *editSite) stored() patron {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.record
}

func (s *editSite) change(f func(*patron)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.record)
}

func (s *editSite) page(*http.Request) (templ.Component, error) {
	return formAround(s.form.Form(s.action), s.stored(), s.content), nil
}

func (s *editSite) save(_ http.ResponseWriter, _ *http.Request, e patronEdit) (_ actors.None, err error) {
	s.change(func(p *patron) { err = e.Apply(p) })
	return actors.None{}, err
}

func (s *editSite) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.Method == http.MethodGet:
		s.live.Page(s.get)(w, r)
	case s.post != nil:
		s.post.ServeHTTP(w, r)
	default:
		web.Handle(s.live, editPatron, s.save, s.answer, s.fill...)(w, r)
	}
}

func (s *editSite) send(address, contentType, body string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest("POST", "https://app.example"+address, strings.NewReader(body))
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("Origin", "https://app.example")
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

// want checks the stored record.
func (s *editSite) want(want patron) {
	s.t.Helper()
	text := func(p patron) string {
		document, err := json.Marshal(p)
		mustWork(s.t, err)
		return fmt.Sprintf("%s %q %v", document, p.Hash, p.Loans)
	}
	if got := s.stored(); text(got) != text(want) {
		s.t.Errorf("stored:\n%s\nwant:\n%s", text(got), text(want))
	}
}

// editTab is a page in a client without JavaScript that sanitizes no value.
type editTab struct {
	*editSite
	address string
	html    string
	values  url.Values
}

func (s *editSite) open() *editTab {
	s.t.Helper()
	w := httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest("GET", "https://app.example/page", nil))
	if w.Code != http.StatusOK {
		s.t.Fatalf("the page has status %d", w.Code)
	}
	tab := &editTab{editSite: s, address: s.action}
	tab.show(w.Body.String())
	return tab
}

func (tab *editTab) show(page string) {
	tab.html, tab.values = page, url.Values{}
	root, err := html.Parse(strings.NewReader(page))
	mustWork(tab.t, err)
	for n := range root.Descendants() {
		attr := func(n *html.Node, name string) (string, bool) {
			if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name }); i >= 0 {
				return n.Attr[i].Val, true
			}
			return "", false
		}
		name, hasName := attr(n, "name")
		value, hasValue := attr(n, "value")
		kind, _ := attr(n, "type")
		_, isChecked := attr(n, "checked")
		_, isSelected := attr(n, "selected")
		switch _, isDisabled := attr(n, "disabled"); {
		case isSelected:
			name, _ = attr(n.Parent, "name")
			if !hasValue {
				value = n.FirstChild.Data
			}
			tab.values.Add(name, value)
		case !hasName, isDisabled, n.Data == "meta", n.Data == "button", n.Data == "select", (kind == "checkbox" || kind == "radio") && !isChecked:
		case kind == "checkbox" && !hasValue:
			tab.values.Add(name, "on")
		case n.Data == "textarea" && n.FirstChild != nil:
			tab.values.Add(name, strings.ReplaceAll(n.FirstChild.Data, "\n", "\r\n"))
		default:
			tab.values.Add(name, value)
		}
	}
}

func (tab *editTab) set(name string, values ...string) *editTab {
	tab.values[name] = values
	return tab
}

// submit sends the form, checks the status, and shows the page of the answer if that has one. The page must contain the texts.
func (tab *editTab) submit(status int, texts ...string) *editTab {
	tab.t.Helper()
	w := tab.send(tab.address, "application/x-www-form-urlencoded", tab.values.Encode())
	if w.Code != status {
		tab.t.Fatalf("status %d, want %d: %s", w.Code, status, w.Body)
	}
	for _, text := range texts {
		if !strings.Contains(w.Body.String(), text) {
			tab.t.Errorf("the answer lacks %s: %s", text, w.Body)
		}
	}
	if strings.Contains(w.Body.String(), "<form") {
		tab.show(w.Body.String())
	}
	return tab
}

func (tab *editTab) press(button string) *editTab {
	tab.t.Helper()
	return tab.set(views.FieldRerender, button).submit(http.StatusOK)
}

type editAnswer struct {
	Bases map[string]string
	Error struct {
		Fields []struct{ Field, Code, Message, Base string }
	}
}

// submitByScript sends the form as the library's script does, and takes over the tokens of an accepted submit.
func (tab *editTab) submitByScript(status int) (answer editAnswer) {
	tab.t.Helper()
	w := tab.send(tab.address, "application/x-www-form-urlencoded", tab.values.Encode(), "Lockstep-Action", "1", "Lockstep-Page", "/page")
	if w.Code != status {
		tab.t.Fatalf("status %d, want %d: %s", w.Code, status, w.Body)
	}
	mustWork(tab.t, json.NewDecoder(bytes.NewReader(w.Body.Bytes())).Decode(&answer))
	for name := range maps.Keys(answer.Bases) {
		tab.set("_ls_base:"+name, answer.Bases[name])
	}
	return answer
}

// storedPart returns the part of a field's token that identifies the stored value.
func (tab *editTab) storedPart(name string) string {
	stored, _, _ := strings.Cut(tab.values.Get("_ls_base:"+name), ".")
	return stored
}
