package updates_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// Only the named items are touched, and the user's focus and entries stay, also in items that move or change.
func TestChangeOfAListKeepsFocusAndEntries(t *testing.T) {
	row := func(key, word string) string {
		return fmt.Sprintf(`<tr data-ls-item="%s"><td>%s</td><td><form action="/x"><input name="qty" value="1"><button>Go</button></form></td></tr>`, key, word)
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<table><tbody data-ls="k" data-ls-list="1">`+row("a", "one")+row("b", "two")+row("c", "three")+`</tbody></table>`)+fixture.FenceScope)
	p := st.Visit()
	p.Eval(`window.nodes = [...document.querySelectorAll("tr")]`, nil)
	p.Type("[data-ls-item=b] input", "42")
	p.Eval(`nodes[1].querySelector("input").setSelectionRange(1, 2); nodes[0].querySelector("input").value = "draft"`, nil)
	st.Patch("1", "2", []string{"c"},
		fixture.Change{K: "b", A: new(""), H: row("b", "TWO")},
		fixture.Change{K: "d", A: new("b"), H: row("d", "four")})
	p.WaitText(`[data-ls-item=d] td`, "four")
	state := `[...document.querySelectorAll("tbody tr")].map(r => r.cells[0].textContent + r.querySelector("input").value).join() + " " +
		[nodes[1].querySelector("input") === document.activeElement, document.activeElement.selectionStart, nodes[0].isConnected, nodes[1].isConnected, nodes[2].isConnected]`
	if got, want := p.String(state), "TWO142,four1,onedraft true,1,true,true,false"; got != want {
		t.Errorf("after the patch: %s, want %s", got, want)
	}
	fixture.Watch(p, "tbody")
	st.Patch("2", "3", nil, fixture.Change{K: "d", H: row("d", "FOUR")})
	p.WaitText(`[data-ls-item=d] td`, "FOUR")
	if got := fixture.Changes(p); got != "before-update, update, characterData #text, attributes data-ls-list" {
		t.Errorf("changes = %s", got)
	}
	st.Patch("2", "3", nil, fixture.Change{K: "d", H: row("d", "late")}) // the same revision again
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("after a repeated change: %s", got)
	}
	p.Eval(`nodes[1].querySelector("input").focus()`, nil)
	st.Patch("3", "4", []string{"b"})
	st.Fence(p)
	if got := p.String(`document.activeElement.localName`); got != "tbody" {
		t.Errorf("the focus of a removed item is on %s, want the list", got)
	}
	if n := st.Count("sub"); n != 2 {
		t.Errorf("%d subscribes, want 2: the page could apply every change", n)
	}
	p.Quiet()
}

func TestPageSubscribesAgainIfAChangeDoesNotFitItsList(t *testing.T) {
	list := func(version string, items ...string) string {
		return `<ul data-ls="k" data-ls-list="` + version + `">` + strings.Join(items, "") + `</ul>`
	}
	for name, spoil := range map[string]func(*fixture.Stub, *chromiumtest.Page){
		"base": func(st *fixture.Stub, p *chromiumtest.Page) {
			st.Patch("2", "3", nil, fixture.Change{K: "a", H: fixture.ListItem("a", "wrong")})
		},
		"gone": func(st *fixture.Stub, p *chromiumtest.Page) {
			st.Patch("1", "3", []string{"z"}, fixture.Change{K: "a", H: fixture.ListItem("a", "wrong")})
		},
		"unknown": func(st *fixture.Stub, p *chromiumtest.Page) {
			st.Patch("1", "3", nil, fixture.Change{K: "z", A: new("y"), H: fixture.ListItem("z", "wrong")})
		},
		"removed": func(st *fixture.Stub, p *chromiumtest.Page) {
			p.Eval(`document.querySelector("[data-ls-item=b]").remove()`, nil)
			st.Patch("1", "3", nil, fixture.Change{K: "b", H: fixture.ListItem("b", "wrong")})
		},
	} {
		t.Run(name, func(t *testing.T) {
			st := fixture.NewStub(t, fixture.Scope("A", "1", list("1", fixture.ListItem("a", "1"), fixture.ListItem("b", "1")))+fixture.FenceScope)
			st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
				if h.I == "" && strings.HasPrefix(h.Token, "A") && !h.First {
					return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "3", F: []fixture.Fragment{{K: "k", R: "3", H: list("3", fixture.ListItem("b", "3"), fixture.ListItem("a", "3"))}}}}
				}
				return []fixture.Frame{fixture.OK(h)}
			})
			p := st.Visit()
			if sub := st.All("sub")[0]; !sub.Lists {
				t.Errorf("%+v does not ask for changes of lists", sub.Frame)
			}
			spoil(st, p)
			p.WaitText("ul", "33")
			st.Patch("3", "4", nil, fixture.Change{K: "a", H: fixture.ListItem("a", "4")})
			p.WaitText("ul", "34")
			if n := st.Count("sub"); n != 3 {
				t.Errorf("%d subscribes, want one more than the two scopes'", n)
			}
			p.Quiet()
		})
	}
}

// If several changes come during a press, the page asks for the whole list afterwards.
func TestR56_ChangeOfAListWaitsForAPress(t *testing.T) {
	button := func(word string) string { return fixture.ListItem("a", `<button>press</button><u>`+word+`</u>`) }
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<ul data-ls="k" data-ls-list="1">`+button("1")+`</ul>`)+fixture.FenceScope)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if strings.HasPrefix(h.Token, "A") && !h.First {
			return []fixture.Frame{{T: "ok", N: h.N, S: h.S, I: "A", R: "4", F: []fixture.Fragment{{K: "k", R: "4", H: `<ul data-ls="k" data-ls-list="4">` + button("4") + `</ul>`}}}}
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	p := st.Visit()
	p.Eval(`window.clicks = 0; addEventListener("click", () => clicks++)`, nil)
	for _, rounds := range [][]string{{"2"}, {"3", "4"}} {
		before := p.Text("u")
		p.Press("button")
		for _, r := range rounds {
			b := fmt.Sprint(r[0] - '1')
			st.Patch(b, r, nil, fixture.Change{K: "a", H: button(r)})
		}
		st.Fence(p)
		if got := p.Text("u"); got != before {
			t.Fatalf("updated to %s in the middle of a press", got)
		}
		p.Release("button")
		p.WaitText("u", rounds[len(rounds)-1])
	}
	if got := p.String("clicks"); got != "2" {
		t.Errorf("%s clicks of 2 arrived", got)
	}
	p.Quiet()
}

func TestListEqualsTheServersAfterRandomChanges(t *testing.T) {
	rnd := rand.New(rand.NewPCG(seedtest.Seed(t), 1))
	text := func(key string, r int) string { return fixture.ListItem(key, fmt.Sprint(key, " at ", r)) }
	var order []string
	shown := map[string]string{}
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<ul data-ls="k" data-ls-list="1"></ul>`)+fixture.FenceScope)
	p := st.Visit()
	order, shown["i0"] = []string{"i0"}, text("i0", 2)
	st.Patch("1", "2", nil, fixture.Change{K: "i0", A: new(""), H: shown["i0"]})
	p.WaitText("ul", "i0 at 2")
	for r := 3; r < 80; r++ {
		var gone []string
		var d []fixture.Change
		for i := len(order) - 1; i >= 0; i-- {
			if rnd.IntN(6) == 0 {
				gone = append(gone, order[i])
				delete(shown, order[i])
				order = append(order[:i:i], order[i+1:]...)
			}
		}
		for range rnd.IntN(4) {
			key, after := fmt.Sprint("i", rnd.IntN(12)), ""
			rest := order[:0:0]
			for _, other := range order {
				if other != key {
					rest = append(rest, other)
				}
			}
			at := rnd.IntN(len(rest) + 1)
			if at > 0 {
				after = rest[at-1]
			}
			c := fixture.Change{K: key, A: new(after)}
			if shown[key] == "" || rnd.IntN(2) == 0 {
				shown[key] = text(key, r)
				c.H = shown[key]
			}
			order = append(rest[:at:at], append([]string{key}, rest[at:]...)...)
			d = append(d, c)
		}
		gone = keepGone(gone, d)
		st.Patch(fmt.Sprint(r-1), fmt.Sprint(r), gone, d...)
	}
	st.Fence(p)
	var want strings.Builder
	for _, key := range order {
		want.WriteString(shown[key])
	}
	if got := p.String(`document.querySelector("ul").innerHTML`); got != want.String() {
		t.Errorf("the list is\n%s\nwant\n%s", got, want.String())
	}
	if n := st.Count("sub"); n != 2 {
		t.Errorf("%d subscribes, want 2", n)
	}
	p.Quiet()
}

// keepGone removes items that return in the same change, which a server never sends.
func keepGone(gone []string, d []fixture.Change) []string {
	kept := []string{}
	for _, key := range gone {
		back := false
		for _, c := range d {
			back = back || c.K == key
		}
		if !back {
			kept = append(kept, key)
		}
	}
	return kept
}

// Scripts get each value once, also if a parent's HTML brings it.
func TestScriptsGetEachValueOfDataOnce(t *testing.T) {
	data := func(doc string) string { return `<template data-ls="k" data-ls-data="chart">` + doc + `</template>` }
	st := fixture.NewStub(t, fixture.Scope("A", "1", data(`{"n":1,"text":"\u003cb\u003e"}`)+`<div data-ls="p"><template data-ls="q" data-ls-data="inner">[1]</template></div>`)+fixture.FenceScope)
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`window.events = []
		document.addEventListener("lockstep:data", e => events.push([e.detail.name, JSON.stringify(e.detail.value), e.detail.revision].join(" ")))`)
	p.Goto(st.URL)
	p.WaitFor(`events.join("; ") === 'chart {"n":1,"text":"<b>"} 1; inner [1] 1'`)
	fixture.Connected(p)
	st.Live("A", "2", "k", data(`{"n":2}`))
	st.Live("A", "2", "k", data(`{"n":2}`)) // the same frame
	st.Live("A", "3", "k", data(`{"n":2}`)) // the same value
	st.Live("A", "1", "k", data(`{"n":1}`)) // a late one
	st.Live("A", "4", "p", `<div data-ls="p"><template data-ls="q" data-ls-data="inner">[2]</template></div>`)
	st.Live("A", "5", "k", `<template data-ls="k"></template>`)
	st.Live("A", "6", "k", data(`{"n":6}`))
	st.Fence(p)
	if got, want := p.String(`events.slice(2).join("; ")`), `chart {"n":2} 2; inner [2] 4; chart {"n":6} 6`; got != want {
		t.Errorf("events: %s, want %s", got, want)
	}
	p.Quiet()
}
