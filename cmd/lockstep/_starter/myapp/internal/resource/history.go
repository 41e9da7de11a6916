package resource

// This file has what a table gets with table.Def.History: the changes of a row, Undo, and the page of the deleted rows.

import (
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

type history struct {
	historyObjects
	restoreForm                        *views.FormType[table.Selection]
	liveChanges, liveUndo, liveDeleted *views.Keyed[ui.Link]
}

// historyObjects returns the views.Object of each live query.
type historyObjects interface {
	changesOf(r *http.Request, id string, page int) templ.Component
	deletion(r *http.Request, id string) templ.Component
	allDeleted(r *http.Request) templ.Component
}

type (
	changePage  = table.Page[table.Change]
	deletedPage = table.Page[table.DeletedRow]
)

func (c *core) defineHistory(changes actors.Observed[changePage, changePage], deleted actors.Observed[deletedPage, deletedPage], objects historyObjects) {
	one, restore := c.def.Singular, defineForm[table.Selection](c, "restore_"+c.def.Plural, c.def.Delete)
	c.history = &history{
		historyObjects: objects,
		restoreForm:    restore,
		liveChanges:    views.Keyed1(one+"_history", changes, ui.History),
		liveUndo: views.Keyed1(one+"_undo", deleted, func(list ui.Link, page deletedPage) templ.Component {
			return ui.Undo(restore, list, page.Rows, c.texts.DeletedMany)
		}),
		liveDeleted: views.Keyed1(one+"_deleted", deleted, func(here ui.Link, page deletedPage) templ.Component {
			return ui.DeletedRows(restore, here, page)
		}),
	}
	c.buttons = append(c.buttons, func(v View) templ.Component {
		to := v.Path(c.page() + "/deleted")
		if v.Parent.ID != "" {
			to = to.With(v.Parent.Field, v.Parent.ID)
		}
		return onlyIf(v.May.Delete, ui.DeletedButton(to.From(v.Here)))
	})
	c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list ListRoute) {
		answer := web.Answer{NextFor: c.toList, Again: list.Show, FlashFrom: ui.Counted(c.texts.RestoredOne, c.texts.RestoredMany)}
		r.Post(list.Pattern+"/restore", web.Write(a.Live(), restore, c.restore, answer))
	})
}

func (c *core) mountDeleted(a *site.App, r chi.Router) {
	route := c.place.route(c.page() + "/deleted")
	r.Get(route, a.Live().Page(c.showDeleted))
	r.Post(route, web.Write(a.Live(), c.history.restoreForm, c.restore, web.Answer{Stay: true, Again: c.showDeleted, Flash: c.texts.Restored}))
}

func (c *core) showDeleted(r *http.Request) (templ.Component, error) {
	v := c.viewOf(r)
	v.Here = ui.Link(c.table.address(r, string(v.Path(c.page()+"/deleted"))))
	return deletedRowsPage(Page{View: v, Request: r}), nil
}

func (c *core) deleteWithUndo(r *http.Request, tx *sql.Tx, selected table.Selection) (table.Deletion, error) {
	return c.table.deleter(r).DeleteWithUndo(r.Context(), tx, selected.IDs)
}

func (c *core) restore(r *http.Request, tx *sql.Tx, selected table.Selection) (int64, error) {
	return c.table.deleter(r).Restore(r.Context(), tx, selected.IDs)
}
