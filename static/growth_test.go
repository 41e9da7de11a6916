package static_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

type numberedNote struct {
	Number int
	Text   string
}

var (
	// growingNotes has the notes of a desk. The first one has a word for each tick.
	growingNotes = actors.Shared(desks, "growing", func(d desk) []numberedNote {
		notes := []numberedNote{{0, strings.Repeat("A long answer. ", 100) + strings.Repeat("Größe 🙂 ", d.Ticks) + strconv.Itoa(d.Ticks)}}
		for i, text := range d.Notes {
			notes = append(notes, numberedNote{i + 1, text})
		}
		return notes
	})
	growingList = views.List("growing", growingNotes, func(n numberedNote) string { return strconv.Itoa(n.Number) },
		func() templ.Component {
			return parts(`<ul>`, templ.GetChildren, `</ul>`)
		},
		func(n numberedNote) templ.Component { return parts(`<li>`, templ.EscapeString(n.Text), `</li>`) })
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
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		p.BeforeEveryPage(recordReceived)
		for _, polls := range []bool{false, true} {
			s := newSite(t, within(views.Object(desks.Ref("a")), growingList))
			tick := func() {
				p.WaitFor(fmt.Sprintf(`document.querySelector("li").textContent.endsWith("🙂 %d")`, s.tick("a")))
			}
			s.tick("a")
			if polls {
				p.Goto(s.url + "/plain")
				p.Eval(`sessionStorage["lockstep:poll"] = Date.now() + 1e9`, nil)
			}
			p.Goto(s.url)
			connected(p)
			for range 3 {
				tick()
			}
			p.Eval(`received.length = 0`, nil)
			for i := range 3 {
				if _, err := addNote.Ask(t.Context(), s.rt, desks.Ref("a"), note{Text: fmt.Sprint("Note ", i)}); err != nil {
					t.Fatal(err)
				}
				tick()
			}
			wantJS(t, p, `document.querySelector("ul").textContent`,
				strings.Repeat("A long answer. ", 100)+strings.Repeat("Größe 🙂 ", 7)+"7Note 0Note 1Note 2")
			wantJS(t, p, `received.some(text => text.includes('"pause"'))`, strconv.FormatBool(polls))
			wantJS(t, p, `received.filter(text => text.includes("A long answer")).length`, "0")
			p.Quiet()
		}
	})
}

func TestPageSubscribesAgainIfTheDifferenceOfAnItemDoesNotFit(t *testing.T) {
	p := inChromium(t)
	for _, difference := range []string{`{"k":"a","p":[1,0,30,"wrong"]}`, `{"k":"other","p":[1,0,30]}`} {
		a := showAnswer(t, p, "", "one")
		a.change("two")
		a.st.answerWith(func(h heard) []frame {
			return []frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "3", F: []fragment{{"k", "3", `<ul data-ls="k" data-ls-list="3">` + li("a", "three") + `</ul>`}}}}
		})
		a.st.sendText(`["k","3","3",` + difference + `]`)
		p.WaitText("ul", "three")
	}
}
