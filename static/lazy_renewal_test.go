package static_test

import (
	"context"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
)

func TestN6_EntriesOfANestedLazyObjectSurviveANewSession(t *testing.T) {
	s, p := newLazySite(t), inChromium(t)
	s.load(p, "/nested")
	p.WaitText("#inner-count", "0")
	connected(p)
	p.Type("#inner [name=text]", "tea")
	p.Eval(`window.token = document.querySelector("[data-ls-scope]").dataset.lsScope`, nil)
	s.session.Add(1)
	if err := s.live.Revoke(t.Context(), actors.Revocation{Principal: "ada"}); err != nil {
		t.Fatal(err)
	}
	p.WaitFor(`token !== document.querySelector("[data-ls-scope]").dataset.lsScope`)
	s.shelve("inner", "y")
	p.WaitText("#inner-count", "1")
	wantJS(t, p, `document.querySelector("#inner [name=text]").value`, "tea")
}

// renewGuest gives a polling page another session, and waits until it follows shelf "a" with that.
func renewGuest(t *testing.T, content templ.Component, before func(p window)) window {
	p, rt := inChromium(t), runtimetest.Open(t, lazyShelves).Runtime
	p.BeforeEveryPage(`document.cookie ||= "guest=ada"; sessionStorage["lockstep:poll"] = Date.now() + 1e9`)
	url := guestSite(t, rt, content)
	p.Goto(url + "/?first") // sets the cookie
	p.Goto(url)
	p.WaitText("#guest", "guest=ada 0")
	connected(p)
	before(p)
	p.Eval(`document.cookie = "guest=bob"`, nil)
	if _, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref("a"), lazyNote{"x"}); err != nil {
		t.Fatal(err)
	}
	p.WaitText("#guest", "guest=bob 1")
	connected(p)
	return p
}

var shelfObjects = map[string]templ.Component{"Object": views.Object(lazyShelves.Ref("a")), "LazyObject": views.LazyObject(lazyShelves.Ref("a"))}

func TestN6_RenewalForAnotherGuestShowsNothingOfTheEarlierOne(t *testing.T) {
	owner := func(ctx context.Context) templ.Component { return parts(`<h2>`, ctx.Value(guestKey{}), `</h2>`) }
	field := views.Component1("renewed_field", shelved, func(int) templ.Component { return parts(`<p><input id="note" aria-label="Note"></p>`) })
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, within(object, owner, guestOfShelf, field), func(p window) { p.Type("#note", "tea") })
			wantJS(t, p, `document.querySelector("h2").textContent`, "guest=bob")
		})
	}
}

func TestN6_EntriesOfAnObjectInALazyOneSurviveARenewal(t *testing.T) {
	row := views.Component1("renewed_row", shelved, func(int) templ.Component {
		return parts(`<div>`, within(views.Object(lazyShelves.Ref("b")), views.Value(shelved), `<input id="note" aria-label="Note">`), `</div>`)
	}).PerViewer()
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, within(object, guestOfShelf, row), func(p window) { p.Type("#note", "tea") })
			wantJS(t, p, `document.querySelector("#note").value`, "tea")
		})
	}
}

func TestN6_EntriesOfAnEditorInALazyObjectSurviveARenewal(t *testing.T) {
	editor := views.Component1("renewed_editor", shelved, func(int) templ.Component {
		return parts(`<form><div id="note" contenteditable role="textbox" aria-label="Note"></div></form>`)
	})
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, within(object, guestOfShelf, editor), func(p window) { p.Type("#note", "tea") })
			wantJS(t, p, `document.querySelector("#note").textContent`, "tea")
		})
	}
}
