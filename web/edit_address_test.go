package web_test

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// ownNotes shows the notes only in the visitor's own record, whose address has a 1.
func ownNotes(s *editSite) {
	s.get = func(r *http.Request) (templ.Component, error) {
		isOwn := strings.Contains(web.PageURL(r).String(), "1")
		return formAround(s.form.Form(s.action), s.stored(), func(w *editTemplate, p patron) {
			if nameAndEmail(w, p); isOwn {
				w.field(`<input @>`, "notes", p.Notes)
			}
		}), nil
	}
	s.answer.Again = s.get
}

func (s *editSite) openAt(page, address string) *editTab {
	s.t.Helper()
	w := httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest("GET", "https://app.example"+page, nil))
	tab := &editTab{editSite: s, address: address}
	tab.show(w.Body.String())
	return tab
}

// startLog restarts the site with a log.
func (s *editSite) startLog() (log *bytes.Buffer) {
	log = &bytes.Buffer{}
	live, err := web.New(s.rt.Runtime, web.Config{Logger: slog.New(slog.NewTextHandler(log, nil))})
	mustWork(s.t, err)
	s.live = live
	return log
}

// renderAsPage has a tab's form rendered again by the script of a visitor who names any page.
func (tab *editTab) renderAsPage(posted, named string) *editTab {
	tab.t.Helper()
	w := tab.send(posted, "application/x-www-form-urlencoded", tab.set(views.FieldRerender, "form").values.Encode(),
		"Lockstep-Action", "1", "Lockstep-Page", named)
	var answer struct{ Page string }
	if json.Unmarshal(w.Body.Bytes(), &answer) != nil || !strings.Contains(answer.Page, "_ls_base:") {
		tab.t.Fatalf("the answer has no form: %s", w.Body)
	}
	tab.show(answer.Page)
	return tab
}

func TestE4_RelativeActionLeadsOnlyToTheRecordOfItsPage(t *testing.T) {
	for _, tc := range []struct{ action, page, own, other string }{
		{"", "/patrons/1", "/patrons/1", "/patrons/2"},
		{"#form", "/patrons?id=1", "/patrons?id=1", "/patrons?id=2"},
		{"?save", "/patrons/1?tab=b", "/patrons/1?save", "/patrons/2?save"},
		{"edit", "/patrons/1/", "/patrons/1/edit", "/patrons/2/edit"},
		{"edit", "/folders/a/1/", "/folders/a/1/edit", "/folders/a/edit"},
		{"../save", "/patrons/1/forms/a", "/patrons/1/save", "/patrons/2/save"},
		{"forms/save", "/patrons/1/", "/patrons/1/forms/save", "/patrons/2/forms/save"},
		{"forms/save?a", "/folders/a/1/", "/folders/a/1/forms/save?a", "/folders/a/forms/save?a"},
		{"", "/ä b/1?q=ä", "/%C3%A4%20b/1?q=%C3%A4", "/%C3%A4%20b/2?q=%C3%A4"},
	} {
		s := newEditSite(t, patron{Name: "Ada"}, nil)
		s.action = tc.action
		ownNotes(s)
		page := strings.NewReplacer("ä", "%C3%A4", " ", "%20").Replace(tc.page)
		s.openAt(page, tc.other).set("notes", "forged").submit(422, "out of date")
		s.want(patron{Name: "Ada"})

		tab := s.openAt(page, tc.own).set("notes", "mine")
		s.change(func(p *patron) { p.Notes = "theirs" })
		tab.submit(422, "<q>theirs</q>").set("_ls_choice:notes", "mine").submit(303)
		s.want(patron{Name: "Ada", Notes: "mine"})
	}
}

// The page of Answer.Again may choose its record by the POST's address or by that of the page, and a visitor can send any pair.
func TestE4_AnswerSealsNothingForAPageThatTheVisitorOnlyNames(t *testing.T) {
	for _, tc := range []struct{ posted, named string }{{"/patrons?id=1", "/patrons?id=2"}, {"/patrons?id=2", "/patrons?id=1"}} {
		s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) { w.field(`<input @>`, "notes", p.Notes) })
		s.action = ""
		tab := s.openAt(tc.posted, "/patrons?id=2")
		tab.values.Del("_ls_base:notes")
		tab.values.Del("notes")
		tab.renderAsPage(tc.posted, tc.named).set("notes", "forged").submit(422, "out of date")
		s.want(patron{Name: "Ada"})
	}
}

var patronHere = views.Component1("patron_here", wholePatron, func(p patron) templ.Component {
	return formAround(views.Form(changePatron, ""), p, nameAndEmail)
})

func TestE4_RelativeActionInAComponentWorksOnlyForItsActorAndIsLoggedOnce(t *testing.T) {
	s := newEditSite(t, patron{}, nil)
	log := s.startLog()
	target := func(r *http.Request) (actors.Ref[patron], error) { return patrons.Ref(r.URL.Path[1:]), nil }
	s.get = patronPage(patronHere)
	s.post = web.Action(s.live, changePatron, target, web.Answer{Stay: true, Again: s.get})

	s.openAt("/1", "/2").set("name", "Forged").submit(422, "This form belongs to another record.")
	s.openAt("/1", "/1").set("name", "Bea").submit(303)
	for id, want := range map[string]string{"1": "Bea", "2": "Ada"} {
		if got := runtimetest.Snapshot(t, s.rt, patrons.Ref(id)).Name; got != want {
			t.Errorf("record %s has the name %q, want %q", id, got, want)
		}
	}
	want := 1
	if hasRenderedPatronHere { // with -count, the process has logged it before
		want = 0
	}
	if hasRenderedPatronHere = true; strings.Count(log.String(), "the action must name the record") != want {
		t.Errorf("the log has:\n%s", log)
	}
}

var hasRenderedPatronHere bool

// The route is /patrons/{id}/{slug}, and the slug means nothing. Only record 1 shows its notes to the visitor.
func TestE4_PageWithEncodedDotsSealsNothingForAnotherRecord(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, nil)
	s.action = ""
	show := func(r *http.Request) (templ.Component, error) {
		return formAround(s.form.Form(""), s.stored(), func(w *editTemplate, p patron) {
			if nameAndEmail(w, p); r.PathValue("id") == "1" {
				w.field(`<input @>`, "notes", p.Notes)
			}
		}), nil
	}
	mux := http.NewServeMux()
	mux.Handle("GET /patrons/{id}/{slug}", s.live.Page(show))
	mux.Handle("POST /patrons/{id}/{slug}", web.Handle(s.live, editPatron, s.save, web.Answer{Stay: true, Again: show}))
	s.post = mux
	for _, page := range []string{"/patrons/1/ada", "/patrons/1/..%2F2%2Fbea"} {
		w := httptest.NewRecorder()
		mux.ServeHTTP(w, httptest.NewRequest("GET", "https://app.example"+page, nil))
		tab := &editTab{editSite: s, address: "/patrons/2/bea"}
		tab.show(w.Body.String())
		if !tab.values.Has("_ls_base:notes") {
			t.Fatalf("%s has no notes: status %d", page, w.Code)
		}
		tab.set("notes", "forged").submit(422, "out of date")
	}
	s.want(patron{Name: "Ada"})
}

func TestE4_FormThatIsSentToAnotherAddressThanItsOwnWorksTheSecondTime(t *testing.T) {
	for name, tc := range map[string]struct{ action, renderedAt, sentTo string }{
		"base element":         {"patrons/1", "/app/show/1", "/app/patrons/1"},
		"fragment of htmx":     {"", "/patrons/1/form", "/patrons"},
		"history.replaceState": {"", "/patrons/1?utm_source=mail", "/patrons/1"},
	} {
		s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
		log := s.startLog()
		s.action, s.post = tc.action, web.Handle(s.live, editPatron, s.save, s.answer)
		for _, entry := range []string{"Bea", "Cy"} {
			s.openAt(tc.renderedAt, tc.sentTo).set("name", entry).submit(422, "out of date").submit(303)
			s.want(patron{Name: entry})
		}
		if strings.Count(log.String(), "begin the action with a slash") != 1 {
			t.Errorf("%s: the log has:\n%s", name, log)
		}
	}
}

func TestE4_RelativeActionOfAMessageCountsWithItsActorAndPath(t *testing.T) {
	s := newEditSite(t, patron{}, nil)
	target := func(r *http.Request) (actors.Ref[patron], error) { return patrons.Ref(r.URL.Query().Get("id")), nil }
	s.get = patronPage(formAround(views.Form(changePatron, ""), patron{Name: "Ada"}, nameAndEmail))
	s.post = web.Action(s.live, changePatron, target, web.Answer{Stay: true})
	s.openAt("/cards/a?id=1", "/cards/a?id=2").set("name", "Bea").submit(422, "another record")
	s.openAt("/cards/a?id=1", "/cards/b?id=1").set("name", "Bea").submit(422, "out of date")
	s.openAt("/cards/a?id=1", "/cards/a?id=1&tab=2").set("name", "Bea").submit(303)
}

// A proxy strips /shop. The script names the page as the browser sees it.
func TestE4_FieldOfAnAnswerCanBeSentWithARelativeButtonBehindAProxy(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		if w.WriteString(`<button formaction="publish">Publish</button>`); views.Was(w.ctx, "name") == "Bea" {
			w.field(`<input @>`, "notes", p.Notes)
		}
	})
	s.action = "save"
	s.restart(web.Config{BasePath: "/shop/lockstep"})
	tab := s.openAt("/patrons/1/", "/patrons/1/publish").set("name", "Bea").renderAsPage("/patrons/1/save", "/shop/patrons/1/")
	tab.set("notes", "mine").submit(303)
}
