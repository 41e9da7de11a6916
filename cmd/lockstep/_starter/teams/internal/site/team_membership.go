package site

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// membershipsPath leaves "/members" free for a resource of yours.
const membershipsPath = "/memberships"

var errNoMembership = web.Fail(http.StatusNotFound, "no_member", "This user is not a member of the team.")

// Membership is a user in a team.
type Membership struct {
	UserID string `db:"user_id"`
	Name   string `db:"name"`
	Email  string `db:"email"`
	Role   string `db:"role"`

	IsDisabled bool `db:"disabled"` // such an owner cannot manage the team
}

// invitationWarning ends the question before a user leaves, is removed or gets another role.
func (m Membership) invitationWarning() string {
	if m.Role != RoleOwner {
		return ""
	}
	return " This withdraws all open invitations from " + m.Email + "."
}

// MembershipOverview is the result of Memberships.
type MembershipOverview struct {
	Team     TeamID
	TeamName string
	Members  []Membership
	Invited  []OpenInvitation
}

func (o MembershipOverview) hasOwner(userID string) bool {
	return slices.ContainsFunc(o.Members, func(m Membership) bool { return m.UserID == userID && m.Role == RoleOwner })
}

func (o MembershipOverview) isLastOwner(userID string) bool {
	isOtherOwner := func(m Membership) bool { return m.UserID != userID && m.Role == RoleOwner && !m.IsDisabled }
	return !slices.ContainsFunc(o.Members, isOtherOwner) && o.hasOwner(userID)
}

// MembershipKey is the input of RemoveMembership.
type MembershipKey struct {
	UserID string `json:"user_id"`
}

// MembershipRole is the input of ChangeMembership.
type MembershipRole struct {
	UserID string `json:"user_id"`
	Role   string `json:"role"`
}

func (in MembershipRole) Validate(p *actors.Problems) {
	checkTeamRole(p, in.Role)
}

var (
	Memberships = ForMembers(livequery.New("memberships", listMemberships, "memberships", "invitations", "teams", "users").
			Key("invitations", "team_id").Key("teams", "id"))

	ChangeMembership = views.DefineForm[MembershipRole]("change_membership")
	RemoveMembership = views.DefineForm[MembershipKey]("remove_membership")
	LeaveTeam        = views.DefineForm[actors.None]("leave_team")
)

// membershipFeature is the page Members, on which owners manage their team.
func membershipFeature() Feature {
	return Feature{
		Menu: TeamMenu("Members", membershipsPath, "people", IsMember),
		Rules: []actors.Rule{
			Memberships.Readers(IsMember),
			TeamSenders(LeaveTeam, isInTeam),
			TeamSenders(AddInvitation, IsTeamOwner),
			TeamSenders(WithdrawInvitation, IsTeamOwner),
			TeamSenders(ChangeMembership, IsTeamOwner),
			TeamSenders(RemoveMembership, IsTeamOwner),
			TeamSenders(RenameTeam, IsTeamOwner),
			TeamSenders(DeleteTeam, IsTeamOwner),
		},
		Jobs: func(a *App) []actors.JobExecutor {
			return []actors.JobExecutor{
				SendInvitation.By(a.sendInvitation),
				SendUndeliveredNotice.By(a.sendUndeliveredNotice),
				DeleteExpiredInvitations.By(a.deleteExpiredInvitations),
				DestroyTeamActors.By(a.destroyTeamActors),
				LogTeamChange.By(logTeamChange),
			}
		},
		Routes: (*App).membershipRoutes,
	}
}

func (a *App) membershipRoutes(r chi.Router) {
	const path = "/teams/{team}" + membershipsPath
	stay := func(flash string) web.Answer { return web.Answer{Stay: true, Flash: flash, Again: showMemberships} }
	exit := func(flash string) web.Answer { return web.Answer{Next: "/teams", Flash: flash, Again: showMemberships} }

	anyRole := r.With(a.EnterTeamWithAnyRole)
	r = r.With(a.EnterTeam)
	anyRole.Get(path, a.live.Page(showMemberships))
	anyRole.Get(path+"/{form}", a.live.Page(showMemberships)) // without JavaScript, a refused form is shown at its own address
	r.Post(path, web.WriteCommand(a.live, AddInvitation, loggedInTeam("invite", a.addInvitation), stay("The invitation is being sent.")))
	r.Post(path+"/withdraw", web.WriteCommand(a.live, WithdrawInvitation, loggedInTeam("withdraw_invitation", withdrawInvitation),
		stay("The invitation is withdrawn.")))
	r.Post(path+"/role", web.WriteCommand(a.live, ChangeMembership, loggedInTeam("change_role", a.changeMembership), stay("The role is changed.")))
	r.Post(path+"/remove", web.WriteCommand(a.live, RemoveMembership, loggedInTeam("remove", a.removeMembership), stay("The member is removed.")))
	r.Post(path+"/rename", web.WriteCommand(a.live, RenameTeam, loggedInTeam("rename", renameTeam), stay("The team is renamed.")))
	anyRole.Post(path+"/leave", web.WriteCommand(a.live, LeaveTeam, loggedInTeam("leave", a.leaveTeam), exit("You have left the team.")))
	r.Post(path+"/delete", web.WriteCommand(a.live, DeleteTeam, loggedInTeam("delete", a.deleteTeam), exit("The team is deleted.")))
}

// showMemberships shows only their own membership to users who may not see the others.
func showMemberships(r *http.Request) (templ.Component, error) {
	if ctx := r.Context(); IsMember(ctx, TeamOf(r)) != nil {
		return ownMembershipPage(teamAccessOf(ctx).entered, len(teamSections(ctx, TeamOf(r))) > 0), nil
	}
	return membershipsPage(TeamOf(r)), nil
}

func listMemberships(ctx context.Context, tx *sql.Tx, team TeamID) (MembershipOverview, error) {
	name, err := readTeamName(ctx, tx, team)
	if err != nil {
		return MembershipOverview{}, err
	}
	const listJoined = `
		SELECT m.user_id, u.name, u.email, m.role, u.disabled FROM memberships m JOIN users u ON u.id = m.user_id
		WHERE m.team_id = $1 ORDER BY lower(u.name), u.email`
	members, err := table.ReadAll[Membership](ctx, tx, listJoined, team)
	if err != nil {
		return MembershipOverview{}, err
	}
	const listInvited = `SELECT email, role, undelivered FROM invitations WHERE team_id = $1 AND expires > $2 AND ` + senderIsTeamOwner + ` ORDER BY email`
	invited, err := table.ReadAll[OpenInvitation](ctx, tx, listInvited, team, time.Now().Unix())
	return MembershipOverview{Team: team, TeamName: name, Members: members, Invited: invited}, err
}

// insertMembership adds the signed-in user to a team. A user who is in it already gets the role.
func insertMembership(ctx context.Context, tx *sql.Tx, team TeamID, role string) error {
	const insert = `
		INSERT INTO memberships (team_id, user_id, created, role) VALUES ($1, $2, $3, $4)
		ON CONFLICT (team_id, user_id) DO UPDATE SET role = excluded.role`
	_, err := tx.ExecContext(ctx, insert, team, UserOf(ctx).ID, time.Now().UnixMicro(), role)
	return err
}

func (a *App) changeMembership(r *http.Request, tx *sql.Tx, in MembershipRole) error {
	ctx := r.Context()
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	if err := requireMembership(ctx, tx, team.ID, in.UserID); err != nil {
		return err
	}
	if in.Role != RoleOwner {
		if err := a.revokeTeamRights(ctx, tx, team.ID, in.UserID); err != nil {
			return err
		}
	}
	const update = `UPDATE memberships SET role = $3 WHERE team_id = $1 AND user_id = $2`
	_, err = tx.ExecContext(ctx, update, team.ID, in.UserID, in.Role)
	return err
}

func (a *App) removeMembership(r *http.Request, tx *sql.Tx, in MembershipKey) error {
	team, err := lockTeamAsOwner(r, tx)
	if err != nil {
		return err
	}
	return a.deleteMembership(r.Context(), tx, team.ID, in.UserID)
}

func (a *App) leaveTeam(r *http.Request, tx *sql.Tx, _ actors.None) error {
	ctx := r.Context()
	if err := lockTeam(ctx, tx, TeamOf(r)); err != nil {
		return err
	}
	return a.deleteMembership(ctx, tx, TeamOf(r), UserOf(ctx).ID)
}

// deleteMembership removes a user from a team, which the caller has locked.
func (a *App) deleteMembership(ctx context.Context, tx *sql.Tx, team TeamID, userID string) error {
	if err := requireMembership(ctx, tx, team, userID); err != nil {
		return err
	}
	if err := a.revokeTeamRights(ctx, tx, team, userID); err != nil {
		return err
	}
	_, err := tx.ExecContext(ctx, `DELETE FROM memberships WHERE team_id = $1 AND user_id = $2`, team, userID)
	return err
}

// requireMembership returns errNoMembership unless the user is a member.
func requireMembership(ctx context.Context, tx *sql.Tx, team TeamID, userID string) error {
	if !IsText(userID, 100) {
		return errNoMembership
	}
	var role string
	err := tx.QueryRowContext(ctx, `SELECT role FROM memberships WHERE team_id = $1 AND user_id = $2`, team, userID).Scan(&role)
	if errors.Is(err, sql.ErrNoRows) {
		return errNoMembership
	}
	return err
}

// revokeTeamRights prepares a removal or a demotion in a locked team, or refuses that of the last owner. It withdraws the invitations
// from and to the user. All open pages of the user connect again, and those of other teams go on.
func (a *App) revokeTeamRights(ctx context.Context, tx *sql.Tx, team TeamID, userID string) error {
	overview, err := listMemberships(ctx, tx, team)
	if err != nil {
		return err
	}
	if overview.isLastOwner(userID) {
		return actors.Reject("last_owner", "A team needs an owner. Make another member an owner first, or delete the team.")
	}
	const withdraw = `DELETE FROM invitations WHERE team_id = $1 AND (sender_id = $2 OR email = (SELECT email FROM users WHERE id = $2))`
	if _, err := tx.ExecContext(ctx, withdraw, team, userID); err != nil {
		return err
	}
	return EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: userID})
}
