package web_test

import (
	"errors"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// voucherCode has a reason for visitors for the text "old", and one for programmers for any other.
type voucherCode struct{}

func (*voucherCode) UnmarshalText(text []byte) error {
	if string(text) == "old" {
		return actors.Reject("expired", "It has expired.")
	}
	return errors.New("voucher: invalid UUID length")
}

type wish struct {
	Item    string       `json:"item"`
	Voucher *voucherCode `json:"voucher"`
}

func (w wish) Validate(p *actors.Problems) {
	p.Check("item", w.Item == "", "unknown", "We have no "+w.Item+".")
}

var (
	wishForm = views.DefineForm[wish]("wish")
	errands  = actors.Define("errand", func() Room { return Room{} })
	errand   = actors.Workflow[bool, int](errands, "run")
)

func init() {
	errand.Handle(func(_ *Room, run *actors.Run[Room], waits bool) (int, error) {
		if waits {
			return 0, run.Sleep("wait", time.Hour)
		}
		return 0, nil
	})
}

func inGerman(catalog map[string]string) func(*web.Config) {
	return func(c *web.Config) {
		c.Language = func(*http.Request) string { return "de" }
		c.Translate = func(_, text string) string { return catalog[text] }
	}
}

func TestTextOfAUserInAnErrorStaysText(t *testing.T) {
	live := newLive(t, runtimetest.Open(t, errands).Runtime, inGerman(map[string]string{
		"Item": "Artikel", "Voucher": "Gutschein", "It has expired.": "Er ist abgelaufen.", "We have no tea.": "{label}: Tee ist aus.",
	}))
	h := web.Handle(live, wishForm, func(http.ResponseWriter, *http.Request, wish) (int, error) { return 0, nil }, stay)
	for entries, want := range map[string]string{
		"item=" + url.QueryEscape("{label} {example} {type} %s $&"): "We have no {label} {example} {type} %s $&.",

		"item=tea":    "Artikel: Tee ist aus.",
		"{example}=1": "„{example}“ ist kein Feld dieses Formulars.",
		"Continue=1":  "„Continue“ ist kein Feld dieses Formulars.",
		"voucher=old": "„Gutschein“ ist ungültig: Er ist abgelaufen.",
		"voucher=x":   "„Gutschein“ ist ungültig.",
	} {
		if got := replyOf(t, body(post(t, h, "/", entries, asScript))).Error.Message; got != want {
			t.Errorf("%s: %q, want %q", entries, got, want)
		}
	}
}

func TestRejectionsOfTheRuntimeAreTranslated(t *testing.T) {
	rt := runtimetest.Open(t, errands).Runtime
	target := func(r *http.Request) (actors.Ref[Room], error) { return errands.Ref(r.URL.Path[1:]), nil }
	h := web.Action(newLive(t, rt, inGerman(nil)), errand, target, stay)
	for waits, want := range map[string]string{"true": "Dieser Vorgang läuft bereits.", "false": "Dieser Vorgang ist bereits beendet und kann nicht erneut gestartet werden."} {
		post(t, h, "/"+waits, "value="+waits, asScript)
		if got := replyOf(t, body(post(t, h, "/"+waits, "value="+waits, asScript))).Error; got.Code != "workflow_exists" || got.Message != want {
			t.Errorf("a second start gets %+v, want %q", got, want)
		}
	}
}

func TestNameOfAStatusIsTranslated(t *testing.T) {
	live := newLive(t, runtimetest.Open(t, errands).Runtime, inGerman(nil))
	page := live.Page(func(*http.Request) (templ.Component, error) { return nil, web.Fail(http.StatusNotFound, "no_item", "") })
	if got := body(get(t, page, "/", nil)); !strings.Contains(got, "<h1>Nicht gefunden</h1>") {
		t.Errorf("the page is %s", got)
	}
}
