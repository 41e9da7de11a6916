package web_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

var (
	// Essay has the number in the middle of a long text. Its neighbors share their first UTF-16 code unit with the next number's.
	Essay = views.Component1("essay", N, func(n int) templ.Component {
		lines := strings.Repeat("<i>Größe 🙂 𝒳</i>", 50)
		return markup("<article>", lines, "<b>", string(rune('😀'+n)), n, "</b>", lines, "</article>")
	})

	// Fragile cannot be rendered while isBroken is set.
	Fragile = views.Component1("fragile", N, func(n int) templ.Component {
		return templ.ComponentFunc(func(_ context.Context, w io.Writer) error {
			if isBroken.Load() {
				return errors.New("broken on purpose")
			}
			_, err := fmt.Fprintf(w, "<h1>%d</h1>", n)
			return err
		})
	})
	isBroken atomic.Bool

	// Split has a root that the parser closes before its content.
	Split = views.Component1("split", N, func(n int) templ.Component { return markup("<p><div>", n, "</div></p>") })
)

const (
	// recordPage notes the frames of sockets and each status of a scope. A test can set tamper to change what the client receives.
	// The page asks for no compression, so that all frames are text.
	recordPage = `window.sent = []; window.received = []; window.statuses = []; window.tamper = (text) => text
		addEventListener("lockstep:status", (e) => e.target === document || statuses.push(e.detail.status), true)
		window.WebSocket = class extends WebSocket {
			send(text) { sent.push(text); super.send(text.replace(',"deflate":true', "")) }
			set onmessage(receive) { super.onmessage = ({ data }) => { received.push(data); receive({ data: tamper(data) }) } }
		}`
	usePolls     = `sessionStorage.setItem("lockstep:poll", Date.now() + 600000)`
	countPolls   = `performance.getEntriesByType("resource").filter((r) => r.name.endsWith("/poll")).length`
	subscribes   = `sent.filter((text) => text.includes('"sub"')).length`
	differences  = `received.filter((text) => text[0] === "[")`
	noNotice     = `!document.querySelector(".ls-notice p")`
	behindNotice = "A part of this page is out of date.Reload"
	isBehind     = `document.querySelector("[data-ls-scope]").dataset.lsStatus === "behind"`
)

// openRecorded opens a page and waits until the client has loaded what applies differences.
func openRecorded(t *testing.T, b *chromiumtest.Browser, url, script string) *chromiumtest.Page {
	t.Helper()
	p := b.Visitor(t)
	p.BeforeEveryPage(recordPage + ";" + script)
	p.Goto(url)
	p.WaitFor(allConnected)
	return p
}

// openRoom opens a page with these parts.
func openRoom(t *testing.T, parts ...any) (*runtime.Runtime, *chromiumtest.Page) {
	t.Helper()
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, Rooms).Runtime
	for _, id := range []string{"1", "2"} { // a page subscribes again when its actor is created
		for _, by := range []int{1, -1} {
			if _, err := Knock.Ask(t.Context(), rt, Rooms.Ref(id), by); err != nil {
				t.Fatal(err)
			}
		}
	}
	live := newLive(t, rt)
	return rt, openRecorded(t, b, serve(t, live, site(live, parts...)).URL, "")
}

// waitEssay waits until each essay of the page shows the number n between its whole texts.
func waitEssay(p *chromiumtest.Page, n int) {
	lines := strings.Repeat("Größe 🙂 𝒳", 50)
	p.WaitFor(fmt.Sprintf(`[...document.querySelectorAll("article")].every((e) => e.textContent === "%s%c%d%[1]s")`, lines, '😀'+n, n))
}

func TestC9_BrowserAppliesDifferences(t *testing.T) {
	rt, p := openRoom(t, room("1", Essay), room("1", "<hr>", Essay))
	for n := 1; n <= 12; n++ {
		knock(t, rt, "1")
		waitEssay(p, n)
		if n == 6 {
			p.Eval(`document.querySelector("article").remove()`, nil) // the other scope still needs the text
		}
	}
	if got := p.String(`[` + differences + `.filter((text) => text.length < 100).length, ` + subscribes + `]`); got != "11,1" {
		t.Errorf("short differences and subscribes: %s, want 11,1", got)
	}
	p.Quiet()
}

func TestC9_SettingsTurnOffCompressionAndDifferences(t *testing.T) {
	for want, cfg := range map[string]web.Config{
		"compressed,difference": {},
		"whole,difference":      {DisableCompression: true},
		"compressed,compressed": {DisableDifferences: true},
	} {
		b, rt := chromiumtest.Open(t), runtimetest.Open(t, Rooms).Runtime
		knock(t, rt, "1")
		live := newLive(t, rt, func(c *web.Config) {
			c.DisableCompression, c.DisableDifferences = cfg.DisableCompression, cfg.DisableDifferences
		})
		p := openRecorded(t, b, serve(t, live, site(live, room("1", Essay))).URL, `delete WebSocket.prototype.send`) // so it asks for compression
		for n := 2; n <= 3; n++ {
			knock(t, rt, "1")
			waitEssay(p, n)
		}
		const kinds = `received.flatMap((m) => m.byteLength ? "compressed" : m[0] === "[" ? "difference" : JSON.parse(m).t === "f" ? "whole" : []).join()`
		if got := p.String(kinds); got != want {
			t.Errorf("the two updates are %s, want %s", got, want)
		}
	}
}

func TestC9_BadDifferenceRepairsItself(t *testing.T) {
	for name, tamper := range map[string]string{
		"wrong piece": `(text) => text[0] === "[" ? text.replace(/]$/, ',"<hr>"]') : text`,
		"no base":     `(text) => text.startsWith('{"t":"f"') ? '{"t":"pong"}' : text`,
	} {
		t.Run(name, func(t *testing.T) {
			rt, p := openRoom(t, room("1", Essay))
			p.Eval(`void (tamper = `+tamper+`)`, nil)
			knock(t, rt, "1")
			p.WaitFor(`received.some((text) => text.startsWith('{"t":"f"'))`)
			knock(t, rt, "1")
			waitEssay(p, 2)
			p.Eval(`void (tamper = (text) => text)`, nil)
			for n := 3; n <= 4; n++ {
				knock(t, rt, "1")
				waitEssay(p, n)
			}
			p.WaitFor(allConnected)
			if got := p.String(`[` + differences + `.length, ` + subscribes + `]`); got != "2,2" {
				t.Errorf("differences and subscribes: %s, want 2,2", got)
			}
			p.Quiet()
		})
	}
}

// unreadable returns states that cannot be decoded while isSet is true, as after a deploy that lacks a migration.
type unreadable struct {
	*runtime.Runtime
	isSet atomic.Bool
}

func (u *unreadable) Snapshots(ctx context.Context, of []actors.Address) ([]actors.Snapshot, error) {
	all, err := u.Runtime.Snapshots(ctx, of)
	for i := range all {
		if u.isSet.Load() {
			all[i].State = json.RawMessage(`{"n":"text"}`)
		}
	}
	return all, err
}

func TestC1_PageShowsItsNoticeWhileARenderFails(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := runtimetest.Open(t, Rooms).Runtime
	live := newLive(t, rt)
	srv := serve(t, live, site(live, room("1", Fragile)))
	socket, poll := openRecorded(t, b, srv.URL, ""), openRecorded(t, b, srv.URL, usePolls)
	isBroken.Store(true)
	defer isBroken.Store(false)
	knock(t, rt, "1")
	socket.WaitText(".ls-notice", behindNotice)
	poll.WaitText(".ls-notice", behindNotice)
	poll.WaitFor(countPolls + " > " + poll.String(countPolls))
	isBroken.Store(false)
	for _, p := range []*chromiumtest.Page{socket, poll} {
		p.WaitText("h1", "1")
		p.WaitFor(allConnected + " && " + noNotice)
		// The page subscribes again when its actor is created, and shows that as an interruption if it takes a second.
		if got := p.String(`statuses.filter((s) => s !== "reconnecting")`); got != "connecting,connected,behind,connected" {
			t.Errorf("the scope was %s", got)
		}
	}
}

func TestC1_PageShowsItsNoticeIfTheStateCannotBeDecoded(t *testing.T) {
	b := chromiumtest.Open(t)
	rt := &unreadable{Runtime: runtimetest.Open(t, Rooms).Runtime}
	live := newLive(t, rt)
	srv := serve(t, live, site(live, room("1", Fragile)))
	p := b.Visitor(t)
	p.BeforeEveryPage(`window.WebSocket = class extends WebSocket { send(text) { window.resume = () => super.send(text) } }`)
	p.Goto(srv.URL)
	p.WaitFor(`window.resume`)
	rt.isSet.Store(true)
	knock(t, rt.Runtime, "1")
	p.Eval(`delete WebSocket.prototype.send; resume()`, nil)
	p.WaitText(".ls-notice", behindNotice)
	p.WaitFor(isBehind)
	rt.isSet.Store(false)
	knock(t, rt.Runtime, "1")
	p.WaitText("h1", "2")
	p.WaitFor(allConnected + " && " + noNotice)
}

func TestC1_UpdateThatThrowsIsRepairedOrShown(t *testing.T) {
	rt, p := openRoom(t, room("1", Essay), room("2", Fragile))
	p.Eval(`window.failures = 1
		const { set } = Object.getOwnPropertyDescriptor(Element.prototype, "innerHTML")
		void Object.defineProperty(HTMLTemplateElement.prototype, "innerHTML", { set(html) {
			if (String(html).includes("<article") && failures-- > 0) throw new Error("broken on purpose")
			set.call(this, html)
		} })`, nil)
	knock(t, rt, "1")
	waitEssay(p, 1)
	p.WaitFor(allConnected + " && " + noNotice)

	p.Eval(`failures = 1000`, nil)
	knock(t, rt, "1")
	p.WaitText(".ls-notice", behindNotice)
	knock(t, rt, "1")
	p.WaitFor(`failures === 997`)
	knock(t, rt, "2")
	p.WaitText("h1", "1")
	if got := p.String(`[` + isBehind + `, failures, ` + subscribes + `]`); got != "true,997,3" {
		t.Errorf("behind, failures left and subscribes: %s, want true,997,3", got)
	}

	p.Eval(`failures = 0`, nil)
	knock(t, rt, "1")
	waitEssay(p, 4)
	p.WaitFor(allConnected + " && " + noNotice)
}

func TestC1_TargetThatTheParserHasMovedShowsTheNotice(t *testing.T) {
	for name, content := range map[string][]any{
		"out of its scope": {"<p><div>", views.Value(N), "</div></p>"},
		"out of its root":  {Split},
	} {
		t.Run(name, func(t *testing.T) {
			rt, p := openRoom(t, room("1", content...), room("2", Fragile))
			knock(t, rt, "1")
			p.WaitText(".ls-notice", behindNotice)
			before, frames := p.String(subscribes), p.String(`received.length`)
			knock(t, rt, "1")
			p.WaitFor(`received.length > ` + frames)
			knock(t, rt, "2")
			p.WaitText("h1", "1")
			if got := p.String(subscribes); got != before || !p.Bool(isBehind) {
				t.Errorf("%s subscribes after %s, and the statuses were %s", got, before, p.String("statuses"))
			}
		})
	}
}
