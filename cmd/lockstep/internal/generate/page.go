package generate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// parentPage is the page of another table's rows, on which a resource has a list.
type parentPage struct {
	One, Many name
}

// placeUnder follows one flag --under.
func (r *resource) placeUnder(app *application, typed name) error {
	i := r.indexOfReference(typed)
	if i < 0 && r.Existing != nil {
		var names []string
		for _, f := range r.References() {
			names = append(names, string(f.Name))
		}
		return fmt.Errorf("it must name a foreign key of %s, which has %s", r.TableName(), cmp.Or(strings.Join(names, ", "), "none"))
	}
	if i < 0 {
		return fmt.Errorf("it must name a reference of the new resource: add the field %s:references", typed.singular())
	}
	f, table := r.Fields[i], r.Fields[i].Target.Table
	if slices.ContainsFunc(r.Under(), func(other *field) bool { return other.Target.Table == table }) {
		return fmt.Errorf("the page of one of the %s can have only one list of %s: leave out this flag", table.Words(), r.Many.Words())
	}
	if r.IsTeam && !f.StaysInTeam() {
		return fmt.Errorf("the pages of %s are in no team, so they cannot show a team's %s: leave out this flag", table.Words(), r.Many.Words())
	}
	f.Page = app.pageOf(r.Route("/"+table.Dashed()), table)
	if r.Existing != nil {
		f.Page = app.pageOfExisting(f)
	}
	if table == r.TableName() && r.HasPage {
		f.Page = &parentPage{One: r.One, Many: r.Many}
	}
	if r.isRecorded { // its code has the page, whatever the owner has made of it since
		f.Page = cmp.Or(f.Page, &parentPage{One: table.singular(), Many: table})
		return nil
	}
	if f.Page == nil && r.Existing != nil {
		return fmt.Errorf("the rows of %s have no page with the id in %s: give that table a screen with --page first", table, f.stored.column.Name)
	}
	if f.Page == nil {
		return fmt.Errorf("the rows of %s have no page: generate %[1]s with --page, or add resource.RowPage to its Pages", table)
	}
	return nil
}

// indexOfReference finds a reference by its name, its column or its table. It returns -1 if there is none.
func (r *resource) indexOfReference(typed name) int {
	if i := slices.IndexFunc(r.Fields, func(f *field) bool { return f.IsReference() && (f.Name == typed || f.Column() == typed) }); i >= 0 {
		return i
	}
	return slices.IndexFunc(r.Fields, func(f *field) bool { return f.IsReference() && f.Target.Table == typed })
}

// avoidTitleOfParent chooses another title than a reference of --under, because all rows of a tab would have the same one.
func (r *resource) avoidTitleOfParent(under []name) {
	isParent := func(f *field) bool {
		return slices.ContainsFunc(under, func(typed name) bool { return r.indexOfReference(typed) == slices.Index(r.Fields, f) })
	}
	others := slices.DeleteFunc(r.titleCandidates(), func(f *field) bool { return isParent(f) || f.kind.name == "bool" })
	if isParent(r.Title()) && len(others) > 0 {
		r.tables[string(r.Many)].change(string(others[0].Column()), func(c *column) { c.isTitle = true })
	}
}

// pageOf finds the page that --page has given to the rows of a table, whose list has a route. It returns nil if there is none.
func (app *application) pageOf(route string, table name) *parentPage {
	if app.claims[rowPage(table)] == "" {
		return nil
	}
	if parent := app.records[table]; parent.hasPage {
		return &parentPage{One: cmp.Or(parent.singular, table.singular()), Many: table}
	}
	for c := range app.claims {
		parameter, isBelow := strings.CutPrefix(string(c), strings.TrimSuffix(string(pageRoute(route+"/{")), `"`))
		if one, isID := strings.CutSuffix(parameter, `_id}"`); isBelow && isID {
			return &parentPage{One: name(one), Many: table}
		}
	}
	return nil
}

// Under returns the references whose rows have the list on their pages.
func (r *resource) Under() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Page != nil })
}

// treeParent returns the column of the reference of --under that leads to the resource's own table, or "".
func (r *resource) treeParent() name {
	for _, f := range r.Under() {
		if f.Target.Table == r.TableName() {
			return f.Column()
		}
	}
	return ""
}

// underPart returns the resource.Part that shows the list on the page to which the field refers.
func (f *field) underPart() string {
	if f.Page.Many == f.Target.Table && f.Page.One == f.Name {
		return fmt.Sprintf("resource.Under(%q)", f.Column())
	}
	return fmt.Sprintf(`resource.UnderPage(%q, "/%s/{%s_id}")`, f.Column(), f.Page.Many.Dashed(), f.Page.One)
}
