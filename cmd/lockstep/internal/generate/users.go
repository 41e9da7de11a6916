package generate

// With teams, the users of an application are the staff of several companies. So a form can offer the members of a team, and only an
// admin's form can offer all users.

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/types"
	"path"
	"slices"
	"strings"
)

// checkUsersOffered refuses new fields that would offer all users. A field that the application has already is no new one.
func (r *resource) checkUsersOffered(fields []*field) error {
	i := slices.IndexFunc(fields, func(f *field) bool { return f.Target.Table == "users" })
	if i < 0 || r.IsTeam || r.IsAdmin || !r.tables.hasTeams() {
		return nil
	}
	return fmt.Errorf("%s: without --team, the form of %s would list the users of all teams: "+
		"generate %[2]s with --team to offer a team's members, or with --admin, or leave the field out", fields[i].typed, r.Many)
}

// checkNoFormOffersAllUsers returns an error if teams would be added to an application that has such a form for users who are no admins.
func (app *application) checkNoFormOffersAllUsers() error {
	var found []string
	for _, s := range app.sources {
		asksForAdmin := func(other source) bool {
			return path.Dir(other.name) == path.Dir(s.name) && !other.isTest() && bytes.Contains(other.content, []byte(".Admin"))
		}
		if s.isTest() || slices.ContainsFunc(app.sources, asksForAdmin) {
			continue
		}
		for node := range ast.Preorder(s.syntax) {
			if call, isCall := node.(*ast.CallExpr); isCall && offersAllUsers(call) {
				found = append(found, types.ExprString(call.Args[0])+", in "+s.name)
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return fmt.Errorf("nothing has changed, because --team adds teams to the application, and these choices would list the users of all teams:\n  %s\n"+
		"Remove their fields, or let the MayUse of their features return actors.AllowIf(site.UserOf(ctx).Admin). "+
		"With owners, a Where in the table.Source can narrow them instead. Then run the command again", strings.Join(found, "\n  "))
}

// offersAllUsers reports whether a call is that of table.NewChoices for the table users, without a condition.
func offersAllUsers(call *ast.CallExpr) bool {
	if !strings.HasPrefix(types.ExprString(call.Fun), "table.NewChoices[") || len(call.Args) != 3 {
		return false
	}
	source := map[string]string{}
	for node := range ast.Preorder(call.Args[2]) {
		if item, ok := node.(*ast.KeyValueExpr); ok {
			source[types.ExprString(item.Key)] = types.ExprString(item.Value)
		}
	}
	return source["Table"] == `"users"` && source["Where"] == ""
}
