package static_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// This file has an edit form with two steps and a file.

type paper struct {
	Title  string      `json:"title"`
	Author string      `json:"author"`
	Topic  string      `json:"topic"`
	Scan   actors.File `json:"scan"`
}

func (p paper) Validate(problems *actors.Problems) {
	problems.Check("title", p.Title != "", "missing", "Enter a title.")
}

var (
	editPaper    = actors.Message[actors.Edit[paper], int](desks, "edit_paper")
	replacePaper = actors.Message[paper, int](desks, "replace_paper")

	paperView = views.Component1("paper", wholeDesk, func(d desk) templ.Component {
		field := func(ctx context.Context, name string, value any, attributes string) templ.Component {
			return parts(`<p><input id="f-`, name, `"`, attributes, views.Field(ctx, name, value), `>`, views.FieldError(name), `</p>`)
		}
		return parts(`<div><i id="ticks">`, d.Ticks, `</i>`, within(views.Form(editPaper, "/paper"),
			within(views.Step("cover"), func(ctx context.Context) templ.Component {
				return parts(field(ctx, "title", d.Paper.Title, ""), field(ctx, "author", d.Paper.Author, ""),
					field(ctx, "scan", nil, ` type="file"`), `<button id="next"`, views.NextStep("content"), `>Next</button>`)
			}),
			within(views.Step("content"), func(ctx context.Context) templ.Component {
				return parts(field(ctx, "topic", d.Paper.Topic, ""), `<button id="save">Save</button>`)
			})), `</div>`)
	})
)

func init() {
	editPaper.Handle(func(d *desk, _ *actors.Turn[desk], edit actors.Edit[paper]) (int, error) {
		return 0, edit.Apply(&d.Paper)
	})
	replacePaper.Handle(func(d *desk, _ *actors.Turn[desk], in paper) (int, error) {
		d.Paper = in
		return 0, nil
	})
}

// paperVisit is a page with that form.
type paperVisit struct {
	*site
	window
}

// withPaper runs a test with and without data-ls-merge, on the paper "Tea" by Ann about leaves.
func withPaper(t *testing.T, test func(t *testing.T, v paperVisit)) {
	for _, merge := range []string{"true", "false"} {
		t.Run("merge="+merge, func(t *testing.T) {
			inEachBrowserIfFull(t, func(t *testing.T, p window) {
				v := paperVisit{newSite(t, `<div data-ls-merge="`, merge, `">`, within(views.Object(desks.Ref("a")), paperView), `</div>`), p}
				v.store(func(p *paper) { *p = paper{Title: "Tea", Author: "Ann", Topic: "leaves"} })
				v.open(p)
				test(t, v)
			})
		})
	}
}

// store stores what another person has changed.
func (v paperVisit) store(change func(*paper)) {
	v.t.Helper()
	stored := v.desk("a").Paper
	change(&stored)
	if _, err := replacePaper.Ask(v.t.Context(), v.rt, desks.Ref("a"), stored); err != nil {
		v.t.Fatal(err)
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
	v.t.Helper()
	p := v.desk("a").Paper
	if got := fmt.Sprintf("%s, %s, %s, %s", p.Title, p.Author, p.Topic, p.Scan.Name); got != want {
		v.t.Errorf("stored %q, want %q", got, want)
	}
}

func TestE1_FormWithStepsAndAFileSetsOnlyWhatWasChanged(t *testing.T) {
	withPaper(t, func(t *testing.T, v paperVisit) {
		retype(v.window, "#f-title", "Coffee")
		v.chooseScan("first.txt")
		v.goToContent()
		v.store(func(p *paper) { p.Author = "Bo" })
		v.push(v.window)
		retype(v.window, "#f-topic", "beans")
		saveEdit(t, v.window, "accepted")
		v.wantPaper("Coffee, Bo, beans, first.txt")

		v.waitStep("cover")
		retype(v.window, "#f-author", "Cy")
		v.goToContent()
		saveEdit(t, v.window, "accepted")
		v.wantPaper("Coffee, Cy, beans, first.txt")
	})
}

func TestE2_ConflictInAnEarlierStepIsShownAndTheFileStays(t *testing.T) {
	for choice, title := range map[string]string{"mine": "Coffee", "saved": "Cocoa"} {
		t.Run(choice, func(t *testing.T) {
			withPaper(t, func(t *testing.T, v paperVisit) {
				retype(v.window, "#f-title", "Coffee")
				v.chooseScan("first.txt")
				v.goToContent()
				retype(v.window, "#f-topic", "beans")
				v.store(func(p *paper) { p.Title = "Cocoa" })
				v.push(v.window)
				saveEdit(t, v.window, "refused")
				v.wantPaper("Cocoa, Ann, leaves, ")

				v.waitStep("cover")
				waitConflicts(v.window, "title=Cocoa")
				chooseInConflict(v.window, "title", choice)
				v.goToContent()
				saveEdit(t, v.window, "accepted")
				v.wantPaper(title + ", Ann, beans, first.txt")
			})
		})
	}
}

func TestS32_LateRenderingDoesNotHideTheStepOfARefusal(t *testing.T) {
	withPaper(t, func(t *testing.T, v paperVisit) {
		retype(v.window, "#f-title", "Coffee")
		v.goToContent()
		arrived, release := v.holdFirst(isSubmit)
		v.store(func(p *paper) { p.Title = "Cocoa" }) // the update has the form rendered again, in its second step
		arrived()
		saveEdit(t, v.window, "refused")
		v.waitStep("cover")
		v.Eval(`window.wasHidden = false
			new MutationObserver(() => { wasHidden ||= document.querySelector("[data-ls-step=cover]").hidden })
				.observe(document, {subtree: true, attributeFilter: ["hidden"]})`, nil)

		// This request follows the late one, so its answer shows that both were handled.
		retype(v.window, "#f-title", "\b")
		v.Click("#next")
		release()
		v.WaitText("[data-ls-error=title]", "Enter a title.")
		wantJS(t, v.window, `wasHidden`, "false")
	})
}
