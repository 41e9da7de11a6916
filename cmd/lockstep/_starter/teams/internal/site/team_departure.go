package site

// A user who deletes their account leaves all teams. No team is deleted with the account, because that step has its own confirmation.

import (
	"context"
	"database/sql"
	"log/slog"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

const teamDepartureNote = "You leave all your teams, and this withdraws the open invitations that you have sent. " +
	"If you are the only owner of a team, make another member an owner first. If you are alone in a team, delete that team first."

// leaveAllTeams is a step of deleting the signed-in user. It refuses that while a team would be left without an owner.
func (a *App) leaveAllTeams(ctx context.Context, tx *sql.Tx) error {
	teams, err := lockOwnTeams(ctx, tx)
	if err != nil {
		return err
	}
	userID := UserOf(ctx).ID
	var needOwner []string
	for _, team := range teams {
		overview, err := listMemberships(ctx, tx, team.ID)
		if err != nil {
			return err
		}
		if overview.isLastOwner(userID) {
			needOwner = append(needOwner, "“"+team.Name+"”")
		}
	}
	if len(needOwner) > 0 {
		return actors.Reject("last_owner", "Nothing was deleted, because you are the only owner of "+strings.Join(needOwner, " and ")+
			". Under Members, make another member an owner, or delete the team.")
	}
	for _, team := range teams {
		if err := a.deleteMembership(ctx, tx, team.ID, userID); err != nil {
			return err
		}
		if err := LogTeamChange.Enqueue(ctx, a.rt, TeamChange{Action: "leave", Team: team.ID, By: userID}); err != nil {
			return err
		}
	}
	return nil
}

// lockOwnTeams locks the teams of the signed-in user, and returns those in which the user still is after the wait for the locks.
func lockOwnTeams(ctx context.Context, tx *sql.Tx) ([]Team, error) {
	mine, err := listTeams(ctx, tx, teamViewerOf(ctx))
	if err != nil {
		return nil, err
	}
	for _, team := range mine.Joined {
		if err := lockTeam(ctx, tx, team.ID); err != nil {
			return nil, err
		}
	}
	mine, err = listTeams(ctx, tx, teamViewerOf(ctx))
	return mine.Joined, err
}

// warnOfTeamsWithoutOwner logs each team that a disabled user owns, and that no one can manage now.
func warnOfTeamsWithoutOwner(ctx context.Context, db table.Querier, userID string) error {
	const list = `
		SELECT team_id AS id FROM memberships own WHERE user_id = $1 AND role = $2 AND NOT EXISTS (
			SELECT 1 FROM memberships m JOIN users u ON u.id = m.user_id WHERE m.team_id = own.team_id AND m.role = $2 AND NOT u.disabled
		) ORDER BY team_id -- all teams`
	teams, err := table.ReadAll[Team](ctx, db, list, userID, RoleOwner)
	for _, team := range teams {
		slog.Warn("all owners of a team are disabled, so no one can manage it: give a member the role owner in the table memberships", "team", team.ID)
	}
	return err
}
