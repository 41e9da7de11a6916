package connection_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// protocolLists has what the client does after each reason and close code.
func protocolLists(t *testing.T) (lists struct {
	Reasons []struct {
		Reason string
		Client string // denied, gone, limit (denied, and asks again after a minute), again, page (loads a fresh copy of the page)
	}
	Closes []struct {
		Code websocket.StatusCode
		Page string // the status
	}
}) {
	t.Helper()
	text, err := os.ReadFile(fixture.WireTestdata + "protocol.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &lists); err != nil {
		t.Fatal(err)
	}
	return lists
}

// goldenScope is the scope that the golden frames are about.
func goldenScope(inner string) string {
	return `<div data-ls-scope="0a1b2c3d.TOKEN" data-ls-instance="0198c1d2" data-ls-revision="41" data-ls-version="VERSION41">` + inner + `</div>`
}

func TestClientSendsTheGoldenFrames(t *testing.T) {
	st := fixture.NewStub(t, goldenScope(`<b data-ls="count">1</b>`)+
		`<div data-ls-scope="0a1b2c3d.OTHER" data-ls-instance="other" data-ls-revision="7" data-ls-version="VERSION7"></div>`)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.S == "s1" {
			return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "0198c1d2", R: "41", V: "VERSION41", F: []fixture.Fragment{}}}
		}
		return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "other", R: "7", V: "VERSION7", F: []fixture.Fragment{}}}
	})
	p := st.Visit()
	st.SendText(fixture.Golden(t, "server-f")) // the first scope does not show a version any more
	p.WaitText("b", "3")
	st.CloseAll(1012, "10")
	st.AwaitText(fixture.Golden(t, "client-sub-two"))
	fixture.Connected(p)
	st.SendText(fixture.Golden(t, "server-ping"))
	st.AwaitText(fixture.Golden(t, "client-pong"))
	p.Eval(`document.dispatchEvent(new Event("visibilitychange"))`, nil)
	st.AwaitText(fixture.Golden(t, "client-ping"))
	st.SendText(fixture.Golden(t, "server-pong"))
	p.Eval(`document.querySelector("[data-ls-scope]").remove()`, nil)
	st.AwaitText(fixture.Golden(t, "client-unsub"))

	st.Set(func(st *fixture.Stub) { st.Body = goldenScope(`<b data-ls="count">1</b>`) })
	p.Goto(st.URL)
	st.AwaitText(fixture.Golden(t, "client-sub"))
	p.Quiet()
}

func TestClientAppliesTheGoldenFrames(t *testing.T) {
	st := fixture.NewStub(t, goldenScope(`<b data-ls="count">1</b><ul data-ls="items"></ul>`))
	st.AnswerWith(func(fixture.Heard) []fixture.Frame { return nil })
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	st.AwaitSubs(1)
	for _, c := range []struct{ name, want string }{
		{"ok-equal", "1 "}, {"ok", "2 & \u2028 123"}, {"f", "3 123"}, {"l", "3 new & first3changed"}, {"ok-absent", "0 new & first3changed"},
	} {
		later := strings.TrimSuffix(fixture.Golden(t, "server-"+c.name), "}") + `,"later":{"x":[1]}}` // with a field of a later version
		st.SendText(later)
		fixture.Connected(p) // the first frame changes no text
		p.WaitFor(fmt.Sprintf(`document.querySelector("b").textContent + " " + document.querySelector("ul").textContent === %q`, c.want))
		if got := p.String(fixture.ScopeStatuses); got != "connected" {
			t.Errorf("after %s the scope is %s", c.name, got)
		}
	}
	if got := p.String(`document.querySelector("[data-ls-scope]").dataset.lsScope + " " + document.querySelector("ul").dataset.lsList`); got != "0a1b2c3d.FRESH LIST2" {
		t.Errorf("token and version of the list: %s", got)
	}
	if n := st.Count("sub"); n != 1 {
		t.Errorf("%d subscribes, want 1", n)
	}
	p.Quiet()
}

func TestR14_ClientReactsToEachReason(t *testing.T) {
	for _, r := range protocolLists(t).Reasons {
		t.Run(r.Reason, func(t *testing.T) {
			st := fixture.NewStub(t, goldenScope(`<b data-ls="count">1</b>`))
			st.AnswerWith(func(fixture.Heard) []fixture.Frame { return nil })
			p := chromiumtest.Open(t).Visitor(t)
			p.BeforeEveryPage(fixture.Impatient + `; (real => window.setTimeout = (f, ms) => real(f, ms === 60000 ? 300 : ms))(setTimeout)`)
			p.Goto(st.URL)
			st.AwaitSubs(1)
			st.SendText(fixture.Golden(t, "server-no-"+r.Reason))
			status, asks, loads := r.Client, 1, 1
			switch r.Client {
			case "limit":
				status, asks = "behind", 2
			case "page":
				status, asks, loads = "connecting", 2, 2
			case "again":
				status, asks = "connecting", 2
			}
			p.WaitFor(fixture.ScopeStatuses + ` === "` + status + `"`)
			st.AwaitSubs(asks)
			p.Eval(`new Promise(r => setTimeout(r, 400))`, nil) // for one more subscribe
			if got := st.Count("sub"); got != asks || st.Visits() != loads {
				t.Errorf("%d subscribes and %d loads of the page, want %d and %d", got, st.Visits(), asks, loads)
			}
			p.Quiet()
		})
	}
}

func TestR14_ClientReactsToEachCloseCode(t *testing.T) {
	for _, c := range protocolLists(t).Closes {
		t.Run(fmt.Sprint(c.Code), func(t *testing.T) {
			st := fixture.NewStub(t, goldenScope(`<b data-ls="count">1</b>`))
			st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
				return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "0198c1d2", R: "41", V: "VERSION41", F: []fixture.Fragment{}}}
			})
			p := st.Visit()
			if c.Page == "outdated" {
				p.Eval(`Math.random = () => 0.99`, nil) // the reload comes later
				st.CloseAll(c.Code, "lockstep.v9")
				p.WaitFor(outdated)
				return
			}
			st.Set(func(st *fixture.Stub) { st.Shut = true })
			st.CloseAll(c.Code, "1")
			p.WaitFor(`document.documentElement.dataset.lsStatus === "` + c.Page + `"`)
			st.Set(func(st *fixture.Stub) { st.Shut = false })
			fixture.Connected(p)
		})
	}
}
