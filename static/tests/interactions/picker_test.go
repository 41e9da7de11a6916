package interactions_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const (
	guestSearch  = "[data-ls-picker] [type=search]"
	guestStatus  = "[data-ls-picker] [role=status]"
	checkedBoxes = `[...document.querySelectorAll("[name=guests]:checked")].map(box => box.value).sort().join()`
)

func (s quoteSite) wantGuests(want string) {
	s.T.Helper()
	if got := strings.Join(s.book().Quote.Guests, " "); got != want {
		s.T.Errorf("the stored guests are %q, want %q", got, want)
	}
}

func TestPickerIsUsedWithTheKeyboard(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/guests")
		for _, id := range []string{"4711", "4712"} {
			pasteOver(p, guestSearch, "r "+id)
			p.WaitFor(`document.querySelector("[data-ls-match]")?.value === "` + id + `"`)
			p.Keys("\r")
		}
		pasteOver(p, guestSearch, "nobody")
		p.WaitText(guestStatus, "No results.")
		p.Keys("\r")
		p.Eval(`quote.noValidate = true`, nil)
		p.Click("#save")
		fixture.WantJS(t, p, checkedBoxes+` + (quote.ariaBusy ?? "") + outcomes`, "4711,4712")
		pasteOver(p, guestSearch, " ")
		p.Keys("\r")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantGuests("4711 4712")
	})
}

func TestPickerKeepsABoxThatWasCheckedDuringASearch(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/guests")
		rendered, release := s.holdRendering()
		pasteOver(p, guestSearch, "4711")
		rendered()
		p.Click("[name=guests][value='2']")
		release()
		p.WaitText(guestStatus, "Results: 1")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantGuests("2")
	})
}

func TestTwoUsersOfAPickerHaveNoConflict(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/guests")
		s.change(func(b *quoteBook) { b.Quote.Guests = []string{"1", "40", "50"} })
		fixture.EditSite(s).Load(p, "/guests")
		p.Click("[name=guests][value='1']")
		p.Click("[name=guests][value='2']")
		s.change(func(b *quoteBook) { b.Quote.Guests = []string{"1", "40", "60"} })
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantGuests("40 60 2")
		p.WaitFor(checkedBoxes + ` === "2,40,60"`)
	})
}

func TestPickerRemembersAnEnterBeforeItsResults(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/guests")
		rendered, release := s.holdRendering()
		pasteOver(p, guestSearch, "4711")
		p.Keys("\r")
		rendered()
		p.Click("#save")
		fixture.WantJS(t, p, `document.activeElement.type + (quote.ariaBusy ?? "") + outcomes`, "search")
		release()
		p.WaitFor(checkedBoxes + ` === "4711"`)
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantGuests("4711")
	})
}
