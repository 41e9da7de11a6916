package web_test

import (
	"context"
	"crypto/rand"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type queuedMemo struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

var queuedMemoForm = views.DefineForm[queuedMemo]("queued_memo")

// queuePage shows a form whose hidden id comes from a function.
func queuePage(id func() string) web.PageFunc {
	fields := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		var b strings.Builder
		b.WriteString(`<input type="hidden"`)
		_ = templruntime.RenderAttributes(ctx, &b, io.Discard, "input", views.Field(ctx, "id", id()))
		b.WriteString(`><input`)
		_ = templruntime.RenderAttributes(ctx, &b, io.Discard, "input", views.Field(ctx, "text", ""))
		_, err := io.WriteString(w, b.String()+">")
		return err
	})
	return func(*http.Request) (templ.Component, error) {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return queuedMemoForm.Form("/queue").Render(templ.WithChildren(ctx, fields), w)
		}), nil
	}
}

func TestS46_AnswerPutsNoEntryIntoTheFormOfAnotherRecord(t *testing.T) {
	fixed := func(id string) func() string { return func() string { return id } }
	refuse := func(http.ResponseWriter, *http.Request, queuedMemo) (int, error) {
		return 0, actors.Reject("closed", "Too late.")
	}
	for name, c := range map[string]struct {
		sent    string
		given   func() string
		isOther bool
	}{
		"another record":           {"1", fixed("2"), true},
		"the same record":          {"1", fixed("1"), false},
		"the page has no id":       {"1", fixed(""), false},
		"the page has the id 0":    {"1", fixed("0"), false},
		"a new record":             {"", fixed("2"), false},
		"a new id in each request": {"1", rand.Text, false},
	} {
		t.Run(name, func(t *testing.T) {
			s, page, mux := newClubSite(t, stay), queuePage(c.given), http.NewServeMux()
			mux.Handle("GET /queue", s.live.Page(page))
			mux.Handle("POST /queue", web.Handle(s.live, queuedMemoForm, refuse, web.Answer{Stay: true, Again: page}))
			s.Handler = identify(s.live.Middleware(mux))
			entries := s.hidden("/queue", nil) + "text=Call+Ada&id=" + c.sent
			for _, h := range []header{nil, asScript} {
				got := body(post(t, s, "/queue", entries, h))
				if strings.Contains(got, "Call Ada") == c.isOther || !strings.Contains(got, "Too late.") {
					t.Errorf("the refusal for %v: %s", h, got)
				}
				w := post(t, s, "/queue", entries+"&ls:render=text", h)
				if (w.Code == http.StatusConflict) != c.isOther || strings.Contains(body(w), "Call Ada") == c.isOther {
					t.Errorf("rendered again for %v: %d %s", h, w.Code, body(w))
				}
			}
			if log := s.log.String(); strings.Contains(log, "WARN") || strings.Contains(log, "ERROR") {
				t.Errorf("log: %s", log)
			}
		})
	}
}
