package resource

import (
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

// rowRoutes has the route of each RowPage by its plural, so that a tab under a wrong one stops the start. It does not change after that.
var rowRoutes = map[string]string{}

// ListRoute is a route that shows the list, alone or on the page of a parent.
type ListRoute struct {
	Pattern string
	Show    web.PageFunc                    // the Answer.Again of a form on that page
	Back    func(*http.Request, any) string // its Answer.NextFor, if the form's address is from View.Below
}

func (c *core) routes(a *site.App, all chi.Router) {
	c.checkTemplates()
	c.need(c.hasRowPage || !a.HasSections(c.def.Table.Name), "a feature has a section for its rows, so add resource.RowPage to With")
	r := c.place.enter(a, all)
	c.mountList(a, r, ListRoute{c.place.route(c.page()), c.showList, c.toList})
	for _, parent := range c.parents {
		page := c.place.route(parent.list + "/{" + parent.parameter + "}")
		actual, isDeclared := rowRoutes[parent.plural()]
		c.need(!isDeclared || actual == page, "its tab is under %s, but that page is %s: name it with UnderPage, in the same area", page, actual)
		c.mountList(a, r, ListRoute{page + c.page(), a.RowPage(parent.plural()), c.toList})
	}
	if c.hasFiles() { // a file has the rights of its row
		r.Get(c.rowRoute()+"/file/{field}", a.Live().File(func(r *http.Request) (actors.File, error) {
			return c.table.readFile(a, r, c.idIn(r), r.PathValue("field"))
		}))
	}
	if c.hasRowPage {
		c.mountRowPage(a, r)
	}
	if c.history != nil {
		c.mountDeleted(a, r)
	}
	if own := c.pages.own.Routes; own != nil {
		own(a, all) // comes last, because chi keeps the last handler of a path
	}
}

func (c *core) rowRoute() string {
	return c.place.route(c.page() + "/{" + c.idParameter() + "}")
}

func (c *core) mountList(a *site.App, r chi.Router, list ListRoute) {
	r.Get(list.Pattern, a.Live().Page(list.Show))
	r.Post(list.Pattern, c.table.addHandler(a, web.Answer{NextFor: c.toList, Again: list.Show, Flash: c.texts.Added}))

	deleted := ui.Counted(c.texts.DeletedOne, c.texts.DeletedMany)
	r.Post(list.Pattern+"/delete", c.deleteHandler(a, c.toList, web.Answer{Stay: true, Again: list.Show, FlashFrom: deleted}))
	if !c.hasRowPage { // the dialog of a row is open over the list
		row := list.Pattern + "/{" + c.idParameter() + "}"
		r.Post(row, c.editHandler(a, c.toList, list.Show))
		r.Post(row+"/delete", c.deleteHandler(a, c.toList, web.Answer{NextFor: c.toList, Again: list.Show, FlashFrom: deleted}))
	}
	for _, add := range c.listRoutes {
		add(a, r, list)
	}
}

func (c *core) mountRowPage(a *site.App, r chi.Router) {
	toAll := func(r *http.Request, _ any) string {
		return site.BackToList(r, c.place.path(c.place.scopeOf(r), c.page()))
	}
	toRow := func(r *http.Request, _ any) string { // a user who has given the row away no longer sees it
		if isVisible, err := c.table.isVisible(a, r, c.idIn(r)); err == nil && !isVisible {
			return toAll(r, nil)
		}
		return site.BackToRow(r, c.place.path(c.place.scopeOf(r), c.page()+"/"+c.idIn(r)))
	}
	route, show := c.rowRoute(), a.RowPage(c.def.Plural)
	r.With(site.OpenFirstTab(c.def.Plural)).Get(route, a.Live().Page(show))
	r.Post(route, c.editHandler(a, toRow, show))
	r.Post(route+"/delete", c.deleteHandler(a, toAll, web.Answer{NextFor: toAll, Again: show, Flash: c.texts.Deleted}))
	for _, act := range c.pages.rowActions {
		r.Post(route+act.page(), web.WriteCommand(a.Live(), act.rowForm, act.changeRow, web.Answer{NextFor: toRow, Again: show, Flash: act.done}))
	}
}

// toList leads back to the list. Each of its forms has the state of the list in its address.
func (c *core) toList(r *http.Request, _ any) string {
	return string(c.listView(r).Here)
}

func (c *core) editHandler(a *site.App, next func(*http.Request, any) string, show web.PageFunc) http.HandlerFunc {
	return c.table.editHandler(a, web.Answer{NextFor: next, Again: show, Flash: c.texts.Saved, Editable: c.pages.editable})
}

// deleteHandler gives an answer. If the table has a history, it leads to a list instead, which offers Undo.
func (c *core) deleteHandler(a *site.App, toList func(*http.Request, any) string, answer web.Answer) http.HandlerFunc {
	if c.history != nil {
		return web.Write(a.Live(), c.deleteForm, c.deleteWithUndo, ui.AnswerWithUndo(toList, answer.Again))
	}
	return web.Write(a.Live(), c.deleteForm, c.delete, answer)
}

func (c *core) delete(r *http.Request, tx *sql.Tx, selected table.Selection) (int64, error) {
	return c.table.deleter(r).Delete(r.Context(), tx, selected.IDs)
}

func (c *core) showList(r *http.Request) (templ.Component, error) {
	// The rule of the list would come too late for what the feature's own templates show around it.
	return listPage(Page{View: c.listView(r), Request: r}), c.allowRequest(r, c.def.Read)
}

// showRow renders the page of one row, with the lists that other features have under it.
func (c *core) showRow(a *site.App, r *http.Request) (templ.Component, error) {
	id, err := c.table.readID(a, r, c.idIn(r))
	if err != nil {
		return nil, err
	}
	if id == "" {
		return nil, web.Fail(http.StatusNotFound, "deleted", c.texts.Missing+". "+c.texts.WhyMissing)
	}
	v := c.viewOf(r)
	parts, err := site.RowPageOf(r, c.def.Plural, string(v.Row(id)))
	v.Here = parts.Here
	return rowPage(Page{View: v, Request: r, ID: id}, parts), err
}
