package connection_test

import (
	"bytes"
	"compress/flate"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// ledger returns a text with a line for each number below n.
func ledger(n, ticks int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "Größe 🙂 \"%d\" of %d. ", i*i, ticks)
	}
	return b.String()
}

func ledgerView(id string, lines int) *views.Component {
	return views.Component1(id, fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<p id="`, id, `">`, ledger(lines, d.Ticks), `</p>`)
	})
}

// The long ledger is too long for differences, so each of its updates is compressed.
var shortLedger, mediumLedger, longLedger = ledgerView("short", 1), ledgerView("medium", 100), ledgerView("long", 12_000)

// recordSizes lists the sockets of a page, each with the total sizes of its binary and text messages.
const recordSizes = `window.sockets = []
	window.WebSocket = class extends WebSocket {
		binary = 0
		text = 0
		constructor(...args) {
			super(...args)
			sockets.push(this)
			this.addEventListener("message", ({data}) => typeof data === "string" ? this.text += data.length : this.binary += data.byteLength)
		}
	}`

func TestC9_BrowserInflatesUpdatesAndAnswers(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), mediumLedger, shortLedger, `<div hidden>`, longLedger, `</div>`))
		wantLedgers := func(ticks int) {
			t.Helper()
			for id, lines := range map[string]int{"short": 1, "medium": 100, "long": 12_000} {
				text := `document.getElementById("` + id + `").textContent`
				p.WaitFor(fmt.Sprintf(`%s.endsWith(" of %d. ")`, text, ticks))
				if p.String(text) != ledger(lines, ticks) {
					t.Errorf("after %d ticks, the %s ledger has another text", ticks, id)
				}
			}
			var got struct{ Binary, Text int }
			p.Eval(`(({binary, text}) => ({binary, text}))(sockets.at(-1))`, &got)
			if got.Binary == 0 || got.Binary > len(ledger(12_000, ticks))/3 || got.Text > 3000 {
				t.Errorf("for tick %d, the page has received %+v bytes", ticks, got)
			}
			p.Eval(`void Object.assign(sockets.at(-1), {binary: 0, text: 0})`, nil)
		}
		s.Tick("a")
		p.BeforeEveryPage(recordSizes)
		p.Goto(s.URL)
		fixture.Connected(p)
		for range 3 {
			wantLedgers(s.Tick("a"))
		}
		// The page misses a commit, because it drops the messages of its socket.
		p.Eval(`window.muted = sockets.at(-1); muted.onmessage = null`, nil)
		ticks := s.Tick("a")
		p.Eval(`muted.close()`, nil)
		wantLedgers(ticks)
		fixture.Connected(p)
		p.Quiet()
	})
}

// sendBinary sends a binary message to all clients.
func sendBinary(st *fixture.Stub, data []byte) {
	for _, c := range st.Open() {
		if err := c.Write(st.T.Context(), websocket.MessageBinary, data); err != nil {
			st.T.Error(err)
		}
	}
}

// compressedUpdate returns the compressed "f" frame that makes the target k show a revision.
func compressedUpdate(revision int) []byte {
	var stream bytes.Buffer
	w, _ := flate.NewWriter(&stream, flate.BestSpeed) // the level is valid
	_, _ = fmt.Fprintf(w, `{"t":"f","i":"A","r":"%[1]d","k":"k","h":"<b data-ls=\"k\">%[1]d</b>"}`, revision)
	_ = w.Close() // a bytes.Buffer accepts everything
	return stream.Bytes()
}

// holdInflation keeps the text of each compressed message back until the test calls its function in held.
const holdInflation = `window.held = []; window.shown = []
	addEventListener("lockstep:update", e => shown.push(e.detail.revision))
	const text = Response.prototype.text
	Response.prototype.text = async function () {
		const value = await text.call(this)
		await new Promise(resolve => held[JSON.parse(value).r] = resolve)
		return value
	}`

func TestC9_FramesAndTheCloseWaitForACompressedFrame(t *testing.T) {
	p := fixture.InChromium(t)
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p.BeforeEveryPage(recordSizes + ";" + holdInflation)
	p.Goto(st.URL)
	fixture.Connected(p)
	for revision := 2; revision <= 5; revision += 2 {
		sendBinary(st, compressedUpdate(revision))
		next := strconv.Itoa(revision + 1)
		st.Live("A", next, "k", `<b data-ls="k">`+next+`</b>`)
	}
	st.CloseAll(1012, "10")
	p.WaitFor(`!!held[2] && !!held[4] && sockets[0].readyState === WebSocket.CLOSED`)
	p.Eval(`held[4](); new Promise(resolve => setTimeout(resolve))`, nil)
	fixture.WantJS(t, p, `shown.join()`, "")
	p.Eval(`held[2]()`, nil)
	st.AwaitSubs(2)
	fixture.WantJS(t, p, `shown.join()`, "2,3,4,5")
	p.Quiet()
}

func TestC9_PageThatCannotInflateReconnectsWithoutCompression(t *testing.T) {
	whole := compressedUpdate(2)
	for name, c := range map[string]struct {
		script string
		data   []byte
	}{
		"the stream is cut off":      {"", whole[:len(whole)/2]},
		"the browser cannot inflate": {"delete window.DecompressionStream", whole},
	} {
		t.Run(name, func(t *testing.T) {
			p := fixture.InChromium(t)
			st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
			p.BeforeEveryPage(`window.errors = []; window.reportError = error => errors.push(error);` + c.script)
			p.Goto(st.URL)
			fixture.Connected(p)
			st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
				return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "2", F: []fixture.Fragment{{K: "k", R: "2", H: `<b data-ls="k">2</b>`}}}}
			})
			sendBinary(st, c.data)
			p.WaitText("b", "2")
			fixture.WantJS(t, p, `errors.length`, "1")
			st.Set(func(st *fixture.Stub) {
				if last := st.Texts[len(st.Texts)-1]; !strings.HasSuffix(last, `"deflate":false}`) {
					t.Errorf("the page has subscribed again with %s", last)
				}
			})
		})
	}
}

// The client is built for ES2022, which Safari 16.3 and Firefox 112 run. Neither has DecompressionStream.
func TestC9_BrowserWithoutDecompressionStreamDoesNotAskForCompression(t *testing.T) {
	p := fixture.InChromium(t)
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="k">1</b>`))
	p.BeforeEveryPage(`delete window.DecompressionStream`)
	p.Goto(st.URL)
	fixture.Connected(p)
	st.Set(func(st *fixture.Stub) {
		if all := strings.Join(st.Texts, "\n"); strings.Contains(all, `"deflate":true`) {
			t.Errorf("the page has sent %s", all)
		}
	})
}

func TestWebKitMakesALimitedNumberOfDecompressionStreams(t *testing.T) {
	fixture.InWebKit(t, func(t *testing.T, p fixture.Window) {
		s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), `<div hidden>`, longLedger, `</div>`))
		wantUpdate := func(isCompressed string) {
			t.Helper()
			p.WaitFor(fmt.Sprintf(`long.textContent.endsWith(" of %d. ")`, s.Tick("a")))
			fixture.WantJS(t, p, `[sockets.length, sockets[0].binary > 0]`, "1,"+isCompressed)
		}
		p.BeforeEveryPage(recordSizes)
		p.Goto(s.URL)
		fixture.Connected(p)
		wantUpdate("true")
		p.Eval(`{
			sockets[0].addEventListener("message", ({data}) => window.isAnswered ||= JSON.parse(data).t === "ok")
			const pong = new Uint8Array([1, 12, 0, 243, 255, ...new TextEncoder().encode('{"t":"pong"}')]).buffer // one stored block
			for (let i = 0; i < 100; i++) sockets[0].onmessage({data: pong})
			sockets[0].binary = 0
		}`, nil)
		p.WaitFor(`window.isAnswered`)
		wantUpdate("false")
	})
}
