package web_test

import (
	"database/sql"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

type signedRemark struct {
	Text   string `json:"text"`
	Author string `json:"author" form:"server"`
	Pinned bool   `json:"pinned" form:"server"` // no fill function sets it
	Hash   string `json:"-"`
}

var (
	guestbooks    = actors.Define("guestbook", func() Room { return Room{} })
	signGuestbook = actors.Message[signedRemark, signedRemark](guestbooks, "sign")
	remarkForm    = views.DefineForm[signedRemark]("signed_remark")
)

func init() {
	signGuestbook.Handle(func(_ *Room, _ *actors.Turn[Room], in signedRemark) (signedRemark, error) { return in, nil })
}

// remarkHandlers returns a handler of each kind whose result is the input that it got.
func remarkHandlers(t *testing.T, log *lockedBuffer, fill func(*http.Request, *signedRemark) error) map[string]http.Handler {
	live := newLive(t, runtimetest.Open(t, guestbooks).Runtime, func(c *web.Config) { c.Logger = slog.New(slog.NewTextHandler(log, nil)) })
	target := func(*http.Request) (actors.Ref[Room], error) { return guestbooks.Ref("g"), nil }
	write := func(_ *http.Request, _ *sql.Tx, in signedRemark) (signedRemark, error) { return in, nil }
	handle := func(_ http.ResponseWriter, _ *http.Request, in signedRemark) (signedRemark, error) { return in, nil }
	answer := web.Answer{Stay: true, Editable: []string{"text"}}
	return map[string]http.Handler{
		"Action": identify(web.Action(live, signGuestbook, target, answer, fill)),
		"Write":  identify(web.Write(live, remarkForm, write, answer, fill)),
		"Handle": identify(web.Handle(live, remarkForm, handle, answer, fill)),
	}
}

func TestS40_OnlyAFillFunctionSetsAClosedField(t *testing.T) {
	var log lockedBuffer
	setAuthor := func(r *http.Request, in *signedRemark) error {
		in.Author = who(r).Principal
		return nil
	}
	asForm, asJSON := with(ada, "Accept", "application/json"), with(ada, "Content-Type", "application/json")
	const parts = "--b\r\nContent-Disposition: form-data; name=\"pinned\"\r\n\r\non\r\n--b--\r\n"
	for kind, h := range remarkHandlers(t, &log, setAuthor) {
		for _, tc := range []struct {
			entries string
			sender  header
			refused string
		}{
			{"text=hi", asForm, ""},
			{`{"text":"hi"}`, asJSON, ""},
			{`{"text":"hi","author":"","pinned":false}`, asJSON, ""},
			{"text=hi&author=bob&pinned=on", asForm, "author:invalid pinned:invalid"},
			{parts, with(asForm, "Content-Type", "multipart/form-data; boundary=b"), "pinned:invalid"},
			{`{"text":"hi","author":"bob","PINNED":true}`, asJSON, "PINNED:invalid author:invalid"},
		} {
			answer := body(post(t, h, "/", tc.entries, tc.sender))
			if tc.refused == "" && answer != `{"result":{"text":"hi","author":"ada","pinned":false}}`+"\n" {
				t.Errorf("%s, %s: %s", kind, tc.entries, answer)
			}
			if got := fieldCodes(replyOf(t, answer).Error.Fields); got != tc.refused {
				t.Errorf("%s, %s: refused for %q, want %q", kind, tc.entries, got, tc.refused)
			}
		}
	}
	if strings.Contains(log.String(), "JSON leaves it out") {
		t.Errorf("a field that nothing sets is logged: %s", log.String())
	}
}

func TestS40_FieldThatAnActionLosesIsLoggedOnce(t *testing.T) {
	var log lockedBuffer
	setHash := func(_ *http.Request, in *signedRemark) error {
		in.Hash = "secret"
		return nil
	}
	for kind, h := range remarkHandlers(t, &log, setHash) {
		before := len(log.String())
		post(t, h, "/", "text=one", ada)
		post(t, h, "/", "text=two", ada)
		logged := log.String()[before:]
		want := 0
		if kind == "Action" {
			want = 1
		}
		if strings.Count(logged, "field=signedRemark.Hash") != want || strings.Contains(logged, "secret") {
			t.Errorf("%s has logged %q, want the field %d times and never its value", kind, logged, want)
		}
	}
}
