package files_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

type Album struct{ Entries []Entry }

type Entry struct {
	Title   string        `json:"title"`
	Picture actors.File   `json:"picture" max:"1MB" accept:"image/*"`
	Papers  []actors.File `json:"papers" max:"2GiB" count:"2"`
	Note    string        `json:"note"`
	Rows    []struct {
		Scan *actors.File `json:"scan"`
	} `json:"rows"`
}

func (in Entry) Validate(p *actors.Problems) {
	p.Check("title", in.Title != "x", "short", "Too short.")
	p.Check("picture", in.Title != "portrait" || in.Picture.Type != "", "missing", "Choose a picture.")
}

var (
	Albums   = actors.Define("album", func() Album { return Album{} })
	AddEntry = actors.Message[Entry, int](Albums, "add")
	Plain    = views.DefineForm[struct{ Title string }]("plain")
	Loose    = views.DefineForm[Entry]("loose")
)

func init() {
	AddEntry.Handle(func(a *Album, _ *actors.Turn[Album], in Entry) (int, error) {
		if in.Title == "taken" {
			return 0, actors.RejectField("title", "taken", "This title is taken.")
		}
		a.Entries = append(a.Entries, in)
		return len(a.Entries), nil
	})
}

func within(outer templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

func albumPage(*http.Request) (templ.Component, error) {
	texts := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		_, err := fmt.Fprintf(w, `<input name="note" value="%s">`, html.EscapeString(views.Was(ctx, "note")))
		return err
	})
	return templ.Join(
		templ.Raw(`<!DOCTYPE html><html lang="en"><head><title>Album</title><link rel="icon" href="data:,">`), views.Script(), templ.Raw(`</head><body>`),
		within(views.Object(Albums.Ref("1")),
			within(views.Form(AddEntry, "/add"),
				templ.Raw(`<input name="title">`), views.FieldError("title"),
				templ.Raw(`<label>Picture <input type="file" name="picture" required></label>`), views.FieldError("picture"),
				templ.Raw(`<input type="file" name="papers" multiple>`), views.FieldError("papers"), texts,
				templ.Raw(`<progress data-ls-progress hidden></progress><button data-ls-cancel hidden>Cancel</button><button id="add">Add</button>`)),
			within(views.Form(AddEntry, "/add", views.FormKey("other")), templ.Raw(`<button id="other" name="title" value="other">Add</button>`))),
		templ.Raw(`</body></html>`)), nil
}

// app is an application with one album. The header X-User names the visitor.
type app struct {
	http.Handler
	t     *testing.T
	rt    *runtimetest.Runtime
	live  *web.Live
	dir   string
	store *countingStore
}

type countingStore struct {
	files.Store
	puts atomic.Int32
	gate atomic.Pointer[chan struct{}] // if it is set, Put waits until it is closed
}

func (s *countingStore) Put(ctx context.Context, name string, content io.Reader) error {
	s.puts.Add(1)
	if gate := s.gate.Load(); gate != nil {
		<-*gate
	}
	return s.Store.Put(ctx, name, content)
}

// unconfirmed is a runtime whose next Ask can commit without saying so.
type unconfirmed struct {
	*runtime.Runtime
}

func (u unconfirmed) AskCall(ctx context.Context, c actors.Call) (json.RawMessage, error) {
	result, err := u.Runtime.AskCall(ctx, c)
	if ctx.Value(loseAnswer{}) == true {
		return nil, actors.ErrOutcomeUnknown
	}
	return result, err
}

type loseAnswer struct{}

func openApp(t *testing.T, adjust ...func(*web.Config)) *app {
	policy := actors.InsecureAllowAll()
	policy.Message = func(_ context.Context, r actors.Request) error {
		if in, _ := r.Input.(Entry); in.Title == "denied" || in.Note == "denied" {
			return errors.New("denied")
		}
		return nil
	}
	a := &app{t: t, dir: t.TempDir(), rt: runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{Albums}, Policy: policy})}
	a.store = &countingStore{Store: files.Dir(a.dir)}
	cfg := web.Config{
		Keys: [][]byte{bytes.Repeat([]byte("k"), 32)}, Build: "test", Logger: slog.New(slog.DiscardHandler), Files: a.store,
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: r.Header.Get("X-User")} },
	}
	for _, f := range adjust {
		f(&cfg)
	}
	var err error
	if a.live, err = web.New(unconfirmed{a.rt.Runtime}, cfg); err != nil {
		t.Fatal(err)
	}
	answer := web.Answer{Stay: true, Again: albumPage, Editable: []string{"title", "picture", "papers", "note", "rows"}}
	add := web.Action(a.live, AddEntry, func(*http.Request) (actors.Ref[Album], error) { return Albums.Ref("1"), nil }, answer,
		func(r *http.Request, _ *Entry) error {
			r.FormValue("title") // must not consume the body
			return nil
		})
	r := chi.NewRouter()
	r.Use(a.live.Middleware)
	a.live.Mount(r)
	r.Get("/", a.live.Page(albumPage))
	r.Post("/add", add)
	r.Post("/add-elsewhere", add)
	r.Post("/unconfirmed", func(w http.ResponseWriter, r *http.Request) {
		r.URL.Path = "/add"
		add(w, r.WithContext(context.WithValue(r.Context(), loseAnswer{}, true)))
	})
	r.Post("/parsed", func(w http.ResponseWriter, r *http.Request) {
		_ = r.ParseMultipartForm(100)
		add(w, r)
	})
	r.Post("/plain", web.Handle(a.live, Plain, func(http.ResponseWriter, *http.Request, struct{ Title string }) (int, error) { return 0, nil },
		web.Answer{Stay: true, Again: albumPage, Editable: []string{"Title"}}))
	r.Post("/loose", web.Handle(a.live, Loose, func(http.ResponseWriter, *http.Request, Entry) (int, error) {
		return 0, actors.Reject("no", "No.")
	}, answer))
	a.Handler = r
	return a
}

// run runs the hub and the sweeper until the test ends.
func (a *app) run() {
	ended := make(chan error)
	go func() { ended <- a.live.Run(a.t.Context()) }()
	a.t.Cleanup(func() {
		if err := <-ended; err != nil {
			a.t.Error(err)
		}
	})
}

func (a *app) entries() []Entry { return runtimetest.Snapshot(a.t, a.rt, Albums.Ref("1")).Entries }

func (a *app) content(f actors.File) string {
	content, err := files.Open(a.t.Context(), a.store, f)
	if err != nil {
		return err.Error()
	}
	defer func() { _ = content.Close() }()
	all, _ := io.ReadAll(content)
	return string(all)
}

// has checks the number of entries, and that of the files in the store's directory.
func (a *app) has(entries, objects int) {
	a.t.Helper()
	var found []string
	_ = filepath.WalkDir(a.dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			found = append(found, path)
		}
		return nil
	})
	if got := len(a.entries()); got != entries || len(found) != objects {
		a.t.Fatalf("the album has %d entries and the store has %q, want %d and %d", got, found, entries, objects)
	}
}

const png = "\x89PNG\r\n\x1a\n a picture"

// file is the value of a file input. Its content is a string or an io.Reader.
type file struct {
	name    string
	content any
}

// request returns a browser's request. Its fields are pairs of a name and a string or a file. A name with an upper case letter is a header.
func request(path string, fields ...any) *http.Request {
	var pieces []io.Reader
	var text bytes.Buffer
	form, header, length := multipart.NewWriter(&text), http.Header{}, int64(0)
	for i := 0; i < len(fields); i += 2 {
		name := fields[i].(string)
		switch v := fields[i+1].(type) {
		case file:
			w, _ := form.CreateFormFile(name, v.name)
			if stream, ok := v.content.(io.Reader); ok {
				pieces, length = append(pieces, strings.NewReader(text.String()), stream), -1
				text.Reset()
			} else {
				_, _ = io.WriteString(w, v.content.(string))
			}
		case string:
			if name != strings.ToLower(name) {
				header.Set(name, v)
			} else {
				_ = form.WriteField(name, v)
			}
		}
	}
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, path, io.MultiReader(append(pieces, &text)...))
	if length == 0 {
		r.ContentLength = int64(text.Len())
	}
	r.Header.Set("Content-Type", form.FormDataContentType())
	r.Header.Set("Origin", "http://example.com")
	for name := range header {
		r.Header.Set(name, header.Get(name))
	}
	return r
}

// send answers a request, checks the status and that the body has some texts, and returns the body.
func (a *app) send(r *http.Request, status int, texts ...string) string {
	a.t.Helper()
	w := httptest.NewRecorder()
	a.ServeHTTP(w, r)
	if w.Code != status {
		a.t.Fatalf("got %d, want %d: %s", w.Code, status, w.Body)
	}
	for _, text := range texts {
		if !strings.Contains(w.Body.String(), text) {
			a.t.Fatalf("the answer lacks %s: %s", text, w.Body)
		}
	}
	return w.Body.String()
}

func (a *app) formID() string {
	a.t.Helper()
	return a.find(a.send(httptest.NewRequest(http.MethodGet, "/", nil), 200, `enctype="multipart/form-data"`), `data-ls-form="(.*?)"`)
}

func (a *app) find(text, pattern string) string {
	a.t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if match == nil {
		a.t.Fatalf("no %s in %s", pattern, text)
	}
	return match[1]
}

// upload stores a picture as the library's script does, and returns its handle.
func (a *app) upload(fields ...any) string {
	a.t.Helper()
	return a.find(a.send(request("/add", append(fields, "Lockstep-Upload", "store", "picture", file{"a.png", png})...), 200), `"handles":\["(.+?)"`)
}
