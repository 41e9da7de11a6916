package main

// An invitation is for an e-mail address, and looks the same whether or not that has an account. It needs no token, because registration
// confirms each user's address. If you add another way to get an account or to change an address, it must confirm the address too.

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/table"
)

const invitationLifetime = 7 * 24 * time.Hour // invitationText and membershipInvitations name it

var errNoInvitation = web.Fail(http.StatusNotFound, "no_invitation", "This invitation was answered or withdrawn, or has expired.")

// Invitation is the input of AddInvitation and WithdrawInvitation.
type Invitation struct {
	Email string `json:"email" db:"email"`
}

func (in Invitation) Validate(p *actors.Problems) {
	checkEmail(p, in.Email)
}

// InvitationKey is the input of SendInvitation.
type InvitationKey struct {
	Team  TeamID `json:"team_id"`
	Email string `json:"email"`
}

// ReceivedInvitation is what the invited person sees.
type ReceivedInvitation struct {
	Team     TeamID `db:"team_id"`
	TeamName string `db:"name"`
	Sender   string `db:"email"` // a confirmed address, because anyone can choose any name
}

var (
	AddInvitation      = views.DefineForm[Invitation]("add_invitation")
	WithdrawInvitation = views.DefineForm[Invitation]("withdraw_invitation")
	AcceptInvitation   = views.DefineForm[actors.None]("accept_invitation")
	DeclineInvitation  = views.DefineForm[actors.None]("decline_invitation")

	SendInvitation           = actors.Job[InvitationKey]("send_invitation")
	DeleteExpiredInvitations = actors.Job[actors.None]("delete_expired_invitations")
)

func init() {
	DeleteExpiredInvitations.Repeat(actors.Cron("47 3 * * *", time.UTC), actors.None{})
}

func listReceivedInvitations(ctx context.Context, db table.Querier, email string) ([]ReceivedInvitation, error) {
	const list = `
		SELECT i.team_id, t.name, u.email FROM invitations i JOIN teams t ON t.id = i.team_id JOIN users u ON u.id = i.sender_id
		WHERE i.email = $1 AND i.expires > $2 ORDER BY i.expires, i.team_id -- all teams`
	return table.ReadAll[ReceivedInvitation](ctx, db, list, email, time.Now().Unix())
}

// addInvitation renews an invitation that exists, and sends its e-mail again.
func (a *app) addInvitation(r *http.Request, tx *sql.Tx, in Invitation) error {
	ctx := r.Context()
	sender := userOf(ctx).ID
	email := normalizeEmail(in.Email)
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}

	const find = `SELECT count(*) > 0 FROM memberships m JOIN users u ON u.id = m.user_id WHERE m.team_id = $1 AND u.email = $2`
	var hasJoined bool
	if err := tx.QueryRowContext(ctx, find, team.ID, email).Scan(&hasJoined); err != nil {
		return err
	}
	if hasJoined {
		return actors.RejectField("email", "is_member", email+" is a member already.")
	}

	err = a.countAttempt(r, tx, []limit{
		{name: "invitations by sender", key: sender, attempts: 200},
		{name: "invitations by sender and recipient", key: sender + " " + email, attempts: 10},
	})
	if err != nil {
		return err
	}

	const store = `
		INSERT INTO invitations (team_id, email, sender_id, expires) VALUES ($1, $2, $3, $4)
		ON CONFLICT (team_id, email) DO UPDATE SET sender_id = excluded.sender_id, expires = excluded.expires`
	if _, err := tx.ExecContext(ctx, store, team.ID, email, sender, time.Now().Add(invitationLifetime).Unix()); err != nil {
		return err
	}
	return SendInvitation.Enqueue(ctx, a.rt, InvitationKey{Team: team.ID, Email: email})
}

// invitationText quotes the name of the team, so that a stranger's text cannot pass for a line of the application.
const invitationText = `%s has invited you to the team %q. Open this link within a week to accept:

%s/teams

Sign in there as %s. If you have no account yet, register with that address.

If you do not know the sender, you can ignore this e-mail.
`

// sendInvitation sends nothing if the invitation has ended while the job waited.
func (a *app) sendInvitation(ctx context.Context, job actors.JobCall[InvitationKey]) error {
	received, err := listReceivedInvitations(ctx, a.db, job.In.Email)
	if err != nil {
		return fmt.Errorf("find the invitation: %w", err)
	}
	for _, in := range received {
		if in.Team == job.In.Team {
			body := fmt.Sprintf(invitationText, in.Sender, in.TeamName, a.config.baseURL, job.In.Email)
			return a.config.mailer.send(ctx, message{to: job.In.Email, subject: "An invitation to a team on " + appName, body: body})
		}
	}
	return nil
}

func acceptInvitation(r *http.Request, tx *sql.Tx, _ actors.None) (TeamID, error) {
	ctx := r.Context()
	team := TeamID(r.PathValue("team"))
	if err := takeInvitation(ctx, tx, team, userOf(ctx).Email); err != nil {
		return "", err
	}
	return team, insertMembership(ctx, tx, team, teamRoleMember)
}

func declineInvitation(r *http.Request, tx *sql.Tx, _ actors.None) error {
	return takeInvitation(r.Context(), tx, TeamID(r.PathValue("team")), userOf(r.Context()).Email)
}

func withdrawInvitation(r *http.Request, tx *sql.Tx, in Invitation) error {
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	return takeInvitation(r.Context(), tx, team.ID, normalizeEmail(in.Email))
}

// takeInvitation deletes a valid invitation, or returns errNoInvitation.
func takeInvitation(ctx context.Context, tx *sql.Tx, team TeamID, email string) error {
	if !team.isWellFormed() {
		return errNoInvitation
	}
	if err := lockTeam(ctx, tx, team); err != nil {
		return err
	}
	const take = `DELETE FROM invitations WHERE team_id = $1 AND email = $2 AND expires > $3 RETURNING email`
	taken, err := table.ReadAll[Invitation](ctx, tx, take, team, email, time.Now().Unix())
	if err != nil {
		return err
	}
	if len(taken) == 0 {
		return errNoInvitation
	}
	return nil
}

// deleteExpiredInvitations only frees space: each statement that reads invitations checks the expiry itself.
func (a *app) deleteExpiredInvitations(ctx context.Context, _ actors.JobCall[actors.None]) error {
	return a.db.exec(ctx, `DELETE FROM invitations WHERE expires <= $1 -- all teams`, time.Now().Unix())
}
