package forms_test

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests that each kind of form tells the user if its hidden values change under their entries (S46).

const (
	toldChanged  = "This form has changed. Please check it before you send it."
	toldHeld     = toldChanged + " Show the new version"
	toldQuote    = "You had entered: Call Ada"
	toldReplaced = "The form shows another record now. Your last entries may not have been saved."
)

var (
	memoEditForm = views.DefineForm[actors.Edit[memo]]("memo_edit")
	taskView     = tickingView("task", func(ticks int) templ.Component { return fixture.Parts(hiddenInput("task", ticks)) })
	idView       = tickingView("memo_id", func(ticks int) templ.Component { return fixture.Parts(hiddenInput("id", ticks)) })
)

// formKind has the field #text, and a hidden value that is the number of ticks.
type formKind struct {
	name    string
	content func(ticks int) templ.Component
	isLive  bool              // the content is in a component
	prepare func(s *memoSite) // runs before the user types
	change  func(s *memoSite) // brings the next tick into the page; nil is an update
	want    string            // the text of #text and the sorted messages
}

// taskMemo returns a form with the hidden value task, the field #text, and further parts.
func taskMemo(options []views.FormOption, parts ...any) func(int) templ.Component {
	return func(ticks int) templ.Component {
		return fixture.Within(memoForm.Form("/memo", options...), hiddenInput("task", ticks), memoText, fixture.Parts(parts...), `<button id="save">Save</button>`)
	}
}

func editMemo(hidden string, options ...views.FormOption) func(int) templ.Component {
	return func(ticks int) templ.Component {
		return fixture.Within(memoEditForm.Form("/memo", options...), hiddenInput(hidden, ticks), memoText)
	}
}

func memoAround(component templ.Component, options ...views.FormOption) func(int) templ.Component {
	return func(int) templ.Component {
		return fixture.Within(memoForm.Form("/memo", options...), component, memoText)
	}
}

func afterTickClick(selector string) func(*memoSite) {
	return func(s *memoSite) { s.Tick("a"); s.p.Click(selector) }
}

// onlyTick does not wait for the number of ticks, because that is in a component which stays as it is.
func onlyTick(s *memoSite) { s.Tick("a") }

// loadHtmx loads the page again with htmx, which the site's policy forbids.
func loadHtmx(s *memoSite) {
	npm := http.StripPrefix("/npm/", http.FileServer(http.Dir(fixture.NPM(s.T))))
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		w.Header().Del("Content-Security-Policy")
		if strings.HasPrefix(r.URL.Path, "/npm/") {
			next = npm
		}
		next.ServeHTTP(w, r)
	})
	fixture.EditSite{Site: s.Site}.Load(s.p, "/")
	s.p.Eval(`void document.head.append(Object.assign(document.createElement("script"), {src: "/npm/htmx2/dist/htmx.js"}))`, nil)
	s.p.WaitFor(`window.htmx && (htmx.process(document.body), true)`)
}

// whileSending submits the form, and holds that submit until the user has typed on and an update has come.
func whileSending(s *memoSite) {
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	s.p.Keys("\r")
	arrived()
	fixture.Retype(s.p, "#text", "Call Bob")
	s.Push(s.p)
	release()
	s.p.WaitFor(`!text.form.ariaBusy`)
}

var (
	autosaves = []views.FormOption{views.FormAutosaves()}
	byHtmx    = []views.FormOption{views.FormAttrs(templ.Attributes{"hx-post": "/memo", "hx-swap": "none"})}
)

const (
	keptAndTold = "Call Ada|" + toldChanged
	keptAndHeld = "Call Ada|" + toldHeld
	preview     = `<button id="preview" name="ls:render" value="text">Preview</button>`
)

var formKinds = []formKind{
	{name: "plain", isLive: true, content: taskMemo(nil), want: keptAndHeld},
	{name: "edit form with an id", isLive: true, content: editMemo("id"), want: "|" + toldQuote},
	{name: "edit form with an input that is no field", isLive: true, content: editMemo("board"), want: keptAndTold},
	{name: "edit form with a field of its record", isLive: true, content: editMemo("task"), want: keptAndTold},
	{name: "edit form with a widget", isLive: true, want: "Call Ada", content: func(ticks int) templ.Component {
		return fixture.Within(memoEditForm.Form("/memo"), `<p data-ls-whole>`, hiddenInput("task", ticks), `</p>`, memoText)
	}},
	{name: "autosave", isLive: true, content: taskMemo(autosaves), want: "|" + toldReplaced + "|" + toldQuote},
	{name: "edit form with autosave", isLive: true, content: editMemo("board", autosaves...), want: "|" + toldReplaced + "|" + toldQuote},
	{name: "edit form with autosave and a field", isLive: true, content: editMemo("task", autosaves...), want: keptAndTold + " Save"},
	{name: "loop", isLive: true, want: keptAndHeld, content: func(ticks int) templ.Component {
		return fixture.Parts(taskMemo(nil)(ticks), fixture.Within(memoForm.Form("/memo"), hiddenInput("task", ticks+1)))
	}},
	{
		name: "dialog", isLive: true, want: keptAndHeld,
		content: func(ticks int) templ.Component {
			return fixture.Parts(`<dialog id="box">`, taskMemo(nil)(ticks), `</dialog>`)
		},
		prepare: func(s *memoSite) { s.p.Eval(`box.showModal()`, nil) },
	},
	{
		name: "second step", isLive: true, want: keptAndHeld,
		content: func(ticks int) templ.Component {
			return fixture.Within(memoForm.Form("/memo"),
				fixture.Within(views.Step("first"), hiddenInput("task", ticks), `<button id="next"`, views.NextStep("second"), `>Next</button>`),
				fixture.Within(views.Step("second"), memoText))
		},
		prepare: func(s *memoSite) { s.p.Click("#next"); s.p.WaitFor(`document.activeElement.id === "text"`) },
	},
	{
		name: "added row", isLive: true, content: taskMemo(nil, memoLines("")), want: keptAndHeld,
		prepare: func(s *memoSite) { s.p.Click("#add"); s.p.WaitFor(`document.querySelector(".item")`) },
	},
	{name: "renders while typing", isLive: true, content: taskMemo([]views.FormOption{views.FormRendersWhileTyping()}), want: keptAndHeld},
	{name: "busy", isLive: true, content: taskMemo(nil), change: whileSending, want: "Call Bob|" + toldHeld},
	{name: "htmx", isLive: true, content: taskMemo(byHtmx), prepare: loadHtmx, want: keptAndHeld},
	{name: "htmx and busy", isLive: true, content: taskMemo(byHtmx), prepare: loadHtmx, change: whileSending, want: "Call Bob|" + toldHeld},
	{name: "component in the form", content: memoAround(taskView), change: onlyTick, want: keptAndHeld},
	{name: "component with the id in the form", content: memoAround(idView), change: onlyTick, want: keptAndHeld},
	{name: "component in an autosave", content: memoAround(taskView, autosaves...), want: "|" + toldReplaced + "|" + toldQuote},
	{name: "component in an edit form with autosave", want: keptAndTold + " Save", content: func(int) templ.Component {
		return fixture.Within(memoEditForm.Form("/memo", autosaves...), taskView, memoText)
	}},
	{name: "answer to a button", content: taskMemo(nil, preview), change: afterTickClick("#preview"), want: keptAndHeld},
	{name: "refusal", content: taskMemo(nil), want: "bad|Not this memo.|" + toldHeld, change: func(s *memoSite) {
		fixture.Retype(s.p, "#text", "bad")
		afterTickClick("#save")(s)
	}},
	{name: "visit to the same address", content: taskMemo(nil, `<a id="same" href="">Again</a>`), change: afterTickClick("#same"), want: keptAndHeld},
	{name: "filter", content: taskMemo(nil), change: afterTickClick("#filter"), want: "|" + toldQuote},
}

// liveKinds has the component of each live kind, by its name.
var liveKinds = map[string]templ.Component{}

func init() {
	for i, kind := range formKinds {
		if kind.isLive {
			liveKinds[kind.name] = tickingView(fmt.Sprint("kind", i), kind.content)
		}
	}
}

// withoutPauses is a script after which no pause in typing ends, so a form that saves itself has unsaved entries.
const withoutPauses = `{ const set = setTimeout; window.setTimeout = (f, ms) => ms === 600 ? 0 : set(f, ms) }`

// check types into the form, changes its hidden value, and waits for the text and the messages that the kind wants.
func (k formKind) check(t *testing.T, p fixture.Window, attribute string) {
	const shown = `[text.value, ...[...document.querySelectorAll("[data-ls-outcome], [data-ls-flash] p")]
		.filter(p => p.checkVisibility()).map(p => p.textContent).sort()].join("|")`
	var started atomic.Pointer[memoSite]
	s := openMemoSite(t, p, func(url.Values) templ.Component {
		content, ticks := liveKinds[k.name], 1
		if s := started.Load(); s != nil {
			desk, _ := fixture.Desks.Ref("a").Snapshot(t.Context(), s.Runtime) // it fails only after the test
			ticks = desk.Ticks
		}
		if content == nil {
			content = k.content(ticks)
		}
		return fixture.Parts(`<div `, attribute, `><a id="filter" href="/?filter">Filter</a>`, content, `</div>`)
	})
	started.Store(s)
	if k.prepare != nil {
		k.prepare(s)
	}
	p.Eval(withoutPauses, nil)
	p.Type("#text", "Call Ada")
	if k.change != nil {
		k.change(s)
	} else {
		s.Push(p)
	}
	fixture.WaitJS(p, shown, k.want)
	if strings.Contains(k.want, toldHeld) {
		fixture.WantJS(t, p, `text.form.querySelector("[name=task],[name=id]").value`, "1")
	}
}

func TestS46_EachKindOfFormTellsOfOtherHiddenValues(t *testing.T) {
	attributes := []string{""}
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		attributes = append(attributes, "data-ls-merge")
	}
	for _, kind := range formKinds {
		t.Run(kind.name, func(t *testing.T) {
			for _, attribute := range attributes {
				t.Run(attribute, func(t *testing.T) {
					fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) { kind.check(t, p, attribute) })
				})
			}
		})
	}
}

func TestS46_HiddenValueThatFollowsTheEntriesCausesNoAlert(t *testing.T) {
	p := fixture.InChromium(t)
	openMemoSite(t, p, always(memoWith(preview, func(ctx context.Context) templ.Component {
		return fixture.Parts(hiddenInput("task", len(views.Was(ctx, "text"))))
	})))
	p.Eval(`{ const read = Response.prototype.text; Response.prototype.text = function () { return read.call(this).finally(() => setTimeout(() => window.hasCopy = true)) } }`, nil)
	p.Type("#text", "Ada")
	p.Click("#preview")
	p.WaitFor(`window.hasCopy && text.form.task.value === "3"`)
	fixture.WantJS(t, p, shownMessages, "")
}

var rowsWithHiddenInputs = tickingView("rows_with_hidden_inputs", func(ticks int) templ.Component {
	var rows []any
	for i := range ticks {
		rows = append(rows, fmt.Sprintf(`<p id="r%[1]d"><input type="hidden" name="shown" value="%[1]d"><input type="checkbox" id="c%[1]d" name="picked" value="%[1]d"></p>`, i))
	}
	return fixture.Parts(rows...)
})

func TestS46_NewRowOfAListInAFormCausesNoAlert(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWith(rowsWithHiddenInputs)))
	p.Click("#c0")
	s.Push(p)
	fixture.WantJS(t, p, shownMessages, "")
}

// paperWithTopic returns an edit form that saves itself, and has the hidden field topic.
func paperWithTopic(name string, topic func(fixture.Desk) string) templ.Component {
	return views.Component1(name, fixture.WholeDesk, func(d fixture.Desk) templ.Component {
		return fixture.Parts(`<div><b id="stored">`, d.Paper.Title, "/", topic(d), `</b><input id="outside">`,
			fixture.Within(views.Form(fixture.EditPaper, "/paper", autosaves...), func(ctx context.Context) templ.Component {
				return fixture.Parts(`<input id="text"`, views.Field(ctx, "title", d.Paper.Title), `><input type="hidden"`, views.Field(ctx, "topic", topic(d)), `>`)
			}), `</div>`)
	})
}

var (
	paperByTicks     = paperWithTopic("paper_by_ticks", func(d fixture.Desk) string { return fmt.Sprint(d.Ticks) })
	paperWithVersion = paperWithTopic("paper_with_version", func(d fixture.Desk) string { return fmt.Sprint(len(d.Paper.Title)) })
)

func TestS46_EditFormThatSavesItselfWaitsForTheCheckOfAHiddenField(t *testing.T) {
	fixture.InBothModes(t, func(t *testing.T, p fixture.Window, attribute string) {
		s := openAttachSite(t, p, attribute, paperByTicks)
		p.Type("#text", "Call")
		p.WaitText("[data-ls-saving=saved] > :first-child", "Saved")
		s.Tick("a")
		p.WaitText("#stored", "Call/2")
		fixture.WantJS(t, p, shownMessages, "")

		p.Eval(withoutPauses, nil)
		p.Keys(" A")
		s.Tick("a")
		fixture.WaitJS(p, shownMessages, toldChanged+" Save")
		p.Keys("da")
		p.Click("#outside")
		p.WaitText("[data-ls-saving=failed] > :first-child", "Not saved: "+toldChanged)
		fixture.WantJS(t, p, `text.value + "|" + stored.textContent`, "Call Ada|Call/3")
		p.Click("[data-ls-outcome] button")
		p.WaitText("#stored", "Call Ada/3")
		fixture.WantJS(t, p, shownMessages, "")
	})
}

func TestS46_TextThatIsTypedDuringASaveWaitsForTheCheckToo(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAttachSite(t, p, "", paperByTicks)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "Call")
	arrived()
	p.Keys(" Ada")
	s.Tick("a")
	fixture.WaitJS(p, shownMessages, toldChanged+" Save")
	release()
	p.WaitText("[data-ls-saving=failed] > :first-child", "Not saved: "+toldChanged)
	fixture.WantJS(t, p, `text.value + "|" + stored.textContent`, "Call Ada|Call/2")
}

func TestS46_OwnSaveThatChangesAHiddenFieldCausesNoAlert(t *testing.T) {
	p := fixture.InChromium(t)
	s := openAttachSite(t, p, "", paperWithVersion)
	arrived, release := s.HoldFirst(fixture.IsSubmit)
	p.Type("#text", "Call")
	arrived()
	p.Keys(" Ada")
	release()
	p.WaitText("#stored", "Call Ada/8")
	fixture.WantJS(t, p, shownMessages, "")
}

var (
	// memoWithVersion has a hidden field from the second tick on.
	memoWithVersion = tickingView("memo_with_version", func(ticks int) templ.Component {
		if ticks == 1 {
			return fixture.Within(memoEditForm.Form("/memo"), memoText)
		}
		return editMemo("task")(ticks)
	})
	memoOfTask = tickingView("memo_of_task", func(ticks int) templ.Component {
		return fixture.Within(memoForm.Form("/memo", autosaves...), hiddenInput("task", ticks), `<input id="text" name="text" value="Call">`)
	})
)

func TestS46_DraftOfAnEditFormReturnsAndTellsOfAnotherHiddenField(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWithVersion))
	p.Type("#text", "Call Ada")
	for _, want := range []string{"Call Ada|", keptAndTold} {
		s.follow("#away", "/away")
		s.Tick("a")
		s.back("/")
		fixture.WaitJS(p, `text.value + "|" + `+shownMessages, want)
	}
}

func TestS46_FieldThatThePageHasNotWatchedCausesNoAlert(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoWithVersion))
	p.Type("#text", "Call Ada")
	s.Push(p)
	fixture.WantJS(t, p, `text.value + "|" + `+shownMessages, "Call Ada|")
}

func TestS46_ReplacedFormHasTheCaretAtTheEnd(t *testing.T) {
	p := fixture.InChromium(t)
	s := openMemoSite(t, p, always(memoOfTask))
	p.Click("#text")
	s.Push(p)
	p.Keys(" Ada")
	fixture.WantJS(t, p, `text.value`, "Call Ada")
}
