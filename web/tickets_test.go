package web_test

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"io"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// comment is the input of a ticketSite.
type comment struct {
	Text  string      `json:"text"`
	Stars int         `json:"stars"`
	File  actors.File `json:"file" max:"1KB"`
	Rows  []struct {
		A, B, C string
	} `json:"rows"`

	site *ticketSite // set by the fill function, so that Validate can record its call
}

func (c comment) Validate(p *actors.Problems) {
	if c.site != nil {
		c.site.record("Validate")
		p.Check("text", !c.site.isStrict, "strict", "No more comments.")
	}
	p.Check("text", c.Text != "", "no_text", "Enter a text.")
}

type ticket struct{ Comments []string }

var (
	tickets     = actors.Define("ticket", func() ticket { return ticket{} })
	addComment  = actors.Message[comment, int](tickets, "comment")
	commentForm = views.DefineForm[comment]("comment")

	commentFields = []string{"text", "stars", "file", "rows"} // which tests send without a form that shows them
)

func init() {
	addComment.Handle(func(t *ticket, _ *actors.Turn[ticket], in comment) (int, error) {
		t.Comments = append(t.Comments, in.Text)
		return len(t.Comments), nil
	})
}

const secretOfPage = "Only members read this."

// ticketSite takes comments at /action, /write and /handle. The policy denies the user "mallory". Tests set its fields between requests.
type ticketSite struct {
	http.Handler
	t     *testing.T
	db    *memoDatabase
	rt    *memoProcess
	live  *web.Live
	files string

	fillErr, laterFillErr, targetErr error
	isStrict                         bool // Validate refuses everything

	mu    sync.Mutex
	steps []string // the application's functions that were called
}

var (
	keyedPaths  = []string{"/action", "/write"}
	ticketPaths = []string{"/action", "/write", "/handle"}
)

func newTicketSite(t *testing.T, dialect string, adjust ...func(*web.Config)) *ticketSite {
	s := &ticketSite{t: t, db: openMemoDatabase(t, dialect, false), files: t.TempDir()}
	s.rt = s.db.process(t, func(c *runtime.Config) {
		c.Types = []actors.AnyType{tickets}
		c.Policy.Message = func(ctx context.Context, _ actors.Request) error {
			if s.record("policy"); ctx.Value(ticketUser{}) == "mallory" {
				return actors.ErrUnauthorized
			}
			return nil
		}
	})
	s.serve(s.rt.Runtime, adjust...)
	return s
}

type ticketUser struct{}

// serve makes the site's routes.
func (s *ticketSite) serve(rt web.Runtime, adjust ...func(*web.Config)) {
	s.live = newLive(s.t, rt, append([]func(*web.Config){func(c *web.Config) {
		c.Files, c.Logger = files.Dir(s.files), slog.New(slog.NewTextHandler(&s.rt.log, nil))
		c.Identify = func(r *http.Request) web.Identity {
			return web.Identity{Principal: r.Header.Get("X-User"), Session: r.Header.Get("X-Session")}
		}
	}}, adjust...)...)
	page := func(*http.Request) (templ.Component, error) {
		s.record("page")
		return templ.Join(templ.Raw("<p>"+secretOfPage+"</p>"), commentForm.Form("/write")), nil
	}
	answer := web.Answer{Stay: true, Again: page, Check: web.CheckWith(func(*http.Request, comment, *actors.Problems) error {
		s.record("Check")
		return nil
	})}
	answer.Editable = commentFields
	fill := func(_ *http.Request, in *comment) error {
		s.record("fill")
		in.site = s
		return s.fillErr
	}
	laterFill := func(*http.Request, *comment) error { return s.laterFillErr }
	target := func(*http.Request) (actors.Ref[ticket], error) { return tickets.Ref("1"), s.targetErr }
	write := func(r *http.Request, tx *sql.Tx, in comment) (int, error) {
		return s.db.insert(r, tx, memoInput{in.Text})
	}
	handle := func(http.ResponseWriter, *http.Request, comment) (int, error) { return 0, nil }

	mux := http.NewServeMux()
	mux.Handle("GET /", s.live.Page(page))
	mux.Handle("POST /action", web.Action(s.live, addComment, target, answer, fill, laterFill))
	mux.Handle("POST /handle", web.Handle(s.live, commentForm, handle, answer, fill, laterFill))
	if _, ok := rt.(*runtime.Runtime); ok {
		mux.Handle("POST /write", web.Write(s.live, commentForm, write, answer, fill, laterFill))
	}
	s.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mux.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), ticketUser{}, r.Header.Get("X-User"))))
	})
}

func (s *ticketSite) record(step string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.steps = append(s.steps, step)
}

// takeSteps returns the functions that were called since the last call, and forgets them.
func (s *ticketSite) takeSteps() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	steps := strings.Join(slices.Compact(s.steps), " ")
	s.steps = nil
	return steps
}

// newForm returns the hidden fields of the form on a new page, with a text.
func (s *ticketSite) newForm(h header) url.Values {
	values, _ := url.ParseQuery(hiddenOf(parsed(s.t, body(get(s.t, s, "/", h)))) + "text=hello")
	s.takeSteps()
	return values
}

// changed returns a copy of values in which the names in pairs have other values.
func changed(values url.Values, pairs ...string) url.Values {
	copied, _ := url.ParseQuery(values.Encode())
	for pair := range slices.Chunk(pairs, 2) {
		copied.Set(pair[0], pair[1])
	}
	return copied
}

func (s *ticketSite) send(path string, values url.Values, h header) *httptest.ResponseRecorder {
	return post(s.t, s, path, values.Encode(), h)
}

// sendFile sends values that are followed by a file, unless its content is "".
func (s *ticketSite) sendFile(path string, values url.Values, content string, h header) *httptest.ResponseRecorder {
	var text bytes.Buffer
	w := multipart.NewWriter(&text)
	for name := range values {
		_ = w.WriteField(name, values.Get(name))
	}
	if content != "" {
		file, _ := w.CreateFormFile("file", "note.txt")
		_, _ = io.WriteString(file, content)
	}
	_ = w.Close()
	return post(s.t, s, path, text.String(), with(h, "Content-Type", w.FormDataContentType()))
}

// upload stores a file as the library's script does, and returns the values with its handle.
func (s *ticketSite) upload(path string, values url.Values, h header) url.Values {
	s.t.Helper()
	w := s.sendFile(path, values, "content", with(h, "Lockstep-Upload", "1"))
	var answer struct{ Handles []string }
	if _ = json.Unmarshal(w.Body.Bytes(), &answer); len(answer.Handles) != 1 {
		s.t.Fatalf("upload: %d %s", w.Code, w.Body)
	}
	return changed(values, "file", answer.Handles[0])
}

// wantStored checks how many comments and files are stored, including unused uploads.
func (s *ticketSite) wantStored(comments, fileCount int) {
	s.t.Helper()
	state, err := tickets.Ref("1").Snapshot(s.t.Context(), s.rt)
	mustWork(s.t, err)
	var rows int
	mustWork(s.t, s.db.QueryRow("SELECT count(*) FROM memos").Scan(&rows))
	found, _ := filepath.Glob(filepath.Join(s.files, "*", "*"))
	if got := rows + len(state.Comments); got != comments || len(found) != fileCount {
		s.t.Errorf("%d comments and %d files are stored, want %d and %d", got, len(found), comments, fileCount)
	}
}

// wantAnswer checks the status of an answer and a part of its body.
func wantAnswer(t *testing.T, what string, w *httptest.ResponseRecorder, status int, part string) {
	t.Helper()
	if w.Code != status || !strings.Contains(w.Body.String(), part) {
		t.Errorf("%s: got %d %.400s, want %d with %s", what, w.Code, w.Body, status, cmp.Or(part, "any body"))
	}
}

// as returns the headers of the library's script in the session of a user.
func as(user, session string) header { return with(asScript, "X-User", user, "X-Session", session) }

// withoutScript returns the headers that a browser without JavaScript sends instead.
func withoutScript(h header) header { return with(h, "Lockstep-Action", "", "Lockstep-Page", "") }
