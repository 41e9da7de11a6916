package site

import (
	"context"
	"crypto/rand"
	"database/sql"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/value"
)

// TeamViewer is the parameter of TeamsOfUser.
type TeamViewer struct {
	UserID string `json:"user_id"`
	Email  string `json:"email"`
}

func teamViewerOf(ctx context.Context) TeamViewer {
	return TeamViewer{UserID: UserOf(ctx).ID, Email: UserOf(ctx).Email}
}

// TeamOverview is the result of TeamsOfUser.
type TeamOverview struct {
	Joined  []Team
	Invited []ReceivedInvitation
}

// TeamName is the input of AddTeam and RenameTeam.
type TeamName struct {
	Name string `json:"name"`
}

func (in TeamName) Validate(p *actors.Problems) {
	p.Check("name", IsText(in.Name, 100), "length", "Enter 1 to 100 characters.")
}

var (
	// memberships has no key, because an invitation also depends on the role of its sender.
	TeamsOfUser = livequery.New("teams_of_user", listTeams, "memberships", "invitations", "teams", "users").
			Key("invitations", "email")

	AddTeam = views.DefineForm[TeamName]("add_team")
)

// teamFeature has the list of a user's teams, and the switcher. The features of a team need its middleware.
func teamFeature() Feature {
	return Feature{
		Menu: menuItem{label: "Teams", path: "/teams", icon: "building", isExact: true},
		Rules: []actors.Rule{
			TeamsOfUser.Readers(func(ctx context.Context, viewer TeamViewer) error {
				return actors.AllowIf(IsSignedIn(ctx) && viewer == teamViewerOf(ctx))
			}),
			switcherTeam.Readers(hasShownRole),
			OneTeam.Readers(isInTeam),
			web.Senders(AddTeam, AnyUser),
			web.Senders(AcceptInvitation, AnyUser),
			web.Senders(DeclineInvitation, AnyUser),
		},
		Routes:     (*App).teamRoutes,
		Middleware: func(a *App) func(http.Handler) http.Handler { return a.provideTeams },
		JobContext: func(a *App, ctx context.Context) context.Context { return a.withTeamAccess(ctx, Team{}) },
		Sidebar:    teamSwitcher(),

		invites:             inviterToTeam,
		endAdminInvitations: deleteInvitationsOfAdmins,

		BeforeUserDeletion: (*App).leaveAllTeams,
		userDeletionNote:   teamDepartureNote,
		afterUserDisabled:  warnOfTeamsWithoutOwner,

		checkAtStart: (*App).requireKnownRoles,
	}
}

func (a *App) teamRoutes(r chi.Router) {
	toTeam := web.Result(func(_ *http.Request, team TeamID) string { return team.Path("") })
	r.Get("/", a.leadToTeam)
	r.Get("/teams", a.live.Page(web.Show(teamsPage)))
	r.Post("/teams", web.Write(a.live, AddTeam, loggedTeamEntry("create", insertTeam), web.Answer{
		NextFrom: toTeam,
		Flash:    "The team is created.",
		Again:    web.Show(teamsPage),
	}))
	r.Post("/teams/{team}/invitation/accept", web.Write(a.live, AcceptInvitation, loggedTeamEntry("accept_invitation", acceptInvitation), web.Answer{
		NextFrom: toTeam,
		Flash:    "You have joined the team.",
		Again:    web.Show(teamsPage),
	}))
	decline := loggedInTeam("decline_invitation", declineInvitation)
	r.Post("/teams/{team}/invitation/decline", web.WriteCommand(a.live, DeclineInvitation, decline, web.Answer{
		Stay:  true,
		Flash: "The invitation is declined.",
	}))
	r.With(a.EnterTeamWithAnyRole).Get("/teams/{team}", openTeam)
}

// leadToTeam is the start page. It shows the list of teams only if the user has something to choose.
func (a *App) leadToTeam(w http.ResponseWriter, r *http.Request) {
	mine, err := listTeams(r.Context(), a.db, teamViewerOf(r.Context()))
	switch {
	case err != nil:
		a.refuseTeam(w, r, err)
	case len(mine.Joined) == 1 && len(mine.Invited) == 0:
		http.Redirect(w, r, mine.Joined[0].ID.Path(""), http.StatusSeeOther)
	default:
		a.live.Page(web.Show(teamsPage)).ServeHTTP(w, r)
	}
}

func listTeams(ctx context.Context, db table.Querier, viewer TeamViewer) (TeamOverview, error) {
	const list = `
		SELECT t.id, t.name, m.role FROM memberships m JOIN teams t ON t.id = m.team_id
		WHERE m.user_id = $1 ORDER BY lower(t.name), t.id -- all teams`
	joined, err := table.ReadAll[Team](ctx, db, list, viewer.UserID)
	if err != nil {
		return TeamOverview{}, err
	}
	if err := tellTeamsApart(ctx, db, joined); err != nil {
		return TeamOverview{}, err
	}
	invited, err := listReceivedInvitations(ctx, db, viewer.Email)
	return TeamOverview{Joined: joined, Invited: invited}, err
}

// tellTeamsApart gives teams of one name the address of their first owner as a Detail. If that is equal too, it adds their ids.
func tellTeamsApart(ctx context.Context, db table.Querier, teams []Team) error {
	const firstOwner = `
		SELECT u.email FROM memberships m JOIN users u ON u.id = m.user_id
		WHERE m.team_id = $1 AND m.role = $2 ORDER BY m.created, u.id LIMIT 1`
	type owner struct {
		Email string `db:"email"`
	}
	for _, i := range lookAlikeTeams(teams) {
		owners, err := table.ReadAll[owner](ctx, db, firstOwner, teams[i].ID, RoleOwner)
		if err != nil {
			return err
		}
		if len(owners) > 0 {
			teams[i].Detail = owners[0].Email
		}
	}
	for _, i := range lookAlikeTeams(teams) {
		teams[i].Detail = strings.TrimSpace(string(teams[i].ID) + " " + teams[i].Detail)
	}
	return nil
}

// lookAlikeTeams returns the positions of the teams whose name and Detail another one has too.
func lookAlikeTeams(teams []Team) (positions []int) {
	for i, team := range teams {
		if slices.ContainsFunc(teams, func(other Team) bool {
			return other.ID != team.ID && other.Detail == team.Detail && isSameTeamName(other.Name, team.Name)
		}) {
			positions = append(positions, i)
		}
	}
	return positions
}

func insertTeam(r *http.Request, tx *sql.Tx, in TeamName) (TeamID, error) {
	const insert = `INSERT INTO teams (id, created, name) VALUES ($1, $2, $3)`
	ctx := r.Context()
	team := TeamID(strings.ToLower(rand.Text()[:12]))
	if err := checkTeamName(ctx, tx, team, in.Name); err != nil {
		return "", err
	}
	if _, err := tx.ExecContext(ctx, insert, team, time.Now().UnixMicro(), value.Line(in.Name)); err != nil {
		return "", err
	}
	return team, insertMembership(ctx, tx, team, RoleOwner)
}
