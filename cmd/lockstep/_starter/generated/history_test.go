package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// withAndWithoutJavaScript returns both ways in which a browser opens a page.
func withAndWithoutJavaScript(browser *webtest.Visitor) []func(string, ...webtest.Option) *webtest.Page {
	return []func(string, ...webtest.Option) *webtest.Page{browser.Get, browser.Load}
}

func TestHistoryShowsFieldsAndLinesAsItsViewerMaySeeThem(t *testing.T) {
	t.Parallel()
	_, ada, ben := siteWithTickets(t, "technician")
	hers, his := ada.Get(allTickets+"/pump"), ben.Get(allTickets+"/pump")
	form := ada.Load(allTickets + "/pump/photos?edit-row=1").Form("dialog form")
	form.Fill("title", "Big pump").Fill("client_id", "").Fill("lines.0.hours", "5").Press("Save")

	for _, page := range []*webtest.Page{hers, his} {
		page.WaitText("#row-history header p", "ada changed this")
		sitetest.Want(t, "labels", textsOf(page, "#row-history dt"), "Title, Client, Lines, Hours")
		sitetest.Want(t, "new values", textsOf(page, "#row-history ins"), "Big pump, 5")
	}
	sitetest.Want(t, "her old values", textsOf(hers, "#row-history del"), "Pump, Secret mill, 2")
	sitetest.Want(t, "his old values", textsOf(his, "#row-history del"), "Pump, Hidden, 2")
	sitetest.Want(t, "ben has received a label", strings.Contains(ben.Received(), "Secret"), false)
}

func TestLongHistoryHasPages(t *testing.T) {
	t.Parallel()
	_, ada, _ := siteWithTickets(t, "member")
	for n := range 26 {
		ada.Load(allTickets+"/roof/photos?edit-row=1").Form("dialog form").Fill("title", fmt.Sprint("Roof ", n+1)).Press("Save")
	}
	page := ada.Load(allTickets + "/roof")
	sitetest.Want(t, "the newest", page.Find("#row-history ins")[0].Text(), "Roof 26")
	page.Goto(page.Find("#row-history nav a")[0].Attr("href"))
	sitetest.Want(t, "the second page", textsOf(page, "#row-history ins"), "Roof 1")
}

func TestUndoReturnsToTheListOfTheDeletion(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithTickets(t, "member")
	for _, open := range withAndWithoutJavaScript(ada) {
		for _, c := range []struct{ start, form, list string }{
			{allPhotos + "?q=valve", "#selection", allPhotos + "?q=valve"},
			{allTickets + "/pump/photos?sort=caption", "#selection", allTickets + "/pump/photos?sort=caption"},
			{allPhotos + "/valve?edit-row=1", "#delete", allPhotos},
		} {
			page := open(c.start)
			if c.form == "#selection" {
				page.Form(c.form).Fill("ids", "valve")
			}
			page.Form(c.form).Submit()
			sitetest.Want(t, "message after "+c.start, page.Text("#undo-text"), "“Valve” is deleted.")
			sitetest.Want(t, "photos", s.Count(`photos`), 1)

			page.Form("#undo form").Press("Undo")
			sitetest.Want(t, "next page", page.URL(), c.list)
			sitetest.Want(t, "flash", page.Flash(), "1 photo is restored.")
			page.WaitText("#photo-valve th", "Valve")
		}
	}
}

func TestRefusedRestoreSaysWhatStandsInTheWay(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithTickets(t, "member")
	list := ada.Load(allPhotos)
	list.Form("#selection").Fill("ids", "tile").Press("Delete")
	undoPhoto := list.URL()
	list.Goto(allTickets)
	list.Form("#selection").Fill("ids", "roof").Press("Delete")
	s.Exec(`UPDATE tickets SET title = 'Roof'`)

	for _, open := range withAndWithoutJavaScript(ada) {
		for _, c := range []struct{ address, form, obstacle string }{
			{list.URL(), "#undo form", "Title"},
			{allTickets + "/deleted", "#deleted-roof form", "Title"},
			{undoPhoto, "#undo form", "Ticket"},
			{allPhotos + "/deleted", "#deleted-tile form", "Ticket"},
		} {
			page := open(c.address)
			page.Form(c.form).Submit()
			if alert := page.Form(c.form).Alert(); !strings.Contains(alert, c.obstacle) {
				t.Errorf("%s says %q, and does not name the %s", c.address, alert, c.obstacle)
			}
		}
	}
	sitetest.Want(t, "rows", s.Count(`tickets`)+s.Count(`photos`), 2)
}

func TestRestoredRowHasItsLinesAndItsFile(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithTickets(t, "member")
	picture := webtest.File{Name: "valve.gif", Content: []byte("GIF89a valve")}
	ada.Load(allPhotos+"/valve?edit-row=1").Form("dialog form").Attach("image", picture).Press("Save")
	deleted := ben.Get(allTickets + "/deleted")
	ada.Load(allPhotos + "/valve?edit-row=1").Form("#delete").Submit()
	ada.Load(allTickets + "/pump/photos?edit-row=1").Form("#delete").Submit()

	deleted.WaitText("#deleted-pump [data-label='Deleted by']", "ada")
	deleted.Form("#deleted-pump form").Submit()
	deleted.WaitText("main h2", "Nothing to restore")
	ben.Load(allPhotos + "/deleted").Form("#deleted-valve form").Submit()
	page := ada.Load(allTickets + "/pump")
	sitetest.Want(t, "line", page.Text("#ticket-line-a [data-label=Deal]"), "Secret tea")
	sitetest.Want(t, "history", textsOf(page, "#row-history header p"), "ben restored this, ada deleted this")
	sitetest.Want(t, "file", s.Download(ada, allPhotos+"/valve/file/image"), string(picture.Content))
}

func TestDeletedAccountLeavesNoNameInAHistory(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithTickets(t, "member")
	s.Exec(`UPDATE users SET name = 'Ben "B." Miller' WHERE name = 'ben'; UPDATE tickets SET assignee_id = NULL`)
	for _, ticket := range []string{"/pump", "/roof"} {
		ada.Load(allTickets+ticket+"/photos?edit-row=1").Form("dialog form").Choose("assignee_id", "Miller", `Ben "B." Miller`).Press("Save")
	}
	page := ada.Get(allTickets + "/pump")
	page.WaitText("#row-history ins", `Ben "B." Miller`)
	s.Exec(`DELETE FROM photos`)
	s.Post(ada, allTickets+"/delete", `{"ids": ["roof"]}`)
	sitetest.Want(t, "deleted rows with his name", s.Count(`deleted_rows WHERE content LIKE '%Miller%'`), 1)

	ben.Get("/account/delete").Form("main form").Fill("current", sitetest.Password).Submit()
	page.WaitText("#row-history ins", "A former user")
	const named = `(SELECT changes AS document FROM row_history UNION ALL SELECT content FROM deleted_rows) AS kept WHERE document LIKE '%Miller%'`
	for end := time.Now().Add(time.Minute); s.Count(named) > 0 && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond)
	}
	sitetest.Want(t, "documents with his name", s.Count(named), 0)
	sitetest.Want(t, "the filter finds his rows", strings.Contains(ada.Load(allTickets).Text("select[name=assignee_id]"), "A former user"), true)
}

func TestRestoreSaysWhatHasNotComeBack(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithTickets(t, "member")
	s.Exec(`DELETE FROM photos`)
	for _, open := range withAndWithoutJavaScript(ada) {
		s.Exec(`ALTER TABLE tickets ADD COLUMN phone text`)
		s.Exec(`UPDATE tickets SET phone = '123'`)
		ada.Load(allTickets + "/roof/photos?edit-row=1").Form("#delete").Submit()
		s.Exec(`ALTER TABLE tickets DROP COLUMN phone`)
		page := open(allTickets + "/deleted")
		page.Form("#deleted-roof form").Submit()
		sitetest.Want(t, "flash", page.Flash(), "The ticket is restored. “Roof” came back without Phone. Its history says what is missing.")
	}

	page := ada.Load(allTickets + "/pump/photos?edit-row=1")
	page.Form("#delete").Submit()
	s.Exec(`DELETE FROM clients`)
	page.Form("#undo form").Press("Undo")
	sitetest.Want(t, "flash of Undo", page.Flash(), "1 ticket is restored. “Pump” came back without Client “Secret mill”. Its history says what is missing.")
	sitetest.Want(t, "history", textsOf(ada.Load(allTickets+"/pump"), "#row-history dt, #row-history .lost"), "Client, Secret mill")
}

func TestDeletedOnATabHasOnlyItsRowsAndASearch(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithTickets(t, "member")
	s.Exec(`UPDATE photos SET caption = 'Front'`)
	ada.Load(allPhotos).Form("#selection").Fill("ids", "valve", "tile").Press("Delete")
	page := ada.Load(allTickets + "/pump/photos")
	page.Goto(page.Find(`.tab-buttons a[href*="/deleted"]`)[0].Attr("href"))
	sitetest.Want(t, "rows of the tab", textsOf(page, "tbody [data-label=Details]"), "Ticket: Pump")
	sitetest.Want(t, "the way back", page.Find(".crumb")[0].Attr("href"), allTickets+"/pump/photos")

	page.Goto(page.Find(".deleted-rows .note a")[0].Attr("href"))
	sitetest.Want(t, "all rows", textsOf(page, "tbody [data-label=Details]"), "Ticket: Pump, Ticket: Roof")
	page.Form("form[role=search]").Fill("q", "roof").Submit()
	sitetest.Want(t, "found rows", textsOf(page, "tbody [data-label=Details]"), "Ticket: Roof")
}
