package site

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"

	"example.com/myapp/internal/value"
)

// TeamDeletion is the input of DeleteTeam.
type TeamDeletion struct {
	Confirmation string `json:"confirmation"` // the name of the team
}

var (
	RenameTeam = views.DefineForm[TeamName]("rename_team")
	DeleteTeam = views.DefineForm[TeamDeletion]("delete_team")

	DestroyTeamActors = actors.Job[TeamID]("destroy_team_actors")
)

func renameTeam(r *http.Request, tx *sql.Tx, in TeamName) error {
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	if err := checkTeamName(r.Context(), tx, team.ID, in.Name); err != nil {
		return err
	}
	_, err = tx.ExecContext(r.Context(), `UPDATE teams SET name = $2 WHERE id = $1`, team.ID, value.Line(in.Name))
	return err
}

// checkTeamName refuses the name of another team of the user, who could not tell the two apart.
func checkTeamName(ctx context.Context, tx *sql.Tx, team TeamID, name string) error {
	mine, err := listTeams(ctx, tx, teamViewerOf(ctx))
	if err != nil {
		return err
	}
	for _, other := range mine.Joined {
		if other.ID != team && isSameTeamName(other.Name, name) {
			return actors.RejectField("name", "taken", "You are in a team with this name already.")
		}
	}
	return nil
}

// isSameTeamName ignores case, and the typographic marks that a phone types in place of plain ones.
func isSameTeamName(a, b string) bool {
	return strings.EqualFold(plainTeamMarks.Replace(value.Line(a)), plainTeamMarks.Replace(value.Line(b)))
}

var plainTeamMarks = strings.NewReplacer("’", "'", "‘", "'", "“", `"`, "”", `"`, "„", `"`, "–", "-")

// deleteTeam leaves the team's rows to the database, so each column team_id needs REFERENCES teams ON DELETE CASCADE.
func (a *App) deleteTeam(r *http.Request, tx *sql.Tx, in TeamDeletion) error {
	ctx := r.Context()
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	if !isSameTeamName(in.Confirmation, team.Name) {
		return actors.RejectField("confirmation", "other_name", "Enter “"+team.Name+"” to delete this team.")
	}
	members, err := table.ReadAll[Membership](ctx, tx, `SELECT user_id FROM memberships WHERE team_id = $1`, team.ID)
	if err != nil {
		return err
	}
	for _, m := range members {
		if err := EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: m.UserID}); err != nil {
			return err
		}
	}
	// Of a large team, this deletes the memberships, which ends all access, and leaves the rest to a job.
	if err := a.tables.Purge(ctx, tx, "teams", string(team.ID), "memberships"); err != nil {
		return err
	}
	return DestroyTeamActors.Enqueue(ctx, a.rt, team.ID)
}

type teamActorType struct {
	actors.AnyType
}

// TeamActor marks an actor type in the types of a feature: the id of each actor is a TeamID, and the actor is destroyed with that team.
// Its own rules alone decide who reaches it. An actor of table.NewActor with OneTeam has the same ids, and is only for those in the team.
func TeamActor(t actors.AnyType) actors.AnyType {
	return teamActorType{t}
}

func (a *App) destroyTeamActors(ctx context.Context, job actors.JobCall[TeamID]) error {
	operator := WithUser(ctx, User{Admin: true}) // for adminRules
	for _, f := range a.features {
		for _, t := range f.Types {
			if _, ok := t.(teamActorType); !ok {
				continue
			}
			actor := actors.Address{Type: t.Definition().Name, ID: string(job.In)}
			if _, err := a.rt.Admin().Destroy(operator, actor); err != nil {
				return fmt.Errorf("destroy the team's %s: %w", actor.Type, err)
			}
		}
	}
	return nil
}
