package interactions_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestN6_EntriesOfANestedLazyObjectSurviveANewSession(t *testing.T) {
	s, p := newLazySite(t), fixture.InChromium(t)
	s.load(p, "/nested")
	p.WaitText("#inner-count", "0")
	fixture.Connected(p)
	p.Type("#inner [name=text]", "tea")
	p.Eval(`window.token = document.querySelector("[data-ls-scope]").dataset.lsScope`, nil)
	s.session.Add(1)
	if err := s.Live.Revoke(t.Context(), actors.Revocation{Principal: "ada"}); err != nil {
		t.Fatal(err)
	}
	p.WaitFor(`token !== document.querySelector("[data-ls-scope]").dataset.lsScope`)
	s.shelve("inner", "y")
	p.WaitText("#inner-count", "1")
	fixture.WantJS(t, p, `document.querySelector("#inner [name=text]").value`, "tea")
}

func TestN6_EntriesSurviveAFailedReadInARenewal(t *testing.T) {
	var isBroken atomic.Bool
	var renewals atomic.Int64
	query := livequery.New("draft", func(_ context.Context, isBroken *atomic.Bool, _ int) (int, error) {
		if isBroken.Load() {
			return 0, errors.New("division by zero")
		}
		return 1, nil
	}).Every(time.Second)
	field := views.Component1("field", query, func(int) templ.Component {
		return fixture.Parts(`<p><input id="note" aria-label="Note"></p>`)
	})
	rt := runtimetest.Open(t, lazyShelves).Runtime
	if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: &isBroken}); err != nil {
		t.Fatal(err)
	}
	breakFirstRenewal := func(ctx context.Context) templ.Component {
		isBroken.Store(ctx.Value(guestKey{}) == "guest=bob" && renewals.Add(1) == 1)
		return fixture.Parts()
	}
	content := fixture.Within(views.Object(lazyShelves.Ref("a")), breakFirstRenewal, guestOfShelf, fixture.Within(views.LazyObject(query.With(1)), field))
	p := renewGuestOn(t, rt, content, func(p fixture.Window) { p.Type("#note", "tea") })
	fixture.WantJS(t, p, `document.querySelector("#note").value`, "tea")
}

func TestN6_ParentDoesNotCopyContentFromAPausedPart(t *testing.T) {
	count := views.Component1("paused_count", shelved, func(n int) templ.Component { return fixture.Parts(`<i>`, n, `</i>`) })
	part := fixture.Within(views.LazyObject(lazyShelves.Ref("b")), count)
	parent := views.Component1("paused_parent", shelved, func(n int) templ.Component {
		return fixture.Parts(`<div id="live"><b>`, n, `</b>`, part, `</div>`)
	}).PerViewer()
	p, rt := fixture.InChromium(t), runtimetest.Open(t, lazyShelves).Runtime
	p.Goto(guestSite(t, rt, fixture.Parts(`<div id="paused">`, part, `</div>`, fixture.Within(views.Object(lazyShelves.Ref("a")), parent))))
	p.WaitText("#paused i", "0")
	p.WaitText("#live i", "0")
	// Both parts have the same revision and different HTML, as after a change of rights.
	p.Eval(`document.querySelector("#paused").dataset.lsPaused = ""; document.querySelector("#paused i").textContent = "withdrawn"`, nil)
	if _, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref("a"), lazyNote{"x"}); err != nil {
		t.Fatal(err)
	}
	p.WaitText("#live b", "1")
	fixture.WantJS(t, p, `document.querySelector("#live i").textContent`, "0")
}

// renewGuest gives a polling page another session, and waits until it follows shelf "a" with that.
func renewGuest(t *testing.T, content templ.Component, before func(p fixture.Window)) fixture.Window {
	return renewGuestOn(t, runtimetest.Open(t, lazyShelves).Runtime, content, before)
}

func renewGuestOn(t *testing.T, rt *runtime.Runtime, content templ.Component, before func(p fixture.Window)) fixture.Window {
	p := fixture.InChromium(t)
	p.BeforeEveryPage(`document.cookie ||= "guest=ada"; sessionStorage["lockstep:poll"] = Date.now() + 1e9`)
	url := guestSite(t, rt, content)
	p.Goto(url + "/?first") // sets the cookie
	p.Goto(url)
	p.WaitText("#guest", "guest=ada 0")
	fixture.Connected(p)
	before(p)
	p.Eval(`document.cookie = "guest=bob"`, nil)
	if _, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref("a"), lazyNote{"x"}); err != nil {
		t.Fatal(err)
	}
	p.WaitText("#guest", "guest=bob 1")
	fixture.Connected(p)
	return p
}

var shelfObjects = map[string]templ.Component{"Object": views.Object(lazyShelves.Ref("a")), "LazyObject": views.LazyObject(lazyShelves.Ref("a"))}

func TestN6_RenewalForAnotherGuestShowsNothingOfTheEarlierOne(t *testing.T) {
	owner := func(ctx context.Context) templ.Component {
		return fixture.Parts(`<h2>`, ctx.Value(guestKey{}), `</h2>`)
	}
	field := views.Component1("renewed_field", shelved, func(int) templ.Component { return fixture.Parts(`<p><input id="note" aria-label="Note"></p>`) })
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, fixture.Within(object, owner, guestOfShelf, field), func(p fixture.Window) { p.Type("#note", "tea") })
			fixture.WantJS(t, p, `document.querySelector("h2").textContent`, "guest=bob")
		})
	}
}

func TestN6_EntriesOfAnObjectInALazyOneSurviveARenewal(t *testing.T) {
	row := views.Component1("renewed_row", shelved, func(int) templ.Component {
		return fixture.Parts(`<div>`, fixture.Within(views.Object(lazyShelves.Ref("b")), views.Value(shelved), `<input id="note" aria-label="Note">`), `</div>`)
	}).PerViewer()
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, fixture.Within(object, guestOfShelf, row), func(p fixture.Window) { p.Type("#note", "tea") })
			fixture.WantJS(t, p, `document.querySelector("#note").value`, "tea")
		})
	}
}

func TestN6_EntriesOfAnEditorInALazyObjectSurviveARenewal(t *testing.T) {
	editor := views.Component1("renewed_editor", shelved, func(int) templ.Component {
		return fixture.Parts(`<form><div id="note" contenteditable role="textbox" aria-label="Note"></div></form>`)
	})
	for name, object := range shelfObjects {
		t.Run(name, func(t *testing.T) {
			p := renewGuest(t, fixture.Within(object, guestOfShelf, editor), func(p fixture.Window) { p.Type("#note", "tea") })
			fixture.WantJS(t, p, `document.querySelector("#note").textContent`, "tea")
		})
	}
}
