package resource

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

// maxParameter limits the value of a Parameter, in bytes.
const maxParameter = 200

// View is what a live template knows of its page. Viewers with an equal one share their render.
type View struct {
	Params
	core *core
}

// Params are the part of a View that an open page keeps in its token.
type Params struct {
	Scope  string  // the id of the owner or of the team, or ""
	Here   ui.Link // the list with its state, or the page of the row; it opens no dialog
	Parent Parent  `json:",omitzero"`
	May    Rights
}

// Rights say which buttons a viewer gets. They protect nothing, because the rule of each form does that.
type Rights struct {
	Add, Change, Delete bool
	Actions             []string `json:",omitempty"` // by the names of their forms
}

// Parent is the row on whose page a list stands. It is zero for a list on a page of its own.
type Parent struct {
	Field string // the name in JSON of the reference to it
	ID    string
}

// Page is what a template knows that is rendered once for each request.
type Page struct {
	View
	Request *http.Request
	ID      string // of the row whose page this is, or "" in a list
}

// Path returns the address of a page in the resource's area, such as "/customers".
func (v View) Path(page string) ui.Link {
	return ui.Link(v.core.place.path(v.Scope, page))
}

// Row returns the address of the row with an id.
func (v View) Row(id string) ui.Link {
	return v.Path(v.core.page() + "/" + id)
}

// Below returns an address below the list, such as that of "/delete", with the state of the list.
func (v View) Below(suffix string) ui.Link {
	path, _, _ := strings.Cut(string(v.Here), "?")
	return v.Here.At(path + suffix)
}

// Open returns the link that opens a row from the list, on its page or in a dialog.
func (v View) Open(id string) ui.Link {
	if v.core.hasRowPage {
		return v.Row(id).From(v.Here)
	}
	return v.Here.With("edit", id)
}

// editAction returns the address of a form that changes a row. The suffix is "", "/delete" or the page of an action.
func (v View) editAction(id, suffix string) string {
	if v.core.hasRowPage {
		return string(v.Row(id+suffix).With("back", string(v.Here)))
	}
	return string(v.Below("/" + id + suffix))
}

func (v View) sections(ctx context.Context, id string) []templ.Component {
	return site.Sections(ctx, v.core.def.Table.Name, id, string(v.Row(id)))
}

func (v View) file(id, field string) ui.Link {
	return v.Row(id + "/file/" + field)
}

// newRow returns what the dialog for a new row begins with.
func (v View) newRow() anyRow {
	row := v.core.table.newRow()
	if v.Parent.ID != "" {
		row.field(v.core.fields.named(v.Parent.Field)).SetString(v.Parent.ID)
	}
	return row
}

func (row anyRow) field(f table.Field) reflect.Value {
	return reflect.ValueOf(row.value).Elem().FieldByIndex(f.Index)
}

func (p Page) address() url.Values {
	return web.PageURL(p.Request).Query()
}

// viewOf returns a View without Here.
func (c *core) viewOf(r *http.Request) View {
	has := func(right Right) bool { return c.allowRequest(r, right) == nil }
	may := Rights{Add: has(c.def.Add), Change: has(c.def.Change), Delete: has(c.def.Delete)}
	for _, act := range slices.Concat(c.pages.rowActions, c.pages.bulkActions) {
		if has(act.may) {
			may.Actions = append(may.Actions, act.formName)
		}
	}
	return View{Params{Scope: c.place.scopeOf(r), May: may}, c}
}

func (c *core) listView(r *http.Request) View {
	v, page := c.viewOf(r), c.page()
	v.Parent = c.parentOf(r)
	if parent, ok := c.parentWith(v.Parent.Field); ok {
		page = parent.list + "/" + v.Parent.ID + page
	}
	v.Here = ui.Link(c.table.address(r, string(v.Path(page))))
	return v
}

func (c *core) parentOf(r *http.Request) Parent {
	for _, parent := range c.parents {
		if id := r.PathValue(parent.parameter); id != "" {
			return Parent{parent.field, id}
		}
	}
	return Parent{}
}

// parentWith finds the page to which a reference of Under leads.
func (c *core) parentWith(field string) (parentPage, bool) {
	if i := slices.IndexFunc(c.parents, func(p parentPage) bool { return p.field == field }); i >= 0 {
		return c.parents[i], true
	}
	return parentPage{}, false
}

// withOwnParameters adds the accepted value of each Parameter to the encoded filters of a list.
func (c *core) withOwnParameters(r *http.Request, filters string) string {
	if len(c.parameters) == 0 {
		return filters
	}
	address, all := web.PageURL(r).Query(), parametersOf("", filters)
	for name, accepts := range c.parameters {
		value := address.Get(name)
		if isText := utf8.ValidString(value) && !strings.ContainsRune(value, 0); value != "" && isText && len(value) <= maxParameter && accepts(value) {
			all.Set(name, value)
		}
	}
	return all.Encode()
}

func parametersOf(search, filters string) url.Values {
	all, _ := url.ParseQuery(filters) // this program has encoded them
	if search != "" {
		all.Set("q", search)
	}
	return all
}

// piece returns the feature's template for a piece of a page. Without one, it returns a component that renders its children.
func piece(own func(Page) templ.Component, p Page) templ.Component {
	if own == nil {
		return usual()
	}
	return own(p)
}

// livePiece is piece for a template that gets a row, or a page of rows.
func livePiece(own func(View, any) templ.Component, v View, value any) templ.Component {
	if own == nil {
		return usual()
	}
	return own(v, value)
}

func onlyIf(condition bool, component templ.Component) templ.Component {
	if !condition {
		return templ.NopComponent
	}
	return component
}

// failure is a component that renders nothing, and returns an error or nil.
func failure(err error) templ.Component {
	return templ.ComponentFunc(func(context.Context, io.Writer) error { return err })
}
