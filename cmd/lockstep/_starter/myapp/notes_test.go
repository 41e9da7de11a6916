package main

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// addNote returns the path of the new note's page.
func addNote(browser *webtest.Visitor, text string) string {
	page := browser.Get("/notes")
	page.Form("main form").Fill("text", text).Submit()
	page.WaitText("li span", text)
	return page.Find("li a")[0].Attr("href")
}

func TestNoteAppearsInOtherWindows(t *testing.T) {
	t.Parallel()
	ada := openSite(t).user("ada")
	otherWindow := ada.Get("/notes")
	addNote(ada, "Buy milk")
	otherWindow.WaitText("li span", "Buy milk")
}

func TestBlankNoteIsRefused(t *testing.T) {
	t.Parallel()
	form := openSite(t).user("ada").Get("/notes").Form("main form")
	form.Fill("text", " ").Submit()
	want(t, "error", form.Errors()["text"], "Enter 1 to 500 characters.")
}

func TestEditsInTwoWindowsDoNotOverwriteEachOther(t *testing.T) {
	t.Parallel()
	ada := openSite(t).user("ada")
	path := addNote(ada, "Buy milk")
	list := ada.Get("/notes")
	slow := ada.Load(path).Form("main form").Fill("text", "Buy tea")

	ada.Get(path).Form("main form").Fill("text", "Buy bread").Submit()
	list.WaitText("li span", "Buy bread")

	slow.Submit()
	want(t, "conflict", slow.Conflicts()["text"], "Buy bread")
	slow.KeepMine("text").Submit()
	list.WaitText("li span", "Buy tea")
}

func TestDeletedNoteLeavesTheList(t *testing.T) {
	t.Parallel()
	ada := openSite(t).user("ada")
	path := addNote(ada, "Buy milk")
	list := ada.Get("/notes")
	ada.Get(path).Form(`form[action$="/delete"]`).Submit()
	list.WaitNone("li")
}

func TestNoteIsOnlyForItsOwner(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	path := addNote(s.user("ada"), "Buy milk")
	ben := s.user("ben")
	want(t, "ben's notes", len(ben.Get("/notes").Find("li")), 0)
	want(t, "ben reads", s.get(ben, path).StatusCode, http.StatusNotFound)
	want(t, "ben edits", s.post(ben, path, `{"from": {}, "to": {}}`), http.StatusNotFound)
	s.post(ben, path+"/delete", `{}`)
	want(t, "notes after ben's delete", s.count("notes"), 1)

	request := actors.Request{Type: Notes.Name(), Input: NoteCursor{Owner: "ada"}}
	policy := actors.Rules(noteFeature().rules...)
	want(t, "the policy allows the owner", policy.Subscribe(withUser(t.Context(), User{ID: "ada"}), request) == nil, true)
	want(t, "the policy allows another", policy.Subscribe(withUser(t.Context(), User{ID: "ben"}), request) == nil, false)
}

func TestOlderNotesAreOnFurtherPages(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	// None of them has a time, as after an import.
	s.exec(`
		WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 200)
		INSERT INTO notes (id, owner, created, text) SELECT 'id' || n, users.id, 0, 'Note ' || n FROM numbers, users`)
	page := ada.Get("/notes")
	page.Form("main form").Fill("text", "The newest").Submit()
	page.WaitText("li:first-child span", "The newest")

	seen := map[string]bool{}
	for _, size := range []int{100, 100, 1} {
		notes := page.Find("li")
		want(t, "notes on the page", len(notes), size)
		for _, note := range notes {
			seen[note.Attr("id")] = true
		}
		if older := page.Find("a[rel=next]"); len(older) > 0 {
			page.Goto(older[0].Attr("href"))
		}
	}
	want(t, "different notes", len(seen), 201)
	want(t, "links after the last page", len(page.Find("a[rel=next]")), 0)
}

func TestFormOfAnEndedSessionLeadsToTheSignInAndBack(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	path := addNote(ada, "Buy milk")
	page := ada.Load(path)
	s.exec(`DELETE FROM sessions`)

	page.Form(`form[action$="/delete"]`).Submit()
	want(t, "title", page.Text("h1"), "Sign in")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	want(t, "page", page.URL(), path)
	want(t, "notes", s.count("notes"), 1)
}
