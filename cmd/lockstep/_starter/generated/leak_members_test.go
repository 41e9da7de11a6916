package main

// How the users of leak_test.go join teams, change their roles and leave.

import (
	"fmt"
	"net/http"

	"example.com/myapp/internal/site"
)

// casualUser returns one of those who come and go.
func (w *world) casualUser(team *worldTeam) *worldUser {
	return pickOne(w, onlyThose(w.users, func(u *worldUser) bool { return u != team.owner && u != team.technician })...)
}

// changeMembership gives a user another role or none. The user then tries all ways to read and to write.
func (w *world) changeMembership(_ *worldUser, team *worldTeam) {
	u := w.casualUser(team)
	roles := []string{site.RoleMember, site.RoleTechnician, site.RoleAuditor, site.RoleGuest, ""}
	role := pickOne(w, onlyThose(roles, func(role string) bool { return role != team.roles[u] })...)
	if team.roles[u] == "" {
		w.invite(u, team, role)
	} else {
		w.changeRole(u, team, role, w.random.IntN(2) == 0)
	}
	w.readAll(u, team)
	w.trespass(u, team)
}

// demote takes rights from a member, once by SQL and once through the pages.
func (w *world) demote(_ *worldUser, team *worldTeam) {
	u := w.casualUser(team)
	for _, byPage := range []bool{false, true} {
		if team.roles[u] == "" {
			w.join(u, team, site.RoleMember)
		} else {
			w.setRoleBySQL(u, team, site.RoleMember)
			w.waitForPages()
		}
		w.changeRole(u, team, pickOne(w, site.RoleTechnician, site.RoleTechnician, site.RoleAuditor, site.RoleGuest, ""), byPage)
	}
}

// changeRole changes rows right after the role, while the user has pages open that show them.
func (w *world) changeRole(u *worldUser, team *worldTeam, role string, byPage bool) {
	ticket := w.someRow(team, worldTickets)
	w.visit(u, 0, worldView{team: team, table: worldClients, hasDialog: true})
	w.watch(u, ticket, 1)
	switch {
	case !byPage:
		w.setRoleBySQL(u, team, role)
	case role != "":
		w.send(team.owner, team.id.Path("/memberships/role"), fmt.Sprintf(`{"user_id": %q, "role": %q}`, u.id, role), http.StatusOK)
	case w.random.IntN(2) == 0:
		w.send(team.owner, team.id.Path("/memberships/remove"), `{"user_id": "`+u.id+`"}`, http.StatusOK)
	default:
		w.send(u, team.id.Path("/memberships/leave"), `{}`, http.StatusOK)
	}
	team.roles[u] = role
	w.noteCommit()
	for _, row := range []*worldRow{ticket, w.someRow(team, worldClients), w.someRow(team, worldPhotos)} {
		w.rename(row)
	}
	w.waitForPages()
	w.submitDialog(u, team)
}

// setRoleBySQL changes a role or removes the member, and gives a client a new word in the same transaction.
func (w *world) setRoleBySQL(u *worldUser, team *worldTeam, role string) {
	w.t.Logf("another program gives %s the role %q in %s", u.name, role, team.id)
	statements := fmt.Sprintf(`UPDATE memberships SET role = '%s' WHERE team_id = '%s' AND user_id = '%s'`, role, team.id, u.id)
	if role == "" {
		statements = fmt.Sprintf(`DELETE FROM memberships WHERE team_id = '%s' AND user_id = '%s'`, team.id, u.id)
	}
	team.roles[u] = role
	w.renameBySQL(w.someRow(team, worldClients), statements)
}

// invite withdraws some of its invitations.
func (w *world) invite(u *worldUser, team *worldTeam, role string) {
	if w.random.IntN(4) > 0 {
		w.join(u, team, role)
		w.open(u, team)
		return
	}
	w.sendInvitation(u, team, role)
	w.send(team.owner, team.id.Path("/memberships/withdraw"), fmt.Sprintf(`{"email": "%s@example.com"}`, u.name), http.StatusOK)
	w.send(u, team.id.Path("/invitation/accept"), `{}`, http.StatusNotFound)
}

func (w *world) join(u *worldUser, team *worldTeam, role string) {
	w.sendInvitation(u, team, role)
	w.send(u, team.id.Path("/invitation/accept"), `{}`, http.StatusOK)
	team.roles[u] = role
	w.noteCommit()
}

func (w *world) sendInvitation(u *worldUser, team *worldTeam, role string) {
	json := fmt.Sprintf(`{"email": "%s@example.com", "role": %q}`, u.name, role)
	w.Exec(`DELETE FROM attempts`) // real users do not invite one person so often
	w.send(team.owner, team.id.Path("/memberships"), json, http.StatusOK)
	w.send(u, team.id.Path("/tickets"), "", http.StatusNotFound)
	w.searchReceived()
}

// submitDialog sends a form that was opened earlier. Its row belongs to the team of that page, wherever the user has been since.
func (w *world) submitDialog(u *worldUser, _ *worldTeam) {
	for _, page := range u.openPages() {
		v := page.view
		if v.table != worldClients || !v.hasDialog || w.isFull(v.team, worldClients) {
			continue
		}
		client := worldRow{team: v.team, table: worldClients, word: w.newWord()}
		w.t.Log(u.name, "submits", client.word, "on", page.URL())
		answer := page.Form("dialog form").Fill("name", client.word).Press("Add client")
		page.view.hasDialog = false
		if status := v.team.statusFor(u, officeRoles); status != http.StatusOK {
			w.checkAnswer(u, page.URL(), answer, status)
			w.noteCommit()
			continue
		}
		page.role, page.wasEnded = v.team.roles[u], false // the answer has led to a new page
		w.noteInsert(client)
	}
}
