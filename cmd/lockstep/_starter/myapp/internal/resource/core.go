package resource

import (
	"cmp"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"

	"example.com/myapp/internal/site"
)

var namePattern = regexp.MustCompile(`^[a-z][a-z\d_]*$`)

// core is a Resource without its type parameters. It does not change after define. It keeps no App, because tests open several at once.
type core struct {
	place   place
	def     Def
	table   anyTable
	fields  fields
	pages   anyPages
	texts   Texts
	feature site.Feature

	addForm, editForm anyForm
	deleteForm        *views.FormType[table.Selection]
	choices           map[string]choices // by a name such as part_id or lines.part_id
	filterChoices     func(scope, field string) views.FirstChoices
	history           *history // is nil for a table without one

	liveTable, liveEditor, liveFacts, liveTitle, liveActors *views.Keyed[Params]

	// Parts add to these.
	hasRowPage, hasImport bool
	parents               []parentPage
	parameters            map[string]func(value string) bool
	buttons, filters      []func(View) templ.Component
	belowFacts            []func(View, anyRow) templ.Component
	listRoutes            []func(*site.App, chi.Router, ListRoute)
}

type anyForm interface {
	Form(action string, options ...views.FormOption) templ.Component
}

// choices returns what a combobox offers. Its second argument is the id in the reference that narrows it, or "".
type choices func(scope, narrowedTo string) views.FirstChoices

func newCore(at place, def Def) *core {
	def.Plural = cmp.Or(def.Plural, def.Table.Name)
	c := &core{place: at, def: def, choices: map[string]choices{}, parameters: map[string]func(string) bool{}}
	c.need(at != nil, "New needs an area, such as resource.PerOwner")
	c.need(namePattern.MatchString(def.Plural), "its Def needs a Plural such as order_items, or a Table with such a Name")
	c.need(namePattern.MatchString(def.Singular) && def.Singular != def.Plural, "its Def needs a Singular such as order_item, which differs from the plural")
	c.need(def.Read != nil, "no one could open it, so give its Def the right Read")
	c.checkRights(def.Add, def.Change, def.Delete)
	if err := at.completeTable(&c.def.Table, def.Read); err != nil {
		c.need(false, "%v", err)
	}
	return c
}

func (c *core) checkRights(rights ...Right) {
	for _, right := range rights {
		c.need(right == nil || c.place.accepts(right), "its rows belong to no team, so each right must be a resource.ByUser, and not a %T", right)
	}
}

// define returns the feature.
func (c *core) define(pages anyPages) site.Feature {
	c.need(c.deleteForm == nil, "Feature is called twice, and a second list needs a feature by hand")
	c.need(pages.cells != nil, "its Pages need Cells")
	c.need(pages.fields != nil || c.def.Add == nil && c.def.Change == nil, "users may add or change its rows, so its Pages need Fields")
	c.pages, c.feature = pages, pages.own
	c.texts = pages.texts.withDefaults(c.def.Singular, c.def.Plural, c.place.hasRoles())

	c.table.defineQueries()
	c.defineChoices("", c.fields)
	c.deleteForm = defineForm[table.Selection](c, "delete_"+c.def.Plural, c.def.Delete)
	for _, addTo := range pages.parts {
		c.need(addTo != nil, "With has a part that is nil")
		addTo(c)
	}
	usesRowPage := c.history != nil || pages.rowActions != nil || pages.rowButtons != nil || pages.header != nil || pages.sections != nil
	c.need(c.hasRowPage || !usesRowPage, "a history, RowActions, RowButtons, Header and Sections stand on the page of a row, so add resource.RowPage to With")
	c.defineActions()
	c.defineComponents()
	if c.hasImport {
		for _, parent := range c.parents {
			c.feature.CSVImport.Under(parent.parameter, parent.field)
		}
	}
	c.feature.Routes = c.routes
	return c.feature
}

// defineChoices defines a live query for each reference and for all tags. The prefix is "", or the name of some lines with a dot.
func (c *core) defineChoices(prefix string, all fields) {
	for _, f := range all {
		c.defineChoices(f.Name+".", f.Lines)
		if f.Table == "" {
			continue
		}
		name := strings.TrimSuffix(f.Name, "_id")
		if f.Kind == table.TagsField {
			name = c.def.Table.Tags[f.Name].Labels
		}
		c.choices[prefix+f.Name] = c.table.defineChoices(c.def.Singular+"_"+strings.ReplaceAll(prefix, ".", "_")+name+"_choices", prefix+f.Name)
	}
}

func (c *core) defineComponents() {
	forViewers := func(isNeeded bool, component *views.Keyed[Params]) *views.Keyed[Params] {
		if isNeeded || c.pages.perViewer {
			return component.PerViewer()
		}
		return component
	}
	one, hasCombobox := c.def.Singular, len(c.choices) > 0 // a combobox reads with the viewer's rights
	c.liveTable = forViewers(false, c.table.onList(one+"_table", listBody))
	c.liveEditor = forViewers(hasCombobox, c.table.onRow(one+"_editor", editor))
	if c.hasRowPage {
		c.liveFacts = forViewers(false, c.table.onRow(one+"_facts", rowFacts))
		c.liveTitle = c.table.onRow(one+"_window_title", windowTitle)
		c.liveActors = forViewers(true, c.table.onRow(one+"_actors", rowActors)) // each viewer passes the rules of those actors
	}
}

// defineForm returns a form, and gives the feature its rule.
func defineForm[In any](c *core, name string, right Right) *views.FormType[In] {
	form := views.DefineForm[In](name)
	c.addRules(senders(c, form, right))
	return form
}

func (c *core) addRules(rules ...actors.Rule) {
	c.feature.Rules = slices.Concat(c.feature.Rules, rules)
}

// allow decides each rule of the resource, and which buttons a user gets.
func (c *core) allow(ctx context.Context, scope string, right Right) error {
	if right == nil {
		return actors.ErrUnauthorized
	}
	if err := c.place.admit(ctx, scope); err != nil {
		return err
	}
	if err := c.def.Read.AllowIn(ctx, scope); err != nil {
		return err
	}
	return right.AllowIn(ctx, scope)
}

func (c *core) allowRequest(r *http.Request, right Right) error {
	return c.allow(r.Context(), c.place.scopeOf(r), right)
}

func (c *core) hasFiles() bool {
	return slices.ContainsFunc(c.fields, func(f table.Field) bool { return f.Kind == table.FileField })
}

func (c *core) hasFilterChoices() bool {
	return slices.ContainsFunc(c.fields, func(f table.Field) bool { return f.IsFilter && f.Table != "" })
}

// page returns the address of the list in its area.
func (c *core) page() string { return "/" + dashed(c.def.Plural) }

// idParameter has the id of a row in the routes.
func (c *core) idParameter() string { return c.def.Singular + "_id" }

func (c *core) idIn(r *http.Request) string { return r.PathValue(c.idParameter()) }

func dashed(name string) string { return strings.ReplaceAll(name, "_", "-") }

// fields are those of a row, or of a line.
type fields []table.Field

// named returns the zero Field if none has the name in JSON.
func (all fields) named(name string) table.Field {
	if i := slices.IndexFunc(all, func(f table.Field) bool { return f.Name == name }); i >= 0 {
		return all[i]
	}
	return table.Field{}
}
