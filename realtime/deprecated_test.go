//nolint:staticcheck // These tests use deprecated names on purpose.
package realtime_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

func TestSubscribeWithOneTokenIsAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := open(t, newTestApp())
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		token := h.token("alice", "session-alice", cart("a"), tN)
		p.send(wire.Command{Type: "sub", Number: 1, Scope: "s", Token: token, First: true, Instance: "x", Revision: "7"})
		settle()
		if got := p.received("ok"); len(got) != 1 || got[0].Scope != "s" || len(got[0].Fragments) != 1 {
			t.Errorf("got %+v, want one answer with the HTML of the target", got)
		}
	})
}

// The client of 4177aaa reloads its page after the close code for another version.
func TestPageOfTheFirstReleaseIsToldToReload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := open(t, newTestApp()).browse("alice")
		p.sendText(`{"t":"sub","n":1,"s":"s1","token":"0123abcd.c2lnbmVk","more":[],"first":true,"lists":true}`)
		settle()
		if got := p.closeCode(); got != wire.CloseVersion {
			t.Errorf("closed with %d, want %d", got, wire.CloseVersion)
		}
	})
}

func TestRefreshMergesTheTokensOfOneViewerAndActor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTestApp()
		h := open(t, w)
		refresh := func(origin string, tokens ...string) (status int, answer map[string]string) {
			r := httptest.NewRequest(http.MethodPost, "http://shop.example/refresh",
				strings.NewReader(string(must(json.Marshal(map[string]any{"tokens": tokens})))))
			r.Header = http.Header{"X-User": {"alice"}, "X-Session": {"s"}, "Origin": {origin}, "Content-Type": {"application/json"}}
			recorded := httptest.NewRecorder()
			signedIn(h.hub.RefreshHandler()).ServeHTTP(recorded, r)
			_ = json.Unmarshal(recorded.Body.Bytes(), &answer) // the answer to a foreign origin is text
			return recorded.Code, answer
		}
		const own = "http://shop.example"
		one, two := h.token("alice", "s", cart("a"), tN), h.token("alice", "s", cart("a"), tN, tM)
		time.Sleep(time.Hour)
		_, answer := refresh(own, one, two)
		if got, err := h.sealer.Open(answer["token"]); err != nil || got.Actor != cart("a") || len(got.Targets) != 2 || time.Since(got.Issued) > time.Minute {
			t.Errorf("got %+v and %v, want a new token with two targets", got, err)
		}
		if status, answer := refresh("http://other.example", one); status != http.StatusForbidden || answer != nil {
			t.Errorf("a foreign origin got %d and %v", status, answer)
		}
		w.with(func() { w.allow = func(context.Context, actors.Request) error { return actors.ErrUnauthorized } })
		for want, tokens := range map[wire.Reason][]string{
			wire.BadRequest: nil,
			wire.BadToken:   {one, h.token("alice", "s", cart("b"), tN)},
			wire.Expired:    {one, h.token("bob", "s", cart("a"), tN)},
			wire.Unknown:    {h.token("alice", "s", cart("a"), wire.Target{Component: "renamed"})},
			wire.Denied:     {one},
		} {
			if status, answer := refresh(own, tokens...); status != http.StatusForbidden || answer["reason"] != string(want) {
				t.Errorf("got %d and %v, want the reason %q", status, answer, want)
			}
		}
	})
}
