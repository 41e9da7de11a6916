package resource

import (
	"maps"
	"net/http"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/ui"
)

// Part adds routes, buttons or sections to the pages of any table. A feature lists its parts in Pages.With. To write one, follow Export.
type Part func(*core)

// Menu gives each reader an item in the menu. The icon is a name in internal/ui/icon.templ.
func Menu(icon string) Part {
	return func(c *core) {
		c.place.setMenu(&c.feature, c.texts.Heading, c.page(), icon, ruleOf[string](c, c.def.Read))
	}
}

// RowPage gives each row a page. Without it, a row opens in a dialog over the list.
func RowPage(c *core) {
	pages := site.RowPages{c.def.Plural: c.showRow}
	maps.Copy(pages, c.feature.RowPages)
	c.hasRowPage, c.feature.RowPages, rowRoutes[c.def.Plural] = true, pages, c.rowRoute()
}

// Import adds and updates rows from a CSV file. It validates them as the dialog does, and asks the same rights.
func Import(c *core) {
	c.hasImport, c.feature.CSVImport = true, c.table.defineImport(c.texts.Heading)
	c.buttons = append(c.buttons, func(v View) templ.Component { return onlyIf(v.May.Add, ui.ImportButton(v.Here)) })
	c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list ListRoute) {
		a.CSVImportRoutes(r, list.Pattern, c.feature.CSVImport)
	})
}

// Export lets each reader download the list as a CSV file.
func Export(c *core) {
	c.buttons = append(c.buttons, func(v View) templ.Component { return ui.DownloadButton("Export", v.Below(".csv")) })
	c.listRoutes = append(c.listRoutes, func(a *site.App, r chi.Router, list ListRoute) {
		r.Get(list.Pattern+".csv", c.table.exportHandler(a))
	})
}

// ListRoutes adds routes of your own at each address of the list, so also on its tabs. The router has entered the team, if there is one.
// A form on the list reaches them with View.Below.
func ListRoutes(add func(*site.App, chi.Router, ListRoute)) Part {
	return func(c *core) { c.listRoutes = append(c.listRoutes, add) }
}

// Lines shows the lines with a name in JSON as a table, below the facts of their row.
func Lines[L any](label, name string, cells func(Cells, L) templ.Component) Part {
	return linesPart(label, name, reflect.TypeFor[[]L](), withAny(cells))
}

func linesPart(label, name string, slice reflect.Type, cells func(Cells, any) templ.Component) Part {
	return func(c *core) {
		field := c.needField("Lines", name, table.LinesField)
		stored := c.table.newRow().field(field).Type()
		c.need(stored == slice && cells != nil, "Lines(%q) needs a template for the cells of a %s", name, stored.Elem())
		c.belowFacts = append(c.belowFacts, func(v View, row anyRow) templ.Component {
			var lines []anyRow
			for _, line := range row.field(field).Seq2() {
				id := line.FieldByIndex(fields(field.Lines).named("id").Index)
				lines = append(lines, anyRow{ID: id.String(), value: line.Addr().Interface()})
			}
			return lineTable(label, Cells{View: v, fields: field.Lines, isOfLine: true}, lines, reflect.New(slice.Elem()).Interface(), cells)
		})
		c.need(fields(field.Lines).named("id").Name != "", `Lines(%q) needs a field with the tag json:"id" in %s`, name, stored.Elem())
	}
}

// parentPage is the page of another table's row, on which the list is a tab.
type parentPage struct {
	field     string // the reference to that row
	list      string // the address of that table's list, such as /customers
	parameter string // has the id of the row in the routes of its page
}

// plural returns the name under which the other feature has the page in its RowPages.
func (p parentPage) plural() string { return strings.ReplaceAll(p.list[1:], "-", "_") }

var rowRoutePattern = regexp.MustCompile(`^(/[a-z\d-]+)/\{(\w+)\}$`)

// Under shows the list on the page of the row to which a reference leads. For customer_id, that page must be /customers/{customer_id}.
func Under(field string) Part {
	return func(c *core) {
		UnderPage(field, "/"+dashed(c.needField("Under", field, table.ReferenceField).Table)+"/{"+field+"}")(c)
	}
}

// UnderPage is Under for a reference that is not named after its page: UnderPage("buyer_id", "/customers/{customer_id}").
func UnderPage(field, route string) Part {
	return func(c *core) {
		c.needField("UnderPage", field, table.ReferenceField)
		found := rowRoutePattern.FindStringSubmatch(route)
		c.need(found != nil, `%q is no route of a row, so write one like UnderPage(%q, "/customers/{customer_id}")`, route, field)
		parent := parentPage{field, found[1], found[2]}
		c.need(!slices.ContainsFunc(c.parents, func(other parentPage) bool { return other.list == parent.list || other.parameter == parent.parameter }),
			"it is twice under the page %s, which can have only one tab for it", route)
		c.parents = append(c.parents, parent)
		c.feature.Related = append(slices.Clip(c.feature.Related), site.RelatedList{
			Under: parent.plural(),
			Label: c.texts.Heading,
			Path:  c.page(),
			May:   func(r *http.Request) error { return c.allowRequest(r, c.def.Read) },
			Show:  func(r *http.Request) templ.Component { return listTab(Page{View: c.listView(r), Request: r}) },
		})
	}
}

// listParameters are those that the address of each list can have, besides some with a dash.
var listParameters = []string{"q", "sort", "page", "new", "edit"}

// Parameter adds a filter to the address of the list. If a function accepts its value, Pages.Query gets that. Pages.Filters can show a
// control for it.
func Parameter(name string, accepts func(value string) bool) Part {
	return func(c *core) {
		isTaken := c.fields.named(name).IsFilter || slices.Contains(listParameters, name) || c.parameters[name] != nil
		c.need(namePattern.MatchString(name) && !isTaken, "its list cannot get the parameter %q, so choose a free name of letters and underscores", name)
		c.need(accepts != nil, "the parameter %q needs a function that accepts its values", name)
		c.need(c.pages.hasQuery, "nothing reads the parameter %q, so give its Pages a Query", name)
		c.parameters[name] = accepts
	}
}

// Tabs is a Parameter with a tab for each of its values.
func Tabs(label, name string, values ...string) Part {
	return func(c *core) {
		Parameter(name, func(value string) bool { return slices.Contains(values, value) })(c)
		c.filters = append(c.filters, func(v View) templ.Component { return ui.FilterTabs(v.Here, label, name, values) })
	}
}
