package notes_test

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/features/notes"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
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
	ada := sitetest.Open(t, site.ForTest(notes.Feature)).User("ada")
	otherWindow := ada.Get("/notes")
	addNote(ada, "Buy milk")
	otherWindow.WaitText("li span", "Buy milk")
}

func TestBlankNoteIsRefused(t *testing.T) {
	t.Parallel()
	form := sitetest.Open(t, site.ForTest(notes.Feature)).User("ada").Get("/notes").Form("main form")
	form.Fill("text", " ").Submit()
	sitetest.Want(t, "error", form.Errors()["text"], "Enter 1 to 500 characters.")
}

func TestEditsInTwoWindowsDoNotOverwriteEachOther(t *testing.T) {
	t.Parallel()
	ada := sitetest.Open(t, site.ForTest(notes.Feature)).User("ada")
	path := addNote(ada, "Buy milk")
	list := ada.Get("/notes")
	slow := ada.Load(path).Form("main form").Fill("text", "Buy tea")

	ada.Get(path).Form("main form").Fill("text", "Buy bread").Submit()
	list.WaitText("li span", "Buy bread")

	slow.Submit()
	sitetest.Want(t, "conflict", slow.Conflicts()["text"], "Buy bread")
	slow.KeepMine("text").Submit()
	list.WaitText("li span", "Buy tea")
}

func TestDeletedNoteLeavesTheList(t *testing.T) {
	t.Parallel()
	ada := sitetest.Open(t, site.ForTest(notes.Feature)).User("ada")
	path := addNote(ada, "Buy milk")
	list := ada.Get("/notes")
	ada.Get(path).Form(`form[action$="/delete"]`).Submit()
	list.WaitNone("li")
}

func TestNoteIsOnlyForItsOwner(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(notes.Feature))
	path := addNote(s.User("ada"), "Buy milk")
	ben := s.User("ben")
	sitetest.Want(t, "ben's notes", len(ben.Get("/notes").Find("li")), 0)
	sitetest.Want(t, "ben reads", s.Get(ben, path).StatusCode, http.StatusNotFound)
	sitetest.Want(t, "ben edits", s.Post(ben, path, `{"from": {}, "to": {}}`), http.StatusNotFound)
	s.Post(ben, path+"/delete", `{}`)
	sitetest.Want(t, "notes after ben's delete", s.Count("notes"), 1)

	request := actors.Request{Type: notes.Notes.Name(), Input: notes.NoteCursor{Owner: "ada"}}
	policy := actors.Rules(notes.Feature.Rules...)
	sitetest.Want(t, "the policy allows the owner", policy.Subscribe(site.WithUser(t.Context(), site.User{ID: "ada"}), request) == nil, true)
	sitetest.Want(t, "the policy allows another", policy.Subscribe(site.WithUser(t.Context(), site.User{ID: "ben"}), request) == nil, false)
}

func TestOlderNotesAreOnFurtherPages(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(notes.Feature))
	ada := s.User("ada")
	// None of them has a time, as after an import.
	s.Exec(`
		WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 200)
		INSERT INTO notes (id, owner, created, text) SELECT 'id' || n, users.id, 0, 'Note ' || n FROM numbers, users`)
	page := ada.Get("/notes")
	page.Form("main form").Fill("text", "The newest").Submit()
	page.WaitText("li:first-child span", "The newest")

	seen := map[string]bool{}
	for _, size := range []int{100, 100, 1} {
		rows := page.Find("li")
		sitetest.Want(t, "notes on the page", len(rows), size)
		for _, note := range rows {
			seen[note.Attr("id")] = true
		}
		if older := page.Find("a[rel=next]"); len(older) > 0 {
			page.Goto(older[0].Attr("href"))
		}
	}
	sitetest.Want(t, "different notes", len(seen), 201)
	sitetest.Want(t, "links after the last page", len(page.Find("a[rel=next]")), 0)
}

func TestFormOfAnEndedSessionLeadsToTheSignInAndBack(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(notes.Feature))
	ada := s.User("ada")
	path := addNote(ada, "Buy milk")
	page := ada.Load(path)
	s.Exec(`DELETE FROM sessions`)

	page.Form(`form[action$="/delete"]`).Submit()
	sitetest.Want(t, "title", page.Text("h1"), "Sign in")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", sitetest.Password).Submit()
	sitetest.Want(t, "page", page.URL(), path)
	sitetest.Want(t, "notes", s.Count("notes"), 1)
}
