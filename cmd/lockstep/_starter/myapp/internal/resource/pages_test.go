package resource_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

func TestDialogsLeadBackToTheListWithItsState(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	const list = "/test-books?by=ann&sort=title"
	page := ada.Get(list + "&new=1")
	page.Form("dialog form").Fill("title", "Persuasion").Fill("author", "ann").Choose("test_shelf_id", "", "Oak").Press("Add book")
	sitetest.Want(t, "after Add", page.URL()+" "+page.Flash()+" "+texts(page, "tbody th"), list+" The book is added. Emma|Persuasion")

	page.Goto(page.Find("tbody th a")[0].Attr("href"))
	page.Form("#delete").Submit()
	sitetest.Want(t, "after Delete", page.URL()+" "+page.Flash(), list+" 1 book is deleted.")
	sitetest.Want(t, "a value that no tab has", texts(ada.Load("/test-books?by=cy&page=9&sort=unknown"), "tbody th"), "Persuasion|Ivanhoe")
	sitetest.Want(t, "lines of the export", strings.Count(s.Download(ada, "/test-books.csv?by=bob"), "\n"), 2)
}

func TestEditsOfOneRowDoNotOverwriteEachOther(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	slow := ada.Load("/test-books?edit=emma").Form("dialog form").Fill("title", "Mine")
	ada.Get("/test-books?edit=emma").Form("dialog form").Fill("title", "Theirs").Fill("author", "cy").Press("Save")

	slow.Press("Save")
	sitetest.Want(t, "conflicts", len(slow.Conflicts()), 1)
	slow.KeepMine("title").Press("Save")
	sitetest.Want(t, "merged", s.Count(`test_books WHERE title = 'Mine' AND author = 'cy'`), 1)
}

func TestSelectedRowsAreDeleted(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	page := ada.Get("/test-books")
	page.Form("#selection").Fill("ids", "emma", "ivanhoe").Press("Delete")

	page.WaitText("main h2", "No books yet")
	sitetest.Want(t, "flash", page.Flash(), "2 books are deleted.")
	sitetest.Want(t, "rows", s.Count(`test_books`), 0)
}

func TestPageFollowsItsRowAndHasItsHistory(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	page := ada.Get("/test-shelves/glass")
	ada.Get("/test-shelves/glass?edit-row=1").Form("dialog form").Fill("name", "Crystal").Press("Save")
	page.WaitText("h1", "Crystal")
	page.WaitText("#row-history header p", "ada changed this")

	list := ada.Get("/test-shelves/glass?edit-row=1")
	list.Form("#delete").Submit()
	page.WaitText("main h2", "This shelf does not exist")
	sitetest.Want(t, "status", s.Get(ada, "/test-shelves/glass").StatusCode, http.StatusNotFound)
	sitetest.Want(t, "message", list.Text("#undo-text"), "“Crystal” is deleted.")

	ada.Load("/test-shelves/deleted?q=crystal").Form("#deleted-glass form").Submit()
	page.WaitText("h1", "Crystal")
}

func TestTabHasOnlyTheRowsOfItsParent(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	sitetest.Want(t, "link", ada.Load("/test-books?q=emma").Find("td[data-label=Shelf] a")[0].Attr("href"), "/test-shelves/oak")
	tab := ada.Get("/test-shelves/oak")
	sitetest.Want(t, "tab", tab.URL()+" "+texts(tab, "tbody th"), "/test-shelves/oak/test-books Emma")
	sitetest.Want(t, "its column and its filter for the shelf", len(tab.Find("td[data-label=Shelf], #filter-test_shelf_id")), 0)
	sitetest.Want(t, "lines of its export", strings.Count(s.Download(ada, tab.URL()+".csv"), "\n"), 2)

	tab.Goto(tab.URL() + "/import")
	tab.Form(".import form").Attach("file", webtest.File{Name: "books.csv", Content: []byte("Title,Author\nSanditon,ann\n")}).Submit()
	tab.Wait("#import[data-state=checked]")
	tab.Form("#import form").Press("#import-confirm")
	tab.Wait("#import[data-state=done]")
	sitetest.Want(t, "books on the shelf", s.Count(`test_books WHERE test_shelf_id = 'oak'`), 2)
}

func TestReferenceOffersOnlyTheRowsOfTheOneThatNarrowsIt(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	const boxes = `[name=box_id] option:not([value=""])`
	sitetest.Want(t, "without a shelf", texts(ada.Load("/test-books?new=1"), boxes), "Blue|Red")
	sitetest.Want(t, "on a tab", texts(ada.Load("/test-shelves/pine/test-books?new=1"), boxes), "Blue")

	page := ada.Get("/test-books?edit=emma")
	sitetest.Want(t, "of a stored row", texts(page, boxes), "Red")
	form := page.Form("dialog form").Choose("test_shelf_id", "", "Pine")
	form.Press("Save")
	sitetest.Want(t, "error", form.Errors()["box_id"], "This does not belong to the choice in “Shelf”. Choose another.")
	sitetest.Want(t, "with the stored one", texts(page, boxes), "Blue|Red")
	form.Choose("box_id", "", "Blue").Press("Save")
	sitetest.Want(t, "stored", s.Count(`test_books WHERE id = 'emma' AND test_shelf_id = 'pine' AND box_id = 'blue'`), 1)
}

func TestRefusedDialogOffersWhatFitsAColleaguesChange(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	page := ada.Load("/test-books?edit=ivanhoe")
	form := page.Form("dialog form").Choose("box_id", "", "Blue")
	s.Exec(`UPDATE test_books SET test_shelf_id = 'oak'`)
	form.Press("Save")
	form.Choose("box_id", "", "Red").Press("Save")
	sitetest.Want(t, "stored", s.Count(`test_books WHERE id = 'ivanhoe' AND test_shelf_id = 'oak' AND box_id = 'red'`), 1)
}

func TestActionChangesOnlyRowsThatMeetItsCondition(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	stale, page := ada.Load("/test-shelves/oak"), ada.Get("/test-shelves/oak")
	page.Form(".page-header form").Press("Close")
	page.WaitNone(".page-header form button")
	stale.Form(".page-header form").Press("Close")
	sitetest.Want(t, "a second press is told", stale.Form(".page-header form").Alert(), "This is no longer possible.")
	sitetest.Want(t, "entries of the history", s.Count(`row_history`), 1)

	list := ada.Get("/test-shelves")
	list.Form("#selection").Fill("ids", "glass", "pine").Press("Close")
	sitetest.Want(t, "refusal", list.Form("#selection").Alert(), "“Fragile”, State: A fragile shelf stays open.")
	sitetest.Want(t, "closed after it", s.Count(`test_shelves WHERE state = 'closed'`), 1)

	s.Exec(`UPDATE test_shelves SET name = 'Glass' WHERE id = 'glass'`)
	list = ada.Load("/test-shelves")
	list.Form("#selection").Fill("ids", "oak", "pine", "glass").Press("Close")
	sitetest.Want(t, "flash", list.Flash(), "2 shelves are closed. 1 shelf is unchanged, because this is not possible for it.")
}

func TestProgramSetsOnlyShownAndEditableFields(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	for body, status := range map[string]int{`{"name": "Ash"}`: http.StatusOK, `{"name": "Elm", "state": "closed"}`: http.StatusUnprocessableEntity} {
		sitetest.Want(t, body, s.Post(ada, "/test-shelves", body), status)
	}
	sitetest.Want(t, "name", s.Post(ada, "/test-shelves/oak", `{"from": {"name": "Oak"}, "to": {"name": "Yew"}}`), http.StatusOK)
	sitetest.Want(t, "state", s.Post(ada, "/test-shelves/oak", `{"from": {"state": "open"}, "to": {"state": "closed"}}`), http.StatusUnprocessableEntity)
	sitetest.Want(t, "rows", texts(ada.Load("/test-shelves"), "tbody th"), "Ash|Fragile|Pine|Yew")
}

func TestRowsBelongToTheirOwner(t *testing.T) {
	t.Parallel()
	s, ada := openLibrary(t)
	ada.Get("/test-books?edit=emma").Form("dialog form").Attach("cover", webtest.File{Name: "emma.txt", Content: []byte("Cover")}).Press("Save")
	sitetest.Want(t, "her file", s.Download(ada, "/test-books/emma/file/cover"), "Cover")

	ben := s.User("ben")
	sitetest.Want(t, "his list and dialog", len(ben.Load("/test-books?edit=emma").Find("tbody tr, dialog form")), 0)
	sitetest.Want(t, "lines of his export", strings.Count(s.Download(ben, "/test-shelves/oak/test-books.csv"), "\n"), 1)
	for _, path := range []string{"/test-shelves/oak", "/test-books/emma/file/cover"} {
		sitetest.Want(t, path, s.Get(ben, path).StatusCode, http.StatusNotFound)
		sitetest.Want(t, path+" for a stranger", s.Get(s.Visitor(), path).Request.URL.Path, "/sign-in")
	}
	sitetest.Want(t, "his action", s.Post(ben, "/test-shelves/oak/do.close", `{}`), http.StatusNotFound)
	s.Post(ben, "/test-shelves/do.close", `{"ids": ["oak"]}`)
	s.Post(ben, "/test-books/delete", `{"ids": ["emma"]}`)
	sitetest.Want(t, "her rows", s.Count(`test_books b, test_shelves s WHERE b.id = 'emma' AND s.id = 'oak' AND s.state = 'open'`), 1)
}
