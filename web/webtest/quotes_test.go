package webtest_test

import (
	"strings"
	"testing"

	"github.com/a-h/templ"
)

func TestQuoteOutlastsTheSubmitOfAnotherForm(t *testing.T) {
	withCases(t, []remark{{ID: "1"}, {ID: "2"}}, func(s *caseSite) {
		s.form("1").Fill("text", "one")
		s.open(remark{ID: "2"})
		s.want("2", "", "", "You had entered: one")
		s.form("2").Fill("text", "two").Submit()
		if got := s.page.Flash(); !strings.Contains(got, "You had entered: one") {
			s.t.Errorf("after the next submit, the flash region has %q", got)
		}
	})
}

func TestQuoteIsInTheElementThatABrowserHas(t *testing.T) {
	withCases(t, []remark{{ID: "1"}}, func(s *caseSite) {
		s.form("1").Fill("text", "one")
		s.open(remark{ID: "2"})
		if box, flash := s.page.Find("lockstep-quotes p"), s.page.Find("[data-ls-flash] > p"); len(box) != 1 || len(flash) != 0 {
			s.t.Errorf("the page has %d quotes in the box and %d flash messages, want 1 and 0", len(box), len(flash))
		}
	})
}

func TestDraftOfANewRecordDoesNotReturnToAStoredOne(t *testing.T) {
	withCases(t, []remark{{}}, func(s *caseSite) {
		s.user = ""
		s.form("").Fill("text", "new").Submit()
		s.user = "ada"
		s.open(remark{ID: "3"})
		s.page.Goto("/")
		if got := s.form("3").Values().Get("text"); got != "" {
			s.t.Errorf("the form of case 3 has %q, which was entered for a new case", got)
		}
	})
}

func TestEntryDoesNotPassFromRecordZeroUnasked(t *testing.T) {
	withCases(t, []remark{{ID: "0"}}, func(s *caseSite) {
		s.form("0").Fill("text", "zero")
		s.open(remark{ID: "1"})
		s.want("0", "zero", formChanged, "")
	})
}

func TestFlashReturnsAMessageWithoutTheQuotesBesideIt(t *testing.T) {
	withCases(t, []remark{{ID: "1"}, {ID: "2"}}, func(s *caseSite) {
		s.form("1").Fill("text", "one")
		s.open(remark{ID: "2"})
		s.flash = "Saved."
		s.form("2").Fill("text", "two").Submit()
		s.want("2", "", "", "Saved.")
		wantText(s.t, "the quote", s.page.Text("lockstep-quotes p"), "You had entered: one")
		s.page.Equal()
	})
}

func TestPageWithoutFlashShowsQuotesUntilTheNextLoad(t *testing.T) {
	withCases(t, []remark{{ID: "1"}}, func(s *caseSite) {
		s.layout = func(forms templ.Component) templ.Component { return forms }
		s.page.Reload()
		s.form("1").Fill("text", "one")
		s.open(remark{ID: "2"})
		wantText(s.t, "the quote", s.page.Text("body > lockstep-quotes p"), "You had entered: one")
		s.page.Reload()
		s.page.WaitNone("lockstep-quotes")
	})
}

func TestQuoteIsInTheFormOfItsRecordIfThatIsVisible(t *testing.T) {
	for tag, place := range map[string]string{"<dialog open>": "form", "<dialog>": "lockstep-quotes"} {
		withCases(t, []remark{{ID: "1", Client: "a"}}, func(s *caseSite) {
			s.user = ""
			s.form("1").Fill("text", "one").Submit()
			s.user = "ada"
			s.layout = func(forms templ.Component) templ.Component {
				return templ.Join(templ.Raw(tag), forms, templ.Raw("</dialog>"))
			}
			s.open(remark{ID: "1", Client: "b"})
			s.page.Goto("/")
			s.open(remark{ID: "1", Client: "b"}, remark{ID: "2"})
			wantText(s.t, "the quote in "+tag, s.page.Text(place+" [role=alert]"), "You had entered: one")
		})
	}
}
