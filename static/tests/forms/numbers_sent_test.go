package forms_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestS48_NumberIsNotSentAgain(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(memoForm.Form("/memo"), `<input id="text" name="text" type="number">`)))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "5\r")
	arrived()
	p.Keys("7\r")
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	if got := s.storedMemos(); got[1].Text != "7" {
		t.Errorf("stored %+v", got)
	}
}

func TestS48_NumberThatReplacesASentOneIsSentWhole(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(fixture.Within(memoForm.Form("/memo"), `<input id="text" name="text" type="number">`)))
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "5\r")
	arrived()
	p.Eval(`text.select()`, nil)
	p.Keys("50\r")
	release()
	fixture.WantOutcomes(t, p, "accepted", "accepted")
	if got := s.storedMemos(); got[1].Text != "50" {
		t.Errorf("stored %+v", got)
	}
}
