package resource_test

// The tests of this package have tables of their own, so they do not depend on your features.

import (
	"context"
	"errors"
	"io"
	"net/url"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/resource"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
	"example.com/myapp/internal/ui"
)

const tables = `
	CREATE TABLE test_shelves (id text PRIMARY KEY, owner text NOT NULL, created bigint NOT NULL, name text NOT NULL, state text NOT NULL);
	CREATE TABLE test_boxes (id text PRIMARY KEY, owner text NOT NULL, created bigint NOT NULL, name text NOT NULL, test_shelf_id text NOT NULL);
	CREATE TABLE test_books (
		id text PRIMARY KEY, owner text NOT NULL, created bigint NOT NULL, title text NOT NULL, author text NOT NULL,
		test_shelf_id text NOT NULL, box_id text, cover text REFERENCES stored_files
	);
	CREATE TABLE test_team_shelves (id text PRIMARY KEY, team_id text, created bigint NOT NULL, name text NOT NULL, state text NOT NULL);
	CREATE TABLE test_crates (
		id text PRIMARY KEY, owner text NOT NULL REFERENCES users ON DELETE CASCADE, created bigint NOT NULL, name text NOT NULL, state text NOT NULL
	);
	CREATE TABLE test_notices (id text PRIMARY KEY, team_id text, created bigint NOT NULL, text text NOT NULL)`

// A shelf has a page, a history and an action.
type shelf struct {
	ID    string `json:"id" db:"id" form:"server"`
	Name  string `json:"name" db:"name" fieldtag:"title,line,search,export"`
	State string `json:"state" db:"state" fieldtag:"filter"`
}

var closeShelf = resource.Action[shelf]{
	Name: "close",
	May:  resource.SignedIn,
	If:   func(row shelf) bool { return row.State == "open" },
	Change: func(row *shelf) error {
		if row.Name == "Fragile" {
			return actors.RejectField("state", "fragile", "A fragile shelf stays open.")
		}
		row.State = "closed"
		return nil
	},
	DoneAll: "{count} shelves are closed.",
}

var shelves = resource.New[shelf](resource.PerOwner, resource.Def{
	Singular: "test_shelf",
	Read:     resource.SignedIn, Add: resource.SignedIn, Change: resource.SignedIn, Delete: resource.SignedIn,
	Table: table.Def{Name: "test_shelves", Alias: "s", History: true, Enums: table.Enums{"state": {"open", "closed"}}},
}).Feature(resource.Pages[shelf]{
	Cells: func(c resource.Cells, row shelf) templ.Component {
		return templ.Join(c.Title("Name", ""), c.Text("State", "", row.State))
	},
	Fields:      func(_ resource.Form, row shelf) templ.Component { return ui.TextField("Name", "name", row.Name) },
	NewRow:      shelf{Name: "New shelf"},
	Texts:       resource.Texts{One: "shelf", Many: "shelves"},
	With:        []resource.Part{resource.Menu("table"), resource.RowPage},
	RowActions:  []resource.Action[shelf]{closeShelf},
	BulkActions: []resource.Action[shelf]{closeShelf},
	Editable:    []string{"name"},
})

// A book opens in a dialog, and stands on the page of its shelf. Its box is one of that shelf.
type book struct {
	ID        string         `json:"id" db:"id" form:"server"`
	Title     string         `json:"title" db:"title" fieldtag:"title,line,search,sort,export"`
	Author    string         `json:"author" db:"author" fieldtag:"line,export"`
	ShelfID   string         `json:"test_shelf_id" db:"test_shelf_id" fieldtag:"filter" label:"Shelf"`
	Shelf     string         `json:"test_shelf" db:"-" fieldtag:"sort,export" label:"Shelf" form:"server"`
	BoxID     string         `json:"box_id" db:"box_id" fieldtag:"null"`
	Box       string         `json:"box" db:"-" form:"server"`
	Cover     actors.File    `json:"cover" db:"cover" max:"1MB"`
	CoverEdit table.FileEdit `json:"cover_edit" db:"-"`
}

var bookDef = resource.Def{
	Singular: "test_book",
	Read:     resource.SignedIn, Add: resource.SignedIn, Change: resource.SignedIn, Delete: resource.SignedIn,
	Table: table.Def{Name: "test_books", Alias: "b", References: table.References{
		"test_shelf_id": table.Source{Table: "test_shelves", Label: "name"},
		"box_id":        table.Source{Table: "test_boxes", Label: "name", NarrowedBy: "test_shelf_id"},
	}},
}

var books = resource.New[book](resource.PerOwner, bookDef).Feature(resource.Pages[book]{
	Cells:  bookCells,
	Fields: bookFields,
	Texts:  resource.Texts{One: "book", Many: "books"},
	With:   []resource.Part{resource.Import, resource.Export, resource.Under("test_shelf_id"), resource.Tabs("Author", "by", "ann", "bob")},
	Query: func(q *table.Query[book], address url.Values) {
		if author := address.Get("by"); author != "" {
			q.Where("b.author = ?", author)
		}
	},
})

func bookCells(c resource.Cells, row book) templ.Component {
	return templ.Join(c.Title("Title", "title"), c.Reference("Shelf", "test_shelf", row.ShelfID, row.Shelf), c.File("Cover", "cover", row.Cover))
}

func bookFields(f resource.Form, row book) templ.Component {
	return templ.Join(
		ui.TextField("Title", "title", row.Title), ui.TextField("Author", "author", row.Author),
		f.Reference("Shelf", "test_shelf_id", row.ShelfID, row.Shelf), f.Reference("Box", "box_id", row.BoxID, row.Box),
		f.File("Cover", "cover", row.Cover),
	)
}

type notice struct {
	ID   string `json:"id" db:"id" form:"server"`
	Text string `json:"text" db:"text" fieldtag:"title,line,export"`
}

func noticeCells(c resource.Cells, _ notice) templ.Component { return c.Title("Text", "") }

func noticeFields(_ resource.Form, row notice) templ.Component {
	return ui.TextField("Text", "text", row.Text)
}

// before is a template that shows a text, and then the usual piece.
func before(text string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templ.Join(templ.Raw(`<p class="own">`+text+`</p>`), templ.GetChildren(ctx)).Render(templ.ClearChildren(ctx), w)
	})
}

// open runs some features on a database that also has the tables of these tests.
func open(t *testing.T, features ...site.Feature) sitetest.Site {
	return openWithTables(t, tables, features...)
}

func openWithTables(t *testing.T, tables string, features ...site.Feature) sitetest.Site {
	app := site.ForTest()
	address := sitetest.MigratedDatabase(t, app)
	_, err := app.Open(t.Context(), sitetest.Folder(), address, t.TempDir(), false, nil)
	sitetest.Must(t, err)
	_, err = app.DB().ExecContext(t.Context(), tables)
	sitetest.Must(t, errors.Join(err, app.Close()))
	return sitetest.OpenOn(t, site.ForTest(features...), address)
}

// openLibrary gives ada the shelves oak, pine and glass, a box on each of the first two, and the books emma and ivanhoe.
func openLibrary(t *testing.T) (s sitetest.Site, ada *webtest.Visitor) {
	s = open(t, shelves, books)
	ada = s.User("ada")
	for _, insert := range []string{
		`test_shelves SELECT 'oak', id, 1, 'Oak', 'open'`,
		`test_shelves SELECT 'pine', id, 2, 'Pine', 'open'`,
		`test_shelves SELECT 'glass', id, 3, 'Fragile', 'open'`,
		`test_boxes SELECT 'red', id, 1, 'Red', 'oak'`,
		`test_boxes SELECT 'blue', id, 2, 'Blue', 'pine'`,
		`test_books SELECT 'emma', id, 1, 'Emma', 'ann', 'oak', 'red', NULL`,
		`test_books SELECT 'ivanhoe', id, 2, 'Ivanhoe', 'bob', 'pine', NULL, NULL`,
	} {
		s.Exec(`INSERT INTO ` + insert + ` FROM users`)
	}
	return s, ada
}

// texts returns those of the elements that a selector finds, separated by |.
func texts(page *webtest.Page, selector string) (all string) {
	for i, element := range page.Find(selector) {
		if i > 0 {
			all += "|"
		}
		all += element.Text()
	}
	return all
}
