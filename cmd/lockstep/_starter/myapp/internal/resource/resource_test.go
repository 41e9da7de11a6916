package resource_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/resource"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// openNotices serves the notice n1 to all users, with some rights and pages.
func openNotices(t *testing.T, def resource.Def, pages resource.Pages[notice]) sitetest.Site {
	def.Singular, def.Table, pages.Cells, pages.Fields = "test_notice", table.Def{Name: "test_notices", Alias: "n"}, noticeCells, noticeFields
	s := open(t, resource.New[notice](resource.SharedByAll, def).Feature(pages))
	s.Exec(`INSERT INTO test_notices (id, created, text) VALUES ('n1', 1, 'Hello')`)
	return s
}

func TestMissingRightDeniesEveryone(t *testing.T) {
	t.Parallel()
	pin := resource.Action[notice]{Name: "pin", Change: func(*notice) error { return nil }}
	s := openNotices(t, resource.Def{Read: resource.SignedIn, Change: resource.Admins},
		resource.Pages[notice]{With: []resource.Part{resource.Import}, BulkActions: []resource.Action[notice]{pin}})
	ada, ben := s.Admin("ada"), s.User("ben")

	page := ada.Load("/test-notices?new=1")
	sitetest.Want(t, "her buttons, checkboxes and dialog", len(page.Find(".page-header a, [name=ids], dialog")), 0)
	sitetest.Want(t, "her import", s.Get(ada, "/test-notices/import").StatusCode, http.StatusForbidden)
	for _, path := range []string{"/delete", "/n1/delete", "/do.pin"} {
		sitetest.Want(t, path, s.Post(ada, "/test-notices"+path, `{"ids": ["n1"]}`), http.StatusForbidden)
	}
	sitetest.Want(t, "her new row", s.Post(ada, "/test-notices", `{"text": "Hi"}`), http.StatusForbidden)
	sitetest.Want(t, "forms in her dialog", len(ada.Load("/test-notices?edit=n1").Find("dialog form")), 1)

	page = ben.Load("/test-notices?edit=n1")
	sitetest.Want(t, "his dialog", fmt.Sprint(page.Text("#dialog-title"), len(page.Find("dialog form"))), "Hello0")
	sitetest.Want(t, "his edit", s.Post(ben, "/test-notices/n1", `{"from": {}, "to": {}}`), http.StatusForbidden)
}

func TestEachRightNeedsRead(t *testing.T) {
	t.Parallel()
	s := openNotices(t, resource.Def{Read: resource.Admins, Add: resource.SignedIn, Delete: resource.SignedIn},
		resource.Pages[notice]{With: []resource.Part{resource.Menu("table"), resource.RowPage, resource.Import, resource.Export}})
	ben := s.User("ben")
	for _, path := range []string{"", "/n1", ".csv", "/import"} {
		sitetest.Want(t, path, s.Get(ben, "/test-notices"+path).StatusCode, http.StatusForbidden)
	}
	sitetest.Want(t, "delete", s.Post(ben, "/test-notices/delete", `{"ids": ["n1"]}`), http.StatusForbidden)
	sitetest.Want(t, "items of his menu", len(ben.Load("/").Find(`#menu [href="/test-notices"]`)), 0)
}

func TestFeatureReplacesAnyPieceAndKeepsTheRest(t *testing.T) {
	t.Parallel()
	once := func(text string) func(resource.Page) templ.Component {
		return func(p resource.Page) templ.Component { return before(text + p.ID) }
	}
	onList := func(text string) func(resource.View, table.Page[notice]) templ.Component {
		return func(_ resource.View, page table.Page[notice]) templ.Component {
			return before(fmt.Sprint(text, page.Total))
		}
	}
	onRow := func(text string) func(resource.View, notice) templ.Component {
		return func(_ resource.View, row notice) templ.Component { return before(text + row.Text) }
	}
	s := openNotices(t, resource.Def{Read: resource.SignedIn, Add: resource.SignedIn, Change: resource.SignedIn}, resource.Pages[notice]{
		With:    []resource.Part{resource.RowPage, resource.Export},
		Title:   func(row notice) string { return "“" + row.Text + "”" },
		Buttons: once("buttons"), Content: once("content"), Filters: once("filters"), NewDialog: once("new"), Sections: once("sections "),
		Body: onList("body "), BulkButtons: onList("bulk "),
		Header: onRow("header "), RowButtons: onRow("row buttons "), Editor: onRow("editor "),
		Facts: func(resource.View, notice) templ.Component { return templ.Raw(`<p class="own">only facts</p>`) },
		Own: site.Feature{Routes: func(_ *site.App, r chi.Router) {
			r.Get("/test-notices.csv", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "own export") })
		}},
	})
	ada := s.User("ada")
	list := ada.Get("/test-notices?new=1")
	sitetest.Want(t, "pieces of the list", texts(list, ".own"), "buttons|content|filters|body 1|bulk 1|new")
	list.Form("dialog form").Fill("text", "Second").Press("Add test notice")
	sitetest.Want(t, "rows", texts(list, "tbody th"), "“Second”|“Hello”")

	page := ada.Get("/test-notices/n1?edit-row=1")
	sitetest.Want(t, "pieces of the page", texts(page, ".own"), "header Hello|row buttons Hello|only facts|sections n1|editor Hello")
	sitetest.Want(t, "usual facts", len(page.Find(".facts")), 0)
	page.Form("dialog form").Fill("text", "Bye").Press("Save")
	page.WaitText("h1", "“Bye”")
	sitetest.Want(t, "route", s.Download(ada, "/test-notices.csv"), "own export")
}

func TestMistakeStopsTheStartAndNamesTheFix(t *testing.T) {
	define := func(change func(*resource.Def, *resource.Pages[book])) (feature site.Feature) {
		def, pages := bookDef, resource.Pages[book]{Cells: bookCells, Fields: bookFields}
		change(&def, &pages)
		return resource.New[book](resource.PerOwner, def).Feature(pages)
	}
	with := func(parts ...resource.Part) func(*resource.Def, *resource.Pages[book]) {
		return func(_ *resource.Def, p *resource.Pages[book]) { p.With = parts }
	}
	action := []resource.Action[book]{{Name: "delete", Change: func(*book) error { return nil }}}
	for want, change := range map[string]func(*resource.Def, *resource.Pages[book]){
		"needs a Singular":                func(d *resource.Def, _ *resource.Pages[book]) { d.Singular = "" },
		"give its Def the right Read":     func(d *resource.Def, _ *resource.Pages[book]) { d.Read = nil },
		"its Pages need Fields":           func(_ *resource.Def, p *resource.Pages[book]) { p.Fields = nil },
		"add resource.RowPage to With":    func(_ *resource.Def, p *resource.Pages[book]) { p.RowActions = action },
		`the Action "delete" is taken`:    func(_ *resource.Def, p *resource.Pages[book]) { p.BulkActions = action },
		`is none of ["test_shelf_id" "bo`: with(resource.Under("shelf")),
		"Lines needs a field of the kind": with(resource.Lines("Pages", "pages", bookCells)),
		`cannot get the parameter "sort"`: with(resource.Tabs("Sort", "sort", "a")),
		"give its Pages a Query":          with(resource.Tabs("Author", "by", "ann")),
		"write one like UnderPage":        with(resource.UnderPage("box_id", "boxes")),
		"can have only one tab":           with(resource.Under("test_shelf_id"), resource.UnderPage("box_id", "/test-shelves/{id}")),
	} {
		wantPanic(t, want, func() { define(change) })
	}
	wrongTab := define(with(resource.UnderPage("test_shelf_id", "/test-shelves/{shelf_id}")))
	app := open(t, shelves).App.(*site.TestApp).App
	wantPanic(t, "that page is /test-shelves/{test_shelf_id}", func() { wrongTab.Routes(app, chi.NewRouter()) })

	wrongCell := define(func(_ *resource.Def, p *resource.Pages[book]) {
		p.Cells = func(c resource.Cells, row book) templ.Component { return c.File("Cover", "jacket", row.Cover) }
	})
	wantPanic(t, `"jacket" is none of ["cover"]`, func() { wrongCell.Routes(app, chi.NewRouter()) })
	wrongSort := define(func(_ *resource.Def, p *resource.Pages[book]) {
		p.Cells = func(c resource.Cells, row book) templ.Component { return c.Text("Author", "author", row.Author) }
	})
	wantPanic(t, `a cell sorts by "author"`, func() { wrongSort.Routes(app, chi.NewRouter()) })
	wrongInput := define(func(_ *resource.Def, p *resource.Pages[book]) {
		p.Fields = func(f resource.Form, row book) templ.Component {
			return templ.Join(bookFields(f, row), f.Reference("Box", "box", row.BoxID, row.Box))
		}
	})
	wantPanic(t, `Form.Reference needs a field of the kind reference, and "box"`, func() { wrongInput.Routes(app, chi.NewRouter()) })
}

func wantPanic(t *testing.T, want string, call func()) {
	t.Helper()
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
			t.Errorf("the panic is %q, want one with %q", got, want)
		}
	}()
	call()
}
