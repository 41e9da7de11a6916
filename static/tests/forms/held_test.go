package forms_test

import (
	"context"
	"fmt"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests that a plain form with entries keeps the hidden values under which they were made (S46).

const (
	showNewButton = "[data-ls-show-new]"
	// heldMemo is an expression for the hidden value, the text, the heading and the messages of versionedMemo.
	heldMemo = `[text.form.task.value, text.value, heading.textContent, ` + shownMessages + `].join("/")`
)

// versionedMemo has a version in the hidden input task, and shows it in its heading and its text.
func versionedMemo(version int) templ.Component {
	return fixture.Within(memoForm.Form("/memo"), `<b id="heading">`, version, `</b>`, hiddenInput("task", version),
		func(ctx context.Context) templ.Component {
			return fixture.Parts(`<textarea id="text"`, views.Field(ctx, "text", fmt.Sprint("text ", version)), `></textarea>`)
		}, `<button id="save">Save</button><button id="undo" type="reset">Reset</button>`)
}

var versionedMemoView = tickingView("versioned_memo", versionedMemo)

// withVersionedMemo runs a test on a live versionedMemo.
func withVersionedMemo(t *testing.T, test func(t *testing.T, s *memoSite, p fixture.Window)) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		test(t, openMemoSite(t, p, always(`<div `, attribute, `>`, versionedMemoView, `</div>`)), p)
	})
}

func (s *memoSite) wantLastMemo(task, text string) {
	s.T.Helper()
	if all := s.storedMemos(); len(all) == 0 || all[len(all)-1].Task != task || all[len(all)-1].Text != text {
		s.T.Errorf("stored %+v, want %q with the hidden value %s at the end", all, text, task)
	}
}

func TestS46_FormKeepsItsBaseThroughUpdatesAndRefusalsUntilItIsAccepted(t *testing.T) {
	withVersionedMemo(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		fixture.Retype(p, "#text", "bad")
		s.Push(p)
		s.Push(p)
		fixture.WantJS(t, p, heldMemo, "1/bad/1/"+toldHeld)
		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		s.Push(p)
		fixture.WantJS(t, p, `[text.form.task.value, text.value, document.querySelectorAll("`+showNewButton+`").length]`, "1,bad,1")
		fixture.Retype(p, "#text", "good")
		p.Click("#save")
		fixture.WaitJS(p, heldMemo, "4/text 4/4/")
		s.wantLastMemo("1", "good")
	})
}

func TestS46_NewVersionIsShownOnRequestAndAfterAReset(t *testing.T) {
	withVersionedMemo(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		fixture.Retype(p, "#text", "Call Ada")
		s.Push(p)
		p.Click(showNewButton)
		fixture.WaitJS(p, heldMemo, "2/text 2/2/"+toldQuote)
		fixture.Retype(p, "#text", "Call Bob")
		s.Push(p)
		p.Click("#undo")
		fixture.WaitJS(p, heldMemo, "3/text 3/3/")
	})
}

func TestS46_UpdateDuringARefusedSubmitDoesNotChangeTheBase(t *testing.T) {
	withVersionedMemo(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		fixture.Retype(p, "#text", "bad")
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#save")
		arrived()
		s.Push(p)
		release()
		fixture.WantOutcomes(t, p, "refused")
		fixture.WantJS(t, p, `[text.form.task.value, text.value, !!document.querySelector("`+showNewButton+`")]`, "1,bad,true")
	})
}

func TestS46_UpdateDuringASubmitOfHtmxChangesTheBaseOnlyIfThatIsAccepted(t *testing.T) {
	for text, want := range map[string]string{"bad": "1,true", "good": "2,false"} {
		p := fixture.InChromium(t)
		s := openMemoSite(t, p, always(liveKinds["htmx"]))
		loadHtmx(s)
		p.Type("#text", text)
		arrived, release := s.HoldFirst(fixture.IsSubmit)
		p.Click("#save")
		arrived()
		s.Push(p)
		release()
		fixture.WaitJS(p, `[text.form.task.value, !!document.querySelector("`+showNewButton+`")]`, want)
	}
}

func TestS46_ComponentInAHeldFormCatchesUpAfterTheSubmit(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(taskView)))
	p.Type("#text", "Call Ada")
	s.Tick("a")
	fixture.WaitJS(p, shownMessages, toldHeld)
	p.Click("#save")
	fixture.WaitJS(p, `[text.form.task.value, text.value, ticks.textContent, `+shownMessages+`]`, "2,,2,")
	s.wantLastMemo("1", "Call Ada")
	s.Push(p)
}

func TestS46_FocusedFieldWithoutAnEntryChangesWithItsVersion(t *testing.T) {
	withVersionedMemo(t, func(t *testing.T, s *memoSite, p fixture.Window) {
		p.Click("#text")
		s.Push(p)
		fixture.WantJS(t, p, heldMemo, "2/text 2/2/")
	})
}

func TestS46_DraftOfAnOlderVersionIsQuotedAfterBack(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(versionedMemoView))
	fixture.Retype(p, "#text", "Call Ada")
	s.Push(p)
	s.follow("#away", "/away")
	s.back("/")
	fixture.WaitJS(p, heldMemo, "2/text 2/2/"+toldQuote)
}

func TestS46_RefusalOutsideOfComponentsKeepsTheBaseAndOffersTheNewVersion(t *testing.T) {
	var saves atomic.Int32
	p := fixture.InChromium(t)
	openMemoSite(t, p, func(url.Values) templ.Component { return versionedMemo(1 + int(saves.Load())) })
	fixture.Retype(p, "#text", "bad")
	saves.Add(1)
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused")
	fixture.WantJS(t, p, `text.form.task.value`, "1")
	p.WaitFor(`document.querySelector("` + showNewButton + `")`)
	p.Click(showNewButton)
	fixture.WaitJS(p, heldMemo, "2/text 2/2/You had entered: bad")
}

var memoWithToken = tickingView("memo_with_token", func(ticks int) templ.Component {
	return memoWith(hiddenInput("csrf_token", ticks), hiddenInput("_ls_other", ticks), `<b id="heading">`, ticks, `</b>`)
})

func TestS46_NewTokenDoesNotHoldAForm(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWithToken))
	p.Type("#text", "Call Ada")
	s.Push(p)
	fixture.WantJS(t, p, `[text.form.csrf_token.value, text.value, heading.textContent, `+shownMessages+`]`, "2,Call Ada,2,")
}
