package site

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// The roles of each team. Owners manage it.
const (
	RoleOwner  = "owner"
	RoleMember = "member"
)

// Add a role here, with a line like this one. It needs no migration, and has no right until a ByRole names it.
//
//	var RoleTechnician = addRole("technician")

// ByRole is a right that some roles have in their team. Its method Allow is a TeamRight.
type ByRole []string

// Allow returns actors.ErrUnauthorized unless the user has one of the roles in the team.
func (roles ByRole) Allow(ctx context.Context, team TeamID) error {
	return PerTeam.Roles.Allow(ctx, team, roles...)
}

// AllowIn makes the roles a resource.Right.
func (roles ByRole) AllowIn(ctx context.Context, team string) error {
	return roles.Allow(ctx, TeamID(team))
}

// teamRoles lists all roles, and gives no right. It is no slice, so that code which takes it for a ByRole does not compile.
var teamRoles = struct{ names []string }{[]string{RoleMember, RoleOwner}}

// addRole returns the name, which the database stores. Pages show field_worker as "Field worker". Call it only to declare a variable.
func addRole(name string) string {
	if name == "" || isTeamRole(name) {
		panic(fmt.Sprintf("addRole(%q): a role needs a name that no other has", name))
	}
	teamRoles.names = append(teamRoles.names, name)
	return name
}

// allTeamRoles returns the roles that an owner can give.
func allTeamRoles() []string {
	return slices.Clone(teamRoles.names)
}

func isTeamRole(name string) bool {
	return slices.Contains(teamRoles.names, name)
}

// findTeamRole returns the user's role in a team. It returns "" for a stranger, and for a stored role that this build does not know.
func findTeamRole(ctx context.Context, id TeamID) (string, error) {
	team, err := findTeam(ctx, id)
	if err != nil || !isTeamRole(team.Role) {
		return "", err
	}
	return team.Role, nil
}

// requireKnownRoles stops the start if a role should have the rights of a member, but would have none because teamRoles lacks it.
// The migration team_roles has given those rights to the roles in the table earlier_team_roles.
func (a *App) requireKnownRoles(ctx context.Context) error {
	const list = "memberRoles in internal/site/team.go"
	for _, role := range memberRoles {
		if !isTeamRole(role) {
			return fmt.Errorf("%s has the role %q, which nothing declares: in its place, write addRole(%[2]q)", list, role)
		}
	}
	earlier, err := table.ReadAll[Team](ctx, a.db, `SELECT role FROM earlier_team_roles ORDER BY role`)
	if err != nil {
		return fmt.Errorf("read earlier_team_roles: %w", err)
	}
	var unknown []error
	for _, row := range earlier {
		if !isTeamRole(row.Role) {
			unknown = append(unknown, fmt.Errorf("the role %q would lose the rights of a member: add the line `addRole(%[1]q),` to %s, "+
				"or delete the role from the table earlier_team_roles if it should have no rights", row.Role, list))
		}
	}
	return errors.Join(unknown...)
}

// isInTeam allows all who are in a team, also with a role that has no other right.
func isInTeam(ctx context.Context, id TeamID) error {
	team, err := findTeam(ctx, id)
	if err != nil {
		return err
	}
	return actors.AllowIf(team.ID != "")
}

// checkTeamRole checks the field role of a form.
func checkTeamRole(p *actors.Problems, role string) {
	p.Check("role", isTeamRole(role), "unknown", "Choose "+strings.Join(allTeamRoles(), " or ")+".")
}
