package forms_test

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests what passes from a form to the form of another record, and what does not (S46).

// memoQueueView has a form in a dialog. Its hidden id is the number of ticks.
var memoQueueView = tickingView("memo_queue", func(ticks int) templ.Component {
	return fixture.Parts(`<dialog id="box">`, fixture.Within(memoForm.Form("/memo", views.FormClosesDialog()),
		hiddenInput("id", ticks), memoText, `<button id="save">Save</button>`), `</dialog>`)
})

func TestS46_FormOfAnotherRecordGetsTheFocusAndNoEntry(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoQueueView))
	p.Eval(`box.showModal(); window.first = text.form`, nil)
	p.Type("#text", "For the first")
	s.Push(p)
	fixture.WantJS(t, p, `[first.isConnected, document.activeElement.id, text.value, box.open]`, "false,text,,true")
	p.WaitText("dialog [data-ls-outcome]", "You had entered: For the first")
}

func TestS46_FormOfAnotherRecordGetsTheEventAndClosesTheDialog(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoQueueView))
	p.Eval(`box.showModal(); box.addEventListener("lockstep:accepted", ({target}) => window.acceptedIn = target)`, nil)
	p.Type("#text", "For the first")
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Click("#save")
	arrived()
	s.Push(p)
	fixture.WantJS(t, p, `[document.activeElement.id, box.open]`, "save,true")
	release()
	fixture.WantOutcomes(t, p, "accepted")
	fixture.WantJS(t, p, `[window.acceptedIn === text.form, box.open, text.value, `+shownMessages+`]`, "true,false,,")
	if got := s.storedMemos(); len(got) != 1 || got[0].ID != "1" {
		t.Errorf("stored %+v, want one memo for record 1", got)
	}
}

// changeOnceView has a hidden value that changes at the second tick.
var changeOnceView = tickingView("change_once", func(ticks int) templ.Component { return memoWith(hiddenInput("task", min(ticks, 2))) })

func TestS46_AlertAboutAHiddenValueOutlastsUpdates(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(changeOnceView))
	p.Type("#text", "Call Ada")
	for range 3 {
		s.Push(p)
		fixture.WantJS(t, p, `text.value + `+shownMessages, "Call Ada"+toldHeld)
	}
}

func TestS46_DraftOfANewRecordReturnsAfterALinkToAStoredOne(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, func(query url.Values) templ.Component {
		return fixture.Parts(`<a id="second" href="/?id=2">Second</a>`, memoWith(hiddenInput("id", query.Get("id"))))
	})
	p.Type("#text", "A new memo")
	s.follow("#second", "/?id=2")
	fixture.WantJS(t, p, `text.value`, "")
	s.back("/")
	p.WaitFor(`text.value === "A new memo"`)
}

// taskLoopView has no FormKey, and its forms name their row in another input than id. Each tick deletes the first row.
var taskLoopView = tickingView("task_loop", func(ticks int) templ.Component {
	var rows []any
	for _, task := range []string{"wash", "cook", "shop"}[ticks-1:] {
		rows = append(rows, fixture.Within(memoForm.Form("/memo"), hiddenInput("task", task), `<button>Done</button>`))
	}
	return fixture.Parts(rows...)
})

func TestS48_DoubleClickInAPlainLoopSubmitsOneRow(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(taskLoopView))
	click := func(count int) {
		p.Eval(fmt.Sprintf(`void document.querySelector("form button").dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: %d}))`, count), nil)
		p.WaitFor(`!document.querySelector("[aria-busy]")`)
	}
	click(1)
	s.Push(p)
	click(2)
	if got := s.storedMemos(); len(got) != 1 || got[0].Task != "wash" {
		t.Errorf("one double click has sent %+v", got)
	}
}
