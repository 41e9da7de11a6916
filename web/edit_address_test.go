package web_test

import (
	"bytes"
	"cmp"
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

func TestE4_RelativeActionLeadsOnlyToTheRecordOfItsPage(t *testing.T) {
	for _, tc := range []struct{ action, page, own, other string }{
		{"", "/patrons/1", "/patrons/1", "/patrons/2"},
		{"#form", "/patrons?id=1", "/patrons?id=1", "/patrons?id=2"},
		{"?save", "/patrons/1?tab=b", "/patrons/1?save", "/patrons/2?save"},
		{"edit", "/patrons/1/", "/patrons/1/edit", "/patrons/2/edit"},
		{"edit", "/folders/a/1/", "/folders/a/1/edit", "/folders/a/edit"},
		{"../save", "/patrons/1/forms/a", "/patrons/1/save", "/patrons/2/save"},
		{"forms/save", "/patrons/1/", "/patrons/1/forms/save", "/patrons/2/forms/save"},
		{"patrons/1", "/app/show/1", "/app/patrons/1", "/app/patrons/2"}, // with <base href="/app/">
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
		w := s.send(tc.posted, "application/x-www-form-urlencoded", tab.set(views.FieldRerender, "form").values.Encode(),
			"Lockstep-Action", "1", "Lockstep-Page", tc.named)
		var answer struct{ Page string }
		mustWork(t, json.Unmarshal(w.Body.Bytes(), &answer))
		tab.show(answer.Page)
		if !tab.values.Has("_ls_base:notes") {
			t.Fatalf("the answer has no form: %s", w.Body)
		}
		tab.set("notes", "forged").submit(422, "out of date")
		s.want(patron{Name: "Ada"})
	}
}

var patronHere = views.Component1("patron_here", wholePatron, func(p patron) templ.Component {
	return formAround(views.Form(changePatron, ""), p, nameAndEmail)
})

func TestE4_RelativeActionInAComponentWorksOnlyForItsActorAndIsLoggedOnce(t *testing.T) {
	s := newEditSite(t, patron{}, nil)
	var log bytes.Buffer
	var err error
	s.live, err = web.New(s.rt.Runtime, web.Config{Logger: slog.New(slog.NewTextHandler(&log, nil))})
	mustWork(t, err)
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
		t.Errorf("the log has:\n%s", &log)
	}
}

var hasRenderedPatronHere bool

// Release 0.4 has made these tokens for the name "Ada", with a key of 32 ones.
func TestU6_TokensOfTheReleaseBeforeStayValid(t *testing.T) {
	for action, token := range map[string]string{
		"/patrons/1": "WMcTdij_oOyG.o5r-7X0z~PjkZekHZ1stsOYBARhu1kxH1CgDBSboT_njzDxbEuglkCZKCzjDXu5zzbJ_qX7z_yG0_poGgT0vd8wg",
		"":           "Pqne2hAEydKU.o5r-7X0z~_f5jQ3AWn3ZQ25dA3twMCOn6cGTCYgdUmmOAk8aUUD4SODhaSJr68WWB95sbwt31gI-NJr9gXtywvVg",
		"edit":       "YRqP6cvwPQhX.o5r-7X0z~TESHjncCDK4MnoEfgNFyivszrpS6H_zMCQt9EDXr3pQnyI9acmPrgPx9CXEu6jn4tZ_c1fCn37Lu-KE",
	} {
		s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
		s.action = action
		s.restart(web.Config{Keys: [][]byte{bytes.Repeat([]byte{1}, 32)}})
		tab := s.openAt("/patrons/1/", cmp.Or(strings.Replace(action, "edit", "/patrons/1/edit", 1), "/patrons/1/"))
		if stored, _, _ := strings.Cut(token, "."); stored != tab.storedPart("name") {
			t.Errorf("action %q: an open page would take the token %s for another stored value", action, tab.values.Get("_ls_base:name"))
		}
		tab.set("_ls_base:name", token).set("name", "Bea").submit(303)
		s.want(patron{Name: "Bea"})
	}
}
