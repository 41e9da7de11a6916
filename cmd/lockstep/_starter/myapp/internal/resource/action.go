package resource

import (
	"cmp"
	"database/sql"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

var errNotPossible = actors.Reject("not_possible", "This is no longer possible.")

// usualForms are the starts of the names of the other forms.
var usualForms = []string{"add", "edit", "delete", "restore"}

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
	c.completeActions(c.pages.rowActions, c.def.Singular)
	for _, act := range c.pages.rowActions {
		act.rowForm = defineForm[actors.None](c, act.formName, act.may)
	}
	c.completeActions(c.pages.bulkActions, c.def.Plural)
	for _, act := range c.pages.bulkActions {
		form := defineForm[table.Selection](c, act.formName, act.may)
		c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list listRoute) {
			answer := web.Answer{Stay: true, Again: list.show, FlashFrom: web.Result(act.flash)}
			r.Post(list.pattern+act.page(), web.Write(a.Live(), form, act.changeSelected, answer))
		})
	}
}

// completeActions checks some actions, and gives them their defaults.
func (c *core) completeActions(actions []*action, noun string) {
	taken := slices.Clone(usualForms)
	for _, act := range actions {
		c.need(namePattern.MatchString(act.name), "the Action %q needs a Name of small letters and underscores, such as mark_paid", act.name)
		c.need(act.change != nil, "the Action %q needs a function Change", act.name)
		c.need(!slices.Contains(taken, act.name), "the name of the Action %q is taken, so choose another", act.name)
		c.checkRights(act.may)
		taken = append(taken, act.name)
		act.core, act.formName, act.label = c, act.name+"_"+noun, cmp.Or(act.label, ui.LabelOf(act.name))
		act.done, act.doneAll = cmp.Or(act.done, c.texts.Saved), cmp.Or(act.doneAll, c.texts.SavedMany)
	}
}

// page differs from the address of each tab, which has no underscore.
func (act *action) page() string { return "/do_" + act.name }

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

// counts is the result of an action for checked rows.
type counts struct {
	Changed int64 `json:"changed"`
	Skipped int64 `json:"skipped"` // are gone, or do not meet the condition
}

func (act *action) changeSelected(r *http.Request, tx *sql.Tx, selected table.Selection) (done counts, err error) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(selected.IDs))) { // two submits lock their rows in the same order
		isFound, isPossible := false, false
		err := act.core.table.change(r, tx, id, func(row any) error {
			if isFound, isPossible = true, act.isPossible(row); !isPossible {
				return nil
			}
			return act.change(row)
		})
		failure, _ := errors.AsType[*web.Error](err)
		isGone := !isFound && failure != nil && failure.Status == http.StatusNotFound
		switch {
		case err != nil && !isGone:
			return counts{}, err
		case isPossible:
			done.Changed++
		default:
			done.Skipped++
		}
	}
	return done, nil
}

func (act *action) flash(_ *http.Request, done counts) string {
	sentence := func(count int64, one, many string) string {
		switch count {
		case 0:
			return ""
		case 1:
			return one
		}
		return strings.ReplaceAll(many, "{count}", ui.Grouped(count))
	}
	texts := act.core.texts
	return strings.TrimSpace(sentence(done.Changed, act.done, act.doneAll) + " " + sentence(done.Skipped, texts.SkippedOne, texts.SkippedMany))
}

// hasBulkBar reports whether a viewer can do anything with checked rows.
func (v View) hasBulkBar() bool {
	pages := v.core.pages
	return v.May.Delete || pages.bulkButtons != nil || slices.ContainsFunc(pages.bulkActions, func(act *action) bool { return act.isFor(v) })
}
