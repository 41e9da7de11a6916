package site

import (
	"context"
	"database/sql"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
)

var (
	// switcherTeam is the name of a team for one role. Each page of a team has it. If its rule refuses, assets/app.css hides the page, and
	// assets/team.js loads it again for the user's new role.
	switcherTeam = ForMembers(livequery.New("shown_team_role", readShownTeam, "teams").Key("teams", "id")).Every(15 * time.Minute)
)

// shownRole is the parameter of switcherTeam: the team and the role for which a page was rendered.
type shownRole struct {
	ID   TeamID `json:"id"`      // for the key of teams
	Team TeamID `json:"team_id"` // the same, for that of memberships
	Role string `json:"role"`
}

// switcherPlace is where the user is, for the links of the switcher.
type switcherPlace struct {
	Team    TeamID
	Section string // as currentTeamSection returns it
}

func shownRoleOf(team Team) shownRole {
	return shownRole{ID: team.ID, Team: team.ID, Role: team.Role}
}

// hasShownRole denies a page whose user has left the team, or has got another role.
func hasShownRole(ctx context.Context, shown shownRole) error {
	team, err := findTeam(ctx, shown.Team)
	if err != nil {
		return err
	}
	return actors.AllowIf(team.ID != "" && shownRoleOf(team) == shown)
}

func readShownTeam(ctx context.Context, tx *sql.Tx, shown shownRole) (string, error) {
	return readTeamName(ctx, tx, shown.Team)
}

func readTeamName(ctx context.Context, tx *sql.Tx, team TeamID) (string, error) {
	var name string
	err := tx.QueryRowContext(ctx, `SELECT name FROM teams WHERE id = $1`, team).Scan(&name)
	return name, err
}

// TeamMenu returns an item that the menu has on the pages of a team. Its page is a path in the team, such as "/customers".
func TeamMenu(label, page, icon string, may TeamRight) menuItem {
	order := -2
	if page == membershipsPath {
		order = -1 // the last of the team's items
	}
	return menuItem{label: label, icon: icon, order: order, pathFor: func(ctx context.Context) string {
		team := teamAccessOf(ctx).entered.ID
		if team == "" || may(ctx, team) != nil {
			return ""
		}
		return team.Path(page)
	}}
}

// teamSections returns the pages of the team that the user's menu has.
func teamSections(ctx context.Context, team TeamID) []string {
	var pages []string
	for _, item := range navigationOf(ctx).items(ctx) {
		if page, ok := strings.CutPrefix(item.path, team.Path("/")); ok {
			pages = append(pages, "/"+page)
		}
	}
	return pages
}

// currentTeamSection returns the one of teamSections in which the user is, or "". It has no ids and filters, so it fits any team.
func currentTeamSection(ctx context.Context, team TeamID) string {
	for _, page := range teamSections(ctx, team) {
		if navigationOf(ctx).isAt(menuItem{path: team.Path(page)}) {
			return page
		}
	}
	return ""
}

// openTeam leads to the section that the switcher asks for, or else to the first one.
func openTeam(w http.ResponseWriter, r *http.Request) {
	sections := teamSections(r.Context(), TeamOf(r))
	page := membershipsPath
	if wanted := r.URL.Query().Get("section"); slices.Contains(sections, wanted) {
		page = wanted
	} else if len(sections) > 0 {
		page = sections[0]
	}
	http.Redirect(w, r, TeamOf(r).Path(page), http.StatusSeeOther)
}
