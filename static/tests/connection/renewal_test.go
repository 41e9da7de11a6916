package connection_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestR42_StaleScopesAreTakenFromOneFreshCopyOfThePage(t *testing.T) {
	page := func(key string) string {
		named := func(i, inner string) string { return fixture.Scope(key+i, "9", inner) }
		body := named("A", `<b data-ls="a">`+key+`</b><p>static `+key+`</p><input id="i">`) + named("B", `<b data-ls="b">`+key+`</b>`)
		if key == "old" {
			return body + named("C", `<b data-ls="c">only in the first copy</b>`)
		}
		return named("D", `<i data-ls="d">only in the second copy</i>`) + body
	}
	st := fixture.NewStub(t, page("old"))
	p := st.Visit()
	p.Type("#i", "draft")
	st.AnswerWith(fixture.Stale)
	st.Set(func(st *fixture.Stub) { st.Body = page("new") })
	st.CloseAll(1012, "20")
	p.WaitFor(fixture.ScopeStatuses + ` === "connected,connected,gone"`)
	if got := p.String(`[...document.querySelectorAll("b, [data-ls-scope] p")].map(e => e.textContent)`); got != "new,static new,new,only in the first copy" {
		t.Errorf("shows %s", got)
	}
	if got := p.String(`i.value + (document.activeElement === i)`); got != "drafttrue" {
		t.Errorf("the field: %s", got)
	}
	if n := st.Visits(); n != 2 {
		t.Errorf("the page was loaded %d times, want 2", n)
	}
	if subs, frames := st.Count("sub"), st.Subscribes(); subs != 8 || frames != 3 {
		t.Errorf("%d subscribes in %d frames, want 3, 3 and 2 in 3 frames", subs, frames)
	}
	p.Quiet()
}

// A server without configured keys has a new key after each restart.
func TestR42_PageSurvivesSeveralChangesOfTheKey(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("key1", "1", `<b data-ls="a">1</b>`))
	p := st.Visit()
	for _, key := range []string{"key2", "key3"} {
		st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
			if !strings.HasPrefix(h.Token, key) {
				return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "stale"}}
			}
			return []fixture.Frame{fixture.OK(h)}
		})
		st.Set(func(st *fixture.Stub) { st.Body = fixture.Scope(key, "1", `<b data-ls="a">`+key+`</b>`) })
		st.CloseAll(1012, "10")
		p.WaitText("b", key)
		fixture.Connected(p)
	}
	p.Quiet()
}

func TestR42_PageReloadsIfADeployHasNarrowedAnObject(t *testing.T) {
	const count = `<b data-ls="a">1</b>`
	st := fixture.NewStub(t, `<meta name="lockstep-build" content="old">`+fixture.Scope("old", "1", `<nav>`+count+`</nav><h1>old</h1>`))
	p := st.Visit()
	p.Eval(`Math.random = () => 0.02; 0`, nil) // shortens the wait before the reload
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if strings.HasPrefix(h.Token, "old") {
			return fixture.Stale(h)
		}
		return []fixture.Frame{fixture.OK(h)}
	})
	st.Set(func(st *fixture.Stub) {
		st.Body = `<meta name="lockstep-build" content="new"><nav>` + fixture.Scope("new", "1", count) + `</nav><h1>new</h1>`
	})
	st.CloseAll(1012, "10")
	p.WaitText("h1", "new")
}

// A redirect leads to another page, for example to the sign-in page.
func TestR42_FreshCopyOfThePageIsNotLoadedThroughARedirect(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("old", "1", `<b data-ls="a">1</b>`))
	gets := 0
	st.Mux.HandleFunc("GET /page", func(w http.ResponseWriter, r *http.Request) {
		if gets++; gets == 1 {
			st.WritePage(w, http.StatusOK)
			return
		}
		http.Redirect(w, r, "/", http.StatusSeeOther)
	})
	st.AnswerWith(fixture.Stale)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL + "/page")
	p.WaitFor(fixture.ScopeStatuses + ` === "denied"`)
	if gets != 2 || st.Count("sub") != 1 {
		t.Errorf("%d gets, %d subscribes, want 2 and 1", gets, st.Count("sub"))
	}
}

func TestR41_ScopeWhoseFreshTokenIsStaleTooIsGone(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("old", "1", `<b data-ls="a">1</b>`))
	st.AnswerWith(fixture.Stale)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	p.WaitFor(fixture.ScopeStatuses + ` === "gone"`)
	if subs, loads := st.Count("sub"), st.Visits(); subs != 6 || loads != 4 {
		t.Errorf("%d subscribes and %d loads, want 6 and 4", subs, loads)
	}
	p.Quiet()
}

// If the user signs in or out while a page connects, its connection can have the old cookie, and the fresh copy the new one.
func TestPageConnectsAgainIfItsFreshCopyIsForAnotherUser(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("old A", "1", `<b data-ls="a">1</b>`)+fixture.Scope("old B", "1", `<b data-ls="b">1</b>`))
	loads := 0
	st.Mux.HandleFunc("GET /page", func(w http.ResponseWriter, r *http.Request) {
		loads++
		st.WritePage(w, http.StatusOK)
		st.Set(func(st *fixture.Stub) {
			st.Body = fixture.Scope("new A", "2", `<b data-ls="a">2</b>`) + fixture.Scope("new B", "2", `<b data-ls="b">2</b>`)
		})
	})
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		if h.Num == 1 {
			return []fixture.Frame{{T: "no", N: h.N, S: h.S, Reason: "stale"}}
		}
		return fixture.Stale(h)
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL + "/page")
	p.WaitFor(fixture.ScopeStatuses + ` === "connected,connected"`)
	if connections := st.Sockets(); connections != 2 || loads != 2 {
		t.Errorf("%d connections and %d loads, want 2 and 2", connections, loads)
	}
	p.Quiet()
}

// A server that restarts answers 502 for a moment.
func TestFreshCopyOfThePageIsLoadedAgainAfterAnError(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("old", "1", `<b data-ls="a">1</b>`))
	gets := 0
	st.Mux.HandleFunc("GET /page", func(w http.ResponseWriter, r *http.Request) {
		if gets++; gets == 2 {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		st.WritePage(w, http.StatusOK)
		st.Set(func(st *fixture.Stub) { st.Body = fixture.Scope("new", "2", `<b data-ls="a">2</b>`) })
	})
	st.AnswerWith(fixture.Stale)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL + "/page")
	p.WaitText("b", "2")
	fixture.Connected(p)
	if gets != 3 {
		t.Errorf("%d gets, want 3", gets)
	}
	p.Quiet()
}

// The page has no timers during the renewal, like a hidden tab whose browser delays them.
func TestPageOpensItsNextSocketBeforeTheOldOneCloses(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<b data-ls="a">1</b>`))
	p := st.Visit()
	old := st.Open()[0]
	p.Eval(`window.events = []; addEventListener("lockstep:status", e => events.push(e.detail.status), true); window.setTimeout = () => 0`, nil)
	st.Write(old, fixture.Frame{T: "renew"})
	st.Await("the answer to renew", func() bool { return st.Count("renew") > 0 })
	if open, subs := len(st.Open()), st.Count("sub"); open != 2 || subs != 1 {
		t.Fatalf("%d sockets are open and have got %d subscribes, want 2 and 1", open, subs)
	}
	st.Write(old, fixture.Frame{T: "f", I: "A", R: "2", K: "a", H: `<b data-ls="a">2</b>`})
	p.WaitText("b", "2")

	first := st.All("sub")[0]
	st.Write(old, fixture.Frame{T: "ok", N: first.N, S: first.S, I: "A", R: "2", V: "A@2", F: []fixture.Fragment{}})
	_ = old.Close(1012, "1") // the subscribe below shows whether that has worked
	st.Await("a subscribe on the next socket", func() bool { return st.Count("sub") == 2 })
	if next := st.All("sub")[1]; next.Num != 2 || next.V != "A@2" {
		t.Errorf("socket %d has got the version %q, want socket 2 and A@2", next.Num, next.V)
	}
	st.Live("A", "3", "a", `<b data-ls="a">3</b>`)
	p.WaitText("b", "3")
	if events := p.String(`events.join()`); events != "" || st.Sockets() != 2 {
		t.Errorf("the page has announced %q, and has opened %d sockets", events, st.Sockets())
	}
	p.Quiet()
}
