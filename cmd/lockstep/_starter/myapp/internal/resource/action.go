package resource

import (
	"cmp"
	"database/sql"
	"errors"
	"net/http"
	"slices"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

var errNotPossible = actors.Reject("not_possible", "This is no longer possible.")

// takenByRoutes are the names that the usual forms and routes have.
var takenByRoutes = []string{"add", "edit", "delete", "deleted", "restore", "import", "file"}

// action is an Action without its type parameter.
type action struct {
	name, label, confirm, done, doneAll string

	may        Right
	isPossible func(row any) bool
	change     func(row any) error

	// defineActions sets these.
	core     *core
	formName string
	rowForm  *views.FormType[actors.None]
}

func (c *core) defineActions() {
	c.need(c.hasRowPage || len(c.pages.rowActions) == 0, "RowActions stand on the page of a row, so add resource.RowPage to With")
	c.completeActions(c.pages.rowActions, c.def.Singular)
	for _, act := range c.pages.rowActions {
		act.rowForm = defineForm[actors.None](c, act.formName, act.may)
	}
	c.completeActions(c.pages.bulkActions, c.def.Plural)
	for _, act := range c.pages.bulkActions {
		form := defineForm[table.Selection](c, act.formName, act.may)
		c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list listRoute) {
			answer := web.Answer{Stay: true, Again: list.show, FlashFrom: ui.Counted(act.done, act.doneAll)}
			r.Post(list.pattern+act.page(), web.Write(a.Live(), form, act.changeSelected, answer))
		})
	}
}

// completeActions checks some actions, and gives them their defaults.
func (c *core) completeActions(actions []*action, noun string) {
	taken := slices.Clone(takenByRoutes)
	for _, act := range actions {
		c.need(namePattern.MatchString(act.name) && act.change != nil, "each Action needs a Name such as mark_paid, and a function Change")
		c.need(!slices.Contains(taken, act.name), "the name of the Action %q is taken, so choose another", act.name)
		c.checkRights(act.may)
		taken = append(taken, act.name)
		act.core, act.formName, act.label = c, act.name+"_"+noun, cmp.Or(act.label, ui.LabelOf(act.name))
		act.done, act.doneAll = cmp.Or(act.done, c.texts.Saved), cmp.Or(act.doneAll, c.texts.SavedMany)
	}
}

func (act *action) page() string { return "/" + dashed(act.name) }

func (act *action) isFor(v View) bool { return slices.Contains(v.May.Actions, act.formName) }

// apply asks the condition again, because the row may have changed since its button was shown.
func (act *action) apply(row any) error {
	if !act.isPossible(row) {
		return errNotPossible
	}
	return act.change(row)
}

func (act *action) changeRow(r *http.Request, tx *sql.Tx, _ actors.None) error {
	return act.core.table.change(r, tx, act.core.idIn(r), act.apply)
}

// changeSelected returns the number of rows that it has changed. It skips one that is gone or does not meet the condition.
func (act *action) changeSelected(r *http.Request, tx *sql.Tx, selected table.Selection) (count int64, err error) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(selected.IDs))) { // two submits lock their rows in the same order
		isFound, isPossible := false, false
		err := act.core.table.change(r, tx, id, func(row any) error {
			if isFound, isPossible = true, act.isPossible(row); !isPossible {
				return nil
			}
			return act.change(row)
		})
		if failure, ok := errors.AsType[*web.Error](err); ok && !isFound && failure.Status == http.StatusNotFound {
			continue
		}
		if err != nil {
			return 0, err
		}
		if isPossible {
			count++
		}
	}
	return count, nil
}

// hasBulkBar reports whether a viewer can do anything with checked rows.
func (v View) hasBulkBar() bool {
	pages := v.core.pages
	return v.May.Delete || pages.bulkButtons != nil || slices.ContainsFunc(pages.bulkActions, func(act *action) bool { return act.isFor(v) })
}
