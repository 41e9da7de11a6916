package generate

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// scope is what each row of a table belongs to. A table that all users share has a nil scope.
type scope struct {
	Column string
	Noun   string // for the names of tests
	area   string // its resource.Area in the starter
	table  string // to which the column refers
}

var (
	ownerScope = &scope{Column: "owner", Noun: "Owner", area: "resource.PerOwner", table: "users"}
	teamScope  = &scope{Column: "team_id", Noun: "Team", area: "resource.PerTeam", table: "teams"}
)

// teamRoutes begins the routes of a team's pages.
const teamRoutes = "/teams/{team}"

// membershipTables say who is in which team. No resource can refer to them.
var membershipTables = []string{"teams", "memberships", "invitations", "earlier_team_roles"}

// Scope returns what a feature's data belongs to.
func (a access) Scope() *scope {
	switch {
	case a.IsTeam:
		return teamScope
	case a.IsOwned():
		return ownerScope
	}
	return nil
}

// If returns the start of a block of an actor's template for viewers with a right. Only teams have roles, so the block of any other actor
// has neither a start nor an End.
func (a access) If(may string) string { return textIf(a.IsTeam, "\nif "+may+" {") }

// End returns the end of the block that If has started.
func (a access) End() string { return textIf(a.IsTeam, "\n}") }

// Route returns the router's pattern for the path of a feature.
func (a access) Route(path string) string { return textIf(a.IsTeam, teamRoutes) + path }

// AdasPath returns the address at which the user ada of the generated tests finds her data.
func (a access) AdasPath(path string) string {
	return textIf(a.IsTeam, "/teams/"+adasParent.team) + path
}

// BensPath is AdasPath for the user ben.
func (a access) BensPath(path string) string {
	return textIf(a.IsTeam, "/teams/"+bensParent.team) + path
}

// wayTo tells the developer what to open to see a feature.
func (a access) wayTo(path string, feature name) string {
	if a.IsTeam {
		return fmt.Sprintf("a team at /teams, and then %q", feature.Label())
	}
	return path
}

// hasTeams reports whether the application has the starter's teams, and not only a table of that name. Their code counts even without
// their record, because a team's table must never pass for a shared one.
func (app *application) hasTeams() bool {
	return !app.lacksTeams() || app.siteDeclares("TeamID") && app.siteDeclares("ForMembers")
}

// checkTeamPage returns an error if a request adds a page to teams, and the application has a route at or below it.
func (app *application) checkTeamPage(request request) error {
	if !request.IsTeam {
		return nil
	}
	route := request.Route("/" + request.name.Dashed())
	if request.name == "memberships" { // claims has only the routes that are written as one text
		return fmt.Errorf("the new page would be at %s, which lists the team's members: choose another name", route)
	}
	for _, c := range slices.Sorted(maps.Keys(app.claims)) {
		_, taken, _ := strings.Cut(strings.TrimSuffix(string(c), `"`), `"`)
		if strings.HasPrefix(taken+"/", route+"/") {
			return fmt.Errorf("the new page would be at %s, and %s already has %s: choose another name", route, app.claims[c], c)
		}
	}
	return nil
}

// markTeams finds the columns that say to which team a row belongs. It is only for an application with the starter's teams. In any other,
// team_id is an ordinary column.
func (s schema) markTeams() {
	s[teamScope.table].change("id", func(c *column) { c.isTeam = true })
	for _, cs := range s {
		cs.change(teamScope.Column, func(c *column) { c.isTeam = c.refersTo == "" || c.refersTo == teamScope.table })
	}
}

func (s schema) hasTeams() bool { return s.isPerTeam(teamScope.table) }

func (s schema) isPerTeam(table string) bool { return s[table].scope() == teamScope }

func (cs columns) scope() *scope {
	switch {
	case slices.ContainsFunc(cs, func(c column) bool { return c.isTeam }):
		return teamScope
	case cs.has(ownerScope.Column):
		return ownerScope
	}
	return nil
}

// mayShow reports whether all who see a row of a table may also see the row to which one of its columns refers.
func (s schema) mayShow(table string, c column) bool {
	from, to := s[table], s[c.refersTo]
	if to.has(ownerScope.Column) && !from.has(ownerScope.Column) {
		return false
	}
	return to.scope() != teamScope || c.hasTeamKey
}
