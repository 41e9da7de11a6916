package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file tests that drafts end with their user's own sign-out, and with no other end of a session (S47).

const hasPrivateDraft = storedDrafts + `.includes("Private")`

// openAsAda opens a page with a memo and the button #out, which signs out.
func openAsAda(t *testing.T, p fixture.Window) *memoSite {
	s := openMemoSite(t, p, always(memoWith(), `<form method="post" action="/sign-out"><button id="out">Sign out</button></form>`))
	p.Goto(s.URL + "/thanks") // Firefox does not wait for a load of the address that it shows
	s.signInAda()
	s.load(p, "/")
	return s
}

func (s *memoSite) signInAda() { s.Set(func() { s.User = "ada" }) }

func (s *memoSite) load(p fixture.Window, address string) {
	p.Goto(s.URL + address)
	fixture.Connected(p)
}

func signOut(p fixture.Window) {
	p.Click("#out")
	p.WaitText("h1", "/thanks")
}

func TestS47_OwnSignOutDeletesDraftsAndLaterOnesAreKept(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		s := openAsAda(t, p)
		for range 2 { // the browser's first sign-out, and a later one
			p.Type("#text", "Private, of an earlier page")
			s.follow("#away", "/away")
			s.load(p, "/?other")
			fixture.WantJS(t, p, hasPrivateDraft, "true")
			p.Type("#text", "Private, of the last page")
			signOut(p)
			fixture.WantJS(t, p, hasPrivateDraft, "false")
			s.signInAda()
			s.load(p, "/")
		}
		p.Type("#text", "Call Ben")
		s.follow("#away", "/away")
		s.back("/")
		fixture.WaitJS(p, `text.value`, "Call Ben")
	})
}

func TestS47_OwnSignOutDeletesTheDraftsOfOtherTabs(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAsAda(t, p)
	open, elsewhere := p.Tab(), p.Tab()
	for _, tab := range []fixture.Window{open, elsewhere} {
		s.load(tab, "/")
		tab.Type("#text", "Private, of an earlier page")
		tab.Click("#away")
		tab.WaitText("h1", "/away")
		s.load(tab, "/?other")
		tab.Type("#text", "Private, of the last page")
		fixture.WantJS(t, tab, hasPrivateDraft, "true")
	}
	elsewhere.Goto("about:blank") // no script of the site runs there, as in a closed tab

	signOut(p)
	open.WaitFor("!" + hasPrivateDraft)
	for _, tab := range []fixture.Window{open, elsewhere} {
		tab.Goto(s.URL + "/thanks")
		fixture.WaitJS(tab, hasPrivateDraft, "false")
	}
}

func TestS47_PageThatItsUserReturnsToKeepsDraftsAgain(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAsAda(t, p)
	p.Type("#text", "Call Ben")
	other := p.Tab()
	s.load(other, "/")
	signOut(other)
	const check = `dispatchEvent(new Event("focus")), document.documentElement.hasAttribute("data-ls-withdrawn")`
	p.WaitFor("(" + check + ")")
	s.signInAda()
	p.WaitFor("!(" + check + ")")

	s.follow("#away", "/away")
	s.back("/")
	fixture.WaitJS(p, `text.value`, "Call Ben")
}

func TestS47_ExpiredSessionKeepsDraftsAlsoAfterAnEarlierSignOut(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		s := openAsAda(t, p)
		signOut(p)
		s.signInAda()
		s.load(p, "/")
		p.Type("#text", "Private")
		s.follow("#away", "/away")

		s.Set(func() { s.User = "" })
		p.Goto(s.URL + "/thanks")
		fixture.WantJS(t, p, hasPrivateDraft, "true")
		s.signInAda()
		s.back("/away")
		s.back("/")
		fixture.WaitJS(p, `text.value`, "Private")
	})
}

func TestS47_ExpiredSessionKeepsDraftsAfterTheSignOutOfAnotherUser(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAsAda(t, p)
	p.Type("#text", "Private")
	s.follow("#away", "/away")
	p.Goto("about:blank")

	other := p.Tab()
	s.Set(func() { s.User = "ben" })
	s.load(other, "/")
	signOut(other)

	s.signInAda()
	p.Goto(s.URL + "/thanks")
	p.Goto(s.URL + "/away") // the client has run by now
	fixture.WantJS(t, p, hasPrivateDraft, "true")
	s.load(other, "/")
	signOut(other)
	p.WaitFor("!" + hasPrivateDraft)
}
