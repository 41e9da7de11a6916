package site

// An invitation is for an e-mail address, and looks the same whether or not that has an account. It needs no token, because registration
// confirms each user's address. If you add another way to get an account or to change an address, it must confirm the address too.

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const invitationLifetime = 7 * 24 * time.Hour // invitationText and membershipInvitations name it

// senderIsTeamOwner is a condition for a row of invitations. Another program can change a role, so each statement that reads one checks it.
// A disabled owner does not count, who could otherwise return under a second address.
const senderIsTeamOwner = `EXISTS (SELECT 1 FROM memberships m WHERE m.team_id = invitations.team_id AND m.user_id = sender_id AND m.role = 'owner')
	AND NOT EXISTS (SELECT 1 FROM users WHERE users.id = sender_id AND users.disabled)`

var errNoInvitation = web.Fail(http.StatusNotFound, "no_invitation", "This invitation was answered or withdrawn, or has expired.")

// Invitation is the input of AddInvitation and WithdrawInvitation.
type Invitation struct {
	Email string `json:"email" db:"email"`
	Role  string `json:"role" db:"role"` // "" in an input means RoleMember
}

func (in Invitation) Validate(p *actors.Problems) {
	checkEmail(p, in.Email)
	checkTeamRole(p, cmp.Or(in.Role, RoleMember))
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
	Role     string `db:"role"`

	IsFromAdmin bool `db:"admin" json:"-"`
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
		SELECT team_id, t.name, u.email, u.admin, invitations.role
		FROM invitations JOIN teams t ON t.id = team_id JOIN users u ON u.id = sender_id -- all teams
		WHERE invitations.email = $1 AND expires > $2 AND ` + senderIsTeamOwner + ` ORDER BY expires, team_id`
	return table.ReadAll[ReceivedInvitation](ctx, db, list, email, time.Now().Unix())
}

func inviterToTeam(ctx context.Context, tx *sql.Tx, email string) (inviterRank, error) {
	received, err := listReceivedInvitations(ctx, tx, email)
	switch {
	case slices.ContainsFunc(received, func(in ReceivedInvitation) bool { return in.IsFromAdmin }):
		return adminInviter, err
	case len(received) > 0:
		return userInviter, err
	}
	return noInviter, err
}

func deleteInvitationsOfAdmins(ctx context.Context, tx *sql.Tx, email string) error {
	_, err := tx.ExecContext(ctx, `DELETE FROM invitations WHERE email = $1 AND sender_id IN (SELECT id FROM users WHERE admin) -- all teams`, email)
	return err
}

// addInvitation renews an invitation that exists, with the new role, and sends its e-mail again.
func (a *App) addInvitation(r *http.Request, tx *sql.Tx, in Invitation) error {
	ctx := r.Context()
	sender := UserOf(ctx).ID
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

	if err := a.countInvitation(r, tx, sender, email); err != nil {
		return err
	}

	const store = `
		INSERT INTO invitations (team_id, email, sender_id, expires, role) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (team_id, email) DO UPDATE SET sender_id = excluded.sender_id, expires = excluded.expires, role = excluded.role`
	expires := time.Now().Add(invitationLifetime).Unix()
	if _, err := tx.ExecContext(ctx, store, team.ID, email, sender, expires, cmp.Or(in.Role, RoleMember)); err != nil {
		return err
	}
	return SendInvitation.Enqueue(ctx, a.rt, InvitationKey{Team: team.ID, Email: email})
}

// invitationsOfSender is the limit from which an accepted invitation is refunded, so that a large company can invite all its staff.
func invitationsOfSender(sender string) limit {
	return limit{name: "invitations by sender", key: sender, attempts: 100, window: 24 * time.Hour}
}

// countInvitation limits the e-mails that a stranger can cause. The limit of a network address holds for all accounts that they register.
func (a *App) countInvitation(r *http.Request, tx *sql.Tx, sender, email string) error {
	limits := []limit{
		invitationsOfSender(sender),
		{name: "invitations by sender and recipient", key: sender + " " + email, attempts: 10, window: 24 * time.Hour},
	}
	if address := a.config.clientAddress(r); address != "" {
		limits = append(limits, limit{name: "invitations by address", key: address, attempts: 500, window: 24 * time.Hour})
	}
	err := a.countAttempt(r, tx, limits)
	if _, isUsedUp := errors.AsType[*web.Error](err); isUsedUp {
		return web.Fail(http.StatusTooManyRequests, "attempts", "Too many invitations. In a day, you can send 100 that are not yet accepted, "+
			"and 10 to one person. All users of one network can send 500.")
	}
	return err
}

// invitationText does not name the team, because anyone can create one whose name is a link or an advertisement.
const invitationText = `%s has invited you to a team. Open this link within a week to accept:

%s/teams

Sign in there as %s. %s

If you do not know the sender, you can ignore this e-mail.
`

// adviceWithoutAccount tells an invited person how to get an account.
func (a *App) adviceWithoutAccount(ctx context.Context, email string) (advice string, err error) {
	err = a.db.transact(ctx, func(tx *sql.Tx) error {
		isAllowed, err := a.mayRegister(ctx, tx, email)
		if advice = "If you have no account yet, register with that address."; !isAllowed {
			advice = "If you have no account yet, an admin of the site must invite you first: ask the sender to arrange that."
		}
		return err
	})
	return advice, err
}

// sendInvitation sends nothing if the invitation has ended while the job waited.
func (a *App) sendInvitation(ctx context.Context, job actors.JobCall[InvitationKey]) error {
	received, err := listReceivedInvitations(ctx, a.db, job.In.Email)
	if err != nil {
		return fmt.Errorf("find the invitation: %w", err)
	}
	for _, in := range received {
		if in.Team == job.In.Team {
			advice, err := a.adviceWithoutAccount(ctx, job.In.Email)
			if err != nil {
				return fmt.Errorf("find out whether the address may register: %w", err)
			}
			body := fmt.Sprintf(invitationText, in.Sender, a.config.baseURL, job.In.Email, advice)
			return a.deliverInvitation(ctx, job, message{to: job.In.Email, subject: "An invitation to a team on " + appName, body: body})
		}
	}
	return nil
}

func acceptInvitation(r *http.Request, tx *sql.Tx, _ actors.None) (TeamID, error) {
	ctx := r.Context()
	team := TeamID(r.PathValue("team"))
	taken, err := takeInvitation(ctx, tx, team, UserOf(ctx).Email)
	if errors.Is(err, errNoInvitation) {
		logTeamRefusal(ctx, tx, team, "no_invitation")
	}
	if err != nil {
		return "", err
	}
	// A user who has changed to the invited address can be in the team already. Only Members demotes an owner, where the team keeps one.
	joined, err := readTeam(ctx, tx, team)
	if err != nil {
		return "", err
	}
	if joined.Role == RoleOwner && taken.role != RoleOwner {
		return "", actors.Reject("is_owner", "You are an owner of this team already, and this invitation has another role. "+
			"Decline it, or change your role under Members.")
	}
	if err := refundAttempt(ctx, tx, []limit{invitationsOfSender(taken.senderID)}); err != nil {
		return "", err
	}
	return team, insertMembership(ctx, tx, team, taken.role)
}

func declineInvitation(r *http.Request, tx *sql.Tx, _ actors.None) error {
	_, err := takeInvitation(r.Context(), tx, TeamID(r.PathValue("team")), UserOf(r.Context()).Email)
	return err
}

func withdrawInvitation(r *http.Request, tx *sql.Tx, in Invitation) error {
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	_, err = takeInvitation(r.Context(), tx, team.ID, normalizeEmail(in.Email))
	return err
}

type takenInvitation struct{ senderID, role string }

// takeInvitation deletes a valid invitation and returns it, or returns errNoInvitation.
func takeInvitation(ctx context.Context, tx *sql.Tx, team TeamID, email string) (taken takenInvitation, err error) {
	if !team.isWellFormed() {
		return taken, errNoInvitation
	}
	if err := lockTeam(ctx, tx, team); err != nil {
		return taken, err
	}
	const take = `DELETE FROM invitations WHERE team_id = $1 AND email = $2 AND expires > $3 AND ` + senderIsTeamOwner + ` RETURNING sender_id, role`
	err = tx.QueryRowContext(ctx, take, team, email, time.Now().Unix()).Scan(&taken.senderID, &taken.role)
	if errors.Is(err, sql.ErrNoRows) {
		return taken, errNoInvitation
	}
	return taken, err
}

// deleteExpiredInvitations only frees space: each statement that reads invitations checks the expiry itself.
func (a *App) deleteExpiredInvitations(ctx context.Context, _ actors.JobCall[actors.None]) error {
	return a.db.exec(ctx, `DELETE FROM invitations WHERE expires <= $1 -- all teams`, time.Now().Unix())
}
