package resource

import (
	"context"
	"fmt"
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/site"
)

// PerTeam is the area of the tables with the column team_id. Its right Read is a site.ByRole.
var PerTeam = Area[site.TeamID]{site.PerTeam, teamPlace{}}

// Members is a reference to a user that offers each team its members.
var Members = table.Source{
	Table:  "users",
	Label:  "name",
	Detail: "email",
	Where:  "id IN (SELECT user_id FROM memberships WHERE team_id = ?)",
	Reads:  map[string]string{"memberships": "team_id"},
}

// Team returns the team of a resource that is PerTeam.
func (v View) Team() site.TeamID { return site.TeamID(v.Scope) }

type teamPlace struct{}

func (teamPlace) completeTable(def *table.Def, read Right) error {
	roles, isByRole := read.(site.ByRole)
	if !isByRole {
		return fmt.Errorf("its rows belong to a team, so Read must be a site.ByRole, and not a %T", read)
	}
	if def.Readers == nil {
		def.Readers = append([]string{}, roles...) // nil would mean all roles
	}
	return nil
}

func (teamPlace) accepts(Right) bool { return true }
func (teamPlace) hasRoles() bool     { return true }

func (teamPlace) scopeOf(r *http.Request) string { return string(site.TeamOf(r)) }

// admit leaves all to Read, which only a member of the team can have.
func (teamPlace) admit(context.Context, string) error { return nil }

func (teamPlace) path(team, page string) string { return site.TeamID(team).Path(page) }
func (teamPlace) route(page string) string      { return "/teams/{team}" + page }

func (teamPlace) enter(a *site.App, r chi.Router) chi.Router { return r.With(a.EnterTeamWithAnyRole) }

func (teamPlace) setMenu(f *site.Feature, label, page, icon string, may func(context.Context, string) error) {
	f.Menu = site.TeamMenu(label, page, icon, func(ctx context.Context, team site.TeamID) error { return may(ctx, string(team)) })
}
