package site

import (
	"context"
	"database/sql"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/livequery"
)

// ShownTeam is the name in the switcher. Each page of a team has it, and assets/app.css hides the page if its rule refuses.
var ShownTeam = ForMembers(livequery.New("shown_team", readTeamName, "teams").Key("teams", "id")).Every(15 * time.Minute)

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
