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

// usualForms are the starts of the names of the other forms.
var usualForms = []string{"add", "edit", "delete", "restore"}

// action is an Action without its type parameter.
type action struct {
	name, label, confirm, done, doneAll, tooLate string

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
		c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list ListRoute) {
			answer := web.Answer{Stay: true, Again: list.Show, FlashFrom: web.Result(act.flash)}
			r.Post(list.Pattern+act.page(), web.Write(a.Live(), form, act.changeSelected, answer))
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
		act.tooLate = cmp.Or(act.tooLate, c.texts.TooLate)
	}
}

// page has a dot, which no tab and no id has.
func (act *action) page() string { return "/do." + act.name }

func (act *action) isFor(v View) bool { return slices.Contains(v.May.Actions, act.formName) }

// outcome is what has become of one row.
type outcome int

const (
	notFound outcome = iota
	notPossible
	changed
)

// apply asks the condition again, because the row may have changed since its button was shown.
func (act *action) apply(r *http.Request, tx *sql.Tx, id string) (result outcome, err error) {
	var title string
	err = act.core.table.change(r, tx, id, func(row anyRow) error {
		result, title = notPossible, row.Title
		if !act.isPossible(row.value) {
			return nil
		}
		result = changed
		return act.change(row.value)
	})
	if refusal, ok := errors.AsType[*actors.Rejected](err); ok && len(refusal.Problems()) > 0 { // a button has no field to show that at
		problem := refusal.Problems()[0]
		label := cmp.Or(act.core.fields.named(problem.Field).Label, problem.Field)
		err = actors.Reject(problem.Code, "“"+title+"”, "+label+": "+problem.Message)
	}
	return result, err
}

func (act *action) changeRow(r *http.Request, tx *sql.Tx, _ actors.None) error {
	result, err := act.apply(r, tx, act.core.idIn(r))
	if err == nil && result == notPossible {
		return actors.Reject("not_possible", act.tooLate)
	}
	return err
}

// counts is the result of an action for checked rows.
type counts struct {
	Changed int64 `json:"changed"`
	Skipped int64 `json:"skipped"` // are gone, or do not meet the condition
}

func (act *action) changeSelected(r *http.Request, tx *sql.Tx, selected table.Selection) (done counts, err error) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(selected.IDs))) { // two submits lock their rows in the same order
		result, err := act.apply(r, tx, id)
		failure, _ := errors.AsType[*web.Error](err)
		isGone := result == notFound && failure != nil && failure.Status == http.StatusNotFound
		switch {
		case err != nil && !isGone:
			return counts{}, err
		case result == changed:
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
