// Package gallery is an application whose forms consist of widgets from npm. widgets.js starts them.
package gallery

import (
	"embed"
	"io/fs"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// Product is the input of each form.
type Product struct {
	ID       string   `json:"id" form:"server"`
	Title    string   `json:"title"`    // a plain input
	Size     string   `json:"size"`     // Alpine
	Color    string   `json:"color"`    // Tom Select
	Tags     []string `json:"tags"`     // Tom Select with several choices
	Notes    string   `json:"notes"`    // Trix
	Ordered  string   `json:"ordered"`  // flatpickr
	Due      string   `json:"due"`      // flatpickr with altInput
	Remark   string   `json:"remark"`   // in a modal
	Memo     string   `json:"memo"`     // in a modal that a script moves to the body
	Nickname string   `json:"nickname"` // Shoelace's input
	Grade    string   `json:"grade"`    // Shoelace's select
	Urgent   bool     `json:"urgent"`   // Shoelace's switch
	Parts    []Part   `json:"parts"`    // rows, only in edit forms
}

// Part is a row of a product's list.
type Part struct {
	Name string `json:"name"`
}

// tagOptions returns the usual tags, and those that a user has created for the product.
func (p Product) tagOptions() []string {
	return slices.Compact(slices.Sorted(slices.Values(append([]string{"gift", "new", "sale"}, p.Tags...))))
}

// Validate refuses the title "taken".
func (p Product) Validate(problems *actors.Problems) {
	problems.Check("title", p.Title != "taken", "taken", "This title is taken.")
}

// Row is a product with the values that only the server changes.
type Row struct {
	Product
	Visitors int   `json:"visitors"` // stands beside the widgets
	Stock    int   `json:"stock"`    // stands in menus and modals
	Sales    []int `json:"sales"`    // Chart.js
}

// Catalog is the state of the actor.
type Catalog struct {
	Rows []Row `json:"rows"`
}

var (
	Catalogs = actors.Define("catalog", func() Catalog { return Catalog{} })
	Main     = Catalogs.Ref("main")
	// Save replaces the product with the same id, or adds the product.
	Save = actors.Message[Product, int](Catalogs, "save")
	// Edit changes what the user has changed in a product.
	Edit = actors.Message[actors.Edit[Product], int](Catalogs, "edit")
	// Replace sets all rows, as another user or a job would.
	Replace = actors.Message[[]Row, int](Catalogs, "replace")
	Rows    = actors.Observable(Catalogs, "rows", func(c Catalog) []Row { return c.Rows })
)

func init() {
	Save.Handle((*Catalog).save)
	Edit.Handle((*Catalog).edit)
	Replace.Handle((*Catalog).replace)
}

func (c *Catalog) save(_ *actors.Turn[Catalog], in Product) (int, error) {
	if i := slices.IndexFunc(c.Rows, func(row Row) bool { return row.ID == in.ID }); i >= 0 {
		c.Rows[i].Product = in
		return len(c.Rows), nil
	}
	in.ID = "added" + strconv.Itoa(len(c.Rows))
	c.Rows = append(c.Rows, Row{Product: in})
	return len(c.Rows), nil
}

func (c *Catalog) edit(_ *actors.Turn[Catalog], edit actors.Edit[Product]) (int, error) {
	i := slices.IndexFunc(c.Rows, func(row Row) bool { return row.ID == edit.Value().ID })
	if i < 0 {
		return 0, actors.Reject("gone", "This product was removed.")
	}
	return len(c.Rows), edit.Apply(&c.Rows[i].Product)
}

func (c *Catalog) replace(_ *actors.Turn[Catalog], rows []Row) (int, error) {
	c.Rows = rows
	return len(c.Rows), nil
}

// Layout says where a page has its forms. It is the path of that page.
type Layout string

const (
	List  Layout = "list"  // in the items of a views.List
	Loop  Layout = "loop"  // in a loop of one component
	Plain Layout = "plain" // outside of components, on a page without data-ls-merge
	Edits Layout = "edits" // in a loop of one component, as edit forms
	Blank Layout = "blank" // in a component, with one empty form that adds a product
	About Layout = "about" // nowhere
)

//go:embed widgets.js probe.js gallery.css
var files embed.FS

// Routes returns the application's handler. The function read returns the stored rows, and modules has the npm packages.
func Routes(live *web.Live, read func() []Row, modules fs.FS) http.Handler {
	show := func(r *http.Request) (templ.Component, error) {
		return page(Layout(strings.TrimPrefix(web.PageURL(r).Path, "/")), read()), nil
	}
	theCatalog := func(*http.Request) (actors.Ref[Catalog], error) { return Main, nil }
	setID := func(r *http.Request, in *Product) error {
		in.ID = chi.URLParam(r, "id")
		return nil
	}
	setEditID := func(r *http.Request, edit *actors.Edit[Product]) error { return edit.Set("id", chi.URLParam(r, "id")) }
	r := chi.NewRouter()
	r.Use(live.Middleware)
	live.Mount(r)
	r.Handle("/npm/*", http.StripPrefix("/npm/", http.FileServerFS(modules)))
	r.Handle("/files/*", http.StripPrefix("/files/", http.FileServerFS(files)))
	r.Get("/{layout}", live.Page(show))
	r.Post("/products/{id}", web.Action(live, Save, theCatalog, web.Answer{Stay: true, Again: show}, setID))
	r.Post("/edits/{id}", web.Action(live, Edit, theCatalog, web.Answer{Stay: true, Again: show}, setEditID))
	return r
}
