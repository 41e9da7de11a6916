//go:build unix

package main

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// rolesOfClients lets an auditor read all clients, and a technician change those whose name begins with T. A guest has no right.
const rolesOfClients = "```diff" + `
+++ internal/site/team_roles.go
 //	var RoleTechnician = addRole("technician")
+var RoleTechnician, RoleAuditor, RoleGuest = addRole("technician"), addRole("auditor"), addRole("guest")
+++ features/clients/clients.go
-	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
-	Add:      site.ByRole{site.RoleOwner, site.RoleMember},
-	Change:   site.ByRole{site.RoleOwner, site.RoleMember},
+	Read:     site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician, site.RoleAuditor},
+	Add:      site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Change:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
@@
 		Alias: "c",
+
+		Visible: table.Visible{site.RoleTechnician: "c.name LIKE 'T%'"},
` + "```\n"

func (s *shell) addRolesOfClients() {
	must(s.t, manualtest.Follow(s.dir, rolesOfClients))
}

const teamWithClients = `
	INSERT INTO users (id, email, name, password_hash, created) VALUES ('ben', 'ben@example.com', 'Ben', 'x', 1), ('cy', 'cy@example.com', 'Cy', 'x', 1);
	INSERT INTO teams (id, created, name) VALUES ('acme', 1, 'Acme');
	INSERT INTO memberships (team_id, user_id, created, role) SELECT 'acme', id, 1, CASE id WHEN 'cy' THEN 'technician' ELSE 'owner' END FROM users;
	INSERT INTO clients (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Mill'), ('tower', 'acme', 2, 'Tower')`

func TestOpenPageFollowsTheRoleOfItsUser(t *testing.T) {
	t.Parallel()
	b := openStarterBrowser(t)
	s := builtApplication.copy(t)
	server := s.serve()
	b.site = server.Site
	registerAndChat(server.Site, server.process).Close()
	changeFromOutside(t, "sqlite", s.sqliteAddress(), teamWithClients)
	become := func(role string) {
		b.WaitFor(`document.querySelector(".team-switcher > [data-ls-status=connected]")`)
		b.Eval(`void sessionStorage.removeItem("team:reloads")`, nil) // this test changes more roles in a minute than the limit allows
		changeFromOutside(t, "sqlite", s.sqliteAddress(), `UPDATE memberships SET role = '`+role+`' WHERE user_id NOT IN ('ben', 'cy')`)
	}
	// wantPage waits for the names in the list, the team's items of the menu, and the button that adds a client.
	wantPage := func(want string) {
		t.Helper()
		b.WaitFor(fmt.Sprintf(`[...document.querySelectorAll("#menu a[href^='/teams/'], main a.primary, tbody th")]
			.filter((element) => element.checkVisibility({ visibilityProperty: true })).map((element) => element.innerText.trim()).join() === %q`, want))
	}

	b.Goto(b.site.URL("/teams/acme/memberships"))
	b.signIn("Members")
	b.Type("[name=email]", "di@example.com")
	b.Type("#invitations select", "Au")
	b.Click("#invitations button")
	b.WaitText("#invitations li .badge", "Auditor")
	b.AnswerDialogs(true)
	b.Click(`[aria-label="Change role: ben@example.com"]`)
	b.inspect("roles")
	b.Click(`[aria-label="Make member: ben@example.com"]`)
	b.WaitText("#membership-ben .badge", "Member")
	b.WaitFor(`!document.querySelector("main :popover-open, form[aria-busy=true]")`)
	changeFromOutside(t, "sqlite", s.sqliteAddress(), `UPDATE memberships SET role = 'owner' WHERE user_id = 'ben'`)
	b.WaitText("#membership-ben .badge", "Owner")
	b.Click(`[aria-label="Change role: ada@example.com"]`)
	b.Click(`[aria-label="Make auditor: ada@example.com"]`)
	b.waitForLivePage("Your membership")
	b.inspect("own-membership")

	b.follow("/teams/acme/clients", "Clients")
	wantPage("Clients,Tower,Mill")
	become("member") // both roles see the same rows
	wantPage("Clients,Members,New client,Tower,Mill")

	b.Click("tbody th a")
	b.WaitFor(`document.querySelector("dialog:modal")`)
	b.Type("dialog [name=name]", "The ")
	entry := b.String(`document.querySelector("dialog [name=name]").value`)
	become("technician")
	wantPage("Clients,New client,Tower")
	b.WaitFor(fmt.Sprintf(`document.querySelector("dialog:modal [name=name]")?.value === %q`, entry))
	b.Click("dialog .primary")
	wantPage("Clients,New client," + entry)

	become("guest")
	b.waitForLivePage("Your membership")
	wantPage("")
	b.inspect("no-pages")

	b.BeforeEveryPage(`sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1;
		addEventListener("lockstep:status", ({ target, detail }) => {
			if (detail.status === "connected" && target.matches?.(".team-switcher > *")) target.dataset.lsStatus = "denied";
		}, true)`)
	become("member") // each later page is denied, as by a rule that disagrees with the page
	b.WaitFor(`document.querySelector(".team-ended[data-in-team] > :nth-child(2)")?.checkVisibility() && sessionStorage.loads === "5"`)
}
