package site

// The team of a page is only in its address. So two tabs can work in two teams, and a form is stored in the team in which it was opened.
// A handler calls TeamOf. Rules, live queries, components and jobs have no address, and get the team as a parameter.

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/value"
)

const (
	teamLookupTimeout = 5 * time.Second
)

var (
	// IsMember and EnterTeam admit these roles. For a further one, add a line such as: addRole("clerk"),
	memberRoles = ByRole{
		RoleMember,
		RoleOwner,
	}

	errNoTeam       = web.Fail(http.StatusNotFound, "no_team", "This team does not exist, or you are not a member.")
	errNotTeamOwner = web.Fail(http.StatusForbidden, "not_owner", "Only an owner of the team can do this.")
)

// TeamID is a type of its own, so that another id does not compile in its place.
type TeamID string

// Path returns the address of a page of the team, such as "/customers".
func (team TeamID) Path(page string) string {
	return "/teams/" + string(team) + page
}

// isWellFormed reports whether the database can look for the id.
func (team TeamID) isWellFormed() bool {
	return IsText(string(team), 100)
}

// Team is a team with the role of one user.
type Team struct {
	ID   TeamID `db:"id"`
	Name string `db:"name"`
	Role string `db:"role"`

	Detail string `db:"-"` // tells the team from another one of the user with the same name; only listTeams fills this field
}

// teamAccess is in the context of all requests and open pages.
type teamAccess struct {
	db      *database
	rt      *runtime.Runtime
	teams   *realtime.Lookup[teamAndUser, Team]
	entered Team // as EnterTeam has read it for this request; zero on other routes, and on an open page
}

type teamAccessKey struct{}

func teamAccessOf(ctx context.Context) teamAccess {
	access, _ := ctx.Value(teamAccessKey{}).(teamAccess)
	return access
}

func (a *App) withTeamAccess(ctx context.Context, entered Team) context.Context {
	access := teamAccessOf(ctx)
	if access.db == nil {
		access = a.newTeamAccess()
	}
	access.entered = entered
	return context.WithValue(ctx, teamAccessKey{}, access)
}

func (a *App) newTeamAccess() teamAccess {
	read := func(ctx context.Context, keys []teamAndUser) (map[teamAndUser]Team, error) {
		ctx, cancel := context.WithTimeout(ctx, teamLookupTimeout)
		defer cancel()
		return readTeams(ctx, a.db, keys)
	}
	return teamAccess{db: a.db, rt: a.rt, teams: realtime.NewLookup(read)}
}

// provideTeams lets rules read the memberships. All open pages have the same Lookup, and so share its statements.
func (a *App) provideTeams(next http.Handler) http.Handler {
	access := a.newTeamAccess()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), teamAccessKey{}, access)))
	})
}

// EnterTeam guards routes below /teams/{team}. It answers 404 unless the user is in the team, and 403 unless IsMember admits them. The
// role that it reads holds for the whole request, so do not put live.Mount or another lasting connection behind it.
func (a *App) EnterTeam(next http.Handler) http.Handler {
	return a.EnterTeamWithAnyRole(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := IsMember(r.Context(), TeamOf(r)); err != nil {
			a.refuseTeam(w, r, err)
			return
		}
		next.ServeHTTP(w, r)
	}))
}

// EnterTeamWithAnyRole is EnterTeam for routes that each ask a right themselves, as live pages and forms do.
func (a *App) EnterTeamWithAnyRole(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		team, err := findTeam(r.Context(), TeamID(r.PathValue("team")))
		switch {
		case err != nil:
			a.refuseTeam(w, r, err)
		case team.ID == "":
			logTeamRefusal(r.Context(), a.db, TeamID(r.PathValue("team")), "no_member")
			a.refuseTeam(w, r, errNoTeam)
		default:
			logUnknownRole(r.Context(), team)
			response := &teamResponse{ResponseWriter: w}
			next.ServeHTTP(response, r.WithContext(a.withTeamAccess(r.Context(), team)))
			if response.status == http.StatusForbidden {
				logTeamRefusal(r.Context(), a.db, team.ID, "no_right")
			}
		}
	})
}

func (a *App) refuseTeam(w http.ResponseWriter, r *http.Request, reason error) {
	a.live.Page(func(*http.Request) (templ.Component, error) { return nil, reason }).ServeHTTP(w, r)
}

// TeamOf returns the team in the address. On a route without EnterTeam it returns "", which has no rows and no members.
func TeamOf(r *http.Request) TeamID {
	return teamAccessOf(r.Context()).entered.ID
}

// PerTeam is the scope of the tables with the column team_id. Their live queries follow the memberships, as with ForMembers.
var PerTeam = table.Scope[TeamID]{
	Column:    "team_id",
	Of:        TeamOf,
	Users:     tableUsers,
	Roles:     table.NewRoles(findTeamRole, memberRoles...),
	RuleReads: map[string]string{"memberships": "team_id"},
	Locale:    value.Locale,
}

// TeamRow is a team as the row to which an actor belongs.
type TeamRow struct {
	ID   string `json:"id" db:"id" fieldtag:"read" form:"server"`
	Name string `json:"name" db:"name" fieldtag:"title"`
}

// OneTeam gives each team an actor: table.NewActor("board", site.OneTeam, fresh). It has the id of its team, and ends with that.
// Each role may read it, unless the actor has a rule for its readers too.
var OneTeam = table.NewOne("one_team", table.New[TeamRow](teamAsItsOwnScope(), table.Def{Name: "teams", Alias: "t"}))

func teamAsItsOwnScope() table.Scope[TeamID] {
	scope := PerTeam
	scope.Column, scope.Schema = "id", new(table.Schema) // a feature can still have a Def of its own for the teams
	return scope
}

// findTeam is readTeam for rules. For the team of the request it needs no connection, so it also works in a transaction. Ask readTeam
// about any other team there: all connections may be waiting for that transaction, and findTeam then fails at its timeout.
func findTeam(ctx context.Context, id TeamID) (Team, error) {
	access := teamAccessOf(ctx)
	if id == access.entered.ID {
		return access.entered, nil
	}
	if access.db == nil {
		return Team{}, errors.New("find the team: outside of a request, make the context with ContextOfUser")
	}
	team, err := access.teams.Get(ctx, teamAndUser{id, UserOf(ctx).ID})
	if err != nil {
		return Team{}, fmt.Errorf("%w: %w", actors.ErrUndecided, err)
	}
	return team, nil
}

// readTeam returns the zero Team unless the user is in the team, with any role.
func readTeam(ctx context.Context, db table.Querier, id TeamID) (Team, error) {
	key := teamAndUser{id, UserOf(ctx).ID}
	found, err := readTeams(ctx, db, []teamAndUser{key})
	return found[key], err
}

type teamAndUser struct {
	team TeamID
	user string
}

// readTeams leaves out the users who are not in their team. Requests, open pages and jobs all get their role from it.
func readTeams(ctx context.Context, db table.Querier, keys []teamAndUser) (map[teamAndUser]Team, error) {
	const read = `
		SELECT t.id, t.name, m.role, m.user_id
		FROM (VALUES %s) AS wanted
		JOIN memberships m ON m.team_id = wanted.column1 AND m.user_id = wanted.column2
		JOIN teams t ON t.id = m.team_id -- all teams of the keys`
	type row struct {
		Team
		UserID string `db:"user_id"`
	}
	wanted, args := parametersFor(keys, func(key teamAndUser) []any {
		if !key.team.isWellFormed() {
			return []any{nil, nil}
		}
		return []any{key.team, key.user}
	})
	rows, err := table.ReadAll[row](ctx, db, fmt.Sprintf(read, wanted), args...)
	found := map[teamAndUser]Team{}
	for _, r := range rows {
		found[teamAndUser{r.ID, r.UserID}] = r.Team
	}
	return found, err
}

// TeamRight allows or denies the user something in a team.
type TeamRight func(context.Context, TeamID) error

// IsMember allows the members and owners of a team. It admits no other role, unless memberRoles has it.
func IsMember(ctx context.Context, id TeamID) error {
	return memberRoles.Allow(ctx, id)
}

func IsTeamOwner(ctx context.Context, id TeamID) error {
	team, err := findTeam(ctx, id)
	if err != nil {
		return err
	}
	return actors.AllowIf(team.Role == RoleOwner)
}

// TeamSenders is the rule of a form on a route with EnterTeam.
func TeamSenders[In any](form *views.FormType[In], may TeamRight) actors.Rule {
	return web.Senders(form, func(r *http.Request, _ In) error { return may(r.Context(), TeamOf(r)) })
}

// ForMembers makes open pages ask the query's rule again when the team's memberships change, before they get another result.
// The query still needs that rule. P is a TeamID, or a struct that has one with the tag json:"team_id".
func ForMembers[P, T any](query *livequery.Query[P, T]) *livequery.Query[P, T] {
	return query.RuleReads("memberships").Key("memberships", "team_id")
}

// AllMembers is for the method By of an actor's component. All viewers share one render, but each passes the rule before each update.
func AllMembers(context.Context) string {
	return ""
}

// lockTeam makes all other changes of the team, its memberships and its invitations wait for the transaction.
func lockTeam(ctx context.Context, tx *sql.Tx, id TeamID) error {
	_, err := tx.ExecContext(ctx, `UPDATE teams SET created = created WHERE id = $1`, id) // SQLite has no SELECT ... FOR UPDATE
	return err
}

// lockTeamAsOwner locks the team of the request and returns it. It reads the user's role again, because another owner may have changed
// it since the form's rule was asked.
func lockTeamAsOwner(r *http.Request, tx *sql.Tx) (Team, error) {
	if err := lockTeam(r.Context(), tx, TeamOf(r)); err != nil {
		return Team{}, err
	}
	team, err := readTeam(r.Context(), tx, TeamOf(r))
	if err != nil {
		return Team{}, err
	}
	if team.Role != RoleOwner {
		return Team{}, errNotTeamOwner
	}
	return team, nil
}
