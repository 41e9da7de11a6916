package webtest_test

import (
	"strings"
	"testing"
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
		s.want("1", "zero", formChanged, "")
	})
}
