package site

// The log says who has changed a team, and who was refused. It gets ids, and never an e-mail address or a name.

import (
	"context"
	"database/sql"
	"log/slog"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// TeamChange is the input of LogTeamChange.
type TeamChange struct {
	Action string `json:"action"`
	Team   TeamID `json:"team_id"`
	By     string `json:"by"`     // the id of the user who has acted
	Member string `json:"member"` // the id of the user who was removed or got a role, or ""
	Role   string `json:"role"`   // their new role, that of an invitation, or ""
}

// LogTeamChange is a job, so that the log has each change that has committed, and no other.
var LogTeamChange = actors.Job[TeamChange]("log_team_change")

// loggedInTeam adds a line in the log to the function of a route below /teams/{team}. The function itself does not enqueue that job, so that
// it also works in a transaction of your own.
func loggedInTeam[In any](action string, write func(*http.Request, *sql.Tx, In) error) func(*http.Request, *sql.Tx, In) error {
	return func(r *http.Request, tx *sql.Tx, in In) error {
		if err := write(r, tx, in); err != nil {
			return err
		}
		change := TeamChange{Action: action, Team: TeamID(r.PathValue("team"))}
		switch in := any(in).(type) {
		case MembershipKey:
			change.Member = in.UserID
		case MembershipRole:
			change.Member, change.Role = in.UserID, in.Role
		case Invitation:
			change.Role = in.Role
		}
		return noteTeamChange(r.Context(), change)
	}
}

// teamEntry returns the team that the user has created or joined.
type teamEntry[In any] = func(*http.Request, *sql.Tx, In) (TeamID, error)

// loggedTeamEntry is loggedInTeam for a teamEntry.
func loggedTeamEntry[In any](action string, write teamEntry[In]) teamEntry[In] {
	return func(r *http.Request, tx *sql.Tx, in In) (TeamID, error) {
		team, err := write(r, tx, in)
		if err != nil {
			return "", err
		}
		return team, noteTeamChange(r.Context(), TeamChange{Action: action, Team: team})
	}
}

// noteTeamChange logs an action of the signed-in user after its commit. Call it in the function of web.Write.
func noteTeamChange(ctx context.Context, change TeamChange) error {
	change.By = UserOf(ctx).ID
	return LogTeamChange.Enqueue(ctx, teamAccessOf(ctx).rt, change)
}

func logTeamChange(_ context.Context, job actors.JobCall[TeamChange]) error {
	change := job.In
	attributes := []any{"action", change.Action, "team", change.Team, "by", change.By}
	if change.Member != "" {
		attributes = append(attributes, "member", change.Member)
	}
	if change.Role != "" {
		attributes = append(attributes, "role", change.Role)
	}
	slog.With(attributes...).Info("changed a team", "at", job.Time)
	return nil
}

// logTeamRefusal logs nothing unless the team exists, because a visitor can send any text as its id.
func logTeamRefusal(ctx context.Context, db table.Querier, team TeamID, reason string) {
	if !team.isWellFormed() {
		return
	}
	if found, _ := table.ReadAll[Team](ctx, db, `SELECT id FROM teams WHERE id = $1`, team); len(found) > 0 { // an error changes no answer
		slog.Warn("refused access to a team", "reason", reason, "team", team, "user", UserOf(ctx).ID)
	}
}

// logUnknownRole explains why a user has no right, as after a role was renamed in the code but not in the database.
func logUnknownRole(ctx context.Context, team Team) {
	if !isTeamRole(team.Role) {
		slog.Warn("a role has no rights, because team_roles.go lacks it", "role", team.Role, "team", team.ID, "user", UserOf(ctx).ID)
	}
}

// teamResponse keeps the status of a response. So EnterTeam sees the refusal of any form, page or export of a team.
type teamResponse struct {
	http.ResponseWriter
	status int
}

func (w *teamResponse) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap is for http.ResponseController.
func (w *teamResponse) Unwrap() http.ResponseWriter {
	return w.ResponseWriter
}
