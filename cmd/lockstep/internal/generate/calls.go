package generate

// This file has the parameters of those generated functions whose signature depends on a flag or a field, each with its arguments.

import (
	"fmt"
	"slices"
	"strconv"
)

// right is the code that says who may use a resource.
type right struct {
	Comment   string // of the function MayUse, which a team's resource lacks; follows "decides"
	Answer    string // of that function
	OfRequest string // the call that asks in a handler who may read
	InScope   rights // what Readers and NewImport get
	OfForms   rights
	Senders   string // the starter's function for the rule of a form
	Menu      string
}

// rights are functions that allow or deny.
type rights struct{ Read, Change, Delete string }

func sameRights(may string) rights { return rights{may, may, may} }

// Right returns who may use the resource.
func (r *resource) Right() right {
	rows := r.Many.Words()
	if r.IsTeam {
		byRole := rights{"MayRead.Allow", "MayChange.Allow", "MayDelete.Allow"}
		return right{
			OfRequest: "MayRead.Allow(r.Context(), site.TeamOf(r))",
			InScope:   byRole,
			OfForms:   byRole,
			Senders:   "site.TeamSenders",
			Menu:      fmt.Sprintf(`site.TeamMenu(%q, %q, "table", MayRead.Allow)`, r.Many.Label(), r.Path()),
		}
	}
	ofUser := right{
		Comment:   "who sees and changes all " + rows + "." + textIf(r.IsShared, " REGISTRATION says who can get an account."),
		Answer:    "actors.AllowIf(site.IsSignedIn(ctx))",
		OfRequest: "MayUse(r.Context())",
		InScope:   sameRights("site.InAnyScope(MayUse)"),
		OfForms:   sameRights("MayUse"),
		Senders:   "site.Senders",
		Menu:      fmt.Sprintf(`site.MenuLink(%q, %q, "table", MayUse)`, r.Many.Label(), r.Path()),
	}
	switch {
	case r.IsAdmin:
		ofUser.Answer = "actors.AllowIf(site.UserOf(ctx).Admin)"
	case r.IsOwned():
		ofUser.Comment = "who can have " + rows + ". site.AsOwner and Rows.For keep each user to their own."
		ofUser.InScope = sameRights("site.AsOwner(MayUse)")
	}
	return ofUser
}

// If returns the start of a block of a template for viewers with a right, such as f.May.Change. Only teams have roles, so the block of
// any other feature has neither a start nor an End.
func (a access) If(may string) string { return textIf(a.IsTeam, "\nif "+may+" {") }

// End returns the end of the block that If has started.
func (a access) End() string { return textIf(a.IsTeam, "\n}") }

// HasFacts reports whether a row is shown without a form: on its page, or to a role that may not change it.
func (r *resource) HasFacts() bool { return r.HasPage || r.IsTeam }

// listCall is for the templates of the list with its dialogs.
type listCall struct {
	View       string // the type of the parameter f
	Filter     string // the code for the filter in f
	Parameters string
	Arguments  string // in another such template
	OfRequest  string // the arguments in a handler
}

// ListCall has no editID if each row has a page, because the dialog of a row is then on that page.
func (r *resource) ListCall() listCall {
	c := listCall{View: "Filter", Filter: "f", OfRequest: "filterOf(r)"}
	if r.IsTeam {
		c = listCall{View: "listView", Filter: "f.Filter", OfRequest: "listView{filterOf(r), rightsOf(r)}"}
	}
	c.Parameters = "f " + c.View + ", isNew bool" + textIf(!r.HasPage, ", editID string") + textIf(r.HasHistory, ", deletion string")
	c.Arguments = "f, isNew" + textIf(!r.HasPage, ", editID") + textIf(r.HasHistory, ", deletion")
	c.OfRequest += `, query.Has("new") || site.IsProgram(r)` + textIf(!r.HasPage, `, query.Get("edit")`) +
		textIf(r.HasHistory, ", query.Get(ui.DeletedParameter)")
	return c
}

// place is what a live component gets of the page on which it stands. An open page has no request, so it has no other way to its team,
// and to the row under which a list stands.
type place struct {
	Parameter string
	Argument  string
	Link      string // the code for the page's address in the component
	team      string // the same for its team
	May       string // the same for the viewer's rights in that team
}

// InList returns the place of the components of the list.
func (r *resource) InList() place {
	if r.TableNeedsFilter() {
		return place{"f " + r.ListCall().View, "f", "list", "f.Scope", "f.May"}
	}
	return place{Parameter: "list ui.Link", Argument: "list", Link: "list"}
}

// TableNeedsFilter reports whether the components of the list get the filter in place of its link.
func (r *resource) TableNeedsFilter() bool { return r.IsTeam || len(r.Under()) > 0 }

// OnPage returns the place of the components on the page of a row.
func (r *resource) OnPage() place {
	if r.IsTeam {
		return place{"view pageView", "view", "view.Here", "view.Team", "view.May"}
	}
	return place{Parameter: "here ui.Link", Argument: "page.Here", Link: "here"}
}

// editor is the dialog of a stored row.
type editor struct {
	place
	Save, Delete string // the addresses of its forms
	Fields       string // the arguments of the template of the fields
}

// Editor returns the dialog over the page of its row, or else over the list.
func (r *resource) Editor() editor {
	e := editor{
		place:  r.InList(),
		Save:   "string(list.At(" + r.Address("/", "row.ID") + "))",
		Delete: "string(list.At(" + r.Address("/delete") + "))",
	}
	if !r.HasHistory { // the route of the list's own Delete stays on the page, and would not close the dialog
		e.Delete = "string(list.At(" + r.Address("/", "row.ID", `"/delete"`) + "))"
	}
	if r.HasPage {
		back := `.With("back", string(` + r.OnPage().Link + ")))"
		e = editor{place: r.OnPage(), Save: "string(self" + back, Delete: `string((self + "/delete")` + back}
	}
	e.Fields = r.ForFields(e.team) + "row"
	return e
}

// ForFields returns the code for a team with a comma if an input has choices or an address in the team, and otherwise "".
func (r *resource) ForFields(team string) string {
	return textIf(r.IsTeam && len(r.allReferences())+len(r.Files()) > 0, team+", ")
}

// NewRow returns the row with which the dialog for a new one starts.
func (r *resource) NewRow() string {
	parents := each(r.Under(), func(f *field) string { return f.expand("$Field: f.$Field") })
	defaults := each(r.Fields, func(f *field) string { return textIf(f.initial() != "", f.Name.Exported()+": "+f.initial()) })
	return literal("Row", slices.Concat(parents, defaults)...)
}

// cellsCall is what the template of the cells gets before its row. Each item ends with a comma.
type cellsCall struct {
	Parameters string
	InList     string // the arguments
	InFacts    string
}

// CellsCall has the team if a cell has an address in it, and the id of each row on whose page the list can stand.
func (r *resource) CellsCall() cellsCall {
	var c cellsCall
	if r.IsTeam && (r.HasPage || len(r.Under())+len(r.Files()) > 0) {
		c = cellsCall{"team site.TeamID, ", r.InList().team + ", ", r.Editor().team + ", "}
	}
	for _, f := range r.Under() {
		c.Parameters += f.Column().Local() + " string, "
		c.InList += "f." + f.Column().Exported() + ", "
		c.InFacts += `"", `
	}
	return c
}

// TitleLink returns the code for the address to which the title of the variable row leads.
func (r *resource) TitleLink() string {
	if r.HasPage {
		return "ui.Link(" + r.AddressIn("team", "/", "row.ID") + ").From(c.List)"
	}
	return `c.List.With("edit", row.ID)`
}

// choices returns the code for what the combobox of a reference, or the picker of tags, offers.
func (f *field) choices() string {
	scope := strconv.Quote("")
	if s := f.of.Scope(); s != nil {
		scope = s.inTemplate
	}
	choices := f.Variable() + ".In(" + scope + ")"
	if f.IsMember() && !f.IsTags() { // the row can have a member who has left
		return fmt.Sprintf("ui.WithStored(%s, row.%s, %s)", choices, f.goName(), f.Text())
	}
	if f.mayBeHidden() {
		return fmt.Sprintf("ui.OrHidden(%s, row.%s)", choices, f.goName())
	}
	return choices
}
