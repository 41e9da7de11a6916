package connection_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

type numberedNote struct {
	Number int
	Text   string
}

var (
	// growingNotes has the notes of a desk. The first one has a word for each tick.
	growingNotes = actors.Shared(fixture.Desks, "growing", func(d fixture.Desk) []numberedNote {
		notes := []numberedNote{{0, strings.Repeat("A long answer. ", 100) + strings.Repeat("Größe 🙂 ", d.Ticks) + strconv.Itoa(d.Ticks)}}
		for i, text := range d.Notes {
			notes = append(notes, numberedNote{i + 1, text})
		}
		return notes
	})
	growingList = views.List("growing", growingNotes, func(n numberedNote) string { return strconv.Itoa(n.Number) },
		func() templ.Component {
			return fixture.Parts(`<ul>`, templ.GetChildren, `</ul>`)
		},
		func(n numberedNote) templ.Component {
			return fixture.Parts(`<li>`, templ.EscapeString(n.Text), `</li>`)
		})
)

// recordReceived lists the messages of sockets and the answers to polls in window.received. The page asks for no compression.
const recordReceived = `{
	window.received = []
	window.WebSocket = class extends WebSocket {
		constructor(...args) { super(...args); this.addEventListener("message", e => received.push(e.data)) }
		send(text) { super.send(text.replace(',"deflate":true', "")) }
	}
	const json = Response.prototype.json
	Response.prototype.json = async function () { const value = await json.call(this); received.push(JSON.stringify(value)); return value }
}`

func TestC9_BrowserAppliesDifferencesOfItems(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(recordReceived)
		for _, polls := range []bool{false, true} {
			s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), growingList))
			tick := func() {
				p.WaitFor(fmt.Sprintf(`document.querySelector("li").textContent.endsWith("🙂 %d")`, s.Tick("a")))
			}
			s.Tick("a")
			if polls {
				p.Goto(s.URL + "/plain")
				p.Eval(`sessionStorage["lockstep:poll"] = Date.now() + 1e9`, nil)
			}
			p.Goto(s.URL)
			fixture.Connected(p)
			for range 3 {
				tick()
			}
			p.Eval(`received.length = 0`, nil)
			for i := range 3 {
				if _, err := fixture.AddNote.Ask(t.Context(), s.Runtime, fixture.Desks.Ref("a"), fixture.Note{Text: fmt.Sprint("Note ", i)}); err != nil {
					t.Fatal(err)
				}
				tick()
			}
			fixture.WantJS(t, p, `document.querySelector("ul").textContent`,
				strings.Repeat("A long answer. ", 100)+strings.Repeat("Größe 🙂 ", 7)+"7Note 0Note 1Note 2")
			fixture.WantJS(t, p, `received.some(text => text.includes('"pause"'))`, strconv.FormatBool(polls))
			fixture.WantJS(t, p, `received.filter(text => text.includes("A long answer")).length`, "0")
			p.Quiet()
		}
	})
}

func TestPageSubscribesAgainIfTheDifferenceOfAnItemDoesNotFit(t *testing.T) {
	p := fixture.InChromium(t)
	for _, difference := range []string{`{"k":"a","p":[1,0,30,"wrong"]}`, `{"k":"other","p":[1,0,30]}`} {
		a := fixture.ShowAnswer(t, p, "", "one")
		a.Change("two")
		a.Stub.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "3", F: []fixture.Fragment{{K: "k", R: "3", H: `<ul data-ls="k" data-ls-list="3">` + fixture.ListItem("a", "three") + `</ul>`}}}}
		})
		a.Stub.SendText(`["k","3","3",` + difference + `]`)
		p.WaitText("ul", "three")
	}
}
