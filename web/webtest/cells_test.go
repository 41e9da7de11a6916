package webtest_test

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type invoice struct {
	Lines []invoiceLine `json:"lines"`
	Notes []invoiceNote `json:"notes"`
	PDF   actors.File   `json:"pdf"`
}

type invoiceLine struct {
	ID    int    `json:"id"`
	Item  string `json:"item"`
	Count int    `json:"count"`
}

// invoiceNote has no id, so its list is one field.
type invoiceNote struct {
	Text string `json:"text"`
}

var (
	invoiceType = actors.Define("invoice", func() invoice {
		return invoice{Lines: []invoiceLine{{1, "Tea", 2}, {2, "Milk", 1}}, Notes: []invoiceNote{{"Paid"}}}
	})
	editInvoice  = actors.Message[actors.Edit[invoice], actors.None](invoiceType, "edit")
	wholeInvoice = actors.Shared(invoiceType, "whole", func(v invoice) invoice { return v })
	liveInvoice  = views.Component1("invoice", wholeInvoice, func(v invoice) templ.Component { return v.form("/live") })
	theInvoice   = invoiceType.Ref("a")
	lastLineID   atomic.Int32
)

func init() {
	editInvoice.Handle(func(v *invoice, _ *actors.Turn[invoice], e actors.Edit[invoice]) (actors.None, error) {
		err := e.Apply(v)
		for i, line := range v.Lines {
			v.Lines[i].ID = cmp.Or(line.ID, 100+int(lastLineID.Add(1)))
		}
		return actors.None{}, err
	})
}

func (v invoice) form(action string) templ.Component {
	fields := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		var all []templ.Component
		element := func(start string, attributes templ.Attributes, end string) {
			all = append(all, templ.Raw(start), templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
				return templruntime.RenderAttributes(ctx, w, io.Discard, "input", attributes)
			}), templ.Raw(end))
		}
		for row, line := range views.Rows(ctx, "lines", v.Lines) {
			element(`<input type="hidden"`, views.Field(ctx, row.Name("id"), line.ID), `>`)
			element(`<input aria-label="Item"`, views.Field(ctx, row.Name("item"), line.Item), `>`)
			element(`<label>Count <input`, views.Field(ctx, row.Name("count"), line.Count), `></label>`)
			element(`<button`, row.Remove(), `>Remove</button>`)
		}
		for row, note := range views.Rows(ctx, "notes", v.Notes) {
			element(`<input`, views.Field(ctx, row.Name("text"), note.Text), `>`)
		}
		element(`<input type="file"`, views.Field(ctx, "pdf", v.PDF), `>`)
		element(`<button`, views.AddRow("notes"), `>Add note</button>`)
		element(`<button`, views.AddRow("lines"), `>Add line</button><button id="save">Save</button>`)
		return templ.Join(all...).Render(ctx, w)
	})
	return templ.Join(templ.Raw("<div>"), withChildren(views.Form(editInvoice, action), fields), templ.Raw("</div>"))
}

// invoiceSite has the form as a live component at /live, and outside of components at /plain and at /bare, which has no Answer.Again.
type invoiceSite struct {
	contactSite
	uploads string
}

func serveInvoice(t *testing.T) invoiceSite {
	rt, uploads := runtimetest.Open(t, invoiceType), t.TempDir()
	live, err := web.New(rt, web.Config{Files: files.Dir(uploads), Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
	if err != nil {
		t.Fatal(err)
	}
	show := func(r *http.Request) (templ.Component, error) {
		var form templ.Component = liveInvoice
		if r.URL.Path != "/live" {
			form = runtimetest.Snapshot(t, rt, theInvoice).form(r.URL.Path)
		}
		return templ.Join(templ.Raw(`<!doctype html><title>Invoice</title>`), views.Script(), templ.Raw(`<body>`), withChildren(views.Object(theInvoice), form)), nil
	}
	target := func(*http.Request) (actors.Ref[invoice], error) { return theInvoice, nil }
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/{page}", live.Page(show))
	r.Post("/bare", web.Action(live, editInvoice, target, web.Answer{Stay: true}))
	r.Post("/{page}", web.Action(live, editInvoice, target, web.Answer{Stay: true, Again: show}))
	return invoiceSite{contactSite{webtest.Serve(t, live, r), t, rt}, uploads}
}

// inModes runs a test with Ada's page in each kind of edit form. A mode is a path, and says if the page has no script.
func inModes(t *testing.T, name string, modes []string, test func(s invoiceSite, open func() *webtest.Page)) {
	for _, mode := range modes {
		t.Run(name+"/"+mode, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := serveInvoice(t)
				test(s, func() *webtest.Page {
					if path, _, isWithoutScript := strings.Cut(mode, " "); isWithoutScript {
						return s.Visitor().Load("/" + path)
					}
					return s.Visitor().Get("/" + mode)
				})
			})
		})
	}
}

var (
	withScript = []string{"live", "plain"}
	withAgain  = []string{"live", "plain", "plain without script"}
)

// do takes steps that are separated by spaces: NAME=VALUE fills a field or chooses a file, and any other is the value of a button.
func do(form *webtest.Form, steps string) *webtest.Form {
	for step := range strings.FieldsSeq(steps) {
		switch name, value, isEntry := strings.Cut(step, "="); {
		case name == "pdf":
			form.Attach(name, webtest.File{Name: value, Content: []byte(value)})
		case isEntry:
			form.Fill(name, value)
		default:
			form.Press(step)
		}
	}
	return form
}

func choose(form *webtest.Form, field, choice string) *webtest.Form {
	if choice == "mine" {
		return form.KeepMine(field)
	}
	return form.UseSaved(field)
}

func (s invoiceSite) saveAsBen(steps string) {
	s.t.Helper()
	s.wantSaved(do(s.Visitor().Get("/plain").Form("form"), steps))
}

func (s invoiceSite) storedInvoice() invoice { return runtimetest.Snapshot(s.t, s.rt, theInvoice) }

func (s invoiceSite) storedLines() string {
	var lines []string
	for _, line := range s.storedInvoice().Lines {
		lines = append(lines, fmt.Sprint(line.Item, ":", line.Count))
	}
	return strings.Join(lines, " ")
}

// wantLines saves a form, and checks the lines that are stored and those that it shows then.
func (s invoiceSite) wantLines(form *webtest.Form, want string) {
	s.t.Helper()
	s.wantSaved(form)
	s.want("the stored list", s.storedLines(), want)
	s.want("the shown list", linesIn(form.Values()), want)
}

func linesIn(values url.Values) string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if row, ok := strings.CutSuffix(name, ".item"); ok {
			lines = append(lines, values.Get(name)+":"+values.Get(row+".count"))
		}
	}
	return strings.Join(lines, " ")
}

const addJam = "add:lines lines.2.item=Jam lines.2.count=4"

func TestE5_RowsWithIDsMergeByCell(t *testing.T) {
	for name, c := range map[string]struct{ ada, ben, later, want string }{
		"added and changed": {addJam, "lines.0.count=7", "", "Tea:7 Milk:1 Jam:4"},
		"both add":          {addJam, "add:lines lines.2.item=Egg lines.2.count=6", "", "Tea:2 Milk:1 Egg:6 Jam:4"},
		"other cell":        {"lines.0.item=Mate", "lines.0.count=7", "", "Mate:7 Milk:1"},
		"moved row":         {"lines.1.count=3", "remove:lines.0", "", "Milk:3"},
		"changed back":      {"lines.1.count=3 lines.0.count=9 lines.0.count=2", "lines.0.count=7", "", "Tea:7 Milk:3"},
		"update, then add":  {"lines.1.count=3", "lines.0.count=7", addJam, "Tea:7 Milk:3 Jam:4"},
	} {
		inModes(t, name, withAgain, func(s invoiceSite, open func() *webtest.Page) {
			form := do(open().Form("form"), c.ada)
			s.saveAsBen(c.ben)
			synctest.Wait()
			s.wantConflicts(form, nil)
			s.wantLines(do(form, c.later), c.want)
		})
	}
}

func TestE5_RowCanBeAddedToAListThatWasEmpty(t *testing.T) {
	inModes(t, "", withAgain[1:], func(s invoiceSite, open func() *webtest.Page) {
		s.saveAsBen("remove:lines.0 remove:lines.1")
		form := open().Form("form")
		s.saveAsBen("add:lines lines.0.item=Egg lines.0.count=6")
		form.Press("Add line")
		row := strings.TrimSuffix(slices.Sorted(maps.Keys(form.Values()))[0], ".count")
		s.wantLines(do(form, row+".item=Jam "+row+".count=4"), "Egg:6 Jam:4")
	})
}

// disputes has the steps of two visitors, the message that Ada gets, and the lines after each of her answers.
var disputes = map[string]struct {
	ada, ben, message string
	want              map[string]string
}{
	"cell": {
		"lines.0.count=3 lines.1.count=5", "lines.0.count=7 lines.1.item=Cream", "Someone else has saved “Count” in row 1 (Tea): 7",
		map[string]string{"mine": "Tea:3 Cream:5", "saved": "Tea:7 Cream:5"},
	},
	"two cells": {
		"lines.1.item=Soy lines.1.count=5", "lines.0.count=7 lines.1.item=Cream lines.1.count=8",
		"Someone else has saved “Item” in row 2 (Soy): Cream Someone else has saved “Count” in row 2 (Soy): 8",
		map[string]string{"mine": "Tea:7 Soy:5", "saved": "Tea:7 Cream:8"},
	},
	"cell beside an added row": {
		"lines.0.count=3 " + addJam, "lines.0.count=7 lines.1.item=Cream", "Someone else has saved “Count” in row 1 (Tea): 7",
		map[string]string{"mine": "Tea:3 Cream:1 Jam:4", "saved": "Tea:7 Cream:1 Jam:4"},
	},
	"removed row": {
		"lines.0.count=3 lines.1.count=5", "remove:lines.0 lines.1.item=Cream", "Someone else has removed row 1 (Tea), which you have changed.",
		map[string]string{"mine": "Tea:3 Cream:5", "saved": "Cream:5"},
	},
	"changed removed row": {
		"remove:lines.0 lines.1.count=5", "lines.0.count=7 lines.1.item=Cream", "Someone else has changed a row that you have removed: Tea, 7",
		map[string]string{"mine": "Cream:5", "saved": "Tea:7 Cream:5"},
	},
}

func TestE5_AnswersConcernOnlyTheDisputedParts(t *testing.T) {
	for name, c := range disputes {
		modes := withAgain
		if name == "cell" {
			modes = append(slices.Clone(modes), "bare")
		}
		for choice, want := range c.want {
			inModes(t, name+"/"+choice, modes, func(s invoiceSite, open func() *webtest.Page) {
				page, conflicts := open(), map[string]string{"lines": c.message}
				form := do(page.Form("form"), c.ada)
				s.saveAsBen(c.ben)
				if synctest.Wait(); page.URL() == "/live" {
					s.wantConflicts(form, conflicts)
				} else {
					s.wantRefused(form, conflicts)
					s.wantRefused(form, conflicts)
				}
				s.wantLines(choose(form, "lines", choice), want)
			})
		}
	}
}

// The client in a browser shows the same messages, and stores the same lines.
func TestE5_DisputesInChromium(t *testing.T) {
	browser := chromiumtest.Open(t)
	for name, c := range disputes {
		for choice, want := range c.want {
			t.Run(name+"/"+choice, func(t *testing.T) {
				s := serveInvoice(t)
				server := httptest.NewServer(s.Handler())
				t.Cleanup(server.Close)
				page := browser.Visitor(t)
				page.Goto(server.URL + "/live")
				page.WaitFor(isConnected)
				const isIdle = `!document.querySelector("[aria-busy]")`
				for step := range strings.FieldsSeq(c.ada) {
					if name, value, isEntry := strings.Cut(step, "="); isEntry {
						page.Eval(fmt.Sprintf(`document.forms[0][%q].value = ""`, name), nil)
						page.Type(fmt.Sprintf("[name=%q]", name), value)
					} else {
						page.Click(fmt.Sprintf("[value=%q]", step))
						page.WaitFor(`document.querySelectorAll("[name$='.item']").length !== 2 && ` + isIdle)
					}
				}
				s.saveAsBen(c.ben)
				page.WaitFor(fmt.Sprintf(`document.querySelector("[data-ls-conflict] > span")?.textContent.endsWith(%q)`, c.message))
				page.Click("[data-ls-choice=" + choice + "]")
				page.WaitFor(`!document.querySelector("[data-ls-conflict]") && ` + isIdle)
				page.Eval(`Lockstep.submit(document.forms[0])`, nil)
				s.want("the stored list", s.storedLines(), want)
			})
		}
	}
}

func TestE5_UseSavedShowsTheStoredCellsAndKeepsOtherEntries(t *testing.T) {
	for name, want := range map[string]string{
		"cell": "Tea:7 Cream:5", "cell beside an added row": "Tea:7 Milk:1 Jam:4", "removed row": "Milk:5", "changed removed row": "Tea:7 Milk:5",
	} {
		inModes(t, name, withScript, func(s invoiceSite, open func() *webtest.Page) {
			form := do(open().Form("form"), disputes[name].ada)
			s.saveAsBen(disputes[name].ben)
			synctest.Wait()
			s.wantRefused(form, map[string]string{"lines": disputes[name].message})
			s.wantConflicts(form.UseSaved("lines"), nil)
			s.want("the shown list", linesIn(form.Values()), want)
		})
	}
}

func TestE5_CellsOfAnUpdateAreNoEntriesDuringADispute(t *testing.T) {
	inModes(t, "", withScript[:1], func(s invoiceSite, open func() *webtest.Page) {
		form := do(open().Form("form"), "lines.1.count=3")
		s.saveAsBen("lines.1.count=7 " + addJam)
		s.saveAsBen("remove:lines.0")
		synctest.Wait()
		s.wantRefused(form, map[string]string{"lines": "Someone else has saved “Count” in row 1 (Milk): 7"})
		s.wantLines(form.Fill("lines.0.count", "7").Fill("lines.0.item", "Soy"), "Soy:7 Jam:4")
	})
}

func TestE5_ListWithoutIDsIsOneField(t *testing.T) {
	for choice, want := range map[string]string{"mine": "[{Paid} {Mine}]", "saved": "[{Due}]"} {
		inModes(t, choice, withAgain, func(s invoiceSite, open func() *webtest.Page) {
			form := do(open().Form("form"), "lines.0.count=3 add:notes notes.1.text=Mine")
			s.saveAsBen("notes.0.text=Due")
			s.wantRefused(form, map[string]string{"notes": "Due"})
			s.wantLines(choose(form, "notes", choice), "Tea:3 Milk:1")
			s.want("the list", fmt.Sprint(s.storedInvoice().Notes), want)
		})
	}
}

func TestE5_ChosenFileReplacesAnotherOnlyAfterAChoice(t *testing.T) {
	for choice, want := range map[string]struct{ name, kept string }{"mine": {"ada.pdf", "ada.pdf signed.pdf"}, "saved": {"signed.pdf", "signed.pdf"}} {
		inModes(t, choice, append(slices.Clone(withAgain), "bare"), func(s invoiceSite, open func() *webtest.Page) {
			page, conflicts := open(), map[string]string{"pdf": "signed.pdf"}
			form := do(page.Form("form"), "pdf=ada.pdf lines.0.count=3")
			s.saveAsBen("pdf=signed.pdf")
			if synctest.Wait(); page.URL() == "/live" {
				s.wantConflicts(form, conflicts)
			}
			s.wantRefused(form, conflicts)
			s.wantLines(choose(form, "pdf", choice), "Tea:3 Milk:1")
			s.want("the stored file", s.storedInvoice().PDF.Name, want.name)
			s.want("the store", s.keptFiles(), want.kept) // the handler deletes no replaced file
			s.wantSaved(do(form, "pdf=next.pdf"))
		})
	}
}

// keptFiles returns the contents of the files in the store, apart from the uploads that it deletes after a time.
func (s invoiceSite) keptFiles() string {
	var contents []string
	store := os.DirFS(s.uploads)
	err := fs.WalkDir(store, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(path, "lockstep-unused") {
			return err
		}
		content, err := fs.ReadFile(store, path)
		contents = append(contents, string(content))
		return err
	})
	if err != nil {
		s.t.Fatal(err)
	}
	slices.Sort(contents)
	return strings.Join(contents, " ")
}

// loseAnswers presses Save while the server's answers get lost.
func (s invoiceSite) loseAnswers(form *webtest.Form) {
	routes := s.Handler()
	s.SetHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		routes.ServeHTTP(httptest.NewRecorder(), r)
		w.WriteHeader(http.StatusBadGateway)
	}))
	form.Press("Save")
	s.SetHandler(routes)
}

func TestE5_RepeatAfterALostAnswerHasTheSameTokens(t *testing.T) {
	inModes(t, "", withScript, func(s invoiceSite, open func() *webtest.Page) {
		form := do(open().Form("form"), addJam)
		s.loseAnswers(form)
		s.wantLines(form, "Tea:2 Milk:1 Jam:4")
	})
}

func TestE5_CorrectedRowIsNotAddedTwiceAfterALostAnswer(t *testing.T) {
	inModes(t, "", withScript, func(s invoiceSite, open func() *webtest.Page) {
		form := do(open().Form("form"), addJam)
		s.loseAnswers(form)
		form.Fill("lines.2.count", "5").Press("Save") // the server reports that the first entries are stored
		s.wantRefused(form, map[string]string{"lines": "Row 3 (Jam) may be saved already, as: Jam, 4"})
		s.wantLines(form.UseSaved("lines"), "Tea:2 Milk:1 Jam:4")
	})
}

func TestE3_OwnRowStaysIfItsUpdateComesLate(t *testing.T) {
	inModes(t, "", withScript[:1], func(s invoiceSite, open func() *webtest.Page) {
		page := open()
		page.Freeze()
		form := page.Form("form")
		s.wantLines(do(form, addJam), "Tea:2 Milk:1 Jam:4")
		s.wantLines(do(form, "lines.1.count=8"), "Tea:2 Milk:8 Jam:4")
		page.Thaw()
		page.Equal()
	})
}

func TestE5_DraftKeepsTheBasesOfItsCells(t *testing.T) {
	inModes(t, "", withScript[1:], func(s invoiceSite, open func() *webtest.Page) {
		page, routes := open(), s.Handler()
		form := do(page.Form("form"), "lines.1.count=3")
		s.saveAsBen("remove:lines.0 lines.1.item=Cream lines.1.count=7 " + addJam)
		s.SetHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { // like a sign-in that needs no entry
			s.SetHandler(routes)
			http.Redirect(w, r, "/plain", http.StatusSeeOther)
		}))
		form.Press("Save")
		s.want("the shown list", linesIn(form.Values()), "Cream:3 Jam:4")
		s.wantRefused(form, map[string]string{"lines": "Someone else has saved “Count” in row 1 (Cream): 7"})
		s.wantLines(form.KeepMine("lines"), "Cream:3 Jam:4")
	})
}
