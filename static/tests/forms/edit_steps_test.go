package forms_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file has an edit form with two steps and a file.

var (
	paperView = views.Component1("paper", fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		field := func(ctx context.Context, name string, value any, attributes string) templ.Component {
			return fixture.Parts(`<p><input id="f-`, name, `"`, attributes, views.Field(ctx, name, value), `>`, views.FieldError(name), `</p>`)
		}
		return fixture.Parts(`<div><i id="ticks">`, d.Ticks, `</i>`, fixture.Within(views.Form(fixture.EditPaper, "/paper"),
			fixture.Within(views.Step("cover"), func(ctx context.Context) templ.Component {
				return fixture.Parts(field(ctx, "title", d.Paper.Title, ""), field(ctx, "author", d.Paper.Author, ""),
					field(ctx, "scan", nil, ` type="file"`), `<button id="next"`, views.NextStep("content"), `>Next</button>`)
			}),
			fixture.Within(views.Step("content"), func(ctx context.Context) templ.Component {
				return fixture.Parts(field(ctx, "topic", d.Paper.Topic, ""), `<button id="save">Save</button>`)
			})), `</div>`)
	})
)

// paperVisit is a page with that form.
type paperVisit struct {
	*fixture.Site
	fixture.Window
}

// withPaper runs a test with and without data-ls-merge, on the paper "Tea" by Ann about leaves.
func withPaper(t *testing.T, test func(t *testing.T, v paperVisit)) {
	for _, merge := range []string{"true", "false"} {
		t.Run("merge="+merge, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				v := paperVisit{fixture.NewSite(t, `<div data-ls-merge="`, merge, `">`, fixture.Within(views.Object(fixture.Desks.Ref("a")), paperView), `</div>`), p}
				v.store(func(p *fixture.Paper) { *p = fixture.Paper{Title: "Tea", Author: "Ann", Topic: "leaves"} })
				v.Open(p)
				test(t, v)
			})
		})
	}
}

// store stores what another person has changed.
func (v paperVisit) store(change func(*fixture.Paper)) {
	v.T.Helper()
	stored := v.Desk("a").Paper
	change(&stored)
	if _, err := fixture.ReplacePaper.Ask(v.T.Context(), v.Runtime, fixture.Desks.Ref("a"), stored); err != nil {
		v.T.Fatal(err)
	}
}

func (v paperVisit) chooseScan(name string) {
	v.Eval(fmt.Sprintf(`{
		const choice = new DataTransfer(), input = document.querySelector("#f-scan")
		choice.items.add(new File(["text"], %q, {type: "text/plain"}))
		input.files = choice.files
		for (const type of ["input", "change"]) input.dispatchEvent(new Event(type, {bubbles: true}))
	}`, name), nil)
}

func (v paperVisit) waitStep(name string) {
	v.WaitFor(fmt.Sprintf(`document.querySelector("[data-ls-step]:not([hidden])")?.dataset.lsStep === %q`, name))
}

func (v paperVisit) goToContent() {
	v.Click("#next")
	v.waitStep("content")
}

func (v paperVisit) wantPaper(want string) {
	v.T.Helper()
	p := v.Desk("a").Paper
	if got := fmt.Sprintf("%s, %s, %s, %s", p.Title, p.Author, p.Topic, p.Scan.Name); got != want {
		v.T.Errorf("stored %q, want %q", got, want)
	}
}

func TestE1_FormWithStepsAndAFileSetsOnlyWhatWasChanged(t *testing.T) {
	withPaper(t, func(t *testing.T, v paperVisit) {
		fixture.Retype(v.Window, "#f-title", "Coffee")
		v.chooseScan("first.txt")
		v.goToContent()
		v.store(func(p *fixture.Paper) { p.Author = "Bo" })
		v.Push(v.Window)
		fixture.Retype(v.Window, "#f-topic", "beans")
		fixture.SaveEdit(t, v.Window, "accepted")
		v.wantPaper("Coffee, Bo, beans, first.txt")

		v.waitStep("cover")
		fixture.Retype(v.Window, "#f-author", "Cy")
		v.goToContent()
		fixture.SaveEdit(t, v.Window, "accepted")
		v.wantPaper("Coffee, Cy, beans, first.txt")
	})
}

func TestE2_ConflictInAnEarlierStepIsShownAndTheFileStays(t *testing.T) {
	for choice, title := range map[string]string{"mine": "Coffee", "saved": "Cocoa"} {
		t.Run(choice, func(t *testing.T) {
			withPaper(t, func(t *testing.T, v paperVisit) {
				fixture.Retype(v.Window, "#f-title", "Coffee")
				v.chooseScan("first.txt")
				v.goToContent()
				fixture.Retype(v.Window, "#f-topic", "beans")
				v.store(func(p *fixture.Paper) { p.Title = "Cocoa" })
				v.Push(v.Window)
				fixture.SaveEdit(t, v.Window, "refused")
				v.wantPaper("Cocoa, Ann, leaves, ")

				v.waitStep("cover")
				fixture.WaitConflicts(v.Window, "title=Cocoa")
				fixture.ChooseInConflict(v.Window, "title", choice)
				v.goToContent()
				fixture.SaveEdit(t, v.Window, "accepted")
				v.wantPaper(title + ", Ann, beans, first.txt")
			})
		})
	}
}

func TestS32_LateRenderingDoesNotHideTheStepOfARefusal(t *testing.T) {
	withPaper(t, func(t *testing.T, v paperVisit) {
		fixture.Retype(v.Window, "#f-title", "Coffee")
		v.goToContent()
		arrived, release := v.HoldFirst(fixture.IsSubmit)
		v.store(func(p *fixture.Paper) { p.Title = "Cocoa" }) // the update has the form rendered again, in its second step
		arrived()
		fixture.SaveEdit(t, v.Window, "refused")
		v.waitStep("cover")
		v.Eval(`window.wasHidden = false
			new MutationObserver(() => { wasHidden ||= document.querySelector("[data-ls-step=cover]").hidden })
				.observe(document, {subtree: true, attributeFilter: ["hidden"]})`, nil)

		// This request follows the late one, so its answer shows that both were handled.
		fixture.Retype(v.Window, "#f-title", "\b")
		v.Click("#next")
		release()
		v.WaitText("[data-ls-error=title]", "Enter a title.")
		fixture.WantJS(t, v.Window, `wasHidden`, "false")
	})
}

func TestE2_FileInputWithoutItsStoredFileAsksBeforeItReplacesOne(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAttachSite(t, p, "", fixture.Within(views.Form(fixture.EditPaper, "/paper"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="file" type="file"`, views.Field(ctx, "scan", nil), `><button id="save">Save</button>`)
	}))
	v := paperVisit{s, p}
	v.store(func(p *fixture.Paper) { *p = fixture.Paper{Title: "Tea", Scan: actors.File{Key: "k", Name: "ann.bin"}} })
	chooseFile(p, 10)
	p.Click("#save")
	p.WaitText("[data-ls-conflict] q", "(a file)")
	p.Click("[data-ls-choice=mine]")
	p.Click("#save")
	fixture.WantOutcomes(t, p, "refused", "accepted")
	if name := s.Desk("a").Paper.Scan.Name; name != "scan.bin" {
		t.Errorf("the stored file is %q", name)
	}
}
