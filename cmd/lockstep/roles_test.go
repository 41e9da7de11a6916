//go:build unix

package main

import "github.com/lockstep-go/lockstep/internal/testing/manualtest"

// furtherRoles gives the generatedApplication an auditor, who only reads, and a technician, who sees the tickets that are assigned to them.
// Neither may read clients or deals. No resource gives a guest a right.
const furtherRoles = "```diff" + `
+++ features/tickets/tickets.go
-	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
-	Add:      site.ByRole{site.RoleOwner, site.RoleMember},
-	Change:   site.ByRole{site.RoleOwner, site.RoleMember},
+	Read:     site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician, site.RoleAuditor},
+	Add:      site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Change:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
@@
 		History: true,
+		Visible: table.Visible{site.RoleTechnician: "t.assignee_id = ?"},
+++ features/photos/photos.go
-	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
-	Add:      site.ByRole{site.RoleOwner, site.RoleMember},
-	Change:   site.ByRole{site.RoleOwner, site.RoleMember},
-	Delete:   site.ByRole{site.RoleOwner, site.RoleMember},
+	Read:     site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician, site.RoleAuditor},
+	Add:      site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Change:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Delete:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+++ features/callbacks/callbacks.go
-	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
-	Add:      site.ByRole{site.RoleOwner, site.RoleMember},
-	Change:   site.ByRole{site.RoleOwner, site.RoleMember},
-	Delete:   site.ByRole{site.RoleOwner, site.RoleMember},
+	Read:     site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician, site.RoleAuditor},
+	Add:      site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Change:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Delete:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+++ features/stages/stages.go
-	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
-	Add:      site.ByRole{site.RoleOwner, site.RoleMember},
-	Change:   site.ByRole{site.RoleOwner, site.RoleMember},
+	Read:     site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician, site.RoleAuditor},
+	Add:      site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+	Change:   site.ByRole{site.RoleOwner, site.RoleMember, site.RoleTechnician},
+++ features/scoreboard/scoreboard.go
-	MayRead   = site.ByRole{site.RoleOwner, site.RoleMember}
+	MayRead   = site.ByRole{site.RoleOwner, site.RoleMember, site.RoleAuditor}
` + "```\n"

// addRoles edits the application as a developer would.
func (s *shell) addRoles() {
	s.run(`printf '\nvar Role%s = addRole("%s")\n' Technician technician Auditor auditor Guest guest >> internal/site/team_roles.go`)
	must(s.t, manualtest.Follow(s.dir, furtherRoles))
}
