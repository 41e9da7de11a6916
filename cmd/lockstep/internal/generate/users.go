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
		if s.isTest() || slices.ContainsFunc(app.sources, asksForAdmin) && !slices.ContainsFunc(declarationsIn(s.syntax), declaration.hasFormForAll) {
			continue
		}
		for node := range ast.Preorder(s.syntax) {
			if literal, ok := node.(*ast.CompositeLit); ok && offersAllUsers(literal) {
				found = append(found, "a table.Source in "+s.name)
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return fmt.Errorf("nothing has changed, because --team adds teams to the application, and these choices would list the users of all teams:\n  %s\n"+
		"Remove their fields, or give the rights of their features only to admins, as resource.Admins does. "+
		"With owners, a Where in the table.Source can narrow them instead. Then run the command again", strings.Join(found, "\n  "))
}

// hasFormForAll reports whether each user gets a dialog of the resource.
func (d declaration) hasFormForAll() bool {
	return slices.ContainsFunc([]string{"Add", "Change"}, func(right string) bool {
		value := valueIn(d.call, "resource.Def", right)
		return value != nil && types.ExprString(value) == "resource.SignedIn"
	})
}

// offersAllUsers reports whether a literal is a table.Source for the table users, without a condition.
func offersAllUsers(literal *ast.CompositeLit) bool {
	source := pairsOf(literal)
	isSource := literal.Type != nil && types.ExprString(literal.Type) == "table.Source"
	return isSource && firstText([]ast.Expr{source["Table"]}) == "users" && source["Where"] == nil
}
