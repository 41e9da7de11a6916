package web_test

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// This file tests that a form keeps the base that its visitor has seen, without JavaScript.

var plainPatron = views.DefineForm[patron]("plain_patron")

// newPlainSite is like newEditSite, but its form is no edit form. A submit replaces the record if it has the stored level.
func newPlainSite(t *testing.T, record patron, cfg web.Config, content func(*editTemplate, patron)) *editSite {
	s := newEditSite(t, record, content)
	s.restart(cfg)
	s.get = func(*http.Request) (templ.Component, error) {
		return formAround(plainPatron.Form(s.action), s.stored(), s.content), nil
	}
	s.post = web.Handle(s.live, plainPatron, func(_ http.ResponseWriter, _ *http.Request, in patron) (actors.None, error) {
		if in.Level != s.stored().Level {
			return actors.None{}, actors.Reject("outdated", "Someone else has saved.")
		}
		s.change(func(p *patron) { *p = in })
		return actors.None{}, nil
	}, web.Answer{Stay: true, Again: s.get})
	return s
}

func TestS46_AnswerKeepsTheVersionThatItsEntriesWereMadeUnder(t *testing.T) {
	for name, version := range map[string]func(*editTemplate, patron){
		"Field": func(w *editTemplate, p patron) { w.field(`<input type="hidden" @>`, "level", p.Level) },
		"by hand": func(w *editTemplate, p patron) {
			_, _ = fmt.Fprintf(w, `<input type="hidden" name="level" value="%d">`, p.Level)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newPlainSite(t, patron{Name: "Ada", Level: 1}, web.Config{}, func(w *editTemplate, p patron) {
				version(w, p)
				nameAndEmail(w, p)
			})
			ben := s.open().set("name", "")
			s.change(func(p *patron) { p.Name, p.Level = "Ann", 2 })
			ben.submit(422, "Please enter a name.").set("name", "Ben").press("preview")
			ben.submit(422, "Someone else has saved.").submit(422, "Someone else has saved.", `value="Ben"`, "Show the new version")
			s.open().set("name", "Ben").submit(303)
		})
	}
}

func TestS46_HiddenValueFollowsItsEntryBackToTheFirstValue(t *testing.T) {
	prices := map[string]int{"North": 10, "South": 20}
	s := newPlainSite(t, patron{Name: "North"}, web.Config{}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		building, _ := views.Entered(w.ctx, "name", p.Name)
		_, _ = fmt.Fprintf(w, `<input type="hidden" name="notes" value="%d">`, prices[building])
	})
	tab := s.open().set("name", "South").press("rooms").press("rooms")
	if tab.set("name", "North").press("rooms"); strings.Contains(tab.html, "This form has changed") {
		t.Error("the form says that it has changed, although no one has saved")
	}
	if tab.submit(303); s.stored().Notes != "10" {
		t.Errorf("North has the price %s, want 10", s.stored().Notes)
	}
}

func TestS46_AnswerHasNewHiddenValuesThatNoEntryDependsOn(t *testing.T) {
	s := newPlainSite(t, patron{Level: 1}, web.Config{}, func(w *editTemplate, p patron) {
		_, _ = fmt.Fprintf(w, `<input type="hidden" name="name" value="Ada"><input type="hidden" name="level" value="%d">`, p.Level)
	})
	onlyButton := s.open()
	s.change(func(p *patron) { p.Level = 2 })
	onlyButton.submit(422).submit(303)

	s.content = func(w *editTemplate, p patron) {
		nameAndEmail(w, p)
		_, _ = fmt.Fprintf(w, `<input type="hidden" name="notes" value="%s">`, strings.ToUpper(views.Was(w.ctx, "name")))
	}
	if got := s.open().set("name", "Ben").press("preview").values.Get("notes"); got != "BEN" {
		t.Errorf("a hidden value that follows from an entry is %q", got)
	}

	s.content = func(w *editTemplate, p patron) {
		_, _ = fmt.Fprintf(w, `<div data-ls-whole><p><input type="hidden" name="level" value="%d"></p></div>`, p.Level)
		_, _ = fmt.Fprintf(w, `<input type="hidden" name="notes" value="%d">`, p.Level)
		nameAndEmail(w, p)
	}
	ben := s.open().set("name", "Ben")
	s.change(func(p *patron) { p.Level = 3 })
	if got := ben.submit(422).values; got.Get("level") != "3" || got.Get("notes") != "2" {
		t.Errorf("a hidden value in a widget is %q, and one behind it is %q", got.Get("level"), got.Get("notes"))
	}
}

// Again gets the POST, which lacks the query of the page.
func TestS46_HiddenValueFromTheQueryOfThePageIsKeptAndIsNoChange(t *testing.T) {
	for _, tc := range []struct{ parameter, otherwise string }{{"next", ""}, {"buyer", "/"}} {
		s := newPurchaseSite(t, "Handle")
		show := func(r *http.Request) (templ.Component, error) {
			back := cmp.Or(r.URL.Query().Get(tc.parameter), tc.otherwise)
			fields := `<input type="hidden" name="buyer" value="` + back + `">` + titleField
			return objectWith(purchaseForm.Form(s.action, views.FormAttrs(templ.Attributes{"id": "purchase"})), fields), nil
		}
		refuse := web.HandleCommand(s.live, purchaseForm, func(http.ResponseWriter, *http.Request, purchase) error {
			return actors.Reject("wrong", "Wrong password.")
		}, web.Answer{Stay: true, Again: show})
		page := body(get(t, s.live.Page(show), "/?"+tc.parameter+"=/orders", nil))
		for range 2 {
			page = body(post(t, refuse, s.action, hiddenIn(t, page)+"buyer=/orders&title=Desk", nil))
			parsed(t, page).expect(t, "[name=buyer]", "value", "/orders")
			if !strings.Contains(page, "Wrong password.") || strings.Contains(page, "This form has changed") {
				t.Errorf("with the parameter %s: %s", tc.parameter, page)
			}
		}
	}
}

func TestE2_FileInputWithoutItsStoredFileReplacesNoneUnasked(t *testing.T) {
	for name, input := range map[string]func(*editTemplate){
		"nil":     func(w *editTemplate) { w.field(`<input type="file" @>`, "scan", nil) },
		"by hand": func(w *editTemplate) { w.WriteString(`<input type="file" name="scan">`) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newBillSite(t, itemAndQty)
			s.get = func(*http.Request) (templ.Component, error) {
				return formAround(editBill.Form(s.action), patron{}, func(w *editTemplate, _ patron) { input(w) }), nil
			}
			s.start(web.Config{})
			ben := s.open()
			if status, message := s.open().attach("scan", "ann.txt"); status != 303 {
				t.Fatalf("the first file gets %d: %s", status, message)
			}
			if _, message := ben.attach("scan", "ben.txt"); s.bill.Scan.Name != "ann.txt" || !strings.Contains(message, "(a file)") {
				t.Fatalf("stored %q, and the form says: %s", s.bill.Scan.Name, message)
			}
			if ben.set("_ls_choice:scan", "mine").try(); s.bill.Scan.Name != "ben.txt" {
				t.Errorf("stored %q after the choice", s.bill.Scan.Name)
			}
		})
	}
}
